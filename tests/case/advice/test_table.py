"""Without a chosen or completely read demand there is the table of rulings, and neither a reply nor a recorded demand."""

import json
import re

import pytest

from supportable import Advisor, read_files
from supportable.words_and_files import with_words

DAY = "2026-12-28"
SYSTEM = "Exchange SE with SIOS LifeKeeper"
ADVISE = f"case advise --as-of {DAY}"
GROUNDS = "Microsoft says the hotfixes did not help and the traces point to SIOS, so they ask us to remove it."


def test_the_table_fits_one_screen_and_keeps_the_modal_verbs(typed, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    shown = typed(f"{ADVISE} '{SYSTEM}'")
    text = " ".join(shown.stdout.split())

    assert shown.returncode == 0 and len(shown.stdout.splitlines()) < 24
    for words in ("refuse No: it will try to help", "remove It may have to request", "refer It may send you", "reasonable assistance"):
        assert words in text


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    "said",
    [
        GROUNDS,
        "Microsoft said we don't need to uninstall LifeKeeper",
        "Microsoft says LifeKeeper is disabled",
        "Microsoft insists that we disabled LifeKeeper",
        "Microsoft reproduced the issue on MSCS and referred us to SIOS.",
        "Microsoft wants us to show the fault on a DAG",
        "Microsoft told us to remove the agent",
        "Microsoft told us to remove LifeKeeper. They later took that back",
        "Microsoft told us to update LifeKeeper",
        "Microsoft refuses to work with SIOS",
        "SIOS told us to remove it",
    ],
)
def test_a_half_read_sentence_gets_the_table_of_its_system(typed, said):
    shown = typed(f'{ADVISE} "{SYSTEM}. {said}"')

    assert shown.returncode == 0 and shown.stdout.startswith(typed(f"{ADVISE} '{SYSTEM}'").stdout.partition("For a reply")[0])
    assert "Dear" not in shown.stdout and "Find support's demand below." in shown.stderr


@pytest.mark.parametrize(("options", "code_of_json"), [("", 0), ("--demand 'they want it gone'", 2)])
def test_without_a_demand_a_program_gets_the_rows(typed, options, code_of_json):
    """A description alone asks for the table. Free words after `--demand` asked for advice, and `--open` needs it."""
    text, data, opened = (typed(f"{ADVISE} '{SYSTEM}' {options} {more}") for more in ("", "--format json", "--open"))
    document = json.loads(data.stdout)

    assert (text.returncode, data.returncode, opened.returncode) == (0, code_of_json, 2) and "\nremove-before-help" in opened.stdout
    assert document["advice"] is None and list(document["rulings"][0]) == ["demand", "act", "allowed", "text", "rules", "moot"]


def test_a_guess_is_marked_and_its_case_asks_which_demand_it_was(typed):
    document = json.loads(typed(f"{ADVISE} '{SYSTEM}. {GROUNDS}' --open --name c --format json").stdout)

    assert (document["advice"]["guessed"], document["advice"]["reply"], document["case"]["state"]["done"]) == (True, "", [])
    assert "hotfixes" in typed("case show c").stdout and "Dear" not in typed("case letter c").stdout
    chosen = re.search("supportable (case act .* remove)\n", typed("case next c").stdout)[1]
    assert "is there a ground" in typed(chosen).stdout and typed("case verify c").returncode == 0


def test_the_offered_options_lead_to_the_reply_on_the_named_product(typed):
    command = f"{ADVISE} '{SYSTEM} and CrowdStrike. Microsoft would like CrowdStrike gone'"
    options = " ".join(typed(command).stdout.split("`")[-2].split())

    assert "You asked us to remove CrowdStrike." in typed(f"{command} {options}").stdout
    assert "which product" in typed(f"{ADVISE} '{SYSTEM} and CrowdStrike'").stdout


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Exchange SE DAG with Sophos. Microsoft told us to remove Sophos", "You asked us to remove Sophos"),
        ("Exchange SE with Veritas Cluster Server. They told us to remove VCS", "You asked us to remove Veritas"),
        ("Exchange SE DAG with Sophos. They told us to contact Microsoft", "What Microsoft support may do about Sophos"),
        ("Exchange SE with VCS. Veritas says that it is not their fault", "What Microsoft support may do about Veritas"),
        ("Microsoft says that a DAG is better than our VCS for Exchange SE", "What Microsoft support may do about Veritas"),
    ],
)
def test_the_vendors_own_cluster_is_told_from_the_third_partys(typed, text, shown):
    assert shown in typed(f"{ADVISE} '{text}'").stdout


