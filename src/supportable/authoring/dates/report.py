"""Writes the report of `policy update --dates`: how our dates for releases differed from those of endoflife.date.

    Changed dates
      Debian 12, end of support: 11 July 2026 (was 10 June 2026)

An override is a date of ours that is kept on purpose; its line is followed by its source.
"""

from collections.abc import Sequence

from supportable.authoring.dates.build_sources import TITLES, SourceBuild
from supportable.authoring.dates.merging import Difference, DifferenceKind
from supportable.facts.builds import dotted
from supportable.formatting.words import day_in_words
from supportable.policy.tables.release_dates import OUT
from supportable.program_dates.records import ENDED_WITHOUT_DATE

_HEADINGS = {
    DifferenceKind.NEW: "New releases",
    DifferenceKind.MOVED: "Changed dates",
    DifferenceKind.NOW_SHORT_TERM: "Now marked as short-term",
    DifferenceKind.NOW_LONG_TERM: "No longer marked as short-term",
    DifferenceKind.REVIVED: "Ended, and now in support again",
    DifferenceKind.END_REMOVED: "Removed end dates",
    DifferenceKind.OVERRIDDEN: "Overrides that were kept",
    DifferenceKind.LEFT_OUT: "Left out, because they do not continue a known series or have ended without a date",
    DifferenceKind.UNDATED: "Unchanged, because the source says that they have ended, but not when",
    DifferenceKind.MISSING: "Unchanged, because the source does not list them",
}
_DATES = {OUT: "release date", "extended": "end of extended support", "mainstream": "end of mainstream support"}


def difference_lines(differences: Sequence[Difference]) -> list[str]:
    """Return a section for each kind of difference."""
    lines = []
    for kind, heading in _HEADINGS.items():
        items = [f"  {describe_difference(difference)}" for difference in differences if difference.kind is kind]
        if items:
            lines += [heading, *items, ""]
    return lines


def build_lines(added: Sequence[SourceBuild]) -> list[str]:
    """Return the section for new builds."""
    items = []
    for product, _, build in added:
        details = [build.update or "update not named", day_in_words(build.released_on) if build.released_on else "no date"]
        items.append(f"  {TITLES[product]} {dotted(build.numbers)}: {', '.join(details)}")
    return ["New builds", *items, ""] if items else []


def describe_difference(difference: Difference) -> str:
    """Return one difference in words."""
    release = f"{difference.product.title} {difference.release}"
    if not difference.date:
        return release
    date = _DATES.get(difference.date, f"end of {difference.date.replace('-', ' ')}")
    ours, theirs = _describe_day(difference.ours), _describe_day(difference.theirs)
    if difference.kind is DifferenceKind.NEW:
        return f"{release}, {date}: {theirs}"
    if difference.override is None:
        return f"{release}, {date}: {theirs} (was {ours})"
    verb = "still says" if difference.theirs == difference.override.instead_of else "now says"
    return f"{release}, {date}: {ours}; endoflife.date {verb} {theirs}\n    {difference.override.source}"


def _describe_day(day: str | None) -> str:
    if day == ENDED_WITHOUT_DATE:
        return "ended, without a date"
    return day_in_words(day) if day else "not announced"
