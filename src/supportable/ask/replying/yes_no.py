"""Decides whether the reply to "Can I ...?" or "Is ... required?" begins with yes or no.

A reply goes in, and comes out with that first word, but only where a rule decides: "can i run sql 2025 on windows 2016" gets "No, that
is not supported by Microsoft: ...". A question about a need has been judged as its opposite, the system that lacks the thing. So
"is fencing required on sles 15 sp7" gets "Yes. Without it, the system is not supported by SUSE".

A decision's `stack` is the table with a row for each product.
"""

import re
from collections.abc import Sequence
from enum import Enum, auto
from typing import NamedTuple

from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.combining import REFUSED
from supportable.answer.decision import Comparison, Decision
from supportable.answer.evaluation.context import context_of
from supportable.answer.headline_subjects import DirectAnswer, LifeCycle, Opposite
from supportable.answer.notes.not_judged import list_fields_by_rule
from supportable.answer.output.point_words import PLAIN_NO, describe_checked_system, describe_requirement, write_opening
from supportable.answer.problem import Problem
from supportable.answer.stack_row import RowStatus
from supportable.answer.status import NOT_SUPPORTED, POINT, SUPPORTED
from supportable.ask.judging.asked_point import point_fields_of
from supportable.ask.replying.certainty import JudgedQuestion, is_end_of_support
from supportable.ask.replying.replies import Reply
from supportable.ask.statements.extracting import read_statements
from supportable.ask.text.posts import is_asking, sentences_of
from supportable.ask.text.text_form import opens_a_question
from supportable.evidence.phrases.choosing import Statement
from supportable.facts.field_names import OS_PREFIX
from supportable.policy.engine.clauses import Basis
from supportable.policy.engine.compile import CODE_TRUE, CODE_UNKNOWN


class YesMeans(Enum):
    """What a yes would say about the thing that a question names."""

    ALLOWED = auto()
    REQUIRED = auto()
    OPTIONAL = auto()


class AskedNeed(NamedTuple):
    """The `words` that ask whether something is required, such as "do i need a witness".

    Because of them, the system was read as its `opposite` in these `fields`.
    """

    opposite: Opposite
    words: str
    fields: frozenset[str]


_OPPOSITES = {"without": Opposite.WITHOUT, "different": Opposite.DIFFERENT}
"""By the word that a phrase's `reads_as` puts in place of an idiom such as "do I need"."""

_START = r"(?:^|[,;:-] )"
_IS = rf"{_START}(?:is|are) .*\b"
_DOES = rf"{_START}(?:do|does|will|would) .*\b"
_WORDS_FOR_ALLOWED = r"(?:supported|allowed|permitted|possible|ok|okay|fine|compatible|certified|in support)"
_FORMS = (
    # "is fencing optional on rhel 9"
    (YesMeans.OPTIONAL, re.compile(rf"{_IS}optional\b")),
    # "is sbd required on sles 15", "must i use fencing on rhel 9"
    (YesMeans.REQUIRED, re.compile(rf"{_IS}(?:required|mandatory|necessary|needed)\b")),
    (YesMeans.REQUIRED, re.compile(rf"{_START}must\b")),
    # "do i need fencing"
    (YesMeans.REQUIRED, re.compile(rf"{_DOES}(?:need|require|have to)\b")),
    # "can i use gfs2 without fencing", but not "can you help"
    (YesMeans.ALLOWED, re.compile(rf"{_START}(?:can|could|may) (?!you\b)")),
    # "is esxi 8 supported", "esxi 8 supported?"
    (YesMeans.ALLOWED, re.compile(rf"{_START}(?:is|are|am) .*\b{_WORDS_FOR_ALLOWED}\b|\b{_WORDS_FOR_ALLOWED} ?\?$")),
    # "does exchange 2019 support windows server 2025"
    (YesMeans.ALLOWED, re.compile(rf"{_DOES}(?:support|supported|allow|run|work)\b")),
)
"""The forms of a question in lower case. The first that matches counts."""

