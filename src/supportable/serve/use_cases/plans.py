"""Starts the upgrade plan for a selection of systems, such as all of one owner, in the background.

A later request, for the page or its workbook, finds the same plan again on that day while the facts of these systems stay the same.
"""

import json
from collections.abc import Callable, Hashable
from functools import partial
from typing import Any

from supportable.serve.storage import group_counts
from supportable.serve.storage.groups import Cutoffs
from supportable.serve.storage.selection import Selection
from supportable.serve.web.calls import Call
from supportable.serve.work.tasks import plan_selection


def begin_plan(call: Call, chosen: Selection) -> str:
    """Start computing the plan unless that has already started, and return its progress in words."""
    return call.console.begin_report(*_build_plan_task(call, chosen))[1].text


def plan_of(call: Call, chosen: Selection) -> dict[str, Any] | None:
    """Return the content of the plan's page, or `None` while it is being computed."""
    report = call.console.report(*_build_plan_task(call, chosen))
    return dict(json.loads(report[0])) if report else None


def find_packed_plans(call: Call, chosen: Selection) -> bytes | None:
    """Return the plans behind the page, for the task that writes their workbook; `None` while they are being computed."""
    report = call.console.report(*_build_plan_task(call, chosen))
    return report[1] if report else None


def _build_plan_task(call: Call, chosen: Selection) -> tuple[Hashable, Callable[[], tuple[str, bytes]]]:
    """Return the key under which the plan is cached, and the function that computes it."""
    chosen = chosen._replace(sort=Selection().sort)  # A workbook has another order, but the same plans.
    return ("plan", *make_cache_key(call, chosen)), partial(plan_selection, call.console.folder.database, chosen, call.console.question())


def make_cache_key(call: Call, chosen: Selection) -> tuple[Selection, str]:
    """Return the part of a cache's key that stands for a selection and the state of its systems."""
    # The cutoffs (what counts as overdue, or as ending soon) move with the clock, so the key leaves them out.
    # Their effect is part of the digest.
    return chosen._replace(cutoffs=Cutoffs()), group_counts.digest(call.database, chosen)
