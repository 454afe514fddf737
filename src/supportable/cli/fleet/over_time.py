"""The `supportable fleet` commands that look at more than one day: `plan`, `forecast` and `diff`.

Each takes an *inventory*, a table of many systems. `plan` lists the changes that keep them supported, and `forecast` the dates on which
they lose support. `diff` compares two *sides*: two inventories, two dates (`--as-of 2026-01-01..2027-01-01`), or two revisions of a
policy.
"""

import argparse
import sys
from collections import Counter
from pathlib import Path

from supportable.answer.recommendation import YEARS
from supportable.cli import terminal
from supportable.cli.fail_on import add_fail_on, note_unknown_passed, refuse_fail_on_with
from supportable.cli.fleet import shared
from supportable.cli.question import documents_argument, issuers_argument, load_extra_packs, pack_argument, pack_cache
from supportable.errors import UsageError, require_choice
from supportable.facts.dates import years_after
from supportable.fleet import judging
from supportable.fleet.answered import NO_LIMIT
from supportable.fleet.comparing import over_time
from supportable.fleet.reports.diff_words import describe_gate, describe_time, introduce_diff
from supportable.fleet.reports.headline import introduce_forecast
from supportable.fleet.results import FleetDiff
from supportable.formatting.numbers import many
from supportable.formatting.words import Cutoff, printable
from supportable.policy.engine.clauses import Level


def _plan_arguments(parser: argparse.ArgumentParser) -> None:
    shared.fleet_arguments(parser)
    parser.add_argument("--to", metavar="LEVEL", default="full", help="the target support level: full or limited (default: full)")
    issuers_argument(parser, "plan only for this vendor (repeatable; default: all)")
    parser.add_argument("--until", metavar="DATE", help="the date until which the result must stay supported (default: three years ahead)")
    parser.add_argument("--keep", action="append", default=[], metavar="FIELD", help="do not change this field (repeatable)")
    parser.add_argument(
        "--allow", action="append", default=[], metavar="FIELD=VALUES", help="restrict this field to these comma-separated values"
    )
    parser.add_argument("--cost", metavar="FILE", help="your own model of changes and costs, which overrides the built-in one")
    shared.distinct_limit_argument(parser)
    parser.add_argument(
        "-o", "--output", metavar="OUT", help="write one row per system to a workbook (.xlsx), a file or a table, as in `fleet check`"
    )
    parser.add_argument(
        "--format", metavar="FORMAT", help=f"text, json, html, or csv for the rows instead of the summary {shared.FORMAT_DEFAULT_HELP}"
    )
    parser.add_argument("--report", metavar="FILE", help="where to write the report (default: standard output)")


def _plan(options: argparse.Namespace) -> int:
    from supportable.fleet.planning import make as plan
    from supportable.fleet.planning.configuration_plans import Outcome
    from supportable.fleet.reports.plan_words import introduce_plan
    from supportable.plan.model.option_values import parse_field_name, parse_field_values
    from supportable.plan.stages.request import Request

    require_choice(options.to, ("full", "limited"), "level to plan for")
    shared.choose_report(options, plan.FORMATS)
    if options.format == "csv" and options.output:
        hint = "use only one of them; `--report FILE` saves the CSV to a file"
        raise UsageError("`--format csv` and `-o` both write the rows", hint=hint)
    keep = tuple(parse_field_name(name) for name in options.keep)
    cost = Path(options.cost) if options.cost else None
    allowed_values = parse_field_values(options.allow, keep, "--allow")
    question = shared.fleet_question(options)._replace(different_max=options.different)
    cache = pack_cache()
    until = None if options.until is None else terminal.parse_date(options.until)
    if until and until < question.as_of:
        raise UsageError(f"`--until {options.until}` is before {question.as_of}", hint="specify a later date")
    request = Request(Level[options.to.upper()], tuple(options.issuer), keep, allowed_values, cost, until=until)
    if options.format == "csv":
        fleet_plan, text = plan.plan_fleet_as_csv(question, request, shared.show_progress, cache)
    else:
        fleet_plan = plan.plan_fleet(question, request, options.output, shared.show_progress, cache)
        text = plan.render(fleet_plan, options.format, terminal.width())
    shared.save_or_print(text, options.report, [*introduce_plan(fleet_plan), *fleet_plan.report.omissions])
    shared.name_written_tables(options, options.output)
    if not fleet_plan.planned:
        # No system needs a plan: either some stay supported as they are, or there was nothing to check.
        return terminal.MET if fleet_plan.outcomes[Outcome.NOTHING_TO_DO] else terminal.NOTHING
    has_plan_for_all = fleet_plan.lifted == fleet_plan.planned
    if has_plan_for_all:
        return terminal.MET
    return terminal.NOT_MET if fleet_plan.outcomes[Outcome.NO_WAY] else terminal.UNDECIDED


def _forecast_arguments(parser: argparse.ArgumentParser) -> None:
    shared.fleet_arguments(parser)
    parser.add_argument("--until", metavar="DATE", help="the last date of the forecast (default: three years ahead)")
    shared.distinct_limit_argument(parser)
    shared.full_argument(parser)
    parser.add_argument("--format", metavar="FORMAT", help=f"text, json, html, or ics for a calendar {shared.FORMAT_DEFAULT_HELP}")
    parser.add_argument("-o", "--output", metavar="FILE", help="the output file (default: standard output)")


