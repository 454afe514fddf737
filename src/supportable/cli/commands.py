"""The entry point: the table of commands, dispatching, and the translation of errors into exit codes (docs/reference/command.md).

`supportable check cluster.yaml` runs the command `check`, and `supportable case open ...` the command `open` of the *group* `case`.
A command's module is imported only when it is used, so that the program starts fast. `explain`, `facts` and `doctor` are defined here.

Only the interfaces (`cli`, `serve`, `mcp`) print, read the clock or read the environment.
"""

import argparse
import gc
import os
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import NoReturn

from supportable.cli.command_table import CommandTable
from supportable.cli.question import load_extra_packs, pack_cache, policy_query_arguments, read_policy_query, vocabulary_argument
from supportable.cli.terminal import FAILED, MET, USAGE_ERROR, Command, no_arguments, print_report, run_chosen_command, width
from supportable.errors import SupportableError, UsageError, reason_of, require_choice
from supportable.policy.folders.updates import updated_packs, updates_folder


def run() -> NoReturn:
    """Run `main` and exit, avoiding the garbage collections and interpreter teardown that would take a fifth of a short run."""
    gc.set_threshold(200_000, 50, 50)
    # A stream that the caller closed is `None`; discard its output.
    sys.stdout = sys.stdout or Path(os.devnull).open("w")  # noqa: SIM115 - open as long as the process
    sys.stderr = sys.stderr or Path(os.devnull).open("w")  # noqa: SIM115 - as above
    try:
        code = main()
        sys.stderr.flush()
    except OSError:
        # Even the message could not be written.
        code = FAILED
    # Everything is written and flushed, and nothing is left open.
    os._exit(code)


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command and return its exit code. Only a bug produces a traceback."""
    argv = list(sys.argv[1:] if arguments is None else arguments)
    try:
        code = _dispatch(argv)
        sys.stdout.flush()
        return code
    except UsageError as error:
        _print_error(error)
        return USAGE_ERROR
    except SupportableError as error:
        _print_error(error, "the deployment could not be checked" if argv[:1] == ["check"] else "")
        return FAILED
    except BrokenPipeError:
        # The pipe was closed (`| head`). Redirect the stream, or the interpreter reports the error again at exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return FAILED
    except KeyboardInterrupt:
        print("supportable: interrupted", file=sys.stderr)
        return 130
    except OSError as error:
        where = f"{error.filename}: " if error.filename else ""
        print(f"supportable: {where}{reason_of(error)}", file=sys.stderr)
        return FAILED


def _print_error(error: SupportableError, heading: str = "") -> None:
    # A report may come before the error, and `run` exits without flushing.
    with suppress(OSError):
        sys.stdout.flush()
    if heading:
        print(f"supportable: {heading}", file=sys.stderr)
    print(error if heading else f"supportable: {error}", file=sys.stderr)


def _dispatch(argv: list[str]) -> int:
    if argv[:1] in (["--version"], ["version"]):
        from importlib.metadata import version

        print(f"supportable {version('supportable')}")
        return MET
    if argv[:1] == ["complete"]:
        from supportable.cli.completion import complete

        return complete(argv[1:], command_table())
    has_help_topic = len(argv) > 1 and argv[0] == "help"
    if has_help_topic and argv[1] in {**_GROUPS, **top_commands()}:
        return _dispatch([*argv[1:], "--help"])
    argv = with_default_subcommand(argv)
    if argv and argv[0] in _GROUPS:
        return run_chosen_command(f"supportable {argv[0]}", _GROUPS[argv[0]], subcommands_of(argv[0]), argv[1:])
    return run_chosen_command("supportable", ABOUT, top_commands(), argv)


def with_default_subcommand(argv: Sequence[str]) -> list[str]:
    """Return a command line with its default subcommand added: `serve` alone means `serve start`.

    >>> with_default_subcommand(["serve", "--port", "0"]), with_default_subcommand(["serve", "--help"])
    (['serve', 'start', '--port', '0'], ['serve', '--help'])
    """
    if not argv or argv[0] != "serve":
        return list(argv)
    rest = argv[1:]
    if rest and (not rest[0].startswith("-") or rest[0] in ("-h", "--help")):
        return list(argv)
    return ["serve", "start", *rest]


ABOUT = (
    "Checks a server, a cluster or a whole inventory against the vendors' support policies:"
    " is it supported, what is wrong, and how to fix it."
    " One policy is Microsoft's KB 810986, on Exchange with third-party cluster software: `supportable explain KB810986` shows it."
)


_GROUPS = {
    "policy": "Shows, validates, compares and creates policy packs.",
    "fleet": "Checks an inventory of many systems, and shows which data to collect next.",
    "case": "Says what support may demand and must do, and tracks a case. Sends nothing.",
    "waiver": "Writes a request to a vendor for an exception to a rule.",
    "reproduce": "Plans, runs and evaluates trials to reproduce an issue, with stated error rates.",
    "serve": "Runs the web console and its API on this machine: `supportable serve [--port N] [--data FOLDER]`.",
}


def command_table() -> CommandTable:
    """Return the table of all commands."""
    return CommandTable(ABOUT, top_commands(), subcommands_of)


def subcommands_of(name: str) -> Mapping[str, Command]:
    """Return the subcommands of a group, or none if `name` is not a group."""
    group: Mapping[str, Command] = import_module(_find_module(name)).commands() if name in _GROUPS else {}
    return group


def top_commands() -> dict[str, Command]:
    """Return the commands and groups that can follow `supportable`."""
    return {
        "ask": _lazy_command("ask", "answer a question in your own words"),
        "search": _lazy_command("search", "find the rules on a subject"),
        "init": _lazy_command("init", "create a deployment file, which describes a server or cluster"),
        "check": _lazy_command("check", "check a deployment against its vendors' support policies"),
        "timeline": _lazy_command("timeline", "show how a deployment's support changes over time"),
        "plan": _lazy_command("plan", "find the cheapest changes that make a deployment supported"),
        "explain": Command("show a rule with its source and examples, or list rules by keyword", _explain_arguments, _explain),
        "facts": Command("list the facts read from files, and how to get missing ones", _facts_arguments, _facts),
        "policy": Command("show, update, write and check policy packs (sets of rules)", no_arguments, _group),
        "waiver": Command("draft a request to a vendor for an exception to a rule", no_arguments, _group),
        "case": Command("get advice on a demand, or track a support case (sends nothing)", no_arguments, _group),
        "reproduce": Command("plan, run and evaluate attempts to reproduce an issue", no_arguments, _group),
        "fleet": Command("check an inventory of many systems", no_arguments, _group),
        "serve": Command("run the web console and its API, for yourself or a team", no_arguments, _group),
        "mcp": _lazy_command("mcp", "serve tools to an AI assistant (Model Context Protocol)", machine=True),
        "collect": _lazy_command("collect", "collect evidence from this machine, without secrets"),
        "doctor": Command("check the installation", no_arguments, _doctor),
        "completion": _lazy_command("completion", "print a shell completion script", machine=True),
        "help": _lazy_command("help", "show a command's options, or search the help", machine=True)._replace(run=_help),
    }


def _lazy_command(name: str, about: str, *, machine: bool = False) -> Command:
    """Return a command whose `arguments` and `run` are in the module of its name, which is imported only when the command is used."""
    module = _find_module(name)
    return Command(
        about,
        lambda parser: import_module(module).arguments(parser),
        lambda options: int(import_module(module).run(options)),
        machine,
    )


def _find_module(command: str) -> str:
    """Return the name of a command's module. A command with several modules has a folder, and starts in its `commands.py`."""
    has_folder = command in ("case", "check", "fleet", "policy", "serve")
    return f"supportable.cli.{command}.commands" if has_folder else f"supportable.cli.{command}"


