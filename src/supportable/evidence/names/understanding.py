"""A text as somebody typed it -> every field that it names, what it leaves open, and what was not understood.

In: a text, the field it was written for, and facts known beside it. Out: `Understood`, with the places of all words. What one would get
wrong: nothing is guessed. `2016 or later` names no release, two releases are a question, and a word that no table knows is left as it is.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from supportable.evidence.names.atoms import Atom, atoms, joined
from supportable.evidence.names.index import Index, Sense, index
from supportable.evidence.names.own_words import own_value
from supportable.evidence.names.pieces import ATTACHED, Cutter, Meaning, Piece
from supportable.facts.fact import Value, _Absent
from supportable.facts.fields import FIELDS
from supportable.facts.tuples import NamedTuple

_WITHOUT_ENTERPRISE = "windows-server-2012"
_ROLES_OF_WINDOWS = ("file-server", "hyper-v", "print-server", "dhcp-server")
"""An edition or a processor behind one of these is that of the system."""
_FIRST_LOOK = "first"
_WITH_PACKS = ("2000", "2003", "2007", "2010")


class Said(NamedTuple):
    """What one part of a text says: its place, the fields that it names, and those that follow from the names."""

    start: int
    end: int
    fields: Mapping[str, Value | _Absent]
    implied: Mapping[str, Value | _Absent] = {}


class Question(NamedTuple):
    """A part of a text that may mean several things."""

    start: int
    end: int
    meanings: tuple[Mapping[str, Value | _Absent], ...]


class Understood(NamedTuple):
    """What a text says, what it asks back, and the places of what was not understood; `mended` are typing mistakes and what was read."""

    text: str
    said: tuple[Said, ...] = ()
    questions: tuple[Question, ...] = ()
    left: tuple[tuple[int, int], ...] = ()
    mended: tuple[tuple[str, str], ...] = ()

    @property
    def fields(self) -> dict[str, Value | _Absent]:
        """Every field that the text names; what follows from a name gives way to what another name says."""
        found: dict[str, Value | _Absent] = {}
        for one in self.said:
            found.update(one.fields)
        for one in self.said:
            for field, value in one.implied.items():
                found.setdefault(field, value)
        return found

    @property
    def not_understood(self) -> tuple[str, ...]:
        """The words that were not understood."""
        return tuple(self.text[start:end] for start, end in self.left)


def read_text(text: str, field: str | None, known: Mapping[str, Value | _Absent], *, typos: bool = True, prose: str = "") -> Understood:
    """Return what a text says; see `understand`. Without `typos` no mistyped name is tried, which halves the time for prose."""
    names = index()
    base = names.same.get(field, field) if field else None
    if field and base and joined(text) not in {one for sense in _series_of(names, field, known) for one in names.releases[sense]}:
        own = own_value(text, FIELDS[field], names)
        if own is not None:
            said = Said(start=0, end=len(text), fields={field: own[0]}, implied=own[1] if field == base else {})
            return Understood(text, (said,))
    found = atoms(text)
    made = _read(text, found, names, base, known, prose)
    if made.left and typos:
        from supportable.evidence.names.mistakes import mended

        for words, corrected in mended(found, made.left, names):
            again = _read(text, corrected, names, base, known, prose)
            if len(again.left) < len(made.left) and (again.fields or again.questions):
                made = again._replace(mended=words)
                break
    if field and base and field != base:
        return _moved(made, base, field)
    return made


def mentions_in(text: str, *, final: bool = False) -> Understood:
    """Return each name in a sentence by itself, even where two contradict each other.

    Only the `final` reading tries mistyped names, and leaves out a name that words such as `older than` leave open.
    """
    return read_text(text, None, {}, typos=final, prose="final" if final else _FIRST_LOOK)


def _moved(made: Understood, base: str, field: str) -> Understood:
    """Return the same said of another field that has the same names; what else the text says is of another machine."""
    said = tuple(one._replace(fields={field: one.fields[base]}, implied={}) for one in made.said if base in one.fields)
    questions = tuple(one._replace(meanings=tuple({field: each[base]} for each in one.meanings if base in each)) for one in made.questions)
    return made._replace(said=said, questions=tuple(one for one in questions if one.meanings))


def _read(
    text: str, found: Sequence[Atom], names: Index, field: str | None, known: Mapping[str, Value | _Absent], prose: str
) -> Understood:
    pieces = Cutter(found, names, field, _series_of(names, field, known), prose=bool(prose)).pieces()
    pieces = pieces if prose == _FIRST_LOOK else _without_open(pieces)
    said: list[Said] = []
    questions: list[Question] = []
    left: list[tuple[int, int]] = []
    subjects = _subjects(pieces, field)
    for number, piece in enumerate(pieces):
        start, end = found[piece.first].start, found[piece.last - 1].end
        meanings = _meanings(piece, subjects[number], names, said, found)
        if piece.kind in ("unknown", "elsewhere", "open") or (piece.kind in ("linux", "build") and not meanings):
            left.append((start, end))
        elif len(meanings) == 1:
            said.append(Said(start=start, end=end, fields=meanings[0].fields, implied=meanings[0].implied))
        elif meanings:
            questions.append(Question(start, end, tuple(one.fields for one in meanings)))
    said, doubts = (said, ()) if prose else _agreeing(said)
    return Understood(text=text, said=tuple(said), questions=tuple(questions) + doubts, left=_runs(text, left))


def _series_of(names: Index, field: str | None, known: Mapping[str, Value | _Absent]) -> tuple[Sense, ...]:
    """The series that a bare release belongs to: that of the product which is known beside it."""
    if field != "workload.release":
        return ()
    return tuple(sense for sense in names.releases if any(known.get(name) == value for name, value in names.also.get(sense, ())))


def _without_open(pieces: list[Piece]) -> list[Piece]:
    """Take back what words such as `or later` leave open; what they speak of is not understood."""
    found: list[Piece] = []
    opened = False
    for piece in pieces:
        if piece.kind == "after":
            last = next((one for one in reversed(found) if one.kind in ("release", "numbered")), None)
            while last is not None and found and found[-1].kind in ("release", "numbered", "silent"):
                before = found.pop()
                if before.kind == last.kind and before.about == last.about:
                    found.append(before._replace(kind="open"))
                    if before.kind == "release" or len(found) < 2 or found[-2].about != last.about:
                        break
                    found.pop()
            found.append(piece._replace(kind="silent"))
        elif piece.kind == "before":
            opened = True
            found.append(piece._replace(kind="open"))
        else:
            found.append(piece._replace(kind="open") if opened and piece.kind in ("release", "numbered", "name", "head") else piece)
            opened = opened and piece.kind == "silent"
    return found


def _subjects(pieces: Sequence[Piece], field: str | None) -> list[str]:
    """For each piece the group of fields that its neighbours are about: what stands before it, else what follows."""
    own = [_group(one) for one in pieces]
    outer = field.rpartition(".")[0] if field else ""
    subjects, last = [], ""
    for number, group in enumerate(own):
        last = group or last
        subjects.append(last or next((one for one in own[number:] if one), outer))
    return subjects


def _group(piece: Piece) -> str:
    if piece.kind == "head":
        return "nodes.os"
    if piece.kind not in ("name", "release"):
        return ""
    fields = [field for field in piece.meanings[0].fields if field not in ATTACHED]
    return fields[0].rpartition(".")[0] if fields and len(fields) and not all(one in ATTACHED for one in piece.meanings[0].fields) else ""


def _meanings(piece: Piece, subject: str, names: Index, said: Sequence[Said], found: Sequence[Atom]) -> tuple[Meaning, ...]:
    if piece.kind == "release":
        return piece.meanings
    if piece.kind == "head":
        every = {(field, value): None for field, series in piece.about for value in names.releases[field, series].values()}
        return tuple(Meaning({field: value}) for field, value in every)
    if piece.kind == "numbered":
        return _numbered(piece, subject, said)
    if piece.kind == "linux":
        return _cluster_of_linux(said)
    if piece.kind == "build":
        return _build(found[piece.first].text, subject, said)
    if piece.kind != "name":
        return ()
    if len(piece.meanings) > 1 or any(field in ATTACHED for field in piece.meanings[0].fields):
        if subject == "nodes.os" and _is_of_product(piece, said):
            subject = "workload"
        elif subject == "workload" and _last(said, "workload.product") in _ROLES_OF_WINDOWS:
            subject = "nodes.os"
        near = tuple(one for one in piece.meanings if next(iter(one.fields)).rpartition(".")[0] == subject)
        # `SQL Server (64-bit)` says nothing of a system.
        return near or (piece.meanings if subject not in ("workload", "nodes.os") else ())
    return piece.meanings


def _is_of_product(piece: Piece, said: Sequence[Said]) -> bool:
    """`SQL Server 2019 on Windows Server 2022, Enterprise`: no Windows has had that edition since 2012, so it is the product's."""
    editions = {one.fields.get("nodes.os.edition") for one in piece.meanings}
    releases = next(one for one in FIELDS["nodes.os.release"].families if _WITHOUT_ENTERPRISE in one)
    since = _last(said, "nodes.os.release") in releases[releases.index(_WITHOUT_ENTERPRISE) :]
    return since and "enterprise" in editions and bool(_last(said, "workload.release") or _last(said, "workload.product"))


