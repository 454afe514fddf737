"""Reads the output folder of `reproduce`."""

import hashlib
from pathlib import Path

from supportable.trials.journal import JOURNAL, _parse_journal
from supportable.trials.trial import Trial


def read_trials(folder: Path) -> tuple[Trial, ...]:
    """Return the finished trials of an output folder in the order in which they were performed."""
    path = folder / JOURNAL
    data = path.read_bytes()
    return tuple(trial for _, trial in _parse_journal(data[: data.rfind(b"\n") + 1], path).trials)


def changed_evidence(folder: Path, trials: tuple[Trial, ...]) -> tuple[str, ...]:
    """Return the names of the evidence files that are missing or modified."""
    changed = []
    for file in (file for trial in trials for file in trial.evidence):
        try:
            same = hashlib.sha256((folder / file.file).read_bytes()).hexdigest() == file.sha256
        except OSError:
            same = False
        if not same:
            changed.append(file.file)
    return tuple(changed)
