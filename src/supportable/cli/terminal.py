"""What all commands share: exit codes, argument parsing, terminal width and colours, and progress output.

`run_chosen_command` parses a command line and runs a `Command`. The command prints its result with `print_report` (standard output), and
anything else with `print_note` or `set_progress` (standard error), so that the progress line never mixes with other text.
`run_chosen_command` also sets the only state here: `_display` and `_lines`.

Every run imports this module, so it must import nothing slow.
"""

from __future__ import annotations

import argparse
import os
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache
from io import TextIOWrapper
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple, NoReturn

from supportable.cli.help_layout import ADVANCED, is_advanced_option, overview, read_examples
from supportable.errors import UsageError, require_choice, suggest
from supportable.files.settings import COLOR_MODES, Settings, read_settings

if TYPE_CHECKING:
    from supportable.answer.gate import GateResult
    from supportable.cli.progress import ProgressLine

MET = 0  # Success, or the system has the required level of support.
FAILED = 1
USAGE_ERROR = 2
NOTHING = 3  # There was nothing to check.
NOT_MET = 10  # The system is below the required level.
UNDECIDED = 11  # Facts are missing, or the answer rests on assumptions.

_OUTPUT_OPTIONS = ("output", "report", "answers", "report_wrong")


def exit_code(result: GateResult) -> int:
    """Return the exit code for the result of a check."""
    from supportable.answer.gate import GateResult

    return {GateResult.MET: MET, GateResult.NOT_MET: NOT_MET, GateResult.UNDECIDED: UNDECIDED, GateResult.NOTHING: NOTHING}[result]


class Parser(argparse.ArgumentParser):
    """An argument parser that raises `UsageError` instead of exiting, and lists advanced options last."""

    def __init__(self, formatter_class: type[argparse.HelpFormatter] = argparse.HelpFormatter, **settings: Any) -> None:
        # Without a width, argparse would import `shutil` to ask for it. Its colours would not follow `--color`.
        super().__init__(formatter_class=lambda prog: formatter_class(prog, width=width()), color=False, **settings)
        self._advanced = self.add_argument_group(ADVANCED)

    def add_argument(self, *names: Any, **settings: Any) -> argparse.Action:
        """Add an argument, under "Advanced" if few people need it."""
        if is_advanced_option(self.prog, names[0]):
            return self._advanced.add_argument(*names, **settings)
        return super().add_argument(*names, **settings)

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Parse arguments. If the command sets `words_last`, free text may follow the options."""
        if self.get_default("words_last"):
            return self.parse_known_intermixed_args(args, namespace)
        return super().parse_known_args(args, namespace)

    def parse_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Parse all arguments. On Windows, expand the wildcards in paths."""
        options = super().parse_args(args, namespace)
        if sys.platform == "win32":
            from supportable.cli.wildcards import expand_wildcards

            expand_wildcards(self._actions, options)
        return options

    def format_help(self) -> str:
        """Return the help and then the examples, which argparse would wrap in mid-command."""
        examples = [f"  # {purpose}\n  {line}\n" for purpose, line in read_examples().get(self.prog, {}).items()]
        return super().format_help() + ("\nExamples:\n" + "\n".join(examples) if examples else "")

    def error(self, message: str) -> NoReturn:
        """Raise `UsageError`."""
        raise UsageError(message[:1].lower() + message[1:], hint=f"`{self.prog} --help` shows the usage")


class Command(NamedTuple):
    """A command: its one-line help, a function that adds its arguments, and one that runs it."""

    help: str
    arguments: Callable[[argparse.ArgumentParser], None]
    run: Callable[[argparse.Namespace], int]
    is_for_programs: bool = False


def no_arguments(_parser: argparse.ArgumentParser) -> None:
    """Take no arguments."""


