"""The record of all that was decided about a system. `put_into_words` makes the `Answer` that people read from it.

It has no headline and no note. Only the items of its lists, such as a problem or a question, bring their own text.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

from supportable.answer import parts
from supportable.answer.answer import PolicyDataAge, TypedWords
from supportable.answer.caveats import Caveats, End, LoneMachine
from supportable.answer.groups import Group, group_for, is_soon
from supportable.answer.next_step import NextStep
from supportable.answer.partial_result import PartialResult
from supportable.answer.problem import Problem, depends_on_purchase, needs_action
from supportable.answer.stack_row import StackRow
from supportable.answer.status import ONE_SYSTEM, OPEN, SUPPORTED, Status, Subject
from supportable.facts.deployment import Item
from supportable.facts.fact import ArchiveLoss, UnclearInput
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.facts.terms import Cover, Term
from supportable.names.newer import NewerRelease
from supportable.policy.tables.choices import Choice

if TYPE_CHECKING:
    from supportable.answer.headline_subjects import LifeCycle, NodeLimit, Pairings, WorstSystems


class Details(NamedTuple):
    """What only the answer for a single system shows. Most fields are copied to the `Answer`, which explains them."""

    third_party: tuple[parts.ComponentNote, ...] = ()
    advice: tuple[parts.Passage, ...] = ()
    not_judged: tuple[str, ...] = ()
    pitfalls: Mapping[str, Choice | None] = {}
    """For each common mistake: the text that assumes it was not made, and the choice that says it was."""
    contradictions: tuple[parts.Precedence, ...] = ()
    inconclusive_clauses: tuple[parts.Passage, ...] = ()
    looked_for: tuple[str, ...] = ()
    found: str = ""
    update_level: parts.UpdateLevel | None = None
    from_evidence: bool = False
    if_cluster_software: parts.ComponentNote | None = None
    """The note on what applies if an unrecognised name is the cluster software."""
    unjudged_values: Mapping[str, str] = {}
    """The values of `not_judged`, by their names."""
    installed: parts.InstalledPrograms = parts.InstalledPrograms()


class Guess(NamedTuple):
    """A question that asks to confirm what the evidence only suggests, and the decision if it is confirmed."""

    question: parts.OpenQuestion
    then: Decision
    system: str = ""
    """The name of the operating system, if that is what was guessed."""


class Comparison(NamedTuple):
    """Systems whose decisions differ, by name. If the names are releases that were tried, `field` holds them."""

    candidates: tuple[tuple[str, Decision], ...]
    field: str = ""


type HeadlineSubject = LifeCycle | NodeLimit | Pairings | Comparison | WorstSystems


class Decision(NamedTuple):
    """The status of a system on the day `as_of`, with its reasons."""

    status: Status
    as_of: str
    involved: tuple[str, ...] = ()
    supporting: tuple[str, ...] = ()
    """Of a supported system, the issuers whose rules make a row supported."""
    stack: tuple[StackRow, ...] = ()
    problems: tuple[Problem, ...] = ()
    """Those that decide the status come first. They are sorted again for display."""
    forbidden_elsewhere: tuple[tuple[Problem, ...], ...] = ()
    passed_checks: tuple[parts.PassedCheck, ...] = ()
    ends: tuple[End, ...] = ()
    """The ends that lie ahead, the earliest first."""
    waiver_ends: tuple[End, ...] = ()
    expiry: End | None = None
    """The end after which the status gets worse."""
    next_steps: tuple[NextStep, ...] = ()
    apart_from_end: PartialResult | None = None
    """Where a life cycle has ended, what the other rules say."""
    apart_from_limits: Decision | None = None
    """Where support is limited, the decision without the findings that limit it."""
    assumed: tuple[parts.Assumption, ...] = ()
    questions: tuple[parts.OpenQuestion, ...] = ()
    guesses: tuple[Guess, ...] = ()
    gaps: tuple[str, ...] = ()
    """The points on which a rule is required, but none applies."""
    unchecked: tuple[StackRow, ...] = ()
    """The application, cluster software or operating systems that no rule covers."""
    newer: tuple[NewerRelease, ...] = ()
    missing_evidence: tuple[ArchiveLoss, ...] = ()
    """The evidence that could not be read. Without it, the system is not called supported."""
    doubts: tuple[UnclearInput, ...] = ()
    """The unclear input that could make the status worse."""
    machine: LoneMachine | None = None
    """Set for a machine in support that is not known to be in a cluster."""
    no_cluster_found: bool = False
    caveats: Caveats = Caveats()
    evidence: parts.EvidenceNotes = parts.EvidenceNotes()
    typed_words: TypedWords = TypedWords()
    policy_data: PolicyDataAge = PolicyDataAge()
    details: Details = Details()
    covers: Mapping[Term, Cover] = {}
    """What each paid term covers, by its outline."""
    bought_ends: Mapping[End, End] = {}
    """Each end that rests on a purchase, also of a system that needs action: as the rules give it, and with its contract's day."""
    unapplied_terms: tuple[parts.UnappliedTerm, ...] = ()
    nodes: tuple[Item, ...] = ()
    """The nodes, if a term is for only one of them."""

    about: Subject = ONE_SYSTEM
    headline_subject: HeadlineSubject | None = None
    """What the headline is about, where that is not simply the status of one system."""
    asked_advice: parts.Passage | None = None
    """An unmet recommendation on what a question is about."""
    asks_about_condition: bool = False
    """Whether the first of the assumed requirements is what a question is about."""
    waiting_rule: str = ""
    """The vendor's rule that waits for the reply to the first question."""
    present_group: Group = Group.FINE
    """The group of what runs today, if the decision is on the system after a pending move."""
    leading_problems: tuple[str, ...] = ()
    """If it combines several systems: the texts of the problems that are true of those which the headline speaks of."""
    is_otherwise_supported: bool = False
    """Whether it would be supported, and certain to get fixes, if the user accepted its software without dates."""

    def problems_of(self, application: str) -> tuple[Problem, ...]:
        """Return the problems of the further application with this name, or without a name all others."""
        return tuple(problem for problem in self.problems if problem.application == application)

    @property
    def depends_on_purchase(self) -> bool:
        return depends_on_purchase(self.status, self.problems)

    @property
    def needs_action(self) -> bool:
        return needs_action(self.status, self.problems)

    @property
    def shows_pitfalls(self) -> bool:
        """Whether the system is supported, or would be without its unrecognised words."""
        waits_for_words = self.status == OPEN and bool(self.typed_words.not_understood) and not self.problems
        return self.status == SUPPORTED or waits_for_words

    @property
    def until(self) -> str | None:
        """The last day on which the status holds."""
        return self.expiry.day if self.expiry else None

    @property
    def group(self) -> Group:
        """How urgent it is."""
        relevant_ends = [self.expiry, *(end for end in self.ends if end.ends_support)]
        ends_soon = any(is_soon(end.day, self.as_of, end.soon_days) for end in relevant_ends if end)
        own_group = group_for(needs_action=self.needs_action, ends_soon=ends_soon, is_confirmed=self.is_confirmed)
        return next(group for group in Group if group in (own_group, self.present_group))

    @property
    def is_confirmed(self) -> bool:
        """Whether the system is known to be in support, with nothing that casts doubt on that."""
        if self._has_reservation:
            return False
        if self.status == SUPPORTED:
            return not self._has_alarm
        if self.status != OPEN or self.machine is None:
            return False
        return not self.machine.unknown and not self.typed_words.not_understood

    @property
    def is_unknown_only_for_software(self) -> bool:
        """Whether it is Unknown, and would be Fine if the user accepted its software without dates."""
        if self.group is not Group.UNKNOWN or not self.typed_words.undated_software:
            return False
        if self.typed_words.other_unread or self._has_reservation:
            return False
        if self.status == OPEN and self.machine is not None:
            return set(self.machine.unknown) <= {WORKLOAD_PRODUCT}
        return self.is_otherwise_supported and not self._has_alarm

    @property
    def _has_reservation(self) -> bool:
        is_release_assumed = any(entry.is_release_choice for entry in self.assumed)
        return bool(self.typed_words.quoted) or is_release_assumed or self.caveats.may_lack_fixes

    @property
    def _has_alarm(self) -> bool:
        return bool(self.forbidden_elsewhere) or self.caveats.has_serious_fault
