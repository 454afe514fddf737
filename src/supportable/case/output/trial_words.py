"""The sentences on the results of trials, which are attempts to reproduce an issue: "0 of 3 trials showed the issue".

Trials run in an environment. The `subject` is like the customer's system; a `reference` is meant to be fully supported, and counts only if
it is. A `TrialDecision` is the statistical result for one environment, under a goal: the rate to detect, and the accepted risk `alpha`.
"""

from collections.abc import Iterator, Sequence

from supportable.case.log.ledger import Environment, Ledger
from supportable.formatting.words import counted, printable
from supportable.trials.decision import NOT_REPRODUCED, REPRODUCED, TrialDecision, describe_both_results


def describe_finding(environment: Environment, decision: TrialDecision, ledger: Ledger) -> Iterator[str]:
    """Yield what the trials in an environment count as in a case. Statistics decide only under a goal that a user set."""
    count = decision.count
    trials = count.appeared + count.not_appeared
    finding = REPRODUCED if count.appeared else NOT_REPRODUCED
    is_unfit = environment.role == "reference" and not environment.is_reference
    # Without a goal, one trial without the issue already counts as "not reproduced", although the statistics are undecided.
    counts_without_statistics = environment.is_reference and trials > 0 and not ledger.has_goal
    differs_from_statistics = counts_without_statistics and finding != decision.outcome
    if not (is_unfit or differs_from_statistics):
        yield from describe_trial_result(environment, decision)
        return
    yield "recorded, without effect on the case" if is_unfit else finding.replace("-", " ")
    yield from describe_reference(environment)
    yield f"{count.appeared} of {counted(trials, 'trial')} showed the issue"


def remark_on_few_trials(ledger: Ledger) -> str:
    """Say how little the trials behind "not reproduced" show, or return "" if they are enough."""
    if ledger.has_goal or ledger.state.reproduction != NOT_REPRODUCED:
        return ""
    trials = 0
    for attempt in ledger.attempts:
        if attempt.outcome == "not-appeared" and ledger.environments[attempt.environment].is_reference:
            trials += attempt.trials
    risk = (1 - ledger.goal.rate) ** trials
    if risk <= ledger.goal.alpha:
        return ""
    return (
        f"this counts as not reproduced, but if the issue appears once in {1 / ledger.goal.rate:.0f} attempts, "
        f"{counted(trials, 'trial')} would miss it {risk:.0%} of the time; the customer may ask for more"
    )


def describe_trial_result(environment: Environment, decision: TrialDecision) -> Iterator[str]:
    """Yield sentences that describe the trial result for an environment, starting with the conclusion."""
    goal, count = decision.goal, decision.count
    yield {
        "reproduced": "reproduced",
        "not-reproduced": f"not reproduced: it does not appear at a rate of {goal.rate:g} or more, with confidence {1 - goal.alpha:g}",
        "undecided": "not conclusive yet",
    }[decision.outcome]
    if environment.role == "reference":
        yield from describe_reference(environment)
    tally = f"{count.appeared} of {count.appeared + count.not_appeared} trials showed the issue"
    uncounted = f"; {count.no_outcome} more had no outcome and are not counted" if count.no_outcome else ""
    yield f"{tally}{uncounted}; the rate is between {decision.lower:.3g} and {decision.upper:.3g}"
    if decision.outcome == "undecided":
        absent, present = decision.more_expected
        expected = f"on average {absent:.0f} more if the issue is absent, {present:.0f} if it appears at a rate of {goal.rate:g}"
        need = f"a conclusive result needs {counted(decision.more_without, 'more trial')} without the issue"
        if decision.more_with:
            need += ", or one appearance" if decision.more_with == 1 else f", or {decision.more_with} appearances in a row"
        yield f"{need}; {expected}"
    if decision.contested:
        yield "later trials alone would give the opposite result: check what changed between them"
    elif decision.outcome != "undecided" and not decision.robust_to_missing:
        yield "the result could be different if the trials without an outcome had completed"


MAX_ASSUMPTIONS = 3
"""The maximum number of assumptions shown. `check` lists them all."""
_LAB_HINT = "(describe the lab again, or record who vouches for it)"


def describe_reference(environment: Environment) -> Iterator[str]:
    """Yield whether an environment counts as fully supported, and what that needs or assumes."""
    level = environment.apart_from_end or environment.level
    lacking = printable(" and ".join(environment.list_lacking(unstated=False)))
    unstated = printable(" and ".join(environment.list_lacking(unstated=True)))
    if lacking:
        yield f"does not count as a reference: the policy asks for a lab with {lacking}"
    elif unstated and not environment.vouched:
        yield f"does not count yet: the policy asks for a lab with {unstated}; say so in its description, or record who vouches for it"
    elif environment.vouched and (level != "full" or unstated):
        yield "counts as fully supported because a person vouches for it"
    elif not environment.is_reference:
        reason = f"its support level is {environment.level_in_words}" if level else "it is not known to be fully supported"
        hint = "" if environment.missing or level in ("limited", "unsupported") else f" {_LAB_HINT}"
        yield f"does not count as a reference: {reason}{hint}"
    if environment.missing and not environment.vouched:
        yield f"more information needed: {'; '.join(map(printable, environment.missing))} {_LAB_HINT}"
    if environment.supposed and not lacking:
        rest = ["and more"] if len(environment.supposed) > MAX_ASSUMPTIONS else []
        details = [*map(printable, environment.supposed[:MAX_ASSUMPTIONS]), *rest]
        yield f"assumptions: {'; '.join(details)}"


def compare_environments(results: Sequence[tuple[Environment, TrialDecision]]) -> str:
    """Compare the results of the subject and the reference. Return "" unless both exist."""
    by_role = {environment.role: decision for environment, decision in results}
    return describe_both_results(by_role["subject"], by_role["reference"]) if {"subject", "reference"} <= by_role.keys() else ""
