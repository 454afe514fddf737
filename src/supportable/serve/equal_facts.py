"""Finds deployments that must have the same answer, so that a pass judges only one of them.

They may differ in their names, the host names of their nodes, the files that their facts came from, and texts that no rule reads.
An answer that names a node is not shared.
"""

from __future__ import annotations

import re
from collections.abc import Hashable, Mapping, Sequence

from supportable.facts.deployment import Deployment, item_key
from supportable.facts.fact import QUESTION, USER_INPUT, Fact, Known, Source, Unknown
from supportable.facts.fields import FIELDS
from supportable.fleet.engines.row_digests import RowDigester
from supportable.policy.clauses import Pack
from supportable.policy.topics import topics_of, with_all_topics
from supportable.serve.storage.knowledge import Knowledge
from supportable.serve.storage.summaries import Summary

_HOST_NAME = re.compile(r"[\w.-]+")
"""Other names of nodes are placeholders, which answers treat differently."""


def _asked(sources: Sequence[Source]) -> tuple[Source, ...]:
    return tuple([source for source in sources if source.file == USER_INPUT])


class EqualFacts:
    """Made from packs with all their dates."""

    def __init__(self, packs: Sequence[Pack]) -> None:
        marking = RowDigester([with_all_topics(pack) for pack in packs])
        self._compared = marking._compared
        self._unread = {name for name, field in FIELDS.items() if field.kind == "text" and name not in marking._columns}

    def key(self, known: Knowledge) -> Hashable:
        """Return a value that is equal only for deployments with the same answer, unless that answer `names_a_node`."""
        reading, deployment = known.reading, known.reading.deployment
        nodes = deployment.listing("nodes").items
        agreed = {name for name in self._compared if len({node.values[name] for node in nodes if name in node.values}) == 1}
        ignored = (self._unread | agreed) - topics_of(deployment)
        listings = tuple(
            (
                (name, listing.complete, listing.reason, bool(listing.sources), _asked(listing.sources)),
                *(
                    ("" if name == "nodes" and _HOST_NAME.fullmatch(item.name) else item.name, _facts(item.facts, ignored))
                    for item in listing.items
                ),
            )
            for name, listing in deployment.listings.items()
        )
        name = deployment.name if reading.waivers or deployment.name == QUESTION else ""
        readers = frozenset(reader for _, reader in reading.read)
        rest = (deployment.unattributed, deployment.words, reading.waivers, known.nobody_knows)
        return name, _facts(deployment.facts, ignored), listings, readers, rest


def _facts(facts: Mapping[str, Fact], ignored: set[str]) -> Hashable:
    return tuple([(name, _fact(fact, is_ignored=name in ignored)) for name, fact in facts.items()])


def _fact(fact: Fact, *, is_ignored: bool) -> Hashable:
    if isinstance(fact, Unknown):
        return fact
    if isinstance(fact, Known):
        return Known if is_ignored else (fact.value, _asked(fact.sources))
    return _asked(fact.sources)


def names_a_node(summary: Summary, deployment: Deployment) -> bool:
    """Whether the host name of a node may occur in an answer."""
    text = repr(summary).casefold()
    names = (node.name for node in deployment.listing("nodes").items if _HOST_NAME.fullmatch(node.name))
    return any(item_key("nodes", name).casefold() in text or name.casefold() in text for name in names)
