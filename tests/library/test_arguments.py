"""The library takes what a Python programmer passes, and refuses the rest with a `SupportableError`."""

import inspect
import io
import subprocess
import sys
from datetime import date, datetime
from enum import Enum
from pathlib import Path

import pytest

import supportable
from shipped import CACHE
from supportable import Advisor, Allowed, Status, SupportableError, prepare, read_evidence, read_files
from supportable.evidence import read
from supportable.policy.load import load_all_packs
from supportable.words_and_files import with_words

DAY = "2026-12-18"
TEXT = "cluster: {service: Pacemaker, stonith: false}\nnodes: [{name: a, os: RHEL 9.6}, {name: b, os: RHEL 9.6}]\n"
RULE = "kb810986.own-cluster-service"
SWITCHES = {"full", "colour", "ignore_unread", "in_place"}
"""Any value is true or false."""


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


@pytest.fixture(scope="module")
def file(tmp_path_factory):
    path = tmp_path_factory.mktemp("library") / "web.yaml"
    path.write_text(TEXT)
    return path


@pytest.fixture(scope="module")
def pack():
    return load_all_packs((), ["KB810986"], CACHE)[0]


@pytest.fixture(scope="module")
def calls(advisor, file, pack):
    """Each public function, with arguments that it takes."""
    reading = read_evidence([file])
    advice = advisor.check(reading, as_of=DAY)
    change = {"advisor": advisor, "facts": reading, "changes": "cluster.fencing_enabled=true", "as_of": DAY}
    plan = {"advisor": advisor, "facts": reading, "as_of": DAY}
    stored = {"advisor": advisor, "store": file.with_name("cases.sqlite")}
    opening = stored | {"system": "Exchange SE with SIOS LifeKeeper", "issue": "No mail", "as_of": DAY}
    case = supportable.Case.open(**opening)
    return {
        supportable.Case: stored | {"name": case.id},
        supportable.Case.open: opening,
        case.act: {"party": "microsoft", "act": "remove"},
        case.letter: {},
        case.may: {"demand": "refer"},
        case.trial: {"lab": "Exchange SE DAG on Windows Server 2022", "outcome": "appeared"},
        case.reply: {"party": "SIOS", "answer": "accepted"},
        case.close: {"end": "resolved"},
        supportable.plan_upgrade: plan,
        supportable.plan_upgrade(**plan).render: {},
        Advisor: {},
        advisor.ask: {"words": "RHEL 9.6 cluster", "as_of": DAY},
        advisor.advise: {"system": "Exchange SE with SIOS LifeKeeper", "demand": "remove", "as_of": DAY},
        advisor.list_rulings: {"system": "Exchange SE with SIOS LifeKeeper", "as_of": DAY},
        advisor.check: {"facts": reading, "focus": "cluster.fencing_enabled", "as_of": DAY},
        advisor.coverage: {"product": "Exchange"},
        advisor.fields: {"words": "three corosync rings"},
        advisor.packs: {"question": advisor.question(DAY)},
        advisor.question: {},
        advisor.rule: {"rule_id": RULE},
        advisor.search: {"words": "witness"},
        advisor.versions: {"product": "SQL Server", "release": 2017, "as_of": DAY},
        advice.deployment_file: {},
        advice.render: {},
        prepare: {"packs": pack},
        supportable.check_change: change,
        supportable.check_change(**change).render: {},
        supportable.deployment_from: {"values": {"cluster": "Pacemaker"}},
        supportable.judge: {"deployment": file, "packs": pack, "documents": "KB810986"},
        supportable.judge_prepared: {"deployment": file, "packs": prepare(pack)},
        supportable.load_packs: {},
        supportable.pack_values: {"pack": pack},
        read_evidence: {"paths": file},
        read_files: {"files": {"web.yaml": TEXT}},
        with_words: {"reading": reading, "words": "It runs on VMware", "today": DAY},
    }


@pytest.fixture(scope="module")
def results(calls, pack):
    """What the calls return, and the records that those lead to."""
    found = [pack]
    for function, arguments in calls.items():
        if function is not supportable.load_packs:  # it takes seconds
            result = function(**arguments)
            found += result if type(result) in (tuple, list) else [result]
    for result in list(found):
        if isinstance(result, supportable.Advice):
            found += [result.focus, *result.questions]
        if isinstance(result, supportable.Verdict):
            found += result.findings
    return found


def test_the_laws_cover_every_public_function(advisor, calls):
    """A new public function needs an entry in `calls`."""
    public = [getattr(supportable, name) for name in supportable.__all__]
    public += [getattr(advisor, name) for name in dir(advisor) if not name.startswith("_")]

    for function in filter(inspect.isroutine, public):
        assert function in calls or not inspect.signature(function).parameters


