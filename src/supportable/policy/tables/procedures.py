"""The tables of the vocabularies that say how vendors want a change carried out, and through which releases."""

from collections.abc import Iterable, Mapping
from enum import StrEnum
from typing import NamedTuple

from supportable.errors import Place
from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Condition, Is
from supportable.facts.fact import Absence, Value
from supportable.facts.scopes import fits
from supportable.facts.vocabulary import ranked_table, table
from supportable.policy.engine.fixes import Impact
from supportable.policy.tables.release_dates import dated_releases


class ProcedureSource(NamedTuple):
    """The document behind an entry, with its revision. `vendor` is false for a secondary source and for our own advice."""

    name: str
    address: str = ""
    vendor: bool = True


class WorkPhase(StrEnum):
    """Where an instruction stands, in the order of the work."""

    WARNING = "warning"
    DATA_LOSS = "data_loss"
    """A warning about the move to new machines."""
    BEFORE = "before"
    DO = "do"
    WAIT = "wait"
    """What to wait for before the next node. It stands where it is written: among a procedure's `DO`, or among a note's `THEN`."""
    THEN = "then"
    """Work that follows the `DO` of the procedure and of all its notes."""
    DATA = "data"
    CLIENTS = "clients"
    AFTER = "after"
    RETIRE = "retire"
    """What becomes of the old nodes."""


PARTS_OF_A_MOVE = (WorkPhase.DATA, WorkPhase.CLIENTS, WorkPhase.RETIRE)
"""What every move to new machines must say."""


class Instruction(NamedTuple):
    """One line of a procedure or a note. `part` is `None` for a text that does not say where it belongs."""

    says: str
    part: WorkPhase | None = None
    when: tuple[Condition, ...] = ()
    """It is left out if the first of these that the facts decide is false."""
    if_unknown: str = ""
    """The words that it begins with if the facts decide none of `when`."""
    if_resumed: str = ""
    """The words that it begins with if some nodes have the new release already."""

    def on_condition(self, *conditions: str) -> str:
        """Return the sentence after the words of some conditions.

        >>> Instruction("Set `noout`.").on_condition("With Ceph"), Instruction("XFS fails.").on_condition("On disks", "")
        ('With Ceph, set `noout`.', 'On disks, XFS fails.')
        """
        sentence = self.says
        for condition in filter(None, reversed(conditions)):
            is_abbreviation = sentence[1:2].isupper()
            sentence = f"{condition}, {sentence if is_abbreviation else sentence[0].lower() + sentence[1:]}"
        return sentence


def join_instructions(steps: Iterable[Instruction]) -> str:
    """Return instructions as one text, each with the condition that is still open."""
    return " ".join(step.on_condition(step.if_unknown) for step in steps)


class Procedure(NamedTuple):
    """How to change `field` where `before` and `after` hold, with the source. `how` is the text of all `steps`.

    `title` may contain `{value}` and `{nodes}`. `beside`: it is done on a new cluster; if one is built anyway, only such procedures
    apply. `not_in_place`: the source rules out any other way. `next_only`: it leads only to the next release. It takes `times` the cost
    model's `work`, or the field's own work. `order` is shown instead of a computed rollout. `rolling` says whether the cluster keeps
    running, and is `None` if the source does not say.
    """

    field: str
    before: Condition
    after: Condition
    how: str
    source: ProcedureSource
    title: str
    beside: bool
    next_only: bool
    work: str
    times: int
    order: str
    rank: int
    not_in_place: bool = False
    rolling: bool | None = None
    impact: Impact | None = None
    """What it does to the cluster, besides what follows from `rolling` and `beside`."""
    may_skip: bool = False
    """Whether the source allows skipping every release that no upgrade path leads through."""
    reinstalls: bool = False
    """Whether each node is installed anew, on the same machine."""
    steps: tuple[Instruction, ...] = ()
    """In the order of the work."""
    place: Place | None = None


