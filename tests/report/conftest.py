"""A fixture for report tests that provides each judgement in turn."""

import pytest

from judgements import ALL


@pytest.fixture(params=list(ALL))
def judgement(request):
    """Each judgement in turn."""
    return ALL[request.param]()
