"""One file -> what its readers find in it: as a whole, in its parts, output by output, or at a second reading of a pasted text.

Facts always cite the line of the file that the user has.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from supportable.errors import EvidenceError, WrittenEvidenceError
from supportable.evidence.bundles import Unopened
from supportable.evidence.openings import LONGEST_POST, openings
from supportable.evidence.readers import likely_readers, open_reader
from supportable.evidence.readers.reader import Evidence, Found, Reader
from supportable.evidence.unwrapping import is_document, lines_of_log, unwrapped, without_times
from supportable.facts.fact import Listed
from supportable.facts.patterns import lazy_pattern
from supportable.facts.tuples import NamedTuple

if TYPE_CHECKING:
    from supportable.evidence.readers.parts import Part
    from supportable.evidence.sessions import Output

# What people write may quote a command in a comment, and what a program wrote as one document holds no other.
NEVER_QUOTED = ("deployment-file", "waiver-file", "collected-manifest")
_ALWAYS_ALONE = (*NEVER_QUOTED, "powershell-clixml", "exchange-setup-log")
_MAY_BE_SESSION = lazy_pattern(
    rb"^(?:[ \t]{0,12}(?:\[[^\]\n]{3,400}\] ?[#$%>]|[\w.-]{1,60}(?:@[\w.-]{1,255}:|:[~/])[^\n#$>]{0,120}[#$>]"
    rb"|(?:\[[\w.-]{1,255}\]:? ?)?(?:PS ?)?[A-Z]:\\[^\n>]{0,200}>|```|~~~|PS ?>|crm\()"
    rb"|[\w@.~\]-]{0,80}+ ?[#$]  ?[a-zHS]|[Gg]et-[A-Za-z])",
    re.MULTILINE,
)
_STEP = 4096
"""Half of what a reader looks at to recognise a format."""
_TAGS = (b"{code", b"{noformat", b"[/code]", b"[/CODE]", b"</pre>")


class Seen(NamedTuple):
    """What one file gave: the readers that knew it or its parts, what they found, and why it is not read, or not to its end."""

    known: tuple[str, ...]
    found: list[Found]
    reason: str | None


def look_into(evidence: Evidence) -> Seen:
    """Give a file that was unwrapped, or each part of one that holds several, to the reader that knows it."""
    seen = _as_it_is(evidence)
    if len(evidence.data) > LONGEST_POST or not set(seen.known).isdisjoint(_ALWAYS_ALONE):
        return seen
    if b"\xe2\x80" in evidence.data:
        from supportable.evidence.typeset import plain_signs

        straight = evidence._replace(data=plain_signs(evidence.data))
        if straight != evidence and _gives_more(again := _as_it_is(straight), seen):
            seen = again
        evidence = straight
    if 3 * (evidence.data.count(b"\n\n") + evidence.data.count(b"\n\r\n")) > evidence.data.count(b"\n"):
        seen = _single_spaced(evidence, seen)
    return seen if seen.known else _further_down(evidence) or seen


def _gives_more(second: Seen, first: Seen) -> bool:
    """Whether a second reading of a text is the better one; it never makes a file of what people write."""

    def worth(seen: Seen) -> tuple[int, bool]:
        return sum(len(entry.names) + 1 if type(entry) is Listed else 1 for entry in seen.found), seen.reason is None

    return bool(second.known) and set(second.known).isdisjoint(NEVER_QUOTED) and worth(second) > worth(first)


def _single_spaced(evidence: Evidence, seen: Seen) -> Seen:
    """Read a text again without the empty lines between its rows, and cite the lines that it has with them."""
    from supportable.evidence.typeset import single_spaced

    closer = single_spaced(evidence.data)
    if closer is None or not _gives_more(again := _as_it_is(evidence._replace(data=closer[0])), seen):
        return seen

    def original(line: int) -> int:
        return closer[1][min(line, len(closer[1])) - 1]

    found = [
        _moved(entry, evidence.name, original(entry.source.line) - entry.source.line) if entry.source.line else entry
        for entry in again.found
    ]
    reason = again.reason and re.sub(r"(?:^|(?<=; ))line ([0-9]+): ", lambda cited: f"line {original(int(cited[1]))}: ", again.reason)
    return Seen(again.known, found, reason)


def _further_down(evidence: Evidence) -> Seen | None:
    """Look for an output below a log, or below more text than readers look at to recognise one."""
    data = evidence.data
    if is_document(data) or b"\0" in evidence.head:
        return None
    below_log = lines_of_log(data)
    # Deep in a collection nobody has put a post together, and thousands of files would be searched.
    starts = range(_STEP, len(data) - _STEP, _STEP) if evidence.name.count("/") < 2 else ()
    for above in filter(None, (below_log, *(data.count(b"\n", 0, start) for start in starts))):
        rest = unwrapped(Evidence(evidence.name, data.split(b"\n", above)[-1]))
        reader = _reader_of(rest)
        if reader is not None and reader.name not in NEVER_QUOTED and (above == below_log or _takes_all(reader)):
            found, reason = _observe(reader, rest, above)
            return Seen((reader.name,), [_moved(entry, evidence.name, above) for entry in found], reason)
    return None


def _as_it_is(evidence: Evidence) -> Seen:
    if b"#==[ " in evidence.head:
        # Imported here because few files hold several, and the command must start fast.
        from supportable.evidence.readers.parts import parts

        inside = parts(evidence)
        if inside is not None:
            return _in_parts(evidence, inside)
    if (stripped := without_times(evidence)) is not evidence:
        # A log that a reader knows needs its times.
        seen, with_times = _as_it_is(unwrapped(stripped)), _as_one_text(evidence)
        return with_times if len(with_times.found) > len(seen.found) else seen
    return _as_one_text(evidence)


def _as_one_text(evidence: Evidence) -> Seen:
    known = _reader_of(evidence)
    # XML and JSON are one document each, and to search them would take longer than to know them.
    # No line of YAML begins with a backtick: a page of Markdown that shows a deployment file is none.
    fenced = b"\n```" in evidence.head or evidence.data.startswith(b"```")
    alone = is_document(evidence.data) or (known is not None and known.name in _ALWAYS_ALONE and not fenced)
    if not alone and (seen := _in_a_post(evidence, known=_takes_all(known))) is not None:
        return seen
    if known is None:
        return Seen((), [], _unknown(evidence))
    found, reason = _observe(known, evidence)
    return Seen((known.name,), found, reason)


def _in_a_post(evidence: Evidence, *, known: bool) -> Seen | None:
    """Return what the outputs in a text say; `None` for a text that is one piece."""
    text = evidence.data if len(evidence.data) <= LONGEST_POST else evidence.head
    if _MAY_BE_SESSION.search(text) is not None or any(tag in text for tag in _TAGS):
        from supportable.evidence.sessions import outputs

        several = outputs(evidence, len(text))
        if several is not None:
            return _in_outputs(evidence, several)
    if openings(evidence.data, known=known):
        from supportable.evidence.sessions import Output

        seen = _in_outputs(evidence, [Output(evidence.name, evidence.data, 0)])
        return seen if seen.known else None
    return None


def _takes_all(reader: Reader | None) -> bool:
    """Whether a reader knows the text, and not single lines that may belong to a longer output in it."""
    return reader is not None and reader.name != "pacemaker-option-lines"


def _unknown(evidence: Evidence) -> str:
    """Return why a file that no reader knows gives no facts."""
    if not evidence.data:
        return "the file is empty"
    # Imported here because most files are known, and the command must start fast.
    from supportable.evidence.readers.not_evidence import not_evidence

    return not_evidence(evidence) or "the file format was not recognised"


def _in_parts(evidence: Evidence, inside: Sequence[Part]) -> Seen:
    known: dict[str, None] = {}
    found: list[Found] = []
    reasons: list[str] = []
    for part in inside:
        inner = Evidence(part.name, part.data)
        reader = _reader_of(inner)
        if reader is None or reader.name in ("deployment-file", "waiver-file"):
            continue
        known[reader.name] = None
        seen, reason = _observe(reader, inner)
        found.extend(_moved(entry, evidence.name, part.lines_before) for entry in seen)
        if reason is not None:
            reasons.append(f"{part.shown}: {reason}")
    if not known:
        return Seen((), [], "none of its sections has a recognised format")
    return Seen(tuple(known), found, "; ".join(reasons) or None)


def _in_outputs(evidence: Evidence, several: Sequence[Output]) -> Seen:
    """Give each output to its reader; lines that nobody reads are counted, with the commands that printed them."""
    known: dict[str, None] = {}
    found: list[Found] = []
    reasons: list[str] = []
    lines, commands = 0, dict[str, None]()
    for output, inner, reader in _with_readers(several):
        if reader is None or reader.name in NEVER_QUOTED:
            lines += sum(1 for line in output.data.split(b"\n") if line.strip())
            commands.update({output.command: None} if output.command else {})
            continue
        known[reader.name] = None
        seen, reason = _observe(reader, inner, output.lines_before)
        found.extend(_moved(output.placed(entry), evidence.name, output.lines_before) for entry in output.proven(seen))
        if reason is not None:
            reasons.append(reason)
    if not known and not commands:
        return Seen((), [], "none of the output in it has a recognised format")
    if commands:
        from supportable.evidence.named_commands import told_by

        # Arguments, and variables that are set before a command, may hold a password.
        programs = (next((word for word in command.split() if "=" not in word), "") for command in commands)
        shown = [f"`{program[:60]}`" for program in dict.fromkeys(programs)][:5]
        reasons.append(f"{lines}{' other' * bool(known)} line{'s' * (lines != 1)} not read, after {', '.join(shown)}{told_by(commands)}")
    return Seen(tuple(known), found, "; ".join(reasons) or None)


def _with_readers(several: Sequence[Output]) -> Iterator[tuple[Output, Evidence, Reader | None]]:
    """Yield each output, its bare text and its reader; one by one where several follow each other without a prompt."""
    from supportable.evidence.sessions import apart

    for output in several:
        inner = unwrapped(Evidence(output.name, output.data))
        reader = _reader_of(inner)
        starts = openings(inner.data, known=_takes_all(reader))
        if not starts:
            yield output, inner, reader
            continue
        for piece in apart(output._replace(data=inner.data), starts):
            stripped = unwrapped(Evidence(piece.name, piece.data))
            yield piece, stripped, _reader_of(stripped)


def _moved(entry: Found, file: str, lines: int) -> Found:
    """Return what was found as one of the whole file."""
    source = entry.source._replace(file=file, line=None if entry.source.line is None else entry.source.line + lines)
    return entry._replace(source=source)


def _reader_of(evidence: Evidence) -> Reader | None:
    return next(
        (reader for reader in (open_reader(module).READER for module in likely_readers(evidence)) if reader.recognises(evidence)), None
    )


def _observe(known: Reader, evidence: Evidence, lines_before: int = 0) -> tuple[list[Found], str | None]:
    """Return what the reader found, and why it stopped if it did; what it found before it stopped still counts."""
    found: list[Found] = []
    try:
        for entry in known.read(evidence):
            found.append(entry)
    except WrittenEvidenceError:
        raise
    except EvidenceError as error:
        where = f"line {error.place.line + lines_before}: " if error.place and error.place.line else ""
        return found, where + error.message
    except (MemoryError, RecursionError):
        return found, "it is too large or too deeply nested to be read"
    except Exception as error:  # one file, whatever is in it, never stops the rest
        return found, f"its reader failed ({type(error).__name__}); please report this as a bug"
    return found, None


def look_at_beginning(file: Unopened) -> tuple[list[Found], str]:
    """Return what the beginning of a file that is too large says, if its format has all its facts there, and why the rest is not read."""
    evidence = unwrapped(Evidence(file.name, file.beginning))
    evidence = evidence._replace(data=evidence.data[: evidence.data.rfind(b"\n") + 1])
    reader = _reader_of(evidence) if evidence.data else None
    if reader is None or not reader.by_beginning:
        return [], file.reason
    return _observe(reader, evidence)[0], f"only the beginning, which contains the facts, was read: {file.reason} in full"
