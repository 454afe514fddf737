"""Vendor-specific knowledge belongs in packs, not in the engine."""

from __future__ import annotations

import ast
import re
from pathlib import Path

from supportable.evidence.names import issuer_name, name_of
from supportable.facts.fields import FIELDS
from supportable.policy.load import whole_packs

SRC = Path(__file__).parents[1] / "src" / "supportable"
PACKAGES = ("facts", "policy", "verdict", "answer", "ask", "search", "plan", "timeline", "case", "language")
NAMING = ("workload.product", "workload.topology", "cluster.service", "nodes.hypervisor", "nodes.cloud")
ORDINARY_WORDS = {"other", "another application", "file server", "file-server", "print server"}
# Cases can be kept in a PostgreSQL database; that is no rule about PostgreSQL.
STORES = ("case/stores/places.py", "case/stores/postgresql.py")


def strings_of(path):
    tree = ast.parse(path.read_text())
    docstrings = {id(node.value) for node in ast.walk(tree) if isinstance(node, ast.Expr)}
    constants = (node for node in ast.walk(tree) if isinstance(node, ast.Constant) and id(node) not in docstrings)
    return [node.value for node in constants if isinstance(node.value, str)]


def test_no_string_of_the_engine_names_a_product_or_vendor():
    """The names are taken from the packs, so those of a new pack are checked too. Docstrings may give examples."""
    names = {name for field in NAMING for value in FIELDS[field].values for name in (value, name_of(field, value))}
    names |= {name for field in ("nodes.os.release", "workload.release") for name in FIELDS[field].family_names}
    names |= {name for pack in whole_packs((), ()) for name in (pack.issuer, issuer_name(pack.issuer))}
    names |= {"Exchange", "SQL", "HANA", "vSphere", "ESXi", "Corosync", "Galera", "Veritas", "SBD", "S2D", "Debian", "CentOS"}
    pattern = re.compile(rf"(?i)(?<![a-z])(?:{'|'.join(map(re.escape, sorted(names - ORDINARY_WORDS)))})(?![a-z])")
    paths = [path for package in PACKAGES for path in (SRC / package).rglob("*.py") if not path.as_posix().endswith(STORES)]

    assert len(paths) > 150 and len(names) > 100
    assert [(path.name, found[0]) for path in paths for text in strings_of(path) if (found := pattern.search(text))] == []
