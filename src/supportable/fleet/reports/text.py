"""Renders `fleet check` as terminal text, and has helpers that the fleet's other text reports share.

The report is the counts, a row for each system ("deployment"), and what to do next:

    Act now: 2. Ends soon: 1. Unknown: 1. Fine: 1.

    Act now    old    Fabrikam  Windows Server 2008 R2 ended on 14 January 2020

Without answers, it has each vendor's ("issuer's") levels of support when nothing is assumed. A clause is one of a vendor's rules, and
`says` maps its id to its text. A loss is a coming end of support.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from supportable.answer.groups import Group
from supportable.fleet.answered import EndOfSupport, FleetAnswers, describe_age_of
from supportable.fleet.inventory.report import GROUPING_NOTES, PARTLY_UNGROUPED, UNGROUPED, InventoryReport
from supportable.fleet.reports import headline
from supportable.fleet.results import ClauseReason, FleetCheck, IssuerSummary
from supportable.formatting.levels import LevelCounts, keep_largest, level_words, levels_in_words
from supportable.formatting.numbers import many, number, share
from supportable.formatting.words import day_in_words, days_in_words, printable, wrap_lines
from supportable.names import issuer_name
from supportable.names.single_values import explain_ambiguous_number
from supportable.report.system_rows import ROWS_MAX, render_table

SHOWN = 10
GROUPS_SHOWN = 5
COUNT_WIDTH = 14


def render_check(fleet: FleetCheck, width: int = 80, full: bool = False, *, colour: bool = False, plan: str = "") -> str:
    """Render the systems by urgency. The details appear only with `full`, or if there are no answers."""
    answers = fleet.answers
    title = f"{fleet.where}: {many(fleet.report.deployments)}, {days_in_words(fleet.as_of, fleet.known)}"
    lines = wrap_paragraphs([title, *introduce_check(fleet)], width)
    if answers is not None:
        lines += ["", *render_table(answers.rows, width, colour=colour, full=full)]
        if answers.in_support or any(row.has_only_dates for row in answers.rows):
            lines += ["", *wrap_paragraphs(["Where no cluster is known, only end dates were checked."], width)]
    if answers is None or full:
        lines += _render_details(fleet, width)
    else:
        lines += ["", *_render_closing(fleet, answers, plan, width)]
    if answers is None and not fleet.issuers:
        lines += ["", "No policy pack was selected."]
    return "\n".join(lines) + "\n"


def introduce_check(fleet: FleetCheck) -> list[str]:
    """Return the counts, and what they leave out."""
    counts = headline.describe_answers(fleet.answers, fleet.report) or [headline.check_headline(fleet)]
    return [*counts, *headline.list_headline_caveats(fleet)]


def wrap_paragraphs(sentences: Iterable[str], width: int) -> list[str]:
    """Return the lines of sentences that each begin a line, and are indented where they wrap."""
    return [line for sentence in sentences for line in wrap_lines(printable(sentence), width, 0, 2)]


def _render_closing(fleet: FleetCheck, answers: FleetAnswers, plan: str, width: int) -> Iterator[str]:
    """Yield what to do next, and how the inventory was read."""
    is_large = fleet.report.deployments > ROWS_MAX
    days_shown = [row.day for row in answers.rows if row.group is Group.ENDS_SOON or not row.remarks]
    for loss in fleet.losses[:1]:
        # A row shows only its cause, which may have no date. So name the next end, unless the rows show it for all whom it affects.
        if is_large or days_shown.count(loss.day) < loss.deployments:
            yield from wrap_paragraphs(headline.describe_next_end(fleet), width)
    if plan and fleet.actions and fleet.actions.needing:
        yield f"Steps: {printable(plan)}"
    more = "Fixes and assumptions: `--full`."
    if is_large:
        more += " Every system: `--answers FILE.xlsx`. A page: `--report FILE.html`."
    # Drop the unrecognised texts if rows name them all, as in "No dates for Quillbook 8". No mapping helps with those.
    are_all_named = answers.undated_software.issuperset(name.text for name in fleet.report.unknown_names)
    report = fleet.report._replace(unknown_names=()) if are_all_named else fleet.report
    yield from closing_lines(report, answers, more, width)


def closing_lines(report: InventoryReport, answers: FleetAnswers | None, more: str, width: int) -> list[str]:
    """Return the end of a check, plan or forecast: how the inventory was read, the age of the dates, and where to find `more`."""
    return wrap_paragraphs([*_describe_reading(report), f"{describe_age_of(answers)} {more}".lstrip()], width)


def _describe_reading(report: InventoryReport) -> Iterator[str]:
    """Yield what was not understood or only inferred, the count of rows, and the columns that were guessed."""
    caveats = list(headline.data_caveats(report._replace(assumptions=(), grouping=frozenset(), proposal=())))
    yield from caveats
    yield from report.assumptions
    if report.disagreements:
        fields = ", ".join(f"`{field}`" for field, _ in report.disagreements[:GROUPS_SHOWN])
        yield f"Unknown where rows or columns disagree: {fields}."
    notes = [note for note in report.notes if note not in (GROUPING_NOTES[UNGROUPED], GROUPING_NOTES[PARTLY_UNGROUPED])]
    rows = f"{number(report.rows - report.rows_set_aside)} of {many(report.rows, 'row')} read"
    yield " ".join(["; ".join([rows, *notes]) + ".", *report.proposal[:1]])
    if caveats:
        yield from report.proposal[1:]


def _render_details(fleet: FleetCheck, width: int) -> Iterator[str]:
    """Yield every problem, open point and date, the quality of the data, and how it was read."""
    problems = fleet.answers.problems if fleet.answers else fleet.ended
    if problems:
        yield from ("", "Problems")
    for problem in problems:
        description = f"{headline.describe_problem(problem)} Affects {headline.describe_affected(problem)}."
        yield from counted_line(problem.deployments, printable(description), width)
        for fix in headline.describe_fixes(problem, shown=len(problem.fixes)):
            yield from wrap_lines(printable(fix), width, COUNT_WIDTH + 4, COUNT_WIDTH + 6)
    sections = headline.open_points(fleet.answers) if fleet.answers else []
    for title, points in sections:
        yield from ("", title)
        for text, count in points:
            yield from counted_line(count, printable(text), width)
    if fleet.losses:
        yield from ("", "Upcoming deadlines", *loss_lines(fleet.losses, width))
    # `--deciding` asks for facts that decide the levels.
    if fleet.issuers and (fleet.answers is None or any(issuer.searched for issuer in fleet.issuers)):
        yield from ("", "By vendor, without assumptions")
        # The vendors whose rules fail come first.
        for issuer in sorted(fleet.involved_issuers, key=lambda issuer: not issuer.failed):
            yield from ("", *_describe_vendor(issuer, fleet.says, width))
    yield from ("", "Inventory data quality", *data_quality_lines(fleet.report, width))
    needs_mapping = fleet.report.unknown_names or fleet.report.rows_set_aside or fleet.report.without_release
    proposal = fleet.report.proposal if needs_mapping else fleet.report.proposal[:1]
    not_yet_shown = fleet.report._replace(rows_set_aside=0, unknown_names=(), grouping=frozenset(), proposal=proposal)
    yield from ("", *wrap_paragraphs(filter(None, [*headline.data_caveats(not_yet_shown), describe_age_of(fleet.answers)]), width))


def loss_lines(losses: Iterable[EndOfSupport], width: int) -> Iterator[str]:
    """Yield each end of support with the systems that it affects."""
    for loss in losses:
        text = f"{day_in_words(loss.day)}: {loss.text}. Affects {headline.describe_affected(loss)}."
        yield from counted_line(loss.deployments, printable(text), width)


def counted_line(count: int, text: str, width: int, noun: str = "system") -> Iterator[str]:
    """Yield a right-aligned count with its noun, followed by its wrapped description."""
    yield from wrap_lines(f"{many(count, noun):>{COUNT_WIDTH}}  {text}", width, 2, COUNT_WIDTH + 4)


def clause_words(clause: str, clause_texts: Mapping[str, str]) -> str:
    """Return a clause's id and text."""
    rule_text = printable(clause_texts.get(clause, ""))
    return f"{printable(clause)}: {rule_text}" if rule_text else printable(clause)


