"""A fixture for lab tests: a lab in its own folder."""

import pytest

from lab_runs import Written


@pytest.fixture
def lab(tmp_path) -> Written:
    """A lab in a folder of its own."""
    return Written(tmp_path)
