"""The state of a support case, how actions change it, and which duties are in effect in it.

A duty is a rule of a vendor's policy on what a party (support, the customer, another vendor) must, may or must not do. It starts `when`
some conditions hold, and lasts `until` another does. Under Microsoft's KB 810986, support may request the removal of third-party cluster
software (the "component") when "less-drastic-efforts-failed" and "reasonable-basis" hold. `CONDITION_TESTS` evaluates such a name:

>>> efforts_failed = CONDITION_TESTS["less-drastic-efforts-failed"]
>>> efforts_failed(CaseState(efforts="failed")) is TRUE, efforts_failed(CaseState()) is UNKNOWN
(True, True)

An unrecorded fact about the world (efforts made, a belief held) is UNKNOWN. An unrecorded action in the case (a request for information,
involving another vendor) is FALSE, because the case's log would contain it. The state is finite, so that all paths can be explored.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from supportable.case.duties.actions import CUSTOMER, REMOVAL_REQUESTS, REPRODUCTION_REQUESTS, WORK_TOGETHER, refers_to_vendor
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth, all_of, negate, truth_of
from supportable.policy.engine.case_conditions import CASE_CONDITIONS
from supportable.policy.engine.clauses import Clause

RELATED_ANSWERS = ("yes", "no", "unknown")
ATTRIBUTIONS = ("unrelated", "unknown", "suspected", "shown")
"""Findings about the component: ruled out, unknown, may be the cause, believed to be the cause."""
EFFORT_OUTCOMES = ("resolved", "not-resolved", "pending")
"""The outcomes of one effort. Once all are `not-resolved`, `CaseState.efforts` is `failed`."""
CASE_ENDS = ("resolved", "referred", "withdrawn", "unresolved")

STATE_KEYS = (
    "is_open", "end", "related", "attribution", "basis", "efforts", "reproduction",
    "removal", "vendor", "information", "changed", "done", "known_issue", "without",
)  # fmt: skip
"""The key of each field of `CaseState`, in the same order. The ledger and JSON reports refer to a field by its key."""


class CaseState(NamedTuple):
    """The state of a case for one third-party component."""

    is_open: bool = True
    end: str = ""
    """How it was closed: one of `CASE_ENDS`."""
    related: str = "unknown"
    """Whether the issue is related to the support provider's product: one of `RELATED_ANSWERS`."""
    attribution: str = "unknown"
    """Whether the component is the cause: one of `ATTRIBUTIONS`."""
    basis: bool = False
    """Whether a reason for the attribution was recorded."""
    efforts: str = "none"
    """The steps that are less drastic than a removal: none, pending, failed or resolved."""
    reproduction: str = "none"
    """The trial in a fully supported environment: none, undecided, reproduced or not-reproduced."""
    removal_stage: str = "none"
    """The removal of the component: none, suggested, requested, declined or done."""
    has_other_vendor: bool = False
    has_asked_for_information: bool = False
    changed: bool = False
    """Whether a major component of the cluster was changed or updated."""
    done: frozenset[tuple[str, str]] = frozenset()
    """Each party with each act that it has done."""
    known_issue: bool = False
    test_without: str = "none"
    """The trial without the component: none, requested, appears or gone."""

    def by_key(self) -> dict[str, object]:
        return dict(zip(STATE_KEYS, self, strict=True))

    @property
    def is_referred(self) -> bool:
        return any(refers_to_vendor(act) for _, act in self.done)

    @property
    def went_with_removal(self) -> bool:
        """Whether the issue stayed away after a removal, even a temporary one, and no finding rules the component out."""
        was_removed = self.removal_stage == "done" or (CUSTOMER, "restore-component") in self.done
        is_cleared = self.attribution == "unrelated" or self.reproduction == "reproduced"
        return was_removed and self.test_without == "gone" and not is_cleared


