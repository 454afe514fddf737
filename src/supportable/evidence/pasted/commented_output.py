"""Finds command output that has `#` before every line, as vendors' guides print it:

    sudo pcs status
    # Cluster name: web
    # Stack: corosync

In a configuration file, `#` turns a setting off instead. So comments count as output only if all other lines of the text are commands
(`uncomment_blocks`), and if their format is not that of such a file (`is_output`).
"""

import re
from itertools import groupby

from supportable.evidence.pasted.sessions import COMMANDS, CommandOutput

_COMMAND = re.compile(rf"(?:sudo [\w/-]|(?:{COMMANDS})(?: |$))")
# Names of readers: those of configuration files, and those of settings that a cluster tool may also print.
_CONFIGURATION_FILES = ("corosync-conf", "galera-cnf", "os-release", "patroni-yml", "sysconfig-sbd", "veritas-main-cf", "vmx")
_PRINTED_BY_CLUSTER_TOOLS = ("crm-configure", "pacemaker-option-lines")


def uncomment_blocks(output: CommandOutput) -> list[CommandOutput]:
    """Return each block of comments without its signs, as the output of the command above it. Other text gives nothing."""
    all_lines = output.text.split("\n")
    filled_lines = [(index, line.strip()) for index, line in enumerate(all_lines) if line.strip()]
    if not all(line.startswith("#") or _COMMAND.match(line) for _, line in filled_lines):
        return []
    command = output.command
    pieces = []
    for is_comment, group in groupby(filled_lines, key=lambda entry: entry[1].startswith("#")):
        numbers, texts = zip(*group, strict=True)
        if not is_comment:
            command = texts[-1].removeprefix("sudo ")
            continue
        first, last = numbers[0], numbers[-1]
        text = "".join(re.sub(r"^[ \t]*# ?", "", line) + "\n" for line in all_lines[first : last + 1])
        pieces.append(output.of_command(command, text, first))
    return pieces


def is_output(reader: str, command: str) -> bool:
    """Return whether comments that this reader recognises, below this command, show what is in effect and not what is turned off."""
    if reader in _PRINTED_BY_CLUSTER_TOOLS:
        return command.startswith(("pcs ", "crm ", "cibadmin "))
    return reader not in _CONFIGURATION_FILES
