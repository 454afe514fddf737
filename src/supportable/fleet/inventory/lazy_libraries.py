"""The columnar libraries, each imported when it is first used: they are an optional extra, and slow to import."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

__all__ = ["duckdb", "numpy", "parquet", "pc", "pyarrow"]


class _LazyModule:
    def __init__(self, name: str) -> None:
        self._name = name

    def __getattr__(self, attribute: str) -> Any:
        return getattr(import_module(self._name), attribute)


if TYPE_CHECKING:
    import duckdb
    import numpy
    import pyarrow
else:
    duckdb = _LazyModule("duckdb")
    numpy = _LazyModule("numpy")
    pyarrow = _LazyModule("pyarrow")
pc = _LazyModule("pyarrow.compute")
parquet = _LazyModule("pyarrow.parquet")
