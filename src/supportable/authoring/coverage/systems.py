"""Reads the list of typical systems, and answers each as a user's question would be answered, to show what the vendors' rules cover.

An entry of `packs/systems.yaml` has a name, facts, the expected status, and optionally a `day`:

    - system: Exchange SE, database availability group on Windows Server 2022
      status: supported
      facts: {workload: Exchange SE DAG, os: Windows Server 2022, nodes: [A, B]}

If no rule covers a system, that is a fault of the packs (the folders of rules), unless they record that somebody searched for the
vendor's document in vain (`looked_for`).
"""

from collections.abc import Callable, Iterable
from functools import cache
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.judgement import make_judgement
from supportable.answer.make import answer_of
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, SUPPORTED, Status
from supportable.authoring.testing.examples import example_deployment
from supportable.errors import DeploymentFileError, Place
from supportable.facts.dates import is_date
from supportable.facts.deployment import Deployment
from supportable.files.yaml_checks import Problems, check_keys, place_of, required_scalar
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode
from supportable.policy.engine.clauses import Example
from supportable.policy.engine.compile import Compiled

DECIDED = (SUPPORTED, LIMITED, NOT_SUPPORTED)


class ExpectedStatus(NamedTuple):
    """The status that a system should have, and the line that says so."""

    status: Status
    place: Place


class TypicalSystem(NamedTuple):
    """A typical cluster: its name, its date (empty: today), its facts, and its expected status."""

    name: str
    day: str
    deployment: Deployment
    expected: ExpectedStatus


class SystemOutcome(NamedTuple):
    """The answer for the system with this name, the date for which it was checked, and the expected status."""

    system: str
    day: str
    answer: Answer
    expected: ExpectedStatus

    @property
    def decided(self) -> bool:
        """Whether the answer is yes, no or in part."""
        return self.answer.status in DECIDED

    @property
    def unexplained(self) -> bool:
        """Whether no document covers it and no search is recorded. A missing fact is not a fault of the packs."""
        return self.answer.status == NOT_COVERED and not self.answer.looked_for

    @property
    def because(self) -> str:
        """The reason to show: all that is not covered, the first question if facts are missing, or else the answer's headline."""
        if self.answer.status == NOT_COVERED:
            return " ".join(self.answer.not_covered)
        if self.decided or not self.answer.questions:
            return self.answer.headline
        return f"More information needed: {self.answer.questions[0].text}"


def parse_systems(tree: YamlNode, problems: Problems) -> tuple[TypicalSystem, ...]:
    """Parse the systems of a file, adding any errors to `problems`."""
    systems_node = tree.get("systems") if isinstance(tree, YamlMapping) else None
    if not isinstance(systems_node, YamlList):
        problems.add("there is no list of systems", tree.place, "write `systems:` and one `- system: NAME` per system, with `facts:`")
        return ()
    systems: dict[str, TypicalSystem] = {}
    for entry in systems_node.items:
        if not isinstance(entry, YamlMapping):
            problems.add("a system must be a mapping", entry.place, "write `- system: NAME` and `facts: {...}`")
            continue
        check_keys(entry, ("system", "status", "day", "facts"), problems)
        name, facts = required_scalar(entry, "system", problems), entry.get("facts")
        expected = _parse_expected(entry, problems)
        day = required_scalar(entry, "day", problems) if entry.get("day") is not None else None
        if day is not None and not is_date(day.text):
            problems.add(f"`{day.text}` is not a date", day.place, "write YYYY-MM-DD, for example 2026-01-31")
        if name is not None and name.text in systems:
            problems.add(f"two systems are called `{name.text}`", name.place, "give them distinct names")
        try:
            deployment = example_deployment(Example("system", facts, place_of(entry, "facts")))
        except DeploymentFileError as error:
            problems.extend(error.problems)
            continue
        if name is not None and expected is not None:
            own_day = "" if day is None else day.text
            systems[name.text] = TypicalSystem(name.text, own_day, deployment, expected)
    return tuple(systems.values())


def _parse_expected(entry: YamlMapping, problems: Problems) -> ExpectedStatus | None:
    status_node = required_scalar(entry, "status", problems)
    if status_node is None:
        return None
    if status_node.text not in list(Status):
        problems.add(f"`{status_node.text}` is not a status", status_node.place, f"write one of {', '.join(Status)}")
        return None
    return ExpectedStatus(Status(status_node.text), status_node.place)


def answer_systems(systems: Iterable[TypicalSystem], packs_on: Callable[[str], list[Compiled]], today: str) -> list[SystemOutcome]:
    """Answer each system for its date, with what is known `today`. `packs_on` returns the rules that are in force on a date."""
    compiled = cache(packs_on)
    answers = []
    for system in systems:
        day = system.day or today
        answer = answer_of(make_judgement(system.deployment, compiled(day), as_of=day, known=today))
        answers.append(SystemOutcome(system=system.name, day=day, answer=answer, expected=system.expected))
    return answers
