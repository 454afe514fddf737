"""Follows what an answer prints: each reply removes its question, each line can be added where it says, and each command runs."""

import re
import shlex
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import yaml

from command_runs import this_process
from supportable import Advice, Advisor, SupportableError, read_evidence
from supportable.answer.output.follow_up import InputAddition, OpenPoint
from supportable.answer.output.next_step_words import list_purchases
from supportable.answer.output.reply_entries import list_open_points
from supportable.answer.status import VERDICT
from supportable.authoring.commands.work_lists import load_systems
from supportable.cli.commands import command_table
from supportable.cli.terminal import FAILED, USAGE_ERROR, build_parser
from supportable.evidence.read import read_files
from supportable.report.example_numbers import find_example_number
from supportable.report.rendering import render
from supportable.report.replies import Invocation, follow_up_for
from variants import DAY, is_among, systems, unchanged, variants

advisor = cache(Advisor)
DEMO = "2 nodes, RHEL 9, Pacemaker, on VMware"
ROOT = Path(__file__).parents[1]
FILLED_IN = {"N": "3", "VERSION": "8.0", "DATE": "2026-01-31", "NAME": "example"}
RUN = ("ask", "check", "plan")


def fill_in(text: str) -> str:
    return re.sub(r"\b(?:N|VERSION|DATE|NAME)\b", lambda found: FILLED_IN[found[0]], text)


def printed_replies(advice: Advice, text: str, invocation: Invocation | None = None) -> Iterator[tuple[OpenPoint, list[InputAddition]]]:
    """Yield each point of an answer that a fact can settle, with what its text says to add."""
    follow_up = follow_up_for(advice.judgement, invocation)
    for point in (*list_open_points(advice.answer), *list_purchases(advice.answer)):
        if point.fields:
            yield point, [addition for addition in follow_up.find_additions(point) if f"`{addition.text}`" in text]


def is_still_asked(point: OpenPoint, after: Advice) -> bool:
    asked = [question.fields for question in after.answer.questions]
    asked += [other.fields for other in (*list_open_points(after.answer), *list_purchases(after.answer))]
    return point.fields in asked


def add_to_file(text: str, addition: InputAddition) -> str:
    """Do what a reader would do with a line."""
    line = fill_in(addition.text)
    if addition.replaces:
        return re.sub(rf"(?<={addition.replaces}: )\w+|{addition.replaces}\b(?!:)", line, text)
    if not addition.place:
        return f"{text}{line}\n"
    values = yaml.load(text, yaml.BaseLoader)
    listing = next(name for name in ("nodes", *values) if isinstance(values.get(name), list | dict))
    items = values[listing]["items"] if isinstance(values[listing], dict) else values[listing]
    for item in items:
        if item["name"] in addition.place or "each item" in addition.place:
            item.update(yaml.load(line, yaml.BaseLoader))
    return yaml.safe_dump(values, sort_keys=False)


def broken_commands(text: str, folder: Path) -> Iterator[str]:
    """Run the printed commands that only read, or that write a new file, and parse the others."""
    commands = re.findall(r"`(supportable [^`]*)`", text) + re.findall(r"(?m)^(?:  Steps)? +(supportable .*)$", text)
    for command in commands:
        arguments = shlex.split(command)[1:]
        if arguments[0] in RUN or "--help" in arguments:
            result = this_process(*arguments, cwd=folder)
            if result.returncode in (USAGE_ERROR, FAILED):
                yield f"`{command}` fails: {result.stderr}"
            continue
        name = next(name for name in command_table().every_command() if tuple(arguments[: len(name)]) == name)
        try:
            build_parser(" ".join(name), command_table().every_command()[name]).parse_args(arguments[len(name) :])
        except SupportableError as error:
            yield f"`{command}` does not parse: {error}"


def broken_laws_of_file(text: str, folder: Path) -> Iterator[str]:
    path = folder / "my cluster.yaml"

    def check(content: str) -> Advice:
        path.write_text(content, encoding="utf-8")
        return advisor().check(read_evidence([path]), as_of=DAY, known=DAY)

    advice = check(text)
    invocation = Invocation(shlex.join(["supportable", "plan", path.name, "--as-of", DAY]), path.name)
    printed = render(advice.judgement, "text", width=10_000, full=False, invocation=invocation)
    yield from broken_commands(printed, folder)
    for point, additions in printed_replies(advice, printed, invocation):
        changed = text
        for addition in additions:
            changed = add_to_file(changed, addition)
        try:
            if is_still_asked(point, check(changed)):
                yield f"{point.fields} is still asked after {additions}"
        except SupportableError as error:
            yield f"{additions} cannot be added: {error}"


