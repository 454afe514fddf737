"""A timeline -> one HTML page that stands alone: the answer over time with a picture, then the same for each issuer's strict level.

In: `OverTime`. Out: the page, by the template and the rules of `pages`; patterns are those of the pages of fleets. What one
would get wrong: nothing is shown by colour alone, and no style stands in an attribute, because the page's policy allows none.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from supportable.answer.sentences import day_in_words
from supportable.evidence.names import issuer_name
from supportable.evidence.words import read_in_words
from supportable.pages.html import page
from supportable.pages.parts import FILTERS
from supportable.pages.status import TONES, shown_status
from supportable.timeline.answers import OverTime
from supportable.timeline.pictures import LANES, picture, picture_of_answers
from supportable.timeline.said import FOOTING, asked_for, said_periods
from supportable.timeline.text import judged
from supportable.timeline.words import days, happenings, heading, last_known, now, remark, silent, state
from supportable.verdict.spans import Course
from supportable.verdict.words import answer

CLAUSES_SHOWN = 6
_TONES = {"undecided": "open"}


_WORDS: Mapping[str, Callable[..., Any]] = {
    "days": days,
    "vendor": issuer_name,
    "lane": lambda word: {"full": "supported", "unsupported": "not supported"}.get(word, word),
    "tone_of": lambda state: _TONES.get(state, state),
    "answer": answer,
    "answer_tone": lambda answer: TONES[shown_status(answer)],
    "now": now,
    "told": happenings,
    "day": day_in_words,
    "remark": remark,
    "judged": judged,
    "last_known": last_known,
    "tone": lambda verdict: _TONES.get(state(verdict), state(verdict)),
    "states": lambda course: _states(course),
}


def render(whole: OverTime, *, full: bool = False, past: bool = False) -> str:
    """Return the page. The time before today is folded away unless the `past` is asked for, the strict levels unless `full`."""
    found, today = whole.strict, whole.asked.as_of
    periods = whole.periods if past else whole.coming
    earlier = [period for period in whole.periods if (period.first or "") < (periods[0].first or "")]
    return page(
        "timeline/page.html.jinja",
        {**FILTERS, **_WORDS},
        found=found,
        full=full,
        periods=said_periods(periods, today),
        earlier=said_periods(earlier, today),
        today=whole.today.answer,
        answered_picture=picture_of_answers(periods, found),
        asked=asked_for(whole),
        footing=FOOTING,
        title=heading(found),
        silent=silent(found),
        picture=picture,
        lanes=[(word, f"{(100 * number + 50) / len(LANES):.3f}%") for number, word in enumerate(LANES)],
        edges=[f"{100 * number / len(LANES):.3f}%" for number in range(1, len(LANES))],
        read=read_in_words(found.read),
        few=CLAUSES_SHOWN,
        reports=(),
        styles=("timeline/style.css.jinja",),
    )


def _states(course: Course) -> list[str]:
    """Return the states that a course has, best first."""
    found = {state(one.verdict) for one in course.spans}
    return [one for one in (*LANES, "undecided", "silent") if one in found]
