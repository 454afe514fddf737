"""An error of the library or the console -> a `Refusal`: its problems, with the HTTP status that fits them."""

from __future__ import annotations

from collections.abc import Iterable

from supportable.errors import CaseConflict, CaseError, Problem, StoreError, SupportableError, UnknownCase, reason_of


class Refusal(SupportableError):
    """A request is not carried out, and nothing of it is kept."""

    def __init__(self, status: int, message: str, hint: str | None = None) -> None:
        super().__init__(message, None, hint)
        self.status = status


def with_problems(status: int, problems: Iterable[Problem]) -> Refusal:
    """Return the refusal of several problems at once."""
    found = tuple(problems)
    made = Refusal(status, found[0].message)
    made.problems = found
    return made


def not_found(what: str) -> Refusal:
    """Return the refusal for what is not there or another tenant's: the same words for both, which name no neighbour."""
    return Refusal(404, f"there is no such {what}", "check the address; it may have been deleted")


def missing_package(name: str) -> Refusal:
    """Return the refusal for a route whose optional library is not installed."""
    return Refusal(501, f"this server lacks the Python package `{name}`", "its operator can install the extra `team` of supportable")


def changed_meanwhile(what: str) -> Refusal:
    """Return the refusal for a write that rests on an older state."""
    return Refusal(412, f"the {what} has changed meanwhile, and nothing was saved", "look at what is new, then send it again")


def refusal_of(error: SupportableError | OSError) -> Refusal:
    """Return the refusal that an error stands for."""
    match error:
        case Refusal():
            return error
        case OSError():
            return Refusal(503, f"the data folder cannot be used: {reason_of(error)}", "nothing was kept; look at the disk, then repeat")
        case UnknownCase():
            return not_found("case")
        case CaseConflict():
            return changed_meanwhile("case")
    return with_problems(503 if isinstance(error, StoreError) else 409 if isinstance(error, CaseError) else 422, error.problems)
