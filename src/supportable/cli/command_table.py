"""The table of commands as a value. `help` and `completion` are in the table and describe it, so it is passed to them."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

from supportable.cli.terminal import Command


class CommandTable(NamedTuple):
    """What the program does, and the commands and groups that can follow its name."""

    about: str
    commands: Mapping[str, Command]
    subcommands_of: Callable[[str], Mapping[str, Command]]
    """Imports a group and returns its commands; there are none for any other word."""

    def every_command(self) -> dict[tuple[str, ...], Command]:
        """Return every command by its words, including the subcommands of groups."""
        commands_by_words: dict[tuple[str, ...], Command] = {}
        for name, command in self.commands.items():
            subcommands = self.subcommands_of(name)
            if not subcommands:
                commands_by_words[(name,)] = command
            for word, subcommand in subcommands.items():
                commands_by_words[name, word] = subcommand
        return commands_by_words
