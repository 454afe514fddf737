"""Lists what was added, removed or changed between two revisions of a pack: documents, tiers (grades), clauses (rules), tables and rows.

If the row `one` of the table `m` gets another end date, the result is a `Change` of the row `m#one`, with the part `dates`.
Examples are not compared. `diff_effects` finds out whether a change matters to any deployment.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from supportable.facts.conditions import Matrix, Row
from supportable.facts.dates import UNDATED
from supportable.policy.engine.clauses import Clause, Pack

ADDED, REMOVED, CHANGED = "added", "removed", "changed"

MEANING = ("kind", "applies", "requires", "caps", "yields_to", "dates")
"""The parts of a clause that can change a verdict."""


class Part(NamedTuple):
    """A part that differs: its key in the pack file, and its old and new values."""

    name: str
    before: object
    after: object


class Change(NamedTuple):
    """One thing that was added, removed or changed: `what` is pack, tier, document, clause, table or row."""

    what: str
    id: str
    how: str
    parts: tuple[Part, ...] = ()

    @property
    def means(self) -> bool:
        """Whether a part changed that can change a verdict."""
        return self.how != CHANGED or any(part.name in MEANING for part in self.parts)


_Entries = Mapping[str, Mapping[str, object]]
"""Things of one kind by their id, each with its parts by name."""


def pack_changes(before: Pack, after: Pack) -> list[Change]:
    """Return all changes, in a fixed order."""
    changes: list[Change] = []
    head_parts = _differing_parts(before, after, ("id", "issuer", "subject", "revision"))
    if head_parts:
        changes.append(Change(what="pack", id=after.id, how=CHANGED, parts=head_parts))

    old_tiers = {tier.id: tier._asdict() for tier in before.tiers}
    new_tiers = {tier.id: tier._asdict() for tier in after.tiers}
    changes += _compare("tier", old_tiers, new_tiers)
    old_order, new_order = [tier.id for tier in before.tiers], [tier.id for tier in after.tiers]
    if sorted(old_order) == sorted(new_order) and old_order != new_order:
        changes.append(Change(what="pack", id=after.id, how=CHANGED, parts=(Part("order of tiers", old_order, new_order),)))

    old_documents = {document.id: document._asdict() for document in before.documents}
    new_documents = {document.id: document._asdict() for document in after.documents}
    changes += _compare("document", old_documents, new_documents)

    old_clauses = {clause.id: _parts_of_clause(clause) for clause in before.clauses}
    new_clauses = {clause.id: _parts_of_clause(clause) for clause in after.clauses}
    changes += _compare("clause", old_clauses, new_clauses)
    changes += _compare_tables(before, after)
    return changes


def _differing_parts(before: object, after: object, names: tuple[str, ...]) -> tuple[Part, ...]:
    parts = [Part(name, getattr(before, name), getattr(after, name)) for name in names]
    return tuple(part for part in parts if part.before != part.after)


def _compare(what: str, before: _Entries, after: _Entries) -> Iterator[Change]:
    for name, new in after.items():
        if name not in before:
            yield Change(what, name, ADDED)
            continue
        old = before[name]
        parts = tuple(Part(key, old.get(key), value) for key, value in new.items() if old.get(key) != value)
        if parts:
            yield Change(what=what, id=name, how=CHANGED, parts=parts)
    yield from (Change(what, name, REMOVED) for name in before if name not in after)


_CITATION_PARTS = ("document", "section", "words", "sentences")


def _parts_of_clause(clause: Clause) -> dict[str, object]:
    """Return a clause's parts as its file has them: the keys of its effects and of its citation stand beside the others."""
    parts = {key: value for key, value in clause._asdict().items() if key not in ("id", "place", "digest", "examples", "citation")}
    del parts["effects"]
    parts |= clause.effects._asdict()
    parts["sets"] = tuple(f"{field}: {', '.join(map(str, values))}" for field, values in clause.effects.sets)
    return parts | {key: getattr(clause.citation, key) for key in _CITATION_PARTS}


def _compare_tables(before: Pack, after: Pack) -> Iterator[Change]:
    old, new = ({matrix.id: matrix for matrix in pack.matrices} for pack in (before, after))
    for name, table in new.items():
        if name not in old:
            yield Change("table", name, ADDED)
            continue
        differing = _differing_parts(old[name], table, ("columns", "unlisted"))
        if differing:
            yield Change(what="table", id=name, how=CHANGED, parts=differing)
        yield from _compare_rows(old[name], table)
    yield from (Change("table", name, REMOVED) for name in old if name not in new)


def _compare_rows(before: Matrix, after: Matrix) -> Iterator[Change]:
    old = {row.id: _parts_of_row(row, before) for row in before.rows}
    new = {row.id: _parts_of_row(row, after) for row in after.rows}
    for change in _compare("row", old, new):
        # A row has no descriptive text, so one that was added or removed is shown by its cells.
        if change.how == ADDED:
            parts = tuple(Part(key, None, value) for key, value in _filled_cells(new[change.id]))
        elif change.how == REMOVED:
            parts = tuple(Part(key, value, None) for key, value in _filled_cells(old[change.id]))
        else:
            parts = change.parts
        yield change._replace(id=f"{after.id}#{change.id}", parts=parts)


def _filled_cells(cells: Mapping[str, object]) -> list[tuple[str, object]]:
    return [(key, value) for key, value in cells.items() if value not in (None, UNDATED)]


def _parts_of_row(row: Row, table: Matrix) -> dict[str, object]:
    return {**dict(zip(table.columns, row.cells, strict=True)), "listed": row.listed, "dates": row.dates}
