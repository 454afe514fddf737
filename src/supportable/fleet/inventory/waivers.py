"""Gives the waivers of a file to the rows of the systems that they name. Whether one is valid is decided when its row is judged."""

from collections.abc import Iterator, Sequence
from typing import Any

from supportable.evidence.waiver import Waiver
from supportable.facts.terms import Term, TermKind
from supportable.fleet.answered import StatedTerm
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.rows.normal_form import KEY
from supportable.fleet.rows.terms import TERMS, read_row_terms, read_row_waivers, write_row_terms
from supportable.redaction.text import redact


class FleetWaivers:
    """The waivers that were given beside an inventory. A waiver names systems by their keys, in any letter case, or covers all."""

    def __init__(self, waivers: Sequence[Waiver]) -> None:
        self._waivers = waivers
        self._for_all: list[Waiver] = []
        self._by_key: dict[str, list[Waiver]] = {}
        self._found_keys: set[str] = set()
        for waiver in waivers:
            for_row = waiver._replace(deployments=(), reason=redact(waiver.reason))  # A normalised file keeps it.
            for key in set(map(str.casefold, waiver.deployments)):
                self._by_key.setdefault(key, []).append(for_row)
            if not waiver.deployments:
                self._for_all.append(for_row)

    def add_to(self, batch: Any) -> Any:
        """Return a batch, which must have the column of terms, with the waivers in that column."""
        cells = batch.column(TERMS).to_pylist()
        for place, key in enumerate(map(str.casefold, batch.column(KEY).to_pylist())):
            if key in self._by_key:
                self._found_keys.add(key)
            if waivers := [*self._for_all, *self._by_key.get(key, ())]:
                cells[place] = write_row_terms(read_row_terms(cells[place]), (*read_row_waivers(cells[place]), *waivers))
        return batch.set_column(batch.schema.get_field_index(TERMS), TERMS, pyarrow.array(cells, pyarrow.string()))

    def list_unmatched(self) -> Iterator[StatedTerm]:
        """Yield each name that no row had."""
        for waiver in self._waivers:
            for key in waiver.deployments:
                if key.casefold() not in self._found_keys:
                    yield name_unapplied(waiver, f"no system is called `{key}`")


def name_unapplied(waiver: Waiver, reason: str) -> StatedTerm:
    """Return a waiver as an entry among the terms that were not applied. It has no key, as it may be for many systems."""
    return StatedTerm("", Term(TermKind.WAIVER, waiver.reference, waiver.source), reason)
