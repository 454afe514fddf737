"""Advice names only what was meant, decides what a text covers, and offers the vendor's smaller steps. The results are model-labelled."""

import json
from pathlib import Path

import pytest

from supportable import Advisor
from supportable.ask.demands.named_products import find_components, list_system_names
from supportable.ask.demands.whole_text import read_whole_demand
from supportable.case.advice.advice_forms import LINES_MAX, render_advice, reply_title
from supportable.case.mail.mail import read_mail
from supportable.case.mail.mail_facts import read_mail_facts

DAY = "2026-12-28"
MAILS = Path(__file__).parent / "mails"
PAGE = Path(__file__).parents[3] / "docs" / "cases/duties.md"
FCI = "SQL Server 2022 FCI on Windows Server 2022"


@pytest.fixture(scope="module")
def advise():
    advisor = Advisor()
    return lambda system, demand, **about: advisor.advise(system, demand, as_of=DAY, known=DAY, **about)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("system", "demand", "candidates"),
    [
        ("SAP HANA 2.0 SPS08 on SLES for SAP 15 SP6 Pacemaker cluster with CrowdStrike", "remove", {"CrowdStrike", "sap", "suse"}),
        (f"{FCI} on VMware vSphere 8 with ThreatLocker", "remove", {"ThreatLocker", "VMware vSphere"}),
        ("IBM MQ 9.4 on RHEL 9.6 on VMware vSphere 8", "refer", {"red-hat"}),
    ],
)
def test_several_candidates_give_choices_and_no_reply(advise, system, demand, candidates):
    """Each is shown with its flag."""
    advice = advise(system, demand)

    assert (advice.allowed, advice.reply, advice.component) == ("unknown", "", None)
    assert candidates <= {choice.value for choice in advice.choices}
    assert all(choice.flags in render_advice(advice, 80) for choice in advice.choices)


def test_the_first_word_selects_a_listed_product(advise):
    """No pack knows it."""
    system = {"application": "Exchange SE", "os": "Windows Server 2022", "type": "DAG", "third_party": ["Acme Mail Rules", "Commvault"]}

    assert "remove Acme Mail Rules" in advise(system, "remove", component="acme").reply


@pytest.mark.system("a long scenario of cases")
def test_a_mail_gives_a_reply_only_about_what_it_demands(typed):
    """A footer or a product that was ruled out is never chosen; a driver names its product, and a forwarded mail its sender."""

    def advice(name: str, demand: str) -> dict:
        return json.loads(typed(f"case advise --mail {MAILS / name}.eml --demand {demand} --as-of {DAY} --format json").stdout)["advice"]

    footer = advice("scanner-footer", "remove")
    assert not footer["reply"] and "backup-agent" in [choice["value"] for choice in footer["choices"]]
    assert "referred us to Commvault." in advice("thread", "refer")["reply"]
    assert "remove CrowdStrike." in advice("driver-name", "remove")["reply"]
    forwarded = advice("forward-attached", "refer")
    assert forwarded["reply"].startswith("Dear SUSE") and "ended" not in forwarded["system"]


def test_the_products_of_an_unclear_mail_are_offered_as_choices(typed, tmp_path):
    """Also where the description of the system has none of them."""
    (tmp_path / "mail.eml").write_text("From: support@microsoft.com\n\nWe suspect Sophos. Please remove it.\n\n> Please remove Zerto.")
    shown = typed(f"case advise '{FCI}' --mail mail.eml --demand remove --as-of {DAY}").stdout

    assert "No reply was written" in shown and "--component 'Sophos Antivirus'" in shown and "--component Zerto" in shown


def test_a_mail_that_is_forwarded_inline_counts_as_its_original():
    """The sender and the date are the original's."""
    original = b"From: support@suse.com\nSent: Friday, 18 December 2026 16:02\n\nPlease remove Sophos."
    facts = read_mail_facts(read_mail(b"From: desk@example.org\nSubject: FW: crash\n\nIs it Veeam?\n\n" + original, "mail"))

    assert (facts.issuer, facts.sent[:10], facts.system) == ("suse", "2026-12-18", "Sophos")


