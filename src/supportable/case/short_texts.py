"""Shortens free text to one line with a limited number of characters or words."""

from supportable.formatting.words import printable

ELLIPSIS = "…"


def one_line(text: str) -> str:
    r"""Return a text on one line, with its other control characters escaped.

    >>> one_line(" two\r\nlines\x07")
    'two lines\\x07'
    """
    return printable(" ".join(text.split()))


def truncate(text: str, limit: int) -> str:
    """Truncate text to `limit` UTF-16 code units. Java counts length this way, and it never undercounts characters.

    >>> truncate("abcdef", 4), truncate("abcd", 4)
    ('abc…', 'abcd')
    """
    units = text.encode("utf-16-le")
    return text if len(units) <= 2 * limit else units[: 2 * (limit - 1)].decode("utf-16-le", "ignore").rstrip() + ELLIPSIS


def first_words(text: str, limit: int) -> str:
    """Return the first words of a text on one line. Extremely long words are truncated too.

    >>> first_words("one, two, three", 2)
    'one, two…'
    """
    words = one_line(text).split()
    shortened = " ".join(words) if len(words) <= limit else " ".join(words[:limit]).rstrip(",;:.") + ELLIPSIS
    return truncate(shortened, 30 + 12 * limit)


def without_remark(text: str) -> str:
    """Return a pack's text without the remark in parentheses at its end, which is not for the vendor.

    >>> without_remark("disable the driver (a security risk)")
    'disable the driver'
    """
    before, bracket, _ = text.rpartition(" (")
    return before if bracket and text.endswith(")") else text
