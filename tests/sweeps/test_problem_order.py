"""On hosts that have ended, the headline names the first problem beside its own vendor, and the fixes can be followed from the top.

The cases are the plain stacks that can be virtual. `order_laws.py` has the laws.
"""

import pytest

from order_laws import list_guests_of_ended_hosts, list_order_violations
from stacks import DAY
from supportable import Advisor, read_files

pytestmark = pytest.mark.system("a sweep")


def test_the_laws_hold(sweep):
    advisor, found, with_several = Advisor(), {}, 0
    guests = sweep.of(list_guests_of_ended_hosts(), sample=60, key=lambda stack: stack.name, kind=lambda stack: stack.design)
    for stack in guests:
        answer = advisor.check(read_files({"stack.yaml": stack.text}), as_of=DAY, known=DAY).answer
        with_several += len(answer.problem_groups) > 1
        if violations := list_order_violations(answer):
            found[stack.name] = violations

    sweep.report(f"order of problems: {len(found)} of {len(guests)} stacks break a law; {with_several} have several problems")
    assert found == {}
    assert with_several >= sweep.at_least(20)
