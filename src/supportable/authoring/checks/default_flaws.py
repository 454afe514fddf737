"""Finds defaults of two packs that clash.

A default is the value that is assumed for a field which the evidence does not show, `when` some condition holds. Of several defaults
for a field, the one with the lower `rank` wins. If two packs have one with the same rank, and both conditions can hold at once, nothing
but the order of the packs decides between them.
"""

from collections.abc import Iterator, Sequence

from supportable.authoring.checks.flaws import ERROR, Flaw
from supportable.facts.conditions import All, Condition
from supportable.facts.fact import Absence, Value
from supportable.facts.scopes import KnownValues, atoms_of, truth_for
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.tables.defaults import Default
from supportable.verdict.deciding import candidate_values


def default_flaws(folder: str, all_defaults: Sequence[Default]) -> Iterator[Flaw]:
    """Yield a flaw for each default of the pack in a folder, and each default of another pack that it can clash with."""
    own_defaults = [entry for entry in all_defaults if _folder_of(entry) == folder]
    for default in own_defaults:
        for other in all_defaults:
            if other.rank != default.rank or _folder_of(other) == folder:
                continue
            shared_fields = [field for field in default.values if field in other.values]
            if shared_fields and can_hold(All((default.when, other.when)), {}):
                field = shared_fields[0]
                yield Flaw(
                    severity=ERROR,
                    kind="defaults clash",
                    message=f"this default and the one at {other.place} can both assume `{field}`, and both have rank {default.rank}",
                    hint="give the one that overrides the other a lower `rank`, or narrow its `when`",
                    place=default.place,
                )


def _folder_of(entry: Default) -> str:
    return entry.place.file.partition("/")[0]


def can_hold(condition: Condition, known: KnownValues) -> bool:
    """Whether a condition can hold, given the `known` values. It tries each relevant value of the next unknown field, and recurses."""
    truth = truth_for(condition, known)
    field = next((atom.field for atom in atoms_of(condition) if atom.field not in known), None)
    if truth in (TRUE, FALSE) or field is None:
        return truth is TRUE
    values: list[Value | Absence] = candidate_values(field, [atom for atom in atoms_of(condition) if atom.field == field])
    return any(can_hold(condition, {**known, field: value}) for value in values)
