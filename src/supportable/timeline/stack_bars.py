"""Lays out one bar for each row of the stack, and one for the whole system, on a common time axis.

The status of a system is that of its worst part, so its bar alone does not show when the other parts end.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.output.stack_words import RowText, describe_stack
from supportable.answer.stack_row import RowStatus, StackRow
from supportable.answer.status import NOT_COVERED
from supportable.facts.dates import add_days
from supportable.formatting.status import FILLS, shown_status
from supportable.formatting.words import day_in_words
from supportable.timeline.answers import AnswerPeriod, AnswerTimeline
from supportable.timeline.pictures import Stretch, TimelineChart, draw_chart

_SHORTEST_DAYS = 365
"""The axis of a timeline in which nothing changes."""


class RowSpan(NamedTuple):
    """Consecutive dates on which a row has one status.

    `ended` is the last day of support, if that is the reason for the status. `until` is the end of support, which may lie beyond the chart.
    """

    first: str | None
    last: str | None
    status: str
    fill: str
    ended: str = ""
    until: str | None = None
    is_first: bool = False
    condition: str = ""
    """What follows `until`, such as the need for later minor releases. `last` holds without."""

    @property
    def words(self) -> str:
        """The status with the date on which it ends or, for the last span, begins."""
        status = self.status
        if last := self.last or self.until:
            status = f"{status} until {day_in_words(last)}"
        elif self.first and not self.is_first:
            status = f"{status} from {day_in_words(self.first)}"
        if self.ended and self.is_first:
            status = f"{status} (support ended on {day_in_words(self.ended)})"
        return f"{status}, {self.condition}" if self.condition and not self.last else status


class RowBar(NamedTuple):
    """A row of today's stack over time."""

    part: RowText
    spans: Sequence[RowSpan]
    picture: TimelineChart


class StackBars(NamedTuple):
    """The bars of the rows, and that of the system's status."""

    rows: Sequence[RowBar]
    whole: TimelineChart


def stack_bars(over_time: AnswerTimeline, periods: Sequence[AnswerPeriod]) -> StackBars:
    """Return the bars for the dates of some periods."""
    today = over_time.today.answer
    assert today is not None
    answers = [(day, _without_early_rows(answer, today)) for day, answer in over_time.answers_during(periods)]
    spans_by_row = [_spans(row, answers) for row in today.stack]
    starts = [period.first for period in periods] + [span.first for spans in spans_by_row for span in spans]
    days = {day for day in starts if day} or {over_time.scope.until or over_time.scope.as_of}
    if over_time.scope.has(over_time.scope.as_of):
        days.add(over_time.scope.as_of)
    last = max(days) if len(days) > 1 else add_days(max(days), _SHORTEST_DAYS)
    axis = over_time.strict._replace(scope=over_time.scope._replace(since=periods[0].first), first=min(days), last=last)
    rows = [
        RowBar(part, spans, draw_chart([Stretch(span.first, span.last, span.fill) for span in spans], axis))
        for part, spans in zip(describe_stack(today), spans_by_row, strict=True)
    ]
    system_stretches = [Stretch(period.first, period.last, FILLS[shown_status(period.answer)]) for period in periods]
    return StackBars(rows, draw_chart(system_stretches, axis))


def _without_early_rows(answer: Answer, today: Answer) -> Answer:
    """Drop the rows on dates when no rule covered the system yet. A life cycle has only an end, so it also passes before the release."""
    is_early = answer.status == NOT_COVERED and today.status != NOT_COVERED
    return answer._replace(stack=()) if is_early else answer


def _spans(row: StackRow, answers: Sequence[tuple[str | None, Answer]]) -> list[RowSpan]:
    spans = [_span_from(*answers[0], row)._replace(is_first=True)]
    for day, answer in answers[1:]:
        span = _span_from(day, answer, row)
        if day and span.status != spans[-1].status:
            spans[-1] = spans[-1]._replace(last=add_days(day, -1))
            spans.append(span)
    return spans


def _span_from(day: str | None, answer: Answer, today: StackRow) -> RowSpan:
    """Return an open span with the status that an answer gives to one of today's rows."""
    same = (row for row in answer.stack if (row.layer, row.product, row.nodes) == (today.layer, today.product, today.nodes))
    row = next(same, today._replace(status=RowStatus.NOT_CHECKED, ended=""))
    # The span has its own dates.
    text, dated = describe_stack(answer._replace(stack=(row._replace(until=None, earlier_end=None, needs_updates=False), row)))
    return RowSpan(day, None, text.status, FILLS.get(row.status, "silent"), ended=row.ended, until=row.first_end, condition=dated.condition)
