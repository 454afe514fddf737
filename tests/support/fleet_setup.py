"""The work on packs with which every command for a fleet begins. It takes longer than a small inventory, so the tests share it.

Test modules are imported before this happens, so the tests of these functions call the real ones.
"""

from functools import cache

import pytest

from remembering import remember
from supportable.facts import vocabulary
from supportable.fleet.comparing import over_time
from supportable.fleet.engines import answers, derived, issuers, levels, patterns, snapshots
from supportable.fleet.inventory.mapping import cell_values
from supportable.fleet.rows import answers as row_answers

_ONCE_PER_FLEET = {row_answers: "build_prechecks", answers: "RowDigester", over_time: "prepare"}
_ONCE_PER_ISSUER = {
    issuers: "join",
    levels: "join compile_moments",
    over_time: "join PackSelector",
    snapshots: "compile_moments",
    patterns: "columns_read schema_of",
}


def share_fleet_setup(patch: pytest.MonkeyPatch) -> None:
    """Replace the functions with ones that remember their results."""
    remember_once = cache(remember)
    for functions, size in ((_ONCE_PER_FLEET, 32), (_ONCE_PER_ISSUER, 512)):
        for module, names in functions.items():
            for name in names.split():
                patch.setattr(module, name, remember_once(getattr(module, name), size=size))
    patch.setattr(over_time, "_packs_on", remember(over_time._packs_on, size=4096))
    patch.setattr(cell_values, "read_value", remember(cell_values.read_value, size=16_384))
    patch.setattr(derived, "derived_schema", remember(derived.derived_schema, size=64, key=_serialise_schema))
    patch.setattr(snapshots, "compile_tables", _share_equal_tables(snapshots.compile_tables))


def _serialise_schema(arguments: tuple) -> bytes:
    (schema,) = arguments
    return schema.serialize().to_pybytes()


def _share_equal_tables(compile_tables):
    """Most issuers have the same requirements on many dates."""
    compiled_tables = {}

    def once(pack):
        plain = pack._replace(clauses=tuple(clause._replace(examples=()) for clause in pack.clauses))
        key = (plain, tuple(added.digest for added in vocabulary.added_vocabularies()))
        return compiled_tables.get(key) or compiled_tables.setdefault(key, compile_tables(pack))

    return once
