"""Judges the examples of a clause by the reference evaluator, and counts the mutants that they notice."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from supportable.errors import DeploymentFileError, Problem
from supportable.facts.conditions import Matrix
from supportable.facts.deployment import Deployment
from supportable.policy.clauses import Clause, Example
from supportable.verdict.judge import outcome_of

STALE_EXAMPLE = "fix the example or the clause"
"""The hint of an example that was understood, and does not come out as written."""

_KINDS = ("fails", "unknown", "holds", "not-applicable", "unknown")
_WORDS = {"fails": "false", "unknown": "unknown", "holds": "true", "not-applicable": "not applicable"}

Ready = list[tuple[Example, Deployment]]
"""Examples with the deployments that they stand for."""


class ExampleRun:
    """What the examples of a pack showed: problems, and of the mutants of its clauses how many were noticed."""

    def __init__(self) -> None:
        self.problems: list[Problem] = []
        self.examples = 0
        self.caught = 0
        self.survivors: tuple[tuple[str, str], ...] = ()

    def check(
        self, clause: Clause, examples: Iterable[Example], matrices: tuple[Matrix, ...], read: Callable[[Example], Deployment]
    ) -> Ready:
        """Judge examples of a clause, and return those that can be read."""
        ready: Ready = []
        for example in examples:
            self.examples += 1
            try:
                ready.append((example, read(example)))
            except DeploymentFileError as error:
                self.problems.extend(error.problems)
        for example, deployment in ready:
            if (kind := kind_of(clause, example, deployment, matrices)) != example.kind:
                message = f"example `{example.kind}` of `{clause.id}` comes out {_WORDS[kind]}"
                self.problems.append(Problem(message, example.place, STALE_EXAMPLE))
        return ready

    def count(self, clause: str, change: str, *, noticed: bool) -> None:
        """Count one mutant of a clause."""
        if noticed:
            self.caught += 1
        else:
            self.survivors += ((clause, change),)


def kind_of(clause: Clause, example: Example, deployment: Deployment, matrices: tuple[Matrix, ...]) -> str:
    """Return the kind of example that a deployment is for a clause, on the days of `example`."""
    if example.as_of is not None:
        matrices = tuple(matrix.on(example.as_of, example.known or example.as_of) for matrix in matrices)
    return _KINDS[outcome_of(clause, deployment, matrices)]


def notices(ready: Ready, mutant: Clause, matrices: tuple[Matrix, ...]) -> bool:
    """Return whether an example comes out otherwise than written for a changed clause."""
    return any(kind_of(mutant, example, deployment, matrices) != example.kind for example, deployment in ready)
