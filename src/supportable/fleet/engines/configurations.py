"""Group the rows of a fleet into configurations, within which all plans have the same cost, so that each is planned once.

Each fact becomes a code that equivalent values share (`FactCodes`). The codes of a row make up its *signature*, and rows with equal
signatures are one configuration. A *listing* is a list in a row, such as its nodes, and an *item* is one member.

Policies ignore the order of items, so items are sorted by their codes: clusters with the nodes (A, B) and (B, A) share a configuration. If
items differ only in fields that are compared with each other, equivalent rows may end up in separate configurations, which costs only time.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from supportable.evidence.waiver import Waiver
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Source, Value
from supportable.facts.field_names import NODES
from supportable.facts.fields import FIELDS
from supportable.facts.item_names import placeholder_name
from supportable.facts.terms import Term
from supportable.fleet.answered import KEYS_MAX
from supportable.fleet.engines.codes import Codes, Columns, columns_of, encode_field, number_for_same, stack_codes
from supportable.fleet.engines.listings import unpack_items
from supportable.fleet.engines.patterns import renumber_within_rows
from supportable.fleet.engines.term_sets import find_row_terms
from supportable.fleet.planning.configurations import FactCodes
from supportable.fleet.rows.normal_form import DOUBTS, KEY, LABEL_SUFFIX, deployment_with_doubts, needs_node_names
from supportable.fleet.rows.terms import without_origin
from supportable.plan.schedule.due_dates import without_node_names

NAMED_MAX = 50_000
"""The number of deployments that the HTML report names. Beyond it, a configuration keeps only examples."""


class RowConfigurations(NamedTuple):
    """Each row's configuration number and, for each relevant listing, its item names in canonical order."""

    numbers: NDArray[np.int32]
    names: Mapping[str, list[list[str]]]


class _OrderedListing(NamedTuple):
    """One listing of a batch, with the items of all rows in one flat sequence.

    `parts` has each row's part of the signature, `starts` where its items begin, and `order` the item indices, sorted within each row.
    """

    parts: list[bytes]
    starts: NDArray[np.int64]
    order: NDArray[np.intp]
    names: list[str | None]


