"""`case advise`, and the same advice from the library and from `ask`."""

import json
import re
import shlex
from pathlib import Path

import pytest
import yaml

from supportable import Advisor
from supportable.ask.demands.kinds import Demand, guess_demand
from supportable.ask.demands.questions import asks_if_support_may
from supportable.case.advice.advice_forms import render_advice

DAY = "2026-12-26"
SITUATIONS = yaml.safe_load((Path(__file__).parent / "situations.yaml").read_text())
LIFEKEEPER = "Exchange SE on Windows Server 2022 with SIOS LifeKeeper"
FIRST_WORDS = {"yes": "Yes", "no": "No", "depends": "It depends", "unknown": "Unknown"}


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


def test_each_situation_gets_the_right_advice_and_a_fair_reply(advisor, part):
    """A reply cites nothing but a deciding rule in the vendor's own words, and cooperates where the demand is allowed or unknown."""
    for situation in part.of(SITUATIONS, one_in=5):
        about = {key: situation.get(key, "") for key in ("component", "kind")}
        day = situation.get("as_of", DAY)
        advice = advisor.advise(situation["system"], situation["demand"], as_of=day, known=DAY, **about)
        shown = render_advice(advice, 80)

        assert advice.allowed in situation["is"], situation
        assert shown.startswith(FIRST_WORDS[advice.allowed]) and situation.get("cites", "") in shown, situation
        assert len(advice.reply.split()) < 200 and "endoflife" not in shown, situation
        if advice.allowed in ("yes", "unknown") or advice.rules[0].note:
            before_offer = advice.reply.partition("Would a smaller, documented step")[0]
            assert not re.search("policy|document|withdraw|http", before_offer) and advice.reply.count("?") >= 2, situation
        else:
            assert advice.rules[0].address in advice.reply and not any(rule.note for rule in advice.rules), situation
            # Our reading only adds a case in which support may.
            assert not any(rule.our_reading for rule in (advice.rules[:1] if advice.allowed == "depends" else advice.rules)), situation
            assert all(quoted == advice.rules[0].quotation for quoted in re.findall("“… (.*?) …”", advice.reply)), situation


def test_advice_stores_nothing_and_has_its_json_keys(typed, tmp_path):
    """The demand is a kind or the name of an action, in any spelling."""
    found = json.loads(typed(f"case advise '{LIFEKEEPER}' --demand 'Remove before help' --format json").stdout)["advice"]
    by_act = json.loads(typed(f"case advise '{LIFEKEEPER}' --demand require-removal-for-help --format json").stdout)["advice"]

    assert (found["allowed"], [rule["rule"] for rule in found["rules"]]) == ("no", ["kb810986.removal-is-no-precondition"])
    assert "is not a precondition" in found["reply"] and found == by_act
    assert list(tmp_path.iterdir()) == []


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("arguments", "problems"),
    [
        (f"'{LIFEKEEPER}' --demand remove", ["not shown to be allowed"]),
        (f"'{LIFEKEEPER} and Sophos' --demand remove --component Sophos", []),
        (f"'{LIFEKEEPER}' --demand update", []),
    ],
)
def test_one_flag_opens_the_case_that_the_advice_describes(typed, arguments, problems):
    """The case has the same component and action, and a letter to support is due in it."""
    opened = json.loads(typed(f"case advise {arguments} --open --name c --format json").stdout)
    conduct = json.loads(typed("case conduct c --format json").stdout)

    assert opened["case"]["component"] == opened["advice"]["component"]
    assert opened["case"]["state"]["done"] == [{"party": "support-provider", "act": opened["advice"]["act"]}]
    assert [held["kind"] for held in conduct["objections"]] == problems
    assert "Dear Microsoft Support" in typed("case letter c").stdout


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("'Exchange SE with Frobnicator' --demand remove", "not recognised: Frobnicator"),
        (f"'{LIFEKEEPER}' --demand remvoe", "did you mean `remove`?"),
        (f"'{LIFEKEEPER}' --open", "add `--demand KIND`"),
        ("--demand remove", "no system given"),
        (f"'{LIFEKEEPER}' --demand remove --name c", "add `--open`"),
    ],
)
def test_wrong_input_is_refused_with_what_to_do(typed, arguments, message):
    """A demand about a product that nobody named is never given to the cluster service."""
    result = typed(f"case advise {arguments}")

    assert result.returncode == 2 and message in result.stderr


