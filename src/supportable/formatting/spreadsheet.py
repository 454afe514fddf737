"""Keep a spreadsheet from running the text of a CSV cell as a formula (OWASP, "CSV Injection")."""

import re

# Everything that `str.isspace` accepts, spelt out because `\s` covers only ASCII in Arrow.
_SPACES = "\t-\r\x1c- \x85\xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000"
FORMULA_START = f"^(?:[\t\r\n]|[{_SPACES}]*[-=+@])"
"""Matches a cell that needs a leading apostrophe. Python and Arrow interpret the expression identically."""
RUNNABLE_FORMULA = r"(?s)^(?:=|[-+@].*[(|])"
"""The same for a CSV file that programs read too, in which `-`, `+49 30` and `@team` must stay as they are. Spark uses it as well."""


def escape_formula(cell: str) -> str:
    """Prefix an apostrophe if a spreadsheet could run the cell as a formula.

    >>> escape_formula("=1+1"), escape_formula(" @A1"), escape_formula("a=1")
    ("'=1+1", "' @A1", 'a=1')
    """
    return f"'{cell}" if re.match(FORMULA_START, cell) else cell
