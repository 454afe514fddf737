"""A program that was written against the fleets of a released version, on a Spark session of its own."""

from __future__ import annotations

import runpy
from pathlib import Path

MADE = Path(__file__).parents[2] / "released" / "37ef321"


def test_a_released_fleet_program_runs_unchanged(spark, monkeypatch):
    """`Asked`, `Cluster` and `check_fleet` give the released results, with arguments by name and by position."""
    monkeypatch.chdir(MADE)
    judged = runpy.run_path("fleet_program.py")["judged"]

    assert judged(spark) == Path("answers/fleet_program.txt").read_text()
