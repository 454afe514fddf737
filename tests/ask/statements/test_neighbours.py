"""A neighbouring machine, product, sentence or rejected choice is no fault of the system."""

import pytest

from supportable import Advisor, read_files
from supportable.ask.deployments.reading import parse
from supportable.ask.follow_up.next_question import questions_left
from supportable.facts.component_tables import product_named, products

ADVISOR = Advisor()
DAY = {"as_of": "2026-12-30", "known": "2026-12-30"}
FCI = "SQL Server 2022 FCI on Windows Server 2022"
AG = "SQL Server 2022 AG on Windows Server 2022"
DAG = "Exchange SE DAG on Windows Server 2022"
CLUSTER = "Windows Server 2022 failover cluster"


def ask(words):
    return ADVISOR.ask(words, **DAY).answer


def read(words, field):
    return parse(words).deployment.node_views()[0].get(field)


def list_makers():
    """Return the products of each maker that has several, and whose name alone means its cluster software."""
    by_maker = {}
    for product in products():
        usual = product_named(product.maker)
        if usual and "cluster-service" in usual.kinds:
            by_maker.setdefault(product.maker, []).append(product)
    return {maker: made for maker, made in by_maker.items() if len(made) > 1}


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    "words",
    [
        ", 2 nodes and a domain controller",
        ", two nodes plus two DCs",
        ", 2 nodes and an RODC",
        " with a domain controller in each site",
        ", there is a domain controller",
        ", the domain controller is not a cluster node",
        ", no domain controller is a cluster node",
        ", DNS runs on the domain controllers",
        ", the domain controllers run Windows Server 2019",
    ],
)
def test_a_domain_controller_that_is_clearly_another_machine_keeps_the_yes(words):
    assert [system for system in (FCI, AG, DAG, CLUSTER) if ask(system + words).status != "supported"] == []


@pytest.mark.parametrize(
    "words", [" with a domain controller", ", 2 nodes, domain controller", " and an RODC", " with Windows Server 2019 domain controllers"]
)
def test_a_domain_controller_that_may_be_a_node_is_asked_about(words):
    answer = ask(FCI + words)

    assert (answer.status, answer.findings, answer.questions[0].fields) == ("open", (), ("nodes.domain_role",))
    assert ask(f"{FCI}{words}, member server").status == "supported"
    assert ask(f"{FCI}{words}, domain controller").status == "not-supported"


@pytest.mark.parametrize(
    "words",
    [
        "SQL Server 2022 FCI on Windows Server 2022 domain controllers",
        "SQL Server 2022 FCI on two domain controllers",
        "a failover cluster of two domain controllers",
        "can domain controllers be cluster nodes",
        "can an RODC be a cluster node",
        "can a DC also be a DAG member",
        "may a domain controller join a failover cluster",
        "can a domain controller be part of a Windows 2022 cluster",
        "can I add a domain controller to a Windows 2022 cluster",
        "can I cluster domain controllers",
        "Windows Server 2022 domain controller",
        f"{FCI}, domain role: domain controller",
        f"{FCI}, both nodes are RODCs",
        f"{FCI}, one node is a domain controller in each site",
        f"{FCI}, there is a domain controller on node 1",
        f"{FCI}, 2 nodes, both domain controllers",
    ],
)
def test_nodes_that_are_said_to_be_domain_controllers_are(words):
    assert read(words, "nodes.domain_role") in ("domain-controller", "read-only-domain-controller")


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    "form",
    [
        f"{FCI} with MAKER",
        f"Is {AG} with MAKER supported?",
        f"{DAG} on MAKER",
        f"{FCI} with MAKER 8.0",
        "SQL Server 2022 AG on RHEL 9 with MAKER",
        f"{DAG} with MAKER backup agent",
        f"{DAG}, backed up by MAKER",
        "Exchange SE on Windows Server 2022 with MAKER for backups",
    ],
)
def test_a_maker_of_several_products_is_asked_about_and_each_reply_settles_it(form):
    assert {"SIOS", "Veritas"} <= list_makers().keys()
    for maker, made in list_makers().items():
        words = form.replace("MAKER", maker)
        advice = ADVISOR.ask(words, **DAY)
        saved = ADVISOR.check(read_files({"kept.yaml": advice.deployment_file().encode()}), **DAY)

        assert (advice.answer.status, advice.answer.findings, saved.answer.status) == ("open", (), "open")
        for product in made:
            assert product.name in " ".join(advice.render().split())
            assert not parse(f"{words}, {product.name}").deployment.unclear_inputs
            assert read(f"{words}, {product.name}", "cluster.service") == read(form.replace("MAKER", product.name), "cluster.service")


