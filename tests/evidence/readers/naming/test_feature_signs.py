"""Constraints, operations and settings show the features that rules forbid, and their ordinary forms show none."""

import pytest

from supportable.advisor import Advisor
from supportable.evidence.collectors.settings import galera_settings, patroni_settings
from supportable.evidence.read import read_files
from supportable.facts.signs import signs_named

ADVISOR = Advisor()
HANA = "ocf:suse:SAPHana"
GALERA = "[mysqld]\nwsrep_on=ON\nwsrep_cluster_address=gcomm://a,b,c\n"
MARIADB = "workload: {product: MariaDB}\n"
PATRONI = "scope: shop\nname: a\nrestapi:\n  listen: a:8008\n"


def nodes(system: str) -> str:
    return f"nodes: [{{name: a, os: {system}}}, {{name: b, os: {system}}}]\n"


def read(*texts: str):
    return read_files({f"{number}.txt": text.encode() for number, text in enumerate(texts)})


def topics(*texts: str) -> dict[str, object]:
    return {field.removeprefix("uses."): value for field, value in read(*texts).deployment.values.items() if field.startswith("uses.")}


def cib(resources: str = "", constraints: str = "") -> str:
    members = '<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>'
    return f"<cib><configuration>{members}<resources>{resources}</resources><constraints>{constraints}</constraints></configuration></cib>"


def crm(definitions: str, options: str = "stonith-enabled=true") -> str:
    return f"node 1: a\nnode 2: b\n{definitions}\nproperty cib-bootstrap-options: \\\n\t{options}\n"


def pcs(resources: str = "", rest: str = "") -> str:
    return (
        f"Cluster Name: c\nCorosync Nodes:\n a b\nPacemaker Nodes:\n a b\n\nResources:\n{resources}\n{rest}\nCluster Properties:\n a-b: c\n"
    )


def hana(dependent: tuple[str, str], primary: tuple[str, str], score: str = "2000", enabled: str = "true") -> list[str]:
    """Return a cluster with the clone `db` and the address `ip` in each format: a CIB, crm, and the newer and the older pcs."""
    (first, first_role), (second, second_role) = dependent, primary
    in_pcs = (
        "  Resource: ip (class=ocf provider=heartbeat type=IPaddr2)\n  Clone: db\n    Resource: h (class=ocf provider=suse type=SAPHana)\n"
    )
    return [
        cib(
            '<primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/><master id="db">'
            f'<primitive id="h" class="ocf" provider="suse" type="SAPHana"><operations><op name="monitor" enabled="{enabled}"/>'
            '<op name="start"/></operations></primitive></master>',
            f'<rsc_colocation score="{score}" rsc="{first}" rsc-role="{first_role}" with-rsc="{second}" with-rsc-role="{second_role}"/>',
        ),
        crm(
            f"primitive ip IPaddr2\nprimitive h {HANA} \\\n\top monitor interval=60 enabled={enabled} \\\n\top start timeout=9\nms db h\n"
            f"colocation c {score}: {first}:{first_role} {second}:{second_role}"
        ),
        pcs(
            f"{in_pcs}      Operations:\n        monitor: m\n          interval=60 enabled={enabled}\n"
            "        start: s\n          timeout=9\n",
            f"Colocation Constraints:\n  {first_role} resource '{first}' with {second_role} resource '{second}' (id: c)\n"
            f"    score={score}\n",
        ),
        pcs(
            f"{in_pcs}     Operations: monitor interval=60 enabled={enabled} (m)\n                 start timeout=9 (s)\n",
            f"Colocation Constraints:\n  {first} with {second} (score:{score})"
            f" (rsc-role:{first_role}) (with-rsc-role:{second_role}) (id:c)\n",
        ),
    ]


ADDRESS, PRIMARY = ("ip", "Started"), ("db", "Master")