class ConfigurationCollector:
    """Collects the configurations of a fleet, numbered in order of first appearance."""

    def __init__(self, fact_codes: FactCodes) -> None:
        self.fact_codes = fact_codes
        self.whole = _fields_of(None, fact_codes.fields)
        self.items = {listing: _fields_of(listing, fact_codes.fields) for listing in fact_codes.listings}
        self.renamed = {listing: _fields_of(listing, fact_codes.compared_fields) for listing in fact_codes.listings}
        """The fields of which it matters which items share a value, such as the nodes' domain."""
        self.numbers: dict[bytes, int] = {}
        """The number of the configuration with each signature."""

        # By configuration: how many rows it has, some of their keys, the rows with each label (such as an owner), and an example.
        self.counts: list[int] = []
        self.keys: list[list[str]] = []
        self.groups: list[Counter[str]] = []
        self.deployments: list[Deployment] = []
        self.waivers: dict[int, tuple[Waiver, ...]] = {}

        self._keys_stored = 0
        self._item_numbers: dict[bytes, int] = {}
        self._first_values: dict[tuple[str, int], Value] = {}

    def note(self, batch: Any) -> RowConfigurations:
        """Count each row of a batch in its configuration, adding the configurations that are new."""
        rows = batch.num_rows
        columns = columns_of(batch)
        deployment_codes = self._encode_fields(columns, self.whole, rows)
        ordered_listings = {name: self._order_listing(columns, name, rows) for name in self.items}
        numbers = np.empty(rows, np.int32)
        names: dict[str, list[list[str]]] = {name: [] for name in ordered_listings}
        keys = columns[KEY].to_pylist()
        labels: list[Any] = next((column.to_pylist() for name, column in columns.items() if name.endswith(LABEL_SUFFIX)), [None] * rows)
        doubts = columns[DOUBTS].to_pylist() if DOUBTS in columns else [None] * rows
        terms_by_row = find_row_terms(batch)
        for index in range(rows):
            places = {name: ordered.order[ordered.starts[index] : ordered.starts[index + 1]] for name, ordered in ordered_listings.items()}
            terms: tuple[Term, ...] = ()
            waivers = terms_by_row[index].waivers if index in terms_by_row else ()
            if index in terms_by_row:
                renamed = () if needs_node_names(doubts[index]) else places.get(NODES, ())
                node_names = [ordered_listings[NODES].names[place] for place in renamed]
                terms = tuple(without_origin(term, node_names) for term in terms_by_row[index].stated)
            listing_parts = [ordered.parts[index] for ordered in ordered_listings.values()]
            texts = f"{doubts[index] or ''}{terms}{waivers}".encode()
            row_signature = b"".join([deployment_codes[index].tobytes(), *listing_parts, texts])
            number = self.numbers.setdefault(row_signature, len(self.numbers))
            if number == len(self.counts):
                places_in_row = {name: places[name] - ordered.starts[index] for name, ordered in ordered_listings.items()}
                self._add_configuration(batch.slice(index, 1).to_pylist()[0], places_in_row, terms)
                self.waivers[number] = waivers
            self.counts[number] += 1
            numbers[index] = number
            if len(self.keys[number]) < KEYS_MAX or self._keys_stored < NAMED_MAX:
                self._keys_stored += 1
                self.keys[number].append(str(keys[index]))
            if labels[index] is not None:
                self.groups[number][labels[index]] += 1
            for name, ordered in ordered_listings.items():
                start = ordered.starts[index]
                names[name].append([ordered.names[place] or placeholder_name(place - start + 1) for place in places[name].tolist()])
        return RowConfigurations(numbers, names)

    def _add_configuration(self, row: dict[str, Any], places: Mapping[str, NDArray[np.int64]], terms: tuple[Term, ...]) -> None:
        """Start a configuration with this row as its example. `places` has the indices of each listing's items in sorted order."""
        self.counts.append(0)
        self.keys.append([])
        self.groups.append(Counter())
        for listing, fields in self.renamed.items():
            for field in fields:
                self._replace_shared_value(field, row.get(listing) or ())
        deployment = deployment_with_doubts(row, Source("inventory"))
        self.deployments.append(number_items(deployment, places)._replace(terms=terms))

    def _replace_shared_value(self, field: str, items: Iterable[dict[str, Any]]) -> None:
        """Replace a value that all items share, such as their domain, with the first equivalent one, so that plans reuse cached states."""
        with_value = [item for item in items if item.get(field) is not None]
        if len({item[field] for item in with_value}) == 1:
            value = with_value[0][field]
            first = self._first_values.setdefault((field, self.fact_codes.code(field, value)), value)
            for item in with_value:
                item[field] = first

    def _encode_fields(self, columns: Columns, fields: tuple[str, ...], count: int) -> Codes:
        """Return a matrix of codes with `count` rows and a column for each field. 0 means unknown."""
        return stack_codes([encode_field(columns, field, count, partial(self.fact_codes.code, field)) for field in fields], count)

    def _order_listing(self, columns: Columns, listing: str, rows: int) -> _OrderedListing:
        """Return the items of a listing for all rows, sorted within each row by their codes."""
        items = unpack_items(columns, rows, listing)
        codes = self._encode_fields(items.columns, self.items[listing], items.total)
        numbers = np.array([self._item_numbers.setdefault(code.tobytes(), len(self._item_numbers)) for code in codes], np.uint32)
        order = np.lexsort((numbers, np.repeat(np.arange(rows), items.counts))).astype(np.intp)
        signatures = [numbers[order]]
        for field in self.renamed[listing]:
            value_ids = number_for_same(items.columns, field, items.total)
            signatures.append(renumber_within_rows(value_ids[order], items.counts))
        stacked, starts = stack_codes(signatures, items.total), items.offsets
        sizes = zip(items.counts.tolist(), items.complete.tolist(), strict=True)
        parts = [
            f"|{count},{complete}|".encode() + stacked[starts[index] : starts[index + 1]].tobytes()
            for index, (count, complete) in enumerate(sizes)
        ]
        name_column = items.columns.get("name")
        names = name_column.to_pylist() if name_column is not None else [None] * items.total
        return _OrderedListing(parts=parts, starts=starts, order=order, names=names)


def _fields_of(listing: str | None, fields: Iterable[str]) -> tuple[str, ...]:
    """Return the fields that belong to the items of a listing, or to the whole deployment for `None`."""
    return tuple(name for name in fields if FIELDS[name].listing == listing)


def number_items(deployment: Deployment, orders: Mapping[str, Iterable[int]]) -> Deployment:
    """Reorder the items of these listings and name them by position, so that no message mentions a particular node."""
    listings = dict(deployment.listings)
    for name in orders.keys() & listings.keys():
        items = [listings[name].items[place] for place in orders[name]]
        if name != NODES:
            items = [item._replace(name=f"{name} {number}") for number, item in enumerate(items, 1)]
        listings[name] = listings[name]._replace(items=tuple(items))
    return without_node_names(deployment._replace(listings=listings)) if NODES in orders else deployment._replace(listings=listings)
