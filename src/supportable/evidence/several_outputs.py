"""Reads a text that holds the outputs of several commands, such as a pasted terminal.

`dispatch.py` has cut the text at its prompts. Each output goes to its own reader here, and the results are joined into one.
For `cat /etc/os-release` followed by `ls`, that is the operating system, with a reason such as "1 other line not read, after `ls`".
"""

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import chain

from supportable.evidence import reader_calls
from supportable.evidence.command_hints import field_hint
from supportable.evidence.pasted.later_changes import after_change, changes_cluster
from supportable.evidence.pasted.output_starts import output_starts
from supportable.evidence.pasted.paragraphs import find_spans, is_words
from supportable.evidence.pasted.sessions import CommandOutput, cut_spans, split_output
from supportable.evidence.pasted.unwrapping import unwrap_text
from supportable.evidence.pasted.wrapped_outputs import limit_to_proven, why_unread, without_wrapping
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import Source

_MISSING_FILE = re.compile(r"cat: \S+: No such file or directory")
"""All that `cat` prints for a file that a node does not have, which leaves nothing to read."""
_LEFTOVER = "this text was not recognised; if it is output, put its prompt and command above it"
_LEFTOVERS_MAX = 3
_PROGRAMS_MAX = 5
_PROGRAM_LENGTH_MAX = 60


def read_outputs(file: str, outputs: Sequence[CommandOutput]) -> reader_calls.FileResult:
    """Pass each output to its reader. Count the unrecognised lines and report the commands that printed them."""
    reader_names: list[str] = []
    records: list[ReaderOutput] = []
    reasons: list[str] = []
    unrecognised: list[CommandOutput] = []
    unread_lists: list[ReaderOutput] = []
    for output, text, reader in _pair_with_readers(outputs):
        printed = output.text.strip()
        if changes_cluster(output.command):
            # These commands print nothing if they succeed. Without a host in its prompt, a command may be only a proposal.
            succeeded = bool(output.machine) and not printed
            records = after_change(records, output.command, Source(file, output.lines_before), succeeded=succeeded)
        if not printed or _MISSING_FILE.fullmatch(printed):
            continue

        output_records: list[ReaderOutput] = []
        if reader is not None and reader.name not in reader_calls.WHOLE_FILE_READERS:
            reader_names.append(reader.name)
            output_records, failure = reader_calls.run_reader(reader, text, output.lines_before)
            proven, limits = limit_to_proven(output, output_records, failure)
            records.extend(reader_calls.move_source(entry, file, output.lines_before) for entry in proven)
            reasons += limits
        elif output.command and (cause := why_unread(output)):
            reasons.append(f"line {output.lines_before + 1}: {cause}")
        else:
            unrecognised.append(output)
        for entry in reader_calls.find_unread_list(text, reader, output_records):
            unread_lists.append(reader_calls.move_source(entry, file, output.lines_before))

    if records and not reader_names:
        # The records are all from commands that change the cluster.
        reader_names.append(reader_calls.OPTION_LINES)
    reasons += _explain_unrecognised(unrecognised, are_others_read=bool(reader_names))
    if not reader_names and not reasons:
        return reader_calls.FileResult((), unread_lists, "none of the output in it has a recognised format")
    return reader_calls.FileResult(tuple(dict.fromkeys(reader_names)), records + unread_lists, "; ".join(reasons) or None)


def _explain_unrecognised(outputs: Sequence[CommandOutput], *, are_others_read: bool) -> list[str]:
    """Return a reason for each of the first texts without a command, and one for all commands together."""
    without_command = [output for output in outputs if not output.command]
    leftovers = [output for output in without_command if output.is_leftover]
    reasons = [f"line {output.lines_before + 1}: {_LEFTOVER}" for output in leftovers[:_LEFTOVERS_MAX]]
    commands = dict.fromkeys(output.command for output in outputs if output.command)
    if not commands:
        return reasons
    count = 0
    for output in outputs:
        count += sum(1 for line in output.text.split("\n") if line.strip())
    other = " other" if are_others_read else ""
    noun = "line" if count == 1 else "lines"
    return [*reasons, f"{count}{other} {noun} not read, after {_name_programs(commands)}{field_hint(commands)}"]


def _name_programs(commands: Collection[str]) -> str:
    """Return only the programs of these commands. Arguments, and variables that are set before a command, may hold a password.

    >>> _name_programs(["PGPASSWORD=x psql -l", "ls /etc", "ls"])
    '`psql`, `ls`'
    """
    programs = []
    for command in commands:
        words = (word for word in command.split() if "=" not in word)
        programs.append(next(words, ""))
    distinct = list(dict.fromkeys(programs))
    return ", ".join(f"`{program[:_PROGRAM_LENGTH_MAX]}`" for program in distinct[:_PROGRAMS_MAX])


def _pair_with_readers(outputs: Sequence[CommandOutput]) -> Iterator[tuple[CommandOutput, Evidence, Reader | None]]:
    """Yield each output with its cleaned text and its reader, splitting outputs that follow each other without a prompt."""
    for output in chain.from_iterable(without_wrapping(whole, _name_reader) for whole in outputs):
        text = _clean_text(output)
        reader = reader_calls.find_reader(text)
        starts = output_starts(text.text, known=reader_calls.reads_whole_output(reader))
        pieces = split_output(output._replace(text=text.text), starts) if starts else [output]
        for piece in chain.from_iterable(map(_split_at_paragraphs, pieces)):
            piece_text = _clean_text(piece)
            is_uncut = piece is output
            piece_reader = reader if is_uncut else reader_calls.find_reader(piece_text)
            # A person's sentences between two outputs are not reported as unrecognised output.
            if piece_reader or is_uncut or not is_words(piece_text):
                yield piece, piece_text, piece_reader


def _split_at_paragraphs(output: CommandOutput) -> list[CommandOutput]:
    text = _clean_text(output)
    spans = [] if output.was_one_line else find_spans(text, reader_calls.find_paragraph_reader)
    return list(cut_spans(output._replace(text=text.text), spans)) if spans else [output]


def _name_reader(output: CommandOutput) -> str | None:
    reader = reader_calls.find_reader(_clean_text(output))
    return None if reader is None or reader.name in reader_calls.WHOLE_FILE_READERS else reader.name


def _clean_text(output: CommandOutput) -> Evidence:
    return unwrap_text(Evidence(output.name, output.text))
