"""A case reads the policies that it needs, and each of them once."""

from collections import Counter
from pathlib import Path

import pytest
import yaml

from supportable.cli import main
from supportable.policy.cache import Cache

MAIL = Path(__file__).parents[2] / "scenarios" / "cases" / "mail.yaml"


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize("documents", [["--document", "KB810986"], []], ids=["one document", "all"])
def test_a_command_on_a_case_opens_each_pack_once(documents, tmp_path, monkeypatch, capsys):
    """No command on a case reads a pack a second time."""
    monkeypatch.setenv("SUPPORTABLE_STORE", str(tmp_path / "cases.sqlite"))
    name = yaml.safe_load(MAIL.read_text())["deployment"]
    opened: Counter[str] = Counter()
    once = Cache.compiled

    def counting(cache, folder, *rest):
        opened[folder.name] += 1
        return once(cache, folder, *rest)

    monkeypatch.setattr(Cache, "compiled", counting)
    for command in (
        ["case", "open", str(MAIL), "--issue", "Mail stops", "--related", "yes", "--issuer", "microsoft", *documents],
        ["case", "next", f"{name}-1"],
        ["case", "trial", f"{name}-1", str(MAIL), "--role", "subject", "--outcome", "appeared"],
        ["case", "packet", f"{name}-1", "--to", "customer", "-o", str(tmp_path / "packet.zip")],
        ["case", "rehearse", str(MAIL.with_name("own.yaml")), "--issuer", "microsoft", *documents],
        # With all documents, new evidence is judged by those of today as well.
        *([["case", "evidence", f"{name}-1", str(MAIL)]] if documents else []),
    ):
        opened.clear()
        code = main(command)
        assert code == 0, capsys.readouterr().err
        assert opened and set(opened.values()) == {1}, (command, opened)