def run_chosen_command(program: str, about: str, commands: Mapping[str, Command], argv: Sequence[str]) -> int:
    """Run the command that the first word names, and return its exit code. Without a word, list the commands."""
    if argv and argv[0] in commands:
        return _run_command(f"{program} {argv[0]}", commands[argv[0]], argv[1:])
    if argv and not argv[0].startswith("-"):
        raise UsageError(f"unknown command `{argv[0]}`", hint=suggest(argv[0], commands, f"commands: {', '.join(commands)}"))
    descriptions = {name: command.help for name, command in commands.items()}
    parser = Parser(
        prog=program,
        usage=f"{program} COMMAND ...",
        description=overview(program, about, descriptions, width()),
        epilog=f"`{program} COMMAND --help` shows a command's options.",
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.parse_args(argv)
    parser.print_help()
    return MET if argv else USAGE_ERROR


def _run_command(name: str, command: Command, arguments: Sequence[str]) -> int:
    options = build_parser(name, command).parse_args(arguments)
    _display["color"] = options.color or ""
    if options.color is not None:
        require_choice(options.color, COLOR_MODES, "value of `--color`")
    is_for_programs = command.is_for_programs or getattr(options, "format", None) not in (None, "text")
    if is_for_programs and isinstance(sys.stdout, TextIOWrapper):
        # Output for programs has the same bytes on every system.
        sys.stdout.reconfigure(encoding="utf-8", newline="\n")
    if any(getattr(options, option, None) for option in _OUTPUT_OPTIONS):
        from supportable.cli.outputs import protect_inputs

        for file, copy in protect_inputs(options, _OUTPUT_OPTIONS).items():
            print_note(f"{file} is also an input; its contents are kept in {copy}")
    with _progress_shown(name):
        return command.run(options)


def build_parser(program: str, command: Command) -> Parser:
    """Return the parser of a command."""
    parser = Parser(prog=program, description=command.help[:1].upper() + command.help[1:] + ".")
    command.arguments(parser)
    parser.add_argument("--color", metavar="WHEN", help="use colours: auto, always, never (default: auto, only in a terminal)")
    return parser


_display: dict[str, str] = {"color": ""}
"""The display options given on this run's command line."""
_lines: list[ProgressLine] = []
"""The progress line, if one is shown."""


@contextmanager
def _progress_shown(activity: str) -> Iterator[None]:
    """Show a progress line if standard error is a terminal and the work takes more than a second."""
    if not sys.stderr.isatty():
        yield
        return
    # Imported here so that scripts do not pay for importing `threading`.
    from supportable.cli.progress import ProgressLine

    _lines[:] = [ProgressLine(activity, width)]
    try:
        yield
    finally:
        clear_progress()


def set_progress(text: str) -> None:
    """Update the progress line."""
    for line in _lines:
        line.show(text)


def print_note(sentence: str) -> None:
    """Print a permanent line to standard error."""
    for line in _lines:
        line.print_line(sentence)
    if not _lines:
        sys.stderr.write(f"{sentence}\n")


def write_draft(path: Path, text: str) -> None:
    """Write a file for the user to edit, and say where its earlier contents are."""
    from supportable.files.save import save_draft

    if copy := save_draft(path, text):
        print_note(f"{path} had other contents; they are kept in {copy}")


def clear_progress() -> None:
    """Remove the progress line before other output."""
    while _lines:
        _lines.pop().end()


def read_line(prompt: str) -> str:
    """Prompt for a line of input."""
    clear_progress()
    return input(prompt)


def today() -> str:
    """Return the local date."""
    return time.strftime("%Y-%m-%d")


def parse_date(text: str) -> str:
    """Return a date in ISO format; raise `UsageError` if the text is not a date."""
    # Imported here because most runs are for today, and the command must start fast.
    from datetime import date

    try:
        return date.fromisoformat(text).isoformat()
    except ValueError:
        from supportable.facts.written_dates import read_date_argument

        return read_date_argument(text)


def outputs_argument(parser: argparse.ArgumentParser, about: str) -> None:
    """Add the repeatable `-o`, whose values `parse_output` reads."""
    parser.add_argument("-o", "--output", action="append", default=[], metavar="FILE", help=about)


def parse_output(text: str, by_suffix: Mapping[str, str]) -> tuple[str, Path]:
    """Return the format and path of FILE or FORMAT:FILE; `by_suffix` maps extensions to formats."""
    form, colon, name = text.partition(":")
    if colon and form in by_suffix.values():
        return form, Path(name)
    suffix = Path(text).suffix.lower()
    if suffix not in by_suffix:
        hint = f"use FORMAT:FILE, for example `json:{text}`, or one of the extensions {', '.join(by_suffix)}"
        raise UsageError(f"cannot tell the format of `{text}` from its extension", hint=hint)
    return by_suffix[suffix], Path(text)


@cache
def settings() -> Settings:
    """Return the user's settings; raise `UsageError` if the file is unreadable or invalid."""
    return read_settings(os.environ)


def width() -> int:
    """Return the text width: from COLUMNS, else the settings, else the terminal. COLUMNS and the terminal are limited to 40 to 100."""
    # `shutil.get_terminal_size` does the same, but importing it costs 2 ms of every start.
    try:
        columns = int(os.environ.get("COLUMNS") or 0)
        if not columns and settings().width:
            return settings().width
        columns = columns or os.get_terminal_size(sys.stdout.fileno()).columns
    except ValueError, OSError:
        columns = 80
    return max(40, min(columns, 100))


def colour() -> bool:
    """Return whether to use colours: by `--color`, else NO_COLOR, else the settings, else the terminal."""
    when = _display["color"] or ("never" if os.environ.get("NO_COLOR") else settings().color)
    if when != "auto":
        return when == "always"
    return sys.stdout.isatty() and os.environ.get("TERM") != "dumb"


def print_report(text: str) -> None:
    """Write a report to standard output."""
    clear_progress()
    # A terminal that cannot show a character shows a question mark, never a traceback.
    encoding = sys.stdout.encoding or "utf-8"
    sys.stdout.write(text.encode(encoding, "replace").decode(encoding))
