"""Where only the build of Pacemaker suggests the operating system, the answer asks for it and says what then holds."""

from __future__ import annotations

STATUS = """Cluster name: c
Stack: corosync
Current DC: a (version 2.1.7-5.el9_4-0f7f88312) - partition with quorum
2 nodes configured
Online: [ a b ]
"""


def test_the_answer_says_what_holds_on_the_system_of_the_build(command, tmp_path):
    """It stays open, and a system that is named is not guessed."""

    def said() -> str:
        return " ".join(command("check", str(tmp_path), "--as-of", "2026-06-01").stdout.split())

    (tmp_path / "status.txt").write_text(STATUS)
    (tmp_path / "option.txt").write_text("stonith-enabled=false\n")
    assert "More information needed: Do the nodes run RHEL 9.4, " in said()
    assert "If so: Not supported by Red Hat" in said()
    (tmp_path / "os.yaml").write_text("nodes: [{name: a, os: Oracle Linux 9}, b]\n")
    assert "Do the nodes run RHEL" not in said()