def _has_reasonable_basis(state: CaseState) -> Truth:
    if state.attribution in ("suspected", "shown"):
        return TRUE if state.basis else UNKNOWN
    return FALSE if state.attribution == "unrelated" else UNKNOWN


def _is_believed_the_cause(state: CaseState) -> Truth:
    # "May be the cause" (suspected) lets a provider ask for more; only "is the cause" (shown) ends its help (KB 810986).
    if state.attribution != "shown":
        return FALSE
    return TRUE if state.basis else UNKNOWN


def _has_grounds(state: CaseState) -> Truth:
    # Never UNKNOWN: a rule that ends with these grounds must stay in effect while they are not on record.
    return truth_of(state.efforts == "failed" and _has_reasonable_basis(state) is TRUE)


def _was_declined_despite_grounds(state: CaseState) -> Truth:
    return _has_grounds(state) if state.removal_stage == "declined" else FALSE


NOT_REPRODUCED = "not-reproduced-in-full-environment"
STAGE_CONDITIONS = ("case-open", "cause-being-determined", "vendor-involved")
"""Conditions that only say at which stage of a case a rule holds. They do not count as conditions that a vendor sets for a demand."""

CONDITION_TESTS: dict[str, Callable[[CaseState], Truth]] = {
    "case-open": lambda state: truth_of(state.is_open),
    "issue-related-to-workload": lambda state: {"yes": TRUE, "no": FALSE}.get(state.related, UNKNOWN),
    "incompatibility-believed": _is_believed_the_cause,
    "cause-being-determined": lambda state: truth_of(state.is_open and state.attribution in ("unknown", "suspected")),
    NOT_REPRODUCED: lambda state: {"not-reproduced": TRUE, "reproduced": FALSE}.get(state.reproduction, UNKNOWN),
    "reproduced-in-full-environment": lambda state: {"reproduced": TRUE, "not-reproduced": FALSE}.get(state.reproduction, UNKNOWN),
    "less-drastic-efforts-failed": lambda state: {"failed": TRUE, "resolved": FALSE}.get(state.efforts, UNKNOWN),
    "reasonable-basis": _has_reasonable_basis,
    "grounds-for-removal": _has_grounds,
    "justified-removal-declined": _was_declined_despite_grounds,
    "referred-after-declining": lambda state: _was_declined_despite_grounds(state) if state.is_referred else FALSE,
    "removal-not-done": lambda state: {"declined": TRUE, "suggested": UNKNOWN, "requested": UNKNOWN}.get(state.removal_stage, FALSE),
    "removal-done": lambda state: truth_of(state.removal_stage == "done"),
    "vendor-involved": lambda state: truth_of(state.has_other_vendor),
    "information-requested": lambda state: truth_of(state.has_asked_for_information),
    "component-changed": lambda state: TRUE if state.changed else UNKNOWN,
    "known-issue": lambda state: truth_of(state.known_issue),
    "component-ruled-out": lambda state: truth_of(state.attribution == "unrelated"),
    "reproduction-requested": lambda state: truth_of(state.test_without == "requested"),
    "appears-without-component": lambda state: truth_of(state.test_without == "appears"),
    "gone-without-component": lambda state: truth_of(state.test_without == "gone"),
}
"""How to evaluate each condition for `when` and `until`. `CASE_CONDITIONS` has it in words."""

