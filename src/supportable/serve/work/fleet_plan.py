"""The worker task that plans for a fleet, and stores which systems each line of the plan refers to."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, Any

from supportable.policy.question import Question
from supportable.serve.storage import sources
from supportable.serve.storage.answers import store_plan, system_id
from supportable.serve.storage.database import open_database
from supportable.serve.work.fleet_tasks import report_progress, write_fleet_files
from supportable.serve.work.tasks import Report

if TYPE_CHECKING:
    from supportable.fleet.configuration_plans import ConfigurationPlan
    from supportable.fleet.plan_results import FleetPlan

LINES = "lines"
"""An additional format of the report: its content as JSON, where each line has the value of the filter `plan` that finds its systems."""
_LISTS = {
    "walls": "Blockers that no plan can fix",
    "short": "Support still ends early",
    "offers": "Extended support",
    "asks": "More information needed",
}


def plan_fleet(fleet: sources.StoredFleet, question: Question) -> Report:
    """Return the plan of `fleet plan` in its formats, and as `LINES`."""
    import pyarrow.parquet

    from supportable.fleet import plan
    from supportable.plan.make import Request

    rows = Path("+plan.parquet")  # no upload can have this name
    planned = plan.plan_fleet(write_fleet_files(fleet, question), Request(), rows, report_progress, question.cache)
    lines = [{_id(line): line for line in _lines_of(plan)} for plan in planned.plans]
    keys, numbers = pyarrow.parquet.read_table(rows, columns=["key", "configuration"]).to_pydict().values()
    # A row has no configuration if it needs no change.
    pairs = [(name, system_id(fleet.source, key)) for key, at in zip(keys, numbers, strict=True) if at is not None for name in lines[at]]
    with open_database(fleet.database) as database:
        database.buffer_large_write()
        database.begin()
        if fleet in sources.fleets(database, fleet.database):
            store_plan(database, fleet.source, pairs)
            database.commit()
    texts = {name: line for by_id in lines for name, line in by_id.items()}
    shown = _page_content(planned, Counter(name for name, _ in pairs), texts)
    return {**{form: plan.render(planned, form, 80) for form in ("html", "json")}, LINES: json.dumps(shown)}


def _id(line: tuple[str, ...]) -> str:
    return sha256(ascii(line).encode()).hexdigest()[:16]


def _lines_of(plan: ConfigurationPlan) -> Iterator[tuple[str, ...]]:
    for task in plan.tasks:
        yield "due", task.by or ""
        yield "job", task.by or "", *dict.fromkeys(step.title for step in task.steps)
    if plan.outcome == "no way":
        yield "walls", " ".join(plan.obstacles) or "Rules that cannot be met together."
    for name in ("short", "offers", "asks"):
        yield from ((name, text) for text in getattr(plan, name))


def _page_content(planned: FleetPlan, counts: Counter[str], texts: dict[str, tuple[str, ...]]) -> dict[str, Any]:
    from supportable.fleet.reports import plan_words

    def linked(*line: str, **more: object) -> dict[str, Any]:
        return {"plan": _id(line), "count": counts[_id(line)], **more}

    days = []
    for title, jobs in plan_words.by_day(planned):
        due = jobs[0].by or ""
        work = [
            linked("job", due, *job.steps, steps=job.steps, why=plan_words.why(job), how=job.how, takes=plan_words.takes(job))
            for job in jobs
        ]
        days.append(linked("due", due, by=due, title=title, jobs=work))
    lists = {
        title: [{"text": texts[name][1], **linked(*texts[name])} for name, _ in counts.most_common() if texts[name][0] == kind]
        for kind, title in _LISTS.items()
    }
    return {
        "headline": plan_words.headline(planned),
        "beside": list(plan_words.beside(planned)),
        "until": planned.until,
        "days": days,
        "lists": lists,
    }
