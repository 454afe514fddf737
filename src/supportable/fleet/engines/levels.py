"""Tell which rows of a fleet are at a target level of support, for `fleet plan`.

With the target `full`, a row that is limited at best is `below`. One that is limited or full, depending on unknown facts, is `undecided`,
and one that no policy covers is `silent`. Each covered row is also assigned to a configuration, a group of rows that share one plan.

A deployment is `at the level` only if every issuer (vendor) that may apply allows it and a required issuer definitely applies. This is the
same goal that a plan must reach (`plan/search/search_space.py`).
"""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pyarrow as pa

from supportable.fleet.comparing.snapshots import join
from supportable.fleet.engines.configurations import ConfigurationCollector
from supportable.fleet.engines.issuers import make_table_engine, name_levels
from supportable.fleet.engines.snapshots import compile_moments, level_range_at
from supportable.fleet.planning.results import TARGET_STATUSES
from supportable.fleet.rows.normal_form import KEY
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import Compiled

_TEXT, _TEXTS = pa.string(), pa.list_(pa.string())
PLAN_SCHEMA = pa.schema(
    [
        (KEY, _TEXT), ("level", _TEXT), ("worst", _TEXT), ("best", _TEXT), ("standing", _TEXT), ("configuration", pa.int64()),
        ("cost", pa.int64()), ("proven", pa.bool_()), ("changes", _TEXTS), ("status", _TEXT), ("due", _TEXT), ("steps", _TEXTS),
        ("headline", _TEXT), ("conditions", _TEXTS),
    ]
)  # fmt: skip
"""The columns of the `fleet plan` table; see `docs/fleets/reports.md`."""
_AT_LEVEL, _BELOW, _UNDECIDED, _SILENT = range(4)
"""The indices of `TARGET_STATUSES`."""


class TargetLevelJudge:
    """Evaluates batches against several issuers' packs. If issuers are `named`, each of them must apply."""

    def __init__(self, issuers: Mapping[str, Sequence[Compiled]], level: Level, named: Sequence[str]) -> None:
        self.level, self.named = level, tuple(named)
        self.issuer_tables = {issuer: compile_moments(join(issuer, [[pack.pack for pack in packs]])) for issuer, packs in issuers.items()}
        self.engines = {issuer: make_table_engine(moment_tables) for issuer, moment_tables in self.issuer_tables.items()}

    def rows(self, batch: Any, configurations: ConfigurationCollector, *, observed: Any) -> Any:
        """Return one result per row. Every covered row gets a configuration, because its current level may expire.

        `observed` is the batch without derived facts, which follow from the other facts and are not changed by a plan directly.
        """
        count = batch.num_rows
        worst, best = np.full(count, int(Level.FULL), np.int8), np.full(count, int(Level.FULL), np.int8)
        any_applies, all_apply, covered = np.zeros(count, bool), np.ones(count, bool), np.zeros(count, bool)
        for issuer, moment_tables in self.issuer_tables.items():
            levels = level_range_at(moment_tables.moments[0], self.engines[issuer](batch))
            worst, best = np.minimum(worst, levels.worst), np.minimum(best, levels.best)
            any_applies |= levels.applies
            all_apply &= levels.applies
            covered |= levels.covered
        required_apply = all_apply if self.named else any_applies
        is_at_level = (worst >= self.level) & required_apply
        below = covered & (best < self.level)
        status = np.select([~covered, is_at_level, below], [_SILENT, _AT_LEVEL, _BELOW], default=_UNDECIDED)

        covered_rows = np.flatnonzero(covered)
        assignment = configurations.note(observed.take(pa.array(covered_rows)))
        numbers = np.full(count, -1, np.int64)
        numbers[covered_rows] = assignment.numbers
        names: dict[str, Any] = {}
        for listing, names_by_row in assignment.names.items():
            name_cells: list[list[str] | None] = [None] * count
            for at, item_names in zip(covered_rows.tolist(), names_by_row, strict=True):
                name_cells[at] = item_names
            names[f"names|{listing}"] = pa.array(name_cells, _TEXTS)
        return pa.table(
            {
                KEY: batch.column(KEY).cast(_TEXT),
                "level": name_levels(np.where(any_applies & (worst == best), best, -1)),
                "worst": name_levels(np.where(covered, worst, -1)),
                "best": name_levels(np.where(covered, best, -1)),
                "standing": pa.array(TARGET_STATUSES, _TEXT).take(pa.array(status)),
                "configuration": pa.array(numbers, mask=numbers < 0),
                **names,
            }
        )