FALSE_CONDITION_WORDS = {
    "case-open": "the case is closed",
    "issue-related-to-workload": "the issue is not related to the provider's product",
    "incompatibility-believed": "nobody has concluded that {component} is the cause",
    "cause-being-determined": "the cause is no longer being determined",
    NOT_REPRODUCED: "the issue was reproduced in a fully supported environment",
    "reproduced-in-full-environment": "the issue could not be reproduced in a fully supported environment",
    "less-drastic-efforts-failed": "a less drastic effort resolved the issue",
    "reasonable-basis": "{component} was ruled out as the cause",
    "grounds-for-removal": "the grounds for a removal are not on record",
    "justified-removal-declined": "no removal for which there were grounds was declined",
    "referred-after-declining": "no referral followed a declined removal for which there were grounds",
    "removal-not-done": "no request to remove {component} was declined",
    "removal-done": "{component} was not removed",
    "vendor-involved": "no other vendor is involved",
    "information-requested": "no troubleshooting information was asked for",
    "component-changed": "no major component of the cluster was changed",
    "known-issue": "the issue was not recognised as a known one",
    "component-ruled-out": "{component} was not ruled out",
    "reproduction-requested": "no request for a reproduction is open",
    "appears-without-component": "the issue was not seen without {component}",
    "gone-without-component": "no test has shown that the issue goes away without {component}",
}

_REMOVAL_STAGE_BY_ACT = {
    "decline-removal": "declined",
    "remove-cluster-service": "done",
    "remove-component": "done",
    "restore-component": "none",
}


def describe_conditions(names: Iterable[str], component: Component) -> str:
    """Return some conditions as a part of a sentence, joined with "and"."""
    *earlier, last = [CASE_CONDITIONS[name] for name in names]
    return component.fill(f"{', '.join(earlier)}, and {last}" if earlier else last)


def after_act(state: CaseState, party: str, act: str) -> CaseState:
    """Return the state after a party has done something."""
    state = state._replace(done=state.done | {(party, act)})
    if act == "suggest-removal":
        return state._replace(removal_stage="suggested") if state.removal_stage == "none" else state
    if act in REMOVAL_REQUESTS:
        # Asking again undoes neither the customer's refusal nor the removal.
        return state if state.removal_stage in ("declined", "done") else state._replace(removal_stage="requested")
    if act in _REMOVAL_STAGE_BY_ACT:
        return state._replace(removal_stage=_REMOVAL_STAGE_BY_ACT[act])
    if act in REPRODUCTION_REQUESTS:
        return state._replace(test_without="requested")
    if refers_to_vendor(act) or act in ("engage-vendor", WORK_TOGETHER, "contact-hardware-vendor"):
        return state._replace(has_other_vendor=True)
    return state._replace(has_asked_for_information=True) if act == "ask-for-information" else state


def after_change(state: CaseState) -> CaseState:
    """Return the state after a component was changed: validation is due again."""
    return state._replace(changed=True, done=state.done - {(CUSTOMER, "validate-cluster")})


class Duty(NamedTuple):
    """A duty clause, and whether it applies to the deployment as it is and with `component` removed."""

    clause: Clause
    applies: Truth
    when_removed: Truth = TRUE
    """Whether it would still apply once the component is removed."""
    component: Component = CLUSTER_SERVICE
    replaced: str = ""
    """The date on which its text was replaced by a version that was not available."""
    complete: bool = False
    """Whether its document describes the vendor's whole procedure for this kind of component."""


class DutyStatus(NamedTuple):
    """A `Duty` in one state of a case.

    `applies` is whether the rule covers the system at all, and `truth` whether it is also in effect now. `open_conditions` are those
    in `when` that are false or unknown. `ended` describes the `until` condition that has ended the duty, or is "". `done` is whether the
    party has taken the action.
    """

    clause: Clause
    applies: Truth
    truth: Truth
    ended: str
    done: bool
    open_conditions: tuple[tuple[str, Truth], ...]
    component: Component = CLUSTER_SERVICE
    replaced: str = ""
    complete: bool = False

    @property
    def is_quoted(self) -> bool:
        """Whether the vendor states the duty in its own current words. Only such a duty is held against anyone, or cited in a letter."""
        return not self.replaced and not is_our_reading(self.clause)

    @property
    def is_step_of_procedure(self) -> bool:
        """Whether the duty is quoted from a complete procedure, and is known to cover the system."""
        return self.complete and self.is_quoted and self.applies is TRUE

    @property
    def is_contradicted(self) -> bool:
        """Whether a condition is false by the record. One that is false in every new case, such as "removal-not-done", does not count."""
        return any(truth is FALSE and CONDITION_TESTS[name](CaseState()) is not FALSE for name, truth in self.open_conditions)

    @property
    def is_doubtful(self) -> bool:
        """Whether a rule on a component is inferred from a text that is cut or second-hand. Such a rule never gives a plain yes."""
        return bool(self.clause.components) and self.clause.our_reading and self.clause.confidence in ("excerpt", "secondary")

    @property
    def conditions(self) -> tuple[str, ...]:
        """The names of the conditions that the vendor sets for it."""
        return tuple(name for name in self.clause.when if name not in STAGE_CONDITIONS)

    @property
    def unmet(self) -> tuple[str, ...]:
        """The names of the vendor's conditions that are not known to be met."""
        return tuple(name for name, _ in self.open_conditions if name not in STAGE_CONDITIONS)

    @property
    def awaits_conditions(self) -> bool:
        """Whether the rule covers the system, and may still come into effect once the vendor's conditions are met."""
        return self.applies is TRUE and bool(self.unmet) and not self.ended


