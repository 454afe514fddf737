"""A case that an earlier version exported is judged by today's rules for the same article, and its log stays as it is.

The commit in each file's name opened the case for `SYSTEM` and recorded the `ENTRY_FORMS`. Both accused Microsoft. Do not edit the files.
"""

import json
import lzma
import shlex
from pathlib import Path

import pytest

from shipped import shipped_packs
from supportable.case.duties.case_policy import with_installed_reading

RECEIPTS = {
    "65e2464f": "6:31516b297cc4e57f3e726b1a86534cd0a9b55ed9b210d28debbd260f0b34a309",
    "2fe42dbaf": "6:984f45bef0da2f93ac2c396c4489501fe0f1e26954ccd9291311e1ea40871c8f",
}
SYSTEM = "Exchange SE on Windows Server 2022 with Veritas Cluster Server"
ENTRIES = (
    "record c effort Hotfix --outcome not-resolved",
    "record c attribution suspected --basis 'A dump'",
    "act c microsoft remove-before-help",
    "act c customer decline-removal",
    "act c microsoft refuse",
)
NOTE = "Our rules for KB810986 were corrected"


@pytest.mark.system("a long scenario of cases")
@pytest.mark.parametrize("commit", RECEIPTS)
def test_an_old_case_gets_the_rulings_of_a_new_one_and_keeps_its_receipt(commit, command, tmp_path):
    def run(store: str, line: str) -> str:
        done = command("case", *shlex.split(line), "--store", tmp_path / f"{store}.sqlite")
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def rulings(store: str) -> dict:
        table = json.loads(run(store, "advise c --format json"))["rulings"]
        conduct = json.loads(run(store, "conduct c --format json"))
        return {"table": table, "objections": conduct["objections"], "step": conduct["case"]["next_step"]["words"]}

    exported = lzma.decompress(Path(__file__).with_name(f"stored-{commit}.jsonl.xz").read_bytes())
    (tmp_path / "c.jsonl").write_bytes(exported)
    run("old", f"import {shlex.quote(str(tmp_path / 'c.jsonl'))}")
    for line in (f"open '{SYSTEM}' --name c --issue 'Store offline' --related yes --as-of 2026-12-30 --known 2026-12-30", *ENTRIES):
        run("new", line)

    assert rulings("old") == rulings("new") and rulings("old")["objections"] == []
    run("old", f"verify c --receipt {RECEIPTS[commit]}")
    assert run("old", "export c").encode() == exported
    for line in ("conduct c", "next c", "show c", "conduct c --format html"):
        assert (run("old", line).count(NOTE), run("new", line).count(NOTE)) == (1, 0), line


def test_a_case_under_another_revision_keeps_its_own_rules():
    installed = next(pack for pack in shipped_packs() if pack.id == "microsoft-exchange-clusters")
    lacking_a_rule = installed._replace(clauses=tuple(clause for clause in installed.clauses if clause.id != "kb810986.refer-otherwise"))
    documents = [document._replace(revision="2.0") if document.id == "KB810986" else document for document in installed.documents]
    of_other_revision = lacking_a_rule._replace(documents=tuple(documents))

    def list_ids(pack) -> set[str]:
        return {clause.id for clause in pack.clauses}

    assert list_ids(with_installed_reading(lacking_a_rule, installed)) == list_ids(installed)
    assert list_ids(with_installed_reading(of_other_revision, installed)) == list_ids(lacking_a_rule)