def _forecast(options: argparse.Namespace) -> int:
    options.format, options.output = shared.choose_format(options.format, options.output, ("text", "json", "html", "ics"))
    question = shared.fleet_question(options)._replace(different_max=options.different)
    until = years_after(question.as_of, YEARS) if options.until is None else terminal.parse_date(options.until)
    if until <= question.as_of:
        raise UsageError(f"`{until}` is not after `{question.as_of}`", hint="`--until` must be later than `--as-of` (default: today)")
    forecast = over_time.forecast_fleet(question, until, shared.show_progress, pack_cache())
    report = over_time.render_forecast(forecast, options.format, terminal.width(), options.full)
    shared.save_or_print(report, options.output, introduce_forecast(forecast))
    return terminal.MET


def _diff_arguments(parser: argparse.ArgumentParser) -> None:
    shared.inventory_argument(parser)
    parser.add_argument("later", metavar="LATER", nargs="?", help="the later inventory (default: the same)")
    shared.mapping_argument(parser)
    parser.add_argument("--later-mapping", metavar="FILE", help="the mapping of LATER (default: the same)")
    parser.add_argument("--before", action="append", default=[], metavar="PACK@REV", help="use this pack for the earlier side (repeatable)")
    parser.add_argument("--after", action="append", default=[], metavar="PACK@REV", help="use this pack for the later side (repeatable)")
    documents_argument(parser, "check against this document only (repeatable)")
    pack_argument(parser, "also use this pack, on both sides (repeatable)")
    parser.add_argument("--as-of", metavar="DATE[..DATE]", help="the dates to check for, before and after (default: today)")
    parser.add_argument(
        "--known", metavar="DATE[..DATE]", help="use only policies published by these dates, before and after (default: today)"
    )
    shared.distinct_limit_argument(parser)
    shared.full_argument(parser)
    parser.add_argument("--format", metavar="FORMAT", help=f"text, json or html {shared.FORMAT_DEFAULT_HELP}")
    parser.add_argument("-o", "--output", metavar="FILE", help="the output file (default: standard output)")
    add_fail_on(parser, "0 whatever changed", which="a system that is new or worse")


def _diff(options: argparse.Namespace) -> int:
    refuse_fail_on_with(options, {"--document": options.document, "--different": options.different != NO_LIMIT})
    options.format, options.output = shared.choose_format(options.format, options.output, ("text", "json", "html"))
    earlier, later = _make_sides(options)
    if earlier == later and options.before == options.after:
        hint = "specify a second inventory, `--before` or `--after PACK@REV`, or two dates (`--as-of DATE..DATE`)"
        raise UsageError("both sides are the same", hint=hint)
    diff = over_time.diff_fleets(earlier, later, options.before, options.after, shared.show_progress, accept_risks=options.accept_risks)
    diff = diff._replace(fail_on=options.fail_on)
    if options.fail_on and diff.changed is None:
        hint = "compare the inventory in parts, or use `fleet check --fail-on`"
        raise UsageError(f"`--fail-on` compares at most {many(over_time.ROWS_COMPARED)}", hint=hint)
    coloured = options.output is None and terminal.colour()
    report = over_time.render_diff(diff, options.format, terminal.width(), options.full, colour=coloured)
    shared.save_or_print(report, options.output, introduce_diff(diff))
    if not options.fail_on:
        return terminal.MET
    _note_gate(diff, options)
    return terminal.exit_code(diff.standing)


def _make_sides(options: argparse.Namespace) -> tuple[judging.FleetQuestion, judging.FleetQuestion]:
    """Return what to check before and after. What the options do not state for the later side is the same as before."""
    earlier_as_of, later_as_of = _parse_two_days(options.as_of)
    earlier_known, later_known = _parse_two_days(options.known)
    if options.known:
        earlier_known, later_known = Cutoff(earlier_known), Cutoff(later_known)
    first, *_ = shared.read_inputs([options.inventory, options.later or options.inventory], options).list_files()
    if first.waivers:
        raise UsageError("`fleet diff` takes no file of waivers", hint="add it to each side with `fleet normalise`")
    earlier = first._replace(
        documents=tuple(options.document),
        packs=load_extra_packs(options),
        as_of=earlier_as_of,
        known=earlier_known,
        different_max=options.different,
    )
    later = earlier._replace(
        inventory=options.later or options.inventory,
        mapping=Path(options.later_mapping or next(reversed(options.mapping), judging.NORMAL)),
        as_of=later_as_of,
        known=later_known,
    )
    return earlier, later


def _note_gate(diff: FleetDiff, options: argparse.Namespace) -> None:
    """For the CI log, say what was not compared, and why `--fail-on` failed or passed."""
    sys.stdout.flush()
    if options.output or options.format != "text":
        left_out = [part.text for part in diff.reports[-1].left_out]
        for sentence in (*left_out, *describe_time(diff), *describe_gate(diff)):
            terminal.print_note(printable(sentence))
    note_unknown_passed(options, Counter(change.row.group for change in diff.systems if change.is_new_or_worse))


def _parse_two_days(text: str | None) -> tuple[str, str]:
    """Parse `DATE` or `DATE..DATE` into the dates before and after; the default for both is today."""
    if text is None:
        return (terminal.today(),) * 2
    first, dots, last = text.partition("..")
    return terminal.parse_date(first), terminal.parse_date(last if dots else first)


DIFF = terminal.Command("show which systems changed between two inventories, dates or policy revisions", _diff_arguments, _diff)
PLAN = terminal.Command("plan the changes that a fleet needs, with due dates", _plan_arguments, _plan)
FORECAST = terminal.Command("show which systems lose support, and when", _forecast_arguments, _forecast)
