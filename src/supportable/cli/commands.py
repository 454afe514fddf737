"""Arguments -> one call of a package -> text and exit code. Only the faces print, read the clock or look at the environment.

Exit codes: 0 the required level is met, 1 no verdict could be made, 2 wrong use, 3 nothing to judge, 10 the required level
is not met, 11 undecided.
"""

from __future__ import annotations

import argparse
import gc
import os
import sys
from collections.abc import Mapping, Sequence
from importlib import import_module
from pathlib import Path
from typing import NoReturn

from supportable.cli.question import packs_of, question_arguments, question_of, vocabulary_argument
from supportable.cli.terminal import (
    FAILED,
    MET,
    NOT_MET,
    NOTHING,
    UNDECIDED,
    WRONG_USE,
    Command,
    choose,
    no_arguments,
    one_of,
    print_report,
    width,
)
from supportable.errors import SupportableError, UsageError, reason_of

FORMATS = ("text", "json", "markdown", "html", "sarif", "junit")


def run() -> NoReturn:
    """The command itself: `main`, without the collections of garbage and the tearing down that would cost a fifth of a short run."""
    gc.set_threshold(200_000, 50, 50)
    # A stream that was closed before we started is `None`; what would go there is lost, as the caller asked.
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
    """Run the command and return its exit code; nothing but a defect of ours gives a traceback."""
    given = list(sys.argv[1:] if arguments is None else arguments)
    try:
        code = _dispatch(given)
        sys.stdout.flush()
        return code
    except UsageError as error:
        _complain(error)
        return WRONG_USE
    except SupportableError as error:
        _complain(error, "no verdict was made" if given[:1] == ["check"] else "")
        return FAILED
    except BrokenPipeError:
        # The reader of our output has left (`| head`): not an error, and the interpreter must not complain at exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return FAILED
    except KeyboardInterrupt:
        print("supportable: interrupted", file=sys.stderr)
        return 130
    except OSError as error:
        where = f"{error.filename}: " if error.filename else ""
        print(f"supportable: {where}{reason_of(error)}", file=sys.stderr)
        return FAILED


def _complain(error: SupportableError, first: str = "") -> None:
    if first:
        print(f"supportable: {first}", file=sys.stderr)
    print(error if first else f"supportable: {error}", file=sys.stderr)


def _dispatch(given: list[str]) -> int:
    if given[:1] in (["--version"], ["version"]):
        from importlib.metadata import version

        print(f"supportable {version('supportable')}")
        return MET
    if given[:1] == ["complete"]:
        return int(import_module("supportable.cli.completion").complete(given[1:]))
    if given[:1] == ["help"] and given[1:2] and given[1] in {**_GROUPS, **top_commands()}:
        return _dispatch([*given[1:], "--help"])
    given = spelled_out(given)
    if given and given[0] in _GROUPS:
        return choose(f"supportable {given[0]}", _GROUPS[given[0]], inside(given[0]), given[1:])
    return choose("supportable", ABOUT, top_commands(), given)


def spelled_out(given: Sequence[str]) -> list[str]:
    """Return the words of a command line with the one that may be left out: `serve` alone is `serve start`."""
    starts = list(given[:1]) == ["serve"] and all(one.startswith("-") and one not in ("-h", "--help") for one in given[1:2])
    return ["serve", "start", *given[1:]] if starts else list(given)


ABOUT = "Says whether a cluster is supported by its vendors' published policies, by whom, what is wrong, and what to do."


_GROUPS = {
    "policy": "Shows, checks, compares and starts packs of policies.",
    "fleet": "Judges an inventory of many deployments, and says what to fetch next.",
    "case": "Runs a support case by the policy's own rules: who may ask what of whom, now and not yet, and what was asked out of turn.",
    "waiver": "Writes the text that asks an issuer for an exception.",
    "reproduce": "Plans, runs and decides trials that are to make an issue appear, with stated error rates.",
    "serve": "Runs the web console and its API on this machine: `supportable serve [--port N] [--data FOLDER]`.",
}


def every_command() -> dict[tuple[str, ...], Command]:
    """Return each command of the program by its words, those of groups included."""
    found: dict[tuple[str, ...], Command] = {}
    for name, command in top_commands().items():
        if name in _GROUPS:
            found |= {(name, one): below for one, below in inside(name).items()}
        else:
            found[(name,)] = command
    return found


def inside(name: str) -> Mapping[str, Command]:
    """Return the commands of a group, none for what is no group."""
    group: Mapping[str, Command] = import_module(f"supportable.cli.{name}").commands() if name in _GROUPS else {}
    return group


