"""Decides how one file is cut up for the readers, each of which knows one format.

>>> result = read_file(Evidence("paste", '[root@db1 ~]# cat /etc/os-release\\nNAME="SLES"\\nVERSION_ID="15.6"\\nID="sles"\\n'))
>>> result.reader_names, result.reason
(('os-release',), None)

A file is read in the first of these ways that fits:

1. section by section, if it has headings that begin with `#==[ `;
2. with and without its timestamps, if every line begins with one;
3. output by output, if it is a terminal or has several outputs (`several_outputs.py`);
4. as a whole.

Pasting damages text. So it is then read again with ASCII punctuation, and again without double spacing, and a better result is kept.
If nothing is recognised even then, output is looked for further down. Records always cite the line numbers of the original file.

Imports inside functions keep the startup fast: a deployment file needs none of them.
"""

import re
from collections.abc import Sequence
from typing import TYPE_CHECKING

from supportable.errors import WrittenEvidenceError
from supportable.evidence import reader_calls
from supportable.evidence.pasted.unwrapping import PASTED_CHARS_MAX, is_document, is_only_document, lines_of_log, unwrap_text, without_times
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.reader import CUT_CHARACTER, Evidence, Reader, ReaderOutput
from supportable.facts.fact import NameList

if TYPE_CHECKING:
    from supportable.evidence.readers.parsing.supportconfig_parts import EmbeddedFile


# These formats are never split: hand-written files can quote a command in a comment, and generated documents contain no other output.
_NEVER_SPLIT = (*reader_calls.WHOLE_FILE_READERS, "powershell-clixml", "exchange-setup-log")
_MAY_BE_PROMPT = re.compile(
    # `[root@db1 ~]#`, or `root@db1:~$`
    r"^(?:[ \t]{0,12}(?:\[[^\]\n]{3,400}\] ?[#$%>]|[\w.-]{1,60}(?:@[\w.-]{1,255}:|:[~/])[^\n#$>]{0,120}[#$>]"
    # `PS C:\Users>`, a Markdown fence, `PS>`, or `crm(live)`
    r"|(?:\[[\w.-]{1,255}\]:? ?)?(?:PS ?)?[A-Z]:\\[^\n>]{0,200}>|```|~~~|PS ?>|crm\()"
    # `# pcs status`, or `Get-Cluster`
    r"|[\w@.~\]-]{0,80}+ ?[#$]  ?[a-zHS]|[Gg]et-[A-Za-z])",
    re.MULTILINE,
)
_CODE_TAGS = ("{code", "{noformat", "[/code]", "[/CODE]", "</pre>")
_CITED_LINE = re.compile(r"(?:^|(?<=; ))line ([0-9]+): ")
"""The `line 7: ` with which each part of a reason may begin."""
_SEARCH_STEP = 4096
"""Half the number of characters that a reader inspects to recognise a format."""
_JOINED_CHARS_MIN = 60
_SIGNS_OF_JOINED_LINES = ("\\n", " Current DC: ", " Quorum provider: ", " Operating System: ", " VERSION_ID=")


def read_file(evidence: Evidence) -> reader_calls.FileResult:
    """Pass a file, or each of its parts, to the reader that recognises it. The caller has cleaned it with `unwrap_text`."""
    result = _read_with_retries(evidence)
    if result.reason is None and evidence.text.endswith(CUT_CHARACTER):
        last_line = evidence.text.count("\n") + 1
        return result._replace(reason=f"line {last_line}: it ends within a character, so the rest is missing")
    return result


def _read_with_retries(evidence: Evidence) -> reader_calls.FileResult:
    result = _read_once(evidence)
    if len(evidence.text) > PASTED_CHARS_MAX or not set(result.reader_names).isdisjoint(_NEVER_SPLIT):
        return result
    if not evidence.text.isascii():
        from supportable.evidence.pasted.typography import ascii_punctuation

        in_ascii = evidence._replace(text=ascii_punctuation(evidence.text))
        if in_ascii != evidence:
            retry = _read_once(in_ascii)
            if _is_better(retry, result):
                result = retry
        evidence = in_ascii
    empty_lines = evidence.text.count("\n\n") + evidence.text.count("\n\r\n")
    may_be_double_spaced = 3 * empty_lines > evidence.text.count("\n")
    if may_be_double_spaced:
        result = _retry_single_spaced(evidence, result)
    if result.reader_names:
        return result
    later = _read_later_output(evidence)
    # The only record of a text without a reader is that it is an unread list.
    return result if later is None else later._replace(records=[*later.records, *result.records])


def read_generated(evidence: Evidence, file: str, lines_before: int) -> reader_calls.FileResult:
    """Read a file or section that a tool collected, citing `file`. It is never taken for something that the user wrote."""
    try:
        reader_names, records, reason = read_file(evidence).split_unread_lists()[0]
    except WrittenEvidenceError:
        return reader_calls.FileResult((), [], None)
    if not set(reader_names).isdisjoint(reader_calls.WHOLE_FILE_READERS):
        return reader_calls.FileResult((), [], None)
    reason = reason and _CITED_LINE.sub(lambda cited: f"line {int(cited[1]) + lines_before}: ", reason)
    return reader_calls.FileResult(reader_names, [reader_calls.move_source(entry, file, lines_before) for entry in records], reason)


