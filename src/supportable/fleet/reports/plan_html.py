"""Renders `fleet plan` as a self-contained HTML page, by passing the sentences of `plan_words.py` to `plan.html.jinja`."""

from __future__ import annotations

from supportable.fleet.advised import split_advice
from supportable.fleet.answered import life_cycle_warnings
from supportable.fleet.plan_results import FleetPlan
from supportable.fleet.reports.plan_words import (
    CAUTION,
    EVERY_SYSTEM,
    beside,
    by_day,
    describe_missing_data,
    head,
    lists,
    open_plan,
    relate_to_hosts,
    takes,
    which,
    why,
)
from supportable.pages.html import page
from supportable.pages.parts import FILTERS
from supportable.pages.pictures import bar
from supportable.pages.words import printable
from supportable.plan.model.estimates import how_long

SHOWN = 30


def render(planned: FleetPlan) -> str:
    headline, *answers = open_plan(planned)
    notes, advised = split_advice(beside(planned))
    # Unlike the text, the page names every system of a job.
    jobs = [job._replace(keys=job.all_keys or job.keys) for job in planned.work]
    steps = [step for plan in planned.plans for task in plan.tasks for step in task.steps]
    procedures = {source for step in steps for source in step.cited}
    return page(
        "fleet/reports/plan.html.jinja",
        {**FILTERS, "why": why, "relate_to_hosts": relate_to_hosts, "takes": takes, "which": which, "how_long": how_long},
        found=planned,
        subtitle=head(planned),
        headline=headline,
        answers=answers,
        beside=[*life_cycle_warnings(planned.answers, planned.as_of), *map(printable, notes), *describe_missing_data(planned)],
        below=[*map(printable, advised), *planned.report.proposal],
        days=by_day(jobs),
        dates_as_of=planned.answers.dates_as_of if planned.answers else "",
        procedures=sorted(procedures),
        lists=lists(planned),
        closing=f"{CAUTION} {EVERY_SYSTEM}",
        shown=SHOWN,
        bar=lambda levels, whole=None: bar(list(levels.items()), whole or sum(levels.values())),
        reports=(("", planned.report),),
        listed=200,
        folded_after=20,
        styles=("pages/checklist.css.jinja",),
    )
