"""Third-party components: every way of writing one gives the same component and answer, and removing one leaves the others."""

import json

import jsonschema
import pytest
import yaml

from command_runs import json_answer
from supportable.ask.starter_file.writing import write_starter_file
from supportable.ask.system_description import read_description
from supportable.authoring.showing.schemas import deployment_schema
from supportable.errors import DeploymentFileError, PackError, UsageError
from supportable.evidence.exported_values import values_from
from supportable.evidence.plain_values import deployment_from
from supportable.evidence.read import read_files
from supportable.evidence.updating import with_reading
from supportable.facts.component_tables import component_kinds, products
from supportable.facts.fields import FIELDS
from supportable.facts.snapshot import restore_snapshot as restored
from supportable.facts.snapshot import snapshot_of
from supportable.facts.third_party import component_named, components_of, is_called, without_component
from supportable.policy.engine.typecheck import check_pack
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.packs import load_pack
from supportable.policy.parsing.parse_vocabulary import parse_vocabularies
from supportable.policy.question import PolicyQuery

pytestmark = pytest.mark.quick

FCI = """\
workload: {product: SQL Server 2022, edition: standard, topology: FCI}
nodes: [{name: a, os: Windows Server 2022, virtual: no}, {name: b, os: Windows Server 2022, virtual: no}]
"""
WSFC = FCI + "cluster: {service: WSFC}\n"
DAY = PolicyQuery(as_of="2026-12-01")


def read(text):
    return read_files({"d.yaml": text.encode()}).deployment


def names(deployment, issuer="microsoft"):
    return [component.name for component in components_of(deployment, issuer)]


def values(deployment):
    return deployment.values, [node.values for node in deployment.listing("nodes").items]


def test_every_way_of_writing_datakeeper_gives_the_same_facts():
    """The facts are the same whether it is listed, named in a field or topic, in a second file, newer evidence, or restored."""
    ways = [
        WSFC + "third_party: [SIOS DataKeeper]",
        WSFC + "third_party: data keeper",
        WSFC + "third_party: [{name: DataKeeper}]",
        WSFC + "third_party: [{kind: replication software, product: DataKeeper, maker: SIOS}]",
        WSFC + "replication: {mechanism: SIOS DataKeeper}",
        WSFC + "uses: [datakeeper]",
        FCI + "cluster: {service: WSFC with SIOS DataKeeper}",
    ]
    found = [read(text) for text in ways]
    found.append(read_files({"a.yaml": WSFC.encode(), "b.json": b'{"third_party": ["DataKeeper"]}'}).deployment)
    newer = read_files({"b.yaml": b"third_party: {partial: true, items: [DataKeeper]}"})
    found.append(with_reading(read(WSFC), newer))
    found.append(with_reading(newer.deployment, read_files({"a.yaml": WSFC.encode()})))
    found += [restored(json.loads(json.dumps(snapshot_of(found[0])))), deployment_from(values_from(found[0]))]

    assert found[0].values["cluster.service"] == "mscs"
    for deployment in found:
        assert values(deployment) == values(found[0])
        assert [(part.product, part.maker) for part in components_of(deployment, "microsoft")] == [("SIOS DataKeeper", "SIOS")]


def test_removing_a_component_leaves_the_others():
    """This holds for listed, implied and unnamed components, even if two components imply the same fact."""
    listed = "third_party: [DataKeeper, NetBackup, {kind: virus scanner, product: Acme Shield, maker: Acme}, filter driver, VMware]"
    linux = "cluster: Pacemaker\nuses: [drbd, antivirus]\nnodes: [{name: a, os: RHEL 9, hypervisor: AHV, live_migration: yes}]"
    unnamed = "replication: {mechanism: third-party}\nnodes: [{name: a, virtual: yes, kernel_module_support: not-set}]"
    for text, count in ((WSFC.replace(", virtual: no", "") + listed, 6), (linux, 4), (unnamed, 3)):
        deployment = read(text)
        components = components_of(deployment)
        assert len(components) == count
        for component in components:
            assert components_of(without_component(deployment, component)) == tuple(other for other in components if other != component)


def test_a_stated_fact_overrides_one_that_the_list_implies():
    """A listed product does not change a fact that the file states explicitly."""
    deployment = read(WSFC + "replication: {mechanism: none}\nthird_party: [DataKeeper, VMware]")

    assert values(deployment)[0]["replication.mechanism"] == read("replication: {mechanism: none}").values["replication.mechanism"]
    assert [node["nodes.virtual"] for node in values(deployment)[1]] == [False, False]


def test_a_newer_complete_list_drops_facts_that_the_old_one_implied():
    """Implied facts are not kept once their component is gone."""
    after = with_reading(read(WSFC + "third_party: [DataKeeper, Sophos]"), read_files({"b.yaml": b"third_party: none"}))

    assert values(after) == values(read(WSFC))


def test_a_vendor_is_not_a_third_party_to_itself():
    """A vendor's own products, what it ships, and a cloud's hypervisor are left out."""
    cluster = "cluster: Pacemaker\nuses: [drbd]\nnodes: [{name: a, os: %s, hypervisor: KVM}]"

    assert names(read(cluster % "RHEL 9"), "red-hat") == ["DRBD"]
    assert names(read(cluster % "SLES 15"), "suse") == []
    assert [part.maker for part in components_of(read(cluster % "RHEL 9"), "microsoft")] == ["Red Hat", "LINBIT", ""]
    assert names(read("nodes: [{name: a, cloud: aws, hypervisor: KVM}]")) == []


