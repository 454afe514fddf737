"""The record of a described step, and the parts of its checklist that every format shows."""

from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from supportable.formatting.words import capitalised
from supportable.policy.tables.procedures import ProcedureSource
from supportable.upgrades.checklist import Checklist


class PartName(StrEnum):
    """The label of a part of a step."""

    WARNING = "Warning"
    BEFORE = "Before"
    DO = "Do"
    AFTER = "After"
    WAY_BACK = "Way back"
    GUIDE = "Guide"
    RESULT = "Result"

    @property
    def has_tasks(self) -> bool:
        """Whether its texts are to be ticked off."""
        return self in (PartName.BEFORE, PartName.DO, PartName.AFTER)

    @property
    def is_list(self) -> bool:
        """Whether it can have several texts."""
        return self.has_tasks or self is PartName.WARNING


class Part(NamedTuple):
    """The texts under one label. Each begins a line."""

    name: PartName
    texts: tuple[str, ...]


class StepSummary(NamedTuple):
    """A step's title, its instructions (`how`), its estimate (`takes`) and the status `after` it, which a later step may give instead.

    `source` cites the procedure; if it is not `documented` by the vendor, `how` says whom to ask. `label` is the displayed number, or a
    letter for an alternative step.
    """

    number: int
    title: str
    how: str
    takes: str
    after: str
    source: str
    cited: tuple[ProcedureSource, ...]
    documented: bool = True
    label: str = ""
    impact: str = ""
    guide: str = ""
    """The address of the vendor's procedure, or else its name."""
    shows_estimate: bool = False
    place: str = ""
    """For a change of release, a sentence on whether it is made in place."""
    points: tuple[str, ...] = ()
    """The reason, warnings and instructions that `how` joins, in the order of the work."""
    way_back: str = ""
    heading: str = ""
    """The title with its place and impact, as sentences."""
    reason: str = ""
    """Why the step is needed, if no problem or deadline says that."""
    checklist: Checklist = Checklist()
    to_settle: tuple[str, ...] = ()
    """The instructions before the work that may rule it out: to confirm a weak source, or to meet what the facts contradict."""
    conditions: str = ""
    """The words of `after` that say what the status depends on."""
    is_spelled_out: bool = True
    """Whether the short plan has its instructions."""

    @property
    def instructions(self) -> str:
        """`how`, followed by the reference to the vendor's procedure."""
        return f"{self.how} Follow the vendor's guide: {self.guide}" if self.guide else self.how

    @property
    def consequences(self) -> str:
        """The place and the impact in keywords, and the estimate if it is from the user's prices."""
        return " ".join(filter(None, (self.place, f"Impact: {self.impact}.", self._estimate)))

    @property
    def introduction(self) -> str:
        """All that stands above the parts."""
        return " ".join(filter(None, (self.heading, self.remarks)))

    @property
    def remarks(self) -> str:
        """The reason, and the estimate if it is from the user's prices."""
        return " ".join(filter(None, (self.reason, self._estimate)))

    @property
    def _estimate(self) -> str:
        return f"By your cost model: {self.takes}." if self.shows_estimate else ""

    @property
    def parts(self) -> tuple[Part, ...]:
        """The parts that have a text, in order."""
        texts = {
            PartName.WARNING: self.checklist.warnings,
            PartName.BEFORE: self.checklist.before,
            PartName.DO: self.checklist.do,
            PartName.AFTER: self.checklist.after,
            PartName.WAY_BACK: (self.way_back,),
            PartName.GUIDE: (self.guide,),
            PartName.RESULT: (self.after and f"{capitalised(self.after)}.",),
        }
        return tuple(Part(name, lines) for name, lines in texts.items() if any(lines))

    def label_lines(self) -> Iterator[str]:
        """Yield each text after its label, for formats that have no columns."""
        for part in self.parts:
            yield from (f"{part.name}: {text}" for text in part.texts)