def read_oversized(beginning: Evidence, reason: str) -> reader_calls.FileResult:
    """Read the start of an oversized file, if its format has its facts there."""
    whole_lines = beginning._replace(text=beginning.text[: beginning.text.rfind("\n") + 1])
    reader = reader_calls.find_reader(whole_lines) if whole_lines.text else None
    if reader is None or not reader.by_beginning:
        return reader_calls.FileResult((), reader_calls.find_unread_list(whole_lines, None, []), reason)
    records, _ = reader_calls.run_reader(reader, whole_lines)
    return reader_calls.FileResult((reader.name,), records, f"only the beginning, which contains the facts, was read: {reason} in full")


def is_written_by_user(evidence: Evidence) -> bool:
    """Whether a file is a deployment file or a waiver file."""
    return any(open_reader(module).READER.recognises(evidence) for module in ("deployment_file", "waiver_file"))


# One attempt at a file.


def _read_once(evidence: Evidence) -> reader_calls.FileResult:
    if "#==[ " in evidence.head:
        from supportable.evidence.readers.parsing.supportconfig_parts import split_supportconfig

        sections = split_supportconfig(evidence)
        if sections is not None:
            return _read_sections(evidence.name, sections)
    stripped = without_times(evidence)
    if stripped is evidence:
        return _read_text(evidence)
    # A reader for a log format needs the timestamps.
    without_timestamps, with_timestamps = _read_once(unwrap_text(stripped)), _read_text(evidence)
    # The log of a package manager is no list of what is installed.
    without_timestamps, _ = without_timestamps.split_unread_lists()
    return with_timestamps if len(with_timestamps.records) > len(without_timestamps.records) else without_timestamps


def _read_sections(file: str, sections: Sequence[EmbeddedFile]) -> reader_calls.FileResult:
    reader_names: list[str] = []
    all_records: list[ReaderOutput] = []
    reasons: list[str] = []
    for section in sections:
        text = Evidence(section.name, section.text)
        reader = reader_calls.find_reader(text)
        if reader is None or reader.name in ("deployment-file", "waiver-file"):
            continue
        reader_names.append(reader.name)
        section_records, reason = reader_calls.run_reader(reader, text)
        all_records.extend(reader_calls.move_source(entry, file, section.lines_before) for entry in section_records)
        if reason is not None:
            reasons.append(f"{section.shown}: {reason}")
    if not reader_names:
        return reader_calls.FileResult((), [], "none of its sections has a recognised format")
    return reader_calls.FileResult(tuple(dict.fromkeys(reader_names)), all_records, "; ".join(reasons) or None)


def _read_text(evidence: Evidence) -> reader_calls.FileResult:
    reader = reader_calls.find_reader(evidence)
    if _may_be_split(evidence, reader):
        result = _read_pasted(evidence, is_recognised=reader_calls.reads_whole_output(reader))
        if result is not None:
            return result
    if reader is None:
        return reader_calls.FileResult((), reader_calls.find_unread_list(evidence, None, []), _explain_unknown_format(evidence))
    records, reason = reader_calls.run_reader(reader, evidence)
    records += reader_calls.find_unread_list(evidence, reader, records)
    return reader_calls.FileResult((reader.name,), records, reason)


def _may_be_split(evidence: Evidence, reader: Reader | None) -> bool:
    if is_only_document(evidence.text):
        return False
    if reader is None or reader.name not in _NEVER_SPLIT:
        return True
    # A YAML line cannot start with a backtick, so a fence means a Markdown page that only quotes a deployment file.
    return "\n```" in evidence.head or evidence.text.startswith("```")


def _read_pasted(evidence: Evidence, *, is_recognised: bool) -> reader_calls.FileResult | None:
    """Read the separate outputs in a text, or return `None` if it is a single one. It `is_recognised` if a reader would take it whole."""
    from supportable.evidence.pasted.output_starts import output_starts

    text = evidence.text if len(evidence.text) <= PASTED_CHARS_MAX else evidence.head
    if _MAY_BE_PROMPT.search(text) is not None or any(tag in text for tag in _CODE_TAGS):
        from supportable.evidence.pasted.sessions import split_session

        between_prompts = split_session(evidence, len(text))
        if between_prompts is not None:
            from supportable.evidence.several_outputs import read_outputs

            return read_outputs(evidence.name, between_prompts)

    starts = output_starts(evidence.text, known=is_recognised)
    if starts or _may_be_wrapped(evidence.text) or _has_other_paragraphs(evidence, is_recognised=is_recognised):
        from supportable.evidence.pasted.sessions import CommandOutput
        from supportable.evidence.several_outputs import read_outputs

        result = read_outputs(evidence.name, [CommandOutput(evidence.name, evidence.text, 0)])
        return result if result.reader_names else None
    return None


