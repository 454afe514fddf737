"""The paid support, accepted risks (`facts/terms.py`) and waivers of a row, which the normal form has as JSON in the column `|terms`.

>>> from supportable.facts.terms import TermKind
>>> read_row_terms(write_row_terms([Term(TermKind.PAID, "ELS", Source("a.csv", 2), "2027-06-30")]))[0].until
'2027-06-30'
"""

import json
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import date

from supportable.errors import InventoryError
from supportable.evidence.waiver import Waiver, waiver_from
from supportable.facts.fact import Source
from supportable.facts.field_names import NODES
from supportable.facts.item_names import item_key, placeholder_name
from supportable.facts.snapshot import plain_term, term_from
from supportable.facts.terms import Term, TermKind

TERMS = "|terms"


def write_row_terms(terms: Iterable[Term], waivers: Iterable[Waiver] = ()) -> str:
    """Return the cell of the column `TERMS`."""
    return json.dumps([*map(plain_term, terms), *({"kind": TermKind.WAIVER, "waiver": waiver._asdict()} for waiver in waivers)])


def read_row_terms(cell: str | None) -> tuple[Term, ...]:
    """Return the purchases and accepted risks in such a cell."""
    with _refuse_damaged_cell():
        terms = [term_from(entry) for entry in json.loads(cell or "[]") if entry["kind"] != TermKind.WAIVER]
        return tuple(term._replace(until=term.until and date.fromisoformat(term.until).isoformat()) for term in terms)


def read_row_waivers(cell: str | None) -> tuple[Waiver, ...]:
    """Return the waivers in such a cell. They are this row's own, so they name no deployments."""
    with _refuse_damaged_cell():
        return tuple(waiver_from(entry["waiver"]) for entry in json.loads(cell or "[]") if entry["kind"] == TermKind.WAIVER)


@contextmanager
def _refuse_damaged_cell() -> Iterator[None]:
    try:
        yield
    except ValueError, TypeError, KeyError:
        message = f"the column `{TERMS}` of the normalised inventory is damaged"
        raise InventoryError(message, hint="write the file again with `supportable fleet normalise`") from None


def without_origin(term: Term, node_names: Sequence[str | None]) -> Term:
    """Return a term without its line, and with its node named by position, so that systems with equal terms can share an answer."""
    node_keys = [item_key(NODES, name or "") for name in node_names]
    if term.node in node_names:
        term = term._replace(node=placeholder_name(node_names.index(term.node) + 1))
    elif term.node and item_key(NODES, term.node) in node_keys:
        term = term._replace(node=placeholder_name(node_keys.index(item_key(NODES, term.node)) + 1))
    return term._replace(source=Source(term.source.file))