_NO_PLAIN_ANSWER = re.compile(
    r"n't\b|\b(?:not|cannot|cant|dont|isnt|doesnt|never|no longer|unsupported"  # A negation.
    r"|only|or"  # A choice.
    r"|eol|end|ends|out of|lose|break|void|affect"  # The loss of support.
    r"|how|what|which|why|when|who|where|and (?:is|are|can|do|does|must))\b"  # Another question.
)
"""The words after which a yes would be ambiguous."""


def find_what_is_asked(text: str) -> YesMeans | None:
    """Return what a yes would mean, if a text has one question and that takes a yes or no.

    >>> find_what_is_asked("Is fencing required?").name
    'REQUIRED'
    >>> find_what_is_asked("Is fencing not required?") is None
    True
    """
    text = text.casefold()
    questions = [part for part in sentences_of(text) if is_asking(part) or opens_a_question(part)]
    if len(questions) > 1:
        return None
    question = questions[0] if questions else text
    # "SQL 2022: can it run on windows 2025": the question begins after the colon.
    after_colon = question.rpartition(": ")[2]
    if opens_a_question(after_colon):
        question = after_colon
    if _NO_PLAIN_ANSWER.search(question):
        return None
    for meaning, form in _FORMS:
        if form.search(question):
            return meaning
    return None


def add_yes_or_no(verdict: Reply, asked: JudgedQuestion) -> Reply:
    """Return a verdict that begins with its direct answer, if the question takes one."""
    judgement, decision, frame = verdict
    direct_answer = _decide_directly(verdict, asked)

    # "No, that is not supported by Microsoft": the no and the status make one sentence.
    is_plain_no = direct_answer == DirectAnswer(is_yes=False)
    begins_with_status = decision.headline_subject is None and not frame.opening and not frame.headline
    if is_plain_no and decision.status == NOT_SUPPORTED and begins_with_status:
        return Reply(judgement, decision, frame._replace(opening=PLAIN_NO, continues_opening=True))

    frame = frame._replace(opening=write_opening(direct_answer, frame.opening))
    if direct_answer.problems:
        # "is fencing required on sles 15 sp7": the system without fencing is hypothetical, so it
        # has no rows, and nothing more needs to be known about it.
        decision = decision._replace(about=POINT, stack=(), questions=(), assumed=())
        headline = describe_requirement(direct_answer)
        frame = frame._replace(headline=headline, notes=(*frame.notes, describe_checked_system(direct_answer)), asked_about=None)
    return Reply(judgement, decision, frame)


def _decide_directly(verdict: Reply, asked: JudgedQuestion) -> DirectAnswer:
    """Return yes, no, or the empty answer that says neither."""
    decision = verdict.decision
    meaning = find_what_is_asked(asked.parsed.text)
    if meaning is None or asked.search_result.query.is_long_post or decision.typed_words.not_understood:
        return DirectAnswer()

    # The words must have been read as what the question's form says.
    need = _find_need(asked.parsed.text)
    asks_for_need = meaning is not YesMeans.ALLOWED
    was_read_as_need = need is not None
    if asks_for_need != was_read_as_need:
        return DirectAnswer()

    if need is not None:
        return _decide_need(verdict, need, meaning)
    if _is_confirmed(verdict):
        return DirectAnswer(is_yes=True)
    if _is_refused(decision, asked):
        return DirectAnswer(is_yes=False)
    return DirectAnswer()


def _find_need(text: str) -> AskedNeed | None:
    """Return the one statement in which an idiom such as "do I need" was read as its opposite."""
    reading = read_statements(text)
    needs = []
    for index, token in enumerate(reading.text.tokens):
        if token.text not in _OPPOSITES:
            continue
        # "can i use gfs2 without fencing": the user typed the word, so it replaces no idiom.
        if reading.written(index, index + 1).casefold() == token.text:
            continue
        around = [candidate for candidate in reading.statements if candidate.first <= index < candidate.last]
        # "do i need shared storage for sql 2022 always on": the idiom may be in no statement.
        statement = around[0] if around else Statement(index, index + 1, {})
        words = reading.written(statement.first, statement.last)
        fields = frozenset(statement.fields).union(*statement.node_variants)
        needs.append(AskedNeed(_OPPOSITES[token.text], words, fields))
    return needs[0] if len(needs) == 1 else None


