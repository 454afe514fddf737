"""The library API: the same answer from text, values, bytes and files; follow-up questions; and thread safety."""

import pickle
import re
import tarfile
from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

import supportable
from supportable import Advisor, SupportableError, deployment_from, read_evidence, read_files
from supportable.errors import Place, UsageError
from supportable.serve.refusals import Refusal

DAY = "2026-12-18"
ROOT = Path(__file__).parents[1]
PAGE = ROOT / "docs" / "programs/library.md"
FENCING_OFF = {
    "deployment": "file server",
    "cluster": {"service": "Pacemaker", "stonith": False},
    "nodes": [{"name": "fs1", "os": "RHEL 9.6", "virtual": False}, {"name": "fs2", "os": "RHEL 9.6", "virtual": False}],
}


@pytest.fixture(scope="module")
def advisor() -> Advisor:
    """One advisor for all tests, as a program would reuse it."""
    return Advisor()


def test_every_kind_of_input_gives_the_same_answer(advisor, tmp_path):
    """Values, a deployment, in-memory files, an archive and a file on disk all give the same answer for the same cluster."""
    path = ROOT / "examples" / "file-server" / "today.yaml"
    packed = BytesIO()
    with ZipFile(packed, "w") as archive:
        archive.writestr("today.yaml", path.read_bytes())
    ways = [
        FENCING_OFF,
        deployment_from(FENCING_OFF),
        read_files({"today.yaml": path.read_bytes()}),
        read_files([("sent.zip", packed.getvalue())]),
        read_evidence([path]),
    ]

    answers = [advisor.check(way, as_of=DAY) for way in ways]

    assert {answer.judgement.deployment.name for answer in answers} == {"file server"}
    assert {(answer.answer.status, answer.answer.headline, answer.answer.findings[0].clause) for answer in answers} == {
        ("not-supported", "Not supported by Red Hat: Fencing (STONITH) is disabled", "article-2881341.fencing-enabled")
    }


def test_sources_keep_file_names_as_given():
    """Sources contain no local directory, and the deployment has the given name."""
    conf = b"totem {\n  version: 2\n  cluster_name: db\n}\nnodelist {\n  node {\n    name: a\n    ring0_addr: a\n  }\n}\n"

    reading = read_files({"a/etc/corosync/corosync.conf": conf}, name="Mail Berlin")

    assert reading.deployment.name == "Mail Berlin"
    assert {source.file for fact in reading.deployment.facts.values() for source in fact.sources} == {"a/etc/corosync/corosync.conf"}


def test_bytes_beyond_the_limit_are_skipped_and_reported():
    """A server can limit how much it reads."""
    reading = read_files({"a.txt": b"x" * 900, "b.txt": b"x" * 900}, bytes_max=1_000)

    assert "limit of 1000 bytes" in " ".join(unread.reason for unread in reading.unread)


def test_all_errors_in_values_are_reported_at_once_with_their_pointers():
    """Each problem has a JSON pointer; a float is refused, because it may have lost a trailing zero."""
    with pytest.raises(SupportableError) as caught:
        deployment_from({"clutser": {}, "nodes": [{"name": "a", "os": 9.10}]})

    assert [problem.place.file for problem in caught.value.problems if problem.place] == ["/nodes/0/os"]
    with pytest.raises(SupportableError) as caught:
        deployment_from({"clutser": {}, "nodes": [{"name": "a", "vritual": True}]})

    assert [problem.place.file for problem in caught.value.problems if problem.place] == ["/clutser", "/nodes/0/vritual"]


def test_unknown_is_never_treated_as_absent():
    """`None` adds no fact, and `"none"` means absent."""
    made = deployment_from({"nodes": [{"name": "a", "hypervisor": None}, {"name": "b", "hypervisor": "none"}]})

    assert [dict(node.values).get("nodes.virtual") for node in made.listing("nodes").items] == [None, False]


def test_questions_lead_to_an_answer_and_are_never_repeated(advisor):
    """Starting without facts, each question is new and accepts a choice or any name; "don't know" dismisses it."""
    answers: dict[str, object] = {}
    user_answers = {
        "workload.product": "another application",
        "nodes.os.release": "RHEL 9.4",
        "cluster.service": "Pacemaker",
        "nodes.virtual": "physical",
    }
    asked = []
    advice = advisor.check({}, as_of=DAY)
    while advice.question:
        asked.append(advice.question.field)
        answers |= advice.question.read(user_answers.get(advice.question.field))
        advice = advisor.check({}, answers=answers, as_of=DAY)

    assert asked[:4] == [*list(user_answers)[:3], "cluster.fencing_enabled"] and "nodes.virtual" in asked
    assert len(set(asked)) == len(asked)
    assert advice.answer.status == "supported"
    reloaded = read_files({"kept.yaml": advice.deployment_file().encode()})
    assert advisor.check(reloaded, as_of=DAY).answer.headline == advice.answer.headline


