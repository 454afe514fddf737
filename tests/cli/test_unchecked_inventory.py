"""A command for one system names the inventory that it leaves out, and says how to check it."""

import sys

import pytest

from supportable.files.installation import install_command


def test_a_gate_names_an_inventory_beside_its_systems(command, tmp_path):
    for name in "ab":
        (tmp_path / f"{name}.yaml").write_text(f"name: {name}\nos: Windows Server 2022\napp: SQL Server 2022 availability group")
    (tmp_path / "rows.csv").write_text("Cluster,Node,OS\nc,c1,Windows Server 2012\nd,d1,Windows Server 2012\n")
    done = command("check", ".", "--fail-on", "act-now", "--as-of", "2027-01-02", cwd=tmp_path)

    assert done.returncode == 0
    assert done.stderr.count("rows.csv is an inventory of many systems. To check it: supportable fleet check rows.csv") == 1


@pytest.mark.parametrize("name", ["check", "plan"])
def test_one_message_has_the_missing_extra_and_the_command(name, command, tmp_path, monkeypatch):
    (tmp_path / "rows.csv").write_text("Server,OS\na,RHEL 9\nb,RHEL 8\n")
    done = command(name, "rows.csv", cwd=tmp_path)
    assert "extra" not in done.stdout + done.stderr

    monkeypatch.setitem(sys.modules, "duckdb", None)
    done = command(name, "rows.csv", cwd=tmp_path)
    printed = done.stdout + done.stderr
    assert printed.index(install_command("fleet")) < printed.index(f"supportable fleet {name} rows.csv")