def test_a_third_partys_remark_does_not_change_who_gets_the_reply(typed):
    assert "Dear Microsoft" in typed(f"{ADVISE} '{SYSTEM}. SIOS says that all is well.' --demand refer").stdout


def test_without_any_rule_the_short_answer_follows(typed):
    shown = typed(f"{ADVISE} 'Oracle Database 19c on VMware vSphere 8'").stdout

    assert shown.startswith("No rule is known") and "replaced its text" in shown and "Oracle supports" in shown


def test_a_system_without_a_vendor_is_asked_for_its_release(typed, tmp_path):
    (tmp_path / "x.yaml").write_text("deployment: x\nos: CentOS 4/5/6\nnodes: 2\n")
    refused = typed(f"{ADVISE} x.yaml --demand refuse")

    assert refused.returncode == 2 and "one release" in " ".join(refused.stderr.split()) and "aws" not in refused.stderr


def test_a_half_read_question_gets_no_ruling_alone_or_beside_files():
    said = "Microsoft said we don't need to uninstall LifeKeeper. Can they do that?"
    answer = Advisor().ask(f"{SYSTEM}. {said}", as_of=DAY).answer
    beside = with_words(read_files({"x.yaml": b"workload: Exchange SE\ncluster: LifeKeeper\n"}), said, today=DAY)

    assert (answer.demand.demand, answer.demand.reply) == ("", "") and answer.headline.startswith("What Microsoft support may do")
    assert beside.demand is None and beside.has_unclear_demand


def test_reasonable_assistance_is_promised_with_and_without_a_case(typed):
    document = json.loads(typed(f"{ADVISE} '{SYSTEM}' --demand refuse-to-assist-with-vendor --open --name c --format json").stdout)

    assert document["advice"]["allowed"] == "no" and "reasonable assistance" in document["advice"]["reply"]
    assert "against the policy" in typed("case conduct c").stdout


@pytest.mark.parametrize(
    ("action", "headline"),
    [
        ("act-as-primary-liaison", "Yes, but do not count on it: Microsoft should not be considered the primary liaison"),
        ("assist-customer-with-vendor", "Microsoft will try to assist the customer"),
    ],
)
def test_an_action_that_burdens_nobody_gets_its_answer_and_no_protest(typed, action, headline):
    shown = " ".join(typed(f"{ADVISE} '{SYSTEM}' --demand {action}").stdout.split())

    assert headline in shown and "reply" not in shown and "Dear" not in shown


def test_letters_name_the_consequence_the_finder_and_no_stale_letter(typed):
    typed(f"case open '{SYSTEM}' --as-of {DAY} --name c --issue Hangs --related yes")
    typed("case record c effort Hotfix --outcome not-resolved")
    typed("case record c attribution suspected --basis Traces")
    assert "If you keep it, we may have to refer you to SIOS" in " ".join(typed("case letter c --kind removal").stdout.split())
    typed("case act c microsoft suggest-removal")
    assert "suggestion to remove" in typed("case letter c --kind removal").stdout.lower()
    typed("case refer c")
    engage = typed("case letter c --kind engage")
    assert "Microsoft found that SIOS LifeKeeper may be" in engage.stdout and "due" not in engage.stderr.lower()


@pytest.mark.parametrize(
    ("system", "demand", "point"),
    [
        ("Exchange 2003 on Windows Server 2003 with Veritas Cluster Server", "remove", "ended on 8 April 2014"),
        ("Oracle Database 19c on VMware vSphere 8", "reproduce", "was not available"),
    ],
)
def test_a_ruling_does_not_repeat_its_headline(typed, system, demand, point):
    shown = typed(f"{ADVISE} '{system}' --demand {demand}").stdout

    assert " ".join(shown.split()).count(point) == 1


def test_the_articles_statements_close_only_the_table_of_the_cluster_software(typed):
    command = f"{ADVISE} '{SYSTEM} and CrowdStrike' --component"
    closing = "does not test such software in depth, does not certify it and gives no information on its performance."

    assert closing in " ".join(typed(f"{command} SIOS").stdout.split())
    assert "certify" not in typed(f"{command} CrowdStrike").stdout


def test_the_advice_lists_as_many_cases_as_it_announces(typed, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    advice = typed(f"{ADVISE} '{SYSTEM}' --demand refer").stdout.partition("A reply")[0]

    assert "in 3 cases" in advice and (advice.count("  - Microsoft may"), advice.count("  - Our reading: Microsoft may")) == (2, 1)
