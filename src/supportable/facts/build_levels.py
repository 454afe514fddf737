"""Finds the release and service pack that a version number of an application belongs to."""

from collections.abc import Sequence

from supportable.facts.builds import SERVICE_PACK, VERSION
from supportable.facts.derived import add_derived_facts
from supportable.facts.fact import Known, Observation, Value
from supportable.facts.field_names import NODE_LEVEL_FIELDS, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.topic_fields import Facts


def find_levels(product: str, version: str) -> dict[str, Value]:
    """Return what the packs conclude from a version, by field.

    >>> find_levels("mariadb", "10.11.9")
    {'workload.release': 'mariadb-10.11'}
    """
    facts: Facts = {WORKLOAD_PRODUCT: Known(product), VERSION: Known(version)}
    numbers = version.split(".")
    possible_releases = (f"{product}-{'.'.join(numbers[:count])}" for count in (2, 1))
    if release := next((name for name in possible_releases if name in FIELDS[WORKLOAD_RELEASE].values), None):
        facts[WORKLOAD_RELEASE] = Known(release)
    add_derived_facts(facts, ())
    return {field: fact.value for field in NODE_LEVEL_FIELDS if isinstance(fact := facts.get(field), Known)}


def list_contradicting_packs(observations: Sequence[Observation]) -> list[Observation]:
    """Return the service packs that version numbers imply, but only if they contradict a stated one or each other."""
    stated_by_source = {entry.source: entry.value for entry in observations if entry.field == SERVICE_PACK}
    if not stated_by_source:
        return []
    product = next((str(entry.value) for entry in observations if entry.field == WORKLOAD_PRODUCT), "")
    implied = []
    for entry in observations:
        if entry.field == VERSION and entry.source not in stated_by_source:
            levels = find_levels(product, str(entry.value))
            if SERVICE_PACK in levels:
                implied.append(entry._replace(field=SERVICE_PACK, value=levels[SERVICE_PACK]))
    return implied if len({*stated_by_source.values(), *(entry.value for entry in implied)}) > 1 else []
