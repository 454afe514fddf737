"""Restores the line breaks of output that a web form, a chat or a log joined into one line.

Breaks that were written as `\\n` are restored exactly. Breaks that became spaces can only be guessed, in a few formats, from the words
that begin their lines. Such a result is marked with `OutputDoubt.BREAKS`, because other breaks may be missing.

>>> _restore_breaks("NAME=SLES VERSION=15 VERSION_ID=15.5 ID=sles")[0].splitlines()
['NAME=SLES', 'VERSION=15', 'VERSION_ID=15.5', 'ID=sles']
"""

import re

from supportable.evidence.pasted.sessions import CommandOutput, OutputDoubt
from supportable.evidence.pasted.unwrapping import is_document

# How the lines of each format begin: `Current DC:` in `pcs status`, `Quorate:` in `corosync-quorumtool`, and so on.
_PACEMAKER_STARTS = (
    r"(?:\* )?(?:Cluster name|Cluster Summary|WARNINGS?|Status of pacemakerd|Stack|Current DC|Last updated|Last change|Node List|Online"
    r"|OFFLINE|Full [Ll]ist of [Rr]esources|Active [Rr]esources|Daemon Status|PCSD Status|Failed (?:Resource |Fencing )?Actions"
    r"|Resource Group|Clone Set|Master/Slave Set|Node \S{1,255}):"
    r"|(?:\* )?[0-9]{1,4} (?:[Nn]odes?|[Rr]esources?|resource instances?) configured"
    r"|(?:\* )?[\w.:-]{1,200} \((?:ocf|stonith|systemd|lsb):"
)
_QUORUM_STARTS = (
    r"(?:Cluster|Quorum|Votequorum|Membership) information|-{10,80}(?= )|(?:Name|Config Version|Transport|Secure auth|Date|Quorum provider"
    r"|Nodes|Node ID|Ring ID|Quorate|Expected votes|Highest expected|Total votes|Quorum|Flags):"
)
_HOSTNAMECTL_STARTS = (
    r"(?:(?:Static|Transient|Pretty) hostname|Icon name|Chassis|Deployment|Location|Machine ID|Boot ID|Virtualization|Operating System"
    r"|CPE OS Name|Kernel|Architecture|Hardware Vendor|Hardware Model|Firmware Version):"
)
_OS_RELEASE_STARTS = r"[A-Z][A-Z_]{1,40}="
_FORMATS = (
    (("Current DC: ", "Stack: corosync"), _PACEMAKER_STARTS),
    (("Quorum provider: ",), _QUORUM_STARTS),
    (("Static hostname: ",), _HOSTNAMECTL_STARTS),
    (("VERSION_ID=",), _OS_RELEASE_STARTS),
)
"""Words that identify a format, and how its lines begin."""
_LINES_MIN = 4
_JOINED_CHARS_MIN = 100
_WORDS_MIN = 12

LOST_BREAKS = "its lines seem to have been joined into one"
PASTE_AGAIN = "paste it again as a code block, or attach it as a file"


def with_breaks(output: CommandOutput) -> list[CommandOutput]:
    """Cut an output into its joined lines, each with its breaks restored, and the text between them. Without any, return nothing."""
    lines = output.text.split("\n")
    pieces, start = [], 0
    # If the prompt was joined too, the whole output looks like one long command.
    restored = _restore_breaks(output.command)
    if restored is not None:
        session, _ = restored
        command, _, text = session.partition("\n")
        restored_output = output._replace(text=text + "\n", lines_before=output.lines_before - 1, command=command)
        pieces.append(restored_output._replace(doubt=OutputDoubt.BREAKS, was_one_line=True))
        output = output._replace(command="")
    for index, line in enumerate(lines):
        restored = _restore_breaks(line.strip())
        if restored is None:
            continue
        text, doubt = restored
        pieces.append(output._replace(text="\n".join(lines[start:index]), lines_before=output.lines_before + start))
        restored_output = output._replace(text=text + "\n", lines_before=output.lines_before + index, was_one_line=True)
        pieces.append(restored_output._replace(doubt=output.doubt or doubt))
        start = index + 1
    if pieces:
        pieces.append(output._replace(text="\n".join(lines[start:]), lines_before=output.lines_before + start))
    return [piece for piece in pieces if piece.text.strip()]


def _restore_breaks(line: str) -> tuple[str, OutputDoubt | None] | None:
    """Return the line with its breaks and what stays uncertain about it, or `None` if it does not seem to be joined."""
    if line.count("\\n") >= _LINES_MIN - 1:
        # Inside a longer string, the first and the last line may have been cut.
        doubt = OutputDoubt.END if '"' in line[-2:] else None
        return line.replace("\\r", "").replace("\\n", "\n").replace("\\t", "\t").replace('\\"', '"'), doubt
    for markers, beginning in _FORMATS:
        if any(marker in line for marker in markers):
            text, count = re.subn(rf"(?:^| )({beginning})", r"\n\1", " ".join(line.split()))
            return (text.lstrip("\n"), OutputDoubt.BREAKS) if count >= _LINES_MIN else None
    return None


def looks_joined(text: str) -> bool:
    """Return whether most of a text is one long line that is no sentence: over a third of its words have digits or punctuation."""
    longest = max(text.split("\n"), key=len)
    words = longest.split()
    is_long = len(longest) >= _JOINED_CHARS_MIN and len(words) >= _WORDS_MIN
    is_most_of_text = 3 * len(longest) > 2 * len(text)
    if not (is_long and is_most_of_text):
        return False
    plain_words = sum(word.rstrip(".,?!").replace("'", "").isalpha() or not word.isascii() for word in words)
    return 3 * plain_words < 2 * len(words) and not is_document(text) and "\0" not in text
