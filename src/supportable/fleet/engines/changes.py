"""Compare a fleet at two moments (dates, or revisions of the rules), and find the clauses responsible for each row's change.

A *clause* is one rule of a vendor. If it fails, it caps the level of support: 2 is full, 1 limited and 0 unsupported. Facts may be unknown,
so a row has a worst and a best level on each *side* of the comparison; that pair is its *state* (`snapshots.py`).

A clause is responsible if the level that it allows on one side is lower than both the level that it allows on the other side and the row's
level there. So if a row falls from full to unsupported, each clause that has begun to fail is responsible. If a row stays unsupported, none
is by this test. Where the test finds none, the clauses that definitely apply on one side only are named.

For example, a revision raises the required service pack from 1 to 2 (or else limited), and makes missing fencing unsupported instead of
limited:

    row                                before             after                  responsible
    service pack 1, fencing            full               limited                service pack
    service pack 2, fencing unknown    limited or full    unsupported or full    fencing
    service pack 0, no fencing         limited            unsupported            fencing; the other clause allows limited on both sides
"""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from supportable.fleet.comparing.changes import classify_level_change
from supportable.fleet.engines.snapshots import PERHAPS_FULL, STATES, LevelRange, MomentTables, level_range_at, states_of
from supportable.fleet.engines.tables import ClauseMasks, Words
from supportable.fleet.results import LEVEL_CHANGE_KINDS, NOT_THERE

MISSING_STATE = len(STATES)
"""The state of a row that is on the other side only."""
UNCHANGED = len(LEVEL_CHANGE_KINDS)

_NO_CAP = 3
"""One above the best level: what a clause allows if it does not count against a row."""

_LEVEL_WORDS = [("silent", "silent") if state is None else (state[0].word, state[1].word) for state in STATES]
"""The worst and the best level of each state, in words. `silent` means that no policy covers the row."""
_LEVEL_WORDS.append((NOT_THERE, NOT_THERE))

KIND_BY_STATES = np.full((len(_LEVEL_WORDS), len(_LEVEL_WORDS)), UNCHANGED, np.uint8)
"""For the states before and after: the index of the kind of change in `LEVEL_CHANGE_KINDS`, or `UNCHANGED`."""
for _before, _old in enumerate(_LEVEL_WORDS):
    for _after, _new in enumerate(_LEVEL_WORDS):
        _kind = classify_level_change(_old, _new)
        if _kind is not None:
            KIND_BY_STATES[_before, _after] = LEVEL_CHANGE_KINDS.index(_kind)


def state_word(state: int) -> str:
    """Return a state's level in one word, which is `undecided` if it has no single level."""
    worst, best = _LEVEL_WORDS[state]
    return worst if worst == best and state != PERHAPS_FULL else "undecided"


class SideRows(NamedTuple):
    """The results for rows at one moment. `clauses` are those in effect, `levels` the worst and best, `exists` the rows on this side."""

    masks: ClauseMasks
    clauses: Words
    levels: LevelRange
    exists: NDArray[np.bool_]
    states: NDArray[np.uint8]


def side_of(moment_tables: MomentTables, moment: int, masks: ClauseMasks, there: NDArray[np.bool_] | None = None) -> SideRows:
    """Return one side of a comparison."""
    at_moment = moment_tables.moments[moment]
    levels = level_range_at(at_moment, masks)
    exists = np.ones(len(levels.best), bool) if there is None else there
    states = np.where(exists, states_of(levels), np.uint8(MISSING_STATE))
    return SideRows(masks=masks, clauses=at_moment.clauses, levels=levels, exists=exists, states=states)


def select_rows(side: SideRows, rows: NDArray[np.intp]) -> SideRows:
    """Return some rows of a side."""
    masks = ClauseMasks(*(words[:, rows] for words in side.masks))
    applies, covered, worst, best = side.levels
    levels = LevelRange(applies[rows], covered[rows], worst[rows], best[rows])
    return SideRows(masks=masks, clauses=side.clauses, levels=levels, exists=side.exists[rows], states=side.states[rows])


