"""Observations, and the facts that they are merged into.

An observation is one value that one reader found at one location. A fact is `Known`, `Absent` (known not to exist) or `Unknown` (no
evidence, unreadable evidence, or conflicting sources). These three states are never interchangeable.
"""

from enum import Enum
from typing import NamedTuple, TypeGuard


class SourceKind(Enum):
    """The sources whose facts are treated in a special way.

    Each value is the text that such a source shows as its `place`. Stored sources are recognised by it, so it must not change.
    """

    ORDINARY = None
    CLIENT_PROGRAM = "the client"
    """A release that a client program printed. The server may have another."""
    PROGRAM_ON_PATH = "postgres --version"
    """A release that a server's program printed, which does not show that it runs."""
    LABELLED_LINE = "labelled line"
    """A line of free text such as `OS: RHEL 9`."""
    REMARK = "remark"
    """What a line of a deployment file such as `cores: 16` says in passing."""
    UNCLEAR_WORDS = "unclear"
    """The key of a deployment file that lists words which were not fully understood."""
    NODE_LIST = "nodes"
    """The list of nodes in a cluster's status or in a deployment file."""
    DAG_MEMBERS = "Get-DatabaseAvailabilityGroup.Servers"
    """Exchange's own list of a group's members."""
    REDHAT_RELEASE = "redhat-release"
    """The file `/etc/redhat-release`."""
    TRENTO_HOST = "hostname"
    """The name of a machine, as the agent of SUSE's console Trento reports it."""
    TRENTO_PROVIDER = "Provider"
    """The platform, as Trento's agent reports it."""
    TRENTO_SAPTUNE = "result.virtualization"
    """The platform, as saptune reports it."""
    INSTALLED_PROGRAM = "only installed"
    """A program that is installed and does not run, in data stored up to 0.8.0."""
    LISTED_INSTANCE = "one of several instances"
    """An instance that an inventory listed, in data stored up to 0.8.0."""

    # `Enum.__hash__` is implemented in Python, and slow.
    __hash__ = object.__hash__


_KIND_BY_PLACE = {kind.value: kind for kind in SourceKind}


class Source(NamedTuple):
    """The origin of a fact: file (relative to the user's argument), 1-based line, and location in it (`nvpair stonith-enabled`)."""

    file: str
    line: int | None = None
    place: str | None = None

    def __str__(self) -> str:
        where = self.file if self.line is None else f"{self.file}:{self.line}"
        return f"{where} ({self.place})" if self.place else where

    @property
    def kind(self) -> SourceKind:
        """The kind of source. It follows from `place`, so that a stored source, which has only three values, equals the live one."""
        return _KIND_BY_PLACE.get(self.place, SourceKind.ORDINARY)

    def as_json(self) -> dict[str, str | int | None]:
        """Return the source as the object that JSON outputs show."""
        return {"file": self.file, "line": self.line, "place": self.place}


class Absence(Enum):
    """The type of `ABSENT`."""

    ABSENT = "absent"

    # `Enum.__hash__` is implemented in Python, which is too slow for the many dictionary lookups.
    __hash__ = object.__hash__

    def __repr__(self) -> str:
        return "ABSENT"


ABSENT = Absence.ABSENT
"""The observed value of something that is known not to exist."""

QUESTION = "your question"
"""The name of a deployment that was read from a question. A stored one is recognised by it, so it must not change."""
PASTED_TEXT, TYPED_TEXT = "pasted text", "your text"
"""The names that sources have for output and for sentences from a text box."""
USER_INPUT = "(question)"
"""The source file name of facts that the user stated in a question or an answer. The source's `place` holds the user's words."""

INFERRED = Source(USER_INPUT, None, "inferred")
"""The source of a fact that a deployment file only implies. It gives way to any other, and stored facts are recognised by it."""

THIS_MACHINE = ""
"""The `item` of an observation about the machine that a file came from, if the file has no host name."""

Value = str | int | bool
"""Names, text, versions (`15.1.2375.7`) and dates (`2007-11-09`) are all `str`. The field determines how they compare."""


class Observation(NamedTuple):
    """One value of one field, as found by one reader.

    `item` is the name of the node, contract or change that the field belongs to. It is `None` for a deployment-level field and
    `THIS_MACHINE` for an unnamed node. If a name was mapped to a value, `written` is the original text and `named_by` cites the mapping.
    """

    field: str
    value: Value | Absence
    source: Source
    item: str | None = None
    written: str | None = None
    named_by: str | None = None
    from_absence: bool = False
    """Whether the value was inferred from what the evidence does not contain, so that it is invalid for partial text."""
    instance: str = ""
    """The instance of the application that it is about, if the evidence lists instances."""
    seen_on: str = THIS_MACHINE
    """The machine that showed a version of the application, if the evidence names it."""