def _decide_need(verdict: Reply, need: AskedNeed, meaning: YesMeans) -> DirectAnswer:
    """Answer "Is it required?" from the decision on the system that lacks it."""
    decision = verdict.decision
    refusals = _list_refusals(decision.problems)
    problems = tuple(problem for problem in refusals if _is_about(problem, need))
    if problems and decision.status in REFUSED:
        is_yes = meaning is YesMeans.REQUIRED
        return DirectAnswer(is_yes=is_yes, opposite=need.opposite, problems=problems)

    # "do i need a witness on windows 2022" compares 2 nodes with 3, and still gets "Without it:".
    if decision.status != SUPPORTED and not isinstance(decision.headline_subject, Comparison):
        return DirectAnswer()
    # "do i need a qdevice for 2 node proxmox": the support has a condition, and that may be the
    # very thing that is asked about.
    if decision.asks_about_condition:
        return DirectAnswer(opposite=need.opposite)
    if _is_confirmed(verdict) and _is_judged(need, verdict):
        return DirectAnswer(is_yes=meaning is YesMeans.OPTIONAL, opposite=need.opposite)
    return DirectAnswer(opposite=need.opposite)


def _list_refusals(problems: Sequence[Problem]) -> list[Problem]:
    """Return the problems that mean no. A lower grade of support does not."""
    refusals = []
    for problem in problems:
        is_certain = problem.unless is None
        means_no = problem.status == NOT_SUPPORTED or problem.basis is Basis.REQUIREMENT
        if is_certain and means_no:
            refusals.append(problem)
    return refusals


def _is_about(problem: Problem, need: AskedNeed) -> bool:
    shares_field = not need.fields.isdisjoint(problem.fields)
    return shares_field or any(location.words == need.words for location in problem.where)


def _is_confirmed(verdict: Reply) -> bool:
    """Return whether rules allow all that the question names."""
    decision = verdict.decision
    if decision.status != SUPPORTED or not isinstance(decision.headline_subject, LifeCycle | None):
        return False
    last_day = decision.headline_subject.phases[0].until if decision.headline_subject else None
    if last_day and last_day < decision.as_of:
        # Only our margin keeps the status, and the headline says that the end has passed.
        return False
    if decision.typed_words.quoted or verdict.frame.asked_about:
        return False
    if decision.forbidden_elsewhere or decision.asked_advice:
        return False

    # A yes would also cover the words that were understood, but that no rule reads.
    not_judged = decision.details.not_judged
    unread = {field for field in not_judged if not field.startswith(OS_PREFIX)}
    if any(phrase.fields and unread.issuperset(phrase.fields) for phrase in decision.typed_words.understood):
        return False
    # "is sql 2022 supported on nutanix ahv": SQL Server is, but the platform was not checked.
    return all(row.status is not RowStatus.NOT_CHECKED for row in decision.stack)


def _is_judged(need: AskedNeed, verdict: Reply) -> bool:
    """Return whether a rule that may apply reads the thing. If no document mentions it, that does not make it optional."""
    context = context_of(verdict.judgement)
    for rule, fields in list_fields_by_rule(context, apply_defaults(context).outcomes):
        may_apply = rule.code in (CODE_TRUE, CODE_UNKNOWN)
        if may_apply and not need.fields.isdisjoint(fields):
            return True
    return False


def _is_refused(decision: Decision, asked: JudgedQuestion) -> bool:
    """Return whether a rule forbids what the question names."""
    refusals = _list_refusals(decision.problems)
    if decision.status not in REFUSED or not refusals:
        return False
    if not all(is_end_of_support(problem, asked.compiled) for problem in refusals):
        return True
    # An end of support says no only to a question about that release: to "is exchange 2019
    # supported", but not to "does exchange 2019 support windows server 2025".
    asks_only_about_releases = not point_fields_of(asked.parsed.deployment)
    return asks_only_about_releases and all(row.ended for row in decision.stack)