def _may_be_wrapped(text: str) -> bool:
    """Whether a text may be output behind `#`, lines that were joined, or Ansible's output. Most files are ruled out cheaply."""
    if len(text) > PASTED_CHARS_MAX:
        return False
    lines = [line.strip() for line in text.split("\n") if line.strip()]
    comment_count = sum(line.startswith("#") for line in lines)
    if lines and 2 * comment_count >= len(lines):
        return True
    for line in lines:
        if len(line) > _JOINED_CHARS_MIN and any(sign in line for sign in _SIGNS_OF_JOINED_LINES):
            return True
    return " | rc=" in text or text.count(" | SUCCESS => {") > 1


def _has_other_paragraphs(evidence: Evidence, *, is_recognised: bool) -> bool:
    """Whether sentences or other paragraphs stand beside an output."""
    if _is_deep_in_archive(evidence) or len(evidence.text) > PASTED_CHARS_MAX:
        return False
    from supportable.evidence.pasted.paragraphs import find_spans

    if not is_recognised:
        from supportable.evidence.readers.not_evidence import explain_non_evidence

        # `_read_later_output` looks below a log.
        if lines_of_log(evidence.text.lstrip()) or explain_non_evidence(evidence):
            return False
    return bool(find_spans(evidence, reader_calls.find_paragraph_reader))


def _is_deep_in_archive(evidence: Evidence) -> bool:
    """Such files are spared the costly searches: they are not pasted text, and there can be thousands of them."""
    return evidence.name.count("/") > 1


def _explain_unknown_format(evidence: Evidence) -> str:
    if not evidence.text:
        return "the file is empty"
    from supportable.evidence.pasted.sessions import CommandOutput
    from supportable.evidence.pasted.wrapped_outputs import why_unread
    from supportable.evidence.readers.not_evidence import explain_non_evidence

    if reason := explain_non_evidence(evidence):
        return reason
    cause = why_unread(CommandOutput(evidence.name, evidence.head, 0))
    return "the file format was not recognised" + (f"; {cause}" if cause else "")


# Further attempts at pasted text.


def _is_better(retry: reader_calls.FileResult, first: reader_calls.FileResult) -> bool:
    """Whether a retry finds more, or as much without a problem. It never counts if one of the `WHOLE_FILE_READERS` took it."""

    def score(result: reader_calls.FileResult) -> tuple[int, bool]:
        result, _ = result.split_unread_lists()
        count = sum(len(entry.names) + 1 if type(entry) is NameList else 1 for entry in result.records)
        return count, result.reason is None

    return bool(retry.reader_names) and set(retry.reader_names).isdisjoint(reader_calls.WHOLE_FILE_READERS) and score(retry) > score(first)


def _retry_single_spaced(evidence: Evidence, first: reader_calls.FileResult) -> reader_calls.FileResult:
    """Read double-spaced text again without its empty lines, and return the better result."""
    from supportable.evidence.pasted.typography import single_spaced

    compact = single_spaced(evidence.text)
    if compact is None:
        return first
    text, original_numbers = compact
    retry = _read_once(evidence._replace(text=text))
    if not _is_better(retry, first):
        return first

    def original(line: int) -> int:
        return original_numbers[min(line, len(original_numbers)) - 1]

    records = []
    for entry in retry.records:
        line = entry.source.line
        records.append(reader_calls.move_source(entry, evidence.name, original(line) - line) if line else entry)
    reason = retry.reason and _CITED_LINE.sub(lambda cited: f"line {original(int(cited[1]))}: ", retry.reason)
    return reader_calls.FileResult(retry.reader_names, records, reason)


def _read_later_output(evidence: Evidence) -> reader_calls.FileResult | None:
    """Look for output that follows a log, or that starts beyond the characters that readers inspect."""
    text = evidence.text
    if is_document(text) or "\0" in evidence.head:
        return None
    log_lines = lines_of_log(text)
    offsets = () if _is_deep_in_archive(evidence) else range(_SEARCH_STEP, len(text) - _SEARCH_STEP, _SEARCH_STEP)
    lines_to_skip = [log_lines, *(text.count("\n", 0, offset) for offset in offsets)]
    for skipped_lines in lines_to_skip:
        if skipped_lines == 0:
            continue  # The text was already tried from its first line.
        rest = unwrap_text(Evidence(evidence.name, text.split("\n", skipped_lines)[-1]))
        reader = reader_calls.find_reader(rest)
        if reader is None or reader.name in reader_calls.WHOLE_FILE_READERS:
            continue
        # Any other start is an arbitrary line, perhaps in the middle of an output.
        is_end_of_log = skipped_lines == log_lines
        if is_end_of_log or reader_calls.reads_whole_output(reader):
            records, reason = reader_calls.run_reader(reader, rest, skipped_lines)
            return reader_calls.FileResult(
                (reader.name,), [reader_calls.move_source(entry, evidence.name, skipped_lines) for entry in records], reason
            )
    return None