def reason_lines(reasons: Sequence[ClauseReason], clause_texts: Mapping[str, str], width: int) -> Iterator[str]:
    """Yield the clauses responsible for a change, each with an example deployment."""
    for reason in reasons[:SHOWN]:
        text = printable(reason.finding) if reason.finding else clause_words(reason.clause, clause_texts)
        yield from counted_line(reason.deployments, f"{text.rstrip('.')}; for example `{printable(reason.key)}`", width)
    yield from _mention_more(reasons)


def _describe_vendor(issuer_summary: IssuerSummary, clause_texts: Mapping[str, str], width: int) -> Iterator[str]:
    total = sum(issuer_summary.levels.values())
    yield printable(issuer_name(issuer_summary.issuer))
    if not total:
        yield "  no system was checked"
    for level, count in issuer_summary.levels.items():
        if count:
            yield f"  {many(count):>{COUNT_WIDTH}}  {share(count, total):>7}  {level_words(level)}"
    if issuer_summary.failed:
        yield "Failed requirements"
        for clause, count in issuer_summary.failed[:SHOWN]:
            rule_text = printable(clause_texts.get(clause, ""))
            yield from counted_line(count, f"{printable(clause)} not met{': ' if rule_text else ''}{rule_text}", width)
        yield from _mention_more(issuer_summary.failed)
    undecided = issuer_summary.levels.get("undecided", 0)
    if undecided:
        yield "Requirements that could not be checked"
        for clause, count in issuer_summary.unknown[:SHOWN]:
            yield from counted_line(count, f"{printable(clause)} not checked", width)
        yield from _mention_more(issuer_summary.unknown)
    if undecided and issuer_summary.searched:
        yield from _list_deciding_facts(issuer_summary, undecided, width)
    for name, groups in issuer_summary.groups.items():
        yield from _list_groups(name, groups, width)


