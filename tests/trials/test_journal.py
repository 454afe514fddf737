"""The output of a run: redacted, bounded in size, and in a journal that survives crashes and detects invalid lines."""

import json
import resource
import signal

import pytest

from lab_runs import NOTE, performed
from supportable.errors import TrialsError
from supportable.trials.commands import OUTPUT_MAX
from trial_folders import changed_evidence, read_trials

PLAIN = {"a": {"trigger": NOTE.format("t"), "probe": "exit 1"}}


def saved_output(lab, name: str) -> str:
    return (lab.out / "trials" / "0001-a" / name).read_text()


def test_every_output_is_saved_with_its_hash(lab):
    """The stdout, stderr and exit status of each step are saved, and the journal has the hash of each file."""
    lab.write({"a": {"set_up": "echo one", "trigger": "echo two >&2", "probe": "printf '\\377 three'; exit 1", "tear_down": "true"}})
    (trial,) = performed(lab, enough=1)

    assert {file.file.rpartition("/")[2] for file in trial.evidence} == {
        "set_up.stdout.txt", "trigger.stderr.txt", "probe.stdout.txt", "commands.json",
    }  # fmt: skip
    assert saved_output(lab, "probe.stdout.txt") == "\ufffd three"
    assert [entry["ended"] for entry in json.loads(saved_output(lab, "commands.json"))] == [
        f"ended with exit code {code}" for code in (0, 0, 1, 0)
    ]
    assert changed_evidence(lab.out, (trial,)) == ()
    (lab.out / trial.evidence[0].file).write_text("two")
    (lab.out / trial.evidence[1].file).unlink()
    assert changed_evidence(lab.out, (trial,)) == (trial.evidence[0].file, trial.evidence[1].file)


def test_no_secret_reaches_the_output_folder(lab):
    """Passwords, tokens and mail addresses in outputs, and the values of secret variables anywhere, are not on the disk."""
    lab.write(
        {
            "a": {
                "variables": "{DB_PASSWORD: hunter2-of-ann, COLOUR: red}",
                "trigger": 'echo "password = s3cr3t-one, mail ann@contoso.example, token: s3cr3t-two"; echo "use $DB_PASSWORD $COLOUR" >&2',
                "probe": "echo api_key=s3cr3t-three >/dev/null; exit 1",
            }
        }
    )
    performed(lab, enough=1)
    everything = b"".join(path.read_bytes() for path in lab.out.rglob("*") if path.is_file())

    assert [word for word in (b"s3cr3t", b"ann", b"hunter2") if word in everything] == []
    assert saved_output(lab, "trigger.stderr.txt") == "use [secret] red\n"


@pytest.mark.system("reads large or many inputs")
@pytest.mark.parametrize("size", [OUTPUT_MAX - 300, OUTPUT_MAX + 30, OUTPUT_MAX * 4])
def test_a_long_output_is_truncated_in_the_middle_without_leaking_a_secret(lab, size):
    """At most about `OUTPUT_MAX` bytes are saved, the omission is marked, and a secret is never separated from its label."""
    program = (
        "import sys\nline = 'password: abcdefgh-secret-value and so on ' * 3 + '\\n'\n"
        f"sys.stdout.write('first\\n'); n = {size} - 12\n"
        "sys.stdout.write(line * (n // len(line)) + 'x' * (n % len(line))); sys.stdout.write('\\nlast\\n')"
    )
    (lab.folder / "long.py").write_text(program)
    lab.write({"a": {"trigger": "python3 long.py", "probe": "exit 1"}})
    performed(lab, enough=1)
    text = saved_output(lab, "trigger.stdout.txt")

    assert text.startswith("first\n") and text.endswith("\nlast\n")
    assert len(text.encode()) <= OUTPUT_MAX + 100
    assert ("bytes omitted]" in text) == (size > OUTPUT_MAX)
    assert "secret-v" not in text and "abcdef" not in text


def test_a_torn_last_line_is_dropped_and_the_trial_performed_again(lab):
    """If the journal is truncated anywhere in its last line, the run resumes from the lines before it."""
    lab.write(PLAIN)
    performed(lab, enough=3)
    path = lab.out / "journal.jsonl"
    whole = path.read_bytes()
    start = whole.rstrip(b"\n").rfind(b"\n") + 1
    for cut in (start + 1, start + 40, len(whole) - 1):
        path.write_bytes(whole[:cut])
        assert len(read_trials(lab.out)) == 2
        assert len(performed(lab, enough=3)) == 3
        assert [json.loads(line)["number"] for line in path.read_text().splitlines() if '"trial"' in line] == [1, 2, 3]


