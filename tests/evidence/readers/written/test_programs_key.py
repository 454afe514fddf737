"""The key `programs` of a deployment file, and the outputs that write a system's programs."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from supportable import deployment_from
from supportable.ask.starter_file.writing import write_starter_file
from supportable.evidence.exported_values import values_from
from supportable.evidence.output.facts_report import render, render_json
from supportable.evidence.read import read_files

SERVER = "application: SQL Server 2022\nos: Windows Server 2022\nnodes: [db1, db2]\n"
LISTED = """programs:
  - PostgreSQL 12
  - {name: "Acme: Shop, #9", node: db2}
  - {name: MySQL, version: 5.7, presence: Installed, node: db1}
  - {name: Windows Server 2012, presence: mentioned, node: null}
"""
DESCRIBED = ["PostgreSQL 12 runs", "Acme: Shop, #9 runs on db2", "MySQL 5.7 is installed on db1", "Windows Server 2012 is only mentioned"]


def read(text, name="a.yaml"):
    return read_files([(name, text.encode())]).deployment


def described(deployment):
    return [program.describe() for program in deployment.programs]


def test_every_program_is_written_so_that_it_is_read_again():
    deployment = read(SERVER + LISTED)
    for again in (deployment, deployment_from(values_from(deployment)), read(write_starter_file(deployment, (), "a.yaml"))):
        assert described(again) == DESCRIBED
        assert again.values["workload.release"] == "sql-server-2022" and not any(phrase.is_unread for phrase in again.parsed_phrases)


def test_a_starter_file_omits_installed_programs_without_dates():
    deployment = read(f"{SERVER}programs: [{{name: Acme 9, presence: installed}}, {{name: Tomcat 9, presence: installed}}]\n")
    assert described(read(write_starter_file(deployment, (), "a.yaml"))) == ["Tomcat 9 is installed"]


def test_the_facts_list_each_with_its_source():
    deployment = read(SERVER + LISTED)
    assert "  MySQL 5.7 is installed on db1\n      a.yaml:7 (programs)\n" in render(deployment, (), (), 100)
    source = {"file": "a.yaml", "line": 7, "place": "programs"}
    expected = {"name": "MySQL", "version": "5.7", "presence": "installed", "node": "db1", "source": source}
    assert json.loads(render_json(deployment, (), ()))["programs"][2] == expected


@pytest.mark.parametrize("value", ["{a: b}", "[[a]]", "[{name: a, presence: maybe}]", "[{node: db1}]"])
def test_another_form_stays_unread(value):
    deployment = read(f"{SERVER}programs: {value}\n")
    assert not deployment.programs and [phrase.typed for phrase in deployment.parsed_phrases if phrase.is_unread] == ["programs"]


def test_a_list_alone_is_a_deployment_file_if_it_has_a_version():
    assert described(read("programs:\r\n- Tomcat 9\r\n- MySQL 5.7\r\n", "pasted")) == ["Tomcat 9 runs", "MySQL 5.7 runs"]
    assert not read_files([("software.yml", b"software: [git, python3]\n")]).read


_KEYS = st.sampled_from(["name", "version", "presence", "node", "other"])
_TEXTS = st.sampled_from(["", " ", "none", "installed", "MySQL 5.7", "db1", "x" * 300]) | st.none() | st.integers(0, 9)


@given(st.recursive(_TEXTS, lambda inner: st.lists(inner, max_size=3) | st.dictionaries(_KEYS, inner, max_size=3), max_leaves=6))
def test_no_value_is_an_error(value):
    """A file of an earlier version may have had this key for something else."""
    assert all(program.name for program in deployment_from({"programs": value}).programs)
