"""Transcripts of complete cases, run step by step with the real command.

A story is a text file in `tests/scenarios/cases`. Lines that begin with `# ` are comments. Lines with `$ supportable` are run; their output
follows, with `[exit N]` if the exit code is not 0. After each step that records something, lines that begin with `| ` summarise the output
of `next` and `conduct`. `UPDATE_GOLDEN=1` rewrites the output, which must then be reviewed.
"""

import json
import os
import re
import shlex
import shutil
from datetime import UTC, datetime
from itertools import pairwise
from pathlib import Path

import pytest
import time_machine

from shipped import shipped_packs
from supportable.case.loading import load_case
from supportable.case.stores.places import open_store

FOLDER = Path(__file__).parents[1] / "scenarios" / "cases"
STORIES = sorted(FOLDER.glob("*.txt"))


STEPS = ("open", "component", "record", "act", "refer", "reply", "evidence", "correct", "reopen", "trial", "close")
PLACES = ("now", "unclear", "not_yet", "done", "ended", "always")


@pytest.fixture(autouse=True)
def fixed_date():
    """A transcript shows today's date wherever a command has no option for another."""
    with time_machine.travel(datetime(2026, 12, 26, 12, tzinfo=UTC).timestamp()):
        yield


def status_lines(case: str) -> list[str]:
    """Return a short summary of the current results of `next` and `conduct`."""
    store = open_store(os.environ["SUPPORTABLE_STORE"])
    found = load_case(store, case, Path(os.environ["SUPPORTABLE_CACHE"]))
    store.close()
    lines = []
    for side in found.next_acts() if found.ledger.state.is_open else ():
        for place in PLACES:
            # Other documents are told by `next`; here they would change the story whenever one is added.
            own = [duty.clause for duty in getattr(side, place) if duty.clause.id.startswith("kb810986.")]
            said = "; ".join(f"{clause.modality} {clause.act} ({_short(clause)})" for clause in own)
            lines += [f"| {side.party} {place.replace('_', ' ')}: {said}"] if said else []
    for number, _, held in found.conduct("2009-03-02"):
        about = f"event {number}" if number else held.party
        clause = f" ({_short(held.clause)})" if held.clause else ""
        lines.append(f"| held: {about}: {held.kind}: {held.act}{clause}")
    return lines


def _short(clause) -> str:
    return clause.id.partition(".")[2]


def replay(story: Path, typed, folder: Path) -> str:
    """Run the commands of a story in a fresh folder and return the new transcript."""
    for file in FOLDER.iterdir():
        if file.suffix != ".txt":
            shutil.copy(file, folder)
    lines = []
    for line in story.read_text().splitlines():
        if line.startswith("# ") or line == "#":
            lines.append(line)
        elif line.startswith("$ supportable "):
            arguments = shlex.split(line.removeprefix("$ supportable "))
            done = typed(line.removeprefix("$ supportable "))
            # Where the store is, is different each time.
            answer = done.stdout.replace(f"{folder}/", "...")
            lines += ["", line, *(answer + done.stderr.replace(f"{folder}/", ".../")).splitlines()]
            if done.returncode:
                lines.append(f"[exit {done.returncode}]")
            elif _is_step(arguments):
                lines += status_lines(_case_of(arguments, answer))
            lines.append("")
    return "\n".join(lines).replace("\n\n\n", "\n\n").rstrip("\n") + "\n"


def _is_step(arguments: list[str]) -> bool:
    return arguments[0] == "case" and arguments[1] in STEPS


def _case_of(arguments: list[str], answer: str) -> str:
    return answer.partition(":")[0] if arguments[1] == "open" else arguments[2]


@pytest.mark.sampled(one_in=18)
@pytest.mark.parametrize("story", STORIES, ids=lambda path: path.stem)
@pytest.mark.recorded
def test_the_story_matches_its_transcript(story, typed, tmp_path):
    """The output of every step matches the reviewed transcript byte for byte."""
    text = replay(story, typed, tmp_path)
    if os.environ.get("UPDATE_GOLDEN"):
        story.write_text(text)

    assert text == story.read_text(), f"{story.name} differs; UPDATE_GOLDEN=1 rewrites it for review"


@pytest.mark.parametrize("story", STORIES, ids=lambda path: path.stem)
def test_the_story_is_the_same_on_postgresql(story, typed, server, tmp_path, monkeypatch):
    """The output on PostgreSQL equals that on SQLite except for the store's location, and the cases verify."""
    monkeypatch.setenv("SUPPORTABLE_STORE", server.new_database())

    assert re.sub(r"postgresql://\S+(?=: )", ".../cases.sqlite", replay(story, typed, tmp_path)) == story.read_text()
    for case in json.loads(typed("case list --format json").stdout)["cases"]:
        assert typed(f"case verify {case['id']}").returncode == 0


def test_every_duty_of_kb_810986_is_covered_by_a_story():
    """Each duty of KB 810986 is in force at some step of at least one story."""
    transcripts = "\n".join(story.read_text() for story in STORIES)
    duties = [clause for pack in shipped_packs() for clause in pack.clauses if clause.id.startswith("kb810986.") and clause.kind == "duty"]

    lines = [line for line in transcripts.splitlines() if line.startswith("| ") and " now: " in line]
    in_force = {clause.id for clause in duties if any(f"({_short(clause)})" in line for line in lines)}

    assert {clause.id for clause in duties} - in_force == set()


@pytest.mark.parametrize("story", [story for story in STORIES if story.stem.startswith("short-")], ids=lambda path: path.stem)
def test_a_typical_case_is_short(story):
    """It takes at most eight commands and five hundred words of output, and has no compliance problem."""
    lines = story.read_text().splitlines()
    commands = [line for line in lines if line.startswith("$ ")]
    answers = [line for line in lines if line and line[0] not in "$#|"]

    assert len(commands) <= 8
    assert len(" ".join(answers).split()) <= 500
    assert not any(line.startswith("| held") for line in lines)


@pytest.mark.parametrize("name", ["datakeeper", "oracle-on-vsphere", "drbd", "exchange-on-nutanix", "virus-scanner"])
def test_a_third_party_case_can_be_completed_by_following_its_hints(name):
    """The case takes at most ten commands, each one suggested by earlier output, and has no compliance problem."""
    lines = (FOLDER / f"third-party-{name}.txt").read_text().splitlines()
    commands = [(number, shlex.split(line)[3:]) for number, line in enumerate(lines) if line.startswith("$ ")]
    hints = [(number + 1, shlex.split(line)[2:]) for number, line in enumerate(lines) if line.lstrip().startswith("supportable case")]

    assert len(commands) <= 10 and commands[-1][1][0] == "close"
    assert not any(line.startswith(("| held", "[exit")) for line in lines)
    for (before, _), (number, typed) in pairwise(commands):
        entries = [hint for place, hint in hints if place <= number and hint[0] != "letter"]
        offered = [*entries[-3:], *(hint for place, hint in hints if before < place <= number)]
        assert any(hint[:2] == typed[:2] for hint in offered), f"{lines[number]} does not follow from {lines[before]}"