class ResponsibleClauses:
    """Finds the clauses responsible for changes."""

    def __init__(self, moment_tables: MomentTables) -> None:
        tables, pack = moment_tables.tables, moment_tables.joined.pack
        # A clause has a bit for each of its versions, so an id can occur twice here, but only once in `names`.
        clause_ids = [moment_tables.joined.clauses[clause_index] for clause_index in tables.order]
        self.names = tuple(dict.fromkeys(moment_tables.joined.clauses))
        # For each bit, the level that the clause allows if it fails. Ranks count the other way: rank 0 is full.
        self.caps = np.array([2 - pack.tier_rank(pack.clauses[clause_index].caps or "") for clause_index in tables.order], np.int8)
        # A 1 where the clause of a bit (row) has an id (column). `_by_clause_id` multiplies flags by it to merge the versions.
        self.by_name = np.zeros((len(clause_ids), len(self.names)), np.float32)
        self.by_name[np.arange(len(clause_ids)), [self.names.index(clause_id) for clause_id in clause_ids]] = 1

    def find(self, before: SideRows, after: SideRows) -> NDArray[np.bool_]:
        """Return, for each row and each of `names`, whether the clause is responsible for the change. The row must be on both sides."""
        failed_before, may_fail_before = self._find_clauses_against(before)
        failed_after, may_fail_after = self._find_clauses_against(after)
        # The best level depends on the clauses that failed, and the worst on all that may fail.
        responsible = self._explain_move(before.levels.best, after.levels.best, failed_before, failed_after)
        responsible |= self._explain_move(before.levels.worst, after.levels.worst, may_fail_before, may_fail_after)
        applies_before = self._by_clause_id(_unpack_flags(before.masks.surely, before.clauses, len(self.caps)))
        applies_after = self._by_clause_id(_unpack_flags(after.masks.surely, after.clauses, len(self.caps)))
        # Where no clause moved a level, name those that began or ceased to apply.
        unexplained = ~responsible.any(axis=1)
        responsible[unexplained] = (applies_before ^ applies_after)[unexplained]
        responsible[~(before.exists & after.exists)] = False
        return responsible

    def _explain_move(
        self,
        level_before: NDArray[np.int8],
        level_after: NDArray[np.int8],
        against_before: NDArray[np.bool_],
        against_after: NDArray[np.bool_],
    ) -> NDArray[np.bool_]:
        """Return the clauses responsible for the move of one bound: the best level, or the worst."""
        allowed_before, allowed_after = self._find_allowed_levels(against_before), self._find_allowed_levels(against_after)
        causes_fall = (allowed_after < level_before[:, None]) & (allowed_after < allowed_before)
        causes_rise = (allowed_before < level_after[:, None]) & (allowed_before < allowed_after)
        responsible: NDArray[np.bool_] = causes_fall | causes_rise
        return responsible

    def _find_clauses_against(self, side: SideRows) -> tuple[NDArray[np.bool_], NDArray[np.bool_]]:
        """Return the clauses that definitely count against a row, and those that may."""
        masks = side.masks.failed, side.masks.unknown, side.masks.harmless
        failed, unknown, harmless = (_unpack_flags(words, side.clauses, len(self.caps)) for words in masks)
        # As in `level_range_at`, a harmless clause (one that holds if it applies) counts only while no requirement definitely applies.
        return failed, failed | unknown | (harmless & ~side.levels.applies[:, None])

    def _find_allowed_levels(self, flags: NDArray[np.bool_]) -> NDArray[np.int8]:
        """Return the level that each clause allows for each row, given the clauses that count against it."""
        levels = np.full((len(flags), len(self.names)), _NO_CAP, np.int8)
        # Unsupported is written last, so that it wins if two bits with the same id count against a row.
        for level in (1, 0):
            levels[self._by_clause_id(flags & (self.caps == level))] = level
        return levels

    def _by_clause_id(self, flags: NDArray[np.bool_]) -> NDArray[np.bool_]:
        """Convert flags by bit into flags by clause id; a clause has one bit for each of its versions."""
        flags_by_id: NDArray[np.bool_] = flags.astype(np.float32) @ self.by_name > 0
        return flags_by_id


def _unpack_flags(words: Words, clauses: Words, bits: int) -> NDArray[np.bool_]:
    """Unpack a mask into one flag for each row and bit, leaving out the bits that are not in `clauses`."""
    words_by_row = np.ascontiguousarray((words & clauses[:, None]).T)
    return np.unpackbits(words_by_row.view(np.uint8), axis=1, bitorder="little")[:, :bits].view(np.bool_)
