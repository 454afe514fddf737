"""Redacted facts give the same verdict as the original ones, and contain no identifying names."""

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import strategies
from supportable.case.log.events import chain_event
from supportable.case.packets.packets import same_findings
from supportable.case.packets.pseudonyms import assign_pseudonyms
from supportable.case.packets.redaction import Redaction, fields_to_include, redact_deployment, redact_event, without_secrets
from supportable.facts.conditions import All, Any, Every, Is, Not, Present, Same, Some
from supportable.facts.deployment import Item, Listing, deployment_of, values_of
from supportable.facts.fact import Absent, Known, Source, Unknown
from supportable.policy.engine.compile import compile_pack
from supportable.verdict.judge import judge

TEXTS = {
    "cluster.name": ["Mail", "mail", "exn1", "EXN1", "cluster-1", "other (2)"],
    "nodes.domain": ["contoso.example", "CONTOSO.example", "domain-1", "b.example", "password=x", "password=y"],
    "nodes.hba": ["exn1 card", "EXN1 card", "ann@contoso.example", "bob@contoso.example", "node-1 card", "plain"],
}
NAMES = ["exn1", "EXN2.contoso.example", "node-1", "exn3.b.example", "10.0.0.5"]


def texts(field: str):
    """Return a strategy for facts of a free-text field: names, case variants, secrets, and values that look like pseudonyms."""
    return st.one_of(
        st.sampled_from(TEXTS[field]).map(lambda value: Known(value, (SOURCE,))), st.just(Absent()), st.just(Unknown("not looked at"))
    )


SOURCE = Source("contoso/exn1.contoso.example.log", 3, "node exn1")


@st.composite
def named_deployments(draw):
    """Generate a deployment with free-text facts that contain the names of its machines."""
    deployment = draw(strategies.deployments())
    facts = {**deployment.facts, "cluster.name": draw(texts("cluster.name"))}
    listings = dict(deployment.listings)
    if "nodes" in listings:
        items = []
        for item, name in zip(listings["nodes"].items, draw(st.permutations(NAMES)), strict=False):
            own = {**item.facts, "nodes.domain": draw(texts("nodes.domain")), "nodes.hba": draw(texts("nodes.hba"))}
            items.append(Item(name, own, values_of(own)))
        listings["nodes"] = Listing(tuple(items), listings["nodes"].complete, listings["nodes"].reason)
    return deployment_of("contoso", facts, listings)


@st.composite
def named_packs(draw):
    """Generate a pack whose clauses compare free-text facts with each other and with literals."""
    pack = draw(strategies.packs())
    of_nodes = st.sampled_from(
        [Is("nodes.hba", (value,)) for value in TEXTS["nodes.hba"]]
        + [Is("nodes.domain", (value,)) for value in TEXTS["nodes.domain"]]
        + [Present("nodes.hba"), Same("nodes.hba"), Same("nodes.domain")]
    )
    top = st.sampled_from([Is("cluster.name", (value,)) for value in TEXTS["cluster.name"]] + [Same("nodes.hba"), Same("nodes.domain")])
    inner = of_nodes.map(lambda test: test if isinstance(test, Same) else Some("nodes", test))
    more = st.one_of(top, inner, inner.map(Not), of_nodes.map(lambda test: test if isinstance(test, Same) else Every("nodes", test)))
    clauses = list(pack.clauses)
    for number in range(draw(st.integers(1, 3))):
        made = strategies.clause(100 + number, "requirement", draw(strategies.conditions()), draw(more), "worst")
        clauses.append(made._replace(applies=draw(st.sampled_from([made.applies, Any((draw(more), All((draw(more),))))]))))
    return pack._replace(clauses=tuple(clauses))


def redacted(deployment, pack, recipient="cluster-vendor", keep_names=False):
    rules = [(clause, pack.matrices) for clause in pack.clauses]
    names = () if keep_names else assign_pseudonyms((deployment,), [], recipient, rules)
    redaction = Redaction(names, rules)
    return redact_deployment(deployment, redaction, fields_to_include(rules, ())).deployment, redaction


