"""What the commands about cases share: where cases are kept, who writes, when something happened, and the reports.

In: arguments and the environment. Out: an open store, a case, a report. Times are given and shown in the local time zone, and kept as UTC.
"""

from __future__ import annotations

import argparse
import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

from supportable.case import casework
from supportable.case.casework import CaseFile
from supportable.case.moments import local_time, moment_typed
from supportable.case.reports import CaseReport, reporter
from supportable.cli import named
from supportable.cli.question import question_arguments
from supportable.cli.settings import settings
from supportable.cli.terminal import one_of, width
from supportable.files.cache import cache_folder

FORMATS = ("text", "json", "html")
PLAIN = ("text", "json")


def store_arguments(parser: argparse.ArgumentParser, formats: Sequence[str] = FORMATS) -> None:
    """Take where cases are kept, and the format."""
    parser.add_argument(
        "--store",
        metavar="PLACE",
        help="the case store: a file, or postgresql://... (default: SUPPORTABLE_STORE, or your data folder)",
    )
    format_argument(parser, formats)


def format_argument(parser: argparse.ArgumentParser, formats: Sequence[str] = FORMATS) -> None:
    """Take one of the formats that a command has."""
    parser.add_argument("--format", metavar="FORMAT", default="text", help=f"output format: {', '.join(formats)} (default: text)")
    parser.set_defaults(formats=tuple(formats))


def case_arguments(parser: argparse.ArgumentParser) -> None:
    """Take a case."""
    parser.add_argument("case", metavar="CASE", help="the id of a case; `supportable case list` lists them")
    component_argument(parser)
    store_arguments(parser)


def component_argument(parser: argparse.ArgumentParser) -> None:
    """Take the third-party component that a command is about."""
    parser.add_argument(
        "--component", metavar="NAME", default="", help="the third-party component, by product, maker or kind (default: the suspected one)"
    )


def entry_arguments(parser: argparse.ArgumentParser, files: str = "--file") -> None:
    """Take what every entry of a case may have: when it happened, who makes it, and files."""
    parser.add_argument("--at", metavar="TIME", help="when it happened, in local time: 14:30, `yesterday`, 2026-11-25T15:30 (default: now)")
    parser.add_argument("--person", metavar="NAME", help="the author of this entry (default: SUPPORTABLE_PERSON, or your user name)")
    parser.add_argument(
        files,
        "--file",
        dest="files",
        metavar="FILE",
        action="append",
        default=[],
        help="a file to attach and store with the case; up to 10 MB (repeatable)",
    )
    store_arguments(parser)
    parser.set_defaults(words_last=True)


def word(typed: str) -> str:
    """Return a word of a fixed list as the list writes it.

    >>> word("Not resolved")
    'not-resolved'
    """
    return "-".join(typed.lower().split())


def person(given: str | None) -> str:
    """Return who makes an entry."""
    if given is not None:
        return given
    return next((os.environ[name] for name in ("SUPPORTABLE_PERSON", "USER", "LOGNAME", "USERNAME") if os.environ.get(name)), "")


def judging_arguments(parser: argparse.ArgumentParser) -> None:
    """Take whose policy is to judge, and for which day."""
    parser.add_argument("--issuer", type=named.issuer, metavar="ISSUER", default="", help="the vendor of the case, if several apply")
    question_arguments(parser)


def now() -> str:
    """Return the time in UTC, as logs write it."""
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def moment(given: str | None, now: str) -> str:
    """Return when something happened, as logs write it."""
    return now if given is None else moment_typed(given, datetime.now().astimezone())


def where_kept(options: argparse.Namespace) -> str:
    """Return where the cases of a command are kept."""
    return options.store or casework.default_store({"SUPPORTABLE_STORE": settings().store, **os.environ})


@contextmanager
def open_store(options: argparse.Namespace) -> Iterator[casework.CaseStore]:
    """Open the place where cases are kept, for as long as the block lasts."""
    one_of(options.format, options.formats, "format of this command")
    store = casework.store_at(where_kept(options))
    try:
        yield store
    finally:
        store.close()


def cache() -> Path | None:
    """Return where compiled packs are kept."""
    return cache_folder(os.environ)


def load(store: casework.CaseStore, options: argparse.Namespace) -> CaseFile:
    """Return the case that the command names, for the component that it names."""
    return casework.load_case(store, options.case, cache()).about(getattr(options, "component", ""))


def report_in(options: argparse.Namespace) -> CaseReport:
    """Return the reports in the format that was asked for."""
    one_of(options.format, options.formats, "format of this command")
    return reporter(options.format, width(), local_time)
