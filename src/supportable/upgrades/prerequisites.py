"""Fits a procedure and the packs' notes on it to the facts of the nodes, and checks the notes against them."""

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from supportable.facts.conditions import Condition, Order
from supportable.facts.scopes import KnownValues, atoms_of, fits, truth_for
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth, any_of
from supportable.names import name_of
from supportable.names.keys import label
from supportable.policy.tables import procedures
from supportable.upgrades.parts import Prerequisite, PrerequisiteState
from supportable.upgrades.releases import release_name


class UpgradeSituation(NamedTuple):
    """What decides the words of an instruction, besides the values of the nodes."""

    assumed: Collection[str] = ()
    """The fields whose values nobody stated. They neither rule an instruction out nor confirm it."""
    is_resumed: bool = False
    """Whether some nodes have the new release already."""


def fit_procedure(procedure: procedures.Procedure, nodes: Sequence[KnownValues], situation: UpgradeSituation) -> procedures.Procedure:
    """Return a procedure with the instructions for these nodes."""
    steps = tuple(fitted for step in procedure.steps if (fitted := _fit_instruction(step, nodes, situation)))
    return procedure._replace(steps=steps, how=procedures.join_instructions(steps))


def _fit_instruction(
    step: procedures.Instruction, nodes: Sequence[KnownValues], situation: UpgradeSituation
) -> procedures.Instruction | None:
    """Return an instruction with the conditions that the facts leave open in its text; `None` if they rule it out on every node."""
    applies = any_of([_evaluate_condition(step, node, situation.assumed) for node in nodes]) if step.when else TRUE
    if applies is FALSE:
        return None
    says = step.on_condition(step.if_resumed if situation.is_resumed else "", step.if_unknown if applies is UNKNOWN else "")
    return procedures.Instruction(says, step.part)


def _evaluate_condition(step: procedures.Instruction, node: KnownValues, assumed: Collection[str]) -> Truth:
    stated = {field: value for field, value in node.items() if field not in assumed}
    truths = (truth_for(condition, stated) for condition in step.when)
    return next((truth for truth in truths if truth is not UNKNOWN), UNKNOWN)


def prerequisites_of(
    field: str, nodes: Sequence[KnownValues], after: KnownValues, *, new_cluster: bool, node_count: int, situation: UpgradeSituation
) -> list[Prerequisite]:
    """Return the lines of the notes on changing a field directly. Of several that say the same, the first that fits counts."""
    by_text: dict[str, Prerequisite] = {}
    for note in procedures.procedure_notes():
        if note.field != field or note.beside != new_cluster:
            continue
        if note.most_nodes and not 0 < node_count <= note.most_nodes:
            continue
        concerned = [node for node in nodes if fits(note.before, node)]
        if not concerned or not fits(note.after, after):
            continue
        for line in _list_lines(note, concerned, situation):
            by_text.setdefault(line.says, line)
    return list(by_text.values())


def _list_lines(note: procedures.ProcedureNote, nodes: Sequence[KnownValues], situation: UpgradeSituation) -> Iterator[Prerequisite]:
    """Yield the instructions of a note that concern these nodes."""
    state, contradicting = _check(note, nodes)
    for step in note.steps:
        fitted = _fit_instruction(step, nodes, situation)
        if fitted is None:
            continue
        kind = procedures.NoteKind.WARNING if step.part in (procedures.WorkPhase.WARNING, procedures.WorkPhase.DATA_LOSS) else note.kind
        if kind is procedures.NoteKind.PREREQUISITE and step.part is procedures.WorkPhase.BEFORE:
            yield Prerequisite(fitted.says, note.source, state, contradicting)
        elif state is not PrerequisiteState.MET:
            # Facts can rule out the other lines, but these never stop a change.
            yield Prerequisite(fitted.says, note.source, kind=kind, part=step.part, purchase=note.purchase, beside=note.beside)


def without_migration_notes(prerequisites: Sequence[Prerequisite]) -> tuple[Prerequisite, ...]:
    """Return the notes for a new cluster that also concern a node which is reinstalled in its old one."""
    others = (note for note in prerequisites if note.part is not procedures.WorkPhase.DATA_LOSS)
    return tuple(note for note in others if note.kind is procedures.NoteKind.WARNING or note.state is PrerequisiteState.CONTRADICTED)


def _check(note: procedures.ProcedureNote, nodes: Sequence[KnownValues]) -> tuple[PrerequisiteState, str]:
    """Return the state of a note, and the facts that contradict it: one node is enough for that, and all must meet it."""
    if note.requires is None:
        return PrerequisiteState.UNCHECKED, ""
    nodes = [_precise_enough(node, note.requires) for node in nodes]
    for node in nodes:
        if truth_for(note.requires, node) is FALSE:
            fields = dict.fromkeys(atom.field for atom in atoms_of(note.requires) if atom.field in node)
            facts_read = [release_name(field, node) or f"{label(field)} {name_of(field, node[field])}" for field in fields]
            return PrerequisiteState.CONTRADICTED, ", ".join(facts_read)
    is_met = all(fits(note.requires, node) for node in nodes)
    return PrerequisiteState.MET if is_met else PrerequisiteState.UNCHECKED, ""


def _precise_enough(node: KnownValues, condition: Condition) -> KnownValues:
    """Return the values of a node without versions that are too short to compare: "8" may be before 8.4 or after it."""
    values = dict(node)
    for atom in atoms_of(condition):
        if isinstance(atom, Order) and str(atom.bound).startswith(f"{values.get(atom.field)}."):
            del values[atom.field]
    return values
