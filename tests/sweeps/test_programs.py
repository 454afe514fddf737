"""Two products on one machine have the same rows, group and dates on every way in, and in every output.

The deployment file is the measure. `test_pairs.py` says what its group must be, and chooses the pairs.
"""

import html
import json
import re
from collections.abc import Iterator
from itertools import batched

import pytest
import time_machine

from console_in_process import console_in_process
from supportable import plan_upgrade, read_files
from supportable.formatting.words import day_in_words
from supportable.mcp.tools import Tools
from sweeps.test_pairs import ADVISOR, DAY, Pair, list_pairs

pytestmark = pytest.mark.system("a sweep")

TABLE_DATED = ("Apache Tomcat 8.5", "Apache Tomcat 11.0")
"""One that has ended and one in support, from the table of programs."""


def list_all_pairs() -> list[Pair]:
    with_table = [Pair("Windows Server 2022", main, name) for main in ("SQL Server 2022", "SQL Server 2016") for name in TABLE_DATED]
    return [*list_pairs(), *with_table]


def sample(sweep, size: int) -> list[Pair]:
    return sweep.of(list_all_pairs(), sample=size, kind=lambda pair: (pair.kind, pair.second in TABLE_DATED))


def write_file(pair: Pair, names: list[str], cluster: str = "none") -> str:
    return f"name: a\nos: {pair.system}\ncluster: {cluster}\nsoftware: [{', '.join(names)}]\n"


def check_file(pair: Pair, cluster: str = "none"):
    return ADVISOR.check(read_files({"a.yaml": write_file(pair, pair.names, cluster)}), as_of=DAY)


def outcome_of(answer: dict) -> tuple:
    """Return the group, and the end of each application that has ended. A sentence assumes more, so its other rows may know more."""
    applications = [row for row in answer["stack"] if row["layer"] == "application"]
    return answer["group"] == "act-now", sorted((row["product"], row.get("ended", "")) for row in applications)


def list_programs(answer: dict) -> list[tuple]:
    return sorted((row["product"], row["status"], row["until"], row.get("ended")) for row in answer["stack"] if "program" in row)


def list_missing(answer: dict, text: str) -> Iterator[str]:
    """Yield the applications, and the dates of programs and of past ends, that a text lacks."""
    words = " ".join(html.unescape(re.sub(r"<[^>]+>", " ", text)).split())
    for row in answer["stack"]:
        day = row.get("ended") or (row["until"] if "program" in row else None)
        wanted = [row["product"], *([day_in_words(day)] if day else [])] if row["layer"] == "application" else []
        yield from (part for part in wanted if part not in words)


def test_every_way_in_gives_the_rows_of_the_file(sweep):
    faults = []
    for pair in sample(sweep, 8):
        expected = check_file(pair).plain()
        facts = {**pair.facts, "cluster": "none"}
        same = {
            "values": ADVISOR.check(facts, as_of=DAY).plain(),
            "the other order": check_file(Pair(pair.system, *pair.names[::-1])).plain(),
        }
        for way, answer in same.items():
            if (answer["group"], list_programs(answer)) != (expected["group"], list_programs(expected)):
                faults.append(f"{pair} differs as {way}")
        sentence = ADVISOR.ask(f"{pair.first} on a single server with {pair.system}. It also runs {pair.second}.", as_of=DAY).plain()
        if (outcome_of(sentence), list_programs(sentence)) != (outcome_of(expected), list_programs(expected)):
            faults.append(f"{pair} differs as a sentence: {outcome_of(sentence)}, not {outcome_of(expected)}")
        faults += [
            f"{pair} lacks {part} in MCP"
            for part in list_missing(expected, json.dumps(Tools(ADVISOR).check(facts=facts, as_of=DAY)))
            if not part[0].isdigit()
        ]
    assert not faults, "\n".join(faults)


