"""Undoes the typography that blogs and word processors apply to command output.

Unlike `unwrapping.py`, this is never applied to hand-written files, whose dashes and quotation marks are intentional.
"""

import re
from itertools import pairwise

# U+2013 is the en dash, and U+2014 the em dash. Matches a run of dashes, an em dash, and an en dash that begins a line or an option.
_DASHES = re.compile("(?<![-\u2013\u2014])[-\u2013\u2014]{2,}|\u2014|(?m:^)\u2013(?= )|(?<= )\u2013(?=[a-z])")
_HYPHENS_OF_DASH = str.maketrans({"\u2013": "--", "\u2014": "---"})
_PUNCTUATION = str.maketrans(
    {**dict.fromkeys("\u201c\u201d\u201e\u2033", '"'), **dict.fromkeys("\u2018\u2019\u2032", "'"), **dict.fromkeys("\u2011\u2013", "-")}
)


def ascii_punctuation(text: str) -> str:
    """Restore straight quotes and hyphens: three for an em dash, and two for an en dash in a ruler line or an option.

    >>> ascii_punctuation("\u2014\u2014- a \u2013 b \u2013full ID=\u201d9\u2033")
    '------- a - b --full ID="9"'
    """
    return _DASHES.sub(lambda run: run[0].translate(_HYPHENS_OF_DASH), text).translate(_PUNCTUATION)


def single_spaced(text: str) -> tuple[str, list[int]] | None:
    """Return double-spaced text without its empty lines, and each line's original number. Return `None` for other text.

    >>> single_spaced("a\\n\\nb\\n\\n\\n\\nc\\n")
    ('a\\nb\\n\\nc\\n', [1, 3, 5, 7])
    """
    lines = text.split("\n")
    filled_indexes = [index for index, line in enumerate(lines) if line.strip()]
    gaps = [after - index for index, after in pairwise(filled_indexes)]
    # Text is double-spaced if at most a third of its lines follow another directly.
    if len(gaps) < 2 or gaps.count(1) * 3 > len(gaps):
        return None
    # A wider gap was an empty line before the text was double-spaced.
    empty = [index + 2 for index, gap in zip(filled_indexes, gaps, strict=False) if gap > 2]
    kept_indexes = sorted({*filled_indexes, *empty})
    return "".join(lines[index] + "\n" for index in kept_indexes), [index + 1 for index in kept_indexes]
