"""Adapts evidence that was read earlier to an `Advisor` that has fewer packs.

A *pack* holds one vendor's rules, and may add fields and values. Outside an advisor, evidence is read with every pack that the process
has loaded (`PROCESS`). A fact is *foreign* if its field or value comes from a pack that the active advisor lacks.
Foreign facts are removed, and listed as words that were not recognised.
"""

from collections.abc import Iterable, Iterator
from functools import partial

from supportable.evidence.read import Reading
from supportable.facts.catalogue import PROCESS, active_scope
from supportable.facts.deployment import Deployment, Item, derive
from supportable.facts.derived import is_derived
from supportable.facts.fact import ABSENT, USER_INPUT, Absence, Fact, Known, Observation, ParsedPhrase, Source, Value
from supportable.facts.fields import FIELDS


def without_foreign_facts(reading: Reading) -> Reading:
    """Derive the facts again, and list the fields and values of other packs as not recognised."""
    if active_scope().catalogue is PROCESS.catalogue:
        return reading
    # Which facts were derived shows only where all the rules are known.
    stated = PROCESS.run(reading.deployment.filter_facts, lambda field, fact: not is_derived(field, fact))
    filtered = stated.filter_facts(_advisor_knows_fact)
    for listing in filtered.listings:
        filtered = filtered.map_items(listing, partial(Item.filter_facts, is_kept=_advisor_knows_fact))
    filtered = filtered.with_phrases(dict.fromkeys(_list_phrases(stated)))
    doubts = [doubt for doubt in filtered.unclear_inputs if _advisor_knows_all(doubt.possible_values)]
    filtered = filtered._replace(unattributed=_drop_foreign(filtered.unattributed), unclear_inputs=tuple(doubts))
    asides = reading.asides._replace(non_member_servers=_drop_foreign(reading.asides.non_member_servers))
    return reading._replace(deployment=derive(filtered), asides=asides)


def _advisor_knows_fact(field: str, fact: Fact) -> bool:
    return _advisor_knows_value(field, fact.value if isinstance(fact, Known) else ABSENT)


def _advisor_knows_all(values: Iterable[tuple[str, Value | Absence]]) -> bool:
    return all(_advisor_knows_value(field, value) for field, value in values)


def _advisor_knows_value(field: str, value: Value | Absence) -> bool:
    in_advisor, in_process = FIELDS.get(field), PROCESS.run(FIELDS.get, field)
    if in_process is None:
        return True  # No pack defines it: it is a listing, for example.
    if in_advisor is None:
        return False
    return value in in_advisor.values or value not in in_process.values


def _drop_foreign(observations: tuple[Observation, ...]) -> tuple[Observation, ...]:
    return tuple(entry for entry in observations if _advisor_knows_value(entry.field, entry.value))


def _list_phrases(deployment: Deployment) -> Iterator[ParsedPhrase]:
    """Yield the words that are still understood, and an unrecognised word for each foreign fact."""
    for phrase in deployment.parsed_phrases:
        if _advisor_knows_all(phrase.values):
            yield phrase
    items = [item for listing in deployment.listings.values() for item in listing.items]
    for facts in (deployment.facts, *(item.facts for item in items)):
        for field, fact in facts.items():
            if not _advisor_knows_fact(field, fact):
                yield _mark_unrecognised(field, fact)


def _mark_unrecognised(field: str, fact: Fact) -> ParsedPhrase:
    source = fact.sources[0] if fact.sources else Source(USER_INPUT)
    if field in FIELDS and isinstance(fact, Known):
        return ParsedPhrase(typed=str(fact.value), meaning="", values=(), source=source, field=field)
    return ParsedPhrase(typed=field, meaning="", values=(), source=source)
