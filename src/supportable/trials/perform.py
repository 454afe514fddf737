"""Runs the trials of a lab in random order, saving each as it finishes so that the run can be resumed.

The order depends only on the seed. An interrupted trial has no outcome: it is repeated and counts once, and the journal records the earlier
start.
"""

from __future__ import annotations

import json
import random
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from supportable.errors import TrialsError
from supportable.trials.commands import CommandResult, CommandTarget, run_command, shown_command
from supportable.trials.interrupts import Interrupts
from supportable.trials.journal import Journal, open_journal
from supportable.trials.lab_file import Environment, Lab
from supportable.trials.trial import APPEARED, NO_OUTCOME, NOT_APPEARED, Trial, TrialEvidence

FAILURES_AT_MOST = 3
"""The number of consecutive set-up or tear-down failures after which an environment is skipped."""

IsDecided = Callable[[str, tuple[str, ...]], bool]
_BY = "supportable reproduce run"


class Progress(NamedTuple):
    """A progress report: a step of a trial, `finished` with its outcome, or a warning in `sentence`."""

    environment: str
    number: int
    step: str
    finished: int
    at_most: int
    outcome: str = ""
    sentence: str = ""


def order_of_trials(seed: int, environments: tuple[str, ...], trials_at_most: int) -> tuple[tuple[int, str], ...]:
    """Return number and environment of each trial: blocks that hold every environment once, each block in random order.

    >>> order_of_trials(810986, ("subject", "reference"), 2)
    ((1, 'reference'), (2, 'subject'), (3, 'reference'), (4, 'subject'))
    """
    # Only `random()` is guaranteed to be stable across Python versions, so `shuffle` is not used.
    source = random.Random(seed)  # noqa: S311 - an order that can be repeated, no secret
    blocks = (sorted(environments, key=lambda _: source.random()) for _ in range(trials_at_most))
    return tuple(enumerate((name for block in blocks for name in block), 1))


def perform(
    lab: Lab, folder: Path, is_decided: IsDecided, on_progress: Callable[[Progress], None], now: Callable[[], str], by: str = _BY
) -> tuple[Trial, ...]:
    """Perform the trials of `lab` that are missing in `folder`; return all trials.

    SIGINT, SIGTERM and SIGHUP end the running command, tear down, and then raise `KeyboardInterrupt` with the name of the signal.
    Raises `TrialsError` when trials cannot be kept, or when this is the folder of another lab.
    """
    with Interrupts() as interrupts, open_journal(lab, folder, now()) as journal:
        performer = _Performer(lab, journal, interrupts, on_progress)
        try:
            performer.clean_up()
            performer.perform_missing(is_decided, now, by)
        finally:
            performer.stop_all()
        if interrupts.any:
            raise KeyboardInterrupt(interrupts.names[0])
        return tuple(performer.finished.values())


class _Steps(NamedTuple):
    """The steps run so far for one trial or clean-up, each with its redacted command and its result."""

    environment: Environment
    number: int
    ran: list[tuple[str, str, CommandResult]]


