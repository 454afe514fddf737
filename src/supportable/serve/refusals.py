"""Converts errors of the library and the console into a `Refusal`: a list of problems with an HTTP status."""

from collections.abc import Iterable

from supportable.errors import CaseConflict, CaseError, ErrorDetail, StoreError, SupportableError, UnknownCase, reason_of


class Refusal(SupportableError):
    """A failed request. None of its changes are saved.

    The `diagnosis` of a 401 or 403 is for the operator: it goes to the log and the audit log, and not to the sender.
    """

    def __init__(self, status: int, message: str, hint: str | None = None, *, diagnosis: str = "") -> None:
        super().__init__(message, None, hint)
        self.status, self.diagnosis = status, diagnosis


def with_problems(status: int, problems: Iterable[ErrorDetail]) -> Refusal:
    """Return a refusal with several problems."""
    all_problems = tuple(problems)
    refusal = Refusal(status, all_problems[0].message)
    refusal.problems = all_problems
    return refusal


def not_found(what: str) -> Refusal:
    """Return a 404. It is the same for missing objects and those that the sender may not see, and suggests no similar names."""
    return Refusal(404, f"{what} not found", "check the address; it may have been deleted")


def missing_package(name: str) -> Refusal:
    """Return the refusal for a route whose optional library is not installed."""
    return Refusal(501, f"this server lacks the Python package `{name}`", "its operator can install the extra `team` of supportable")


def changed_meanwhile(what: str) -> Refusal:
    """Return the refusal for a write that is based on an outdated state."""
    return Refusal(412, f"the {what} has changed since you loaded it, so nothing was saved", "review the changes, then try again")


def refusal_of(error: SupportableError | OSError) -> Refusal:
    """Return the refusal that corresponds to an error."""
    match error:
        case Refusal():
            return error
        case OSError():
            return Refusal(503, f"the data folder cannot be used: {reason_of(error)}", "nothing was saved; check the disk, then try again")
        case UnknownCase():
            return not_found("case")
        case CaseConflict():
            return changed_meanwhile("case")
        case StoreError():
            return with_problems(503, error.problems)
        case CaseError():
            return with_problems(409, _problems_for_forms(error))
    return with_problems(422, _problems_for_forms(error))


def _problems_for_forms(error: SupportableError) -> Iterable[ErrorDetail]:
    return [ErrorDetail(error.message, error.place, error.form_hint)] if error.form_hint else error.problems
