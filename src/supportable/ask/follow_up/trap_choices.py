"""The choices of the question "Is any of these true?", and how a reply such as "1 and 3" picks several of them.

A trap is a common way to lose support, which an answer assumes to be absent. A *fault* is the choice that offers a trap, with its facts.
"""

import re
from collections.abc import Sequence

from supportable.answer.answer import Answer
from supportable.answer.assessment import assessment_of
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.judgement import Judgement
from supportable.answer.problems.what_if import suppose_values
from supportable.errors import UsageError
from supportable.evidence.plain_values import Answers
from supportable.facts.deployment import derive
from supportable.facts.fact import Value
from supportable.facts.single_server import has_uncounted_nodes
from supportable.policy.tables.choices import Choice

ANY_TRUE = "Is any of these true?"
NONE_OF_THESE = "none of these"


def list_faults(answer: Answer, judgement: Judgement, answers: Answers) -> list[Choice]:
    """Return the faults that were not answered, and that would fail a rule for this system, its date and its vendors."""
    cache = SharedCache()
    faults = []
    for fault in answer.pitfall_faults:
        if find_fault_field(fault) in answers:
            continue
        supposed = derive(suppose_values(judgement.deployment, fault.as_values()))
        if assessment_of(judgement._replace(deployment=supposed), cache).failures:
            faults.append(fault)
    return faults


def has_two_node_fault(answer: Answer, judgement: Judgement, answers: Answers) -> bool:
    """Return whether nobody has counted the nodes, and a further fault would be offered if there are only two."""
    deployment = judgement.deployment
    if not has_uncounted_nodes(deployment):
        return False
    pair = judgement._replace(deployment=deployment.with_all_nodes(deployment.nodes))
    return len(list_faults(answer, pair, answers)) > len(list_faults(answer, judgement, answers))


def find_fault_field(fault: Choice) -> str:
    """Return the field that a fault is about."""
    return next(iter(fault.facts))


def deny_all(faults: Sequence[Choice]) -> Choice:
    """Return "none of these". It states only yes/no facts: that storage is not of one kind does not say which it is."""
    facts: dict[str, Value] = {}
    for fault in faults:
        value = fault.facts[find_fault_field(fault)]
        if isinstance(value, bool):
            facts[find_fault_field(fault)] = not value
    return Choice(NONE_OF_THESE, facts)


def pick_choices(text: str, choices: Sequence[Choice]) -> list[Choice]:
    """Return the choices that a reply names by their text or numbers. The last choice is "none of these"."""
    by_words = {choice.text.casefold(): choice for choice in choices} | dict.fromkeys(("none", "no", "n"), choices[-1])
    if text.casefold() in by_words:
        return [by_words[text.casefold()]]
    by_number = {str(number): choice for number, choice in enumerate(choices, 1)}
    numbers = dict.fromkeys(re.sub(r"(?i)[,;]|\band\b", " ", text).split())
    hint = "type the numbers of all that are true, separated by spaces, or `none`"
    if not numbers or not numbers.keys() <= by_number.keys():
        raise UsageError(f"`{text}` was not recognised", hint=hint)
    picked = [by_number[number] for number in numbers]
    if len(picked) > 1 and choices[-1] in picked:
        raise UsageError(f'"{NONE_OF_THESE}" cannot be combined with another choice', hint=hint)
    return picked
