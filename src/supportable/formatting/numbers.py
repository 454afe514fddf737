"""Format counts, percentages and shares."""

from collections.abc import Sequence
from fractions import Fraction


def number(count: int) -> str:
    """Format a number with spaces between groups of three digits.

    >>> number(1234567)
    '1 234 567'
    """
    return f"{count:,}".replace(",", " ")


def share(count: int, whole: int) -> str:
    """Return a part as a percentage.

    >>> share(1, 3), share(0, 0)
    ('33.3 %', '-')
    """
    return f"{100 * count / whole:.1f} %" if whole else "-"


def many(count: int, noun: str = "system") -> str:
    """Return a grouped number with its noun.

    >>> many(1), many(1200)
    ('1 system', '1 200 systems')
    """
    return f"{number(count)} {noun}" if count == 1 else f"{number(count)} {noun}s"


def format_tenths(parts: Sequence[Fraction]) -> tuple[str, ...]:
    """Format fractions with one decimal, and whole numbers without, so that the results add up to the rounded sum.

    >>> format_tenths((Fraction(1, 3), Fraction(1, 3), Fraction(1, 3)))
    ('0.4', '0.3', '0.3')
    >>> format_tenths((Fraction(1200), Fraction(1, 2), Fraction(-1, 2)))
    ('1 200', '0.5', '-0.5')
    """
    # Round every part down, and give the tenths that are then lacking to the parts that lost most.
    in_tenths = [(10 * part).__floor__() for part in parts]
    lacking = round(10 * sum(parts, Fraction(0))) - sum(in_tenths)
    by_loss = sorted(range(len(parts)), key=lambda index: (in_tenths[index] - 10 * parts[index], index))
    for index in by_loss[:lacking]:
        in_tenths[index] += 1
    return tuple(_format_tenths(rounded, part) for rounded, part in zip(in_tenths, parts, strict=True))


def _format_tenths(in_tenths: int, part: Fraction) -> str:
    if part.denominator == 1:
        return number(int(part))
    sign = "-" if in_tenths < 0 else ""
    return f"{sign}{number(abs(in_tenths) // 10)}.{abs(in_tenths) % 10}"
