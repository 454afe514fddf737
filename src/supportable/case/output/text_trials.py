"""The text reports on trials, the attempts to reproduce an issue.

Trials run in an environment. The `subject` is like the customer's system, and the `reference` is a fully supported one. A decision is
what the trials of one environment show, such as "not reproduced", and the goal says how sure that must be. `trial_words` has the sentences.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.case.duties.actions import CUSTOMER, PROVIDER
from supportable.case.log.case_file import CaseFile
from supportable.case.log.ledger import Environment
from supportable.case.output import brief
from supportable.case.output.text_parts import full_heading
from supportable.case.output.trial_words import compare_environments, describe_finding, describe_trial_result, remark_on_few_trials
from supportable.case.words import TimeFormatter, describe_goal
from supportable.formatting.words import counted, printable, wrap_lines
from supportable.trials.attribution import Difference, SearchStep
from supportable.trials.decision import TrialDecision, TrialPlan


def render_results(
    case: CaseFile, results: Sequence[tuple[Environment, TrialDecision]], statistics: bool, format_time: TimeFormatter, width: int
) -> str:
    """Render the trial result for each environment."""
    ledger = case.ledger
    lines = list(full_heading(case, format_time, width))
    if statistics:
        lines += wrap_lines(f"goal: {describe_goal(ledger.goal)}", width, 0, 2)
        lines += wrap_lines(compare_environments(results), width, 0, 2)
    for environment, decision in results:
        sentences = describe_trial_result(environment, decision) if statistics else describe_finding(environment, decision, ledger)
        lines += ["", *_environment_lines(environment, sentences, width)]
    if ledger.state.is_open and (remark := remark_on_few_trials(ledger)):
        request = case.command("ask", PROVIDER, "the results of more trials", "--from", CUSTOMER)
        lines += [*wrap_lines(f"{remark}:", width, 0, 2), brief.command_line(request, 2)]
    if not results:
        lines += ["", *wrap_lines("no trials recorded; `supportable reproduce plan` shows how many are needed", width, 0, 2)]
    lines += brief.step_lines(case, width)
    return "\n".join(lines) + "\n"


def render_plan(plan: TrialPlan, width: int) -> str:
    """Return how many trials a goal needs."""
    absent, present = plan.expected
    lines = [
        f"goal: {describe_goal(plan.goal)}",
        f'sequential test: {counted(plan.when_none_appear, "trial")} in a row without the issue mean "not reproduced"; on average '
        f"{absent:.1f} trials are needed if the issue is absent, {present:.1f} if it appears at a rate of {plan.goal.rate:g}",
        "stop as soon as the result is conclusive: checking after every trial does not change the error rates",
        f'fixed-size test: {counted(plan.fixed_trials, "trial")}; "reproduced" if the issue appears in {plan.critical} or more',
    ]
    return "\n".join(line for text in lines for line in wrap_lines(text, width, 0, 2)) + "\n"


def render_run(lab: str, results: Sequence[tuple[Environment, TrialDecision]], folder: str, case: str, recorded: int, width: int) -> str:
    """Render the results of a lab run."""
    lines = wrap_lines(f"{printable(lab)}: trials and their output are saved in {printable(folder)}", width, 0, 2)
    if case:
        lines += wrap_lines(f"{counted(recorded, 'trial')} recorded in case {case}", width, 0, 2)
    for environment, decision in results:
        lines += ["", *_environment_lines(environment, describe_trial_result(environment, decision), width)]
    return "\n".join(lines) + "\n"


def render_attribution(case: CaseFile, differences: Sequence[Difference], step: SearchStep, format_time: TimeFormatter, width: int) -> str:
    """Return which component makes the issue appear, or what to try next."""
    lines = [*full_heading(case, format_time, width), "", "The environments differ in"]
    for difference in differences:
        subject, reference = printable(difference.subject), printable(difference.reference)
        lines += wrap_lines(f"{difference.component}: {subject} in the subject, {reference} in the reference", width, 2, 4)
    if not differences:
        lines.append("  no known component")
    lines += ["", *wrap_lines(step.contradiction or step.why, width, 0, 2)]
    # A configuration, such as `step.next`, is the set of components that are as in the subject.
    if step.next is not None:
        lines += ["", "Next, try an environment with"]
        for difference in differences:
            side, value = ("subject", difference.subject) if difference.component in step.next else ("reference", difference.reference)
            lines += wrap_lines(f"{difference.component}: {printable(value)} (as in the {side})", width, 2, 4)
        role = "other" if step.next else "reference"
        if len(step.next) == len(differences):
            role = "subject"
        more = counted(step.more_at_least, "more trial")
        lines += wrap_lines(f"at least {more} needed; record them with the role `{role}`", width, 2, 4)
    for configuration, decision in step.tried:
        names = ", ".join(sorted(configuration)) or "nothing"
        lines += wrap_lines(f"tried with {names} as in the subject: {decision.outcome.replace('-', ' ')}", width, 0, 2)
    for configuration, reason in step.skipped:
        lines += wrap_lines(f"not tried: {', '.join(sorted(configuration))}: {reason}", width, 0, 2)
    if step.causes:
        lines += brief.step_lines(case, width)
    return "\n".join(lines) + "\n"


def _environment_lines(environment: Environment, sentences: Iterable[str], width: int) -> Iterator[str]:
    level = environment.level_in_words
    yield from wrap_lines(f"{printable(environment.name)} ({environment.role}, support level: {level})", width, 0, 2)
    for text in sentences:
        yield from wrap_lines(text, width, 2, 4)
