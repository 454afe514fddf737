"""Decides which run of a Windows cluster's validation tests counts, among the reports on all nodes.

The newest counts, and gives the facts `cluster.validation` and `cluster.validated_on`. A cancelled run never does. A partial run clears
only the failures that it tested again: if the storage tests failed on Monday and only the network tests passed on Tuesday, Monday's
failure stands. A spot check, which leaves out a main category of tests, can show or clear a failure, but is no validation by itself.
"""

from collections.abc import Iterator, Sequence

from supportable.evidence.readers.reader import ValidationRun
from supportable.evidence.records import EvidenceRecords
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Observation

_RESULT, _DATE, _REPORT = _FIELDS = "cluster.validation", "cluster.validated_on", "cluster.validation_report"
_FAILED, _CANCELLED = "failed", "cancelled"
_LATEST = "~"
"""Sorts after every date and time."""


def with_last_validation(records: EvidenceRecords) -> EvidenceRecords:
    """Replace the runs among the records, and those which say that a node has none, with the facts of the run that counts."""
    runs = records.of(ValidationRun)
    if not runs:
        return records
    without_report = [entry for entry in records.about(_REPORT, Observation) if entry.value is ABSENT]
    return records.without([*runs, *without_report]).plus(_observe_runs(sorted(runs, key=_order)))


def _order(run: ValidationRun) -> tuple[str, str]:
    """Sort by time. A failure comes after every run that is not known to be later."""
    time = run.time + _LATEST if run.result == _FAILED else run.time
    return time, run.source.file


def _day(run: ValidationRun) -> str:
    return run.time.partition("T")[0]


def _observe_runs(runs: Sequence[ValidationRun]) -> Iterator[Observation]:
    """Yield the facts of the run that counts, given all runs from the oldest to the newest."""
    run = _find_open_failure(runs) or _find_last_validation(runs)
    if run is None:
        only_cancelled = all(run.result == _CANCELLED for run in runs)
        yield Observation(_REPORT, ABSENT, runs[-1].source, written="only cancelled runs" if only_cancelled else "only some of the tests")
        return
    if run.time:
        yield Observation(_DATE, _day(run), run.source)
    if run.result is None:
        yield Observation(_REPORT, run.name, run.source)
    else:
        yield Observation(_RESULT, run.result, run.source, written="with unselected tests" if run.is_partial else None)


def _find_open_failure(runs: Sequence[ValidationRun]) -> ValidationRun | None:
    """Return the newest failed run that later ones have not cleared."""
    passed_since: set[str] = set()
    for run in reversed(runs):
        if run.result in (None, _CANCELLED):
            continue
        is_cleared = bool(run.failed_tests) and run.failed_tests <= passed_since
        if run.result == _FAILED and not is_cleared:
            return run
        if not run.is_partial:
            break
        passed_since |= run.passed_tests
    return None


def _find_last_validation(runs: Sequence[ValidationRun]) -> ValidationRun | None:
    """Return the newest run that is no spot check, or the spot check that cleared its failure. No failure is open."""
    current = _without_unfinished(runs)
    validations = [run for run in current if not (run.is_spot_check and run.result)]
    if not validations:
        return None
    return current[-1] if validations[-1].result == _FAILED else validations[-1]


def _without_unfinished(runs: Sequence[ValidationRun]) -> list[ValidationRun]:
    """Return the runs that were not cancelled. A report without a result belongs to the data file of the same day."""
    days_with_result = {_day(run) for run in runs if run.result}
    finished = []
    for run in runs:
        repeats_data_file = not run.result and _day(run) in days_with_result
        if run.result != _CANCELLED and not repeats_data_file:
            finished.append(run)
    return finished


def without_older_validations(parts: Sequence[Deployment]) -> list[Deployment]:
    """Return deployments that were read separately, without the validations that the newest among them replaces.

    Their single tests are no longer known, so a pass does not replace another part's failure: the two disagree.
    """
    newest = max(parts, key=_rank_by_date, default=None)
    if newest is None or _DATE not in newest.values:
        return list(parts)
    return [part.without(_FIELDS) if _is_replaced(part, newest) else part for part in parts]


def _rank_by_date(part: Deployment) -> tuple[str, bool, bool]:
    """The newest ranks highest. On one day, a result outranks a bare report, and a failure a pass."""
    day = part.values.get(_DATE)
    return day if isinstance(day, str) else "", _RESULT in part.values, part.values.get(_RESULT) == _FAILED


def _is_replaced(part: Deployment, newest: Deployment) -> bool:
    result = part.values.get(_RESULT)
    has_undated_result = result is not None and not isinstance(part.values.get(_DATE), str)
    if part is newest or has_undated_result:
        return False
    return result != _FAILED or newest.values.get(_RESULT) == _FAILED
