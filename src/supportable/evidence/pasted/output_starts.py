"""Finds where each output starts in a text without prompts or code fences, from each tool's typical first lines.

Each format lists such lines as its `openings`: `totem {` opens a corosync.conf. This runs on every short text, so it compares line
prefixes instead of compiling patterns. Lists of modules and drivers are found by their rows instead.
"""

from supportable.evidence.pasted.unwrapping import PASTED_CHARS_MAX
from supportable.evidence.readers.formats import FORMATS
from supportable.evidence.readers.parsing.listings import listings_in, stripped_lines

_OPENINGS = {line: opening for form in FORMATS for opening in form.openings for line in opening.lines}
_PREFIXES = tuple(_OPENINGS)
_ONE_LINE_KINDS = ("uname", "release")


def output_starts(text: str, *, known: bool) -> list[int]:
    """Return the 0-based first line of each output, or an empty list for a single output that is already `known` to a reader.

    >>> output_starts("Ours:\\nStack: corosync\\nand\\ntotem {\\n}\\nquorum {\\n}\\n", known=True)
    [1, 3]
    """
    if len(text) > PASTED_CHARS_MAX:
        return []
    lines = text.split("\n")
    starts: list[int] = []
    output_count = 0
    # The output that is being read: its kind ("" between outputs), and the opening lines that it has had.
    current_kind = ""
    seen_prefixes: set[str] = set()
    for index, line in enumerate(lines):
        if not line.lstrip().startswith(_PREFIXES):
            if _has_ended(current_kind, line):
                starts.append(index)
                if current_kind in _ONE_LINE_KINDS:
                    output_count += 1
                current_kind = ""
            continue
        prefix = next(opening for opening in _OPENINGS if line.lstrip().startswith(opening))
        opening = _OPENINGS[prefix]
        if not _confirms_kind(opening.kind, lines, index, current_kind):
            continue
        if current_kind in opening.section_of or opening.only_after not in ("", current_kind):
            continue
        # A table is known by its column headers, so that repeated headers continue the same table.
        kind = repr(line.split()) if opening.kind == "table" else opening.kind
        starts_again = prefix in seen_prefixes and opening.once
        if kind != current_kind or starts_again:
            previous_start = starts[-1] if starts else 0
            starts.append(_find_top(kind, lines, range(previous_start, index)))
            output_count += 1
            if kind in _ONE_LINE_KINDS and any(map(str.strip, lines[:index])):
                # The reader of a single line takes no other, so what stands above it is a further output.
                output_count += 1
            current_kind, seen_prefixes = kind, set()
        seen_prefixes.add(prefix)
    if borders := _borders_of_listings(stripped_lines(text)):
        return sorted({*starts, *borders})
    return [] if known and output_count < 2 else starts


def _confirms_kind(kind: str, lines: list[str], index: int, current_kind: str) -> bool:
    """Return whether line `index` really opens this kind of output. For some kinds, its first words are not enough."""
    if kind == "uname":
        return lines[index].rstrip().endswith("GNU/Linux")
    if kind == "validation":
        return " - Validate " in lines[index]
    if kind == "table":
        below = "".join(lines[index + 1 : index + 2])
        return current_kind != "health checker" and below.lstrip().startswith("----")
    return True


def _has_ended(kind: str, line: str) -> bool:
    """Return whether a line cannot be part of this kind of output."""
    if not line.strip():
        return False
    if kind == "os-release":
        return not line.startswith("#") and not line.partition("=")[0].isupper()
    return kind in _ONE_LINE_KINDS


def _borders_of_listings(lines: list[str]) -> list[int]:
    """Return where lists of modules and drivers start and end, unless the text is nothing but one list."""
    borders = []
    for span in listings_in(lines):
        borders += [span.start, span.end]
    is_alone = len(borders) == 2 and not any(lines[: borders[0]]) and not any(lines[borders[1] :])
    return [] if is_alone else borders


def _find_top(kind: str, lines: list[str], above: range) -> int:
    """Return where an output begins, given the lines `above` its opening line.

    A CIB begins at its `<?xml`, and `crm configure show` at its first `node`. Those are no openings, since other tools print them too.
    """
    if kind == "cib" and above and lines[above[-1]].lstrip().startswith("<?xml"):
        return above[-1]
    if kind == "crm configure":
        for index in above:
            is_other_format = "{" in lines[index] or " link " in lines[index]
            if lines[index].lstrip().startswith("node ") and not is_other_format:
                return index
    return above.stop