def test_every_output_has_the_rows(sweep):
    faults = []
    for pair in sample(sweep, 6):
        advice = check_file(pair)
        answer = advice.plain()
        outputs = {form: advice.render(form, width=400) for form in ("text", "markdown", "html")}
        plan = plan_upgrade(ADVISOR, read_files({"a.yaml": write_file(pair, pair.names)}), as_of=DAY)
        for form, text in outputs.items():
            faults += [f"{pair} lacks {part} in {form}" for part in list_missing(answer, text)]
        # A plan names the first problem of the main application, and has a step or a deadline for each program that needs one.
        due = [row for row in answer["stack"] if "program" in row and row.get("ended")]
        faults += [f"{pair} lacks {part} in the plan" for part in list_missing({"stack": due}, plan.render(width=400))]
        if list_programs(json.loads(plan.render("json"))["answer"]) != list_programs(answer):
            faults.append(f"{pair} starts its plan from other rows")
    assert not faults, "\n".join(faults)


def test_the_console_has_the_rows_however_it_learns_of_a_program(sweep, tmp_path):
    faults = []
    # Each pair gives four systems, and one page lists at most 100.
    for number, pairs in enumerate(batched(sample(sweep, 4), 25, strict=False)):
        faults += list_console_faults(pairs, tmp_path / str(number))
    assert not faults, "\n".join(faults)


def list_console_faults(pairs, folder) -> list[str]:
    faults = []
    with time_machine.travel(f"{DAY}T12:00:00Z"), console_in_process(folder) as console:
        for at, pair in enumerate(pairs):
            # The row of an inventory does not say whether its machine is in a cluster.
            expected = check_file(pair, cluster="null").plain()
            names = {way: f"{way}{at}" for way in ("file", "edit", "sentence", "row")}
            for way, listed in (("file", pair.names), ("edit", [pair.first]), ("sentence", [pair.first])):
                console.send(
                    "POST", "/deployments", data={"name": names[way]}, files={"files": ("a.yaml", write_file(pair, listed, "null"))}
                )
            console.press(console.page(f"/deployments/{names['edit']}/evidence"), "Add the program", program=pair.second)
            console.post(f"/deployments/{names['sentence']}/readings", pasted=f"It also runs {pair.second}")
            header = "Server,Operating system,Application,Database"
            console.export(f"fleet{at}", f"{header}\n{names['row']},{pair.system},{pair.first},{pair.second}\n")

            found = {system["name"]: system for system in console.systems(limit="100")}
            for way, name in names.items():
                system = console.get(f"/systems/{found[name]['id']}")
                if outcome_of(system["answer"]) != outcome_of(expected) or system["answer"]["group"] != expected["group"]:
                    faults.append(f"{pair} differs by {way}: {system['answer']['group']}, {outcome_of(system['answer'])}")
                faults += [
                    f"{pair} lacks {part} on the page ({way})"
                    for part in list_missing(expected, console.page(f"/systems/{found[name]['id']}"))
                ]
            for row in expected["stack"]:
                release = row["product"].partition(" SPS ")[0]
                listed = {system["name"] for system in console.systems(product=release, limit="100")}
                if row["layer"] == "application" and not listed.issuperset(names.values()):
                    faults.append(f"{pair}: the filter for {row['product']} finds only {listed}")
    return faults


@pytest.mark.parametrize("cluster_software", ["WSFC", ""])
def test_a_program_that_lasts_changes_nothing_in_a_fleets_plan(command, tmp_path, cluster_software):
    """The healthy system still needs no change, and is asked nothing more."""

    def plan(software):
        rows = "".join(f"a,{node},Windows Server 2022,{software},{cluster_software}\n" for node in ("a1", "a2"))
        (tmp_path / "a.csv").write_text("Cluster,Server,OS,Software,Cluster software\n" + rows)
        report = json.loads(command("fleet", "plan", "a.csv", "--as-of", DAY, "--format", "json", cwd=tmp_path).stdout)
        return {key: report[key] for key in ("nothing_to_change", "schedule", "questions", "find_out_first")}

    alone = plan("SQL Server 2022")

    assert alone["nothing_to_change"] == 1
    assert plan("SQL Server 2022; Tomcat 11") == plan("SQL Server 2022; PostgreSQL 18") == alone
