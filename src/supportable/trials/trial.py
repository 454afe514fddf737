"""One attempt to reproduce an issue in one environment, as stored in journals and case logs.

"No outcome" differs from "not appeared": a failed probe, a timeout or a signal says nothing about the issue.
"""

from collections.abc import Mapping
from typing import NamedTuple

APPEARED = "appeared"
NOT_APPEARED = "not-appeared"
NO_OUTCOME = "no-outcome"
OUTCOMES = (APPEARED, NOT_APPEARED, NO_OUTCOME)


class TrialEvidence(NamedTuple):
    """A saved file: its path relative to the output folder, and the SHA-256 of its content."""

    file: str
    sha256: str


class Trial(NamedTuple):
    """One trial. `at` is UTC (`2026-01-31T09:00:00Z`); `reason` says why there was no outcome, and is empty otherwise."""

    environment: str
    outcome: str
    at: str
    by: str
    reason: str = ""
    evidence: tuple[TrialEvidence, ...] = ()
    components: tuple[tuple[str, str], ...] = ()

    def to_body(self) -> dict[str, object]:
        """Return the plain JSON form.

        >>> trial = Trial("subject", APPEARED, "2026-01-31T09:00:00Z", "ann")
        >>> Trial.from_body(trial.to_body()) == trial
        True
        """
        return {
            "environment": self.environment,
            "outcome": self.outcome,
            "at": self.at,
            "by": self.by,
            "reason": self.reason,
            "evidence": [{"file": file.file, "sha256": file.sha256} for file in self.evidence],
            "components": dict(self.components),
        }

    @classmethod
    def from_body(cls, body: Mapping[str, object]) -> Trial:
        """Return the trial that `to_body` wrote; raise `ValueError` with one sentence where it is not one."""
        environment, outcome, at, by = (_string_at(body, key) for key in ("environment", "outcome", "at", "by"))
        reason = _string_at(body, "reason", may_be_empty=True)
        if outcome not in OUTCOMES:
            raise ValueError(f"`{outcome}` is not a valid trial outcome")
        if (outcome == NO_OUTCOME) is not bool(reason):
            raise ValueError("a trial must have a reason if and only if it has no outcome")
        evidence, components = body.get("evidence"), body.get("components")
        if not isinstance(evidence, list) or not all(isinstance(file, Mapping) for file in evidence):
            raise ValueError("`evidence` of a trial is not a list of files")
        if not isinstance(components, Mapping):
            raise ValueError("`components` of a trial is not a mapping")
        files = tuple(TrialEvidence(_string_at(file, "file"), _string_at(file, "sha256")) for file in evidence)
        component_pairs = tuple((str(name), _string_at(components, name, may_be_empty=True)) for name in components)
        return cls(environment, outcome, at, by, reason, files, component_pairs)


def _string_at(table: Mapping[str, object], key: str, may_be_empty: bool = False) -> str:
    value = table.get(key)
    if not isinstance(value, str) or not (value or may_be_empty):
        raise ValueError(f"`{key}` of a trial is missing or not a string")
    return value
