"""Recognised files without facts count as read, and reports mark them."""

from supportable.cli import main
from supportable.evidence.read import read_unmerged


def test_a_file_without_facts_is_reported(tmp_path, capsys):
    """A recognised file without facts is listed as read and marked as having no facts."""
    (tmp_path / "plan.xml").write_text("<Objs><Obj RefId='0'><TN RefId='0'><T>Win32_PowerPlan</T></TN></Obj></Objs>")
    (tmp_path / "core.xml").write_text("<Objs><S>Server Core</S></Objs>")

    found = read_unmerged([tmp_path])
    main(["facts", str(tmp_path)])
    facts = capsys.readouterr().out
    main(["check", str(tmp_path), "--document", "KB810986", "--full", "--as-of", "2026-11-25", "-o", str(tmp_path / "page.html")])
    checked = capsys.readouterr().out

    assert found.silent == (f"{tmp_path.name}/plan.xml",)
    for text in (facts, " ".join(checked.split())):
        assert "plan.xml (powershell-clixml, no facts)" in text
        assert "core.xml (powershell-clixml)" in text
    assert (tmp_path / "page.html").read_text().count("(powershell-clixml, no fact") == 1


def test_the_error_of_a_damaged_file_comes_before_the_facts(tmp_path, command):
    """If nothing was found, the list of every unknown field is left out."""
    (tmp_path / "cib.xml").write_text('<cib validate-with="pacemaker-3.9"><configuration>\n<nodes><node')
    alone = command("facts", tmp_path).stdout
    (tmp_path / "corosync.conf").write_text("totem {\n  cluster_name: lab\n")
    with_a_fact = command("facts", tmp_path).stdout

    assert "cib.xml: line 2" in alone and alone.endswith("No facts were found.\n")
    assert with_a_fact.index("cib.xml: line 2") < with_a_fact.index("cluster.name = ")
