"""The fast reader for simple YAML agrees with PyYAML on every input that it accepts."""

from __future__ import annotations

import random
from pathlib import Path

from supportable.files.simple_yaml import read_simple
from supportable.files.yaml_events import read_events
from supportable.files.yaml_nodes import DEPTH_MAX

ROOT = Path(__file__).parents[2]
SAMPLE = """\
# A cluster
deployment: "erp"  # ours
workload: {product: SQL Server 2016, 'edition': [a b, [], {}]}
cluster:
  service: Pacemaker, 2.1
  uses:
  - drbd
  - [x, "y"]

nodes:
  - name: Köln 1
    os:
      release: 9
  -   {name: n2}
  - 'three'
"""
PIECES = [*"-:#,[]{}?'\"\\&*!|>%@`~.a1é\t\r\n \x85\u2028\xa0\ufeff", ": ", "- ", " #", "\n  ", "\n- ", "\r\n", "---", "name: ", "\n    "]


def is_simple_and_matches_pyyaml(text: str) -> bool:
    """Return whether the text is simple; if so, assert that both readers give the same nodes and locations, without problems."""
    simple = read_simple(text.encode(), "f")
    # Nodes of different kinds may be equal as tuples.
    assert simple is None or repr((simple, [])) == repr(read_events(text.encode(), "f")), text
    return simple is not None


def test_deployment_files_are_simple():
    """The fast reader handles the examples without PyYAML, with LF or CRLF line endings."""
    texts = [SAMPLE, *((ROOT / "examples" / name).read_text() for name in ("file-server/today.yaml", "exchange/dag.yaml"))]

    assert all(is_simple_and_matches_pyyaml(text.replace("\n", end)) for text in texts for end in ("\n", "\r\n"))


def test_mutated_text_matches_pyyaml_or_falls_back_to_it():
    """After up to three random insertions or deletions of YAML syntax, the fast reader agrees with PyYAML or declines."""
    draw, simple = random.Random(34), 0
    for _ in range(3000):
        text = SAMPLE
        for _ in range(draw.randint(1, 3)):
            place = draw.randrange(len(text))
            text = text[:place] + draw.choice([*PIECES, *[""] * 10]) + text[place + draw.choice((0, 0, 1, 2, 9)) :]
        simple += is_simple_and_matches_pyyaml(text)

    assert 300 < simple < 2700


def test_edge_cases_fall_back_to_pyyaml():
    """The readers agree near the nesting limit; deeper nesting, long or duplicate keys and empty text are left to PyYAML."""
    for depth in range(DEPTH_MAX - 4, DEPTH_MAX + 2):
        is_simple_and_matches_pyyaml("a: " + "[" * depth + "]" * depth)
        is_simple_and_matches_pyyaml("".join(f"{' ' * level}a:\n" for level in range(depth)) + " " * depth + "- b: [c]")

    assert not any(
        map(is_simple_and_matches_pyyaml, ["a: " + "[" * 900, "k" * 1100 + ": v", "a: b\na: c", "a: {b: c, b: d}", "", "# only"])
    )
