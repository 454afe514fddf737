"""Renders the check of a system as a self-contained HTML page, without scripts or external resources, for screen and print.

The layout is in `page.html.jinja`. `scale` places a small drawing of the support levels that a vendor's rules leave possible.
"""

from typing import NamedTuple

from supportable.answer.age import describe_dates_age
from supportable.answer.judgement import Judgement
from supportable.answer.output.html_parts import ANSWER_NAMES
from supportable.answer.output.servers import servers_of
from supportable.formatting.html import render_html_page
from supportable.policy.engine.clauses import Level
from supportable.report.content import STRICT_TITLE, build_report
from supportable.report.record import build_appendix
from supportable.report.replies import follow_up_for

_SCALE = tuple(level.word for level in sorted(Level))
_LEFT, _STEP = 42, 108
"""In the drawing of the scale, the x of the first level and the distance between levels."""
UNFOLDED_MAX = 6
"""Longer lists of locations are collapsed into a `<details>` element."""


def render(judgement: Judgement, full: bool = False) -> str:
    """Return the page; with `full`, the outcome of every rule follows the answer."""
    answer = judgement.answer
    content = build_report(judgement, by_vendor=full or answer is None)
    servers = servers_of(judgement.deployment) if answer is not None else None
    return render_html_page(
        "report/page.html.jinja",
        page=content,
        record=build_appendix(judgement, answer, content) if answer is not None else None,
        strict_title=STRICT_TITLE,
        asked=judgement.asked,
        dates_age=describe_dates_age(answer.policy_data) if answer else "",
        scale=scale,
        few=UNFOLDED_MAX,
        servers=servers,
        full=full,
        interactive=False,
        follow_up=follow_up_for(judgement),
        **ANSWER_NAMES,
    )


class Tick(NamedTuple):
    """One level on the drawn scale: its name, its position, and whether it lies within the range."""

    word: str
    x: int
    within: bool


class Scale(NamedTuple):
    """The drawn scale: its levels, and the ends of the range (`None` where the issuer says nothing)."""

    ticks: tuple[Tick, ...]
    from_x: int | None
    to_x: int | None
    alt_text: str


def scale(worst: str, best: str) -> Scale:
    """Return where the range between two levels lies on the scale from unsupported to full; empty levels for no range."""
    places = {word: _LEFT + number * _STEP for number, word in enumerate(_SCALE)}
    if not worst or not best:
        ticks = tuple(Tick(word, x, within=False) for word, x in places.items())
        return Scale(ticks, from_x=None, to_x=None, alt_text="no level: no rule applies")
    from_x, to_x = places[worst], places[best]
    alt_text = worst if worst == best else f"between {worst} and {best}"
    ticks = tuple(Tick(word, x, from_x <= x <= to_x) for word, x in places.items())
    return Scale(ticks, from_x, to_x, alt_text=f"{alt_text}, on the scale {', '.join(_SCALE)}")
