"""Merges one vendor's rules at several *moments* (dates or revisions) into a single pack, so that a fleet is evaluated only once.

A *pack* is a set of rules (*clauses*). If one clause is the same on two dates and another changes between them, the merged pack has three
clauses, and `moments` says which two are in effect on each date. Only requirements are kept, because nothing else affects a support level.

A clause `caps` a failing system at one of its vendor's own grades of support (*tiers*), each of which maps to a common `Level`.
It may refer to *matrices*, the vendor's tables of combinations, which have versions too.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.facts.conditions import Condition, Matrix, with_renamed_matrices
from supportable.policy.engine.clauses import Clause, Level, Pack, Tier, matrices_read

MERGED_TIERS = tuple(Tier(id=level.word, label=level.word, level=level, why="") for level in sorted(Level, reverse=True))
"""The tiers of a merged pack. An issuer's packs may use different tiers, so the common levels are used."""


class MergedPack(NamedTuple):
    """A merged pack. `clauses` holds the original clause ids, and `moments` the indices of the clauses in effect at each moment."""

    pack: Pack
    clauses: tuple[str, ...]
    moments: tuple[tuple[int, ...], ...]
    notes: frozenset[int] = frozenset()
    """The indices of the clauses whose failure lowers the vendor's tier, although the level stays "full"."""


class _SeenClause(NamedTuple):
    """A clause as an earlier moment had it, the tiers of its pack then, and its index in the merged pack."""

    clause: Clause
    tiers: tuple[Tier, ...]
    place: int


_ClauseVersion = tuple[str, str, Level, Condition, Condition | None]
"""The ids of a pack and its clause, the level after a failure, `applies` and `requires`. Clauses that agree in these become one."""


def join(issuer: str, moments: Sequence[Sequence[Pack]]) -> MergedPack:
    """Return the pack that holds the requirements of all moments. `moments` has the issuer's packs as they stand at each."""
    # The merged pack so far.
    matrix_names: dict[Matrix, str] = {}
    index_by_version: dict[_ClauseVersion, int] = {}
    clauses: list[Clause] = []
    original_ids: list[str] = []
    tier_only_indices = set()
    indices_by_moment: list[tuple[int, ...]] = []
    # Only a shortcut: most moments share the same clause objects, whose conditions need not be compared again.
    seen_clauses: dict[tuple[str, str], _SeenClause] = {}
    for packs in moments:
        indices = []
        for pack in packs:
            matrices_by_id = {matrix.id: matrix for matrix in pack.matrices}
            for clause in pack.clauses:
                if clause.kind != "requirement" or clause.caps is None:
                    continue
                seen_clause = seen_clauses.get((pack.id, clause.id))
                if seen_clause is not None and seen_clause.clause is clause and seen_clause.tiers is pack.tiers:
                    indices.append(seen_clause.place)
                    continue

                # A matrix may change while its clause does not. Naming its version in the conditions makes such clauses differ.
                new_matrix_names = {name: _register_matrix(matrices_by_id[name], matrix_names) for name in matrices_read(clause)}
                applies, requires = clause.applies, clause.requires
                if new_matrix_names:
                    applies = with_renamed_matrices(applies, new_matrix_names)
                    requires = requires and with_renamed_matrices(requires, new_matrix_names)

                level = pack.tier(clause.caps).level
                index = index_by_version.setdefault((pack.id, clause.id, level, applies, requires), len(clauses))
                is_new_version = index == len(clauses)
                if is_new_version:
                    clauses.append(clause._replace(id=f"{index}:{clause.id}", applies=applies, requires=requires, caps=level.word))
                    original_ids.append(clause.id)
                lowers_only_tier = level is Level.FULL and pack.tier_rank(clause.caps) > 0
                if lowers_only_tier:
                    tier_only_indices.add(index)
                if not new_matrix_names:  # The shortcut would miss a changed matrix.
                    seen_clauses[pack.id, clause.id] = _SeenClause(clause, pack.tiers, index)
                indices.append(index)
        indices_by_moment.append(tuple(indices))
    merged_matrices = tuple(matrix._replace(id=name) for matrix, name in matrix_names.items())
    merged = Pack(
        id=issuer,
        issuer=issuer,
        subject="joined",
        revision="",
        tiers=MERGED_TIERS,
        documents=(),
        clauses=tuple(clauses),
        matrices=merged_matrices,
    )
    return MergedPack(merged, tuple(original_ids), tuple(indices_by_moment), frozenset(tier_only_indices))


def _register_matrix(matrix: Matrix, matrices: dict[Matrix, str]) -> str:
    """Return the name of a matrix in the merged pack, and add it to `matrices` if it is new. Each version gets a name of its own."""
    # Expired rows of a closed list are only for display, so matrices that differ only in them are equivalent.
    return matrices.setdefault(matrix._replace(ended=()), f"{len(matrices)}:{matrix.id}")
