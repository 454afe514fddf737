"""Finds when people entered each fact of a deployment. No date is stored with a fact, so it comes from the deployment's history.

A fact that was entered in step 2, and is the same in every step since, has the time of step 2.
"""

from supportable.facts.fact import Fact
from supportable.serve.sources.entered_facts import EntryTimes, list_entered_facts, make_entry_time
from supportable.serve.storage.readings import DeploymentStore, SourceStep, history

_DATED_STEPS = ("answered", "corrected", "edited")
"""In these steps, a person says what is true at that moment. An uploaded file may be much older."""
_AUTOMATIC_STEPS = (SourceStep.REPORTED, SourceStep.IMPORTED, SourceStep.OVERDUE)


def find_entry_times(readings: DeploymentStore, *deployments: str) -> EntryTimes:
    """Return when the present facts of some deployments were entered."""
    times = {}
    for deployment in deployments:
        # Walk back from the newest step. Each step that still has a fact overwrites its time with an earlier one.
        unchanged_since: set[tuple[str, Fact]] | None = None
        for step in history(readings.database, deployment):
            if unchanged_since is not None and step.how in _AUTOMATIC_STEPS:
                continue
            facts = list_entered_facts(readings.load(deployment, step.number).known.reading.deployment)
            unchanged_since = facts if unchanged_since is None else unchanged_since & facts
            if not unchanged_since:
                break
            times.update(dict.fromkeys(unchanged_since, make_entry_time(step.at, is_dated=step.how in _DATED_STEPS)))
    return times
