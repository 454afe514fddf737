"""Recognised files without facts count as read, and reports mark them."""

from supportable.cli import main
from supportable.evidence.read import gather


def test_a_file_without_facts_is_reported(tmp_path, capsys):
    """A recognised file without facts is listed as read and marked as having no facts."""
    (tmp_path / "plan.xml").write_text("<Objs><Obj RefId='0'><TN RefId='0'><T>Win32_PowerPlan</T></TN></Obj></Objs>")
    (tmp_path / "core.xml").write_text("<Objs><S>Server Core</S></Objs>")

    found = gather([tmp_path])
    main(["facts", str(tmp_path)])
    facts = capsys.readouterr().out
    main(["check", str(tmp_path), "--document", "KB810986", "--as-of", "2026-11-25", "-o", str(tmp_path / "page.html")])
    checked = capsys.readouterr().out

    assert found.silent == (f"{tmp_path.name}/plan.xml",)
    for text in (facts, " ".join(checked.split())):
        assert "plan.xml (powershell-clixml, no facts)" in text
        assert "core.xml (powershell-clixml)" in text
    assert (tmp_path / "page.html").read_text().count("(powershell-clixml, no fact") == 1
