"""Replaces references such as `@endoflife-rhel/9/support+1` in the files of a pack by the dates in the entries for releases."""

import re
from collections.abc import Sequence

from supportable.errors import Place
from supportable.facts.builds import CUMULATIVE_UPDATE, builds_by_release
from supportable.facts.dates import NO_DATE, next_date
from supportable.files.yaml_checks import Problems, typo_hint
from supportable.formatting.words import day_in_words
from supportable.policy.tables.release_dates import DatedRelease, next_number, releases_by_row

NEXT = "next"
"""`@DOCUMENT/next` is the number after the document's newest numbered release."""

_REFERENCE = re.compile(r"@(?P<document>[\w.-]+)/(?P<name>[\w.-]+/[\w-]+|next\b)(?P<day_after>\+1)?")
_NEWEST_UPDATE = re.compile(r"@(?P<release>[\w.-]+)/newest-update(?:\+(?P<margin>[0-9]{1,3}))?")
_QUOTES = ('""', "''")


def reference_to(document: str, row: str, end: str, *, day_after: bool = False) -> str:
    """Return the reference to an end of a release, or to the day after it."""
    return f"@{document}/{row}/{end}{'+1' if day_after else ''}"


def resolve_dates(text: str, file: str, own_releases: Sequence[DatedRelease], problems: Problems) -> str:
    """Return a file with its references replaced: by YYYY-MM-DD if one stands alone in quotes, and in a sentence by words."""

    def replacement(match: re.Match[str]) -> str:
        document, name = match["document"], match["name"]
        releases = releases_by_row(document, own_releases)
        if not releases:
            # Ordinary text, such as an address. Where a date is required, the parser reports it.
            return match[0]
        if name == NEXT:
            return next_number([release.row for release in releases])
        ends = {f"{release.row}/{end}": history[-1].until for release in releases for end, history in release.ends.items()}
        if name not in ends:
            place = Place(file, text.count("\n", 0, match.start()) + 1)
            problems.add(f"`{document}` has no date `{name}`", place, typo_hint(name, ends, "write @DOCUMENT/ROW/END"))
        day = ends.get(name) or NO_DATE
        if match["day_after"]:
            day = next_date(day)
        enclosing_characters = text[match.start() - 1 : match.start()] + text[match.end() : match.end() + 1]
        return day if enclosing_characters in _QUOTES else day_in_words(day)

    return _NEWEST_UPDATE.sub(_resolve_newest_update, _REFERENCE.sub(replacement, text))


def _resolve_newest_update(match: re.Match[str]) -> str:
    """Return the number for `@RELEASE/newest-update`. The parser reports a reference that stays where a number is required."""
    table = builds_by_release().get(match["release"])
    if table is None:
        return match[0]
    newest = table.first_with_newest(CUMULATIVE_UPDATE).named_level(CUMULATIVE_UPDATE) or 0
    return str(newest + int(match["margin"] or 0))