class UnclearReason(Enum):
    """Why input did not give the value of a fact. The value is stored."""

    PARTLY_READ = "partly-read"
    UNOPENED = "unopened"
    """A file that was not opened may show it."""
    LOST = "lost"
    """Reading the cluster's configuration failed. The system is then never called supported."""
    UNKNOWN_VALUE = "unknown-value"
    NEWER_RELEASE = "newer-release"
    """The value is a release that follows the known ones of its product."""
    UNREAD_LIST = "unread-list"
    """A list of software is in a form that no reader knows. No fact makes up for it."""
    MENTIONED = "mentioned"
    """A cell of an inventory gave no fact, but names a release that may run on the system."""


NOT_UNDERSTOOD = "was not fully understood"
"""The `reason` for words that were read in part."""


class UnclearInput(NamedTuple):
    """Input that mentions a fact without giving its value. A value for any of its `fields`, from another source, resolves it.

    Without `possible_values`, the fields get no default. With them, they keep theirs, and those values are tried.
    """

    fields: tuple[str, ...]
    reason: str
    """A clause for the headline, which puts `typed` before it."""
    source: Source
    possible_values: tuple[tuple[str, Value | Absence], ...] = ()
    """What the input may mean, with the facts that this implies."""
    typed: str = ""
    """What the user wrote or named."""
    remedy: str = ""
    """A sentence on what to do, where that is better than stating the first field."""
    item: str | None = None
    """The one node that it is about, as in an `Observation`."""
    obstacle: UnclearReason = UnclearReason.PARTLY_READ
    service: str = ""
    """The cluster software that it is about. It does not count where another is in use."""
    choices: str = ""
    """The names of the known releases that an unknown value may stand for."""

    @property
    def field(self) -> str:
        """The field to ask for."""
        return self.fields[0]

    @property
    def is_unread_list(self) -> bool:
        return self.obstacle is UnclearReason.UNREAD_LIST

    @property
    def is_newer(self) -> bool:
        return self.obstacle is UnclearReason.NEWER_RELEASE


def is_unknown_value(entry: object) -> TypeGuard[UnclearInput]:
    """Return whether a reader's entry is a value that its field does not list. The fact becomes unknown, with the `reason`."""
    return type(entry) is UnclearInput and entry.obstacle in (UnclearReason.UNKNOWN_VALUE, UnclearReason.NEWER_RELEASE)


class ParsedPhrase(NamedTuple):
    """A phrase that the user typed, with its `meaning` for display and its `values` by full field name.

    Without `values`, the phrase was not recognised, and `meaning` lists its possible meanings, if any. `implied` phrases were not typed
    but inferred from the question. `field` is the field that an unrecognised value was written for; it is empty for any other phrase.
    """

    typed: str
    meaning: str
    values: tuple[tuple[str, Value | Absence], ...]
    source: Source
    implied: bool = False
    field: str = ""
    warning: str = ""
    """Why the facts may not be those of the running system. The headline of the answer repeats it."""
    disputed: str = ""
    """The field on which the phrase contradicts the files. It then has no `values`, and its `warning` names both values."""

    @property
    def is_unread(self) -> bool:
        """Whether the words gave no fact."""
        return not self.values

    @property
    def shown(self) -> str:
        """Unrecognised words as an answer lists them, with their possible meanings."""
        return f"{self.typed} ({self.meaning}?)" if self.meaning else self.typed


class NameList(NamedTuple):
    """A source that lists *all* items of a listing (`nodes`). Conditions on "every node" can be true only with such a list."""

    listing: str
    names: tuple[str, ...]
    source: Source


class CollectedBy(Enum):
    """The tool that collected a machine's files. The value is what its result is called."""

    COLLECT = "bundle"
    SOS = "sos report"
    SUPPORTCONFIG = "supportconfig"
    CRM_REPORT = "crm report"
    INSIGHTS = "Insights archive"
    PVEREPORT = "pvereport"
    LOG = "log"
    TRENTO = "discovery"


class ReportUse(Enum):
    """How much of one machine's report is used, given the other reports. The server stores the value."""

    WHOLE = "whole"
    WITHOUT_SETTINGS = "without-settings"
    """Another node shows the present settings of the cluster, and they differ."""
    PARTLY_REPLACED = "partly-replaced"
    """There is a newer report of its machine, which does not show all that this one does."""
    REPLACED = "replaced"
    OUTSIDE = "outside"
    """Its machine is no member of the cluster."""

    @property
    def is_current(self) -> bool:
        """Whether it is the newest report of a member."""
        return self in (ReportUse.WHOLE, ReportUse.WITHOUT_SETTINGS)


class MembershipSign(Enum):
    """How likely it is, by its report, that a machine is a member of any cluster. The server stores the value."""

    LIKELY = "likely"
    """It has a cluster's configuration, or that may have been lost."""
    POSSIBLE = "possible"
    """It has the software of a member, or its software is not known."""
    NO_SIGN = "no-sign"


class FileProblem(Enum):
    """Why a file of a support archive was not read, or not completely."""

    MISSING = "missing"
    TOO_LARGE = "too large"
    DAMAGED = "damaged"