def test_naming_the_cluster_software_leaves_the_makers_product_unchecked():
    words = f"{DAG} with Veritas Enterprise Vault"

    assert (ask(words).status, ask(f"{words}, Windows Failover Clustering").status) == ("open", "supported")
    assert ask(f"{FCI} in Azure with SIOS, SIOS DataKeeper").status == "supported"


@pytest.mark.parametrize("rest", ["", " with NetBackup", ", NetBackup", " with Veritas backup"])
def test_a_maker_is_otherwise_its_cluster_software(rest):
    assert read(f"Exchange on Veritas{rest}", "cluster.service") == "veritas-cluster-server"


@pytest.mark.parametrize(
    ("words", "result"),
    [
        ("validation passed. One node failed yesterday.", "passed"),
        ("validation passed, one node failed yesterday", "passed"),
        ("a backup failed. Validation was successful.", "passed"),
        ("validation is green. The event log has errors.", "passed"),
        ("validation passed, no test failed", "passed"),
        ("validation passed with warnings. A disk failed.", "passed-with-warnings"),
        ("validation failed. The event log has no errors.", "failed"),
        ("we ran validation. It failed.", "failed"),
        ("validation passed last year. Now it fails.", "failed"),
        ("validation passed. The storage test failed.", "failed"),
    ],
)
def test_another_sentence_overturns_a_plain_statement_only_if_it_is_about_it(words, result):
    assert read(f"{CLUSTER}, {words}", "cluster.validation") == result


@pytest.mark.parametrize("verb", ["picked", "chose", "prefer", "went with"])
def test_a_rejected_choice_is_no_fact(verb):
    assert ask(f"{DAG}, we {verb} iSCSI over NFS").status == "supported"
    assert ask(f"{DAG}, we {verb} NFS over iSCSI").status == "not-supported"
    assert read(f"{DAG}, we {verb} Hyper-V over VMware", "nodes.hypervisor") == "hyper-v"


@pytest.mark.parametrize(
    ("words", "status"), [("iSCSI over NFS", "open"), ("we picked Zorblax over NFS", "open"), ("databases over NFS", "not-supported")]
)
def test_an_unclear_over_gives_no_verdict(words, status):
    assert ask(f"{DAG}, {words}").status == status


MIXED = "can we run 2022 and 2025 nodes in one failover cluster"
MIXES = [
    MIXED,
    "SQL 2022 FCI, node1 Win2019, node2 Win2022",
    "SQL Server 2019 and SQL Server 2022 replicas in one AG on Windows Server 2022",
]


def test_mixed_releases_get_the_rule_with_its_time_limit():
    answer = ask(MIXED)

    assert "only during a rolling upgrade" in answer.headline and " ".join(answer.details).count("should end within four weeks") == 1


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    "reply", ["no rolling upgrade", "rolling upgrade: no", "not during a rolling upgrade", "no rolling upgrade is in progress"]
)
def test_no_settles_a_rolling_upgrade(reply):
    for words in MIXES:
        answer = ask(f"{words}, {reply}")
        assert answer.findings and not answer.not_understood, words


@pytest.mark.parametrize("reply", ["rolling upgrade: yes", "a rolling upgrade is in progress"])
def test_yes_settles_a_rolling_upgrade(reply):
    assert ask(f"{MIXED}, {reply}").status == "supported"
    assert [read(f"{words}, {reply}", "cluster.rolling_upgrade") for words in MIXES] == ["operating-system", "operating-system", "workload"]


@pytest.mark.parametrize("words", MIXES)
def test_a_bare_yes_or_no_settles_it_in_a_dialogue(words):
    advice = ADVISOR.ask(words, **DAY)
    question = next(questions_left(advice.answer, advice.judgement, {}))
    failed = {reply: bool(ADVISOR.ask(words, answers=question.read(reply), **DAY).answer.findings) for reply in ("yes", "no")}

    assert failed == {"yes": False, "no": True}