def test_names_are_found_in_text_without_spaces():
    """As in Japanese."""
    assert list_system_names("お使いのWindows Server 2022からCrowdStrikeを削除") == "Windows Server 2022, CrowdStrike"


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("system", "demand", "allowed", "rule"),
    [
        ("Hyper-V failover cluster on Windows Server 2022 with Commvault", "refer", "depends", "kb841696"),
        ("SQL Server 2022 on Windows Server 2022 with Veritas Cluster Server", "refer", "yes", "kb327518"),
        ("VMware ESXi 8.0.3 with Dell RecoverPoint", "refer", "depends", "third-party-policy"),
        (f"{FCI} with CrowdStrike", "reproduce", "yes", "kb920925"),
        ("RHEL 9.6 Pacemaker cluster on Proxmox VE 9", "refuse", "depends", "article-1409973"),
        ("RHEL 8.10 with KernelCare", "reproduce", "yes", "rhel-8-kernel-guide"),
        ("Exchange Server with a third-party Cluster service", "remove-before-help", "no", "kb810986"),
        ("Exchange SE with Neverfail cluster software", "remove-before-help", "no", "kb810986"),
    ],
)
def test_a_text_decides_what_it_plainly_covers(advise, system, demand, allowed, rule):
    """A kind of product is enough."""
    advice = advise(system, demand)

    assert advice.allowed == allowed and advice.rules[0].rule.startswith(rule)


@pytest.mark.parametrize("name", ["Trend Micro", "Tanium", "NetLib Encryptionizer", "IBM Guardium"])
def test_the_reply_has_the_name_that_the_user_gave(advise, name):
    """And nothing calls that name unrecognised."""
    advice = advise(f"{FCI} with {name}", "remove")

    assert f"remove {name}." in advice.reply and "recognised" not in render_advice(advice, 80, full=True)


def test_the_end_of_support_comes_first(advise):
    """The reply then claims no right to help."""
    advice = advise("Exchange 2019 on Windows Server 2019 with Veritas Cluster Server", "remove-before-help")

    assert "ended on 14 October 2025" in render_advice(advice, 80).splitlines()[0] and "continue troubleshooting" not in advice.reply


@pytest.mark.system("a long scenario of cases")
def test_the_documented_table_is_what_the_advice_gives(advise):
    """For both demands. The advice stays short, and its reply offers the mildest step with its source."""
    section = PAGE.read_text().partition("## What is known")[2].partition("\n## ")[0]
    header, _, *rows = [line.strip("| ").split(" | ") for line in section.splitlines() if line.startswith("|")]
    wrong = []
    for system, vendor, *cells in rows:
        for kind, cell in zip(header[2:], cells, strict=True):
            for demand in ("remove", "reproduce"):
                advice = advise(f"{system} with {kind}", demand, issuer=vendor)
                found = f"{advice.allowed}{', steps' if advice.alternatives else ''}"
                wrong += [(system, kind, demand, found)] if found != cell else []

                assert render_advice(advice, 80).splitlines().index(f"{reply_title(advice)}:") <= LINES_MAX
                assert all(step.address in advice.reply for step in advice.alternatives[:1])
    assert rows and not wrong, str(wrong)


def test_a_missing_trial_is_named_and_takes_a_description(typed):
    """The record of one reproduction does not show that removal may be suggested."""
    typed("case open 'Exchange SE on Windows Server 2022 with SIOS LifeKeeper' --name c --issue Hangs --related yes")
    typed("case record c reproduction not-appeared")
    hint = typed("case act c microsoft suggest-removal").stdout
    tried = typed("case trial c 'Exchange SE DAG on Windows Server 2022' --role reference --outcome not-appeared")

    assert "case trial" in " ".join(hint.split()) and tried.returncode == 0, hint + tried.stderr


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize(
    ("text", "demand", "said"),
    [
        ("The dump shows the Falcon sensor. Please reproduce the issue without it.", "reproduce", "without Falcon sensor."),
        ("Please uninstall the Falcon sensor.", "remove", "remove Falcon sensor."),
        ("The crash is in the Zerto driver. Please contact the vendor.", "refer", "referred us to Zerto."),
        ("The nodes run Zerto. Please remove the replication software.", "remove", "remove Zerto."),
        ("There is no need to uninstall Sophos. Please contact Veeam.", "refer", "referred us to Veeam"),
        ("Please disable Sophos.", "remove", "asked us to disable Sophos."),
        ("There is no need to uninstall Sophos. Please contact the storage vendor.", "refer", ""),
        ("We ruled out Sophos. Please contact the vendor.", "refer", ""),
        ("The nodes run Sophos and ThreatLocker. Please remove the driver.", "remove", ""),
        ("Thank you for removing Sophos. Now please remove ThreatLocker.", "remove", ""),
    ],
)
def test_a_reply_repeats_only_what_the_mail_says(typed, tmp_path, text, demand, said):
    """One candidate needs no choice, unless the demand may be about something else."""
    (tmp_path / "mail.eml").write_text(f"From: support@microsoft.com\nSubject: Windows Server 2022 failover cluster\n\n{text}")
    advice = json.loads(typed(f"case advise --mail mail.eml --demand {demand} --as-of {DAY} --format json").stdout)["advice"]

    assert said in advice["reply"] and bool(advice["choices"]) == (not said)


