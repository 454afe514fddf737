"""A message names or counts every new problem, and says which node reports what."""

import json
import re
from itertools import combinations, count, product

import pytest

from mail_server import MailServer, WebhookReceiver, eventually
from shipped import shipped_packs
from supportable.evidence.merging import merge_deployments
from supportable.facts.assembly import assemble
from supportable.facts.fact import NameList, Observation, Source
from supportable.facts.fields import FIELDS
from supportable.report.fact_words import fact_label
from supportable.serve.notify.answer_changes import Transition, change_event, count_further_problems
from supportable.serve.notify.causes import ChangeCause
from supportable.serve.notify.disagreements import list_disagreements
from supportable.serve.notify.removals import removal_event
from supportable.serve.storage.database import open_database
from supportable.serve.storage.summaries import AnswerSummary, StoredProblem
from team_server import ACCESS, Server, bundle

GOOD = AnswerSummary("supported", "Supported", (), (), (), (), (), "", "", (), 2)
GRAVE = [StoredProblem("not-supported", f"Grave {number}.", f"Cure {number}.", None, f"grave-{number}") for number in range(8)]
MILD = [StoredProblem("limited", f"Mild {number}.", None, None, f"mild-{number}") for number in range(2)]
RHEL_7 = {"os-release": 'NAME="Red Hat Enterprise Linux Server"\nID="rhel"\nVERSION_ID="7.9"\n'}
DUO = ("duo1", "duo2")


def summary_with(problems):
    return GOOD._replace(status=problems[0].status, problems=tuple(problems)) if problems else GOOD


def named_and_counted(text, problems):
    counts = re.findall(r"And (\d+) (?:more|new) problem", text)
    return sum(problem.text in text for problem in problems) + sum(map(int, counts))


def test_every_new_problem_is_named_or_counted():
    """Whether the status became worse or better, the system is new, or it has a new owner; also in the record of changes."""
    states = [[*grave, *mild] for grave, mild in product(([], GRAVE[:1], GRAVE[1:3], GRAVE), ([], MILD[:1], MILD))]
    for earlier, later, owner in product([None, *states], states, ("Red", "Blue")):
        before, after = None if earlier is None else summary_with(earlier), summary_with(later)
        new = [problem for problem in later if problem not in (earlier or ())]
        transition = Transition("db", "db", "", before, after, "Red", owner, (ChangeCause("evidence", "a test"),), "", "2027-01-05")
        if new:
            text = "\n".join(change_event(None, transition).lines)
            expected = new if owner == "Red" else later
            assert named_and_counted(text, expected) == len(expected), text
            assert all(f"{problem.text}\nFix: {problem.fix}" in text for problem in new if problem.fix and problem.text in text), text
        if new and before:
            assert named_and_counted(count_further_problems(transition.change[1], before, after), new) == len(new)


def test_a_removed_system_counts_its_problems():
    assert removal_event("db", "Red", summary_with(GRAVE), "").lines[0] == "Not known to be fixed: Grave 0. And 7 more problems."


def sentences(**entries):
    """Return what is said of nodes that each report one entry; the first has the newest report."""
    reported = {node: assemble(node, [entry._replace(source=Source(node))]) for node, entry in entries.items()}
    return [found.words for found in list_disagreements(merge_deployments(list(reported.values())), reported)]


def says(field, value, item=None):
    return Observation(field, value, Source(""), item)


@pytest.mark.system("merges two reports for every field")
def test_nodes_that_disagree_on_any_field_are_named_with_their_values():
    """For each field of the cluster, or of a node that both describe, whose two values leave it unknown."""
    shipped_packs()
    pairs = {"boolean": (True, False), "integer": (2, 3), "version": ("1.1", "2.2"), "date": ("2020-01-01", "2021-01-01")}
    tried = 0
    for name in FIELDS:
        field = FIELDS[name]
        item = "x9" if field.listing else None
        values = next(combinations(field.values, 2), None) or pairs.get(field.kind, ("one", "two"))
        first, second = (says(name, value, item) for value in values)
        if merge_deployments([assemble("", [first]), assemble("", [second])]).is_disputed(name):
            tried += 1
            found = [words for words in sentences(n1=first, n2=second) if fact_label(name) in words]
            assert found and re.fullmatch(r"n1 reports .+; n2 last reported .+\.", found[0]), (name, found)
    assert tried > 150


