"""The table of the `supportable fleet` commands, and `init`, `normalise`, `check` and `explain`.

They work on an *inventory*: a table of many systems, such as a CSV export. `fleet init hosts.csv` proposes a *mapping*, a file that says
which column holds which field. `fleet check hosts.csv` then checks every system, and prints a summary.

Each command is a pair of functions: `_NAME_arguments` declares its options, and `_NAME` runs it and returns the exit code.
Reports go to standard output; progress goes to standard error, on a terminal only.
"""

import argparse
import re
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext
from functools import partial
from pathlib import Path

from supportable.answer.gate import GateResult, groups_meet
from supportable.answer.groups import Group
from supportable.cli.fail_on import add_fail_on, note_unknown_passed, refuse_fail_on_with
from supportable.cli.fleet import over_time, shared
from supportable.cli.given_system import spell_command
from supportable.cli.question import load_extra_packs, pack_cache, vocabulary_argument
from supportable.cli.terminal import MET, NOTHING, Command, colour, exit_code, print_note, print_report, today, width, write_draft
from supportable.errors import UsageError, require_choice
from supportable.files.installation import shell_word
from supportable.fleet import judging, on_spark
from supportable.fleet.answered import NO_LIMIT, PLANS_MAX
from supportable.fleet.inventory.formats.interrupts import cancel_queries_on_interrupt
from supportable.fleet.left_out import LeftOut
from supportable.fleet.output.outputs import is_workbook
from supportable.fleet.reports.headline import describe_unapplied_terms
from supportable.fleet.reports.text import introduce_check
from supportable.fleet.undated_software import render_advice
from supportable.formatting.numbers import many
from supportable.formatting.words import printable
from supportable.report.rendering import render

_NEEDS_REVIEW = re.compile(r"---|# `|(# )?(sheet|key|without_key|instance|join|leave_out|everywhere):|# dates:|names:| *# .*\?$|  .*, of: ")
"""Matches the lines of a generated mapping that the user should confirm or complete, such as `key: cluster` or `# sheet: Hosts`."""


def commands() -> Mapping[str, Command]:
    """Return the `fleet` subcommands."""
    table = {
        "init": Command("generate a starter mapping from the columns of an inventory", _init_arguments, _init),
        "normalise": Command("convert an inventory to normalised Parquet, for example for Spark", _normalise_arguments, _normalise),
        "check": Command("check every system in an inventory", _check_arguments, _check),
        "diff": over_time.DIFF,
        "plan": over_time.PLAN,
        "forecast": over_time.FORECAST,
        "explain": Command("show the full result for one system in an inventory", _explain_arguments, _explain),
    }
    return {name: command._replace(run=partial(_interruptible, command.run)) for name, command in table.items()}


def _interruptible(run: Callable[[argparse.Namespace], int], options: argparse.Namespace) -> int:
    is_on_spark = getattr(options, "engine", "") == "spark"
    with cancel_queries_on_interrupt(), nullcontext() if is_on_spark else shared.hide_pandas():
        return run(options)


def _init_arguments(parser: argparse.ArgumentParser) -> None:
    shared.inventory_argument(parser)
    parser.add_argument("-o", "--output", metavar="FILE", help="the output file (default: standard output)")
    vocabulary_argument(parser)


def _init(options: argparse.Namespace) -> int:
    load_extra_packs(options)  # Loads the fields and products that the mapping may use.
    text = judging.start_mapping(options.inventory)
    if options.output is None:
        print_report(text)
    else:
        write_draft(Path(options.output), text)
        check = f"supportable fleet check {shell_word(options.inventory)} --mapping {shell_word(options.output)}"
        check += "".join(f" --pack {shell_word(pack)}" for pack in options.pack)
        numbered_lines = enumerate(text.splitlines(), 1)
        review_lines = [f"  line {number}: {line.strip()}\n" for number, line in numbered_lines if _NEEDS_REVIEW.match(line)]
        review = "Review these lines. Those that begin with # have no effect until you remove the #.\n" if review_lines else ""
        print_report(f"Created {options.output}.\n{review}{''.join(review_lines)}When the mapping is complete, run:\n  {check}\n")
    return MET


