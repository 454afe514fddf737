"""If only the Pacemaker build suggests the operating system, the answer asks for confirmation and shows the likely result."""

import pytest

from command_runs import json_answer

STATUS = """Cluster name: c
Stack: corosync
Current DC: a (version 2.1.7-5.el9_4-0f7f88312) - partition with quorum
2 nodes configured
Online: [ a b ]
"""


def test_the_answer_shows_the_result_for_the_likely_system(command, tmp_path):
    """The answer remains undecided, and a stated system is never replaced by a guess."""

    def output() -> str:
        return " ".join(command("check", str(tmp_path), "--as-of", "2026-06-01").stdout.split())

    (tmp_path / "status.txt").write_text(STATUS)
    (tmp_path / "option.txt").write_text("stonith-enabled=false\n")
    assert "Not supported by Red Hat, if the nodes run RHEL 9.4: Fencing (STONITH) is disabled" in output()
    assert "Do the nodes run RHEL 9.4, " in output()
    (tmp_path / "os.yaml").write_text("nodes: [{name: a, os: Oracle Linux 9}, b]\n")
    assert "Do the nodes run RHEL" not in output()


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("build", "question"),
    [
        ("2.1.7+20231219.0f7f88312-150600.6.3.1-2.1.7+20231219.0f7f88312", "Do the nodes run SLES 15 SP6, "),
        ("2.1.7-5.el9_4.alma.1-0f7f88312", "Do the nodes run AlmaLinux 9.4, "),
        ("2.1.2-4.db2pcmk.el8-ada5c3b36e2", "Which operating system"),
    ],
)
def test_a_build_suggests_only_the_system_of_its_maker(tmp_path, build, question):
    """SUSE's builds name a service pack. AlmaLinux's and Db2's have Red Hat's tag, but are not Red Hat's."""
    status = tmp_path / "status.txt"
    status.write_text(STATUS.replace("2.1.7-5.el9_4-0f7f88312", build))
    found = json_answer("check", str(status), "--as-of", "2026-06-01")

    assert found["status"] == "open"
    assert found["questions"][0]["text"].startswith(question)
