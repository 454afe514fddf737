"""What the dates say about a program: its standing, and whose end counts. `ends.py` finds them."""

from enum import StrEnum
from typing import NamedTuple

from supportable.program_dates.records import (
    End,
    OwnFile,
    order_end,
)


class Standing(StrEnum):
    """What the dates say about a program."""

    SUPPORTED = "supported"
    ENDED = "ended"
    MAY_HAVE_ENDED = "may-have-ended"
    """No end is announced, but the dates are old, and the product's releases usually end by now."""
    STILL_BUILT = "still-built"
    """It is the newest release, and got a build lately, although its listed end has passed."""
    WHOSE_PACKAGE = "whose-package"
    """It has ended for the vendor or for the distribution, and the name does not say which of them maintains it."""
    WHOSE_BUILD = "whose-build"
    """Several vendors build it, such as Java, and their dates disagree."""
    WHICH_VERSION = "which-version"
    """The name covers cycles that disagree, or has no version."""
    UNDATED = "undated"

    @property
    def is_doubted(self) -> bool:
        """Whether the date itself is in doubt, so that no better name would settle it."""
        return self in (Standing.MAY_HAVE_ENDED, Standing.STILL_BUILT)


class EndOfSupport(NamedTuple):
    """One maintainer's end of a release, and the source of that date."""

    day: End
    maintainer: str
    source: str
    as_of: str | None
    """The day on which the source was current. A user's file may have none."""
    product: str
    """The id of the product that has this date. For "Java", it is that of one build."""
    extended: str | None = None
    """The last day of paid support, unless that has passed too."""
    system: str | None = None
    """The release of the distribution, if the date is that of its package."""
    own_file: OwnFile | None = None

    @property
    def last_day(self) -> str | None:
        """Its day, if it has one."""
        return self.day if isinstance(self.day, str) else None

    def is_over(self, day: str) -> bool:
        """Return whether it has passed on a day."""
        return order_end(self.day) < day


class ProgramSupport(NamedTuple):
    """The standing of a program. `release` is its cycle with the product's name, such as `Apache Tomcat 8.5`."""

    standing: Standing
    release: str
    end: EndOfSupport | None = None
    """The end that counts. If it is unknown whose package the program is, this is the end that has passed."""
    other_end: EndOfSupport | None = None
    """The end that would count if the package were the other maintainer's, where the name leaves that open."""
    target: str | None = None
    """The later release of the same maintainer that lasts longest, with the product's name."""
    choices: tuple[str, ...] = ()
    """The releases that share the version's numbers and disagree, such as `4.9 Edge` and `4.9-lts`."""
    active_end: End | None = None
    """The end of active support, if that has passed and no later end is announced."""