def test_long_names_leave_the_reply_short(advisor):
    """Names are shortened until the reply fits."""
    name = " ".join(["Acme"] * 60)
    for demand in Demand:
        advice = advisor.advise("Exchange SE", demand, component=name, kind="cluster-service", maker=name, ticket=name, as_of=DAY)

        assert len(advice.reply.split()) < 200


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(
    ("question", "first"),
    [
        ("Microsoft says we must uninstall CrowdStrike from our Exchange SE servers before they continue. Can they do that?", "Unknown"),
        ("Do I have to remove Veritas Cluster Server before Microsoft will help with Exchange?", "No"),
        ("Microsoft says we must remove Veritas before they help with Exchange. Can they?", "No"),
        ("VMware support told us to disable Veeam on our vSphere 8 cluster. Is that normal?", "Yes"),
        ("Can Microsoft make us reproduce a crash of SQL Server 2022 on Windows Server 2022 without VMware?", "Yes"),
        ("Can Red Hat refuse to help with our RHEL 9 cluster without fencing?", "Yes"),
    ],
)
def test_ask_begins_with_the_advice_and_names_the_command_that_gives_the_same(typed, advisor, monkeypatch, question, first):
    """The advice before the letter takes at most 25 lines of 80 columns, and the library gives the same headline."""
    monkeypatch.setenv("COLUMNS", "80")
    advice, _, letter = typed(f"ask {shlex.quote(question)} --as-of {DAY}").stdout.partition("A reply that you can send")
    lines = advice.splitlines()
    answer = advisor.ask(question, as_of=DAY).answer
    command = re.search("`supportable (.*)`", answer.notes[-1])[1]

    assert lines[1].startswith(first) and answer.headline.startswith(lines[1]) and len(lines) <= 25 and "Dear" in letter
    assert json.loads(typed(f"{command} --as-of {DAY} --format json").stdout)["advice"]["headline"] == answer.headline


def test_a_question_that_yes_would_answer_the_other_way_gets_no_advice():
    """A "no" to the demand must never read as the answer to "Will they help?", and a question about a system keeps its verdict."""
    questions = (
        "Will Microsoft help if we do not remove Veritas?",
        "Can Microsoft help before we remove Veritas?",
        "Microsoft told us to remove Veritas. Can we refuse?",
        "Microsoft told us to remove Veritas. Is Veritas allowed?",
        "Do we have to upgrade SQL Server 2016 to be supported by Microsoft?",
        "Can I remove a node from the DAG before the upgrade?",
        "Two servers with different updates. Can they form a DAG?",
    )

    assert [question for question in questions if asks_if_support_may(question)] == []


def test_words_suggest_the_kind_of_demand():
    """The most specific kind wins, and ordinary requests suggest none."""
    texts = {
        "Kindly uninstall the agent on one node.": Demand.REMOVE,
        "We cannot proceed while it is installed. Please remove it.": Demand.REMOVE_BEFORE_HELP,
        "Please remove the module and reproduce the panic.": Demand.REPRODUCE,
        "Please contact Veeam about this.": Demand.REFER,
        "Please open a case with the vendor.": Demand.REFER,
        "We are unable to assist with this configuration.": Demand.REFUSE,
        "We cannot continue until you update to the latest build.": Demand.UPDATE,
        "Please send the Veeam logs.": None,
    }

    assert {text: guess_demand(text) for text in texts} == texts


def test_hints_serve_the_customer(typed):
    """They name the vendor's own product, the entry for what support said, both choices after it, and the vendors as parties."""
    opened = typed("case open '2 node RHEL 9.4 Pacemaker cluster with CrowdStrike Falcon' --name c --issue 'Kernel panic'").stdout
    typed("case record c related yes")
    asked = typed("case act c redhat request-removal").stdout

    assert "a product of Red Hat (Pacemaker, RHEL 9)" in " ".join(opened.split()) and "supportable case act c red-hat remove\n" in opened
    assert "customer remove-component" in asked and "customer decline-removal" in asked
    assert "Red Hat, CrowdStrike" in typed("case act c somebody request-removal").stderr


@pytest.mark.system("a long scenario of cases")
def test_a_new_case_suggests_nothing_that_has_no_reason(typed):
    """No demand is drafted without a suspicion, no duty of running the system is listed, and unrecognised words are asked about."""
    typed("case open 'Exchange SE DAG on Windows Server 2022 on vSphere 8' --name guest --issue Failovers --related yes")
    typed("case open 'SQL Server 2019 FCI on Windows Server 2019 with Acme Multipather' --name unknown --issue Hangs")

    assert typed("case letter guest").returncode == 10
    assert "mount points" not in typed("case next guest --all").stdout
    assert 'supportable case component unknown "Acme Multipather" --kind KIND' in typed("case next unknown").stdout


def test_rehearse_takes_a_description(typed):
    """As `case open` does."""
    assert "kb810986" in typed(f"case rehearse '{LIFEKEEPER}'").stdout


def test_advice_for_an_earlier_year_names_no_maker_of_today(advisor):
    """Broadcom did not make vSphere in 2017."""
    system = "Oracle 12c RAC on Oracle Linux 7 on VMware vSphere 6"
    then, now = (advisor.advise(system, "refer", as_of=day, known=DAY) for day in ("2017-06-01", DAY))

    assert "Broadcom" not in then.headline + then.reply and "the vendor of VMware vSphere" in then.reply
    assert "Broadcom" in now.reply


def test_a_promise_of_help_gets_no_exception_that_its_rule_lacks(advisor):
    """Only KB 810986 ends its help once the component is believed to be the cause."""
    on_vsphere = advisor.advise("SQL Server 2022 FCI on Windows Server 2022 on VMware vSphere 8", "refuse", as_of=DAY)

    assert "believed" not in on_vsphere.headline and "support agreement" in on_vsphere.reply
    assert "believed to be its cause" in advisor.advise(LIFEKEEPER, "refuse", as_of=DAY).headline
