"""The relevant parts of oversized input are still read."""

import io
import tarfile
import zipfile
from pathlib import Path

import pytest

from evidence_samples import PCS_STATUS, SQL_SERVER
from supportable.evidence.archives import members
from supportable.evidence.opening import walking
from supportable.evidence.read import read_evidence, read_files

KINDS = ("directory", "zip", "w", "w:gz", "w:xz")


def bundle(kind: str, path: Path, files: dict[str, bytes]) -> Path:
    if kind == "directory":
        for name, data in files.items():
            (path / name).parent.mkdir(parents=True, exist_ok=True)
            (path / name).write_bytes(data)
    elif kind == "zip":
        with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
            for name, data in files.items():
                archive.writestr(name, data)
    else:
        with tarfile.open(path, kind) as tar:
            for name, data in files.items():
                info = tarfile.TarInfo(name)
                info.size = len(data)
                tar.addfile(info, io.BytesIO(data))
    return path


@pytest.mark.parametrize("kind", KINDS)
def test_relevant_files_are_read_beyond_the_limit(kind, tmp_path, monkeypatch):
    """They are read even if other files have used up the quota, and the skipped files are still reported."""
    monkeypatch.setattr(members, "FILES_MAX", 10)
    filler = {f"node/{folder}/{number}": b"1\n" for folder in ("etc", "proc") for number in range(11)}
    found = read_evidence([bundle(kind, tmp_path / "b", filler | {"node/var/commands/pcs_status": PCS_STATUS})])

    assert found.deployment.values["cluster.service"] == "pacemaker"
    assert "12 more were left unread" in found.unread[-1].reason


def test_relevant_files_have_a_limit_too(tmp_path, monkeypatch):
    """The limit is needed because any file can be given a relevant name."""
    monkeypatch.setattr(members, "FILES_MAX", 2)
    monkeypatch.setattr(members, "WANTED_FILES_MAX", 3)

    assert len(read_evidence([bundle("w:gz", tmp_path / "b", {f"commands/{number}": PCS_STATUS for number in range(9)})]).read) == 5


@pytest.mark.parametrize("kind", KINDS)
def test_only_the_beginning_of_an_oversized_log_is_read(kind, tmp_path, monkeypatch):
    """Oversized files in other formats are skipped, because their end could contradict their beginning."""
    for module in (walking, members):
        monkeypatch.setattr(module, "FILE_BYTES_MAX", 300_000)
    rest = b"2026-03-03 09:00:00.00 Logon       Login succeeded.\n" * 6000
    found = read_evidence(
        [bundle(kind, tmp_path / "b", {"ERRORLOG": (SQL_SERVER + rest).decode().encode("utf-16"), "s": PCS_STATUS + rest})]
    )

    assert found.deployment.values["workload.product"] == "sql-server"
    assert found.deployment.values.get("cluster.service") != "pacemaker"
    assert [entry.reason.startswith("only the beginning") for entry in found.unread] == [True, False]


@pytest.mark.parametrize(("output", "field"), [(PCS_STATUS, "cluster.service"), (SQL_SERVER, "workload.release")])
def test_an_output_is_found_anywhere_in_a_post_and_cites_its_line(output, field):
    """It is found after 60 KiB of prose, and when every line is followed by a blank line."""

    def line(data: bytes) -> int:
        return read_files({"post.txt": data}).deployment.fact(field).sources[0].line

    assert line(b"We looked at this once more and found nothing new in any log.\n" * 980 + output) == 980 + line(output)
    assert line(output.replace(b"\n", b"\n\n")) == 2 * line(output) - 1
