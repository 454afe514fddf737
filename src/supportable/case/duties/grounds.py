"""The grounds that a vendor's support gives for a demand, as the customer reports them.

Microsoft may request the removal of third-party cluster software if less drastic efforts failed and it suspects that software. Only
support can find that. So where it says so, the customer records the grounds "efforts-failed" and "suspected", and they count as findings:

>>> state = after_grounds(CaseState(), ["efforts-failed", "suspected"])
>>> state.efforts, state.attribution
('failed', 'suspected')

A ground never overrides a recorded finding to the contrary, such as that the software was ruled out.
"""

from collections.abc import Collection, Iterable, Sequence

from supportable.case.duties.rules import CONDITION_TESTS, NOT_REPRODUCED, CaseState, Duty, describe_conditions
from supportable.case.duties.ruling import ruling_on
from supportable.errors import UsageError, require_choice
from supportable.facts.component import Component
from supportable.facts.truth import TRUE

NO_GROUND = "none"
GROUNDS = {
    "not-reproduced": NOT_REPRODUCED,
    "efforts-failed": "less-drastic-efforts-failed",
    "suspected": "reasonable-basis",
    "believed": "incompatibility-believed",
    "removal-declined": "removal-not-done",
}
"""Each ground as the user types it, with the condition of a policy's rule that it meets."""
COMMAND_BY_GROUND = {
    "not-reproduced": "trial CASE LAB --outcome not-appeared",
    "efforts-failed": "record CASE effort WHAT --outcome not-resolved",
    "suspected": "record CASE attribution suspected --basis TEXT",
    "believed": "record CASE attribution shown --basis TEXT",
    "removal-declined": "act CASE customer decline-removal",
}
"""The command that records each ground as a finding of its own, without a demand."""


def parse_grounds(names: Iterable[str]) -> tuple[str, ...]:
    """Return typed names of grounds in the order of `GROUNDS`; none for `NO_GROUND`. Raise `UsageError` for any other name."""
    typed = {name.lower() for name in names}
    for name in sorted(typed):
        require_choice(name, (*GROUNDS, NO_GROUND), "ground")
    if NO_GROUND in typed and len(typed) > 1:
        raise UsageError(f"`{NO_GROUND}` cannot be combined with a ground", hint="specify one or the other")
    return tuple(ground for ground in GROUNDS if ground in typed)


def after_grounds(state: CaseState, grounds: Collection[str]) -> CaseState:
    """Return the state with the findings that these grounds report."""
    if "not-reproduced" in grounds and state.reproduction != "reproduced":
        state = state._replace(reproduction="not-reproduced")
    if "efforts-failed" in grounds and state.efforts != "resolved":
        state = state._replace(efforts="failed")
    if "suspected" in grounds and state.attribution in ("unknown", "suspected"):
        state = state._replace(attribution="suspected", basis=True)
    if "believed" in grounds and state.attribution != "unrelated":
        state = state._replace(attribution="shown", basis=True)
    if "removal-declined" in grounds and state.removal_stage != "done":
        state = state._replace(removal_stage="declined")
    return state


def find_grounds(duties: Sequence[Duty], state: CaseState, act: str, component: Component) -> list[tuple[str, ...]]:
    """Return each smallest set of grounds that would lift the objections to an action."""
    unmet = [ground for ground, condition in GROUNDS.items() if CONDITION_TESTS[condition](state) is not TRUE]
    # Only the combinations that one rule asks for are tried.
    state_after = {}
    for duty in duties:
        conditions = (*duty.clause.when, *duty.clause.until)
        grounds = tuple(ground for ground in unmet if GROUNDS[ground] in conditions)
        if grounds:
            state_after[grounds] = after_grounds(state, grounds)
    sufficient: list[tuple[str, ...]] = []
    for grounds in sorted(state_after, key=len):
        has_smaller = any(set(smaller) < set(grounds) for smaller in sufficient)
        if not has_smaller and not ruling_on(duties, state_after[grounds], act, component).objections:
            sufficient.append(grounds)
    return sufficient


def describe_grounds(grounds: Iterable[str], component: Component) -> str:
    """Return some grounds as a part of a sentence, joined with "and"."""
    return describe_conditions([GROUNDS[ground] for ground in grounds], component)
