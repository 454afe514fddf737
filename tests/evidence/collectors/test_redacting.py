"""Redaction removes every secret and no fact."""

import random
import re
from functools import partial
from itertools import cycle
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from prerequisites import EVIDENCE, needs_evidence
from shell_collecting import SHELLS, redact_by_awk, run_awk
from supportable.errors import EvidenceError
from supportable.evidence.collectors.redacted_files import redact_bytes
from supportable.evidence.collectors.settings import veritas_settings
from supportable.evidence.file_text import text_of
from supportable.evidence.readers import READERS, open_reader
from supportable.evidence.readers.reader import Evidence
from supportable.facts.assembly import assemble

redact = partial(redact_bytes, accounts=True)

SECRET = "Zq7#geheim-41"
NAMES = ("passwd", "password", "snmp_auth_passwd", "community", "login", "username", "api_key", "token", "shared_secret", "ssl.private_key")
FORMS = (
    '<nvpair id="a" name="{name}" value="{secret}"/>',
    '<nvpair value="{secret}"\n id="a" name="{name}"/>',
    "<device name='f' {name}='{secret}'/>",
    '<nvpair id="a" name="options" value="rw,{name}={secret},uid=0"/>',
    "<{name}>{secret}</{name}>",
    "  Attributes: ip=10.0.0.1 {name}={secret} pcmk_host_list=n1",
    '    {name}="{secret}" plug=1',
    "{name}: {secret}",
    '\t{name} = "{secret}"',
    "totem.{name} (str) = {secret}",
    'params ip=1 {name}="{secret} {secret}" op monitor',
    '{{"{name}": "{secret}"}}',
    "fence_x --{name} {secret} --ip 1",
)


@given(st.sampled_from(FORMS), st.sampled_from(NAMES), st.text("ab\n <x", max_size=20), st.text("ab\n x>", max_size=20))
@settings(max_examples=250)
def test_a_secret_behind_its_name_never_stays(form, name, before, after):
    """In every form of CIBs, pcs, crmsh, main.cf, cluster.conf, corosync and command lines; names and lines stay."""
    text = f"{before}\n{form.format(name=name, secret=SECRET)}\n{after}"
    clean, count = redact(text.encode())

    assert SECRET.encode() not in clean
    assert count >= 1 and name.encode() in clean
    assert clean.count(b"\n") == text.count("\n")


RECOGNISABLE = [
    ("cluster c (\n\tUserNames = { admin = hDDg, oper = iXX }\n\t)\n", "hDDg"),
    ("http://bob:pw1x@fence.example/", "pw1x"),
    ("ask ann.b@contoso.example", "ann"),
    ("-----BEGIN RSA PRIVATE KEY-----\nMIIE\nabc\n-----END RSA PRIVATE KEY-----\n", "MIIE"),
    ("Authorization: Bearer abcdefgh.ijkl", "abcdefgh"),
    ("(class=stonith type=fence_x password=p1x)", "p1x"),
    ("passwd='unclosed and more", "more"),
    ("password={SSHA}abcdef", "abcdef"),
    ("wsrep_sst_auth=backup:p1x", "p1x"),
    ("postgresql://bob:p@1x@db.example/shop", "1x"),
    ("Server=db;PWD={a p1x};UID=sa", "p1x"),
    ('<nvpair name="connect" value="scott/p1x@orders"/>', "p1x"),
    ('<nvpair name="hexadecimal_kg" value="0f1e"/>', "0f1e"),
    ('<nvpair id="a" name="erlang_cookie" value="p1x"/>', "p1x"),
    ('<nvpair id="b" name="trap_options" value="-u mon -a SHA -A p1x -x AES -X p1x"/>', "p1x"),
    ('<recipient id="c" value="https://hooks.example.com/services/T0/B0/p1x"/>', "p1x"),
    ("SApswd = p1x", "p1x"),
    ("Password @n1 = p1x", "p1x"),
    ('ESXDetails = { "192.0.2.5" = "root=p1x" }', "p1x"),
    ('ESXDetails @n1 = { a = "root=p1x",\n b = "root=p1x" }', "p1x"),
    ('<alerts>\n<alert id="a">\n<nvpair name="any" value="p1x"/>\n</alert>\n</alerts>', "p1x"),
    ("Alerts:\n Alert: a (path=/a)\n  Options: any=p1x b=p1x\n  Recipients:\n   Recipient: r (value=https://a.example/p1x)\nTags:", "p1x"),
]


@pytest.mark.parametrize(("text", "gone"), RECOGNISABLE)
def test_secrets_with_a_recognisable_format_are_removed_too(text, gone):
    """Users of main.cf, addresses with passwords, mail, keys, tokens; the rest of the line stays where it can."""
    clean, count = redact(text.encode())

    assert gone.encode() not in clean and count >= 1
    assert clean.count(b"\n") == text.count("\n")


HARMLESS = [
    "property cib-bootstrap-options: have-watchdog=true",
    '<alerts></alerts><alerts/><nvpair name="a" value="1"/>',
    "Alerts:\n No alerts defined\nCluster Properties:\n stonith-enabled=false",
    "  token: 10000\n  token_retransmits_before_loss_const: 10\n",
    "runtime.config.totem.token (u32) = 3000\nruntime.config.totem.cancel_token_hold_on_retransmit (u32) = 0\n",
    '<totem token="54000"/>',
    '<primitive class="systemd" type="postgresql@14-main.service" id="my-password"/>',
    "ii  pacemaker 2.1.5-1 amd64\n",
    "keyfile: /etc/corosync/authfile\nusers_max=3 monkey=1",
    "\udcff\udcfe".encode("utf-8", "surrogateescape").decode("latin-1"),
]


