"""Parses free text into field values (`mentions`), ambiguous parts (`questions`) and unrecognised words (`left`).

>>> parsed = read_text("RHEL 9 on Acme", None, {})
>>> parsed.fields, parsed.not_understood
({'nodes.os.release': 'rhel-9'}, ('Acme',))

Nothing is guessed. The steps, in order:

1. A text that is exactly one value of its field, such as `yes`, is done (`single_values.py`).
2. The text is cut into pieces: `SQL Server 2019`, `SP1` (`segmenter.py`).
3. A product that only stands beside the system is dropped: `SQL Server 2022 for SharePoint 2019` (`secondary.py`).
4. An inexact release is dropped: `Windows Server 2016 or later`.
5. Each piece gets its meanings from the pieces around it (`meanings.py`). A sentence has further rules (`sentences.py`).
6. Outside a sentence, two values of one field become a question: `RHEL 8 and RHEL 9`.
7. If words are left, steps 2 to 6 are tried again with typos corrected: `SQL Sevrer 2019` (`typos.py`).
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.evidence.names.atoms import Atom, atoms, joined
from supportable.evidence.names.index import Index, Sense, index
from supportable.evidence.names.meanings import find_meanings, is_enterprise_of_application, list_subjects, read_suffix
from supportable.evidence.names.mentions import NameMention, Question
from supportable.evidence.names.pieces import AtomText, Piece
from supportable.evidence.names.secondary import drop_secondary_names, is_desktop
from supportable.evidence.names.segmenter import Segmenter
from supportable.evidence.names.sentences import (
    directly_follows_system,
    is_adjective,
    is_build_in_prose,
    is_edition_of_application,
    names_an_edition,
)
from supportable.evidence.names.single_values import single_value
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import PRODUCT
from supportable.facts.fields import FIELDS

_NEEDING_A_MEANING = ("unknown", "elsewhere", "open", "linux", "build", "patch")
"""A piece of these kinds is unrecognised if it has no meaning. Any other is then passed over."""
_FIRST_LOOK, _FINAL_LOOK = "first", "final"
"""The values of `prose` for a sentence, which is read twice. For any other text, `prose` is empty."""


class ParsedText(NamedTuple):
    """The recognised, ambiguous and unrecognised (`left`) parts of a text. `corrections` pairs each typo with its correction."""

    text: str
    mentions: tuple[NameMention, ...] = ()
    questions: tuple[Question, ...] = ()
    left: tuple[tuple[int, int], ...] = ()
    corrections: tuple[tuple[str, str], ...] = ()

    @property
    def fields(self) -> dict[str, Value | Absence]:
        """All field values in the text. Stated values take precedence over implied ones."""
        values: dict[str, Value | Absence] = {}
        for mention in self.mentions:
            values.update(mention.fields)
        for mention in self.mentions:
            for field, value in mention.implied.items():
                values.setdefault(field, value)
        return values

    @property
    def not_understood(self) -> tuple[str, ...]:
        """The unrecognised words."""
        return tuple(self.text[start:end] for start, end in self.left)


def read_text(text: str, field: str | None, known: Mapping[str, Value | Absence], *, typos: bool = True, prose: str = "") -> ParsedText:
    """Parse a text that was written for `field`, or for no field in particular.

    `known` holds related facts: `2019` is a release of SQL Server if that is the product. Disabling `typos` halves the time for prose.
    """
    names = index()
    # Some fields borrow the names of another, as a directory server's release does those of the nodes' operating system.
    base = names.same.get(field, field) if field else None
    if field and base and not _is_bare_release(text, names, field, known):
        single = single_value(text, FIELDS[field], names)
        if single is not None:
            value, implied = single
            mention = NameMention(start=0, end=len(text), fields={field: value}, implied=implied if field == base else {})
            return ParsedText(text, (mention,))
    text_atoms = atoms(text)
    result = _read_atoms(text, text_atoms, names, base, known, prose)
    if result.left and typos:
        from supportable.evidence.names.typos import correct_typos

        for words, corrected in correct_typos(text_atoms, result.left):
            again = _read_atoms(text, corrected, names, base, known, prose)
            if len(again.left) < len(result.left) and (again.fields or again.questions):
                result = again._replace(corrections=words)
                break
    if field and base and field != base:
        return _move_to_field(result, base, field)
    return result


def mentions_in(text: str, *, final: bool = False) -> ParsedText:
    """Return each name in a sentence separately, even if two conflict.

    Only the `final` pass corrects typos and drops names that are qualified by words such as `older than`.
    """
    return read_text(text, None, {}, typos=final, prose=_FINAL_LOOK if final else _FIRST_LOOK)


def _move_to_field(result: ParsedText, base: str, field: str) -> ParsedText:
    """Transfer the result to another field with the same names. Other values are dropped, because they describe another machine."""
    mentions = []
    left = list(result.left)
    for mention in result.mentions:
        if base in mention.fields and is_desktop(mention.fields):
            # The rules on other machines have their own values for desktops.
            left.append((mention.start, mention.end))
        elif base in mention.fields:
            mentions.append(mention._replace(fields={field: mention.fields[base]}, implied={}))
    questions = []
    for question in result.questions:
        meanings = tuple({field: meaning[base]} for meaning in question.meanings if base in meaning)
        if meanings:
            questions.append(question._replace(meanings=meanings))
    return result._replace(mentions=tuple(mentions), questions=tuple(questions), left=tuple(sorted(left)))


def _read_atoms(
    text: str, text_atoms: Sequence[Atom], names: Index, field: str | None, known: Mapping[str, Value | Absence], prose: str
) -> ParsedText:
    """Carry out steps 2 to 6 of the module's list."""
    pieces = Segmenter(AtomText(text_atoms, names, field, prose=bool(prose)), _series_of(names, field, known)).pieces()
    pieces = drop_secondary_names(text, pieces, text_atoms, names, is_value=field is not None)
    if prose != _FIRST_LOOK:
        pieces = _without_qualified(pieces)

    mentions: list[NameMention] = []
    questions: list[Question] = []
    left: list[tuple[int, int]] = []
    subjects = list_subjects(pieces, field)
    for number, piece in enumerate(pieces):
        start, end = text_atoms[piece.first].start, text_atoms[piece.last - 1].end
        is_edition = bool(prose) and names_an_edition(piece, text, start, end)
        subject = subjects[number]
        if is_edition and is_edition_of_application(piece, subject, text[:start], mentions, questions):
            subject = "workload"
        meanings = find_meanings(piece, subject, names, mentions, text_atoms)

        if not prose:
            if suffix := read_suffix(piece, text_atoms, subject, mentions):
                mentions.append(NameMention(start, end, suffix))
                continue
        elif is_edition:
            if is_enterprise_of_application(piece, mentions) and directly_follows_system(start, mentions[-1]):
                # `Windows Server 2022 Enterprise` is written as one name, but that release has no such edition.
                meanings = ()
        elif is_adjective(meanings, text, start, end):
            continue
        elif piece.kind == "build" and not is_build_in_prose(piece, pieces[:number], text_atoms):
            meanings = ()

        if len(meanings) == 1:
            mentions.append(NameMention(start, end, meanings[0].fields, meanings[0].implied))
        elif meanings:
            questions.append(Question(start, end, tuple(meaning.fields for meaning in meanings)))
        elif is_edition or piece.kind in _NEEDING_A_MEANING:
            left.append((start, end))
    if not prose:
        mentions, conflicts = _without_conflicts(mentions)
        questions += conflicts
    return ParsedText(text=text, mentions=tuple(mentions), questions=tuple(questions), left=_merge_adjacent(text, left))


