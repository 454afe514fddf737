"""Follows the commands that a case prints, with each possible outcome, until no new state appears."""

import lzma
import shlex
from collections import deque
from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from functools import cache, cached_property, reduce
from pathlib import Path
from unittest.mock import patch

from command_runs import this_process
from prerequisites import INPUTS
from shipped import CACHE
from supportable.case import casework
from supportable.case.duties.actions import ACT_BY_DEMAND, ACTS, PROVIDER
from supportable.case.duties.rules import ATTRIBUTIONS, EFFORT_OUTCOMES
from supportable.case.loading import load_case
from supportable.case.log.addressing import check_component_is_named, with_party_ids
from supportable.case.log.case_file import CaseFile
from supportable.case.log.command_types import CaseCommand
from supportable.case.log.commands import VENDOR_REPLIES, make_event
from supportable.case.log.next_step import NextStep
from supportable.case.log.record_details import REPRODUCTIONS
from supportable.case.log.state import ledger_of
from supportable.case.output import brief
from supportable.case.stores.places import open_store
from supportable.facts.truth import FALSE

DAY = "2026-12-30"
NOW = f"{DAY}T12:00:00Z"
OUTCOMES = (("yes", "no"), ATTRIBUTIONS, EFFORT_OUTCOMES, REPRODUCTIONS, VENDOR_REPLIES)
Words = tuple[str, ...]


@dataclass(eq=False)
class Stage:
    """A state of a case, the shortest course to it, and the stages whose next step leads to it."""

    case: CaseFile
    step: NextStep | None
    course: tuple[Words, ...] = ()
    origins: list[Stage] = field(default_factory=list)
    was_followed: bool = False
    """False for a closed case, and for a stage beyond the limit of a sample."""

    @property
    def key(self) -> tuple:
        ledger = self.case.ledger
        answer = ledger.vendor_reply and ledger.vendor_reply.answer
        return ledger.state, ledger.came_back, answer, self.step and self.step.words

    @cached_property
    def suggested(self) -> list[Words]:
        commands = (self.step.command, *(option.command for option in self.step.options)) if self.step else ()
        return [split(command) for command in dict.fromkeys(commands)]

    @cached_property
    def offered(self) -> list[Words]:
        """The commands that `case next` prints beside the duties."""
        lines = brief.now_lines(self.case, self.case.next_acts(only_of_the_case=True), PROVIDER, 1000)
        return [split(line) for line in lines if line.lstrip().startswith("supportable case")]


@cache
def split(command: str) -> Words:
    """Return the words of a command, with a demand under the name that it has in packs and logs."""
    words = shlex.split(command)[2:]
    if words[0] == "act":
        words[3] = ACT_BY_DEMAND.get(words[3], words[3])
    return tuple(words)


def with_each_outcome(words: Words) -> Iterator[Words]:
    for outcomes in OUTCOMES:
        if words[0] != "close" and "grounds" not in words and not set(words).isdisjoint(outcomes):
            for outcome in outcomes:
                yield tuple(outcome if word in outcomes else word for word in words)
            return
    yield words


class _Parsed(BaseException):
    """Stops a command where it would write."""


