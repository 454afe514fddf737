"""The options and the output that the `supportable fleet` commands share.

An *inventory* is a table of many systems, such as a CSV export. Its *mapping* is a file that says which column holds which field.
A `FleetQuestion` names both, with the policies and the dates to check for.
"""

import argparse
import re
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import chain, repeat
from pathlib import Path

from supportable.cli.progress import draw_bar
from supportable.cli.question import policy_query_arguments, read_policy_query
from supportable.cli.terminal import print_report, set_progress, width
from supportable.cli.waiver_paths import is_waiver_file
from supportable.errors import UsageError, require_choice
from supportable.evidence.read import read_evidence
from supportable.files.save import save_text
from supportable.fleet import judging
from supportable.fleet.answered import NO_LIMIT, ProgressMessage
from supportable.fleet.reports.text import wrap_paragraphs

FORMAT_DEFAULT_HELP = "(default: by the file's extension, or else text)"


def inventory_argument(parser: argparse.ArgumentParser, *, several: bool = False) -> None:
    """Add INVENTORY."""
    parser.add_argument(
        "inventories" if several else "inventory",
        nargs="+" if several else None,
        metavar="INVENTORY",
        help="CSV, a workbook, Parquet, JSON or Ansible facts (a file, folder or glob), "
        "or a table: duckdb:FILE#TABLE, sqlite:FILE#TABLE, postgresql://...#TABLE"
        + ("; several are joined by host name, and a file of waivers may be among them" if several else ""),
    )


def mapping_argument(parser: argparse.ArgumentParser) -> None:
    """Add `--mapping`."""
    text = "maps columns to fields; repeat it for the next inventory (default: the mapping that `fleet init` would generate)"
    parser.add_argument("--mapping", action="append", default=[], metavar="FILE", help=text)


def fleet_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments that `fleet_question` reads."""
    parser.set_defaults(words_last=True)
    inventory_argument(parser, several=True)
    mapping_argument(parser)
    policy_query_arguments(parser, as_of="the date to check for (default: today)")


def full_argument(parser: argparse.ArgumentParser) -> None:
    """Add `--full`."""
    parser.add_argument("--full", action="store_true", help="show all details, and the quality of the data")


def distinct_limit_argument(parser: argparse.ArgumentParser) -> None:
    """Add `--different`, which trades detail for speed in a fleet with many distinct configurations."""
    parser.add_argument(
        "--different",
        type=_parse_limit,
        default=NO_LIMIT,
        metavar="N",
        help="with more than N distinct configurations, skip the answers and use only support levels, without assumptions; "
        "0 is fastest (default: all)",
    )


def _parse_limit(text: str) -> int:
    if text != "all" and not text.isdecimal():
        raise argparse.ArgumentTypeError(f"`{text}` is neither a whole number nor `all`")
    return NO_LIMIT if text == "all" else int(text)


def read_inputs(paths: Sequence[str], options: argparse.Namespace) -> judging.FleetQuestion:
    """Return the inventories, each with its mapping, and the waivers in the other files."""
    waiver_files = [path for path in paths if is_waiver_file(Path(path))]
    paths = [path for path in paths if path not in waiver_files]
    if not paths:
        raise UsageError(f"`{waiver_files[0]}` has only waivers", hint="name the inventory too")
    if len(options.mapping) > len(paths):
        raise UsageError("there are more mappings than inventories", hint="give one `--mapping` for each, in the same order")
    first, *further = zip(paths, chain(map(Path, options.mapping), repeat(judging.NORMAL)), strict=False)
    waivers = read_evidence(waiver_files).waivers if waiver_files else ()
    return judging.FleetQuestion(*first, further=tuple(further), waivers=waivers)


def fleet_question(options: argparse.Namespace) -> judging.FleetQuestion:
    """Return the inventories, mappings, policies and dates that the options name."""
    question = read_policy_query(options)
    inputs = read_inputs(options.inventories, options)
    return inputs._replace(documents=question.documents, packs=question.packs, as_of=question.as_of, known=question.known)


def show_progress(so_far: int | str) -> None:
    """Show progress: a number of deployments, or a message."""
    if isinstance(so_far, ProgressMessage):
        set_progress(f"{draw_bar(so_far.done, so_far.total)} {so_far}")
    elif isinstance(so_far, str):
        set_progress(so_far)
    else:
        set_progress(f"{so_far:,} systems checked".replace(",", " "))


def choose_format(format_option: str | None, file: str | None, formats: tuple[str, ...]) -> tuple[str, str | None]:
    """Return the format and the file of a report. Without `--format`, `FORMAT:FILE` or the extension decides, as in `check`.

    >>> choose_format(None, "fleet.html", ("text", "html")), choose_format(None, "html:fleet", ("text", "html"))
    (('html', 'fleet.html'), ('html', 'fleet'))
    """
    if format_option is not None:
        require_choice(format_option, formats, "format")
        return format_option, file
    prefix, _, path = (file or "").partition(":")
    if path and prefix in formats:
        return prefix, path
    extension = Path(file or "").suffix[1:].lower()
    return (extension if extension in formats else "text"), file


def choose_report(options: argparse.Namespace, formats: tuple[str, ...]) -> None:
    """Set `options.format` and `options.report`, for a command whose `-o` takes a table.

    `-o summary.html` and `-o json:FILE` cannot be tables, so they are moved from `options.output` to `options.report`.
    """
    if options.report is None and re.search(r"(?i)^(text|json|html):|^[^#]*\.(txt|json|html)$", options.output or ""):
        options.report, options.output = options.output, None
    if options.output and options.format is None:
        formats = tuple(name for name in formats if name != "csv")  # `-o` writes the rows already.
    options.format, options.report = choose_format(options.format, options.report, formats)


def save_or_print(report: str, file: str | None, counts: Iterable[str] = ()) -> None:
    """Print a report. If it has a file, write it there, and print only its `counts` and the file's name."""
    if file is None:
        print_report(report)
    else:
        save_text(Path(file), report)
        print_report("".join(f"{line}\n" for line in (*wrap_paragraphs(counts, width()), f"{file}: written")))


def name_written_tables(options: argparse.Namespace, *tables: str | None) -> None:
    """Name the tables and workbooks that were written, unless standard output is a document such as JSON."""
    if not options.report and options.format != "text":
        return
    for table in filter(None, tables):
        # The address of a database server may contain a password.
        shown = "The table in PostgreSQL" if table.startswith(("postgresql://", "postgres://")) else table
        print_report(f"{shown}: written\n")


class _PandasRefuser:
    """A finder for `sys.meta_path`. `None` in `sys.modules` would not do: Arrow's compiled code takes that for the module."""

    def find_spec(self, name: str, *_: object) -> None:
        """Refuse pandas, and leave all other modules to the next finder."""
        if name == "pandas":
            raise ModuleNotFoundError("pandas is hidden from this command", name=name)


@contextmanager
def hide_pandas() -> Iterator[None]:
    """Let pandas seem not to be installed, unless it is imported already.

    Arrow imports pandas, which is installed with Spark. That takes as long as a whole `check`, and no fleet needs it.
    """
    refuser = _PandasRefuser()
    sys.meta_path.insert(0, refuser)
    try:
        yield
    finally:
        sys.meta_path.remove(refuser)