def broken_laws_of_words(words: str, folder: Path) -> Iterator[str]:
    advice = advisor().ask(words, as_of=DAY)
    if advice.answer.kind != VERDICT:
        return
    printed = advice.render(width=10_000)
    if advice.answer.next_steps or list_open_points(advice.answer):
        yield from broken_commands(this_process("ask", words, "--as-of", DAY, cwd=folder).stdout, folder)
    for point, additions in printed_replies(advice, printed):
        texts = [fill_in(addition.text) for addition in additions]
        answers = dict(shlex.split(text)[1].split("=") for text in texts if text.startswith("--answer "))
        longer = ", ".join([words, *(text for text in texts if not text.startswith("--answer "))])
        after = advisor().ask(longer, answers=answers, as_of=DAY)
        if is_still_asked(point, after):
            yield f"{point.fields} is still asked after {texts}"
        elif after.answer.kind != VERDICT:
            yield f"the verdict is lost after {texts}"


def printed(*arguments: object, folder: Path | None = None) -> str:
    return this_process(*arguments, "--as-of", DAY, cwd=folder).stdout


def printed_for(file: bytes) -> str:
    return advisor().check(read_files({"a.yaml": file}), as_of=DAY).render(width=10_000)


def on_one_line(text: str) -> str:
    return " ".join(text.split())


@pytest.mark.system("a sweep")
def test_the_laws_hold_for_typical_files_and_their_variants(sweep, tmp_path):
    typical = [unchanged(name) for name in systems() if name.startswith("typical-")]
    derived = [variant for variant in variants() if variant.system.startswith("typical-")]
    eighth = [file for file in (*typical, *derived) if is_among(file.name, one_in=8)]
    files = sweep.of(eighth, sample=6, key=lambda file: file.name, kind=lambda file: file.kind == "unchanged")
    broken = {file.name: list(broken_laws_of_file(file.text, tmp_path)) for file in files}
    assert {name: laws for name, laws in broken.items() if laws} == {}


@pytest.mark.system("needs many answers")
def test_the_laws_hold_for_the_typical_systems_in_words(tmp_path):
    names = [system.name for system in load_systems() if is_among(system.name, one_in=10)]
    broken = {words: list(broken_laws_of_words(words, tmp_path)) for words in names}
    assert {words: laws for words, laws in broken.items() if laws} == {}


@pytest.mark.system("runs several plans")
@pytest.mark.parametrize(
    "text",
    [
        "application: SQL Server 2014\ncluster: WSFC\nos: Windows Server 2016\nnodes: 2\n",
        "cluster: Pacemaker\nos: RHEL 9\nhypervisor: VMware\nnodes: [a, b]\n",
        "cluster: Pacemaker\nnodes: [{name: a, os: RHEL 7, os.extended_support: none}, {name: b}]\n",
        "deployment: web\nnodes: 2\n",
    ],
)
def test_a_line_can_be_added_to_the_short_forms_of_a_file(text, tmp_path):
    assert list(broken_laws_of_file(text, tmp_path)) == []
    (tmp_path / "a.yaml").write_text(text)
    assert re.search("add `|change `|such as `", on_one_line(printed("check", "a.yaml", folder=tmp_path)))


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    "arguments",
    [
        ["Is our DBA's SLES 15 SP7 Pacemaker cluster supported?"],
        ["Exchange SE on Windows Server 2025, 4-node DAG on VMware"],
        ["SQL Server 2022 on Linux", "--answer", "nodes.os.release=Ubuntu 22.04"],
    ],
)
def test_the_reply_to_a_question_is_one_command_that_settles_all_its_points(arguments):
    (command,) = re.findall(r"(?m)^ +supportable (ask .*)$", printed("ask", *arguments))
    after = this_process(*shlex.split(command)).stdout
    # How to state a purchase settles no point of the answer.
    replies = re.findall(r"(?m)^  Reply +(.*)$", after)
    assert "Supported by" in after
    assert all(reply.startswith("If you have bought") for reply in replies)


@pytest.mark.parametrize(
    ("field", "known", "day", "example"),
    [
        ("nodes.hypervisor_version", {"nodes.hypervisor": "vmware"}, DAY, "8.0"),
        ("nodes.hypervisor_version", {"nodes.hypervisor": "vmware"}, "2023-01-01", "7.0"),
        ("nodes.hypervisor_version", {}, DAY, None),
        ("nodes.os.minor_release", {"nodes.os.release": "rhel-8"}, DAY, 10),
        ("nodes.os.service_pack", {"nodes.os.release": "sles-15"}, DAY, 7),
        ("nodes.os.service_pack", {"nodes.os.release": "rhel-9"}, DAY, None),
        ("workload.cumulative_update", {"workload.release": "2019"}, "2021-07-01", 10),
    ],
)
def test_an_example_is_a_current_release_of_the_systems_own_product(field, known, day, example):
    assert find_example_number(field, known, day) == example


