"""Make a small fleet use worker processes, also from a process of the server, which cannot import a test module."""

import subprocess
from pathlib import Path

import pytest

from shipped import CACHE
from supportable.fleet import judging
from supportable.fleet.engines import answer_processes, answers
from topic_clusters import column


def use_two_workers(patch: pytest.MonkeyPatch) -> list[subprocess.Popen[bytes]]:
    """Let the smallest fleet start two workers, and return the list that receives their processes."""
    started, start = [], subprocess.Popen
    patch.setattr(answer_processes, "usable_cores", lambda: 2)
    patch.setattr(answer_processes, "ROWS_PER_WORKER_MIN", 1)
    patch.setattr(answers, "CHUNK_ROWS", 1)
    patch.setattr(subprocess, "Popen", lambda *given, **named: started.append(start(*given, **named)) or started[-1])
    return started


def reports(question: judging.FleetQuestion, table: Path, on_progress=lambda _: None) -> tuple[str, str]:
    """Return the JSON summary and the table of answers."""
    found = judging.check_fleet(question, None, on_progress, CACHE, answers=table)
    return judging.render(found, "json", 80), table.read_text()


def statuses_by_two_workers(question: judging.FleetQuestion) -> tuple[int, dict[str, str]]:
    """Return the number of workers that were started, and the statuses."""
    with pytest.MonkeyPatch.context() as patch:
        started = use_two_workers(patch)
        reports(question, Path("answers.csv"))
    return len(started), column(["answers.csv"], "status")