@pytest.mark.parametrize(
    ("formats", "shown"),
    [
        (hana(ADDRESS, PRIMARY), set()),
        (hana(PRIMARY, ADDRESS), {"hana-follows-another-resource"}),
        (hana(("db", "Promoted"), ADDRESS, score="INFINITY"), {"hana-follows-another-resource"}),
        (hana(PRIMARY, ADDRESS, score="-INFINITY"), set()),
        (hana(ADDRESS, ("db", "Slave")), {"hana-read-enabled-secondary"}),
        (hana(ADDRESS, PRIMARY, enabled="false"), {"hana-monitoring-off"}),
    ],
)
def test_colocations_and_operations_show_the_same_in_every_format(formats, shown):
    """The direction, the sign of the score and the role decide. No rule of Red Hat's mentions these, so nothing is raised there."""
    assert [set(topics(text, nodes("SLES 15 SP7"))) for text in formats] == [shown] * len(formats)
    assert [topics(text, nodes("RHEL 9.6")) for text in formats] == [{}] * len(formats)


def test_a_missing_monitor_counts_only_in_a_complete_configuration():
    """The lines that were cut off may have had it."""
    whole = crm(f"primitive h {HANA} \\\n\top start timeout=9")

    assert "hana-monitoring-off" in topics(whole, nodes("SLES 15 SP7"))
    assert "hana-monitoring-off" not in topics(whole.partition("property")[0], nodes("SLES 15 SP7"))


def test_only_top_level_rules_of_one_location_constraint_are_counted():
    """A rule inside a rule is allowed, and so are several constraints with one rule each."""
    older = "Location Constraints:\n  Resource: r\n    Constraint: l\n      Rule: score=1\n        Expression: a\n"
    several = [
        cib(constraints="<rsc_location><rule/><rule/></rsc_location>"),
        crm("primitive r Dummy\nlocation l r rule 1: defined a rule 2: defined b"),
        pcs(rest=f"{older}      Rule: score=2\n"),
    ]
    single = [
        cib(constraints="<rsc_location><rule><rule/><rule/></rule></rsc_location>"),
        crm("primitive rule Dummy\nlocation l rule rule 1: defined a"),
        pcs(rest=f"{older}        Rule: score=0\n    Constraint: m\n      Rule: score=2\n"),
    ]

    assert [topics(text, nodes("RHEL 10.1")) for text in several] == [{"several-location-rules": True}] * 3
    assert [topics(text, nodes("RHEL 10.1")) for text in single] == [{}] * 3


def exporting(directory: str, clone: str = "") -> str:
    mount = "primitive f Filesystem params directory=/srv/data fstype=gfs2"
    return crm(f"{mount}\nprimitive e exportfs params directory={directory}\ngroup g f e\n{clone}")


def hana_systems(*names: str) -> str:
    return crm("\n".join(f"primitive h{number} {HANA} params SID={name}" for number, name in enumerate(names)))


def corosync(option: str) -> str:
    return f"totem {{\n version: 2\n}}\nquorum {{\n provider: corosync_votequorum\n {option}\n device {{\n  model: net\n }}\n}}\n"


def diskless(timeout: int) -> dict[str, bytes]:
    return {"etc/sysconfig/sbd": f"SBD_PACEMAKER=yes\nSBD_WATCHDOG_TIMEOUT={timeout}\n".encode()}


@pytest.mark.parametrize(
    ("system", "forbidden", "ordinary", "words"),
    [
        (nodes("RHEL 9.6"), [exporting("/srv/data/x", "clone c g")], [exporting("/srv/data2", "clone c g")], "from several nodes"),
        (nodes("RHEL 9.6"), [exporting("/srv/data", "clone c g")], [exporting("/srv/data")], "from several nodes"),
        (nodes("RHEL 8.10"), [cib(), corosync("auto_tie_breaker: 1")], [cib(), corosync("auto_tie_breaker: 0")], "_tie_breaker cannot"),
        (nodes("RHEL 9.6"), [cib(), "Module Size Used by\ngab 1 1\n"], [cib(), "Module Size Used by\nxfs 1 1\n"], "second cluster product"),
        (nodes("SLES 15 SP7") + "cloud: Azure", [hana_systems("A01", "B01")], [hana_systems("A01", "a01")], "several instances"),
        (nodes("SLES 15 SP7"), [crm("primitive o systemd:o2cb")], [crm("primitive o ocf:ocfs2:o2cb")], "o2cb stack"),
        (MARIADB, [GALERA + "binlog-format = MIXED"], [GALERA + "binlog_format=MIXED\nbinlog_format=ROW"], "ROW binary log"),
        (MARIADB, [GALERA + "flashback"], [GALERA + "[client]\nflashback"], "Flashback"),
        (MARIADB, [GALERA + "log_output=FILE,TABLE\ngeneral_log=1"], [GALERA + "log_output=TABLE"], "query log"),
        (MARIADB, [GALERA + "default-storage-engine=MyISAM"], [GALERA + "default_storage_engine=InnoDB"], "other engines"),
        ("cluster: {version: 2.1.7}", [PATRONI + "citus:\n  database: c\n"], [PATRONI + "x:\n  citus:\n    database: c\n"], "Citus"),
    ],
)
def test_a_forbidden_feature_reaches_its_rule_and_its_neighbour_does_not(system, forbidden, ordinary, words):
    """Each pair differs in one detail."""

    def objects(texts: list[str]) -> bool:
        return any(words in finding.text for finding in ADVISOR.check(read(system, *texts), as_of="2026-12-01").answer.findings)

    assert (objects(forbidden), objects(ordinary)) == (True, False)


