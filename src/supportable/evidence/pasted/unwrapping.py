"""Removes what terminals, email programs, web pages and ticket systems add to text.

Colour codes, non-breaking spaces and a common line prefix (email quoting, indentation, line numbers, timestamps) go, but XML and JSON
are cleaned only if they look pasted. Each line keeps its number, so that readers can cite it.
This runs on every file, so a clean file costs only a few searches and is not copied.

Ansible's wrappings are removed in `remote_outputs.py`, and others in `wrapped_outputs.py`.
"""

import re
from collections.abc import Callable

from supportable.evidence.readers.reader import CUT_CHARACTER, Evidence
from supportable.files.decoding import TERMINAL_CODES

PASTED_CHARS_MAX = 64 * 1024
"""The maximum length of a file that is treated as possibly pasted together by hand."""

# Non-breaking, narrow non-breaking, en, em and figure spaces become spaces. Zero-width characters are removed.
_SPECIAL_SPACES = "[\xa0\u202f\u2002\u2003\u2007]"
_NO_WIDTH = re.compile("[\u200b\u200e\u200f\u2060\ufeff]")
_ROOT = re.compile(r"<([A-Za-z][\w:.-]{0,80})")
_STRING_OR_BRACKET = re.compile(r'"(?:[^"\\]++|\\.)*+"?|[][{}]')
_DEPTH_MAX = 100
_BOLD = re.compile(r"</?(?:b|strong)>")
_DEPLOYMENT_KEY = re.compile(r"(?m)^\{?(?:deployment|workload|cluster|nodes):")
"""In a deployment file, tags are part of what the user wrote."""
_TRAILING = re.compile(r"[ \t]+(?=\r?(?:\n|\Z))")
_QUOTED = re.compile(r"(?:> ?)+")
# A line number: `12:`, `12.`, `12|`, or `    12` and a tab.
_NUMBER = re.compile(r"[ \t]{0,8}([0-9]{1,6})(?:[:.)|][ \t]?|\t|[ ]{1,2}|(?=\r?\Z))")
_CLOCK = r"[0-9]{1,2}:[0-9]{2}:[0-9]{2}(?:[.,:][0-9]{1,9})?(?: [AP]M)?(?:Z|[+-][0-9]{2}:?[0-9]{2}| UTC)?"
_DAY = r"(?:[0-9]{1,4}[-/.][0-9]{1,2}[-/.][0-9]{1,4}[T_ ]|(?:[A-Z][a-z]{2} )?[A-Z][a-z]{2} [ 0-9]?[0-9] )"
_LEVEL = r"(?: (?:- )?\[?(?:INFO|DEBUG|NOTICE|info|debug)\]?(?::| -)?)"
# Timestamps as written by terminals, `ts`, CI jobs and loggers. syslog and the journal add the host and program.
_TIME = rf"(?:\[?{_DAY}?{_CLOCK}(?: [0-9]{{4}}(?=\]))?\]?:?{_LEVEL}?|\[ {{0,8}}[0-9]{{1,10}}\.[0-9]{{3,6}}\])(?:[ \t]|(?=\r?(?:\n|\Z)))"
# What follows the timestamp: `n1 pacemakerd[812]: ` or `| `.
_PROGRAM = re.compile(r"(?:\||[\w.-]{1,255} [\w./-]{1,80}(?:\[[0-9]{1,10}\])?:)(?:[ \t]|(?=\r?\Z))")
_CLEANED_CHARS_MAX = 1024 * 1024
"""Larger files are not pasted text, and checking each line of a long log is slow."""


def unwrap_text(evidence: Evidence) -> Evidence:
    """Return the cleaned text, with the same number of lines. A clean file is returned as the same object.

    >>> unwrap_text(Evidence("a", "> OS:\\xa0a\\n> \\n> b\\n")).text
    'OS: a\\n\\nb\\n'
    """
    # Remove NUL characters that only pad the end. The last of them may be half of one.
    before, nul, after = evidence.text.partition("\0")
    is_padded = before and nul and after.lstrip("\0") in ("", CUT_CHARACTER)
    text = before if is_padded else evidence.text
    is_binary = "\0" in text[:8192]
    # XML and JSON delimit their own values, so they need no cleaning unless they were pasted.
    is_clean_document = not is_binary and is_document(text) and not _looks_pasted(text[:8192])
    if not is_binary and not is_clean_document:
        text = _clean_text(text)
    return evidence if text is evidence.text else evidence._replace(text=text)