def test_an_assumption_can_be_corrected(advisor):
    """An answer for any field overrides both the assumption and the text of the question."""
    supposed = advisor.ask("RHEL 9 HA cluster", as_of=DAY)
    corrected = advisor.ask("RHEL 9 HA cluster", answers={"cluster.fencing_enabled": False}, as_of=DAY)
    other = advisor.ask("RHEL 9 HA cluster", answers={"nodes.os.release": "SLES 15 SP7"}, as_of=DAY)

    assert any("cluster.fencing_enabled" in assumption.fields for assumption in supposed.answer.assumed)
    assert corrected.answer.status == "not-supported" and other.answer.involved == ("suse",)


def test_an_unrecognised_answer_lists_the_choices(advisor):
    """The error has the choices as its hint."""
    question = advisor.check({}, as_of=DAY).question
    assert question is not None

    with pytest.raises(SupportableError, match="not recognised") as caught:
        question.read("blue")

    assert "SQL Server" in str(caught.value.hint)


@pytest.mark.system("needs many answers")
def test_concurrent_threads_get_the_same_answers(advisor):
    """Several threads that ask about several dates at once get the same answers as a single thread."""
    asked = [(words, f"2026-12-{day}") for words in ("RHEL 9 cluster", "Exchange 2019 DAG", "SLES 15 SP6 HA cluster") for day in (10, 20)]

    def ask(pair: tuple[str, str]) -> str:
        return advisor.ask(pair[0], as_of=pair[1]).render(full=True)

    alone = [ask(pair) for pair in asked]
    with ThreadPoolExecutor(4) as threads:
        assert list(threads.map(ask, asked * 2)) == alone * 2


def test_the_documented_programs_run_as_written(capsys, monkeypatch):
    """`docs/programs/library.md` begins with ten lines that print an answer and its fix; the second asks all follow-up questions."""
    first, second, _plan, _case = re.findall(r"(?ms)^```python\n(.*?)^```$", PAGE.read_text())
    names: dict[str, object] = {}
    exec(first, names)

    printed = capsys.readouterr().out
    assert len(first.splitlines()) <= 10 and printed.startswith("not-supported - Not supported by Microsoft: ")

    monkeypatch.setattr("builtins.input", lambda _question: "")
    exec(second, names | {"advice": names["advisor"].ask("RHEL 9 cluster", as_of=DAY)})  # type: ignore[attr-defined]

    assert "service: Pacemaker" in capsys.readouterr().out


def test_the_documented_calls_give_an_answer(advisor, tmp_path, monkeypatch):
    """This runs each call in the page's table of inputs, with the file and the names that it mentions."""
    monkeypatch.chdir(tmp_path)
    with tarfile.open("bundle.tar.gz", "w:gz") as archive:
        archive.add(ROOT / "examples" / "contoso-mail", "contoso-mail")
    names = {"advisor": advisor, "read_files": read_files, "read_evidence": read_evidence, "deployment": deployment_from(FENCING_OFF)}
    names["data"] = b"totem {\n  version: 2\n}\n"
    calls = re.findall(r"(?m)^\|.*`(advisor\..*)` \|$", PAGE.read_text().partition("## The result")[0])

    assert len(calls) == 5
    assert [call for call in calls if not eval(call, names).answer.headline] == []


def test_plain_values_have_the_depth_limit_of_a_file():
    """Deep nesting is refused with a message, not with Python's recursion error."""
    values = {}
    for _ in range(1000):
        values = {"cluster": values}

    with pytest.raises(SupportableError, match="nested too deeply"):
        deployment_from(values)


def test_a_saved_file_keeps_the_facts_that_name_no_machine(advisor):
    """Its system was lost, and with it the verdict."""
    cluster = "cluster: {service: Pacemaker, fencing_enabled: no}\nnodes: [a, b]\n"
    advice = advisor.check(read_files({"c.yaml": cluster, "redhat-release": "Red Hat Enterprise Linux release 9.6 (Plow)\n"}), as_of=DAY)
    saved = advice.deployment_file()

    assert advice.judgement.deployment.unattributed and "# Assumed: a and b are set up like the machine in redhat-release." in saved
    assert advisor.check(read_files({"saved.yaml": saved}), as_of=DAY).answer.status == advice.answer.status == "not-supported"


def test_a_question_reads_each_of_its_choices(advisor):
    question = advisor.check({"cluster": "Pacemaker"}, as_of=DAY).questions[0]

    assert question.choices
    assert [question.read(choice) for choice in question.choices] == [question.read(choice.text) for choice in question.choices]


def test_an_error_crosses_to_another_process_whole():
    with pytest.raises(SupportableError) as raised:
        Advisor().check({"clustr": "Pacemaker", "nodez": 2})
    others = [UsageError("wrong", Place("a.yaml", 3), "correct it"), Refusal(413, "too large", "send less")]

    for error in (raised.value, *others):
        copy = pickle.loads(pickle.dumps(error))
        assert (type(copy), copy.args, vars(copy), str(copy)) == (type(error), error.args, vars(error), str(error))


def test_a_guessed_function_points_to_the_advisor():
    with pytest.raises(AttributeError, match=r"supportable.Advisor\(\).check"):
        supportable.check("examples/orders.yaml")
