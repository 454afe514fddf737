"""Finds procedures that leave out how the service reaches a new cluster, or what to wait for before the next node.

Only keys count: `beside: true` needs steps under `data`, `clients` and `retire`, and `rolling: true` needs one under `wait`. A note may
supply a part, if it applies wherever the procedure does. Plans leave a missing part to the vendor's guide, so this is never an error.
"""

from collections.abc import Iterator

from supportable.authoring.checks.default_flaws import can_hold
from supportable.authoring.checks.flaws import NOTE, Flaw
from supportable.facts.conditions import All, Condition, Not, Present
from supportable.facts.field_names import CLUSTER_SOFTWARE
from supportable.formatting.words import joined
from supportable.policy.engine.fixes import Impact
from supportable.policy.tables.procedures import PARTS_OF_A_MOVE, Procedure, ProcedureNote, WorkPhase, procedure_notes, procedures


def procedure_flaws(folder: str) -> Iterator[Flaw]:
    """Yield a note for each procedure of the pack in a folder that lacks a part."""
    for procedure in procedures():
        is_own = procedure.place is not None and procedure.place.file.startswith(f"{folder}/")
        if is_own and (missing := list_missing_parts(procedure)):
            work = "moves to new machines" if procedure.beside else "goes node by node"
            names = joined([f"`{part}`" for part in missing], "or")
            yield Flaw(
                severity=NOTE,
                kind="procedure lacks a part",
                message=f"this procedure for `{procedure.field}` {work}, but has no step under {names}",
                hint="add that to its `steps`; where no note has it either, plans refer to the vendor's guide",
                place=procedure.place,
            )


def list_required_parts(procedure: Procedure) -> tuple[WorkPhase, ...]:
    """Return the parts that the keys of a procedure call for."""
    if procedure.beside:
        return PARTS_OF_A_MOVE
    interrupts_each_node = procedure.rolling is None and procedure.impact in (Impact.FAILOVER, Impact.NODE_RESTART)
    if not (procedure.rolling or interrupts_each_node):
        return ()
    may_be_cluster = can_hold(All((procedure.before, Present(CLUSTER_SOFTWARE))), {})
    return (WorkPhase.WAIT,) if may_be_cluster else ()


def list_missing_parts(procedure: Procedure) -> list[WorkPhase]:
    """Return the required parts that neither a procedure has, nor a note that always goes with it."""
    missing = []
    for part in list_required_parts(procedure):
        notes = (note for note in procedure_notes() if _has_part(note, part))
        if not _has_part(procedure, part) and not any(_always_goes_with(note, procedure) for note in notes):
            missing.append(part)
    return missing


def _has_part(entry: Procedure | ProcedureNote, part: WorkPhase) -> bool:
    return any(step.part is part for step in entry.steps)


def _always_goes_with(note: ProcedureNote, procedure: Procedure) -> bool:
    if note.field != procedure.field or note.beside != procedure.beside or note.most_nodes:
        return False
    return _implies(procedure.before, note.before) and _implies(procedure.after, note.after)


def _implies(condition: Condition, consequence: Condition) -> bool:
    return not can_hold(All((condition, Not(consequence))), {})