def _normalise_arguments(parser: argparse.ArgumentParser) -> None:
    parser.set_defaults(words_last=True)
    shared.inventory_argument(parser, several=True)
    shared.mapping_argument(parser)
    vocabulary_argument(parser)
    parser.add_argument("-o", "--output", metavar="FILE", required=True, help="the Parquet file to write")


def _normalise(options: argparse.Namespace) -> int:
    if Path(options.output).suffix.lower() != ".parquet":
        raise UsageError(f"`{options.output}` does not end in .parquet", hint="the normalised inventory is written as one Parquet file")
    # The day decides only which of two conflicting files is the worse.
    question = shared.read_inputs(options.inventories, options)._replace(packs=load_extra_packs(options), as_of=today(), known=today())
    report = judging.normalise(question, Path(options.output), pack_cache())
    counts = f"{many(report.deployments)} from {many(report.rows, 'row')}; {many(report.rows_set_aside, 'row')} skipped"
    lines = [f"{options.output}: {counts}", *report.omissions, *describe_unapplied_terms(report), *report.proposal]
    print_report("".join(f"{printable(line)}\n" for line in lines))
    return MET if report.deployments else NOTHING


def _check_arguments(parser: argparse.ArgumentParser) -> None:
    shared.fleet_arguments(parser)
    parser.add_argument(
        "--change",
        action="append",
        default=[],
        metavar="CHANGE",
        help="list the systems that this change would make worse, written as for `check --change` (repeatable)",
    )
    parser.add_argument(
        "--engine",
        metavar="ENGINE",
        default="tables",
        help="tables (default: lookup tables, in this process), duckdb (a slower cross-check, one distinct row at a time), "
        "spark (needs the extra `spark`, and Java or --remote; OUT is then a folder of .parquet, .csv or .jsonl files)",
    )
    parser.add_argument(
        "--master", metavar="URL", help="with --engine spark: a master such as local[4] or spark://HOST:PORT (default: local[*])"
    )
    parser.add_argument("--remote", metavar="URL", help="with --engine spark: a Spark Connect server, sc://HOST:PORT; needs no Java here")
    parser.add_argument(
        "-o",
        "--output",
        metavar="OUT",
        help="write one row per system and vendor to a file (.parquet, .csv, .jsonl or .ndjson; text formats also .gz) or a new table: "
        "duckdb:FILE#TABLE, sqlite:FILE#TABLE, postgresql://USER@HOST/DATABASE#TABLE; FILE.xlsx is the workbook of --answers",
    )
    parser.add_argument(
        "--answers",
        metavar="OUT",
        help="write one row per system with its group, findings and fixes: a workbook (.xlsx), or a destination as for -o",
    )
    shared.distinct_limit_argument(parser)
    shared.full_argument(parser)
    parser.add_argument(
        "--deciding", action="store_true", help="also find the missing facts that would decide the most results (several times slower)"
    )
    parser.add_argument("--format", metavar="FORMAT", help=f"the format of the summary: text, json or html {shared.FORMAT_DEFAULT_HELP}")
    parser.add_argument("--report", metavar="FILE", help="where to write the summary (default: standard output)")
    add_fail_on(parser, "0 all supported without assumptions; 10 some not supported, or limited; 11 some undecided, or with assumptions")
    parser.add_argument("--exit-zero", action="store_true", help="exit with 0 regardless of the result")