def _is_bare_release(text: str, names: Index, field: str, known: Mapping[str, Value | Absence]) -> bool:
    """Return whether a text is a release of the known product, such as `2019`."""
    return any(joined(text) in names.releases[sense] for sense in _series_of(names, field, known))


def _series_of(names: Index, field: str | None, known: Mapping[str, Value | Absence]) -> tuple[Sense, ...]:
    """Return the series for a release without a product, based on the known product."""
    if field != "workload.release":
        return ()
    series = []
    for sense in names.releases:
        if any(known.get(name) == value for name, value in names.also.get(sense, ())):
            series.append(sense)
    return tuple(series)


def _without_qualified(pieces: list[Piece]) -> list[Piece]:
    """Mark pieces that are qualified by words such as `or later` as unrecognised."""
    marked: list[Piece] = []
    awaits_name = False  # Whether words such as `older than` still wait for their name.
    for piece in pieces:
        if piece.kind == "after":
            _open_last_release(marked)
            marked.append(piece._replace(kind="silent"))
        elif piece.kind == "before":
            awaits_name = True
            marked.append(piece._replace(kind="open"))
        else:
            is_qualified = awaits_name and piece.kind in ("release", "numbered", "name", "head")
            marked.append(piece._replace(kind="open") if is_qualified else piece)
            awaits_name = awaits_name and piece.kind == "silent"
    return marked


def _open_last_release(marked: list[Piece]) -> None:
    """Mark the release or update before `or later` as open, and drop the filler words after it."""
    last = next((earlier for earlier in reversed(marked) if earlier.kind in ("release", "numbered")), None)
    if last is None:
        return
    while marked and marked[-1].kind in ("release", "numbered", "silent"):
        piece = marked.pop()
        if piece.kind != last.kind or piece.about != last.about:
            continue
        # Of several updates in a row, only the first remains.
        follows_another = piece.kind == "numbered" and marked and marked[-1].about == last.about
        if not follows_another:
            marked.append(piece._replace(kind="open"))
            return


def _without_conflicts(mentions: Iterable[NameMention]) -> tuple[list[NameMention], tuple[Question, ...]]:
    """Remove the fields that have conflicting values, and return a question for each."""
    kept = list(mentions)
    questions = []
    for field in dict.fromkeys(name for mention in kept for name in mention.fields):
        about = [mention for mention in kept if field in mention.fields]
        values = list(dict.fromkeys(mention.fields[field] for mention in about))
        if field == PRODUCT and tuple(values) in FIELDS[field].built_on:
            # The second name is that of a layer of the first product, as in `S/4HANA 2023 ASCS/ERS`.
            kept = [mention._replace(fields={**mention.fields, field: values[0]}) if mention in about else mention for mention in kept]
        elif len(values) > 1:
            questions.append(Question(about[0].start, about[-1].end, tuple({field: value} for value in values)))
            kept = [_without_field(mention, field) for mention in kept]
    meaningful = [mention for mention in kept if mention.fields or mention.implied]
    return meaningful, tuple(questions)


def _without_field(mention: NameMention, field: str) -> NameMention:
    return mention._replace(fields={name: value for name, value in mention.fields.items() if name != field})


def _merge_adjacent(text: str, left: Iterable[tuple[int, int]]) -> tuple[tuple[int, int], ...]:
    """Merge adjacent unrecognised words, so that `Contoso Mail Suite` is reported once."""
    spans: list[tuple[int, int]] = []
    for start, end in left:
        if spans and not text[spans[-1][1] : start].strip(" -./"):
            spans[-1] = (spans[-1][0], end)
        else:
            spans.append((start, end))
    return tuple(spans)