def test_the_sentence_stays_short_in_a_large_cluster():
    timeouts = {f"n{number}": says("cluster.token_timeout_ms", 1000 * max(number - 4, 1)) for number in range(1, 10)}

    assert sentences(**timeouts) == [
        "n1, n2, n3 and 2 more report “1000 ms” for token timeout; n6 last reported “2000 ms”; n7 last reported “3000 ms”; "
        "2 more nodes reported something else."
    ]


def test_lists_that_differ_are_told_by_their_difference():
    lists = {node: NameList("nodes", names, Source("")) for node, names in (("a", ("a", "b", "c")), ("b", ("a", "b")))}

    assert sentences(**lists) == ["a reports that the number of nodes is 3, including c; b last reported 2."]


def test_files_that_disagree_are_cited():
    """Nobody reported them: somebody uploaded both."""
    whole = assemble("", [Observation("cluster.fencing_enabled", value, Source(file)) for value, file in ((True, "a"), (False, "b"))])
    (found,) = list_disagreements(whole, {})

    assert re.fullmatch(r"Fencing: sources disagree: `\w+` in a; `\w+` in b\.", found.words) and not found.between_nodes


@pytest.mark.system("starts a team server, a mail server and a webhook")
def test_what_the_receiver_reads_while_two_nodes_change(tmp_path):
    """A chat gets the same lines as the mail."""
    with MailServer() as smtp, WebhookReceiver() as chat:
        recipients = f'[{{mail: all@example.com, events: [answer.changed]}}, {{webhook: "{chat.url}/chat", format: slack}}]'
        config = f"sign_in: {{proxy: {{secret_file: secret}}}}{ACCESS}"
        config += f"notifications: {{mail: {smtp.settings}, settle_hours: 0, recipients: {recipients}}}"
        with Server(tmp_path / "data", config=config) as team:
            nodes, minutes = team.program(team.person("eva", "engineers"), "send", deployment="duo"), count()

            def report(node, **state):
                nodes.post("/api/v1/reports", content=bundle(node, DUO, minute=next(minutes), **state)).raise_for_status()

            def mail_after(node, **state):
                earlier = len(smtp.mails)
                report(node, **state)
                mail = smtp.wait_for(earlier + 1)[earlier]
                return mail.subject, [line.strip() for line in mail.text.partition("  Cause:")[0].splitlines()[1:]]

            report("duo1")
            report("duo2")
            with open_database(team.database) as database:
                eventually(lambda: not database.rows("SELECT 1 FROM unsettled"))
            subject, lines = mail_after("duo1", fencing=False)
            assert "duo: Nodes disagree (was: Supported" in subject
            assert lines == ["duo1 reports that fencing is disabled; duo2 last reported it enabled."]

            subject, lines = mail_after("duo2", fencing=False, more=RHEL_7)
            problems = ["Fencing (STONITH) is disabled.", "The members run different releases", "Support for RHEL 7 ended"]
            assert all(any(line.startswith(problem) for line in lines) for problem in problems), lines
            assert "duo2 reports “RHEL 7” for operating system; duo1 last reported “RHEL 9”." in lines
            eventually(lambda: any(all(json.dumps(line)[1:-1].encode() in post.body for line in lines) for post in chat.posts), 20)

            subject, lines = mail_after("duo2")
            assert "duo: Nodes disagree (was: Not supported)" in subject
            assert lines[:2] == [
                "duo2 reports that fencing is enabled; duo1 last reported it disabled.",
                "Not known to be fixed: Fencing (STONITH) is disabled.",
            ]