def _list_deciding_facts(issuer_summary: IssuerSummary, undecided: int, width: int) -> Iterator[str]:
    """Yield the missing facts that alone would decide some systems. They were looked for in `searched` of the `undecided` systems."""
    yield "Facts to collect next"
    for field, count in issuer_summary.deciding[:SHOWN]:
        text = f"{printable(field)} alone would decide {share(count, issuer_summary.searched)} of the undecided results"
        yield from counted_line(count, text, width)
    if not issuer_summary.deciding:
        yield from wrap_lines("no single fact decides any of them; `-o` lists the facts needed for each system", width, 2, 4)
    if issuer_summary.searched < undecided:
        share_searched = f"{number(issuer_summary.searched)} of {number(undecided)}"
        text = f"computed for {share_searched} undecided; the rest have too many distinct configurations"
        yield from wrap_lines(text, width, 2, 4)


def _list_groups(name: str, groups: Sequence[LevelCounts], width: int) -> Iterator[str]:
    """Yield the largest groups. A single group without a value is omitted, because it only repeats the totals."""
    if not groups or [group.value for group in groups] == [None]:
        return
    split = keep_largest(groups, GROUPS_SHOWN)
    yield from wrap_lines(f"By {printable(name)}", width, 0, 2)
    for group in split.shown:
        value = "unknown" if group.value is None else printable(group.value)
        yield from counted_line(group.deployments, f"{value}: {levels_in_words(group.levels)}", width)
    if split.others:
        text = f"in {many(split.others, 'other group')}: {levels_in_words(split.rest)}"
        yield from counted_line(split.rest_deployments, text, width)


def _mention_more(ranked: Sequence[object], noun: str = "rule") -> Iterator[str]:
    if len(ranked) > SHOWN:
        yield f"  {'':>{COUNT_WIDTH}}  and {many(len(ranked) - SHOWN, f'more {noun}')}"


def data_quality_lines(report: Any, width: int) -> Iterator[str]:
    """Yield the data-quality report: skipped rows, notes, conflicts and unrecognised values."""
    rows = f"{many(report.rows, 'row')}: {number(report.rows - report.rows_set_aside)} read, {number(report.rows_set_aside)} skipped"
    yield from wrap_lines(rows, width, 2, 4)
    for note in report.notes:
        yield from wrap_lines(printable(note), width, 2, 4)
    for reason, count in report.reasons[:SHOWN]:
        yield from counted_line(count, printable(reason), width, "row")
    for field, count in report.disagreements[:SHOWN]:
        yield from counted_line(count, f"rows or columns disagree on `{printable(field)}`, so it is treated as unknown", width, "time")
    for name in report.unknown_names[:SHOWN]:
        readings = explain_ambiguous_number(name.text)
        reason = f"is ambiguous ({readings})" if readings else "was not recognised"
        text = f"`{printable(name.text)}` in column `{printable(name.column)}` {reason}: add it to the mapping"
        yield from counted_line(name.rows, text, width, "row")
    yield from _mention_more(report.unknown_names, "value")
