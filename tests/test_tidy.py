"""Conventions of this code base that no linter checks."""

import ast
import re
import subprocess
import sys
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path

import grimp
import pytest

import command_runs
from fixed_day import REAL_CLOCK

pytestmark = pytest.mark.quick

ROOT = Path(__file__).parents[1]
SRC = ROOT / "src" / "supportable"
# What every module may import. Everything else is refused, so a new kind of input or output is refused without anyone thinking of it.
PURE = {
    "__future__",
    "abc",
    "base64",
    "binascii",
    "bisect",
    "calendar",
    "charset_normalizer",
    "codecs",
    "collections",
    "contextlib",
    "contextvars",
    "copy",
    "csv",
    "dataclasses",
    "datetime",
    "difflib",
    "email",
    "enum",
    "errno",
    "fnmatch",
    "fractions",
    "functools",
    "hashlib",
    "heapq",
    "html",
    "icalendar",
    "io",
    "ipaddress",
    "itertools",
    "jinja2",
    "json",
    "math",
    "operator",
    "re",
    "shlex",
    "statistics",
    "struct",
    "supportable",
    "textwrap",
    "types",
    "typing",
    "unicodedata",
    "urllib",
    "xml",
    "yaml",
    "zlib",
}
WORLD = {"open", "print", "input", "eval", "exec", "compile", "__import__"}
CLOCK = {"now", "today", "utcnow"}


@cache
def nodes_of(path: Path) -> list[ast.AST]:
    """The imports, calls, functions and conditional expressions of a module, after the module itself."""
    kinds = (ast.Module, ast.Import, ast.ImportFrom, ast.Call, ast.FunctionDef, ast.IfExp)
    return [node for node in ast.walk(ast.parse(path.read_text())) if isinstance(node, kinds)]


@pytest.fixture(scope="module", autouse=True)
def _trees_are_freed():
    yield
    nodes_of.cache_clear()


def imports(path: Path):
    for node in nodes_of(path):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield node.module or ""


# Who may reach for files, processes, the clock, the network or the environment; all others are handed what they use.
OUTER_FOLDERS = ("browser", "cli", "evidence/collectors", "fleet/engines", "fleet/inventory", "fleet/output", "mcp", "serve")
OUTER = {
    "": "__init__ advisor support_case",
    "authoring/commands": "imports lint maintenance new own_dates packs reviewing updating work_lists",
    "authoring/dates": "commands source trial",
    "authoring/feeds": "__init__ commands fetching keys publishing",
    "authoring/importing": "catalogue_files life_cycle_files own_tables",
    "authoring/showing": "schemas",
    "authoring/sources": "checkouts downloads page_text",
    "case": "attachments casework entries environments evidence loading reproduction summaries",
    "case/duties": "case_policy",
    "case/mail": "outlook_mail",
    "case/packets": "packets",
    "case/rehearsal": "rehearsal_setup",
    "case/stores": "places postgresql sqlite",
    "checking": "check",
    "evidence": "read",
    "evidence/archives": "contents entries members tars zips",
    "evidence/node_reports": "report",
    "evidence/opening": "walking",
    "evidence/output": "facts_command",
    "evidence/phrases": "phrase_index",
    "evidence/readers": "__init__",
    "evidence/readers/naming": "names",
    "facts": "catalogue_extension renaming vocabulary",
    "files": "archive arguments cache data_folder installation locking moved postgresql postgresql_pool processes"
    " save settings temporary_folders text_lines",
    "fleet": "judging left_out on_spark rollout",
    "fleet/comparing": "mask_patterns over_time",
    "fleet/planning": "make",
    "fleet/workbooks": "answer_tables",
    "formatting": "html",
    "language": "words",
    "names": "table",
    "plan": "apply make",
    "plan/model": "dated_packs loading",
    "plan/search": "maxsat",
    "plan/stages": "request",
    "policy": "cache load pack_copies pack_revisions packs question vocabularies",
    "policy/folders": "installed_dates pack_files pack_writing updates",
    "program_dates": "loading",
    "report": "sarif",
    "search": "index vectors",
    "timeline": "make",
    "trials": "commands interrupts journal lab_file perform",
    "waivers": "why_not",
}


def has_side_effects(path: Path) -> bool:
    """Return whether a module imports or calls anything with side effects. Only `policy/engine/compile.py` may execute generated code."""
    refused = WORLD - ({"exec", "compile"} if path == SRC / "policy" / "engine" / "compile.py" else set())
    calls = [node.func for node in nodes_of(path) if isinstance(node, ast.Call)]
    return (
        any(name.split(".")[0] not in PURE for name in imports(path))
        or any(isinstance(call, ast.Name) and call.id in refused for call in calls)
        or any(isinstance(call, ast.Attribute) and call.attr in CLOCK for call in calls)
    )


@pytest.mark.system("starts slow processes")
def test_only_the_listed_modules_have_side_effects():
    """Only listed modules use files, processes, the clock, the network or the environment, and the list has no stale entries."""
    found: dict[str, list[str]] = {}
    for path in sorted(SRC.rglob("*.py")):
        folder = str(path.relative_to(SRC).parent).removeprefix(".")
        if not folder.startswith(OUTER_FOLDERS) and has_side_effects(path):
            found.setdefault(folder, []).append(path.stem)

    assert {folder: " ".join(names) for folder, names in found.items()} == OUTER


def test_there_are_no_import_cycles():
    """This includes indirect imports, imports inside functions, and imports for type checking."""
    graph = grimp.build_graph("supportable", cache_dir=None)
    imported = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}

    assert set(TopologicalSorter(imported).static_order()) == graph.modules