class UpgradePath(NamedTuple):
    """A change of `field` that cannot be made directly where `before` and `after` hold.

    It goes `via` these facts, of which the first is a step and the others come with it; without them, through the next long-term
    release. `beside`: this also holds where a new cluster is built.
    """

    field: str
    before: Condition
    after: Condition
    via: Mapping[str, Value | Absence]
    beside: bool
    why: str
    source: ProcedureSource
    rank: int
    short_term: bool = False
    """Whether it leads through short-term releases. It then applies only from one of them, or on the last stretch to one."""


class NoteKind(StrEnum):
    """What a note on a procedure is about."""

    PREREQUISITE = "prerequisite"
    WARNING = "warning"
    """An outage, a loss of data, work that cannot be undone, or a purchase."""
    WAY_BACK = "way-back"
    """Whether the change can be undone, and until when."""


class ProcedureNote(NamedTuple):
    """A note on any procedure for `field`: on those for a new cluster with `beside`, otherwise on those in place.

    `most_nodes` limits it to small clusters; 0 is no limit. `requires` is what it asks of each node, as far as facts can show that.
    `says` is the text of all `steps`.
    """

    field: str
    before: Condition
    after: Condition
    beside: bool
    most_nodes: int
    says: str
    source: ProcedureSource
    requires: Condition | None = None
    kind: NoteKind = NoteKind.PREREQUISITE
    steps: tuple[Instruction, ...] = ()
    purchase: str = ""
    """What must be bought for the new release, such as "a subscription"."""


class NumberedRelease(NamedTuple):
    """A numbered release: its value, name and release date (empty if unknown)."""

    value: Value
    name: str
    out: str
    ships_with: str = ""
    """The operating system that it is a part of, and whose end dates it has."""


class NumberedReleases(NamedTuple):
    """The releases, oldest first, that `field` can have where `when` holds. `name` has `{release}`.

    `hosts`: they run on the hosts of the nodes. `work` is the kind of work for a field that the model of changes does not have.
    """

    field: str
    when: Condition
    name: str
    releases: tuple[NumberedRelease, ...]
    hosts: bool
    work: str


class NodeSetting(NamedTuple):
    """A node setting that differs from a new operating system's default, and is made during setup."""

    after: Condition
    field: str
    value: bool
    how: str
    source: ProcedureSource


def procedures() -> tuple[Procedure, ...]:
    """Return the procedures; the first that fits a change counts."""
    return ranked_table("procedures")


def upgrade_paths() -> tuple[UpgradePath, ...]:
    """Return the changes that cannot be made directly; the first that fits counts."""
    return ranked_table("upgrade_paths")


@per_catalogue
def procedure_notes() -> tuple[ProcedureNote, ...]:
    """Return the notes on procedures."""
    return table("procedure_notes")


@per_catalogue
def numbered_releases(field: str) -> tuple[NumberedReleases, ...]:
    """Return the releases of each product that has its version in a field."""
    return tuple(entry for entry in all_numbered_releases() if entry.field == field)


@per_catalogue
def all_numbered_releases() -> tuple[NumberedReleases, ...]:
    """Return the numbered releases of all fields."""
    return tuple(map(_with_later_updates, table("numbered_releases")))


@per_catalogue
def host_fields() -> frozenset[str]:
    """Return the fields that hold the release of the nodes' hosts."""
    return frozenset(entry.field for entry in all_numbered_releases() if entry.hosts)


def _with_later_updates(entry: NumberedReleases) -> NumberedReleases:
    """Continue a list of the updates of a release with those that have an entry in its life cycle."""
    newest = entry.releases[-1].value if entry.releases else None
    if not isinstance(newest, int):
        return entry
    later = set()
    for dated in dated_releases():
        for cell in dated.narrowed_by:
            number = cell.values[0] if isinstance(cell, Is) and cell.field == entry.field else None
            if isinstance(number, int) and number > newest and dated.out and fits(entry.when, {dated.field: dated.value}):
                later.add(NumberedRelease(number, entry.name.replace("{release}", str(number)), dated.out))
    return entry._replace(releases=(*entry.releases, *sorted(later)))


@per_catalogue
def new_system_settings() -> tuple[NodeSetting, ...]:
    """Return the settings that go with a change of the operating system."""
    return table("new_system_settings")
