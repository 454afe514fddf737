# The wordings that say whether a release is on the system. `presence.py` puts them together; every way in uses them.
# They are plain words between semicolons, in any letter case.

former:
  # Directly before the name: `was SQL Server 2012`.
  before: was; replaces; replacement for; replacement of; successor of; successor to; took over from; former; formerly; previously; originally; used to run; used to be; used to have; got from; no longer runs; no longer has; ehemals; früher; vorher; ersetzt; Ersatz für; Nachfolger von; anciennement; remplace
  # Directly after it: `SQL Server 2012 is gone`.
  after: gone; replaced by; replaced with; ersetzt durch; remplacé par
  # On either side. Before a name, they and `replaced` count only if the name is all of their object, unlike in `removed PHP 7.4 logs`.
  # So it must be followed by nothing, by one of `after_object`, or by a word for a machine.
  replaced: replaced
  after_object: in; on; at; last; since; with; by; from; and; during; after; earlier; this; today; yesterday; recently; completely; im; am; und; en; le
  machines: box; boxes; server; servers; instance; instances; vm; vms; machine; machines; host; hosts; cluster; system; install; installation; one
  removed: removed; deleted; uninstalled; decommissioned; retired; deinstalliert; entfernt; gelöscht; abgelöst; désinstallé; supprimé
  # These may stand between a wording and the name that follows it, or precedes it.
  up_to_name: on; ran; running; a; an; the; our; old; template; of; der; die; das; den; alte; alten; l'ancien
  from_name: was; were; is; are; has been; have been; now; already; long; wurde; ist
  # Before the version that took its place: `was SQL Server 2012, now 2022`.
  successor: to; now; replaced by; replaced with; auf; jetzt; vers
  # In the same clause, they say that the release is still there: `is removed next year`.
  not_done: not; never; be; being; get; gets; getting; will; if; once; until; when; next; soon; partly; partially; half; mostly; nicht; wird; pas

# A denied release counts as a former one. Its clause must end with it, unlike in `no Java 8 patches`.
denied:
  # At the start of a clause, or after a name or a machine, unlike in `fails without Java 8`.
  before: no; without; with no; has no; runs no; does not run; do not run; doesn't run; don't run; kein; ohne
  after: not installed; nicht installiert

moves:
  # A move at any time, and one that has happened.
  any: upgrade; upgrading; update; updating; migrate; migrating; migration; move; moving; switch; switching
  done: upgraded; updated; migrated; moved; switched; went; came; rebuilt; cloned; converted; migriert; migré
  # With one of these, `upgrade` is a move that has happened: `upgrade completed`, `after the upgrade`.
  finished: finished; completed; done
  since: since; after; did
  # Vendors have rules on the release that such a move starts from.
  in_place: in place
  # Before the verb, they ask about one: `Can I upgrade`.
  questions: can I; can we; could we; should I; should we; may I; is it possible to; is it OK to; how do I; how do we
  # `moved here from`
  up_to_origin: it; everything; here; over; away; in place; last year; last month
  origin: from; off; von; de; depuis
  # Before the verb, they say that it has not happened. Anywhere in the clause, that it is partly done; in the sentence, that work remains.
  not_yet: not; never; be; being; get; gets; getting; will; want; need; plan; once; until; if; failed; postponed; started; began; planned
  in_part: most; mostly; some; half; halfway; partly; partially; one; only; almost; nearly; so far
  work_remains: except; yet; but not; but one; but some; but only; rolled back

# The name is about another machine, or about a setting that is named after a release.
other_things:
  before: backs up; functional level; compatibility level; compatibility mode; Funktionsebene
  after: functional level; domain functional level; forest functional level; compatibility level; compatibility mode; Funktionsebene; Kompatibilitätsmodus

versions:
  # Between a release and a further version of it: `PostgreSQL 17 and the old 11`.
  and: and; or; plus; as well as; und; oder; sowie; et; ou
  up_to_version: also; still; a; an; the; old; older; legacy; auch; noch
  # After the name of a program and a whole number, these make that a count: `Kafka 3 brokers`.
  units: node cluster; brokers; shards; replicas; partitions; containers; pods; agents; runners; jobs; users; licences; licenses; seats; cores; GB; TB; MB; days; weeks; months; years; am; pm; x

