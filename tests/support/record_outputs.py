"""Records what the product prints for the systems of `variants.py`, stored questions and inputs, and compares two records.

The outputs come from the documented library and the command, so this file also records an earlier commit.
"""

import argparse
import difflib
import gc
import json
import re
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import chdir, redirect_stderr, redirect_stdout
from functools import cache, partial
from io import StringIO
from pathlib import Path
from random import Random
from zlib import crc32

import yaml

from named_releases import release_names
from prerequisites import EVIDENCE, HAS_EVIDENCE
from supportable import Advisor, SupportableError, check_change, cli, read_evidence
from variants import DAY, Variant, is_among, systems, unchanged, variants, variants_of

TESTS = Path(__file__).resolve().parents[1]
NO_EVIDENCE_IN = ("acme", "catalogue", "endoflife.date", "lab-counter", "powerha", "questions", "zammad")
"""The folders of packs, programs, questions and dates among the stored inputs."""
INVENTORY_SUFFIXES = (".csv", ".xlsx")
FILE = "cluster.yaml"
DAYS = ("--as-of", DAY, "--known", DAY)
WIDTH = 400
"""Wide enough that a sentence is one line."""
NEWER = {
    "rhel": "RHEL 10",
    "sles": "SLES 15 SP7",
    "windows-server": "Windows Server 2025",
    "sql-server": "SQL Server 2022",
    "exchange": "Exchange SE",
    "postgresql": "PostgreSQL 17",
}
"""A change for the files that contain a word."""
OTHER_CHANGES = ("vSphere 8.0", "Azure", "CrowdStrike Falcon", "cluster.fencing_enabled=yes")

Outputs = dict[str, str]
"""Texts by file name."""
advisor = cache(Advisor)


def check(variant: Variant) -> Outputs:
    advice = advisor().check(read_evidence([Path(FILE)]), as_of=DAY, known=DAY)
    return {"check.txt": advice.render(width=WIDTH), "check.json": json.dumps(advice.plain())}


def change(variant: Variant) -> Outputs:
    random = Random(variant.name)
    upgrades = [words for word, words in NEWER.items() if word in variant.text]
    words = random.choice([*upgrades, random.choice(OTHER_CHANGES)])
    checked = check_change(advisor(), read_evidence([Path(FILE)]), words, as_of=DAY, known=DAY)
    return {"change.txt": f"--change {words}\n{checked.render(width=WIDTH)}effect: {checked.effect}\n"}


def plan(variant: Variant) -> Outputs:
    return {"plan.txt": _printed_by("plan", FILE, *DAYS)}


def timeline(variant: Variant) -> Outputs:
    return {"timeline.txt": _printed_by("timeline", FILE, *DAYS)}


COMMANDS: dict[str, Callable[[Variant], Outputs]] = {"check": check, "change": change, "plan": plan, "timeline": timeline}


def check_input(name: str) -> Outputs:
    advice = advisor().check(read_evidence([Path(name)]), as_of=DAY, known=DAY)
    return {"input.txt": advice.render(width=WIDTH), "input.json": json.dumps(advice.plain())}


def facts(name: str) -> Outputs:
    return {"facts.txt": _printed_by("facts", name) + _printed_by("facts", name, "--format", "json")}


def init(name: str) -> Outputs:
    return {"init.txt": _printed_by("init", f"./{name}")}


def gate(name: str) -> Outputs:
    return {"gate.txt": _printed_by("check", name, "--fail-on", "act-now", *DAYS)}


def fleet_check(name: str) -> Outputs:
    return {"fleet-check.txt": _printed_by("fleet", "check", name, "--fail-on", "act-now", *DAYS)}


def fleet_plan(name: str) -> Outputs:
    return {"fleet-plan.txt": _printed_by("fleet", "plan", name, *DAYS)}


FOR_EVIDENCE = {"input": check_input, "facts": facts, "init": init}
FOR_FOLDERS = {**FOR_EVIDENCE, "gate": gate}
FOR_INVENTORIES = {"fleet-check": fleet_check, "fleet-plan": fleet_plan}
KINDS = [*COMMANDS, "ask", *FOR_FOLDERS, *FOR_INVENTORIES]


