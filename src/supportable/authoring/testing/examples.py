"""Runs the examples of a clause (a rule of a pack), and counts the mutants that they detect.

An example is a small deployment with the outcome that its author expects, its `kind`: a rule that requires two nodes may have
`fails: [{nodes: [{name: a}]}]`. A mutant is a copy of the rule with one small mistake. An example detects it by getting another outcome.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from supportable.errors import DeploymentFileError, ErrorDetail
from supportable.evidence.readers import open_reader
from supportable.facts.assembly import assemble
from supportable.facts.conditions import Is, Matrix, Order, Present, Row
from supportable.facts.deployment import Deployment
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE
from supportable.files.yaml_nodes import YamlMapping
from supportable.policy.engine.clauses import Clause, Example, matrices_read
from supportable.policy.engine.evaluate import evaluate
from supportable.verdict.pack_runs import outcome_of

STALE_EXAMPLE = "fix the example or the clause"
"""The hint for a valid example whose outcome differs from the expected one."""

_KINDS = ("fails", "unknown", "holds", "not-applicable", "unknown")
"""The kind of example for each code that `outcome_of` returns. The last code is `UNKNOWN_BUT_HARMLESS`."""
_TRUTH_OF_KIND = {"fails": "false", "unknown": "unknown", "holds": "true", "not-applicable": "not applicable"}


class ReadyExample:
    """An example with its parsed deployment, ready to be evaluated against a clause and its mutants."""

    def __init__(self, example: Example, deployment: Deployment) -> None:
        self.example, self._deployment = example, deployment
        self._tested_rows: dict[str, tuple[Row, bool]] = {}
        """By row id: the version of the row that was tested last, and whether it may match."""

    def kind(self, clause: Clause, matrices: Iterable[Matrix]) -> str:
        """Return the example's actual outcome for a clause, on the example's dates."""
        # Rows that cannot match are dropped first, for speed: each example is evaluated for many mutants.
        tables = [matrix._replace(rows=tuple(filter(self._may_match, matrix.rows))) for matrix in matrices]
        if (as_of := self.example.as_of) is not None:
            tables = [table.on(as_of, self.example.known or as_of) for table in tables]
        return _KINDS[outcome_of(clause, self._deployment, tuple(tables))]

    def _may_match(self, row: Row) -> bool:
        """Whether a row could match the deployment. If one of its cells is false for every item, the row has no effect."""
        tested_row, may_match = self._tested_rows.get(row.id, (None, False))
        if tested_row is not row:
            may_match = all(self._may_hold(cell) for cell in row.cells if cell is not None)
            self._tested_rows[row.id] = row, may_match
        return may_match

    def _may_hold(self, cell: Is | Order | Present) -> bool:
        listing = FIELDS[cell.field].listing
        items = self._deployment.listing(listing).items if listing else (None,)
        return any(evaluate(cell, self._deployment, {}, item).truth is not FALSE for item in items)


ReadyExamples = list[ReadyExample]


class Survivor(NamedTuple):
    """A mutant that no example detects: its clause, what was changed, and which example to add."""

    clause: str
    change: str
    hint: str


class ExampleRun:
    """The results of a pack's examples: problems, and the mutants that were detected or survived."""

    def __init__(self) -> None:
        self.problems: list[ErrorDetail] = []
        self.examples = 0
        self.caught = 0
        self.survivors: tuple[Survivor, ...] = ()

    def check(
        self, clause: Clause, examples: Iterable[Example], matrices: tuple[Matrix, ...], parse_example: Callable[[Example], Deployment]
    ) -> ReadyExamples:
        """Evaluate a clause's examples, and record those that are invalid or have another outcome. Return the valid ones."""
        parsed_examples: ReadyExamples = []
        for example in examples:
            self.examples += 1
            try:
                parsed_examples.append(ReadyExample(example, parse_example(example)))
            except DeploymentFileError as error:
                self.problems.extend(error.problems)
        tables = tables_read(clause, matrices)
        for ready_example in parsed_examples:
            example = ready_example.example
            kind = ready_example.kind(clause, tables)
            if kind != example.kind:
                message = f"example `{example.kind}` of `{clause.id}` evaluates to {_TRUTH_OF_KIND[kind]}"
                self.problems.append(ErrorDetail(message, example.place, STALE_EXAMPLE))
        return parsed_examples

    def count(self, clause: str, change: str, hint: str, *, noticed: bool) -> None:
        if noticed:
            self.caught += 1
        else:
            self.survivors += (Survivor(clause, change, hint),)


def tables_read(clause: Clause, matrices: Iterable[Matrix]) -> tuple[Matrix, ...]:
    """Return those of the tables that a clause reads."""
    table_ids = matrices_read(clause)
    return tuple(matrix for matrix in matrices if matrix.id in table_ids)


class MutantDetector:
    """Checks whether any example detects a mutant.

    Mutants and examples both follow the order of a table's rows, so the search starts near the example that detected the last mutant.
    """

    def __init__(self, parsed_examples: ReadyExamples) -> None:
        self._examples = parsed_examples
        self._last_detector = 0

    def notices(self, mutant: Clause, matrices: tuple[Matrix, ...]) -> bool:
        tables = tables_read(mutant, matrices)
        for number in sorted(range(len(self._examples)), key=lambda number: abs(number - self._last_detector)):
            if self._examples[number].kind(mutant, tables) != self._examples[number].example.kind:
                self._last_detector = number
                return True
        return False


def example_deployment(example: Example) -> Deployment:
    """Return the deployment that an example of a clause stands for; raise `DeploymentFileError` with its mistakes."""
    problems: list[ErrorDetail] = []
    tree = example.deployment
    if not isinstance(tree, YamlMapping):
        raise DeploymentFileError([ErrorDetail("an example is a deployment", example.place, "write `{workload: {...}, cluster: {...}}`")])
    observations = list(open_reader("deployment_file").observe(tree, problems, in_pack=True))
    if problems:
        raise DeploymentFileError(problems)
    return assemble("example", observations)
