"""All of the server's SQL is in `serve/storage/`."""

import ast
import re
from pathlib import Path

import pytest

import supportable

PACKAGE = Path(supportable.__file__).parent
SQL = re.compile(r"\b(SELECT|INSERT INTO|UPDATE \w+ SET|DELETE FROM|WHERE|ORDER BY|GROUP BY|JOIN|IS NULL)\b|[=<>] \?|tenant = ")
QUERY_METHODS = {"rows", "row", "records", "each", "write", "write_each", "write_file"}


def find_sql(source):
    """Return the lines that have SQL text, pass a statement to a database, or import what rows and conditions are made of."""
    lines = []
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.Constant(str(text)) if SQL.search(text):
                lines.append(node.lineno)
            case ast.Attribute(receiver, method) if method in QUERY_METHODS and ast.unparse(receiver).endswith(("database", "session")):
                lines.append(node.lineno)
            case ast.alias("sqlite3" | "psycopg" | "Where" | "from_row") | ast.ImportFrom("sqlite3" | "psycopg"):
                lines.append(node.lineno)
    return lines


@pytest.mark.parametrize("source", ['f"SELECT {x}"', '"owner = ?"', "call.database.rows(query)", "from sqlite3 import Row"])
def test_sql_is_recognised(source):
    assert find_sql(source)


def test_no_sql_is_outside_storage():
    files = {*PACKAGE.glob("serve/**/*.py"), *PACKAGE.glob("cli/serve/*.py")} - set(PACKAGE.glob("serve/storage/*.py"))

    assert files
    assert [f"{file}:{line}" for file in sorted(files) for line in find_sql(file.read_text(encoding="utf-8"))] == []
