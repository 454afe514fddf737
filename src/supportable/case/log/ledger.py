"""The `Ledger`, which sums up the log of a support case, and the records in it. `state.ledger_of` builds it.

The log says "event 4: a restart did not help". The ledger then has `efforts == {4: "not-resolved"}` and `last_set_by["efforts"] == 4`.
A party is the customer, the provider (the vendor whose support handles the case), or the vendor of a third-party component.
A trial is one try to reproduce the issue. The `number` of a record is that of its event, except in `VendorReply`.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from supportable.case.duties.rules import CaseState
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.trials.goal import TrialThresholds

UNDECIDED_LEVEL = "undecided"


class Environment(NamedTuple):
    """A system in which someone tries to reproduce the issue, with the result of checking it against the case's policy.

    Its `role` is `subject` (the system with the issue), `reference` (a lab that is meant to be fully supported) or `other`.
    `level` is its support level, such as `full`, or "" if that is undecided or no document covers it.
    `missing` lists the unknown facts, and `vouched` says whether a person confirms them. `absent_components` has the ids of the case's
    third-party products that it lacks.
    """

    name: str
    role: str
    deployment: str
    digest: str
    level: str
    supposed: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()
    vouched: bool = False
    absent_components: tuple[str, ...] = ()
    apart_from_end: str = ""
    """Its level apart from the end of support, if the system with the issue is past its end too."""
    lacks: Sequence[tuple[str, str, bool]] = ()
    """The policy's requirements for a lab that are not shown to be met: a component's id, the text, and whether it is only unstated."""

    def to_json(self) -> dict[str, Any]:
        return {("without" if field == "absent_components" else field): value for field, value in self._asdict().items()}

    @classmethod
    def from_json(cls, stored: Mapping[str, Any]) -> Environment:
        """Read what `to_json` wrote. Logs of earlier versions lack the keys of the fields that have a default."""
        blank = cls(name="", role="", deployment="", digest="", level="")
        return cls(*(stored.get(key, default) for key, default in blank.to_json().items()))

    def list_lacking(self, *, unstated: bool) -> list[str]:
        """Return the requirements for a lab on which its description is silent (`unstated`), or else those that it fails."""
        return list(dict.fromkeys(words for _, words, is_unstated in self.lacks if is_unstated == unstated))

    @property
    def is_reference(self) -> bool:
        """Whether trials here count as trials in a fully supported environment."""
        if self.role != "reference":
            return False
        if "full" in (self.level, self.apart_from_end) and not self.lacks:
            return True
        # A person can vouch for what is unstated, but not for what the lab is known to lack.
        return self.vouched and not self.list_lacking(unstated=False)

    @property
    def level_in_words(self) -> str:
        """The level that decides whether it is a reference."""
        if self.apart_from_end:
            return f"{self.apart_from_end} apart from the end of support"
        return self.level or UNDECIDED_LEVEL


class TrialBatch(NamedTuple):
    """The trials of one event."""

    number: int
    when: str
    environment: str
    outcome: str
    trials: int
    by: str
    evidence: tuple[tuple[str, str], ...]
    components: tuple[tuple[str, str], ...]
    reason: str


class Deadline(NamedTuple):
    """An agreed date by which a party must take an action."""

    number: int
    party: str
    act: str
    until: str


class PartyRequest(NamedTuple):
    """A request to a party, with its due date ("" for none) and the event that fulfilled it (0 while it is open)."""

    number: int
    party: str
    text: str
    until: str
    when: str
    by: str
    met: int = 0

    @property
    def words(self) -> str:
        """What is to be done, as an infinitive."""
        return f"send {self.text.removeprefix('send ')}"


class VendorReply(NamedTuple):
    """Another vendor's latest reply, with its ticket number, its engineer and the date of the next update."""

    event: int
    when: str
    party: str
    answer: str
    number: str
    engineer: str
    until: str


class CaseDetails(NamedTuple):
    """The owner, priority and ticket number of a case."""

    owner: str = ""
    priority: str = "normal"
    ticket: str = ""

    def to_json(self) -> dict[str, str]:
        return {"owner": self.owner, "priority": self.priority, "ticket": self.ticket}


class Ledger(NamedTuple):
    """What the log says about one third-party component, such as the cluster service or a backup agent."""

    state: CaseState
    """The findings and actions on which the rules of the policy depend."""
    last_set_by: Mapping[str, int]
    """For each field of `state`, by its key in `STATE_KEYS`, the number of the event that last set it."""
    goal: TrialThresholds
    """The statistical goal of the trials: how rare an issue they must detect."""
    efforts: Mapping[int, str]
    """The outcome of each troubleshooting step, by the number of the event that first named it."""
    environments: Mapping[str, Environment]
    attempts: tuple[TrialBatch, ...]
    deadlines: tuple[Deadline, ...]
    first_done: Mapping[tuple[str, str], str]
    """For a party and an action, when the party first took it."""
    requests: tuple[PartyRequest, ...] = ()
    vendor_reply: VendorReply | None = None
    about: CaseDetails = CaseDetails()
    last_progress: str = ""
    """The time of the last progress. A note or a new owner is no progress."""
    pending: tuple[str, ...] = ()
    """The names of the efforts that have no outcome yet."""
    came_back: bool = False
    """Whether the case is back with the provider, for example because it was reopened, or the other vendor declined it."""
    component: Component = CLUSTER_SERVICE
    has_goal: bool = False
    """Whether a user set the `goal`. The default goal is used for statistics only, and does not change the state."""
    awaits_return: bool = False
    """Whether the component's vendor declined the customer's case, and the provider has done nothing since."""

    def is_later(self, field: str, *, than: str) -> bool:
        return self.last_set_by.get(field, 0) > self.last_set_by.get(than, 0)