@pytest.mark.parametrize(
    ("system", "issuer", "product", "step"),
    [
        (FCI, "microsoft", "CrowdStrike", "Additional User Mode Data"),
        ("SAP HANA 2.0 on SLES for SAP 15 SP6", "sap", "Defender for Endpoint", "passive mode"),
        ("S/4HANA on RHEL 9.6", "sap", "Defender for Endpoint", "exclusions that Microsoft lists"),
    ],
)
def test_a_step_for_one_product_is_offered_for_no_other(advise, system, issuer, product, step):
    """Not even where both are installed."""
    own, other = (advise(f"{system} with {product} and Sophos", "remove", issuer=issuer, component=name) for name in (product, "Sophos"))

    assert step in own.reply and other.reply and step not in other.reply


def test_a_slash_in_a_name_makes_no_path(typed):
    """SAP may have made the demand, although none of its requirements concerns this system."""
    shown = typed(f"case advise 'S/4HANA on RHEL 9.6 with Sophos' --demand remove --as-of {DAY}").stdout

    assert "--issuer sap" in shown and "--issuer red-hat" in shown


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(
    ("question", "first"),
    [
        ("Will PSS help with Exchange on a third-party cluster service?", "Yes, within the limits of this rule: Microsoft tries"),
        ("Does PSS require us to remove the third-party Cluster service before helping with Exchange?", "No: Microsoft says"),
        ("Will PSS refer us to the vendor if Exchange runs on a third-party Cluster service?", "It depends"),
        ("Can Product Support Services refuse to help with Exchange on a third-party Cluster service?", "No, within the limits"),
        ("Does PSS support Exchange SE on MSCS?", "Yes. Supported by Microsoft"),
        ("Is PSS the primary liaison with the vendor if Exchange runs on a third-party Cluster service?", "No: Microsoft should not"),
    ],
)
def test_a_question_in_the_words_of_the_article_gets_its_answer(typed, question, first):
    """PSS is Microsoft's support."""
    assert typed(f"ask '{question}' --as-of {DAY}").stdout.splitlines()[1].startswith(first)


def test_the_list_of_rules_names_the_party_that_has_a_duty(typed):
    """Engaging the other vendor is not Microsoft's duty."""
    shown = typed("explain KB810986").stdout

    assert "The customer must engage the other vendor." in shown and "Microsoft: must" not in shown


def test_the_command_maps_every_sentence_of_the_article(typed, kb810986):
    """As the article's page says."""
    covered = typed(f"policy coverage --source {kb810986}")

    assert covered.returncode == 0 and "100 % of 41 sentences" in covered.stdout


def test_the_table_of_the_article_can_be_applied_after_the_end_of_support(typed, tmp_path):
    """Only the life cycle rules a listed combination out."""
    nodes = "nodes: [{name: a, os: Windows Server 2003 Enterprise}, {name: b, os: Windows Server 2003 Enterprise}]"
    (tmp_path / "mail.yaml").write_text(f"workload: Exchange 2003 Enterprise\ncluster: MSCS\n{nodes}\n")

    assert "Not supported" in typed(f"check mail.yaml --as-of {DAY}").stdout
    assert ", 0 failed" in typed(f"check mail.yaml --as-of {DAY} --document KB810986 --full").stdout


@pytest.mark.parametrize(
    ("name", "product"),
    [
        ("Sentinel Agent", "SentinelOne"),
        ("the Microsoft Sentinel agent", "Microsoft Sentinel agent"),
        ("Microsoft Defender", "Microsoft Defender Antivirus"),
    ],
)
def test_a_security_agent_is_known_and_keeps_the_verdict(name, product):
    """Microsoft's name in that of a product asks for no support procedure."""
    assert [component.product for component in find_components(name)] == [product]
    assert Advisor().ask(f"Exchange SE DAG on Windows Server 2022 with {name}", as_of=DAY).answer.headline.startswith("Supported")


def test_taking_a_product_off_is_a_removal():
    """Support need not use a word of telling."""
    assert read_whole_demand("Microsoft won't look at the case until we take LifeKeeper off") == "remove-before-help"
