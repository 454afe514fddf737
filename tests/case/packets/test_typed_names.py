"""A packet hides the hosts, addresses, phone numbers and passwords that people typed, and keeps what the vendor needs."""

import os
import re
import zipfile
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from cases import SINCE
from supportable.case.log.events import chain_event
from supportable.case.packets.pseudonyms import assign_pseudonyms, guess_names
from supportable.case.packets.redaction import Redaction

KEY = "BCDFG-23467-HJKMP-QRTVW-XY892"


def redacted(text: str) -> str:
    guessed = guess_names([chain_event((), "c", SINCE, "opened", {"title": text})])
    return Redaction(assign_pseudonyms((), [text], "cluster-vendor", (), guessed), ()).typed(text)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Store offline on TSEXMB01. See tsexmb01.log", "Store offline on name-1. See name-1.log"),
        (r"TAILSPIN\svc on TSEXMB02.tailspin.local", r"domain-1\[secret] on name-1.domain-1"),
        (r"as NORTHWIND\svc", r"as domain-1\[secret]"),
        ("SQL01, dc1, lon-sp01, ham-mbx-2a, web3_old", "name-1, name-2, name-3, name-4, name-5_old"),
        ("on SRV1001 and LONSQL2019", "on name-1 and name-2"),
        ("https://zeus.fabrikam.com/owa at Fabrikam", "https://name-1.domain-1/owa at domain-1"),
        ("mbx1.fabrikam.werk", "name-1.domain-1"),
        (f"-ProductKey {KEY}, then entered {KEY}", "-ProductKey [secret], then entered [secret]"),
        ("license_key=Sommer12", "license_key=[secret]"),
    ],
)
def test_a_typed_name_or_key_is_replaced(text, expected):
    assert redacted(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "KB5001779 CU15 SP3 post-CU14 MS08-067 CVE-2021-26855 RHSA-2024:1234 on KB5001779 Nov24SU",
        "event 1069, ID1135, EventID4999, 0x80070005, c0000005, ORA-00600, V-16-1-10001, SQL0911N, JET-1018",
        "15.2.2562.17 v8.0.2 5.14.0-570.12.1.el9_6.x86_64 pacemaker-2.1.7 Win2022 RHEL9 SQL2019 Exchange2019 Db2",
        r"E00.log DB01.edb E00.chk ql2300.sys libgfs2.so main.cf C:\Windows\System32\w3wp.exe Microsoft.Exchange.Store.Worker.exe",
        "eth0 ens192 /dev/sda1 vmxnet3 ext4 IPv6 SMB3 TLS1.2 RAID10 DL380 Gen10 x64 2-node IPaddr2 E4S",
        "https://learn.microsoft.com/exchange, www.veritas.com, access.redhat.com, ASP.NET, e.g. ticket VT-77",
        "f81d4fae-7dec-11d0-a765-00a0c91e6bf6",
    ],
)
def test_what_the_vendor_needs_stays(text):
    assert redacted(text) == text


def test_a_packet_counts_only_real_names_and_has_none_of_them(typed, systems):
    """The file says `nodes: 2`, so only the typed text names machines."""
    typed("case open veritas.yaml --name m --issue 'Store offline on TSEXMB01' --related yes --as-of 2026-12-30")
    typed(rf"case record m effort 'KB5001779 on TSEXMB02.tailspin.local as TAILSPIN\svc' --text 'Set-ExchangeServer -ProductKey {KEY}'")
    typed("case record m note 'TSEXMB03 is fine'")
    typed("case refer m --engaged 4711-0815")
    summary = typed("case packet m -o p.zip").stdout
    with zipfile.ZipFile("p.zip") as packet:
        everything = b"".join(map(packet.read, packet.namelist())).decode().upper()
        page = packet.read("packet.html").decode()

    assert "1 deployment, 1 domain, 3 nodes" in summary and "not detected" in summary
    assert [name for name in ("TSEXMB", "TAILSPIN", KEY) if name in everything] == []
    assert "KB5001779" in page and "4711-0815" in page


LABELLED = yaml.safe_load((Path(__file__).parents[2] / "inputs" / "typed-texts.yaml").read_text("utf-8"))
HIDDEN_NEEDLESSLY = ["10.3.0.1", "/dev/mapper/mpatha1", "49152-65535", "524288000", "1764583200", "lab-2", "Q4/2026", "S2D-based"]
"""Known misses, which look like a private address, a host, a phone number or a password."""


def test_labelled_texts_lose_what_is_private_and_keep_the_rest():
    leaked, lost = [], []
    for marked in (text for texts in LABELLED.values() for text in texts):
        result = redacted(re.sub("[«»‹›]", "", marked))
        for private in re.findall("«(.*?)»", marked):
            leaked += [part for part in (private, *re.findall(r"[^\W_]{4,}", private)) if part in result]
        lost += [needed for needed in re.findall("‹(.*?)›", marked) if needed not in result]

    assert (leaked, lost) == ([], HIDDEN_NEEDLESSLY)


