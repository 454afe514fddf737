"""The records that say what to do about an end of support."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from supportable.answer.locations import name_nodes
from supportable.answer.problem import Problem
from supportable.facts.fact import Absence, Value
from supportable.upgrades.parts import Method
from supportable.upgrades.releases import RELEASE_FIELD_OF

NOTICE_DAYS = 365
"""An end within this many days gets a next step, and a release that is worth moving to adds at least as many."""

BY_EFFORT = (Method.ROLLING, Method.IN_PLACE, Method.OFFLINE, Method.UNKNOWN, Method.NEW_CLUSTER)
"""The methods, the easiest first."""


class Leg(NamedTuple):
    """One upgrade on the way to a target. `facts` state the release in `field`, with its updates, that a node has afterwards."""

    name: str
    field: str
    facts: tuple[tuple[str, Value | Absence], ...]
    method: Method


class Target(NamedTuple):
    """A release to move to. `until` is its last day of support, if one is announced."""

    release: str
    until: str | None
    method: Method
    facts: tuple[tuple[str, Value], ...]
    """The values that state it, and the releases in `together_with`."""
    through: tuple[str, ...] = ()
    """The releases that cannot be skipped."""
    together_with: tuple[str, ...] = ()
    """The releases of other products that it needs."""
    further_work: tuple[str, ...] = ()
    """The fixes of the rules that the system would then break, the prerequisites that it does not meet, and any interim migration."""
    is_covered: bool = True
    """False if the move raises a question that no rule answers."""
    fixes_problem: bool = False
    """Whether a rule rejects the present release today, for another reason than its age, and accepts this one."""
    is_way_confirmed: bool = True
    """False for an upgrade in place that no vendor's document allows."""
    reinstalls: bool = False
    """Whether the nodes are installed anew, on the same machines."""
    vendor: str = ""
    """Who makes `release`."""
    purchases: tuple[str, ...] = ()
    """What must be bought for it."""
    legs: tuple[Leg, ...] = ()
    """The upgrades to the releases in `through`, and to its own."""
    also_fixes: tuple[str, ...] = ()
    """The failed rules on the releases that it replaces, such as one that demands their last service pack."""
    needs_newer_hosts: bool = False
    """Whether it was tried on hosts that are already upgraded, and does not fit the present ones."""

    @property
    def fields(self) -> tuple[str, ...]:
        """The fields of `release` and of those in `together_with`. A service pack counts as its release."""
        return tuple(dict.fromkeys(RELEASE_FIELD_OF.get(field, field) for field, _ in self.facts))

    @property
    def main_field(self) -> str:
        """The field of `release`."""
        return self.fields[0]

    @property
    def names(self) -> dict[str, str]:
        """The name of each new release, by its field."""
        return dict(zip(self.fields, (self.release, *self.together_with), strict=True))

    def with_only(self, fields: Collection[str]) -> Target:
        """Return the target with only the releases in some of its `fields`, which include the first."""
        facts = tuple((field, value) for field, value in self.facts if RELEASE_FIELD_OF.get(field, field) in fields)
        _, *others = (name for field, name in self.names.items() if field in fields)
        return self._replace(facts=facts, together_with=tuple(others))

    def lasts(self, day: str) -> bool:
        """Return whether the release is still in support on a day."""
        return self.until is None or self.until >= day


class Extension(NamedTuple):
    """Extended support that is sold `until` a day. A deployment that has it states `value` in `field`."""

    name: str
    until: str
    field: str
    value: str

    @property
    def release_field(self) -> str:
        """The field of the release that it extends."""
        return f"{self.field.rpartition('.')[0]}.release"


class NextStep(NamedTuple):
    """What to do about a release whose support has `ended`, or ends within a year. `day` is the last one, if it is known."""

    product: str
    day: str | None
    ended: bool
    targets: tuple[Target, ...]
    """The release that is easiest to reach, then one that lasts longer."""
    extension: Extension | None = None
    on_hosts: bool = False
    is_cluster: bool = True
    fixed_rules: tuple[str, ...] = ()
    """The failed rules whose fix it is."""
    fix: str = ""
    """What to do, as a sentence, where no other major release is needed."""
    behind: tuple[str, ...] | None = None
    """If the target finishes an upgrade: the nodes that are left, as far as they have names."""
    may_be_replaced: bool = False
    """Whether those nodes could leave the cluster instead. A guest is not replaced to get newer hosts."""
    recommended: Target | None = None
    """One of the `targets`, or else the new cluster that another release needs, and to which this one moves with it."""
    is_time_short: bool = False
    """Whether the end is too near to rehearse and finish the move."""
    application: str = ""
    """The name of the further application that it is for, as in a `Problem`."""

    def is_fix_of(self, problem: Problem) -> bool:
        """Return whether this step fixes a problem."""
        return problem.clause in self.fixed_rules and problem.application == self.application


def describe_finishing(behind: Iterable[str]) -> str:
    """Return the words between "Finish" and the release to move to."""
    return f"the upgrade: move {name_nodes(behind) or 'the remaining nodes'}"