@pytest.mark.parametrize(
    ("text", "line"),
    [
        (b"application: SQL Server 2022 AG\nos: RHEL 9\ncluster: Pacemaker\nnodes: 4\n", "workload.replicas: 4"),
        (b"application: Oracle RAC 19c\nos: Oracle Linux 9\nnodes: 2\n", "workload.cumulative_update: 19"),
    ],
)
def test_without_a_list_of_releases_an_example_is_a_number_that_the_rules_allow(text, line):
    assert f"`{line}`" in printed_for(text)
    assert "\nSupported by " in printed_for(text + line.encode())


def test_no_reply_asks_for_an_update_of_an_unknown_release():
    text = printed_for(b"application: Exchange Server\ncluster: WSFC\nos: Windows Server 2022\nnodes: 2\n")
    assert "`workload.release: " in text and "`workload.service_pack" not in text


def test_the_examples_of_a_reply_fit_each_other():
    text = printed_for(b"application: Oracle 19c\nos: RHEL 8.10\ncluster: Veritas InfoScale 8.0.2\nnodes: 2\n")
    assert "`workload.topology: Oracle RAC` and `workload.edition: Enterprise`" in text


def test_a_reply_confirms_the_releases_that_a_ticket_names(tmp_path):
    ticket = ROOT / "tests" / "inputs" / "posted-outputs" / "11-ticket.txt"
    lines = ["workload.release: SQL Server 2017", "nodes.os.release: Ubuntu 22.04"]
    text = advisor().check(ticket, as_of=DAY).render(width=10_000)
    assert "it is SQL Server 2017" in text and all(f"`{line}`" in text for line in lines)
    (tmp_path / "facts.yaml").write_text("\n".join(lines))
    after = advisor().check(read_evidence([ticket, tmp_path / "facts.yaml"]), as_of=DAY)
    assert not any(assumption.is_from_line for assumption in after.answer.assumed)


def test_yaml_with_other_dotted_keys_is_no_deployment_file():
    assert read_files({"search.yml": b"cluster.version: 8\npath.data: /var/lib/search\n"}).read == ()


def test_the_plan_after_a_question_about_a_date_names_only_the_release():
    assert "supportable plan 'Db2 11.5' --as-of" in printed("ask", "When does Db2 11.5 support end?")


def test_the_question_of_the_demo_gets_a_verdict_and_asks_for_the_version():
    advice = advisor().ask(DEMO, as_of=DAY)
    assert advice.answer.headline == (
        "Supported by Broadcom and Red Hat until 31 May 2032, if the vSphere version is in support and on Red Hat's list"
    )
    assert advice.answer.questions[0].text == "Which version of vSphere is it?"
    assert "`VMware vSphere 8.0`" in advice.render() and "version not given" in advice.render()


@pytest.mark.parametrize(
    ("words", "reply"),
    [
        ("May two Pacemaker nodes of a SQL Server 2022 FCI on RHEL 9 be guests of the same hypervisor host?", "it runs on VMware vSphere"),
        ("SQL Server 2019 availability group on Linux", "it runs on RHEL 8"),
    ],
)
def test_a_reply_meets_the_condition_that_it_confirms(words, reply):
    advice = advisor().ask(words, as_of=DAY)
    assert reply in advice.answer.conditions and f"`{reply}`" in advice.render(width=10_000)


@pytest.mark.system("needs many answers")
def test_two_conditions_on_one_field_get_one_reply():
    advice = advisor().ask("SAP HANA scale-out with Pacemaker", as_of=DAY)
    replies = printed_replies(advice, advice.render(width=10_000))
    assert [[addition.text for addition in added] for point, added in replies if point.fields == ("nodes.os.release",)] == [["RHEL 9"]] * 2


@pytest.mark.system("needs many answers")
def test_the_version_decides_the_question_of_the_demo():
    statuses = [advisor().ask(f"{DEMO}, VMware vSphere {version}", as_of=DAY).answer.status for version in ("6.7", "8", "9")]
    assert statuses == ["not-supported", "supported", "not-covered"]


@pytest.mark.sampled(one_in=8)
@pytest.mark.parametrize(
    "words",
    [
        "SLES 15 SP7 Pacemaker cluster",
        f"{DEMO} 8",
        DEMO,
        "SQL 2019 FCI on VMware 8, Windows Server 2019",
        "Exchange SE DAG on Windows Server 2025",
        "SAP HANA on RHEL 9.6 with Pacemaker on Azure",
        "S2D on Windows Server 2025, 4 nodes",
        "Oracle 19c RAC on Oracle Linux 8",
    ],
)
def test_repeating_the_words_of_an_answer_keeps_its_verdict(words):
    answer = advisor().ask(words, as_of=DAY).answer
    longer = ", ".join((words, *answer.conditions, *answer.traps[:2]))
    again = advisor().ask(longer, as_of=DAY).answer
    assert (again.kind, again.status, again.not_understood) == (VERDICT, "supported", ()), longer
    assert len(again.conditions) <= len(answer.conditions)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("words", ["not every node can be fenced", "every node can be fenced?", "we doubt that every node can be fenced"])
