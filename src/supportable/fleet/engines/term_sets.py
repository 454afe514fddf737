"""Tells the rows of a fleet apart by their terms (paid support and accepted risks) and waivers, for `answers.py`.

Systems with the same facts need an answer each if their terms differ, but only one decision as long as the outlines of the terms agree:
a thousand servers with a thousand last days are judged once.
"""

from collections.abc import Collection, Iterator, Sequence
from typing import Any, NamedTuple

from supportable.answer.answer import Answer
from supportable.evidence.waiver import Waiver
from supportable.facts.field_names import NODES
from supportable.facts.terms import Term
from supportable.fleet.answered import StatedTerm
from supportable.fleet.engines.row_digests import digest_value
from supportable.fleet.inventory.lazy_libraries import numpy
from supportable.fleet.inventory.waivers import name_unapplied
from supportable.fleet.rows.normal_form import DOUBTS, KEY, needs_node_names
from supportable.fleet.rows.terms import TERMS, read_row_terms, read_row_waivers, without_origin
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import with_all_topics
from supportable.policy.question import PolicyQuery
from supportable.verdict.waivers import check_waivers

_SKIPPED = "paid support, accepted risks and waivers count only in the answers, which were skipped"


class RowTerms(NamedTuple):
    """The terms of one row, as it states them and as its answer has them."""

    key: str
    stated: tuple[Term, ...]
    shared: tuple[Term, ...]
    nodes: str
    """If a term is for one node: the facts of the nodes, in order. Their order then matters."""
    waivers: tuple[Waiver, ...]

    def list_unapplied(self, answer: Answer | None) -> Iterator[StatedTerm]:
        """Yield the terms that its answer did not apply. Without an answer, none was."""
        reasons = dict(answer.unapplied_terms) if answer else dict.fromkeys(self.shared, _SKIPPED)
        for term, shared in zip(self.stated, self.shared, strict=True):
            if shared in reasons:
                yield StatedTerm(self.key, term, reasons[shared])


def list_invalid_waivers(waivers: Collection[Waiver], packs: Sequence[Compiled] | None, query: PolicyQuery) -> Iterator[StatedTerm]:
    """Yield the waivers that count for no system, such as an expired one. Without `packs` the answers were skipped, and none counts."""
    if packs is None:
        yield from (name_unapplied(waiver, _SKIPPED) for waiver in waivers)
    elif waivers:
        statuses = check_waivers(waivers, [with_all_topics(compiled.pack) for compiled in packs], "", query)
        yield from (name_unapplied(status.waiver, status.reason) for status in statuses if not status.counts)


def find_row_terms(batch: Any, columns: Collection[str] = ()) -> dict[int, RowTerms]:
    """Return the terms of the rows that have any, by row index. `columns` has the facts that an answer may depend on."""
    if TERMS not in batch.schema.names:
        return {}
    places = numpy.flatnonzero(batch.column(TERMS).is_valid().to_numpy(zero_copy_only=False))
    rows = batch.select([name for name in (KEY, TERMS, NODES, DOUBTS) if name in batch.schema.names]).take(places).to_pylist()
    terms_by_row = {}
    for place, row in zip(places.tolist(), rows, strict=True):
        stated, nodes = read_row_terms(row[TERMS]), row.get(NODES) or ()
        replaced_names = [] if needs_node_names(row.get(DOUBTS)) else [node.get("name") for node in nodes]
        shared = tuple(without_origin(term, replaced_names) for term in stated)
        facts = [{name: node[name] for name in node if name in columns} for node in nodes] if any(term.node for term in stated) else ""
        terms_by_row[place] = RowTerms(row[KEY], stated, shared, str(facts), read_row_waivers(row[TERMS]))
    return terms_by_row


def digest_terms(terms_by_row: dict[int, RowTerms], rows: int, as_of: str) -> Sequence[Any]:
    """Return two digests for each row, 0 without terms: one of what its decision depends on, and one of what its answer does."""
    outlines, details = numpy.zeros((2, rows), numpy.uint64)
    for place, terms in terms_by_row.items():
        outlines[place] = digest_value(terms.nodes, [*terms.waivers, *(term.outline(as_of) for term in terms.shared)])
        details[place] = digest_value(TERMS, terms.shared)
    return outlines, details
