"""The data classes of a change and of its comparison."""

from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.problem import Problem
from supportable.facts.fact import Absence, Value
from supportable.facts.named_components import ResolvedComponent
from supportable.policy.tables.procedures import ProcedureSource
from supportable.upgrades.checklist import UpgradeOutline
from supportable.upgrades.parts import Prerequisite

Facts = Mapping[str, Value | Absence]


class Change(NamedTuple):
    """What the `words` ask for: new values by field, and a component to add. A field of a list is set on each of its items."""

    words: str
    facts: Facts
    component: ResolvedComponent | None = None
    meaning: str = ""
    """How the words were understood, where they leave a choice."""
    dropped: tuple[str, ...] = ()
    """The fields that become unknown, because their values work only on the old platform."""
    must_be_in_place: bool = False
    """Whether the words rule out any other way."""
    program: str = ""
    """The name of the new release, if it is one of a program. `facts` are then only those of the machines."""


class Effect(StrEnum):
    """What a change does to the support of a system."""

    BETTER = "better"
    SAME = "same"
    WORSE = "worse"
    UNKNOWN = "unknown"


class Permission(StrEnum):
    """What the vendors say about a way of making a change."""

    ALLOWED = "allowed"
    FORBIDDEN = "forbidden"
    DOUBTFUL = "doubtful"
    """No rule forbids it, but something speaks against it."""
    UNKNOWN = "unknown"


class Reason(NamedTuple):
    """A sentence with its source. `clause` is empty for a procedure, and all but `text` are empty for our own remark."""

    text: str
    document: str = ""
    address: str = ""
    clause: str = ""
    fix: str | None = None


def cite_as_reason(text: str, source: ProcedureSource) -> Reason:
    """Return a sentence of a procedure as a reason."""
    return Reason(text, source.name, source.address)


class Ruling(NamedTuple):
    """A permission and its reasons."""

    permission: Permission
    reasons: tuple[Reason, ...] = ()
    limit: str = ""
    """What follows "Supported, but" in a headline, if there is more to say than the permission."""
    missing: tuple[str, ...] = ()
    """The unknown fields that leave it open; none if it has another reason too."""
    has_other_way: bool = False
    """Whether the `limit` of a forbidden way names one that leads to the same result."""
    is_second_hand: bool = False
    """Whether the way to another operating system is known only from a secondary source. A script must not rely on it."""

    @property
    def objects(self) -> bool:
        """Whether something speaks against this way."""
        return self.permission in (Permission.FORBIDDEN, Permission.DOUBTFUL)


def strictest(rulings: Sequence[Ruling]) -> Ruling | None:
    """Return the strictest permission with all its reasons; `None` if there are no rulings."""
    for permission in (Permission.FORBIDDEN, Permission.DOUBTFUL, Permission.UNKNOWN, Permission.ALLOWED):
        if matching := [ruling for ruling in rulings if ruling.permission is permission]:
            reasons = dict.fromkeys(reason for ruling in matching for reason in ruling.reasons)
            missing = matching[0].missing if all(ruling.missing for ruling in matching) else ()
            has_other_way = all(ruling.has_other_way for ruling in matching)
            is_second_hand = any(ruling.is_second_hand for ruling in matching)
            return Ruling(permission, tuple(reasons), matching[0].limit, missing, has_other_way, is_second_hand)
    return None


class Replacement(NamedTuple):
    """The name of a value that works only on the old platform, and the names of those that can take its place."""

    field: str
    old: str
    options: tuple[str, ...]


class Shift(StrEnum):
    """How the first end of support moves, as far as that is known."""

    LATER = "later"
    EARLIER = "earlier"
    NONE = "none"


class FirstEnd(NamedTuple):
    """The first end of support after a change."""

    day: str | None = None
    shift: Shift = Shift.NONE
    unknown: tuple[str, ...] = ()
    """The new products whose support may end before that day."""
    extended: Answer | None = None
    """The answer once extended support that was bought ahead has begun."""


class ChangeResult(NamedTuple):
    """How the changed system compares with the present one, whatever the way there."""

    effect: Effect
    new_problems: tuple[Problem, ...]
    fixed: tuple[Problem, ...]
    end: FirstEnd
    has_only_old_gaps: bool
    """Whether it would be supported but for gaps in the rules that the change cannot affect."""


class Comparison(NamedTuple):
    """The answers before and after some changes, and their difference.

    `in_place` is `None` if no release or edition is replaced, and `mixed` also if no nodes differ meanwhile. `also_needed` are the further
    changes without which the new problems remain.
    """

    changes: tuple[Change, ...]
    effect: Effect
    before: Answer
    after: Answer
    result: ChangeResult
    in_place: Ruling | None
    mixed: Ruling | None
    also_needed: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()
    """The names of the releases that the system has now, and loses."""
    prerequisites: tuple[Prerequisite, ...] = ()
    replacements: tuple[Replacement, ...] = ()
    in_place_by_target: tuple[tuple[str, Ruling], ...] = ()
    """The name of each new release, with the ruling on reaching it. `in_place` is the strictest of them."""
    outlines: tuple[tuple[str, UpgradeOutline], ...] = ()
    """The name of each new release, with the instructions for reaching it."""
    procedures: tuple[Reason, ...] = ()
    """Each procedure of the `outlines` as one text, as a ruling cites it."""

    @property
    def new_problems(self) -> tuple[Problem, ...]:
        return self.result.new_problems

    @property
    def fixed(self) -> tuple[Problem, ...]:
        return self.result.fixed

    @property
    def objections(self) -> tuple[str, ...]:
        """The new problems, and what speaks against the change in place."""
        in_place = self.in_place
        against = in_place.reasons if in_place and in_place.objects else ()
        return tuple(dict.fromkeys([*(problem.text for problem in self.new_problems), *(reason.text for reason in against)]))

    def __repr__(self) -> str:
        return f"<Comparison {self.effect}: from {self.before.status} to {self.after.status}>"
