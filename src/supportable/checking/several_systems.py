"""Checks an input that holds several systems, each one alone.

Splitting the files may be a mistake, so they are also checked together. That result is shown only if it has a further problem.
"""

from collections.abc import Callable, Iterator, Sequence

from supportable.answer.answer import Answer
from supportable.answer.groups import Group
from supportable.answer.judgement import Judgement
from supportable.evidence.read import Reading
from supportable.facts.field_names import OS_RELEASE

_Checked = tuple[Reading, Judgement]


def judge_systems(reading: Reading, judge: Callable[[Reading], Judgement]) -> Iterator[_Checked]:
    """Yield each of a reading's `systems`, and then the files that it read `together`, if those show a further problem."""
    answers: list[Answer] = []
    # Without an operating system, most rules stay silent. Such files may get their verdict only together with the others.
    waiting: list[_Checked] = []
    for system in reading.systems:
        judgement = judge(system)
        if reading.together and judgement.answer is not None:
            answers.append(judgement.answer)
        if reading.together and not _names_operating_system(system):
            waiting.append((system, judgement))
        else:
            yield system, judgement

    for whole in reading.together:
        judgement = judge(whole)
        if judgement.answer is not None and _shows_more(judgement.answer, answers):
            waiting = [part for part in waiting if not _is_replaced(part, (whole, judgement))]
            yield whole, judgement
    yield from waiting


def _names_operating_system(system: Reading) -> bool:
    deployment = system.deployment
    return any(OS_RELEASE in node.facts for node in deployment.nodes) or any(entry.field == OS_RELEASE for entry in deployment.unattributed)


def _shows_more(whole: Answer, parts: Sequence[Answer]) -> bool:
    """Return whether the whole has a problem that no equally urgent part has. Being Unknown does not count: the parts may conflict."""
    as_urgent = [part for part in parts if not _is_more_urgent(whole, part)]
    if _list_problems(whole).difference(*map(_list_problems, as_urgent)):
        return True
    return not as_urgent and whole.group is not Group.UNKNOWN


def _is_replaced(part: _Checked, whole: _Checked) -> bool:
    """Return whether a part is Unknown, and the whole gives a verdict on every fault that it found."""
    (part_reading, part_judgement), (whole_reading, whole_judgement) = part, whole
    part_answer, whole_answer = part_judgement.answer, whole_judgement.answer
    if part_answer is None or whole_answer is None or not set(part_reading.read) <= set(whole_reading.read):
        return False
    if part_answer.group is not Group.UNKNOWN or not _is_more_urgent(whole_answer, part_answer):
        return False
    return _list_faults(part_answer) <= _list_faults(whole_answer)


def _list_faults(answer: Answer) -> set[str]:
    """Return the fields that its problems are about, whichever vendor objects."""
    return {field for problem in answer.findings for field in problem.fields}


def _list_problems(answer: Answer) -> set[str]:
    return {problem.clause for problem in answer.findings}


def _is_more_urgent(answer: Answer, other: Answer) -> bool:
    groups = list(Group)
    return groups.index(answer.group) < groups.index(other.group)
