"""The column of a normalised inventory that lists the programs which change no answer."""

import pytest

from supportable.errors import InventoryError
from supportable.fleet.rows.unchecked import read_unchecked


@pytest.mark.parametrize("cell", ["Acme 7", "7", "[1]", '[["Acme", "7"]]', '[["Acme", "no such reason", "7"]]'])
def test_a_damaged_cell_is_an_error_that_names_the_column(cell):
    with pytest.raises(InventoryError, match="unchecked"):
        read_unchecked(cell)
