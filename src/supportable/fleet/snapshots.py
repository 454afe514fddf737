"""Merges one vendor's rules at several *moments* (dates or revisions) into a single pack, so that a fleet is evaluated only once.

A *pack* is a set of rules (*clauses*). If one clause is the same on two dates and another changes between them, the merged pack has three
clauses, and `moments` says which two are in effect on each date. Only requirements are kept, because nothing else affects a support level.

A clause `caps` a failing system at one of its vendor's own grades of support (*tiers*), each of which maps to a common `Level`.
It may refer to *matrices*, the vendor's tables of combinations, which have versions too.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from supportable.facts.conditions import Condition, Matrix, with_renamed_matrices
from supportable.policy.engine.clauses import Clause, Level, Pack, Tier, matrices_read

LEVELS = tuple(Tier(id=level.word, label=level.word, level=level, why="") for level in sorted(Level, reverse=True))
"""The tiers of a merged pack. An issuer's packs may use different tiers, so the common levels are used."""


class MergedPack(NamedTuple):
    """A merged pack. `clauses` holds the original clause ids, and `moments` the indices of the clauses in effect at each moment."""

    pack: Pack
    clauses: tuple[str, ...]
    moments: tuple[tuple[int, ...], ...]
    notes: frozenset[int] = frozenset()
    """The clauses that lower the vendor's tier, but not the level."""


class _SeenClause(NamedTuple):
    """The latest version of a clause, the tiers of its pack, and its place in the merged pack."""

    clause: Clause
    tiers: tuple[Tier, ...]
    place: int


def join(issuer: str, moments: Sequence[Sequence[Pack]]) -> MergedPack:
    """Return the pack that holds the requirements of all moments."""
    matrices: dict[Matrix, str] = {}
    place_by_key: dict[tuple[str, str, Level, Condition, Condition | None], int] = {}
    clauses: list[Clause] = []
    clause_ids: list[str] = []
    notes = set()
    places: list[tuple[int, ...]] = []
    # Most moments share the same clause objects. Those that use no matrix need no second comparison.
    seen_clauses: dict[tuple[str, str], _SeenClause] = {}
    for packs in moments:
        places_of_moment = []
        for pack in packs:
            tables = {matrix.id: matrix for matrix in pack.matrices}
            for clause in pack.clauses:
                if clause.kind != "requirement" or clause.caps is None:
                    continue
                before = seen_clauses.get((pack.id, clause.id))
                if before is not None and before.clause is clause and before.tiers is pack.tiers:
                    places_of_moment.append(before.place)
                    continue
                new_matrix_names = {name: _register_matrix(tables[name], matrices) for name in matrices_read(clause)}
                applies, requires = clause.applies, clause.requires
                if new_matrix_names:
                    applies = with_renamed_matrices(applies, new_matrix_names)
                    requires = requires and with_renamed_matrices(requires, new_matrix_names)
                level = pack.tier(clause.caps).level
                place = place_by_key.setdefault((pack.id, clause.id, level, applies, requires), len(place_by_key))
                if place == len(clauses):
                    clauses.append(clause._replace(id=f"{place}:{clause.id}", applies=applies, requires=requires, caps=level.word))
                    clause_ids.append(clause.id)
                if level is Level.FULL and pack.tier_rank(clause.caps) > 0:
                    notes.add(place)
                if not new_matrix_names:
                    seen_clauses[pack.id, clause.id] = _SeenClause(clause, pack.tiers, place)
                places_of_moment.append(place)
        places.append(tuple(places_of_moment))
    merged_matrices = tuple(matrix._replace(id=name) for matrix, name in matrices.items())
    pack = Pack(
        id=issuer,
        issuer=issuer,
        subject="joined",
        revision="",
        tiers=LEVELS,
        documents=(),
        clauses=tuple(clauses),
        matrices=merged_matrices,
    )
    return MergedPack(pack, tuple(clause_ids), tuple(places), frozenset(notes))


def _register_matrix(matrix: Matrix, matrices: dict[Matrix, str]) -> str:
    """Return the name of a matrix in the merged pack, and add it to `matrices` if it is new. Each version gets a name of its own."""
    # Expired rows of a closed list are only for display, so matrices that differ only in them are equivalent.
    return matrices.setdefault(matrix._replace(ended=()), f"{len(matrices)}:{matrix.id}")