class Desk:
    """A new case `c`. The real command parses each distinct line once; the logs then grow in memory."""

    def __init__(self, folder: Path, system: str | Path, lab: str) -> None:
        """The `system` is a description, or a compressed export of a case, of which only the opening is used."""
        self._store = str(folder / "cases.sqlite")
        self._free_text = {"LAB": lab, "PATH": str(INPUTS / "kb810986" / "lab.yaml"), "NUMBER": "4711"}
        self._parsed: dict[Words, list[CaseCommand]] = {}
        if isinstance(system, Path):
            (folder / "c.jsonl").write_bytes(lzma.decompress(system.read_bytes()))
            self.run("import", str(folder / "c.jsonl"))
        else:
            self.run("open", system, "--name", "c", "--issue", "It stops", "--as-of", DAY, "--known", DAY, "--at", NOW)
        with closing(open_store(self._store)) as store:
            case = load_case(store, "c", CACHE)
        case = case._replace(log=case.log[:1], ledger=ledger_of(case.log[:1]))
        # Most of a vendor's duties are for other systems, and would be passed over at every step.
        duties = tuple(duty for duty in case.duties if duty.applies is not FALSE)
        by_component = tuple(
            entry._replace(duties=duties) if entry.component == case.component else entry for entry in case.component_duties
        )
        self.new_case = case._replace(duties=duties, component_duties=by_component)

    def run(self, *words: str) -> str:
        done = this_process("case", *words, SUPPORTABLE_STORE=self._store)
        assert done.returncode == 0, (words, done.stderr)
        return done.stdout

    def _parse(self, words: Words) -> list[CaseCommand]:
        def stop(_store, _case, commands, *_):
            raise _Parsed(*commands)

        if words not in self._parsed:
            try:
                with patch.object(casework, "record_entries", stop):
                    self.run(*(self._free_text.get(word, word) for word in words), "--at", NOW)
            except _Parsed as parsed:
                self._parsed[words] = list(parsed.args)
        return self._parsed[words]

    def enter(self, stage: Stage, words: Words) -> Stage:
        case, log = stage.case, stage.case.log
        for command in self._parse(words):
            event = make_event(log, case.duties, with_party_ids(case, command), NOW, component=case.component)
            check_component_is_named(case, event)
            log = (*log, event)
        case = case._replace(log=log, ledger=ledger_of(log, case.component))
        return Stage(case, case.next_step(), (*stage.course, words))

    def explore(self, surprise: Words, limit: int | None) -> list[Stage]:
        """Return every stage. The `surprise` is an entry that no step suggests; it may come at any time before a demand."""
        first = Stage(self.new_case, self.new_case.next_step())
        stages, waiting = {first.key: first}, deque([first])
        while waiting and (limit is None or len(stages) < limit):
            stage = waiting.popleft()
            stage.was_followed = True
            for words, is_step in _list_moves(stage, surprise).items():
                after = self.enter(stage, words)
                if words[0] == "evidence":
                    continue  # It ran. What follows is the course of another system.
                known = stages.setdefault(after.key, after)
                if is_step:
                    known.origins.append(stage)
                # Restoring in place of closing would begin the same course again, and so would restoring after a surprise.
                may_close = any(command[0] == "close" for command in stage.suggested)
                is_repetition = "restore-component" in words and (may_close or surprise)
                if known is after and after.step and not is_repetition:
                    waiting.append(after)
        return list(stages.values())


def walk_states(desk: Desk, choices: Sequence[Sequence[Sequence[Words]]]) -> list[Stage]:
    """Return the distinct stages after one course of each of the `choices`, whether or not a step suggests it."""
    stages = [Stage(desk.new_case, desk.new_case.next_step())]
    for courses in choices:
        later = (reduce(desk.enter, course, stage) for stage in stages for course in courses)
        stages = list({stage.key: stage for stage in later}.values())
    return stages


def _list_moves(stage: Stage, surprise: Words) -> dict[Words, bool]:
    """Return the entries that can follow, each with whether the next step suggests it."""
    beside = list(stage.offered)
    has_demand = any(act in ACTS and ACTS[act].burdens for _, act in stage.case.ledger.state.done)
    if surprise and not has_demand:
        beside.append(surprise)
    moves = {}
    for commands, is_step in ((beside, False), (stage.suggested, True)):
        for command in commands:
            if command[0] == "reply" and command != stage.suggested[0]:
                # Whatever demand led to the vendor, its later replies have the same courses.
                moves |= {} if surprise else {command: is_step}
            elif command[0] not in ("letter", "packet"):
                moves |= dict.fromkeys(with_each_outcome(command), is_step)
    return moves
