"""Renders the text of `check --full`: the long answer, what was read, the facts, waivers and sources, and then the strict verdicts.

A strict verdict is one vendor's result when nothing is assumed about missing facts.
"""

from collections.abc import Iterator

from supportable.answer.judgement import Judgement
from supportable.answer.output.full_text import add_title, full_lines, lay_out_item, lay_out_list
from supportable.answer.output.layout import indent_paragraphs, join_sections
from supportable.answer.output.rule_text import painter
from supportable.answer.output.sections import ListItem
from supportable.answer.output.servers import servers_of
from supportable.answer.status import ONE_SYSTEM, VERDICT
from supportable.formatting.words import capitalised
from supportable.report import strict_text
from supportable.report.content import STRICT_TITLE, build_report
from supportable.report.record import ReportAppendix, build_appendix
from supportable.report.replies import Invocation, follow_up_for


def render(judgement: Judgement, width: int = 80, colour: bool = False, invocation: Invocation | None = None) -> str:
    """Return the long answer or, where single documents were checked, all of their results."""
    answer, deployment, paint = judgement.answer, judgement.deployment, painter(colour)
    # The strict verdicts are shown only if they are about the same thing as the answer.
    by_vendor = answer is None or (answer.kind == VERDICT and answer.about == ONE_SYSTEM and not answer.only_rule)
    report = build_report(judgement, every_clause=False, by_vendor=by_vendor)
    if answer is None:
        return strict_text.render(report, width, paint)
    record = build_appendix(judgement, answer, report)
    bodies = {
        record.reading.title: lay_out_list(record.reading, width),
        "Facts used": _lay_out_facts(record, width),
        record.waivers.title: lay_out_list(record.waivers, width),
        "Sources": _lay_out_sources(record, width),
        STRICT_TITLE: strict_text.summarise_verdicts(report, width, paint),
    }
    follow_up = follow_up_for(judgement, invocation)
    blocks = [full_lines(answer, deployment.name, judgement.as_of, width, paint, servers_of(deployment), follow_up)]
    blocks += [add_title(title, body, width, paint) for title, body in bodies.items()]
    return "\n".join(join_sections(blocks)) + "\n"


def _lay_out_facts(record: ReportAppendix, width: int) -> Iterator[str]:
    if record.facts and record.nodes:
        yield from indent_paragraphs([f"Nodes: {record.nodes}"], width)
    for origin, facts in record.facts:
        yield from indent_paragraphs([f"{origin}:"], width)
        for fact in facts:
            items = f" ({fact.of})" if fact.of else ""
            yield from lay_out_item(ListItem(f"{capitalised(fact.label)}: {fact.value}{items}"), width, "  -")


def _lay_out_sources(record: ReportAppendix, width: int) -> Iterator[str]:
    for cited in record.sources:
        title = cited.document.title.rstrip(".")
        yield from lay_out_item(ListItem(f"{title}. {cited.how_read}", cited.document.address), width)
    for source in record.other_sources:
        yield from lay_out_item(ListItem(source.name, source.address), width)
