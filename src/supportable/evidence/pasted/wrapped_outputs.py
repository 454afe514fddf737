"""Frees one command's output of what hides it from the readers (the parsers of single formats), and limits what they may conclude.

Before reading, `without_wrapping` undoes three things, in this order:

1. The command ran on several machines, as with `pdsh -w n1,n2 uname -r` (`remote_outputs.py`).
2. A guide printed `#` before each line (`commented_output.py`).
3. A web form joined the lines into one (`joined_lines.py`).

After reading, `limit_to_proven` drops the records (the reader's facts) that the text does not prove. `cat /etc/os-release` in a container,
for example, does not show the system of a node.
"""

from collections.abc import Callable, Iterator

from supportable.evidence.pasted.commented_output import is_output, uncomment_blocks
from supportable.evidence.pasted.joined_lines import LOST_BREAKS, PASTE_AGAIN, looks_joined, with_breaks
from supportable.evidence.pasted.sessions import CommandOutput, OutputDoubt, without_own_machine, without_unnamed_machine
from supportable.evidence.pasted.unwrapping import PASTED_CHARS_MAX
from supportable.evidence.readers.reader import ReaderOutput

_CONTAINER_REASON = "the system of a container is not that of a node, and was not used"
_UNKNOWN_MACHINE_REASON = "it is not clear which machine printed this: print each name before its output, as in `echo $host; ssh $host ...`"
_JOINED_REASON = f"{LOST_BREAKS}, so lists, counts and missing settings are treated as unknown: {PASTE_AGAIN}"


def without_wrapping(output: CommandOutput, reader_of: Callable[[CommandOutput], str | None]) -> Iterator[CommandOutput]:
    """Yield the outputs inside an output. `reader_of` names the reader that recognises one; text that none does stays as it is."""
    for part in _by_machine(output):
        if len(part.text) > PASTED_CHARS_MAX:
            yield part
            continue
        blocks = []
        for block in uncomment_blocks(part):
            reader = reader_of(block)
            if reader and is_output(reader, block.command):
                blocks.append(block)
        for block in blocks or [part]:
            pieces = with_breaks(block)
            is_restored = any(piece.was_one_line and reader_of(piece) for piece in pieces)
            yield from pieces if is_restored else [block]


def _by_machine(output: CommandOutput) -> list[CommandOutput]:
    if not (output.command.startswith(("for ", "pdsh ", "clush ")) or " | rc=" in output.text or " => {" in output.text):
        return [output]
    # Imported lazily for fast startup: few sessions reach other machines.
    from supportable.evidence.pasted.remote_outputs import split_by_machine

    return split_by_machine(output)


def why_unread(output: CommandOutput) -> str | None:
    """Return the cause, if a wrapping may be why no reader recognises an output."""
    if output.doubt is OutputDoubt.MACHINE:
        return _UNKNOWN_MACHINE_REASON
    return f"{LOST_BREAKS}: {PASTE_AGAIN}" if looks_joined(output.text) else None


def limit_to_proven(output: CommandOutput, records: list[ReaderOutput], reason: str | None) -> tuple[list[ReaderOutput], list[str]]:
    """Return the records that the output proves, each on its machine, and why anything was not used. `reason` is the reader's own."""
    where = f"line {output.lines_before + 1}"
    reasons = [reason] if reason else []
    if output.doubt is OutputDoubt.BREAKS:
        # The reader's own reason would cite a line that the file does not have.
        reasons = [f"{where}: {_JOINED_REASON}"]
    if output.is_from_container:
        kept_records = without_own_machine(records)
        if len(kept_records) < len(records):
            records, reasons = kept_records, [f"{where}: {_CONTAINER_REASON}", *reasons]
    if output.doubt is OutputDoubt.MACHINE:
        kept_records = without_unnamed_machine(records)
        if len(kept_records) < len(records):
            records, reasons = kept_records, [f"{where}: {_UNKNOWN_MACHINE_REASON}", *reasons]
    if output.was_one_line:
        records = [entry._replace(source=entry.source._replace(line=1)) for entry in records]
    return [output.assign_machine(entry) for entry in output.keep_proven(records)], reasons