def test_a_number_is_taken_from_a_setting_where_another_file_makes_it_matter():
    """SBD's timeout is limited only without a disk, and only on SLES."""
    cluster = {"crm.txt": crm("primitive d Dummy", "have-watchdog=true").encode(), "nodes.yaml": nodes("SLES 15 SP7").encode()}
    with_device = read_files({**cluster, **diskless(5), "corosync.conf": corosync("").encode()}).deployment
    fact = with_device.fact("uses.sbd-watchdog-timeout-seconds")

    assert (fact.value, fact.sources[0].line) == (5, 2)
    on_rhel = {**cluster, **diskless(5), "nodes.yaml": nodes("RHEL 9.6").encode()}
    assert "uses.sbd-watchdog-timeout-seconds" not in read_files(on_rhel).deployment.values


@pytest.mark.parametrize(
    ("timeout", "is_short"), [("40", False), ("39s", True), ("10", True), ("0", False), ("-1", False), ("500ms", False), ("1m", False)]
)
def test_the_timeouts_of_diskless_sbd_are_compared_across_files(timeout, is_short):
    """A timeout that Pacemaker calculates, or that has another unit than seconds, is not compared."""
    configuration = crm("primitive d Dummy", f"have-watchdog=true stonith-watchdog-timeout={timeout}")
    evidence = read_files({"crm.txt": configuration.encode(), "nodes.yaml": nodes("SLES 15 SP7").encode(), **diskless(20)})

    findings = ADVISOR.check(evidence, as_of="2026-12-01").answer.findings

    assert any("less than twice" in finding.text for finding in findings) == is_short


def test_the_collector_keeps_every_option_of_every_sign():
    """A new sign needs its option in `collectors/settings.py`, or bundles would hide a wrong value."""
    for sign in signs_named("settings", "mysqld"):
        for name in sign.list_parameters():
            assert f"{name}=1" in galera_settings(f"{GALERA}{name}=1\n")
    for sign in signs_named("settings", "patroni"):
        for name in sign.list_parameters():
            nested = "\n".join(f"{'  ' * depth}{key}:" for depth, key in enumerate(name.split("."))) + " 1"
            assert nested in patroni_settings(f"{PATRONI}{nested}\n")


def test_the_collector_keeps_the_options_that_signs_read_and_no_secret():
    """What it keeps shows the same features as the whole file."""
    galera = GALERA + "binlog_format=MIXED # hunter2\nflashback\nlog_output=TABLE\nslow_query_log=ON\nwsrep_mode=REPLICATE_ARIA\n"
    galera += "wsrep_sst_auth=a:hunter2\ngeneral_log_file=/hunter2\nlog_output_password=hunter2\n"
    patroni = PATRONI + "citus:\n  database: c\n  password: hunter2\nwatchdog:\n  mode: required\ntags:\n  token: hunter2\n"

    assert topics(MARIADB, galera_settings(galera)) == topics(MARIADB, galera) and len(topics(MARIADB, galera)) >= 4
    assert topics(patroni_settings(patroni)) == topics(patroni) == {"citus": True, "patroni-watchdog-required": True}
    assert "hunter2" not in galera_settings(galera) + patroni_settings(patroni)
