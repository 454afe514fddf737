"""Tells whether two deployment files (the YAML in which a user describes a system) contradict each other, and so describe two systems.

Two files that state RHEL 8 and RHEL 9 for the same nodes do. A file that states no operating system and only changes a setting of the
other does not: it is taken as a correction. The files are compared before their facts are merged.
"""

from collections.abc import Mapping

from supportable.evidence.node_reports.members import node_key
from supportable.evidence.records import EvidenceRecords
from supportable.facts.assembly import merge_observations
from supportable.facts.fact import Observation, ParsedPhrase, Unknown
from supportable.facts.field_names import NODES, OS_RELEASE, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS
from supportable.facts.item_names import is_only_counted

_RELEASE_ENDINGS = ("release", "version", "service_pack", "cumulative_update")
"""How the fields for a release and its updates are named, in every pack."""


class StatedFacts:
    """What each file states, by file, field and item. An item is a member of a list, such as a node, or `None` for the whole system."""

    def __init__(self, records: EvidenceRecords) -> None:
        self._stated: dict[str, dict[str, dict[str | None, Observation]]] = {}
        self._members = {listed.source.file: listed.names for listed in records.member_lists()}
        for entry in records.of(Observation, ParsedPhrase):
            if isinstance(entry, Observation):
                self._add(entry)
            elif not entry.values and entry.field.endswith(_RELEASE_ENDINGS):
                # A release that no pack knows differs from every known one.
                self._add(Observation(entry.field, entry.typed.casefold(), entry.source))

    def _add(self, observation: Observation) -> None:
        if observation.field in FIELDS:
            by_field = self._stated.setdefault(observation.source.file, {})
            by_field.setdefault(observation.field, {})[observation.item] = observation

    def differ(self, one: str, other: str, *, nodes_may_differ: bool = False) -> bool:
        """Return whether two files contradict each other so that they describe two systems.

        `nodes_may_differ` says that they may describe different nodes of one cluster. Then only the product and the releases count, and
        only where a file states them for the whole system.
        """
        first, second = self._stated.get(one, {}), self._stated.get(other, {})
        fields = [field for field in first if field in second]
        if OS_RELEASE not in fields:
            # A file without an operating system may add settings to the other, or correct them.
            fields = [field for field in fields if field.endswith(_RELEASE_ENDINGS)]
        elif not nodes_may_differ and self._have_different_nodes(one, other):
            return True
        if nodes_may_differ:
            fields = [field for field in fields if field.endswith(_RELEASE_ENDINGS) or field == WORKLOAD_PRODUCT]
            fields = [field for field in fields if not all(map(_is_about_node, (*first[field].values(), *second[field].values())))]
        return any(_values_conflict(field, first[field], second[field]) for field in fields)

    def _have_different_nodes(self, one: str, other: str) -> bool:
        """Return whether both files list all their nodes, and not the same."""
        first, second = self._members.get(one), self._members.get(other)
        if first is None or second is None:
            return False
        # A file may give only the number of its nodes.
        if is_only_counted(first) or is_only_counted(second):
            return len(first) != len(second)
        return set(map(node_key, first)) != set(map(node_key, second))


def _is_about_node(observation: Observation) -> bool:
    return bool(FIELDS[observation.field].listing or observation.seen_on)


def _values_conflict(field: str, first: Mapping[str | None, Observation], second: Mapping[str | None, Observation]) -> bool:
    """Compare the items that both files have. If they have no node in common, compare all nodes."""
    pairs = [(first[item], second[item]) for item in first if item in second]
    if not pairs and FIELDS[field].listing in (NODES, None):
        pairs = [(one, other) for one in first.values() for other in second.values()]
    # Different values conflict only if they cannot be merged into one known fact.
    return any(one.value != other.value and isinstance(merge_observations([one, other]), Unknown) for one, other in pairs)
