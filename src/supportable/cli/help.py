"""`supportable help`: a command's options, a keyword search of commands, facts and rules, and the manual page.

The manual page is generated from the table of commands, so it lists all of them.
"""

import argparse

from supportable.cli.command_table import CommandTable
from supportable.cli.help_layout import read_examples
from supportable.cli.question import packs_today
from supportable.cli.terminal import MET, print_report, run_chosen_command, width
from supportable.errors import UsageError
from supportable.formatting.templates import fill_template
from supportable.formatting.words import wrap_lines

EXIT_CODES = {
    "0": "supported, or success",
    "1": "error, such as a mistake in a file or a file that cannot be written",
    "2": "incorrect usage",
    "3": "nothing to check",
    "10": "not supported, or below the required level; with --fail-on, a system is in that group or a more urgent one",
    "11": "more information needed, not covered by any rule, or dependent on assumptions; never with --fail-on",
}
MATCHES_MAX = 10
"""How many matches each section of a search shows."""


def arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("words", metavar="WORD", nargs="*", help="a command, or a keyword such as fencing")
    parser.add_argument("--man", action="store_true", help="print the manual page in `man` format")


def print_help(options: argparse.Namespace, table: CommandTable) -> int:
    """Print the help. `commands.main` handles `help COMMAND` before this is called."""
    if options.man:
        print_report(manual_page(table))
        return MET
    if not options.words:
        return run_chosen_command("supportable", table.about, table.commands, ["--help"])
    text = search_help(options.words, table, width())
    if not text:
        words = " ".join(options.words)
        raise UsageError(f"no help found for `{words}`", hint="`supportable help` lists the commands")
    print_report(text)
    return MET


def search_help(words: list[str], table: CommandTable, width: int) -> str:
    """Return the commands, facts and rules that mention these words, or an empty string."""
    from supportable.authoring.showing.clause_search import clauses_about
    from supportable.evidence.output.fields_report import fields_with

    commands = [(" ".join(("supportable", *path)), command.help) for path, command in table.every_command().items()]
    try:
        fields = [(field.name, field.meaning) for field in fields_with(words)]
    except UsageError:
        fields = []
    clauses = [(match.clause.id, match.sentence) for match in clauses_about(packs_today(), words)]
    text = " ".join(words)
    matching_commands = [command for command in commands if all(word.casefold() in " ".join(command).casefold() for word in words)]
    exit_codes = list(EXIT_CODES.items()) if "exit" in text.casefold().split() else []
    sections = (
        ("Commands", matching_commands, "supportable help"),
        ("Exit codes", exit_codes, ""),
        ("Facts", fields, f"supportable facts --fields {text}"),
        ("Rules", clauses, f"supportable explain {text}"),
    )
    lines: list[str] = []
    for title, matches, command_for_all in sections:
        if matches:
            lines += ["", title]
        for name, description in matches[:MATCHES_MAX]:
            lines += [f"  {name}", *wrap_lines(description, width, 6, 6)]
        if len(matches) > MATCHES_MAX:
            lines += wrap_lines(f"{len(matches) - MATCHES_MAX} more: {command_for_all}", width, 2, 4)
    return "\n".join(lines[1:]) + "\n" if lines else ""


def manual_page(table: CommandTable) -> str:
    """Return the manual page in man(7) format. It leaves options to `supportable help COMMAND`."""
    contents = {"about": table.about, "commands": table.every_command(), "examples": read_examples(), "exit_codes": EXIT_CODES}
    return fill_template("cli", "supportable.1", escape=_escape, **contents)


def _escape(text: str) -> str:
    """Escape text for troff: backslashes, hyphens, and a first character that would start a macro."""
    escaped = text.replace("\\", r"\e").replace("-", r"\-")
    return rf"\&{escaped}" if escaped[:1] in (".", "'") else escaped