def top_commands() -> dict[str, Command]:
    """Return what can stand first after `supportable`."""
    return {
        "ask": _in_module("ask", "answer a question in your own words"),
        "search": _in_module("search", "find the rules closest to any words"),
        "init": _in_module("init", "write a deployment file to start from"),
        "check": _in_module("check", "check a deployment against its vendors' support policies"),
        "timeline": _in_module("timeline", "tell the level of one deployment over time, and what changes it"),
        "plan": _in_module("plan", "find the cheapest changes after which a deployment is supported"),
        "explain": Command(
            "show a clause: what it says, where it stands, what it reads, its examples; or those that speak of something",
            _explain_arguments,
            _explain,
        ),
        "facts": Command("show every fact read from evidence, and how to get those that are missing", _facts_arguments, _facts),
        "policy": Command("show, check, compare and start policies; find their gaps; import dates", no_arguments, _group),
        "waiver": Command("write the letter that asks an issuer for an exception", no_arguments, _group),
        "case": Command("run a support case by the policy's own rules", no_arguments, _group),
        "reproduce": Command("plan, run and decide trials that are to make an issue appear", no_arguments, _group),
        "fleet": Command("judge an inventory of many deployments", no_arguments, _group),
        "serve": Command("run the web console and its API on this machine", no_arguments, _group),
        "mcp": _in_module("mcp", "give your assistant these rules and verdicts as tools (Model Context Protocol)", machine=True),
        "collect": _in_module("collect", "gather evidence on this machine into one bundle, without secrets"),
        "doctor": Command("show what is installed and what works", no_arguments, _doctor),
        "completion": _in_module("completion", "print the script with which a shell completes this command", machine=True),
        "help": _in_module("help", "show the options of a command, or what there is about a word", machine=True),
    }


def _in_module(name: str, about: str, *, machine: bool = False) -> Command:
    """Return the command whose `arguments` and `run` stand in the module of its name, which only that command imports."""
    module = f"supportable.cli.{name}"
    return Command(
        about,
        lambda parser: import_module(module).arguments(parser),
        lambda options: int(import_module(module).run(options)),
        machine,
    )


def _group(_options: argparse.Namespace) -> int:
    raise AssertionError("a group of commands is dispatched before this one")


def exit_code(standing: str) -> int:
    """Return the exit code for how a deployment stands."""
    return {"met": MET, "not met": NOT_MET, "undecided": UNDECIDED, "nothing": NOTHING}[standing]


def _explain_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "words",
        metavar="CLAUSE|WORDS|PATH",
        nargs="+",
        help="the id of a clause, for example kb810986.hardware-listed-as-cluster, or words to look for, such as fencing; "
        "with --why-not evidence, as for `check`",
    )
    import_module("supportable.cli.why_not").arguments(parser)
    question_arguments(parser, as_of="say whether it is in force on this day (default: today)")


def _explain(options: argparse.Namespace) -> int:
    if options.why_not is not None:
        return int(import_module("supportable.cli.why_not").run(options))
    from supportable.authoring.packs import explain

    clause, *more = options.words
    more = more if "." in clause else []
    if more or options.document or options.format != "text":
        given = f"`{more[0]}`" if more else "`--document`" if options.document else "`--format`"
        raise UsageError(f"{given} means nothing for one clause", None, "`supportable explain --why-not full PATH...` asks about evidence")
    print_report(explain(options.words, question_of(options), width()))
    return MET


def _facts_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("paths", metavar="PATH", nargs="*", help="evidence, as for `check`")
    parser.add_argument(
        "--fields", action="store_true", help="print the catalogue of fields instead; with words, the fields that have them"
    )
    parser.add_argument(
        "--topics", action="store_true", help="print the topics that `uses` may name instead; with words, the topics that have them"
    )
    parser.add_argument("--why", metavar="FIELD", help="tell how the value of this field (or `nodes`) came about, and why it is unknown")
    parser.add_argument("--format", metavar="FORMAT", default="text", help="text or json (default: text)")
    vocabulary_argument(parser)


def _facts(options: argparse.Namespace) -> int:
    from supportable.evidence.why import facts_text, fields_text

    packs = packs_of(options)
    if options.topics and (options.fields or options.why is not None):
        raise UsageError("`--topics` goes with neither `--fields` nor `--why`", None, "ask one thing at a time")
    one_of(options.format, ("text", "json", *(["markdown"] if options.fields else [])), "format")
    if options.topics:
        from supportable.files.cache import cache_folder
        from supportable.policy.load import whole_packs
        from supportable.report.topics import render_topics

        print_report(render_topics(options.paths, whole_packs(packs, (), cache_folder(os.environ)), options.format, width()))
        return MET
    if options.why is not None:
        from supportable.evidence.why import why

        print_report(why(options.why, options.paths, options.format, width()))
        return MET
    if not options.fields and not options.paths:
        raise UsageError("no evidence was given", None, "name a PATH, or `--fields` for the catalogue")
    print_report(
        fields_text(options.paths, options.format, width()) if options.fields else facts_text(options.paths, options.format, width())
    )
    return MET


def _doctor(_options: argparse.Namespace) -> int:
    from supportable.cli.doctor import doctor
    from supportable.files.cache import cache_folder
    from supportable.policy.updates import updated_packs, updates_folder

    text, well = doctor(cache_folder(os.environ), updated_packs(updates_folder(os.environ)))
    print_report(text)
    return MET if well else FAILED
