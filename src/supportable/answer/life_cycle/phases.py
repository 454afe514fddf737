"""Lists the phases of one release with their ends, from the entries that the life-cycle rules take their tables from."""

from collections.abc import Iterator

from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.life_cycle.dated_tables import may_be_sold
from supportable.answer.life_cycle.streams import Streams, stated_end
from supportable.answer.points import Phase
from supportable.evidence.names import name_of
from supportable.facts.conditions import holds
from supportable.facts.dates import NO_DATE
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import MINOR, SYSTEM_EXTENDED_SUPPORT
from supportable.facts.scopes import Known
from supportable.facts.truth import FALSE
from supportable.policy.tables.release_dates import DatedRelease, dated_releases
from supportable.upgrades.releases import release_of, releases_for
from supportable.upgrades.successors import SERVICE_PACK_OF

SUPPORT, _MAINSTREAM, _EXTENDED = "support", "mainstream", "extended"
_NAMES = {_MAINSTREAM: "mainstream support", _EXTENDED: "long-term support"}


def find_entries(field: str, node: Known) -> list[DatedRelease]:
    """Return the entries that may date a node's release. Of its updates, the one that lasts longest comes last."""
    numbered = releases_for(SERVICE_PACK_OF.get(field, field), node)
    entries = []
    for entry in dated_releases():
        if not entry.ends or MINOR in entry.cells:
            continue
        if numbered and entry.field == numbered.field:
            releases = [release_of(numbered, node[entry.field])] if entry.field in node else numbered.releases
            # Products share the field, so an entry is recognised by its release date as well.
            fits = any(release and (release.value, release.out) == (entry.value, entry.out) for release in releases)
        else:
            is_ruled_out = any(cell.field in node and holds(cell, node[cell.field]) is FALSE for cell in entry.narrowed_by)
            fits = entry.field == field and field in SERVICE_PACK_OF and entry.value == node[field] and not is_ruled_out
        if fits:
            entries.append(entry)
    return sorted(entries, key=lambda entry: next(iter(entry.ends.values()))[-1].until or NO_DATE)


def list_phases(entries: list[DatedRelease], rule: ClauseOutcome, known: Deployment, *, as_of: str) -> Iterator[Phase]:
    """Yield regular support, then the other phases that have a date. `rule` is the one that ends regular support."""
    days = {name: history[-1].until for entry in entries for name, history in entry.ends.items()}
    regular = SUPPORT if SUPPORT in days else next(iter(days), SUPPORT)
    last_day = days.pop(regular, None)
    yield Phase(regular.replace("-", " "), last_day)
    if last_day and last_day < (days.get(_MAINSTREAM) or ""):
        del days[_MAINSTREAM]  # Only a later service pack had it for so long.
    selling = next((clause for clause in rule.pack.clauses if clause.offer and rule.clause.id in clause.offer.lifts), None)
    for name, day in days.items():
        if day and name == _EXTENDED and selling and selling.offer:
            if day < as_of or may_be_sold(selling, rule.pack, known, day):
                yield Phase(selling.offer.name, day, is_paid=True)
        elif day:
            yield Phase(_NAMES.get(name, name.replace("-", " ")), day)


def list_streams(streams: Streams) -> Iterator[Phase]:
    """Yield the update streams of a minor release, the node's own first, each with the end that its vendor gives."""
    minors = streams.minors
    for stream in dict.fromkeys((streams.own, minors.table, *minors.offers)):
        if row := streams.rows.get(stream):
            is_paid = stream != minors.table
            name = name_of(SYSTEM_EXTENDED_SUPPORT, stream) if is_paid else "standard updates"
            yield Phase(name, stated_end(row), is_paid, is_planned=bool(row.planned_end))
