"""The label and colour of each status, the same in every list, badge, chart and report.

The "shown" status of an answer is its status, except that `supported` with conditions is shown as `supported-if`. Programs still get
`supported` for it.
"""

from collections.abc import Iterable
from typing import Protocol

CONDITIONAL = "supported-if"

LABELS = {
    "not-supported": "Not supported",
    "limited": "Limited or requirements not met",
    "open": "More information needed",
    "not-covered": "Not covered",
    CONDITIONAL: "Supported, with conditions",
    "supported": "Supported",
}
"""The label of each shown status, the worst first. They suit a group of systems; `label_of` is more exact for a single one."""

TONES = {
    "not-supported": "unsupported",
    "limited": "limited",
    "open": "open",
    "not-covered": "open",
    CONDITIONAL: "conditional",
    "supported": "full",
}
"""The CSS class that colours a text or a band."""

FILLS = {**TONES, "open": "undecided", "not-covered": "silent"}
"""The pattern of a swatch or a bar (`parts.html.jinja`), and the class of a Mermaid node."""


class HasStatus(Protocol):
    """An answer, or a summary of one."""

    @property
    def status(self) -> str: ...

    @property
    def conditions(self) -> tuple[str, ...]: ...


class HasBasis(Protocol):
    """A finding, or a summary of one."""

    @property
    def status(self) -> str: ...

    @property
    def basis(self) -> str: ...

    @property
    def unless(self) -> str | None: ...


def label_of(shown: str, findings: Iterable[HasBasis]) -> str:
    """Return a shown status in words, given the problems ("findings") behind it.

    `limited` reads "Limited support" only if a vendor itself describes such a grade, and otherwise "Requirements not met".
    """
    limiting = [finding for finding in findings if finding.status == "limited"]
    if shown != "limited" or not limiting:
        return LABELS[shown]
    # A problem with `unless` can be lifted, for example by extended support, so it counts only if there is no other.
    certain = [finding for finding in limiting if finding.unless is None]
    deciding = certain or limiting
    return "Limited support" if any(finding.basis == "grade" for finding in deciding) else "Requirements not met"


def shown_status(answer: HasStatus) -> str:
    """Return the key of an answer in `LABELS`, `TONES` and `FILLS`."""
    return CONDITIONAL if answer.conditions else answer.status


def plain_status(shown: str) -> str:
    """Return the status that programs get for a shown one."""
    return "supported" if shown == CONDITIONAL else shown