class FileGap(NamedTuple):
    """An expected file of a support archive that was not read. `file` is its name among the unread files, and `name` a short one."""

    file: str
    name: str
    problem: FileProblem


class ArchiveLoss(NamedTuple):
    """An archive, by name, that was not read to its end. The rest could show anything, so no system is called supported."""

    what: str
    reason: str
    remedy: str


class NodeReport(NamedTuple):
    """A bundle or a support archive: all files in its folder were collected on `machine` (`THIS_MACHINE` if unnamed).

    `file_hashes` holds the relative name and SHA-256 hash of each collected file, and `missing_items` each name with its reason.
    """

    machine: str
    source: Source
    file_hashes: tuple[tuple[str, str], ...] = ()
    missing_items: tuple[tuple[str, str], ...] = ()
    host: str = ""
    """The host name, which can differ from the node name in `machine`."""
    login_items: tuple[str, ...] = ()
    """The relative names of the items that `--login` would have added."""
    kind: CollectedBy = CollectedBy.COLLECT
    date: str = ""
    """The ISO date of collection, if it is known."""
    gaps: tuple[FileGap, ...] = ()
    remedies: tuple[str, ...] = ()
    """Sentences on what to do about the items that the collector failed to get; empty if there are none."""
    losses: tuple[ArchiveLoss, ...] = ()
    time: str = ""
    """The ISO date and time of collection, if they are known, in a `zone` such as `UTC` or `CET`."""
    zone: str = ""
    cluster: str = ""
    """With `node_id` and `addresses`, this tells machines of the same name apart."""
    node_id: int | None = None
    addresses: tuple[str, ...] = ()
    configured_nodes: tuple[tuple[str, int | None, tuple[str, ...]], ...] = ()
    """The name, id and addresses of each node in its configuration."""
    belonging: MembershipSign = MembershipSign.LIKELY
    use: ReportUse = ReportUse.WHOLE
    unclear_inputs: tuple[UnclearInput, ...] = ()
    """The facts that are unknown because the collector failed to get an item."""

    def holds(self, file: str) -> bool:
        """Return whether a file is part of it. The `folder` of a report in one file is that file."""
        return not self.folder or f"{file}/".startswith(f"{self.folder}/")

    @property
    def folder(self) -> str:
        return self.source.file.rpartition("/")[0]


def equal_by_type[Kind: type](kind: Kind) -> Kind:
    """Make a named tuple compare equal only to instances of the same class, like a dataclass.

    Named tuples are used because defining a frozen dataclass adds 0.4 ms to every startup, ten times as much as a named tuple.
    """

    def equals(self: tuple[object, ...], other: object) -> bool:
        return type(self) is type(other) and tuple.__eq__(self, other)

    def differs(self: tuple[object, ...], other: object) -> bool:
        return not equals(self, other)

    # The hash stays that of the tuple, which is computed for a whole tree without a call of Python.
    for name, method in (("__eq__", equals), ("__ne__", differs)):
        setattr(kind, name, method)
    return kind


@equal_by_type
class Known(NamedTuple):
    """A value from the evidence, with all sources that agree on it."""

    value: Value
    sources: tuple[Source, ...] = ()


@equal_by_type
class Absent(NamedTuple):
    """The evidence shows that the item does not exist."""

    sources: tuple[Source, ...] = ()


DISAGREE = "sources disagree"
"""The prefix of the reason when sources conflict. Stored deployments rely on it."""


@equal_by_type
class Unknown(NamedTuple):
    """There is no evidence, it is unreadable, or the `sources` disagree; `reason` says which."""

    reason: str
    sources: tuple[Source, ...] = ()

    @property
    def disputed(self) -> bool:
        """Whether two sources disagree."""
        return self.reason.startswith(DISAGREE)


Fact = Known | Absent | Unknown

NO_EVIDENCE = Unknown("no evidence was read about it")


def fact_for(value: Value | Absence, *sources: Source) -> Known | Absent:
    """Return the fact that a field has this value, or none."""
    return Absent(sources) if value is ABSENT else Known(value, sources)


def spell_value(value: Value | Absence) -> str:
    """Return a value as packs and deployment files write it.

    >>> [spell_value(value) for value in (ABSENT, True, 3, "NTFS")]
    ['none', 'true', '3', 'NTFS']
    """
    if value is ABSENT:
        return "none"
    return str(value).lower() if isinstance(value, bool) else str(value)


class FactUsed(NamedTuple):
    """A fact that an evaluation used: its field (or listing name), its item, and the fact itself."""

    field: str
    item: str | None
    fact: Fact

    def __hash__(self) -> int:
        # The field and item identify the fact. Hashing the fact and its sources would be much slower.
        return hash((self.field, self.item))


SPARE_COPY = "set aside, because the live file is beside it"
"""The `UnreadFile.reason` of a backup or an example. Stored readings are recognised by it."""


class UnreadFile(NamedTuple):
    """A file that was not read, or not completely, with a one-sentence reason."""

    file: str
    reason: str
