"""Inspects an answer: how the rules treat individual facts, and which of its sources are newer than its date. Neither changes it."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from enum import StrEnum
from functools import cached_property
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.assessment import Assessment, assessment_of
from supportable.answer.assuming.consistent_defaults import WithDefaults, apply_defaults, assumed_fields
from supportable.answer.coverage.topics import open_condition
from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.evaluation.questions import IDENTITY, is_known
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.judgement import Judgement
from supportable.answer.notes.hints import open_question
from supportable.answer.notes.later_sources import later_sources
from supportable.answer.notes.not_judged import Reads, reads_of
from supportable.answer.parts import OpenQuestion
from supportable.answer.problems.findings import failures, problem_of
from supportable.answer.problems.sentences import question_of
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED
from supportable.errors import UsageError, nearest
from supportable.facts.conditions import Count
from supportable.facts.fact import Unknown
from supportable.facts.fields import FIELDS, LISTINGS, TOPICS, USES, topic_called
from supportable.facts.unsettled import list_unread_values
from supportable.policy.engine.clauses import conditions_read
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.engine.topics import topics_of


class Result(StrEnum):
    """How one rule turned out, the worst first. A rule without a condition only `APPLIES`."""

    FAILED = "failed"
    NOT_FOLLOWED = "advice-not-followed"
    UNDECIDED = "undecided"
    WAIVED = "waived"
    PASSED = "passed"
    APPLIES = "applies"


FAILED, NOT_FOLLOWED, UNDECIDED, WAIVED, PASSED, APPLIES = Result


class FocusedRule(NamedTuple):
    """The result of one rule.

    `text` describes the problem, or else the rule. `provided` is the condition under which a topic is allowed. `assumes` are the assumed
    fields that a pass depends on, and `missing` the fields that an undecided rule needs.
    """

    issuer: str
    rule: str
    outcome: Result
    text: str
    status: str = ""
    fix: str | None = None
    unless: str | None = None
    provided: str = ""
    assumes: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()


class Focus(NamedTuple):
    """The verdict on some fields, topics or rules alone. `not_covered` are those of them that no rule decides for this system."""

    about: tuple[str, ...]
    status: str
    rules: tuple[FocusedRule, ...]
    questions: tuple[OpenQuestion, ...]
    not_covered: tuple[str, ...]

    def __repr__(self) -> str:
        return f"<Focus {list(self.about)}: {self.status}>"


class Inspection:
    """The rules behind one answer, evaluated with its assumptions."""

    def __init__(self, judgement: Judgement, answer: Answer, assessment: Assessment | None = None) -> None:
        self._answer, self._judgement = answer, judgement
        self._assessment = assessment or assessment_of(judgement)
        self._context = self._assessment.context

    @cached_property
    def _with_defaults(self) -> WithDefaults:
        if review := self._assessment.assumed.review:
            return review.with_defaults
        return apply_defaults(self._context, strict=self._assessment.evaluated.strict)

    @cached_property
    def _reads(self) -> Reads:
        # The answer also reports a rule that fails whatever an unstated fact is, or that applies to only one kind of node.
        reported = {problem.clause for problem in self._answer.findings}
        outcomes = (*self._assessment.evaluated.strict, *(failure.judged for failure in self._assessment.failures))
        by_clause = {judged.clause.id: judged for judged in outcomes if judged.clause.id in reported}
        failed = [judged._replace(code=CODE_FALSE) for judged in by_clause.values()]
        others = [judged for judged in self._with_defaults.judged if judged.clause.id not in reported]
        return reads_of(self._context, [*failed, *others])

    def later_sources(self) -> tuple[str, ...]:
        """Return the documents that the answer rests on and that were published after its date."""
        return later_sources(self._answer, [judged for judged, _ in self._reads], self._judgement.as_of)

    def focus(self, names: Sequence[str]) -> Focus:
        """Return the verdict on fields, groups of fields, topics and rules; raise `UsageError` for any other name."""
        outcomes: dict[FocusedRule, None] = {}
        missing: list[str] = []
        uncovered: list[str] = []
        for name in names:
            fields = self._fields(name)
            relevant = [judged for judged, read in self._reads if not read.isdisjoint(fields) or name in _ids(judged)]
            # Every rule about a node reads the list, but few are about its length.
            relevant = [judged for judged in relevant if name not in LISTINGS or name in _counted(judged)]
            results = [outcome for judged in relevant for outcome in self._outcome(judged, fields)]
            outcomes |= dict.fromkeys(results)
            missing += [field for outcome in results for field in outcome.missing]
            missing += self._not_understood(fields.union(*(judged.fields for judged in relevant)))
            if not any(outcome.outcome in (FAILED, PASSED, WAIVED) or outcome.missing for outcome in results):
                uncovered.append(name)
        rules = tuple(sorted(outcomes, key=lambda outcome: list(Result).index(outcome.outcome)))
        if uncovered:
            # Which rules count depends on what the system is.
            missing += [entry.field for entry in IDENTITY if not is_known(entry.field, self._context.known)]
        if any(outcome.unless for outcome in rules):
            missing += [field for question in self._answer.questions for field in question.fields if field.endswith("extended_support")]
        status = _status(rules, is_open=bool(missing), is_covered=not uncovered)
        if status == NOT_SUPPORTED:
            # Nothing more needs to be asked, and the rules for products that nobody named add nothing.
            rules = tuple(outcome for outcome in rules if set(outcome.missing).isdisjoint(IDENTIFYING_FIELDS))
            missing = []
        return Focus(tuple(names), status, rules, tuple(dict.fromkeys(map(self._question, missing))), tuple(uncovered))

    def _not_understood(self, fields: Collection[str]) -> list[str]:
        """Return those of the fields that the input speaks of without settling them."""
        records = [*list_unread_values(self._judgement.deployment), *(doubt.record for doubt in self._assessment.doubts)]
        return [record.field for record in records if record.field in fields]

    def _fields(self, name: str) -> set[str]:
        """Return the fields that a name stands for; none for a rule."""
        topic = None
        if name in TOPICS:
            topic = name
        elif name not in FIELDS:
            topic = topic_called(name)
        if topic:
            if topic not in topics_of(self._context.known):
                raise UsageError(f"the topic `{name}` is not among the facts", None, f"add `{topic.removeprefix(USES)}` to `uses`")
            return {topic}
        fields = {name} if name in LISTINGS else {field for field in FIELDS if f"{field}.".startswith(f"{name}.")}
        if fields:
            return fields
        # Imported lazily for fast startup: most names are those of fields.
        from supportable.evidence.names.keys import feature_called

        if feature := feature_called(name):
            return {feature}
        rules = {clause.id for verdict in self._judgement.verdicts for compiled in verdict.packs for clause in compiled.pack.clauses}
        if name not in rules:
            near = nearest(name, (*FIELDS, *TOPICS, *(judged.clause.id for judged in self._with_defaults.judged)))
            hint = f"did you mean `{near}`? " if near else ""
            raise UsageError(f"`{name}` is not a field, topic or current rule", None, f"{hint}All fields: `supportable facts --fields`")
        return set()

    def _outcome(self, judged: ClauseOutcome, fields: Collection[str]) -> Iterator[FocusedRule]:
        clause, pack, code = judged
        provided = open_condition(judged, self._context.known)
        applying = FocusedRule(pack.issuer, clause.part_of or clause.id, APPLIES, clause.says, provided=provided)
        applies, requires = self._with_defaults.evaluator.at(judged)
        reads = (*applies.reads, *requires.reads)
        # A complete node list is always assumed, but matters only to a rule on the number of nodes.
        assumed = tuple(sorted(assumed_fields(requires.reads) - (LISTINGS.keys() - _counted(judged))))
        # A rule that passes only because the fact in question was assumed does not answer the question.
        guessed = tuple(field for field in assumed if field in fields or not fields)
        counts = judged.can_lower_status
        if code == CODE_FALSE and clause.kind == "requirement":
            yield from self._failures(judged, applying)
        elif code == CODE_FALSE:
            yield from () if assumed else (applying._replace(outcome=NOT_FOLLOWED),)
        elif code == CODE_UNKNOWN and (counts or clause.part_of):
            waiting = dict.fromkeys(read.field for read in reads if isinstance(read.fact, Unknown))
            yield applying._replace(outcome=UNDECIDED, missing=tuple(waiting))
        elif code == CODE_TRUE and counts and guessed:
            yield applying._replace(outcome=UNDECIDED, missing=guessed)
        elif code == CODE_TRUE and not guessed:
            is_pass = bool(counts or clause.part_of or (clause.kind == "statement" and clause.stance == "allowed"))
            yield applying._replace(outcome=PASSED if is_pass else APPLIES, assumes=assumed)

    def _failures(self, judged: ClauseOutcome, applying: FocusedRule) -> list[FocusedRule]:
        """Return the problems that the answer has for a failed rule, or else why it has none."""
        problems = [problem for problem in self._answer.findings if problem.clause == judged.clause.id]
        if not problems:
            failed = [other for other in self._with_defaults.judged if other.code == CODE_FALSE and other.can_lower_status]
            failing = failures(self._context.known, failed, self._with_defaults.judged)
            failure = next((failure for failure in failing if failure.judged is judged), None)
            if failure is None:
                return [applying._replace(outcome=WAIVED)]
            if failure.bought:
                return [applying._replace(outcome=PASSED, text=f"Still covered by {failure.offered}.")]
            # The answer shows only one of the rules that have the same text.
            problems = [problem_of(failure, self._with_defaults.evaluator)]
        return [
            applying._replace(outcome=FAILED, text=shown.text, status=shown.status, fix=shown.fix, unless=shown.unless)
            for shown in problems
        ]

    def _question(self, field: str) -> OpenQuestion:
        question = next((question for question in self._answer.questions if field in question.fields), None)
        return question or open_question(question_of(field), (field,), self._context.known, read_by=self._context.read_by)


def _counted(judged: ClauseOutcome) -> set[str]:
    return {part.listing for part in conditions_read(judged.clause, judged.pack.matrices) if isinstance(part, Count)}


def _ids(judged: ClauseOutcome) -> tuple[str, str]:
    return judged.clause.id, judged.clause.part_of


def _status(rules: Sequence[FocusedRule], *, is_open: bool, is_covered: bool) -> str:
    failed = {outcome.status if outcome.unless is None else OPEN for outcome in rules if outcome.outcome == FAILED}
    if worst := next((status for status in (NOT_SUPPORTED, LIMITED, OPEN) if status in failed), None):
        return worst
    if is_open:
        return OPEN
    return SUPPORTED if is_covered and all(outcome.outcome != UNDECIDED for outcome in rules) else NOT_COVERED
