"""Puts a procedure and its notes into the order of the work.

A procedure has a vendor's steps for one change, such as a new operating system. Notes add what else that change needs, such as taking an
application's node out of service first. Each line of a note arrives as a `Prerequisite`; steps and lines have a `WorkPhase` of the work.
"""

from collections.abc import Collection, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from supportable.policy.engine.fixes import Impact
from supportable.policy.tables.procedures import PARTS_OF_A_MOVE, NoteKind, Procedure, ProcedureSource, WorkPhase, join_instructions
from supportable.upgrades.parts import BACK_UP, BACK_UP_MACHINE, HopChain, Prerequisite, PrerequisiteState

UNDESCRIBED_WORK = "Make this change on the node."
"""Stands between the halves of a note where no pack has a procedure."""

LEFT_TO_THE_GUIDE = {
    WorkPhase.WAIT: "After each machine, wait until the cluster is healthy again. Take the checks from the vendor's guide.",
    WorkPhase.DATA: "Move the application's data. Take the method from its vendor's guide.",
    WorkPhase.CLIENTS: (
        "At the cutover, stop the old service, and point the clients to the new one. Take the method from the vendor's guide."
    ),
    WorkPhase.RETIRE: "Keep the old system stopped, with its disks, until the new one works. Take its removal from the vendor's guide.",
}
"""Stands for a part that the work needs, and that no pack has for this system."""

StepWork = tuple[Procedure | None, tuple[Prerequisite, ...]]
"""What the packs say about one step: its procedure, and the lines of its notes."""

_AT_CUTOVER = (WorkPhase.DATA_LOSS, *PARTS_OF_A_MOVE)


class Checklist(NamedTuple):
    """The instructions for one change. Each is a sentence or two, and begins a line."""

    warnings: tuple[str, ...] = ()
    before: tuple[str, ...] = ()
    do: tuple[str, ...] = ()
    after: tuple[str, ...] = ()


class UpgradeOutline(NamedTuple):
    """All that the packs say about a change that is shown outside a plan: its lines under their titles, and their sources."""

    sections: tuple[tuple[str, tuple[str, ...]], ...]
    sources: tuple[ProcedureSource, ...]


def list_needed_parts(procedure: Procedure | None, *, is_cluster: bool) -> tuple[WorkPhase, ...]:
    """Return what the checklist for a change of release must say. Work in place goes node by node, unless the cluster stops."""
    if procedure is not None and procedure.beside:
        return PARTS_OF_A_MOVE
    stops_cluster = procedure is not None and (procedure.rolling is False or procedure.impact is Impact.CLUSTER_STOP)
    return (WorkPhase.WAIT,) if is_cluster and not stops_cluster else ()


def make_checklist(procedure: Procedure | None, prerequisites: Sequence[Prerequisite], needed: Collection[WorkPhase] = ()) -> Checklist:
    """Return what the packs say about a change. A prerequisite that the facts contradict comes first, and one that is met is left out.

    The notes enclose the procedure: they take a node out of service before its work, and bring it back afterwards.
    Of the `needed` parts, those that no pack has are left to the vendor's guide.
    """
    unmet = [line.sentence for line in prerequisites if line.state is PrerequisiteState.CONTRADICTED]
    unchecked = [line for line in prerequisites if line.state is PrerequisiteState.UNCHECKED]
    warnings = [line.says for line in unchecked if line.kind is NoteKind.WARNING]
    notes = [line for line in unchecked if line.kind is NoteKind.PREREQUISITE]
    steps = procedure.steps if procedure else ()
    lacking = set(needed) - {step.part for step in steps} - {line.part for line in notes}

    def procedure_lines(*parts: WorkPhase) -> list[str]:
        stated = [step.on_condition(step.if_unknown) for step in steps if step.part in parts]
        return stated + [LEFT_TO_THE_GUIDE[part] for part in parts if part in lacking]

    def note_lines(part: WorkPhase | None) -> list[str]:
        return [line.says for line in notes if line.part is part]

    # A note that takes a node out of service needs some work to follow. A note on a new cluster (`beside`) is the work itself.
    encloses_work = any(line.part is WorkPhase.DO and not line.beside for line in notes)
    undescribed = [UNDESCRIBED_WORK] if encloses_work and procedure is None else []
    work = [*note_lines(WorkPhase.DO), *undescribed, *procedure_lines(WorkPhase.DO, WorkPhase.WAIT)]
    closing = [*_list_last_note_first(notes, WorkPhase.WAIT, WorkPhase.THEN), *note_lines(None), *procedure_lines(WorkPhase.THEN)]
    data = [*procedure_lines(WorkPhase.DATA), *_list_last_note_first(notes, WorkPhase.DATA)]
    retiring = [*procedure_lines(WorkPhase.RETIRE), *note_lines(WorkPhase.RETIRE)]
    return Checklist(
        warnings=(*procedure_lines(WorkPhase.WARNING, WorkPhase.DATA_LOSS), *warnings),
        before=(*unmet, *note_lines(WorkPhase.BEFORE), *procedure_lines(WorkPhase.BEFORE)),
        do=(*work, *closing, *data, *procedure_lines(WorkPhase.CLIENTS), *note_lines(WorkPhase.CLIENTS)),
        after=(*procedure_lines(WorkPhase.AFTER), *note_lines(WorkPhase.AFTER), *retiring),
    )


