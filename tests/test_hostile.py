"""Hostile and broken input to the real command: a clear message, no traceback, bounded memory and time, and nothing written."""

import io
import os
import resource
import subprocess
import sys
import time
import zipfile
from functools import cache

import pytest

from command_runs import environment

pytestmark = pytest.mark.system("reads large or many inputs")

MIB = 1024 * 1024
LAUGHS = (
    '<?xml version="1.0"?><!DOCTYPE cib [<!ENTITY a "ha">'
    + "".join(f'<!ENTITY {chr(98 + n)} "{f"&{chr(97 + n)};" * 10}">' for n in range(9))
    + "]><cib><configuration>&j;</configuration></cib>"
)
EXTERNAL = '<?xml version="1.0"?><!DOCTYPE cib [<!ENTITY x SYSTEM "file:///etc/passwd">]><cib><nodes>&x;</nodes></cib>'


def run(path, *arguments):
    """Run `check` with at most 600 MiB of memory and 60 seconds; return the finished process."""

    def limit():
        resource.setrlimit(resource.RLIMIT_AS, (600 * MIB, 600 * MIB))

    started = time.monotonic()
    done = subprocess.run(
        [sys.executable, "-m", "supportable", "check", str(path), "--exit-zero", *arguments],
        capture_output=True,
        text=True,
        preexec_fn=limit,
        timeout=90,
        env=environment(),
    )
    assert time.monotonic() - started < 60
    assert "Traceback" not in done.stderr
    return done


@cache
def bomb() -> bytes:
    """A zip of 300 MB of zeros in a few hundred kilobytes."""
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("cib.xml", b"\0" * (300 * MIB))
    return made.getvalue()


@pytest.mark.parametrize(
    ("name", "data", "part"),
    [
        ("laughs.xml", LAUGHS.encode(), "document type declaration"),
        ("external.xml", EXTERNAL.encode(), "document type declaration"),
        ("deep.xml", b"<cib>" + b"<a>" * 100_000, "nested too deeply"),
        ("cut.xml", b'<cib crm_feature_set="3.1"><configuration><crm_config>', "not well-formed"),
        ("bytes.xml", b"<cib>\xff\xfe\x00\xd8</cib>", "not well-formed"),
        ("empty.xml", b"", "the file is empty"),
        ("nonsense", bytes(range(256)) * 4096, "the file format was not recognised"),
        ("bomb.zip", bomb, "bomb.zip"),
        ("torn.zip", lambda: bomb()[:2000], "torn.zip"),
    ],
)
def test_a_hostile_file_is_listed_with_a_reason(name, data, part, tmp_path):
    """The file is listed as not read, with the reason; nothing is expanded, fetched or written."""
    file = tmp_path / name
    file.write_bytes(data() if callable(data) else data)

    done = run(file)

    assert done.returncode == 0
    assert part in " ".join(done.stdout.split())
    assert "root:" not in done.stdout
    assert [path.name for path in tmp_path.iterdir()] == [name]


@pytest.mark.parametrize("piece", [b"{", b"[", b"- ", b"? ", b"{a: ", b"[\n", b"{ # }\n"])
def test_megabytes_of_nesting_are_rejected_with_a_location(piece, tmp_path):
    """An endlessly nested deployment file is rejected with a message and a location, in less than quadratic time."""
    file = tmp_path / "mail.yaml"
    file.write_bytes(b"deployment: mail\nworkload: {product: exchange-server}\nnodes: " + piece * 1_000_000)

    done = run(file)

    assert done.returncode == 1
    assert "mail.yaml:" in done.stderr


def test_a_gigabyte_file_is_not_read(tmp_path):
    """It is reported as too large, within the memory limit."""
    file = tmp_path / "huge.xml"
    with file.open("wb") as handle:
        handle.write(b"<cib>")
        handle.truncate(1024 * MIB)

    assert "are not read" in " ".join(run(file).stdout.split())


def test_special_files_are_listed_without_blocking(tmp_path):
    """A pipe, a link and a loop of links in a directory are reported and skipped."""
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "link").symlink_to("/etc/passwd")
    (tmp_path / "loop").symlink_to(tmp_path)

    done = run(tmp_path)

    text = " ".join(done.stdout.split())
    assert "symbolic link" in text and f"{tmp_path.name}/pipe" in text
    assert "root:" not in done.stdout
