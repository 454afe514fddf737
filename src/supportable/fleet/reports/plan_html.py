"""Renders `fleet plan` as a self-contained HTML page, by passing the sentences of `plan_words.py` to `plan.html.jinja`."""

from __future__ import annotations

from supportable.fleet.advised import split_advice
from supportable.fleet.answered import life_cycle_warnings
from supportable.fleet.planning.results import FleetPlan
from supportable.fleet.reports.plan_words import (
    CAUTION,
    EVERY_SYSTEM,
    describe_effort,
    describe_missing_data,
    describe_omissions,
    describe_reasons,
    describe_scope,
    describe_systems,
    group_by_due_date,
    introduce_plan,
    list_later_sections,
    relate_to_hosts,
)
from supportable.formatting.charts import bar
from supportable.formatting.html import render_html_page
from supportable.formatting.parts import FILTERS
from supportable.formatting.words import printable
from supportable.plan.model.estimates import describe_hours

SHOWN = 30


def render(plan_result: FleetPlan) -> str:
    """Return the page."""
    headline, *answers = introduce_plan(plan_result)
    notes, notes_with_advice = split_advice(describe_omissions(plan_result))
    # Unlike the text, the page names every system of a job.
    jobs = [job._replace(keys=job.all_keys or job.keys) for job in plan_result.work]
    steps = [step for plan in plan_result.plans for task in plan.tasks for step in task.steps]
    procedures = {source for step in steps for source in step.cited}
    return render_html_page(
        "fleet/reports/plan.html.jinja",
        {
            **FILTERS,
            "describe_reasons": describe_reasons,
            "relate_to_hosts": relate_to_hosts,
            "describe_effort": describe_effort,
            "describe_systems": describe_systems,
            "how_long": describe_hours,
        },
        found=plan_result,
        subtitle=describe_scope(plan_result),
        headline=headline,
        answers=answers,
        beside=[*life_cycle_warnings(plan_result.answers, plan_result.as_of), *map(printable, notes), *describe_missing_data(plan_result)],
        below=[*map(printable, notes_with_advice), *plan_result.report.proposal],
        days=group_by_due_date(jobs),
        dates_as_of=plan_result.answers.dates_as_of if plan_result.answers else "",
        procedures=sorted(procedures),
        lists=list_later_sections(plan_result),
        closing=f"{CAUTION} {EVERY_SYSTEM}",
        shown=SHOWN,
        bar=lambda levels, whole=None: bar(list(levels.items()), whole or sum(levels.values())),
        reports=(("", plan_result.report),),
        listed=200,
        folded_after=20,
        styles=("formatting/checklist.css.jinja",),
    )
