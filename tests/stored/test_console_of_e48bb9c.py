"""The console backup (schema 1) from commit e48bb9c is restored completely and remains usable."""

import json
from pathlib import Path

import pytest

from running_console import REUSE_WORKERS, Console, as_far_as

MADE = Path(__file__).parent / "e48bb9c"


@pytest.mark.system("starts slow processes")
def test_the_backup_is_restored_completely_and_remains_usable(command, tmp_path):
    """Readings, mapping and events are unchanged; deployments and the fleet are evaluated, and the case accepts another entry."""
    then = json.loads((MADE / "replies.json").read_text())
    events = then.pop("/cases/mail-1")["events"]

    assert "all intact" in command("serve", "restore", MADE / "console.zip", "--data", tmp_path / "data").stdout
    with Console(tmp_path / "data", before=REUSE_WORKERS, day="2026-12-19") as console:
        assert as_far_as({path: console.api.get(path).json() for path in then}, then) == then
        assert console.api.get("/cases/mail-1").json()["events"] == events
        assert {console.api.get(f"/deployments/{name}").json()["answer"]["status"] for name in ("files", "asked")} == {"not-supported"}
        assert len(console.ready("/fleets/inventory/answers.csv").text.splitlines()) == 1 + 5
        console.enter("mail-1", kind="note", text="still there").raise_for_status()