@settings(max_examples=60)
@given(st.ip_addresses(), st.sampled_from(["{}", "to {}.", "({})", "[{}]:443", "ip={},", "addr:{}: down", "{}/24", "a_{}_b", "//{}/x"]))
def test_no_address_stays_in_any_spelling(address, form):
    for written in (str(address), address.exploded.upper()):
        if any(map(str.isdigit, written)):
            assert written not in Redaction((), ()).text(form.format(written))


@given(st.text(alphabet="019af:.+-()/ %[]#=x\\", max_size=40))
def test_any_text_is_redacted_without_an_error(text):
    assert redacted(f"{text} to 203.0.113.57").endswith(("address-1", "address-2", "address-3"))


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("word", ["1", "0 ", "1.", "a:", "a1-", "+1 ", "a=1", "a1."])
def test_a_long_typed_text_takes_linear_time(word):
    assert redacted(word * 20_000 + " , Zebra#4471").endswith("[hidden]")


def test_no_part_of_a_password_is_listed_as_a_host():
    assert guess_names([chain_event((), "c", SINCE, "opened", {"title": "Kesa2026!x calvin-Zq81!"})]) == []


PEOPLE = ["Abel", "Baker", "Cole", "Dunn", "Eads", "Frey", "Gale", "Hart", "Ives", "Judd"]


@pytest.fixture
def talkative_case(typed, systems):
    """A case with a person, an address or a phone number in each kind of free text, and nodes that are named by their address."""
    system = yaml.safe_load(Path("veritas.yaml").read_text())
    system["nodes"] = [{"name": name} for name in ("198.51.100.1", "2001:db8::2")]
    Path("at-198.51.100.9.yaml").write_text(yaml.safe_dump(system))
    Path("Gale-198.51.100.3.txt").write_text("dump")
    for line in (
        "open at-198.51.100.9.yaml --name m --issue 'Link to 203.0.113.57 lost; call Abel, +49 40 5550123' --related yes",
        "record m effort 'Baker logged in with Zebra#4471' --text 'Cole pinged 3fff:4::17' --outcome not-resolved",
        "record m effort 'Restart' --outcome not-resolved",
        "record m attribution suspected --basis 'Dunn saw 198.51.100.1 hang' --file Gale-198.51.100.3.txt",
        "record m deadline customer call-Eads 2099-01-01",
        "trial m veritas.yaml --role reference --environment 'Frey lab 198.51.100.4' --outcome no-outcome --reason 'Hart was away'",
        "act m hardware-vendor help-troubleshoot 'Ives looked'",
        "refer m --engaged 4155550199",
        "record m note 'ask Judd on (415) 555-0142'",
    ):
        done = typed(f"case {line}")
        assert done.returncode == 0, (line, done.stderr)


def packet_text() -> str:
    with zipfile.ZipFile("p.zip") as packet:
        return b"".join(map(packet.read, packet.namelist())).decode()


def people_in(text: str) -> list[str]:
    return [person for person in PEOPLE if re.search(rf"\b{person}\b", text, re.IGNORECASE)]


@pytest.mark.system("is one long scenario")
def test_no_file_of_a_packet_has_an_address_or_a_phone_number(typed, talkative_case):
    for options in ("", "--keep-names", "--typed-text omit"):
        done = typed(f"case packet m -o p.zip --force {options}")
        assert done.returncode == 0, done.stderr
        text = packet_text()

        assert re.findall(r"198\.51|203\.0|2001:db8|3fff:|5550123|555-0142|Zebra", text) == []
        assert "4155550199" in text, "the vendor's ticket"
        assert bool(people_in(text)) == ("omit" not in options)


@pytest.mark.system("is one long scenario")
@pytest.mark.skipif(os.name == "nt", reason="needs a pseudo-terminal")
def test_a_terminal_shows_all_typed_text_and_can_leave_it_out(typed, talkative_case, monkeypatch):
    from supportable.cli.case import commands

    def on_terminal(keys: str):
        keyboard, terminal = os.openpty()
        os.write(keyboard, keys.encode())
        with os.fdopen(terminal) as stdin, monkeypatch.context() as patch:
            patch.setattr(commands, "sys", SimpleNamespace(stdin=stdin, stderr=stdin))
            patch.setattr("builtins.input", lambda _: stdin.readline() or raise_eof())
            done = typed("case packet m -o p.zip --force")
        os.close(keyboard)
        return done

    def raise_eof():
        raise EOFError

    assert "nothing was written" in on_terminal("\x04").stderr and not Path("p.zip").exists()
    shown = on_terminal("\ny\n").stderr
    assert people_in(shown) == people_in(packet_text()) == [person for person in PEOPLE if person != "Ives"]
    on_terminal("n\n")
    assert people_in(packet_text()) == []
