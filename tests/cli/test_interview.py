"""`ask` without a question: one question at a time, with the answers saved in a file."""

import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import pytest

from supportable import Advisor, read_evidence
from supportable.cli.interview import Interview

DAY = "2026-12-18"


@pytest.fixture(scope="module")
def advisor() -> Advisor:
    """Return one advisor that all interviews share."""
    return Advisor()


@pytest.fixture
def talk(advisor, tmp_path):
    """Return a function that answers with the given lines, then sends end of file, and returns the advice and the output."""

    def run(*lines: str, file: str = "cluster.yaml"):
        left, output = iter(lines), list[str]()

        def next_line(_prompt: str) -> str:
            try:
                return next(left)
            except StopIteration:
                raise EOFError from None

        interview = Interview(
            lambda known, answers: advisor.check(known, answers=answers, as_of=DAY, known=DAY),
            tmp_path / file,
            write=output.append,
            read_line=next_line,
        )
        return interview.run(80), "".join(output)

    return run


def test_numbers_names_and_dont_know_lead_to_an_answer(talk):
    """After each answer (a number, free text or Enter), the headline and the recognised facts are shown."""
    advice, output = talk("another application", "RHEL 9.4", "1", "off", "")

    assert advice.answer.status == "not-supported"
    assert "= Red Hat Enterprise Linux 9, minor release 4" in output and "= Pacemaker" in output
    assert "So far: Not supported by Red Hat: Fencing (STONITH) is disabled" in output


def test_an_invalid_answer_is_asked_again_and_the_last_answer_can_be_undone(talk):
    """An unrecognised word shows the choices; `back` repeats the previous question."""
    _, output = talk("SQL Server", "blue", "back", "file server")

    assert "`blue` was not recognised" in output
    assert output.count("Which application runs on the cluster?") == 2


def test_an_interrupted_interview_can_be_resumed(talk, tmp_path):
    """The file has every answer; only the remaining questions are asked next time, and manual edits are preserved."""
    talk("another application", "SLES 15 SP7", "Pacemaker", "stop")
    file = tmp_path / "cluster.yaml"
    file.write_text(file.read_text().replace("deployment: my cluster\n", "deployment: Mail  # ours, since May\n"))
    advice, output = talk("on, and every node can be fenced", "physical")

    assert "Which operating system" not in output
    assert [question.text for question in advice.questions] == ["How many nodes does the cluster have?", "Is any of these true?"]
    written = file.read_text()
    assert "# ours, since May" in written and "Is fencing" not in written
    saved = read_evidence([file]).deployment
    assert saved.name == "Mail" and saved.fact("cluster.fencing_enabled").value is True  # type: ignore[union-attr]
    assert [node.values["nodes.virtual"] for node in saved.listing("nodes").items] == [False, False]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    "text",
    [
        "deployment: a  # ours\ncluster: {service: Pacemaker}\n",
        '{"deployment": "a", "cluster": {"service": "Pacemaker"}, "nodes": [{"name": "n1"}]}\n',
        "deployment: a\ncluster:\n  service: Pacemaker\nnodes:\n  partial: true\n  items:\n    - name: n1\n",
        "deployment: a\ncluster: {service: Pacemaker}\nnodes: [n1, n2]\n",
        "deployment: a\ncluster: {service: Pacemaker}\nnodes: 2\n",
        "deployment: Büro\ncluster: {service: Pacemaker}\nnodes: [{name: n1}]\n",
    ],
)
def test_answers_are_saved_for_any_kind_of_file(text, talk, tmp_path):
    """For a file without nodes, in JSON, with a partial list or with only names, the answers are saved in it or in a second file."""
    file, beside = tmp_path / "cluster.yaml", tmp_path / "cluster-2.yaml"
    data = text.encode("utf-16" if "ü" in text else "utf-8")
    file.write_bytes(data)
    talk("another application", "RHEL 9.6", "", "physical")
    saved = beside if beside.exists() else file

    assert saved is file or file.read_bytes() == data
    assert "ü" not in text or (saved is file and "Büro" in file.read_text("utf-16"))
    values = [node.values for node in read_evidence([saved]).deployment.listing("nodes").items]
    assert values and {(node["nodes.os.release"], node["nodes.os.minor_release"], node["nodes.virtual"]) for node in values} == {
        ("rhel-9", 6, False)
    }