def _group(_options: argparse.Namespace) -> int:
    raise AssertionError("a group of commands is dispatched before this one")


def _help(options: argparse.Namespace) -> int:
    from supportable.cli.help import print_help

    return print_help(options, command_table())


def _explain_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "words",
        metavar="CLAUSE|WORDS|PATH",
        nargs="+",
        help="a rule id, such as kb810986.hardware-listed-as-cluster, a document, such as KB810986, or keywords, such as fencing; "
        "with --why-not, evidence as for `check`",
    )
    import_module("supportable.cli.why_not").arguments(parser)
    policy_query_arguments(parser, as_of="show whether the rule is in effect on this date (default: today)")


def _explain(options: argparse.Namespace) -> int:
    if options.why_not is not None:
        return int(import_module("supportable.cli.why_not").run(options))
    from supportable.authoring.commands.packs import explain

    if (unused := _find_argument_for_evidence(options)) is not None:
        hint = "for evidence, use `supportable explain --why-not full PATH...`"
        raise UsageError(f"`{unused}` cannot be used when explaining a rule", hint=hint)
    print_report(explain(options.words, read_policy_query(options), width()))
    return MET


def _find_argument_for_evidence(options: argparse.Namespace) -> str | None:
    """Return the first argument of `explain` that has a meaning only with `--why-not`."""
    heading, *more = options.words
    is_rule_id = "." in heading
    if is_rule_id and more:
        return str(more[0])
    if options.document:
        return "--document"
    return "--format" if options.format != "text" else None


def _facts_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("paths", metavar="PATH", nargs="*", help="evidence, as for `check`")
    parser.add_argument("--fields", action="store_true", help="list all fields instead, or those that match the given words")
    parser.add_argument("--topics", action="store_true", help="list the topics for `uses` instead, or those that match the given words")
    parser.add_argument("--why", metavar="FIELD", help="show where the value of a field (or `nodes`) comes from, or why it is unknown")
    parser.add_argument("--format", metavar="FORMAT", default="text", help="text or json (default: text)")
    vocabulary_argument(parser)


def _facts(options: argparse.Namespace) -> int:
    from supportable.evidence.output.facts_command import facts_text, fields_text, why

    packs = load_extra_packs(options)
    if options.topics and (options.fields or options.why is not None):
        raise UsageError("`--topics` cannot be combined with `--fields` or `--why`", hint="use one of them")
    formats = ("text", "json", "markdown") if options.fields else ("text", "json")
    require_choice(options.format, formats, "format")
    if options.topics:
        from supportable.policy.load import load_all_packs
        from supportable.report.topics import render_topics

        print_report(render_topics(options.paths, load_all_packs(packs, (), pack_cache()), options.format, width()))
        return MET
    if options.why is not None:
        print_report(why(options.why, options.paths, options.format, width()))
        return MET
    if not options.fields and not options.paths:
        raise UsageError("no evidence given", hint="specify a PATH, or use `--fields` to list the fields")
    render = fields_text if options.fields else facts_text
    print_report(render(options.paths, options.format, width()))
    return MET


def _doctor(_options: argparse.Namespace) -> int:
    from supportable.cli.doctor import doctor

    text, healthy = doctor(pack_cache(), updated_packs(updates_folder(os.environ)))
    print_report(text)
    return MET if healthy else FAILED