def _printed_by(*words: str) -> str:
    printed = StringIO()
    with redirect_stdout(printed), redirect_stderr(printed):
        code = cli.main([*words, "--color", "never"])
    return f"{printed.getvalue()}exit code {code}\n"


def _runs(*, sample: bool) -> Iterator[tuple[Variant, str]]:
    """Yield each file with each of its commands. A check is cheap, so it also gets every system and a variant of it."""
    names = [system for system in systems() if not sample or is_among(system, one_in=20)]
    planned = [variant for variant in variants() if variant.system in names]
    further = [variant for system in names for variant in (unchanged(system), next(variants_of(system)))]
    for variant in dict.fromkeys([*planned, *further]):
        yield variant, "check"
    for variant in planned:
        yield variant, "change"
        yield variant, "plan"
        if is_among(variant.name, one_in=6):
            yield variant, "timeline"


def record(folder: Path, commands: Sequence[str], *, sample: bool) -> None:
    """Write one folder for each file, with the file and its outputs."""
    for variant, command in _runs(sample=sample):
        if command not in commands:
            continue
        place = folder / variant.name
        place.mkdir(parents=True, exist_ok=True)
        variant.write(place)
        with chdir(place):
            _write_outputs(place, command, partial(COMMANDS[command], variant))


def _write_outputs(place: Path, command: str, run: Callable[[], Outputs]) -> None:
    try:
        outputs = run()
    except SupportableError as error:
        outputs = {f"{command}.txt": f"error: {error}\n"}
    except Exception as error:
        print(f"{command} crashed for {place}: {error!r}", file=sys.stderr)
        outputs = {f"{command}.txt": f"CRASH: {error!r}\n"}
    place.mkdir(parents=True, exist_ok=True)
    for name, text in outputs.items():
        (place / name).write_text(text, encoding="utf-8")


def _questions() -> Iterator[tuple[str, str]]:
    """Yield the stored questions and one for each release, with their dates."""
    for path in (*TESTS.glob("ask/questions*.yaml"), *TESTS.glob("inputs/questions/*posts.yaml"), TESTS / "ask/kb810986.yaml"):
        for case in yaml.load(path.read_bytes(), yaml.CSafeLoader):
            texts = [case.get("ask"), case.get("question"), *case.get("questions", ())]
            for text in filter(None, texts):
                yield text, str(case.get("as_of", DAY))
    for name in release_names():
        yield f"Is {name} supported?", DAY


def _ask(text: str, day: str) -> Outputs:
    advice = advisor().ask(text, as_of=day, known=DAY)
    return {"ask.txt": advice.render(width=WIDTH), "ask.json": json.dumps(advice.plain())}


def record_questions(folder: Path, *, sample: bool) -> None:
    """Write one folder for each question, with the reply."""
    for text, day in _questions():
        if not sample or is_among(text, one_in=20):
            name = re.sub(r"\W+", "-", text)[:80]
            _write_outputs(folder / f"{name}-{crc32(text.encode()):x}", "ask", partial(_ask, text, day))


def _stored_inputs() -> Iterator[tuple[str, Path]]:
    """Yield each stored folder and what lies directly in it, with a name for its record. Real evidence is included if it is there."""
    roots = {"inputs": TESTS / "inputs", "examples": TESTS.parent / "examples"}
    if HAS_EVIDENCE:
        roots["real"] = EVIDENCE
    for kind, root in roots.items():
        for folder in sorted(root.iterdir()):
            if folder.is_dir() and folder.name not in NO_EVIDENCE_IN and not folder.name.startswith("_"):
                yield f"{kind}-{folder.name}", folder
                yield from ((f"{kind}-{folder.name}-{path.name}", path) for path in sorted(folder.iterdir()))


def _commands_for(path: Path) -> dict[str, Callable[[str], Outputs]]:
    if path.is_dir():
        return FOR_FOLDERS
    return FOR_EVIDENCE | FOR_INVENTORIES if path.suffix in INVENTORY_SUFFIXES else FOR_EVIDENCE


