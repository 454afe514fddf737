"""Input that is nested too deeply is refused in those words, and not in those of a parser."""

import pytest

from supportable import Advisor, SupportableError
from supportable.case.log.events import EventError, parse_strict_json
from supportable.files.settings import settings_of
from supportable.mcp.arguments import _check_size
from supportable.mcp.server import _clean_arguments
from supportable.serve.web.inputs import parse_json_object

DEEP, VERY_DEEP = 100, 100_000


def brackets(depth):
    return "[" * depth + "]" * depth


def nest(depth):
    facts = {}
    for _ in range(depth):
        facts = {"cluster": facts}
    return facts


FILES = {
    "flow.yaml": ("check", f"os: RHEL 9\nnodes: {brackets(VERY_DEEP)}\n"),
    "some.yaml": ("check", f"os: RHEL 9\nnodes: {brackets(DEEP)}\n"),
    "block.yaml": ("check", f"os: RHEL 9\nnodes:\n{'- ' * 2_000}a\n"),
    "deployment.json": ("check", f'{{"deployment": "a", "nodes": {brackets(VERY_DEEP)}}}'),
    "cib.xml": ("facts", "<cib>" + "<a>" * VERY_DEEP),
    "indented.json": ("fleet check", f'{{\n"hosts": {brackets(VERY_DEEP)}\n}}'),
    "line.json": ("fleet check", f'{{"hosts": {brackets(VERY_DEEP)}}}'),
}


@pytest.mark.parametrize("name", FILES)
def test_in_a_file(command, tmp_path, name):
    words, text = FILES[name]
    (tmp_path / name).write_text(text)

    run = command(*words.split(), name, cwd=tmp_path)

    assert "nested too deeply" in " ".join((run.stdout + run.stderr).split())


CALLS = {
    "settings": lambda: settings_of(f"color = {brackets(VERY_DEEP)}", "config.toml"),
    "API, beyond the parser": lambda: parse_json_object(brackets(VERY_DEEP)),
    "API": lambda: parse_json_object(nest(DEEP)),
    "MCP, as text": lambda: list(_clean_arguments({"facts": brackets(VERY_DEEP)}, {"properties": {"facts": {"description": ""}}})),
    "MCP": lambda: _check_size(nest(DEEP)),
    "library": lambda: Advisor().check(nest(DEEP)),
    "case log": lambda: parse_strict_json(brackets(VERY_DEEP)),
}


@pytest.mark.parametrize("way", CALLS)
def test_in_a_call(way):
    with pytest.raises((SupportableError, EventError), match="nested too deeply"):
        CALLS[way]()
