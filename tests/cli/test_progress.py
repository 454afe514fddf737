"""The progress line appears only in a terminal, and never mixes with a result."""

from supportable.cli import progress, terminal


def test_progress_appears_after_a_second_and_is_erased(capsys, monkeypatch):
    """Quick work shows nothing. Longer work shows one line with the elapsed time, which is erased before the report."""
    now = [100.0]
    monkeypatch.setattr(progress.time, "monotonic", lambda: now[0])
    line = progress.ProgressLine("supportable plan", lambda: 40)
    monkeypatch.setattr(terminal, "_lines", [line])
    terminal.set_progress("3 of 9")
    assert capsys.readouterr().err == ""

    now[0] += 7
    terminal.set_progress("4 of 9")
    terminal.print_note("node 2 does not answer")
    terminal.print_report("done\n")
    out, drawn = capsys.readouterr()

    assert out == "done\n" and drawn.startswith("\r4 of 9, 7 s ")
    assert "\rnode 2 does not answer\n" in drawn and drawn.endswith(f"\r{'':<39}\r")
    terminal.set_progress("5 of 9")
    assert capsys.readouterr().err == ""


def test_no_progress_is_written_without_a_terminal(process):
    """Nothing is written if standard error is not a terminal."""
    assert process("policy", "list").stderr == ""