def test_every_cluster_service_and_hypervisor_is_a_product_and_every_product_is_found_by_its_name():
    """Only the value `other` has no product, and each product can be listed by its name."""
    facts = {pair for product in products() for pair in product.fact.items()}
    fields = ("cluster.service", "nodes.hypervisor")

    assert [value for field in fields for value in FIELDS[field].values if (field, value) not in facts] == ["other", "other"]
    for product in (product for product in products() if product.name and product.when is None):
        component = component_named(product.name.upper())
        assert component.product == product.name
        assert all(is_called(component, text) for text in (product.id, component.noun, *product.aliases, *product.kinds))
        assert names(read(f"nodes: [a]\nthird_party: [{product.name}]"), "") == [product.name]
    assert not is_called(component_named("DataKeeper"), "LifeKeeper")


def test_errors_have_a_hint():
    """Each mistake in the listing is one problem with a hint."""
    kinds = ", ".join(kind.id for kind in component_kinds())
    mistakes = {
        "[{kind: toaster}]": ("not a kind", kinds),
        "[{maker: Acme}]": ("needs a product or a kind", kinds),
        "[DRBD, drbd]": ("appears twice", "first"),
        "[{prodct: DRBD}]": ("unknown field", "`product`"),
        "[[DRBD]]": ("a name or a group of fields", "write"),
        "[{product: [a, b]}]": ("takes a single value", "one item"),
    }
    for written, (message, hint) in mistakes.items():
        with pytest.raises(DeploymentFileError) as raised:
            read(f"third_party: {written}")
        assert [(message in problem.message, hint in problem.hint) for problem in raised.value.problems] == [(True, True)], written


def test_the_schema_accepts_the_short_forms():
    """The JSON schema of deployment files accepts names and mappings as items."""
    written = yaml.safe_load("third_party: [DRBD, {name: DRBD}, {kind: antivirus, product: Acme Shield, maker: Acme}]")

    assert list(jsonschema.Draft202012Validator(deployment_schema()).iter_errors(written)) == []


def test_a_product_needs_a_kind_that_exists():
    """A pack may add a kind, and a product of an unknown kind is an error."""

    def parse(text):
        return parse_vocabularies([[("acme/pack.yaml", b"pack: acme\nissuer: acme\n"), ("acme/vocabulary.yaml", text.encode())]])

    product = "third_party_products: [{id: watch, name: Watch, kinds: monitor}]\n"

    assert parse(product + "component_kinds: [{id: monitor, noun: monitor}]")
    with pytest.raises(PackError, match="monitor"):
        parse(product)


def test_a_clause_names_kinds_and_placeholders_that_exist():
    """An unknown kind in `component` and an unknown placeholder in `brief` are problems of the pack."""
    pack = load_pack(SHIPPED / "microsoft-windows-clusters")
    clause = next(clause for clause in pack.clauses if clause.brief)
    wrong = clause._replace(components=("antivirs",), brief="Ask {vendor} about {component}.")
    problems = check_pack(pack._replace(clauses=tuple(wrong if other is clause else other for other in pack.clauses)), clause.place)

    assert [problem.hint for problem in problems] == ["did you mean `antivirus`?", "use {component} and {maker}"]


def test_components_in_a_question_are_saved_to_the_start_file():
    """The file has the same components and facts as the question; a question about no system or several is refused."""
    cases = {
        "SQL Server 2022 FCI with SIOS DataKeeper and CrowdStrike": ["SIOS DataKeeper", "CrowdStrike"],
        "Exchange SE DAG with a virus scanner": ["the antivirus software"],
        "Exchange SE DAG with McAfee, Trend Micro and a Veeam agent": [
            "McAfee security software",
            "Trend Micro security software",
            "Veeam Agent",
        ],
        "Exchange 2007 on MSCS with Double-Take, without Sophos": ["Double-Take"],
        "RHEL 9.6 pacemaker cluster with DRBD, 2 physical nodes": ["Pacemaker", "DRBD"],
        "We run Exchange 2007 on Veritas, and it does not fail on MSCS": ["Veritas Cluster Server"],
    }
    for words, expected in cases.items():
        deployment = read_description(words, DAY).deployment
        reloaded = read(write_starter_file(deployment, [], "d.yaml"))
        assert names(deployment) == names(reloaded) == expected
        assert values(reloaded)[0] == values(deployment)[0]
        assert [part.typed for part in deployment.parsed_phrases if not part.values] == []
    for words in ("good morning", "SQL Server 2019 or SQL Server 2022 on Windows Server 2022"):
        with pytest.raises(UsageError):
            read_description(words, DAY)


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize("item", ["kernel module", "{kind: kernel module, product: Acme FS}"])
def test_a_listed_kernel_module_is_not_assumed_away(tmp_path, item):
    """SUSE supports such a module only with its flag, so the answer asks for that."""
    (tmp_path / "d.yaml").write_text(f"cluster: Pacemaker\nos: SLES 15 SP7\nnodes: [a, b]\nthird_party: [{item}]\n")
    answer = json_answer("check", tmp_path / "d.yaml", "--as-of", "2026-12-18")

    assert (answer["status"], answer["questions"][0]["fields"]) == ("open", ["nodes.kernel_module_support"])


def test_a_short_name_with_swapped_letters_gets_its_suggestion(command, tmp_path):
    """Otherwise the hint would advise listing the typo as a product of its own."""
    (tmp_path / "d.yaml").write_text("cluster: Pacemaker\nthird_party: [DRDB]\n")

    assert "DRDB (DRBD?)" in command("check", tmp_path / "d.yaml", "--format", "json").stdout
