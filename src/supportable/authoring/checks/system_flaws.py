"""Finds typical systems whose answer has changed.

`systems.yaml` lists common setups, each with the status that `check` should give it. If a change to a pack turns one from "supported"
into "not covered", for example, that is a flaw until the pack or the expected status is corrected.
"""

from collections.abc import Iterable, Iterator

from supportable.answer.status import NOT_COVERED, OPEN
from supportable.authoring.checks.flaws import Flaw
from supportable.authoring.coverage.systems import SystemOutcome

_FIXES = {
    OPEN: "give the field that is asked for a default, or make it a topic",
    NOT_COVERED: "restore the rule or row that covered the system",
}


def system_flaws(outcomes: Iterable[SystemOutcome], severity: str) -> Iterator[Flaw]:
    """Yield a flaw for each answer with another status than the expected one."""
    for outcome in outcomes:
        status, expected = outcome.answer.status, outcome.expected
        if status == expected.status:
            continue
        message = f'"{outcome.system}" should be {expected.status}, but is {status} on {outcome.day}: {outcome.because}'
        fix = _FIXES.get(status, "correct the rule or date that changed")
        hint = f"{fix}; if the new answer is right, write `status: {status}`"
        clauses = tuple(problem.clause for problem in outcome.answer.findings)
        yield Flaw(severity=severity, kind="typical system changed", message=message, hint=hint, place=expected.place, clauses=clauses)