@pytest.mark.sampled(one_in=5)
@settings(max_examples=60)
@given(named_deployments(), named_packs(), st.booleans())
def test_redacted_facts_give_the_same_verdict(deployment, pack, keep_names):
    """For any pack and deployment, redaction preserves the level, its bounds and the outcome of each clause."""
    after, _ = redacted(deployment, pack, keep_names=keep_names)
    compiled = [compile_pack(pack)]

    assert same_findings(judge(deployment, compiled)[0], judge(after, compiled)[0])


@settings(max_examples=20)
@given(named_deployments(), named_packs())
def test_redaction_preserves_equality_and_inequality(deployment, pack):
    """A replacement is one-to-one for the values of a field and for the names of the items of a list."""
    _, redaction = redacted(deployment, pack)

    for field, values in TEXTS.items():
        assert len({redaction.value(field, value) for value in values}) == len(values)
        assert [redaction.value(field, value) for value in values] == [redaction.value(field, value) for value in values]
    names = [item.name for item in deployment.listing("nodes").items]
    assert len({redaction.item("nodes", name) for name in names}) == len(names)


@settings(max_examples=20)
@given(named_deployments(), named_packs())
def test_only_facts_that_a_clause_reads_remain(deployment, pack):
    """Facts that no clause reads are not in the redacted deployment, and nothing else is missing."""
    after, _ = redacted(deployment, pack)
    included = fields_to_include([(clause, pack.matrices) for clause in pack.clauses], ())

    assert set(after.facts) == set(deployment.facts) & included
    for name, listing in after.listings.items():
        assert [set(item.facts) for item in listing.items] == [set(item.facts) & included for item in deployment.listing(name).items]


def mail(*names: str):
    """A deployment of machines with these names."""
    items = tuple(Item(name, {"nodes.domain": Known("contoso.example")}, {"nodes.domain": "contoso.example"}) for name in names)
    return deployment_of("contoso-mail", {"cluster.name": Known("contoso_mail")}, {"nodes": Listing(items, True, "")})


def redact_text(text: str, *names: str, recipient: str = "cluster-vendor") -> str:
    return Redaction(assign_pseudonyms((mail(*(names or ("EXN1", "EXN2"))),), [text], recipient, ()), ()).text(text)


def test_names_are_replaced_in_free_text_as_whole_words_whatever_their_case():
    """Names are replaced longest first, together with their domain, next to any non-alphanumeric character, and never inside a word."""
    assert redact_text("exn1 and EXN2.contoso.example") == "node-1 and node-2.domain-1"
    assert (
        redact_text(r"CONTOSO\svc on exn1_old, contoso-mail, Contoso_Mail, exn10")
        == r"domain-1\[secret] on node-1_old, deployment-1, cluster-1, exn10"
    )
    assert redact_text("exn1.log, exn1.emea.fabrikam.net.log: 10.0.0.5") == "node-1.log, node-1.domain-1.log: address-1".replace(
        "domain-1", "domain-2"
    )
    assert redact_text("see Fabrikam at exn2.fabrikam.net") == "see domain-2 at node-2.domain-2"


def test_a_pseudonym_never_equals_a_real_name():
    """If a machine's real name looks like a pseudonym, the pseudonym gets another number."""
    assert redact_text("node-1 is not exn1", "exn1", "node-1") == "node-3 is not node-2"


@given(
    st.text(alphabet="ab-_.@ \u00e4\u0130\u00df", max_size=30),
    st.lists(st.text(alphabet="ab-\u0130\u00df", min_size=2, max_size=5), max_size=4),
)
@example("İß", ["İ-", "ß"])
def test_a_name_is_replaced_after_any_text(text, names):
    """Arbitrary text and names raise no error, and a name of two or more letters does not survive as a word."""
    for name in (name for name in names if len(name) > 1 and name.isalpha()):
        assert name not in redact_text(f"{text} ; {name}", *names).rpartition(" ; ")[2]


