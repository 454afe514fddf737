"""Reads the endoflife.date file of an application that no built-in pack of rules covers, as if it were a user's list of end dates.

In `tomcat.md`, with the title Apache Tomcat, `{releaseCycle: "9.0", eol: 2027-03-31}` gives the row `Apache Tomcat, 9.0, 2027-03-31`.
"Cycle" is endoflife.date's word for a release.
"""

from __future__ import annotations

from supportable.authoring.importing.life_cycle_formats import ProductFile, read_cycles
from supportable.authoring.importing.life_cycle_products import PRODUCTS
from supportable.authoring.importing.life_cycles import NO_END_GIVEN, SkippedCycle
from supportable.authoring.importing.own_products import DateList, ListedRelease, is_built_in, is_too_general, on_one_line
from supportable.facts.dates import NO_DATE
from supportable.files.yaml_checks import Problems

_SYSTEMS = "os"
"""The category of operating systems at endoflife.date."""


def is_own_application(product_file: ProductFile) -> bool:
    """Return whether a file describes an application that is not built in."""
    if not product_file.name or product_file.name in PRODUCTS or product_file.category == _SYSTEMS:
        return False
    return not is_built_in(_name_product(product_file))


def list_dates(product_file: ProductFile, file: str, problems: Problems) -> DateList:
    """Return the end of support of each release, adding the file's mistakes to `problems`."""
    name = _name_product(product_file)
    # The address has the name that people use: `tomcat` for Apache Tomcat.
    short_name = on_one_line(product_file.name.replace("-", " "))
    is_usable = short_name.lower() != name.lower() and not is_built_in(short_name) and not is_too_general(short_name)
    other_names = (short_name,) if is_usable else ()
    rows, left_out = [], []
    for cycle in read_cycles(product_file, {"support": "eol"}, problems):
        if "support" in cycle.ends or cycle.has_ended_without_day:
            written_end = cycle.ends.get("support")
            until = None if written_end == NO_DATE else written_end
            release = on_one_line(cycle.name.text)
            rows.append(ListedRelease(name, release, until, cycle.name.place, other_names, cycle.has_ended_without_day))
        else:
            left_out.append(SkippedCycle(cycle.name.place, cycle.name.text, NO_END_GIVEN))
    return DateList(on_one_line(file), tuple(rows), tuple(left_out), is_from_endoflife=True)


def _name_product(product_file: ProductFile) -> str:
    """Return the title. The older API has none, so `payroll.json` describes Payroll."""
    return on_one_line(product_file.title or product_file.name[:1].upper() + product_file.name[1:])
