"""Which clauses give end-of-support dates, and the part of a pack that consists of them."""

from collections.abc import Iterable, Mapping

from supportable.facts.conditions import Matrix
from supportable.facts.fields import FIELDS
from supportable.policy.engine.clauses import Clause, Pack, fields_in, matrices_read
from supportable.policy.engine.compile import Compiled, compile_pack

_RELEASE_FIELDS = (
    {"workload.product", "workload.release", "workload.edition", "workload.service_pack", "workload.cumulative_update"},
    {"nodes.os.release", "nodes.os.edition", "nodes.os.service_pack", "nodes.os.minor_release"},
)
"""The fields that say which release of the application, and which of the operating system, is installed."""


def is_life_cycle(clause: Clause, matrices: tuple[Matrix, ...], declared: Mapping[str, bool]) -> bool:
    """Return whether a clause that does not say so itself gives end-of-support dates. `declared` is what tables say of themselves.

    Without a declaration, it is a requirement that reads end dates from a table and tests nothing but one product's release. A dated
    table of one product's releases on another product is a compatibility table.
    """
    tables = [matrix for matrix in matrices if matrix.id in matrices_read(clause)]
    declarations = [declared[table.id] for table in tables if table.id in declared]
    if declarations:
        return any(declarations)
    has_end_dates = any(row.listed and row.dates.until for table in tables for row in table.rows)
    names_read = {*fields_in(clause.applies, matrices), *fields_in(clause.requires, matrices)}
    tested_fields = {field for field in names_read if field in FIELDS}
    return clause.kind == "requirement" and has_end_dates and any(tested_fields <= product for product in _RELEASE_FIELDS)


def life_cycle_parts(packs: Iterable[Compiled]) -> tuple[Compiled, ...]:
    """Return the packs that give end-of-support dates, each with only the clauses that do."""
    parts = (compiled if compiled.pack.life_cycle else compiled.cached_result(_life_cycle_part) for compiled in packs)
    return tuple(part for part in parts if part is not None)


def _life_cycle_part(pack: Pack) -> Compiled | None:
    clauses = tuple(clause for clause in pack.clauses if clause.life_cycle)
    return compile_pack(pack._replace(clauses=clauses, topic_rules=())) if clauses else None
