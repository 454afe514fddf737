"""The case stores for the tests. Each test runs on both, with its own location."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from prerequisites import POSTGRESQL
from supportable.case.stores.places import open_store
from supportable.case.stores.store import CaseStore

Opener = Callable[..., CaseStore]


@pytest.fixture(params=["sqlite", POSTGRESQL])
def place(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    """Return the location for an empty store: a file path or the URL of an empty database."""
    if request.param == "sqlite":
        return str(tmp_path / "kept" / "cases.sqlite")
    return request.getfixturevalue("server").new_database()


@pytest.fixture
def opened() -> Iterator[Opener]:
    """Return a function that opens stores, and close them when the test ends."""
    stores = []

    def opening(where: str, busy_s: float = 10.0) -> CaseStore:
        stores.append(open_store(where, busy_s))
        return stores[-1]

    yield opening
    for store in stores:
        store.close()


@pytest.fixture
def store(place: str, opened: Opener) -> CaseStore:
    """An empty store."""
    return opened(place)