@pytest.mark.parametrize("text", HARMLESS)
def test_what_only_looks_like_a_secret_stays(text):
    """Time-outs of corosync, templates of systemd, names of files, bytes that are no text."""
    data = text.encode("latin-1")

    assert redact(data) == (data, 0)


@pytest.mark.system("needs shells and awks")
@pytest.mark.parametrize("shell", SHELLS)
def test_the_shell_script_redacts_alike(shell, tmp_path):
    """Each awk gives the same bytes and count as Python: for every secret above, for what must stay, and for mixtures of both."""
    named = [form.format(name=name, secret=SECRET) for form in FORMS for name in NAMES]
    spread = ["<passwd>\n  p1x\n</passwd\n>", "Users\n = {\n a = p1x\n}", "Bearer\n abcdefghij", '<a\nname="pwd"\nvalue="p\n1x"\n/>']
    lines = [*named, *spread, *(text for text, _ in RECOGNISABLE), *HARMLESS[:-1], "Passwörter: pwd=süß"]
    choices = random.Random(1)
    mixed = ["".join(choices.choice(lines) + choices.choice(" \n\n") for _ in range(3)) for _ in range(300)]
    texts = [
        *(text.encode() for text, _ in RECOGNISABLE),
        "\n".join(lines).encode(),
        "\r\n".join(lines).encode(),
        "\n".join(mixed).encode(),
    ]
    for data in (*texts, b"\xff\xfe pwd=x\n", b"-----BEGIN PRIVATE KEY-----\nMIIE"):
        assert redact_by_awk(data, shell, tmp_path) == redact(data)


def facts(data: bytes) -> object:
    """What the readers say, or where they give up."""
    evidence = Evidence("a", text_of(data))
    known = next((reader for reader in (open_reader(module).READER for module in READERS) if reader.recognises(evidence)), None)
    try:
        return known and known.name, assemble("a", list(known.read(evidence)) if known else [])
    except EvidenceError as error:
        return known and known.name, str(error)


def real_files() -> list[Path]:
    """Every file of the kinds that this command takes."""
    folders = [EVIDENCE / name for name in ("pacemaker", "crmsh", "trento-agent", "insights-core")]
    found = sorted(path for folder in folders for path in folder.rglob("*") if path.is_file() and path.suffix not in (".md", ".json"))
    return [path for path in found if path.stat().st_size < 60_000][::2]


@pytest.mark.system("reads large or many inputs")
@needs_evidence
def test_every_fact_of_real_evidence_is_the_same_without_its_secrets():
    """Readers find the same values at the same lines, and redacting twice takes nothing more."""
    files = real_files()
    known = set()
    for path in files:
        data = path.read_bytes()
        clean, _ = redact(data)
        before = facts(data)
        assert facts(clean) == before, path
        assert redact(clean) == (clean, 0), path
        known.add(before[0])

    assert len(files) > 80 and {"pacemaker-cib", "crm-mon", "corosync-conf"} <= known


@pytest.mark.system("needs shells and awks")
@needs_evidence
def test_the_shell_script_redacts_real_evidence_alike(tmp_path):
    """The three programs take turns."""
    for path, shell in zip(real_files(), cycle(SHELLS)):
        data = path.read_bytes().replace(b"\0", b"")
        assert redact_by_awk(data, shell, tmp_path) == redact(data), (path, shell)


def test_the_facts_of_a_main_cf_are_the_same_without_its_users():
    """The sample of the format that holds encrypted passwords."""
    sample = (
        b'include "types.cf"\ncluster mail (\n UserNames = { admin = "dqrJ", oper = bXX }\n Administrators = { admin }\n)\n'
        b'system EXN1 (\n)\nsystem EXN2 (\n)\ngroup g (\n SystemList = { EXN1 = 0 }\n)\n Mount m (\n Password = "x y"\n)\n'
    )
    clean, count = redact(sample)

    assert count == 2 and facts(clean) == facts(sample)
    assert not re.search(b"dqrJ|bXX|x y", clean)


@pytest.mark.system("needs shells and awks")
@pytest.mark.parametrize("shell", SHELLS)
def test_a_main_cf_keeps_its_facts_and_no_attribute(shell, tmp_path):
    """An agent may call its password anything. A system whose line is unusual still keeps the list from being complete."""
    whole = (
        'include "types.cf" // p1x\ncluster mail ( A = p1x\n)\nsystem "n1"\nsystem n2 (\n)\n'
        'group g (\n SystemList = { n1 = 0 }\n)\n App a (\n Start = "run p1x"\n group = p1x\n)\n'
    )
    for text in (whole, whole.replace("\n", "\r\n"), whole.replace("system n2", "system\n n2")):
        kept = veritas_settings(text)

        assert "p1x" not in kept and facts(kept.encode()) == facts(text.encode())
        assert run_awk("settings.awk", text.encode(), shell, tmp_path, "kind=veritas").decode() == kept
