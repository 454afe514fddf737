"""Keeps Arrow from importing pandas, which is installed with Spark. The import takes as long as a whole `check`, and no fleet needs it."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager


class _PandasRefuser:
    """A finder for `sys.meta_path`. `None` in `sys.modules` would not do: Arrow's compiled code takes that for the module."""

    def find_spec(self, name: str, *_: object) -> None:
        """Refuse pandas, and leave all other modules to the next finder."""
        if name == "pandas":
            raise ModuleNotFoundError("pandas is hidden from this command", name=name)


@contextmanager
def hide_pandas() -> Iterator[None]:
    """Let pandas seem not to be installed, unless it is imported already."""
    refuser = _PandasRefuser()
    sys.meta_path.insert(0, refuser)
    try:
        yield
    finally:
        sys.meta_path.remove(refuser)
