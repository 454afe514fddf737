"""Quoting for systemd units (systemd.service(5), "Command lines"; systemd.syntax(7), "Quoting")."""

import json
from collections.abc import Sequence


def command_line(command: Sequence[str]) -> str:
    """Return a command as the value of `ExecStart`, in which systemd expands nothing.

    >>> print(command_line(["/opt/my tools/run", "100%"]))
    "/opt/my tools/run" "100%%"
    """
    return " ".join(json.dumps(word, ensure_ascii=False).replace("%", "%%").replace("$", "$$") for word in command)