def test_a_run_that_never_wrote_its_first_line_starts_again(lab):
    """A journal without a complete line is treated as new."""
    lab.write(PLAIN)
    lab.out.mkdir()
    (lab.out / "journal.jsonl").write_bytes(b'{"kind": "lab", "la')

    assert len(performed(lab, enough=2)) == 2


def test_a_finished_run_performs_nothing_again(lab):
    """A second run returns all trials without running any command."""
    lab.write(PLAIN)
    first = performed(lab)
    log, journal = lab.log, (lab.out / "journal.jsonl").read_bytes()

    assert performed(lab) == first
    assert (lab.log, (lab.out / "journal.jsonl").read_bytes()) == (log, journal)


def test_a_changed_lab_file_is_refused(lab):
    """Trials from different lab files are never mixed; the error has a hint, and nothing is run or written."""
    lab.write(PLAIN)
    performed(lab)
    before = lab.log, (lab.out / "journal.jsonl").read_bytes()
    lab.file.write_text(lab.file.read_text() + "# changed\n")

    with pytest.raises(TrialsError, match="is not the lab file that these trials were started with") as caught:
        performed(lab, enough=9)
    assert "restore that lab file" in str(caught.value.hint)
    assert (lab.log, (lab.out / "journal.jsonl").read_bytes()) == before


@pytest.mark.parametrize(
    ("change", "part"),
    [
        (lambda lines: [*lines[:3], b"{", *lines[3:]], "invalid journal entry"),
        (lambda lines: [*lines[:3], b"[1]", *lines[3:]], "unknown kind of entry"),
        (lambda lines: [*lines, lines[-1]], "is listed twice"),
        (lambda lines: lines[1:], "does not begin with a line about the lab"),
        (lambda lines: [lines[0].replace(b'"format": 1', b'"format": 2'), *lines[1:]], "this version reads format 1"),
        (lambda lines: [*lines[:-1], lines[-1].replace(b'"appeared"', b'"perhaps"')], "`perhaps` is not a valid trial outcome"),
        (lambda lines: [*lines[:-1], lines[-1].replace(b'"number"', b'"nmber"')], "`number` is missing"),
        (lambda lines: [line.replace(b'"a"', b'"z"') for line in lines], "no environment `z`"),
        (lambda lines: [*lines[:-1], b"[" * 100_000], "invalid journal entry"),
        (lambda lines: [*lines[:-1], b"\xff\xfe"], "invalid journal entry"),
    ],
)
def test_a_journal_that_is_invalid_is_reported_and_not_modified(lab, change, part):
    """A complete but modified line gives an error with its location; nothing is skipped, run or written."""
    lab.write(PLAIN)
    performed(lab)
    path = lab.out / "journal.jsonl"
    path.write_bytes(b"\n".join(change(path.read_bytes().splitlines())) + b"\n")
    before = path.read_bytes()

    with pytest.raises(TrialsError, match=part):
        performed(lab, enough=9)
    assert path.read_bytes() == before


def test_an_output_folder_with_unrelated_files_is_refused(lab):
    """The output folder must be new, empty or that of this lab. A file in its place is reported."""
    lab.write(PLAIN)
    lab.out.mkdir()
    (lab.out / "thesis.txt").write_text("dear")
    with pytest.raises(TrialsError, match="is not empty and contains no journal"):
        performed(lab)
    lab.out = lab.file
    with pytest.raises(TrialsError, match="cannot be written"):
        performed(lab)


@pytest.mark.system("starts slow processes")
def test_a_full_disk_gives_a_clear_error_and_loses_nothing(lab):
    """If evidence or the journal cannot be written, the run stops after tear-down; it completes once there is space again."""
    long = {"trigger": "yes words | head -c 50000", "probe": "exit 1", "tear_down": "touch torn"}
    lab.write({"a": {**long, "tear_down_once": "touch stopped"}})

    def little() -> None:
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (20_000, 20_000))

    printed = lab.run(preexec_fn=little)
    assert "trigger.stdout.txt: cannot be written: file too large\nhint: " in printed and "Traceback" not in printed
    assert (lab.folder / "torn").exists() and (lab.folder / "stopped").exists()
    assert read_trials(lab.out) == ()
    assert "all 3" in lab.run()
    assert "cannot be written" in lab.run(
        enough=90,
        preexec_fn=lambda: (signal.signal(signal.SIGXFSZ, signal.SIG_IGN), resource.setrlimit(resource.RLIMIT_FSIZE, (2000, 2000))),
    )
    assert len(read_trials(lab.out)) >= 3
    assert "all 5" in lab.run(enough=5)