def test_an_answers_words_confirm_nothing_when_denied_or_asked(words):
    deployment = advisor().ask(f"RHEL 9 Pacemaker cluster, {words}", as_of=DAY).judgement.deployment
    assert all(node.values.get("nodes.fencing_device") is not True for node in deployment.nodes)


@pytest.mark.system("loads all packs again")
def test_a_line_beside_evidence_settles_its_point(tmp_path):
    evidence = ROOT / "examples" / "web-fixed"
    reply = "add `nodes.fencing_device: yes` to a new YAML file"
    assert reply in on_one_line(printed("check", evidence))
    (tmp_path / "facts.yaml").write_text("nodes.fencing_device: yes\n")
    after = printed("check", evidence, tmp_path / "facts.yaml")
    assert "Supported by Red Hat" in after and "can be fenced" not in after


@pytest.mark.system("loads all packs again")
def test_a_command_has_the_words_without_secrets_and_the_options(tmp_path):
    text = printed("ask", "We set password=hunter2x9 yesterday. Is SQL Server 2014 supported on Windows Server 2019?")
    assert "supportable plan 'We set password=[secret]" in text and "hunter2x9" not in text
    text = printed("ask", "our DBA's question: is sql 2014 supported", "--issuer", "microsoft", folder=tmp_path)
    command = next(line.removeprefix("  Steps") for line in text.splitlines() if line.startswith("  Steps"))
    assert shlex.split(command) == [
        "supportable",
        "plan",
        "our DBA's question: is sql 2014 supported",
        "--as-of",
        DAY,
        "--issuer",
        "microsoft",
    ]


@pytest.mark.system("runs several plans")
@pytest.mark.parametrize("options", [("--keep", "old sql.yaml"), ("--answer", "nodes.os.release=Windows Server 2019")])
def test_the_plan_has_the_facts_that_were_kept_or_given_as_options(options, tmp_path):
    text = printed("ask", "is sql 2014 supported", *options, folder=tmp_path)
    assert re.search(r"supportable plan ('old sql|cluster)\.yaml", text)
    assert list(broken_commands(text, tmp_path)) == []


@pytest.mark.system("writes every format")
def test_only_the_terminal_gets_an_absolute_path(tmp_path):
    file = tmp_path / "old.yaml"
    file.write_text("application: SQL Server 2014\ncluster: WSFC\nos: Windows Server 2016\nnodes: 2\n")
    reports = [tmp_path / f"report.{suffix}" for suffix in ("txt", "json", "md", "html", "sarif", "xml")]
    assert f"supportable plan {file} --as-of {DAY}" in printed("check", file, *(word for path in reports for word in ("-o", path)))
    assert [path.name for path in reports if str(tmp_path) in path.read_text()] == []


@pytest.mark.parametrize("command", ["plan", "timeline"])
def test_a_mistyped_path_is_not_taken_for_a_sentence(command):
    for path in ("clustr.yaml", "my cluster.yaml", "evidence/sql 2014"):
        result = this_process(command, path)
        assert result.returncode == USAGE_ERROR and "no such file" in result.stderr


@pytest.mark.system("needs all packs")
def test_a_timeline_takes_a_sentence():
    assert "From 9 January 2030: not supported" in printed("timeline", "SQL Server 2016 on Windows Server 2016")


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize("words", ["can i run sql 2025 on windows 2016", "Exchange 2016 on Windows Server 2016"])
def test_no_extension_is_offered_where_no_purchase_helps(words):
    advice = advisor().ask(words, as_of=DAY)
    assert any(step.extension for step in advice.answer.next_steps)
    assert "Or extend" not in advice.render()
    assert "Assumed    This is a single server." in advice.render()


def test_storage_spaces_direct_asks_for_the_edition():
    answer = advisor().ask("S2D on Windows Server 2025, 4 nodes", as_of=DAY).answer
    assert answer.status == "supported" and answer.headline.endswith(", if the nodes run the Datacenter edition")


def test_a_page_has_no_backtick_in_its_headline_and_no_validity_beside_unknown():
    nodes = {"os": "RHEL 9", "cluster": "Pacemaker", "nodes": 2, "uses": ["zorbing"]}
    page = advisor().check(nodes, as_of=DAY).render("html")
    assert "<code>zorbing</code> was not recognised" in page
    assert "Valid until" not in page and "Supported until 31 May 2032</td>" in page