def _check(options: argparse.Namespace) -> int:
    shared.choose_report(options, ("text", "json", "html"))
    _refuse_conflicting_options(options)
    if options.change:
        from supportable.cli.fleet.change import check_fleet_change

        code = check_fleet_change(options)
        return MET if options.exit_zero else code
    if is_workbook(options.output) and options.answers is None:
        options.answers, options.output = options.output, None

    cache = pack_cache()
    full = options.full or options.deciding
    question = _question_for_check(options, full=full)
    coloured = options.report is None and colour()
    if options.engine == "spark":
        cluster = on_spark.Cluster(options.master, options.remote)
        checked = on_spark.check_fleet(question, options.output, shared.show_progress, cache, cluster, options.answers)
    else:
        checked = judging.check_fleet(question, options.output, shared.show_progress, cache, options.engine, options.answers)
    report = judging.render(checked, options.format, width(), full, colour=coloured, plan=_spell_plan(options))
    shared.save_or_print(report, options.report, introduce_check(checked))
    shared.name_written_tables(options, options.output, options.answers)

    result = checked.standing
    if options.fail_on and checked.answers is not None and result is not GateResult.NOTHING:
        result = groups_meet(checked.answers.urgency_with_risks if options.accept_risks else checked.answers.urgency, options.fail_on)
        note_unknown_passed(options, checked.answers.urgency)
        if checked.report.left_out:
            _note_left_out(checked.report.left_out, options)
            if options.fail_on is Group.UNKNOWN:
                result = GateResult.NOT_MET
    return MET if options.exit_zero else exit_code(result)


def _refuse_conflicting_options(options: argparse.Namespace) -> None:
    require_choice(options.engine, judging.ENGINES, "engine")
    if options.engine != "spark" and (options.master or options.remote):
        raise UsageError("`--master` and `--remote` apply only to Spark", hint="add `--engine spark`")
    if options.master and options.remote:
        raise UsageError("`--master` and `--remote` cannot be used together", hint="a Spark Connect server has its own master")
    without_groups = {"--document": options.document, "--change": options.change, "--different": options.different != NO_LIMIT}
    refuse_fail_on_with(options, without_groups)


def _question_for_check(options: argparse.Namespace, *, full: bool) -> judging.FleetQuestion:
    """Return what to check, without the slow searches whose results the report would not show."""
    is_html = options.format == "html"
    shows_fixes = is_html or (options.format == "text" and full)
    question = shared.fleet_question(options)._replace(
        different_max=options.different,
        plans_max=PLANS_MAX if is_html else 0,
        names_releases=shows_fixes,
        shows_levels=options.format != "text",
    )
    return question if options.deciding else question._replace(searches=0, alone=False)


def _note_left_out(parts: Sequence[LeftOut], options: argparse.Namespace) -> None:
    """Name the parts of the inventory that were not checked, such as a missing page. A CI log would otherwise not show them."""
    sys.stdout.flush()
    if not options.report and options.format != "text":
        for part in parts:
            print_note(printable(part.text))
    if options.fail_on is not Group.UNKNOWN:
        return
    for kind in dict.fromkeys(part.kind for part in parts):
        if kind == "pages":
            print_note("A missing page fails `--fail-on unknown`.")
        elif kind == "software":
            print_note("A list of software that was not read fails `--fail-on unknown`.")
        else:
            print_note(f"A {kind} that was not checked fails `--fail-on unknown`. To choose one {kind}, write `FILE#{kind.upper()}`.")


def _spell_plan(options: argparse.Namespace) -> str:
    # The address of a database may contain a password.
    inventories = ["INVENTORY" if path.startswith("postgres") else path for path in options.inventories]
    mappings = [word for path in options.mapping for word in ("--mapping", path)]
    return spell_command("fleet plan", [*inventories, *mappings], options)


def _explain_arguments(parser: argparse.ArgumentParser) -> None:
    shared.fleet_arguments(parser)
    parser.add_argument("key", metavar="KEY", help="the key of the system, or the name of one of its nodes")
    parser.add_argument("--format", metavar="FORMAT", default="text", help="as for `supportable check` (default: text)")


def _explain(options: argparse.Namespace) -> int:
    require_choice(options.format, ("text", "json", "markdown", "html", "sarif", "junit"), "format")
    judgement = judging.explain_key(shared.fleet_question(options), options.key, pack_cache())
    report = render(judgement, options.format, width=width())
    if options.format == "text" and judgement.answer is not None:
        report += render_advice(judgement.answer.typed_words.undated_software, width())
    print_report(report)
    return MET