def record_inputs(folder: Path, commands: Sequence[str], *, sample: bool) -> None:
    """Write one folder for each stored input, with the outputs of the commands that take it."""
    for name, path in _stored_inputs():
        if sample and not is_among(name, one_in=20):
            continue
        for command, run in _commands_for(path).items():
            if command in commands:
                with chdir(path.parent):
                    _write_outputs(folder / name, command, partial(run, path.name))


def _lines(path: Path) -> list[str]:
    text = path.read_text(encoding="utf-8")
    return list(_leaves("", json.loads(text))) if path.suffix == ".json" else text.splitlines()


def _leaves(key: str, value: object) -> Iterator[str]:
    if isinstance(value, dict):
        for name, member in value.items():
            yield from _leaves(f"{key}.{name}", member)
    elif isinstance(value, list):
        for member in value:
            yield from _leaves(key, member)
    else:
        yield f"{key}: {value}"


def _differences(old: list[str], new: list[str]) -> Iterator[str]:
    for action, old_start, old_end, new_start, new_end in difflib.SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if action != "equal":
            removed = [f"- {line}" for line in old[old_start:old_end]]
            added = [f"+ {line}" for line in new[new_start:new_end]]
            yield "\n".join(removed + added)


def _list_files(record: Path, commands: Sequence[str]) -> set[Path]:
    outputs = {path.relative_to(record) for path in record.glob("*/*") if path.stem in commands}
    inputs = {path.with_name(FILE) for path in outputs if (record / path.with_name(FILE)).exists()}
    return outputs | inputs


def compare(old: Path, new: Path, commands: Sequence[str], *, matching: str) -> bool:
    """Print the differences, the most frequent first, and the files that only one record has. Return whether the records are equal.

    Differences that are equal apart from numbers and spaces form one group. Only lines that match the pattern are compared.
    """
    old_files, new_files = _list_files(old, commands), _list_files(new, commands)
    shared = sorted(old_files & new_files)
    unmatched = sorted(old_files ^ new_files)
    groups: dict[tuple[str, str], dict[Path, str]] = {}
    for path in shared:
        before, after = ([line for line in _lines(folder / path) if re.search(matching, line)] for folder in (old, new))
        for difference in _differences(before, after) if before != after else ():
            groups.setdefault((path.name, re.sub(r"[\d ]+", " ", difference)), {})[path] = difference
    for group in sorted(groups.values(), key=len, reverse=True):
        path, difference = next(iter(group.items()))
        print(f"{len(group)} like {path}\n{difference}\n")
    for path in unmatched:
        print(f"only in {old if path in old_files else new}: {path}")
    differing = {path for group in groups.values() for path in group}
    print(f"{len(differing)} of {len(shared)} files differ, in {len(groups)} ways; {len(unmatched)} are in only one record")
    return bool(shared) and not groups and not unmatched


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    actions = parser.add_subparsers(dest="action", required=True)
    recording = actions.add_parser("record", help="write the outputs to a folder")
    recording.add_argument("folder", type=Path)
    recording.add_argument("--sample", action="store_true", help="only a seeded twentieth of the systems, inputs and questions")
    comparing = actions.add_parser("compare", help="print the differences of two folders")
    comparing.add_argument("old", type=Path)
    comparing.add_argument("new", type=Path)
    comparing.add_argument("--matching", default="", metavar="PATTERN", help="only the lines that match, such as '^.status'")
    for action in (recording, comparing):
        action.add_argument("--only", action="append", choices=KINDS, help="only this command (repeatable)")
    given = parser.parse_args()
    commands = given.only or KINDS
    if given.action == "compare":
        return 0 if compare(given.old, given.new, commands, matching=given.matching) else 1
    # Collect garbage as seldom as the command does.
    gc.set_threshold(200_000, 50, 50)
    folder = given.folder.absolute()
    record(folder, commands, sample=given.sample)
    record_inputs(folder, commands, sample=given.sample)
    if "ask" in commands:
        record_questions(folder, sample=given.sample)
    return 0


if __name__ == "__main__":
    sys.exit(main())
