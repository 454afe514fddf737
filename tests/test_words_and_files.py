"""A text beside evidence adds facts, asks or names a change; and input that is not one system is named as what it is."""

import io
import zipfile

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from cluster_files import INVENTORY, MOSS, OAK, VERSION_AND_SENTENCE, node_files
from supportable.advisor import Advisor
from supportable.errors import SupportableError
from supportable.evidence.read import read_files
from supportable.evidence.typed_lines import split_text
from supportable.words_and_files import with_words

DAY = "2026-12-26"


@pytest.fixture(scope="module")
def check():
    advisor = Advisor()
    return lambda files, words, **more: advisor.check(with_words(read_files(files), words, today=DAY).reading, as_of=DAY, **more)


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("words", "status", "in_headline"),
    [
        ("It runs SQL Server 2017", "limited", "SQL Server 2017"),
        ("It runs SQL Server 2017, can we go to RHEL 9.8?", "limited", "SQL Server 2017"),
        ("Microsoft told us to remove CrowdStrike from SQL Server 2017. Can they?", "limited", "SQL Server 2017"),
        ("Is moss supported? It has two nodes with RHEL 9.6.", "supported", "Red Hat"),
        ("we use DRBD and frobnicator", "open", ": `frobnicator` was not recognised"),
        ("Can we add a node?", "open", "add a node"),
        ("fencing is off", "open", "the text says `fencing is off`, but the files show `fencing is enabled`"),
        ("3 nodes", "open", "the files show `2 nodes`"),
        ("This is Windows", "open", "the files show `Red Hat"),
        ("Exchange 2013 DAG on Windows Server 2012 R2", "open", "the text says"),
        ("Exchange 2019 DAG", "open", "the files show `Pacemaker`"),
    ],
)
def test_words_add_facts_or_show_in_the_headline(check, words, status, in_headline):
    """The files alone are supported."""
    answer = check(MOSS, words).answer
    assert answer.status == status and in_headline in answer.headline


def test_words_never_remove_a_problem_and_an_answer_settles_a_disagreement(check):
    """Only a deliberate correction replaces what a file shows."""
    disputed = check(OAK, "fencing is on").answer
    assert disputed.status == "not-supported" and "the text says" in disputed.headline
    assert check(MOSS, "fencing is off", answers={"cluster.fencing_enabled": True}).answer.status == "supported"


@pytest.mark.parametrize(
    ("words", "changes"),
    [
        ("We plan to upgrade to RHEL 10 next year", ("RHEL 10",)),
        ("What if we turn fencing off?", ("cluster.fencing_enabled=false",)),
        ("Can we install CrowdStrike?", ("CrowdStrike",)),
    ],
)
def test_a_plan_is_a_change_and_no_fact(words, changes):
    """The console would otherwise save it."""
    reading = read_files(MOSS)
    both = with_words(reading, words, today=DAY)
    assert both.changes == changes and both.reading.deployment.node_views() == reading.deployment.node_views()


@pytest.mark.parametrize("between", ["\n", "\n\n", "\r\n\r\n"])
def test_a_sentence_is_found_before_and_after_output(between):
    """No line of the output is taken for one."""
    output, sentence = VERSION_AND_SENTENCE.strip().split("\n\n")
    texts = (output + between + sentence, sentence + between + output, output)
    assert [split_text(text).words for text in texts] == [sentence, sentence, ""]


_PIECES = ["Can we go to ", "RHEL 8", " or ", "5 nodes", "one node ", "not ", "DRBD", "? ", ". ", "\n", "SQL Server", "which ", "a,OS\n"]


@pytest.mark.system("needs many answers")
@pytest.mark.swept(sample=15)
@settings(max_examples=40, deadline=None)
@given(st.lists(st.sampled_from(_PIECES) | st.text(max_size=8), max_size=8).map("".join))
def test_no_text_changes_a_fact_of_the_files(text):
    """Only a damaged deployment file raises."""
    reading = read_files(node_files_as_bytes("oak"))
    try:
        words = split_text(text).words
    except SupportableError:
        return
    views = with_words(reading, words, today=DAY).reading.deployment.node_views()
    assert all(before.items() <= after.items() for before, after in zip(reading.deployment.node_views(), views, strict=True))


def node_files_as_bytes(name, folder=""):
    return {folder + file: text.encode() for file, text in node_files(name).items()}


def zipped(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, contents in files.items():
            archive.writestr(name, contents)
    return data.getvalue()


def test_each_of_several_clusters_has_the_facts_of_its_own_files():
    """A file that names no machine goes with its folder, and otherwise with no cluster."""
    ash, elm = node_files_as_bytes("ash", "a/"), node_files_as_bytes("elm", "e/")
    stray = {"os-release": b'NAME="SLES"\nVERSION_ID="15.6"\nID="sles"\n'}
    systems = read_files({**OAK, "all.zip": zipped(ash | elm), **MOSS, **stray}).systems

    assert [system.deployment.node_views() for system in systems] == [
        read_files(own).deployment.node_views() for own in (ash, elm, MOSS, OAK)
    ]
    assert [len(system.read) for system in systems[:2]] == [2, 2] and all(system.unread[-1].file == "os-release" for system in systems)


def test_check_names_each_cluster_and_keeps_its_exit_code(command, tmp_path):
    """The command that it names gives the reasons, and an exit code by the answers."""
    for name, data in (MOSS | OAK).items():
        (tmp_path / name).write_bytes(data)
    for paths in ([tmp_path], sorted(tmp_path.iterdir())):
        done = command("check", *paths, "--as-of", DAY)
        assert done.returncode == 3 and "NOTHING" not in done.stdout and "supportable check --each" in done.stdout
        lines = " ".join(done.stdout.replace(")", "").split())
        assert "oak on oak1, oak2: Act now Fencing" in lines and "moss on moss1, moss2: Fine" in lines
    each = command("check", "--each", tmp_path, "--as-of", DAY)
    assert each.returncode == 10 and "(moss" in each.stdout and "(oak" in each.stdout


@pytest.mark.parametrize(
    ("name", "data"),
    [
        ("servers.csv", INVENTORY.encode()),
        ("servers.txt", INVENTORY.upper().replace(",", "\t").encode("utf-16")),
        ("servers.xlsx", zipped({"[Content_Types].xml": "<Types/>", "xl/workbook.xml": "<workbook/>"})),
    ],
    ids=["csv", "utf-16", "workbook"],
)
def test_check_names_an_inventory_and_its_command(command, tmp_path, name, data):
    """The exit code stays that of nothing to check."""
    path = tmp_path / name
    path.write_bytes(data)
    done = command("check", path)
    assert (done.returncode, done.stdout) == (3, f"{path} is an inventory of many systems. To check it: supportable fleet check {path}\n")