def test_a_typed_question_can_be_saved_and_continued(command, talk, tmp_path):
    """`ask WORDS --keep FILE` saves the recognised facts, and the remaining questions follow. No file is overwritten."""
    runs = [command("ask", "SLES 15 SP7 HA cluster", "--keep", tmp_path / "mail.yaml") for _ in range(2)]
    advice, output = talk("another application", file="mail.yaml")

    assert (runs[0].returncode, runs[1].returncode) == (11, 2) and "already exists" in runs[1].stderr
    assert "Which operating system" not in output and advice.judgement.deployment.name == "mail"


def test_without_a_terminal_nothing_is_asked(command):
    """Without a terminal, `ask` fails with a usage error instead of prompting."""
    done = command("ask")

    assert done.returncode == 2 and "no question given" in done.stderr


@pytest.mark.skipif(sys.platform == "win32", reason="there are no pseudo-terminals on Windows")
def test_the_command_asks_at_a_terminal(tmp_path):
    """At a terminal, `supportable ask` prompts, saves the answers and prints the full result."""
    terminal, child_end = os.openpty()
    command = [sys.executable, "-m", "supportable", "ask", "--as-of", DAY]
    running = subprocess.Popen(command, cwd=tmp_path, stdin=child_end, stdout=child_end, stderr=child_end)
    os.close(child_end)
    os.write(terminal, b"Exchange 2019\n\x04")
    output = b""
    with suppress(OSError):
        while read := os.read(terminal, 4096):
            output += read
    os.close(terminal)

    assert running.wait(60) == 10
    assert b"Exchange Server 2019 ended" in output and b"Saved to cluster.yaml" in output
    assert "Exchange Server 2019" in Path(tmp_path / "cluster.yaml").read_text()


def test_a_file_keeps_its_line_endings(talk, tmp_path):
    """Answers are added to a file with CRLF line endings without changing anything else."""
    file = tmp_path / "cluster.yaml"
    file.write_bytes(b"deployment: a\r\ncluster: {service: Pacemaker}\r\nnodes:\r\n  - name: n1\r\n")
    talk("another application", "RHEL 9.6")

    written = file.read_bytes()
    assert written.startswith(b"deployment: a\r\ncluster: {service: Pacemaker}\r\n") and b"rhel-9" in written.lower().replace(b" ", b"-")
    assert written.count(b"\n") == written.count(b"\r\n")


def test_a_sentence_answers_several_questions_and_yes_confirms_all_of_one(talk):
    """The sentence is read as `ask` reads it."""
    advice, output = talk("2 nodes, RHEL 9, Pacemaker, on VMware", "stop")
    assert "not recognised" not in output and advice.answer.status == "supported"
    assert len(advice.judgement.deployment.nodes) == 2

    advice, _ = talk("another application", "RHEL 9", "Pacemaker", "physical", "yes", file="other.yaml")
    assert advice.answer.status == "supported" and not advice.answer.requirements


def test_an_unknown_application_is_named_and_a_year_chooses_its_release(talk):
    """As in a deployment file, no rule covers the application."""
    advice, output = talk("apache", "2022", "stop")
    assert "was not recognised\nhint" not in output
    assert (advice.answer.stack[0].product, advice.answer.stack[0].status) == ("apache", "not-checked")
    assert advice.answer.stack[-1].product == "Windows Server 2022"


VIRTUAL_DAG = ("Exchange Server", "SE", "DAG", "Windows Server 2022", "Hyper-V")


def test_the_last_question_takes_several_faults(talk, advisor, tmp_path):
    advice, output = talk(*VIRTUAL_DAG, "yes", "2 9", "2, 5")

    assert "`yes` was not recognised" in output and "cannot be combined" in output
    saved = advisor.check(read_evidence([tmp_path / "cluster.yaml"]), as_of=DAY)
    for answer in (advice.answer, saved.answer):
        problems = " ".join(problem.text for problem in answer.findings)
        assert "dynamic" in problems and "Load Balancing" in problems


@pytest.mark.parametrize(("reply", "is_asked_again"), [("none", False), ("", True)])
def test_none_of_these_is_saved_and_enter_is_not(talk, reply, is_asked_again):
    talk(*VIRTUAL_DAG, "stop")
    advice, output = talk(reply)

    assert advice.question is None and advice.answer.headline == "Supported by Microsoft until 14 October 2031"
    assert "are saved in" not in output
    later = talk()[1]
    assert ("overcommitted memory" in later, "Load Balancing" in later) == (is_asked_again, is_asked_again)


@pytest.mark.parametrize("reply", ["1", "9.1"])
def test_a_yes_waits_for_the_minor_release(talk, reply):
    advice, _ = talk("another application", "RHEL 9", "Pacemaker", "1", "physical", reply)

    assert advice.answer.needs_action and "9.1" in advice.answer.headline