def _clean_text(text: str) -> str:
    """Remove each kind of wrapping in turn. A cheap search comes before each pattern, which is then rarely compiled."""
    if "\n" not in text and "\r" in text:
        text = text.replace("\r", "\n")
    if text.startswith(("```yaml", "```yml", "```json")) and text.count("```") == 2 and text.rstrip().endswith("\n```"):
        # A single fenced document. A page that also has other content is read output by output.
        text = text[text.index("\n") : text.rindex("```")]
    if "\x1b" in text or "\x08" in text:
        text = re.sub(TERMINAL_CODES, "", text)
    if not text.isascii():
        text = _NO_WIDTH.sub("", re.sub(_SPECIAL_SPACES, " ", text))
    if len(text) > _CLEANED_CHARS_MAX:
        return text
    if "</b>" in text or "</strong>" in text:
        tags_are_content = is_document(text) or "<html" in text[:8192].lower() or _DEPLOYMENT_KEY.search(text)
        if not tags_are_content:
            text = _BOLD.sub("", text)
    text = _without_shared_prefix(_without_entities(text))
    if " \n" in text or "\t\n" in text or " \r\n" in text:
        text = _TRAILING.sub("", text)
    if "<?xml" in text[1:200]:
        # The XML declaration must come first, so move the empty lines after it.
        text = re.sub(r"\A(\s+)(<\?xml[^>\n]{0,200}>)", r"\2\1", text)
    return text


def is_document(text: str) -> bool:
    """Whether a text starts like XML or JSON, and not with ticket or HTML markup."""
    start = text[:200].lstrip()
    return start.startswith(("<", "{")) and not start.startswith(("{code", "{noformat", "<pre", "<code>", "<details>"))


def find_document_end(text: str) -> int:
    """Return the number of lines of the XML or JSON document that begins a text, or 0 if it has none that ends.

    >>> find_document_end("<a>\\n</a>\\nThanks"), find_document_end('[{"a": 1}]\\nThanks'), find_document_end("<a>\\n")
    (2, 1, 0)
    """
    start = text[:200].lstrip()
    if start.startswith("<") and (root := _ROOT.search(text, 0, 8192)):
        end = text.find(f"</{root[1]}>")
        is_nested = text.find(f"<{root[1]}>", root.end(), end) > 0
        return text.count("\n", 0, end) + 1 if end > 0 and not is_nested else 0
    if not start.startswith(("{", "[")) or _is_too_deep(text):
        return 0
    # Imported lazily for fast startup: most texts are not JSON.
    from json import JSONDecoder

    try:
        _, end = JSONDecoder().raw_decode(text, text.index(start[0]))
    except ValueError, RecursionError:
        return 0
    return text.count("\n", 0, end) + 1


def _is_too_deep(text: str) -> bool:
    """Whether the JSON that begins a text could overflow the parser's stack, which is fatal in a browser.

    >>> _is_too_deep("[" * 200), _is_too_deep('["' + "[" * 200 + '"]')
    (True, False)
    """
    depth = 0
    for token in _STRING_OR_BRACKET.finditer(text):
        if token[0] in "[{":
            depth += 1
        elif token[0] in "]}":
            depth -= 1
        if not 0 < depth <= _DEPTH_MAX:
            break
    return depth > _DEPTH_MAX


def is_only_document(text: str) -> bool:
    """Whether a text is XML or JSON with nothing pasted below it."""
    if not is_document(text):
        return False
    lines = find_document_end(text) if len(text) <= _CLEANED_CHARS_MAX else 0
    below = "".join(text.split("\n", lines)[lines:]) if lines else ""
    # Some tools print a document on each line.
    return not below.strip() or (below.startswith("{") and below[:8] == text[:8])


def _looks_pasted(head: str) -> bool:
    """Whether a document shows signs of pasting: colour codes, non-breaking spaces in markup, or spaces before its declaration."""
    has_odd_spaces = "\xa0" in head and re.search(r'(?:\n *|<[\w?-]{1,60}|":)\xa0', head) is not None
    is_declaration_indented = head[:1].isspace() and head.lstrip().startswith("<?xml")
    return has_odd_spaces or "\x1b" in head or is_declaration_indented


def _without_entities(text: str) -> str:
    """Decode common HTML entities, unless the text contains XML, which needs them."""
    if "&" not in text:
        return text
    has_xml_attribute = '="' in text.partition("<")[2]
    if has_xml_attribute or is_document(text):
        return text
    if "&gt;" in text or "&nbsp;" in text or "&quot;" in text:
        for entity, sign in (("&gt;", ">"), ("&lt;", "<"), ("&quot;", '"'), ("&nbsp;", " "), ("&amp;", "&")):
            text = text.replace(entity, sign)
    return text


def _without_shared_prefix(text: str) -> str:
    """Remove the prefixes that all lines share, repeatedly, because quoted text can also be indented."""
    for _ in range(3):
        first = text[:400].lstrip("\r\n")[:1]
        shorter = text
        if "\n>" in text or first == ">":
            shorter = _without_quotation(text)
        elif first in (" ", "\t") or first.isdigit():
            shorter = _without_numbers(text)
            shorter = _without_indentation(text) if shorter is text else shorter
        if shorter is text:
            return text
        text = shorter
    return text


