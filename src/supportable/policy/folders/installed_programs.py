"""The release cycles of common programs, such as Tomcat, that `supportable policy update --dates` has installed.

Those of a product count until a newer version of supportable ships later ones.
"""

from collections.abc import Iterable

from supportable.files.cache import cached, fingerprint
from supportable.policy.folders.installed_dates import PROGRAMS, DateUpdate
from supportable.program_dates.records import ProductCycles
from supportable.program_dates.table import shipped_table


def read_renewed_programs(installed: Iterable[DateUpdate]) -> dict[str, ProductCycles]:
    """Return the life cycles, by product, that take the place of the shipped ones."""
    text = next((update.texts[PROGRAMS] for update in installed if update.file == PROGRAMS), "")
    if not text:
        return {}
    return cached("renewed-programs", ("program_dates",), fingerprint(text), lambda: _renew_shipped(text))


def _renew_shipped(text: str) -> dict[str, ProductCycles]:
    # Imported lazily for fast startup: it needs YAML.
    from supportable.program_dates.renewing import read_life_cycles, renew

    shipped = shipped_table().life_cycles
    renewed = {}
    for product, life_cycle in read_life_cycles(text).items():
        if product in shipped and life_cycle.as_of >= shipped[product].as_of:
            renewed[product] = renew(shipped[product], life_cycle)
    return renewed