# With these, the name of a server is that of a client, a driver, a tool or an update. Plurals count too, and punctuation does not.
parts:
  # After the product's name, or before "for": `SQL Server 2012 Native Client`, `VSS Writer for SQL Server 2019`.
  names: client; driver; tool; odbc; jdbc; ole db; oledb; connector; lib; library; setup; installer; utility; utilities; documentation; common file; shared feature; shared management; database engine shared; database client; system clr type; management studio; management object; browser; vss writer; localdb; compact; clr type; t sql; transact sql; scriptdom; data tier; data tier application; policies; books online; batch parser; connection info; dmf; xevent; diagnostic; full text; distributed replay; data quality; master data; development studio; backward compatibility; adomd; analysis services adomd; analysis management object; rs add in; rs addin; upgrade advisor; migration assistant; workbench; anti spam filter
  # They may stand beside those, but make no part by themselves: `SQL Server 2008 Setup Support Files`.
  beside: native; instant; odbc; oracle; microsoft; sql; data; management; admin; administration; client; command line; support; file; bootstrap; extension; common; component; service; compiler; language; language pack; search; app; framework; express; edition; business intelligence; bi; rsfx; controller; net; j; python; only; installed; package; runtime; sdk; devel; dev; english; enu; deutsch; deu; français; fra; amd64; el; object; preview; update
  # Their parts often have no release in their names, and are too many to list: `SQL Server Management Studio 19.3`.
  products_with_many: sql server; sqlserver; mssql; ms sql
  # Only before "for": `GDR 6164 for SQL Server 2014`.
  before_for: update; hotfix; service pack; gdr; provider
  # Before "for", these end the name of a program of its own, whose version follows: `Veeam Explorer for PostgreSQL 12.1`.
  add_ons: explorer; agent; plug in; plugin; add in; adapter; module; management pack
  # In a list of installed software, any of the words above makes a part, and so do these: `Microsoft Office 2003 Web Components`.
  in_lists: for; für; pour; cli; shell; console; toolset; toolkit; libraries; pack; package; template; addin; add on; addon; extension; component; sdk; api; launcher; updater; debugger; studio; viewer; doc; document; help; sample; example; manifest; desktop; redistributable; assemblies; mui; proof; proofing; shared; mvc; web pages; router; notifier; anti spam; access database engine; db; portal
  # Entries that begin so are parts. The server is `SQL Server 2016 Integration Services`; the year comes last in the designer's entry,
  # which a machine with only SQL Server 2019 and 2022 has too.
  entries: SQL Server Integration Services

# A sentence says that a release runs on the system that it describes. `sentences.py` puts these together.
runs:
  # The system itself: `it`, or `the` and a machine, whose plural counts too.
  subjects: it; they; we; I; there; es; wir
  determiners: the; this; these; our; my; both; all; one; each; every; the same; both of the; all of the
  machines: server; machine; box; boxes; host; cluster; system; node; VM
  # The machine of an appliance, which may also go by its maker's name: `FortiGate 100F`.
  devices: appliance; device; firewall; router; switch; gateway; load balancer; filer; storage system
  # Before the name: `is also running`, `with a second instance of`. `verbs` and `joints` need no subject.
  adverbs: is; are; have; has; also; still; now; currently; just; recently; additionally
  verbs: runs; run; running; hosts; hosting; has; have; having; uses; use; using; is; are; got; installed; läuft; nutzen; betreiben
  joints: and; plus; with; as well as; along with; together with; alongside; &; +; und; mit
  up_to_name: a; an; the; also; still; both; standalone; stand-alone; separate; local; old; legacy; second; another; instance of; auch; noch
  # After the name, up to the end of its item.
  after: too; as well; also; still; is; are; runs; run; running; installed; there; here; instance; server; database; replica set; on it; on them; on top; installiert
  purposes: for; but; für
  # With one of these, it runs beside the application, even if it is the same product.
  adding: also; too; as well; plus; additionally; addition; additional; beside; besides; alongside; next to; second; another; further; extra; auch; außerdem; zusätzlich
  # Earlier in its clause, these say that it does not run, or runs elsewhere.
  denying: no; not; never; without; neither; nor; instead of; rather than; kein; keine; nicht; ohne
  elsewhere: between; to; from; against; versus; vs; client; clients; desktop; desktops; workstation; workstations; witness on; witness is; witness runs; witness server; backup server; monitoring server; management server; other server; another server; separate server; remote; plan; planned; planning; will; would; want; considering
  # After a former release: when it went.
  times: last year; last month; last week; years ago; long ago; a year ago; recently; earlier; before; already

# A question about the end of a release: the words before its name, and after it.
ends:
  before: is; are; when does; when do; when is; when will; until when is; until when does; how long is; how long does; how long will; when does support for; end of life for; end of life of; end of support for; end of support of; what is the end of life for; what is the end of life of; what is the end of support for; what is the end of support of; EOL of; EOL for
  up_to_end: is; are; be; still; reach; reach its; go
  after: supported; in support; end of life; end of support; out of support; EOL; end; ends