def test_no_command_imports_the_table_of_commands():
    """The table imports its commands by name, which hides such a cycle from the test above."""
    importers = [path.name for path in (SRC / "cli").rglob("*.py") if "supportable.cli.commands" in imports(path)]

    assert importers == ["__init__.py"]


def test_no_module_has_a_generic_name():
    """Names such as `utils` and `helpers` do not say what a module does."""
    assert [path.name for path in SRC.rglob("*.py") if path.stem in ("utils", "common", "base", "manager", "service", "helpers")] == []


@pytest.mark.system("starts slow processes")
def test_every_module_and_public_function_has_a_docstring():
    """Modules, public classes and public functions have a docstring, which opens with a sentence."""
    silent = []
    for path in SRC.rglob("*.py"):
        tree = nodes_of(path)[0]
        if ast.get_docstring(tree) is None and path.stat().st_size:
            silent.append(str(path.relative_to(SRC)))
        for node in tree.body:
            if isinstance(node, ast.FunctionDef | ast.ClassDef) and not node.name.startswith("_") and ast.get_docstring(node) is None:
                silent.append(f"{path.relative_to(SRC)}: {node.name}")

    assert silent == []


@pytest.mark.system("parses every module")
def test_no_conditional_expression_contains_another():
    """Write `if` and `elif`, return early, or give the inner value a name."""
    nested = []
    for path in SRC.rglob("*.py"):
        conditionals = [node for node in nodes_of(path) if isinstance(node, ast.IfExp)]
        for outer in conditionals:
            if any(isinstance(inner, ast.IfExp) and inner is not outer for inner in ast.walk(outer)):
                nested.append(f"{path.relative_to(SRC)}:{outer.lineno}")

    assert nested == []


@pytest.mark.system("starts slow processes")
def test_nothing_heavy_is_imported_to_check_a_deployment_file(tmp_path):
    """`check` on a deployment file loads no XML, no archive, no template engine, no network, and with a warm cache no parser of packs."""
    file = tmp_path / "d.yaml"
    file.write_text("workload: {product: exchange-server}\ncluster: {service: lifekeeper}\n")
    program = (
        "import sys; from supportable.cli import main; main(['check', sys.argv[1], '--exit-zero']); "
        "print('\\nLOADED', *sorted(name for name in sys.modules))"
    )
    environment = command_runs.environment(SUPPORTABLE_CACHE=str(tmp_path / "cache"), PATH="", **REAL_CLOCK)
    runs = [subprocess.run([sys.executable, "-c", program, str(file)], capture_output=True, text=True, env=environment) for _ in range(2)]
    loaded = set(runs[1].stdout.split("LOADED")[1].split())

    heavy = {
        "supportable.change",
        "supportable.program_dates.table",
        "supportable.verdict.deciding_search",
        "jinja2",
        "xml",
        "xml.parsers.expat",
        "zipfile",
        "tarfile",
        "sqlite3",
        "socket",
        "http",
        "asyncio",
        "difflib",
        "filelock",
        "importlib.metadata",
    }
    assert loaded & heavy == set()
    assert (
        loaded
        & {"supportable.policy.parsing.parse", "supportable.policy.engine.typecheck", "supportable.evidence.readers.powershell.clixml"}
        == set()
    )


@pytest.mark.system("starts slow processes")
@pytest.mark.parametrize("output", ["08-status-with-agents.txt", "27-pvecm.txt", "30-wsrep-status.txt"])
def test_the_output_of_a_command_is_read_without_slow_imports(output):
    """PyYAML and `dataclasses` would add a tenth to the time."""
    # The decoder needs `logging`, which on Python 3.14 imports `dataclasses`. The product must not be a second reason for it.
    program = "import logging, sys; sys.modules.pop('dataclasses', None); "
    program += "from supportable import read_evidence; assert read_evidence(sys.argv[1]).read; print(*sys.modules)"
    command = [sys.executable, "-c", program, ROOT / "tests" / "inputs" / "command-outputs" / output]
    runs = [
        subprocess.run(command, capture_output=True, text=True, check=True, env=command_runs.environment(**REAL_CLOCK)) for _ in range(2)
    ]
    assert set(runs[1].stdout.split()).isdisjoint({"yaml", "dataclasses"})


@pytest.mark.system("starts slow processes")
@pytest.mark.parametrize(
    "program",
    [
        "from supportable.cli import main; main(['ask', 'Is Exchange 2019 on Windows Server 2019 supported?'])",
        "import supportable.cli.prebuild; from supportable.policy import packs; from supportable.policy.folders.pack_files import SHIPPED; "
        "packs.load_pack(SHIPPED / 'microsoft-exchange-clusters')",
    ],
    ids=["ask", "build"],
)
def test_the_decoder_is_imported_only_for_the_files_of_users(program):
    """It is slow to import, and the build, which parses the packs, does not have it."""
    command = [sys.executable, "-c", f"{program}; import sys; print(*sys.modules)"]
    loaded = subprocess.run(command, capture_output=True, text=True, check=True, env=command_runs.environment(**REAL_CLOCK)).stdout.split()

    assert "supportable" in loaded and "charset_normalizer" not in loaded


def test_the_licence_file_matches_the_metadata():
    """`pyproject.toml` names Apache-2.0 and LICENSE is its text."""
    assert 'license = "Apache-2.0"' in (ROOT / "pyproject.toml").read_text()
    assert "Apache License" in (ROOT / "LICENSE").read_text()


def test_the_core_install_is_light():
    """At most five dependencies come with a plain install."""
    block = re.search(r"^dependencies = \[(.*?)\]", (ROOT / "pyproject.toml").read_text(), re.S | re.M)

    assert block is not None
    assert 1 <= len(re.findall(r'"[^"]+"', block.group(1))) <= 5