class _Performer:
    """Runs and saves trials, and tracks which environments are running or skipped."""

    def __init__(self, lab: Lab, journal: Journal, interrupts: Interrupts, on_progress: Callable[[Progress], None]) -> None:
        self.lab = lab
        self.journal = journal
        self.interrupts = interrupts
        self.on_progress = on_progress
        self.environments = {environment.name: environment for environment in lab.environments}
        self.finished = dict(journal.contents.trials)
        self.up = dict.fromkeys(journal.contents.up)
        self.failures: dict[str, int] = {}
        self.left_alone: set[str] = set()

    def clean_up(self) -> None:
        """Tear down the environments that a killed run left behind."""
        for number, name in self.journal.contents.open_trials:
            steps = _Steps(self.environments[name], number, [])
            self._run(steps, "tear_down")
            self._save_unassigned_output(steps)
            self.journal.write("interrupted", number=number, environment=name)
        for name in list(self.up):
            self._stop(name)

    def perform_missing(self, is_decided: IsDecided, now: Callable[[], str], by: str) -> None:
        """Perform every trial that is still missing, in the order of the seed."""
        plan = order_of_trials(self.journal.contents.seed, tuple(self.environments), self.lab.trials_at_most)
        last = {name: number for number, name in plan}
        for number, name in plan:
            if self.interrupts.any:
                return
            if number not in self.finished and name not in self.left_alone and not is_decided(name, self._outcomes(name)):
                self._trial(_Steps(self.environments[name], number, []), now(), by)
            if name in self.up and (number == last[name] or name in self.left_alone or is_decided(name, self._outcomes(name))):
                self._stop(name)

    def stop_all(self) -> None:
        """Stop every running environment. A failure in one does not prevent stopping the others."""
        problem: TrialsError | None = None
        for name in list(self.up):
            try:
                self._stop(name)
            except TrialsError as error:
                problem = error
        if problem is not None:
            raise problem

    def _outcomes(self, name: str) -> tuple[str, ...]:
        return tuple(trial.outcome for trial in self.finished.values() if trial.environment == name)

    def _trial(self, steps: _Steps, at: str, by: str) -> None:
        """Run and save one trial, unless a signal interrupts it."""
        environment, number = steps.environment, steps.number
        place = f"trials/{number:04d}-{environment.name}"
        shutil.rmtree(self.journal.folder / place, ignore_errors=True)
        self.journal.write("began", number=number, environment=environment.name, at=at)
        not_set_up, not_torn_down = "", ""
        outcome, reason = NO_OUTCOME, ""
        try:
            not_set_up = self._set_up(steps)
            outcome, reason = (NO_OUTCOME, not_set_up) if not_set_up else self._attempt(steps)
            cut_short = self.interrupts.any and outcome == NO_OUTCOME
        finally:
            not_torn_down = self._tear_down(steps)
        if cut_short:
            self.journal.write("interrupted", number=number, environment=environment.name)
            return
        trial = Trial(
            environment=environment.name,
            outcome=outcome,
            at=at,
            by=by,
            reason=reason,
            evidence=self._keep(steps, place),
            components=environment.components,
        )
        self.journal.write("trial", number=number, **trial.to_body())
        self.finished[number] = trial
        self._report_progress(steps, "finished", outcome)
        self._count_failures(steps, not_set_up or not_torn_down, not_torn_down)

    def _set_up(self, steps: _Steps) -> str:
        """Start the environment where it is not up, and set up one trial; return why that failed, `""` when it did not."""
        name = steps.environment.name
        if name not in self.up and (steps.environment.command("set_up_once") or steps.environment.command("tear_down_once")):
            self.journal.write("up", environment=name)
            self.up[name] = None
            why = self._run(steps, "set_up_once")
            if why:
                self._stop(name)
                return why
        return "" if self.interrupts.any else self._run(steps, "set_up")

    def _attempt(self, steps: _Steps) -> tuple[str, str]:
        """Trigger and probe; return the outcome, and why there is none."""
        why = "" if self.interrupts.any else self._run(steps, "trigger")
        if why or self.interrupts.any:
            return NO_OUTCOME, why
        why = self._run(steps, "probe")
        outcome = {0: NOT_APPEARED, 1: APPEARED}.get(-1 if (code := steps.ran[-1][2].exit_code) is None else code, NO_OUTCOME)
        return outcome, why if outcome == NO_OUTCOME else ""

    def _tear_down(self, steps: _Steps) -> str:
        """Tear down after a trial, however it ended; return why that failed."""
        if steps.ran and steps.ran[-1][0] == "set_up_once" and steps.environment.name not in self.up:
            return ""
        return self._run(steps, "tear_down")

    def _stop(self, name: str) -> None:
        """Run `tear_down_once` for an environment and save its output."""
        steps = _Steps(self.environments[name], 0, [])
        why = self._run(steps, "tear_down_once")
        del self.up[name]
        self._save_unassigned_output(steps)
        self.journal.write("down", environment=name, reason=why)
        if why:
            self._report_progress(steps, "tear_down_once", sentence=f"`{name}` may still be running: {why}")

    def _run(self, steps: _Steps, step: str) -> str:
        """Run a step where the environment has a command for it; return why it failed, `""` when it did not."""
        environment = steps.environment
        line = environment.command(step)
        if not line:
            return ""
        self._report_progress(steps, step)
        variables = (("SUPPORTABLE_ENVIRONMENT", environment.name), ("SUPPORTABLE_TRIAL", str(steps.number)), *environment.variables)
        where = CommandTarget(folder=self.lab.folder, host=environment.host, remote_folder=environment.folder, variables=variables)
        counted = len(self.interrupts.names)
        tears_down = step.startswith("tear_down")
        ended = run_command(
            line, where, self.lab.limit_s(step), lambda: self.interrupts.insists(counted) if tears_down else self.interrupts.any
        )
        steps.ran.append((step, shown_command(line, where), ended))
        return "" if ended.exit_code == 0 else f"`{step}` {ended.sentence}"

    def _keep(self, steps: _Steps, place: str) -> tuple[TrialEvidence, ...]:
        """Save the output and exit status of the commands. Empty outputs get no file."""
        if not steps.ran:
            return ()
        saved: list[TrialEvidence] = []
        for step, _, ended in steps.ran:
            saved.extend(
                self.journal.keep(f"{place}/{step}.{stream}.txt", text)
                for stream, text in (("stdout", ended.stdout), ("stderr", ended.stderr))
                if text
            )
        table = [{"step": step, "command": line, "ended": ended.sentence, "seconds": ended.seconds} for step, line, ended in steps.ran]
        saved.append(self.journal.keep(f"{place}/commands.json", json.dumps(table, indent=2, ensure_ascii=False) + "\n"))
        return tuple(saved)

    def _save_unassigned_output(self, steps: _Steps) -> None:
        """Save output that belongs to no trial, with its own journal line."""
        place = f"between/{self.journal.lines:05d}-{steps.environment.name}"
        files = self._keep(steps, place)
        if files:
            evidence = [file._asdict() for file in files]
            self.journal.write("step", environment=steps.environment.name, step=steps.ran[-1][0], evidence=evidence)

    def _count_failures(self, steps: _Steps, why: str, not_torn_down: str) -> None:
        name = steps.environment.name
        self.failures[name] = self.failures.get(name, 0) + 1 if why else 0
        if self.failures[name] >= FAILURES_AT_MOST:
            self.left_alone.add(name)
            times = f"{FAILURES_AT_MOST} times in a row"
            sentence = f"`{name}` is skipped: set-up or tear-down failed {times}; last error: {why}"
            self.journal.write("step", environment=name, step="left alone", reason=sentence, evidence=[])
            self._report_progress(steps, "left_alone", sentence=sentence)
        elif not_torn_down:
            self._report_progress(
                steps, "tear_down", sentence=f"the next trial in `{name}` may not start from a clean state: {not_torn_down}"
            )

    def _report_progress(self, steps: _Steps, step: str, outcome: str = "", sentence: str = "") -> None:
        at_most = len(self.environments) * self.lab.trials_at_most
        self.on_progress(
            Progress(
                environment=steps.environment.name,
                number=steps.number,
                step=step,
                finished=len(self.finished),
                at_most=at_most,
                outcome=outcome,
                sentence=sentence,
            )
        )