def _numbered(piece: Piece, subject: str, said: Sequence[Said]) -> tuple[Meaning, ...]:
    kind = piece.about[0][0]
    if kind == "update":
        return (Meaning({"nodes.os.minor_release": piece.number}),) if subject == "nodes.os" else ()
    if kind == "rtm":
        release = _last(said, "workload.release")
        if subject != "workload" or not release:
            return ()
        packs = release in _WITH_PACKS or release.startswith("sql-server")
        return (Meaning({}, {"workload.service_pack" if packs else "workload.cumulative_update": 0}),)
    if kind == "service_pack" and subject not in ("workload", "nodes.os"):
        return tuple(Meaning({f"{group}.service_pack": piece.number}) for group in ("workload", "nodes.os"))
    group = "nodes.os" if kind == "service_pack" and subject == "nodes.os" else "workload"
    return (Meaning({f"{group}.{kind}": piece.number}),)


def _last(said: Sequence[Said], field: str) -> str:
    return next((str(one.fields[field]) for one in reversed(said) if field in one.fields), "")


def _cluster_of_linux(said: Sequence[Said]) -> tuple[Meaning, ...]:
    """`RHEL 9 HA`: the cluster software that the named Linux brings; RHEL 6 and before had another one, too."""
    release = _last(said, "nodes.os.release")
    if not release.startswith(("rhel-", "sles-")):
        return ()
    services = ("red-hat-cluster-suite", "pacemaker") if release in ("rhel-5", "rhel-6") else ("pacemaker",)
    return tuple(Meaning({"cluster.service": one}) for one in services)


