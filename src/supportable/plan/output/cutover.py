"""Finds the cutover among the steps on a new cluster: the step in which the service leaves the old machines.

After "Build a new cluster on RHEL 10 to replace both nodes", that is "Migrate to PostgreSQL 19". If the application keeps its release,
the step that builds the cluster is the cutover too, unless further work there follows. A `phase` is all steps that are due together.
"""

from collections.abc import Sequence

from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.plan.schedule.scheduled_step import ScheduledStep, Site
from supportable.upgrades.checklist import with_cutover, without_cutover


def find_migration(phase: Sequence[ScheduledStep]) -> ScheduledStep | None:
    """Return the step that gives a new cluster a new release of the application."""
    return next((other for other in phase if other.site is Site.NEW_CLUSTER and other.step.field == WORKLOAD_RELEASE), None)


def is_cutover(scheduled: ScheduledStep, phase: Sequence[ScheduledStep]) -> bool:
    """Return whether a step on a new cluster is the one that moves the service."""
    if scheduled.program:
        return not scheduled.program.has_only_dates  # A database has its own instructions for the cutover.
    if any(other.only_cuts_over for other in phase):
        return scheduled.only_cuts_over
    return scheduled.step.field == (WORKLOAD_RELEASE if find_migration(phase) else OS_RELEASE)


def place_cutover_notes(scheduled: ScheduledStep, phase: Sequence[ScheduledStep]) -> ScheduledStep:
    """Return the cutover with all of the phase's notes on moving the service, and any other step on a new cluster without them."""
    if scheduled.site is not Site.NEW_CLUSTER:
        return scheduled
    own_work = (scheduled.procedure, scheduled.prerequisites)
    all_work = [(other.procedure, other.prerequisites) for other in phase if other.site is Site.NEW_CLUSTER]
    procedure, notes = with_cutover(own_work, all_work) if is_cutover(scheduled, phase) else without_cutover(own_work)
    return scheduled._replace(procedure=procedure, prerequisites=notes)