def is_our_reading(clause: Clause) -> bool:
    """Whether a duty is inferred, derived or paraphrased, so that there are no words of the vendor to show for it."""
    is_paraphrase = clause.citation.words.startswith("[")  # Packs put one in square brackets.
    return clause.our_reading or is_paraphrase


def duty_status(duty: Duty, state: CaseState) -> DutyStatus:
    """Evaluate a duty. It is in effect if it applies, all `when` conditions are true and no `until` condition is."""
    clause = duty.clause
    # A complete procedure governs a case to its end. Other duties about the component end with its removal, unless that starts them.
    removal_may_end_it = state.removal_stage == "done" and not duty.complete and "removal-done" not in clause.when
    applies = all_of((duty.applies, duty.when_removed)) if removal_may_end_it else duty.applies
    when = [(name, CONDITION_TESTS[name](state)) for name in clause.when]
    until = [(name, CONDITION_TESTS[name](state)) for name in clause.until]
    truth = all_of([applies, *(value for _, value in when), *(negate(value) for _, value in until)])
    ended = next((CASE_CONDITIONS[name] for name, value in until if value is TRUE), "")
    unmet_conditions = tuple((name, value) for name, value in when if value is not TRUE)
    done = (clause.party, clause.act) in state.done
    return DutyStatus(clause, applies, truth, ended, done, unmet_conditions, duty.component, duty.replaced, duty.complete)


def duty_statuses(duties: Iterable[Duty], state: CaseState) -> tuple[DutyStatus, ...]:
    """Evaluate each duty that may apply."""
    duties = tuple(duties)
    # Two clauses may name one act differently, as `refer-to-vendor` and `refer-to-hypervisor-vendor`. Doing it fulfils both.
    done = set(state.done)
    for duty in duties:
        clause = duty.clause
        if (clause.party, clause.act) in state.done:
            done.update((clause.party, alias) for alias in clause.act_aliases)
    state = state._replace(done=frozenset(done))

    statuses = [duty_status(duty, state) for duty in duties if duty.applies is not FALSE]
    # A duty also stops applying when its component is removed.
    return tuple(status for status in statuses if status.applies is not FALSE)


def has_complete_procedure(duties: Iterable[Duty]) -> bool:
    """Whether a document that describes the vendor's whole procedure for the component covers the system."""
    return any(duty.complete and duty.applies is TRUE for duty in duties)


def find_appearance_elsewhere(state: CaseState, duties: Iterable[Duty]) -> str:
    """Return the key of the state which shows that the issue also appears without the component: "reproduction", "without" or ""."""
    # Under a procedure for the component, a fully supported lab is one without it.
    # Logs of earlier versions do not say so: they only have the lab's result.
    if state.reproduction == "reproduced" and has_complete_procedure(duties):
        return "reproduction"
    return "without" if state.test_without == "appears" else ""