def _without_quotation(text: str) -> str:
    """Remove an email's `> ` marks and the line that introduces the quote, such as `Ann wrote:`."""
    lines = text.split("\n")
    marks = [_QUOTED.match(line) for line in lines]
    depths = [match[0].count(">") for match in marks if match is not None]
    if not depths:
        return text
    unquoted = [line.rstrip() for line, match in zip(lines, marks, strict=True) if match is None]
    unquoted = list(filter(None, unquoted))
    # A few lines with `>` are no quote, unless the text says so.
    is_minority = len(depths) < len(unquoted)
    is_short = len(depths) < 3 and not all(line.endswith(":") for line in unquoted)
    names_author = any(line.endswith(" wrote:") for line in unquoted)
    if (is_minority or is_short) and not names_author:
        return text

    first = next(index for index, match in enumerate(marks) if match is not None)
    above = [index for index in range(first) if lines[index].strip()]
    if above and lines[above[-1]].rstrip().endswith(":"):
        lines[above[-1]] = ""
    mark = re.compile("> ?" * min(depths))
    return "\n".join(mark.sub("", line, count=1) if match is not None else line for line, match in zip(lines, marks, strict=True))


def without_times(evidence: Evidence) -> Evidence:
    """Remove a timestamp or syslog prefix if every line has one. Other text is returned unchanged.

    >>> without_times(Evidence("a", "2026-05-01T10:00:01Z a: 1\\n2026-05-01T10:00:01Z   b: 2\\n")).text
    'a: 1\\n  b: 2\\n'
    """
    if len(evidence.text) > _CLEANED_CHARS_MAX or not _has_time(evidence.text):
        return evidence
    lines = _strip_from_all(re.compile(_TIME).match, evidence.text.split("\n"))
    if lines is None:
        return evidence
    # After a non-syslog timestamp, text such as `Cluster name: a` only resembles a host and program, unless several lines share it.
    beginnings = [line.partition(" ")[0] for line in lines if line.strip()]
    is_syslog = evidence.text[:1].isalpha()  # It begins with the month.
    begin_alike = len(beginnings) > 1 and len(set(beginnings)) == 1
    if is_syslog or begin_alike:
        lines = _strip_from_all(_PROGRAM.match, lines) or lines
    return evidence._replace(text="\n".join(lines))


def _has_time(line: str) -> bool:
    # Check cheaply first: the pattern takes a millisecond to compile, and few texts start with a time.
    likely = line.startswith("[") or any(map(str.isdigit, line[:48].split(":")[1:2]))
    return likely and re.match(_TIME, line) is not None


def _strip_from_all(prefix: Callable[[str], re.Match[str] | None], lines: list[str]) -> list[str] | None:
    """Return the lines without a prefix, or `None` unless every non-empty line has it."""
    matches = list(map(prefix, lines))
    if any(match is None and line.strip() for match, line in zip(matches, lines, strict=True)):
        return None
    return [line if match is None else line[match.end() :] for match, line in zip(matches, lines, strict=True)]


def lines_of_log(text: str) -> int:
    """Return the number of leading lines that are empty or start with a timestamp, or 0 if all lines are such."""
    for index, line in enumerate(text.split("\n")):
        if line.strip() and not _has_time(line):
            return index
    return 0


def _without_numbers(text: str) -> str:
    """Remove line numbers, if every non-empty line has one and they are consecutive."""
    lines = text.split("\n")
    matches = [_NUMBER.match(line) for line in lines]
    # Consecutive numbers all differ from their line's index by the same amount.
    offsets = [int(match[1]) - index for index, match in enumerate(matches) if match is not None]
    # One or two numbers may be data, unless they are formatted as by `cat -n` or `nl`.
    if len(offsets) < 3 and re.match(r" {2,8}1(?:\t|  )\s{0,80}\S", text) is None:
        return text
    if len(set(offsets)) != 1:
        return text
    unnumbered = _strip_from_all(_NUMBER.match, lines)
    return text if unnumbered is None else "\n".join(unnumbered)


def _without_indentation(text: str) -> str:
    lines = text.split("\n")
    filled_lines = [line for line in lines if line.strip()]
    indentation = filled_lines[0][: len(filled_lines[0]) - len(filled_lines[0].lstrip(" \t"))][:80] if filled_lines else ""
    while indentation and not all(line.startswith(indentation) for line in filled_lines):
        indentation = indentation[:-1]
    return "\n".join(line.removeprefix(indentation) for line in lines) if indentation else text