def _build(number: str, subject: str, said: Sequence[Said]) -> tuple[Meaning, ...]:
    """A version number beside a release is that of the product or system; `10.0` beside Windows says nothing more."""
    system, product = _last(said, "nodes.os.release"), _last(said, "workload.release")
    if subject == "nodes.os" and system.startswith("windows"):
        return (Meaning({"nodes.os.build": number} if number.count(".") > 1 else {}),)
    if subject == "workload" and product and number.count(".") > 1:
        return (Meaning({"workload.version" if product.startswith("sql-server") else "workload.build": number}),)
    return ()


def _agreeing(said: Iterable[Said]) -> tuple[list[Said], tuple[Question, ...]]:
    """Return what is said without the fields of which two values are said, and a question for each of these."""
    kept = list(said)
    questions = []
    for field in dict.fromkeys(name for one in kept for name in one.fields):
        about = [one for one in kept if field in one.fields]
        values = list(dict.fromkeys(one.fields[field] for one in about))
        if len(values) > 1:
            questions.append(Question(about[0].start, about[-1].end, tuple({field: value} for value in values)))
            kept = [one._replace(fields={name: value for name, value in one.fields.items() if name != field}) for one in kept]
    return [one for one in kept if one.fields or one.implied], tuple(questions)


def _runs(text: str, left: Iterable[tuple[int, int]]) -> tuple[tuple[int, int], ...]:
    """Join neighbours: `Contoso Mail Suite` is one thing that was not understood."""
    found: list[tuple[int, int]] = []
    for start, end in left:
        if found and not text[found[-1][1] : start].strip(" -./"):
            found[-1] = (found[-1][0], end)
        else:
            found.append((start, end))
    return tuple(found)