def _list_last_note_first(notes: Sequence[Prerequisite], *parts: WorkPhase) -> Iterator[str]:
    """Yield these parts of the notes. The note that begins first, such as an application's, finishes last."""
    wanted = (line for line in notes if line.part in parts)
    by_note = [list(lines) for _, lines in groupby(wanted, key=lambda line: line.source)]
    for lines in reversed(by_note):
        yield from (line.says for line in lines)


def list_notes_for_last_hop(upgrade_path: HopChain) -> tuple[Prerequisite, ...]:
    """Return the notes of an upgrade path, without the work of its stops, which have procedures of their own."""
    last_hop_notes = upgrade_path.hops[-1].prerequisites if upgrade_path.hops else ()
    notes_of_stops = [line for line in upgrade_path.prerequisites if line not in last_hop_notes]
    preparations = [line for line in notes_of_stops if line.part in (WorkPhase.WARNING, WorkPhase.BEFORE, None)]
    return (*preparations, *last_hop_notes)


def make_outline(procedure: Procedure | None, prerequisites: Sequence[Prerequisite], *, is_cluster: bool) -> UpgradeOutline:
    """Return the checklist with the backup, the prerequisites that are met, and the way back. Empty parts are left out."""
    needed = list_needed_parts(procedure, is_cluster=is_cluster) if procedure else ()
    checklist = make_checklist(procedure, prerequisites, needed)
    met = [line.sentence for line in prerequisites if line.state is PrerequisiteState.MET]
    way_back = [line.says for line in prerequisites if line.kind is NoteKind.WAY_BACK]
    back_up = BACK_UP if is_cluster else BACK_UP_MACHINE
    parts = {
        "Warnings": checklist.warnings,
        "Before you start": (back_up, *met, *checklist.before),
        "Do": checklist.do,
        "Afterwards": checklist.after,
        "Way back": way_back,
    }
    sections = tuple((title, tuple(dict.fromkeys(lines))) for title, lines in parts.items() if lines)
    sources = dict.fromkeys(line.source for line in (procedure, *prerequisites) if line is not None)
    return UpgradeOutline(sections, tuple(sources))


def without_cutover(work: StepWork) -> StepWork:
    """Return the work of a step that only prepares the new cluster."""
    procedure, notes = work
    if procedure is not None:
        steps = tuple(step for step in procedure.steps if step.part not in _AT_CUTOVER)
        procedure = procedure._replace(steps=steps, how=join_instructions(steps))
    return procedure, tuple(note for note in notes if note.part not in _AT_CUTOVER)


def with_cutover(work: StepWork, others: Sequence[StepWork]) -> StepWork:
    """Return the work of the step that moves the service, with all that the other steps say about that, each line once.

    RHEL 7 with PostgreSQL 12 on GFS2 takes two steps: one builds a cluster on RHEL 9, the next migrates to PostgreSQL 17. The note on
    unmounting GFS2 matches the first. But the old cluster serves until the second, so that is where the note belongs.
    """
    procedure, notes = work
    known_lines = {step.says for step in procedure.steps} if procedure else set()
    known_lines.update(note.says for note in notes)
    by_text = {line.says: line for other in others for line in _list_cutover(other) if line.says not in known_lines}
    return procedure, (*notes, *by_text.values())


def _list_cutover(work: StepWork) -> Iterator[Prerequisite]:
    procedure, notes = work
    if procedure is not None:
        for step in procedure.steps:
            kind = NoteKind.WARNING if step.part is WorkPhase.DATA_LOSS else NoteKind.PREREQUISITE
            if step.part in _AT_CUTOVER:
                yield Prerequisite(step.says, procedure.source, kind=kind, part=step.part, beside=True)
    yield from (note for note in notes if note.part in _AT_CUTOVER)
