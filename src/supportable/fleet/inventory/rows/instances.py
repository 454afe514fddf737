"""Give each database instance on a machine or cluster its own key, so that it is checked separately: `db1\\SALES` for `SALES` on `db1`.

The plain key is kept for a default instance such as `MSSQLSERVER`, and if the key already ends with the instance's name.
"""

from collections.abc import Sequence
from typing import Any

from supportable.fleet.inventory.cells import is_among, text_column
from supportable.fleet.inventory.lazy_libraries import pc
from supportable.fleet.inventory.mapping.cell_values import PLACEHOLDER_WORDS
from supportable.fleet.inventory.mapping.known_exports import known_exports


def with_instances(keys: Any, columns: Sequence[Any]) -> Any:
    """Return the key of each row; `columns` together form the instance name."""
    texts = pc.utf8_trim_whitespace(pc.binary_join_element_wise(*(text_column(column).fill_null("") for column in columns), " "))
    names = pc.replace_substring_regex(texts, r"^.*\\", "")
    folded, folded_keys = pc.utf8_lower(names), pc.utf8_lower(keys)
    unnamed = {"", *PLACEHOLDER_WORDS, *map(str.lower, known_exports()["default_instances"])}
    # The key may be `db1\SALES` or `db1_SALES` already.
    endings = [pc.replace_substring_regex(folded_keys, rf"^.*{separator}", "") for separator in (r"\\", "_")]
    is_in_key = pc.or_(*(pc.equal(ending, folded) for ending in endings))
    keeps_key = pc.or_(is_among(folded, unnamed), is_in_key)
    return pc.if_else(keeps_key, keys, pc.binary_join_element_wise(keys, names, "\\"))