def test_secrets_and_accounts_are_redacted():
    """Passwords, keys, tokens, email addresses and accounts are removed in the forms in which people type them."""
    for secret in (
        "password: Winter12",
        "the password is Winter12",
        'pwd="Winter12 x"',
        '{"password": "Winter12 x"}',
        "--password Winter12",
        "passphrase Winter12",
        "https://ann:Winter12@host.example/x",
        "Authorization: Bearer Winter12.abc",
        "api_key=Winter12",
        "-----BEGIN RSA PRIVATE KEY-----\nWinter12\n-----END RSA PRIVATE KEY-----",
        "Winter12@contoso.example",
        "Winter12@exn1",
    ):
        assert "Winter12" not in without_secrets(f"before {secret} after")
        assert without_secrets(f"before {secret}").startswith(("before", "[secret]"))


def test_a_value_that_a_clause_names_is_kept():
    """A value from the published policy identifies nobody, and must be preserved so that comparisons with it give the same result."""
    rules = [(strategies.clause(1, "requirement", Is("cluster.name", ("contoso_mail",)), Present("cluster.service"), "worst"), ())]
    redaction = Redaction(assign_pseudonyms((mail("exn1"),), [], "cluster-vendor", rules), rules)

    assert redaction.value("cluster.name", "contoso_mail") == "contoso_mail"
    assert redaction.value("cluster.name", "other") != "contoso_mail"


def test_efforts_with_the_same_redacted_text_stay_separate():
    """Efforts that read the same without names keep their own outcomes."""
    redaction = Redaction(assign_pseudonyms((mail("exn1", "exn2"),), [], "customer", ()), ())
    log = [chain_event((), "c", "2026-01-01T00:00:00Z", "opened", {})]
    for effort in ("restart exn1", "restart EXN1", "restart exn1"):
        log.append(chain_event(log, "c", "2026-01-01T00:00:00Z", "recorded", {"what": "effort", "effort": effort, "outcome": "pending"}))

    assert [redact_event(event, redaction, frozenset()).body.get("effort") for event in log[1:]] == [
        "restart node-1",
        "restart node-1 (2)",
        "restart node-1",
    ]


def test_a_contract_with_the_recipient_keeps_its_name_and_others_do_not():
    """A contract is disclosed only to the vendor that it is with."""
    items = tuple(
        Item(name, {"contracts.party": Known(party)}, {"contracts.party": party})
        for name, party in (("Veritas gold", "cluster-vendor"), ("Fabrikam care", "hardware-vendor"))
    )
    deployment = deployment_of("mail", {}, {"contracts": Listing(items, True, "")})
    redaction = Redaction(assign_pseudonyms((deployment,), [], "cluster-vendor", ()), ())
    included = frozenset({"contracts", "contracts.party"})
    after = redact_deployment(deployment, redaction, included, frozenset({"cluster-vendor"}))

    assert [item.name for item in after.deployment.listing("contracts").items] == ["Veritas gold"]
    assert not after.deployment.listing("contracts").complete
    assert after.left_out == {"contracts": 1, "contracts.party": 1}
    assert redaction.text("Veritas gold, fabrikam care") == "Veritas gold, contract-1"


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("word", ["x", "A", "aB1-", "password", "a.b", '"a', "a@b+", "api key "])
def test_a_long_text_is_redacted_in_linear_time(word):
    """Redacting a megabyte takes linear time; a pattern that retried at every letter of a long word would take an hour."""
    assert without_secrets(word * 250_000 + " , password=hunter2").endswith("[secret]")


def test_windows_accounts_are_logins():
    """Paths, registry keys and Windows' own accounts are not."""
    assert without_secrets(r"as NORTH\j.doe, then north.example\svc_db.") == r"as NORTH\[secret], then north.example\[secret]."
    for text in (r"C:\Program Files\Acme", r"\\files1\share", r"HKLM\Cluster", r"logs\cluster.log", r"NT AUTHORITY\SYSTEM", r"bin\x64\a"):
        assert without_secrets(text) == text