@pytest.mark.parametrize("wrong", [object(), b"web.yaml", [object()], [None], {1: object()}, io.StringIO("a"), 1.5j], ids=type)
def test_every_argument_refuses_a_wrong_type(calls, wrong):
    """The error is our own, and has a hint."""
    failures = []
    for function, arguments in calls.items():
        for name in inspect.signature(function).parameters.keys() - SWITCHES:
            try:
                outcome = function(**arguments | {name: wrong})
            except Exception as error:
                outcome = error
            if not isinstance(outcome, SupportableError) or not outcome.hint:
                failures.append((function.__qualname__, name, outcome))

    assert failures == []


def test_one_path_is_the_only_one_that_is_read(file, monkeypatch):
    """The reader is replaced, because a string that is taken for a list would lead it to `/`."""
    asked = []
    monkeypatch.setattr(read, "_read_paths", lambda paths: asked.append(paths) or read.FileRecords())

    for paths in (str(file), file, [str(file)], (file,), {file}, iter([file])):
        read_evidence(paths)

    assert asked == [[file]] * 6


def test_every_form_of_a_system_has_the_same_answer(advisor, file, monkeypatch):
    """Paths, readings and files in memory agree, down to the sources."""
    monkeypatch.chdir(file.parent)
    expected = advisor.check(read_evidence([file]), as_of=DAY).answer
    in_memory = [read_files({Path("web.yaml"): TEXT}), read_files([("web.yaml", bytearray(TEXT.encode()))])]

    assert expected.status is Status.NOT_SUPPORTED
    for system in ("web.yaml", file, [file], file.parent.glob("*.yaml"), read_evidence("web.yaml"), *in_memory):
        assert advisor.check(system, as_of=DAY).answer == expected


@pytest.mark.parametrize("day", [date(2026, 12, 18), datetime(2026, 12, 18, 23, 59), "2026-12-18T23:59:00"])
def test_a_date_means_the_same_as_its_text(advisor, pack, day):
    """The time of day is ignored."""
    assert advisor.question(day, day) == advisor.question(DAY, DAY)
    assert prepare(pack, as_of=day, known=day)[0].pack == prepare([pack], as_of=DAY, known=DAY)[0].pack


def test_plain_values_may_hold_a_date():
    """YAML parsers return dates."""
    made = [supportable.deployment_from({"contracts": [{"until": day}]}) for day in (date(2026, 12, 18), DAY)]

    assert made[0] == made[1]


def test_one_vendor_means_a_list_of_one(advisor, file):
    """A string is not taken for its characters."""
    assert [entry.issuer for entry in advisor.check(file, issuers="microsoft", as_of=DAY).judgement.verdicts] == ["microsoft"]
    assert {rule.issuer for rule in advisor.search("witness", issuers="microsoft")} == {"microsoft"}


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda advisor: advisor.check("missing.yaml"), "no such file or directory: `missing.yaml`"),
        (lambda advisor: advisor.check([]), "`facts` is empty"),
        (lambda advisor: advisor.check(None), "`facts` is empty"),
        (lambda advisor: advisor.check({}, as_of=DAY).render("pdf"), "`pdf` is not a format"),
        (lambda advisor: advisor.check({}, as_of="2026-02-30"), "`2026-02-30` is not a date"),
        (lambda advisor: advisor.ask(None), "`words` does not take `None`"),
        (lambda _: Advisor(packs="ours"), "`ours` is not a pack"),
        (lambda _: read_files("web.yaml"), "`read_evidence` takes paths"),
    ],
)
def test_an_error_names_the_mistake(advisor, call, message):
    """It repeats a whole name, not its first character."""
    with pytest.raises(SupportableError, match=message):
        call(advisor)


def test_results_print_as_one_short_line(results):
    """Printing a result does not fill the terminal."""
    records = [result for result in results if type(result).__module__.startswith("supportable")]

    assert len(set(map(type, records))) >= 20
    assert {type(record) for record in records if len(repr(record)) > 300 or "\n" in repr(record)} == set()


def enums_in(value):
    if isinstance(value, Enum):
        yield type(value)
    elif isinstance(value, tuple):
        for part in value:
            yield from enums_in(part)


def test_the_enums_of_answers_are_exported(results):
    """A program can compare with them without importing an internal module."""
    answers = [result.answer for result in results if isinstance(result, supportable.Advice)]
    answers += [result for result in results if isinstance(result, (supportable.DemandAdvice, supportable.Focus))]
    found = set(enums_in(tuple(answers)))

    assert {Status, Allowed} <= found
    assert {kind for kind in found if getattr(supportable, kind.__name__, None) is not kind} == set()


def test_only_a_yes_counts_as_allowed():
    """`if advice.allowed:` does not take a no or a doubt for permission."""
    assert [allowed for allowed in Allowed if allowed] == ["yes"]


def test_importing_the_library_leaves_the_garbage_collector_alone():
    """The collector belongs to the program that imports the library."""
    program = """
import gc
calls = []
for name in "collect disable enable freeze unfreeze set_threshold".split():
    setattr(gc, name, lambda *_, name=name: calls.append(name))
from supportable import *
Advisor()
print(calls)
"""
    assert subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout == "[]\n"
