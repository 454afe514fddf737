"""The operations behind `supportable reproduce`: run a lab, and record its trials in a support case.

A lab file describes environments, such as the system with the issue (the subject) and a fully supported one (the reference), and the
commands that try to provoke the issue. A trial is one such try. Each environment gets trials until the lab's goal, a statistical test,
decides that the issue was reproduced or not. Finished trials are kept in a folder, so an interrupted run goes on where it stopped.
"""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

from supportable.answer.judgement import Judgement
from supportable.case import casework
from supportable.case.environments import LEVEL_BY_STATUS, judge_environment
from supportable.case.loading import load_case
from supportable.case.log.case_file import CaseFile
from supportable.case.log.command_types import EntryDetails, RecordEntry, RecordTrials
from supportable.case.log.ledger import UNDECIDED_LEVEL, Environment
from supportable.case.stores.store import CaseStore
from supportable.checking import check
from supportable.errors import CaseError
from supportable.trials.decision import UNDECIDED, TrialDecision, decide
from supportable.trials.goal import TrialThresholds, check_goal
from supportable.trials.lab_file import Lab, read_lab
from supportable.trials.perform import Progress, perform
from supportable.trials.trial import Trial

ProgressCallback = Callable[[Progress], None]


class LabRun(NamedTuple):
    """The results of a lab run. `recorded` is the number of trials newly added to the case."""

    lab: Lab
    environments: tuple[tuple[Environment, TrialDecision], ...]
    recorded: int


def run_lab(
    path: Path, folder: Path, on_progress: ProgressCallback, now: Callable[[], str], seed: int, cache: Path | None, today: str
) -> LabRun:
    """Run the trials that are missing from `folder`, and evaluate all trials.

    `seed` determines the order if neither the lab file nor an earlier run provides one.
    """
    lab = _check_and_seed(read_lab(path), seed)
    trials = perform(lab, folder, _make_stop_condition(lab.goal), on_progress, now)
    environments = []
    for lab_environment in lab.environments:
        judgement = check.check([lab_environment.deployment], as_of=today, known=today, cache=cache)
        environments.append(_describe_environment(judgement, lab_environment.name, lab_environment.role))
    # The end of support is overlooked only if the system with the issue is past it too.
    if not any(environment.apart_from_end for environment in environments if environment.role == "subject"):
        environments = [environment._replace(apart_from_end="") for environment in environments]
    return _evaluate_trials(lab, tuple(environments), trials, recorded=0)


def _describe_environment(judgement: Judgement, name: str, role: str) -> Environment:
    """Describe an environment by the result of its check. Its level is the lowest of all vendors', or else follows from the answer."""
    levels = [verdict.level for verdict in judgement.verdicts if verdict.applies]
    decided_levels = [level for level in levels if level is not None]
    level = min(decided_levels).word if levels and len(decided_levels) == len(levels) else ""
    apart_level = ""
    if (answer := judgement.answer) is not None:
        level = level or LEVEL_BY_STATUS.get(answer.status, "")
        if answer.apart_from_end:
            apart_level = LEVEL_BY_STATUS.get(answer.apart_from_end.status, UNDECIDED_LEVEL)
    return Environment(name, role, judgement.deployment.name, digest="", level=level, apart_from_end=apart_level)


def run_lab_for_case(
    path: Path,
    folder: Path,
    store: CaseStore,
    name: str,
    by: str,
    on_progress: ProgressCallback,
    now: Callable[[], str],
    seed: int,
    cache: Path | None,
    entry_details: EntryDetails = casework.NO_ENTRY_DETAILS,
) -> tuple[LabRun, CaseFile]:
    """Run the trials that are missing from `folder`, and record the new ones in a case."""
    lab = _check_and_seed(read_lab(path), seed)
    case = load_case(store, name, cache)
    goal, case_goal = lab.goal, case.ledger.goal
    if goal != case_goal and case.ledger.state.reproduction != "none":
        goal_text = ", ".join(f"{key}: {value:g}" for key, value in case_goal.to_json().items())
        message = f"the goal of `{lab.name}` differs from the goal of the trials already recorded in case `{name}`"
        raise CaseError(message, hint=f"set `goal: {{{goal_text}}}` in the lab file")
    if goal != case_goal:
        new_goal = RecordEntry(what="goal", by=by, when=now(), details=goal.to_json())
        case = casework.record_entry(store, case, new_goal, now(), entry_details=entry_details)
    environments: dict[str, Environment] = {}
    contents: dict[str, bytes] = {}
    for described in lab.environments:
        environment, snapshot = judge_environment(case, store, [described.deployment], described.name, described.role, cache)
        environments[described.name] = environment
        contents |= snapshot
    trials = perform(lab, folder, _make_stop_condition(goal), on_progress, now)
    recorded = {(attempt.environment, attempt.when, attempt.outcome) for attempt in case.ledger.attempts}
    new_trials = [trial for trial in trials if (trial.environment, trial.at, trial.outcome) not in recorded]
    commands = [
        RecordTrials(
            environments[trial.environment],
            trial.outcome,
            by,
            trial.at,
            reason=trial.reason,
            evidence=trial.evidence,
            components=trial.components,
        )
        for trial in new_trials
    ]
    if commands:
        case = casework.record_entries(store, case, commands, now(), contents, entry_details)
    return _evaluate_trials(lab, tuple(environments.values()), trials, len(commands)), case


def _check_and_seed(lab: Lab, seed: int) -> Lab:
    check_goal(lab.goal)
    return lab if lab.seed is not None else lab._replace(seed=seed)


def _make_stop_condition(goal: TrialThresholds) -> Callable[[str, tuple[str, ...]], bool]:
    return lambda _environment, outcomes: decide(outcomes, goal).outcome != UNDECIDED


def _evaluate_trials(lab: Lab, environments: tuple[Environment, ...], trials: Sequence[Trial], recorded: int) -> LabRun:
    results = []
    for environment in environments:
        outcomes = (trial.outcome for trial in trials if trial.environment == environment.name)
        results.append((environment, decide(outcomes, lab.goal)))
    return LabRun(lab, tuple(results), recorded)
