"""Cites the documents behind a step, and says whom to ask where the vendor has none: "Confirm this procedure with SAP."

A source's `vendor` is false if the source is a third party's, or our own advice. A `phase` is all steps that are due together.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.stack_row import Layer
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR, OS_RELEASE
from supportable.formatting.words import printable
from supportable.names import issuer_name
from supportable.plan.output.cutover import find_migration
from supportable.plan.schedule.minimums import Minimum
from supportable.plan.schedule.planned import Planned
from supportable.plan.schedule.scheduled_step import RequiredStop, ScheduledStep, Site
from supportable.policy.engine.clauses import Clause, Pack
from supportable.policy.tables.procedures import Procedure, ProcedureSource
from supportable.products.undated import has_several_builds
from supportable.upgrades.checklist import make_checklist

_UPGRADES = frozenset(("update", "upgrade", "migration", "hypervisor", "other-hypervisor", "directory"))
"""The kinds of work that need a vendor's procedure, as a new cluster does. Other work cites the rule that requires it."""
_LAYERS = {"workload.": Layer.APPLICATION, "cluster.": Layer.CLUSTER, "nodes.os.": Layer.OPERATING_SYSTEM, HYPERVISOR: Layer.PLATFORM}
"""The part of the stack that a field is about, by how its name begins."""


class StepSources(NamedTuple):
    """The documents behind a step, and the same as one text."""

    documents: tuple[ProcedureSource, ...]
    text: str | None


def cite_step(scheduled: ScheduledStep, phase: Sequence[ScheduledStep], minimums: Sequence[Minimum]) -> StepSources:
    """Return a step's sources. Without a vendor's procedure, they begin with the first rule that requires the step."""
    procedure = _find_procedure(scheduled, phase)
    requiring: list[ProcedureSource] = []
    if procedure is None or not procedure.source.vendor:
        requiring = [source for rule in scheduled.step.unmet_without for source in _find_document(rule.clause, rule.pack)][:1]
    path = scheduled.purpose.path if isinstance(scheduled.purpose, RequiredStop) else None
    describing = [part.source for part in (path, procedure, *scheduled.prerequisites, *scheduled.settings) if part is not None]
    describing += [source for minimum in minimums for source in _find_document(minimum.clause, minimum.pack)]
    names = {source: f"{source.name} ({source.address})" if source.address else source.name for source in (*requiring, *describing)}
    texts = [f"required by {names[source]}" for source in requiring] + [names[source] for source in describing]
    return StepSources(documents=tuple(names), text=printable("; ".join(dict.fromkeys(texts))) or None)


def find_guide(scheduled: ScheduledStep) -> str | None:
    """Return the address of the vendor's procedure for a change of release, or else its name."""
    source = scheduled.procedure.source if scheduled.procedure else None
    if source is None and scheduled.site is Site.NEW_CLUSTER:
        # If a later step moves the application, only notes say how to build the cluster. The guide is that of their first instruction.
        first_instruction = make_checklist(None, scheduled.prerequisites).do[:1]
        source = next((note.source for note in scheduled.prerequisites if note.says in first_instruction), None)
    if source is None or not source.vendor or not (scheduled.changes_release or scheduled.only_cuts_over):
        return None
    return printable(source.address or source.name)


def ask_for_confirmation(
    scheduled: ScheduledStep, phase: Sequence[ScheduledStep], planned: Planned, *, has_instructions: bool
) -> str | None:
    """Return the request for what no public document of the vendor confirms: the procedure, or else the upgrade path."""
    procedure, move = _find_procedure(scheduled, phase), planned.basis.model.moves.get(scheduled.step.field)
    is_upgrade = scheduled.program or scheduled.step.field == CLUSTER_SOFTWARE or (move is not None and move.work in _UPGRADES)
    if is_upgrade and (procedure is None or not procedure.source.vendor):
        request = "Confirm this procedure with" if has_instructions else "Get the procedure from"
    elif isinstance(scheduled.purpose, RequiredStop) and not scheduled.purpose.path.source.vendor:
        request = "Confirm this upgrade path with"
    else:
        return None
    if scheduled.program and has_several_builds(scheduled.program.new.name) and not scheduled.program.leads_to_package:
        return f"{request} the vendor of your build."
    checked = scheduled.after or phase[-1].after
    # A program on the new machines has no state of its own.
    fallback = planned.advice.last if scheduled.program else planned.advice.before
    return f"{request} {printable(_name_vendor(scheduled, checked.answer if checked else fallback))}."


def _find_procedure(scheduled: ScheduledStep, phase: Sequence[ScheduledStep]) -> Procedure | None:
    """Return a step's procedure. A new cluster for a new release of the application is built by the procedure for that release."""
    builds_cluster = scheduled.site is Site.NEW_CLUSTER and scheduled.step.field == OS_RELEASE
    migration = find_migration(phase) if builds_cluster else None
    return scheduled.procedure or (migration.procedure if migration else None)


def _name_vendor(scheduled: ScheduledStep, after: Answer) -> str:
    """Return the vendor of what a step installs, from the table of the system's parts (`stack`) after it."""
    if scheduled.program:
        rows = [row for row in after.stack if row.vendor and row.program and row.program.name == scheduled.program.new.name]
    else:
        layers = (layer for prefix, layer in _LAYERS.items() if scheduled.step.field.startswith(prefix))
        layer = Layer.PLATFORM if scheduled.site is Site.HOSTS else next(layers, None)
        rows = [row for row in after.stack if row.vendor and row.layer is layer and not row.program]
    if len({row.vendor for row in rows}) != 1:
        return "the vendor"
    row = rows[0]
    return issuer_name(row.issuer) if row.issuer and not row.by else str(row.vendor)


def _find_document(clause: Clause, pack: Pack) -> list[ProcedureSource]:
    cited = [document for document in pack.documents if document.id == clause.citation.document]
    return [ProcedureSource(document.title, document.address or "") for document in cited]
