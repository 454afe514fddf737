"""A recommendation that a deployment does not follow is shown, and does not change the status."""

import json

import pytest

from schema_checks import validator
from supportable import Advisor

SERVER = "workload: SQL Server 2022 Standard\ncluster: {service: none}\nos: Windows Server 2022\ndomain_role: %s\nnodes: [a]\n"


@pytest.mark.system("writes several full reports")
def test_every_format_shows_advice_that_is_not_followed(command, tmp_path):
    """SQL Server on a domain controller is supported, and Microsoft advises against it; on a member server there is no such note."""
    roles = ("domain-controller", "member-server")
    for role in roles:
        (tmp_path / f"{role}.yaml").write_text(SERVER % role)

    def shown(role, form):
        return command("check", tmp_path / f"{role}.yaml", "--as-of", "2026-12-26", "--format", form).stdout

    controller, member = (json.loads(shown(role, "json")) for role in roles)
    validator("verdict").validate(controller)
    clause = "sql-server-requirements.no-domain-controller"

    assert controller["answer"]["status"] == member["answer"]["status"] == "supported"
    assert [clause in [advice["clause"] for advice in report["answer"].get("advice", [])] for report in (controller, member)] == [
        True,
        False,
    ]
    advice = "Install SQL Server on a member server, and move the databases there. Microsoft"
    assert all(advice in " ".join(shown(roles[0], form).split()) for form in ("text", "markdown", "html"))


@pytest.mark.parametrize(
    "words",
    [
        "RHEL 9 cluster, node2 runs corosync-qnetd. ok?",
        "SQL 2022 FCI with the database on the witness disk",
    ],
)
def test_a_discouraged_practice_is_always_mentioned(words):
    """The recommendation appears as a note, or as a condition in the headline."""
    answer = Advisor().ask(words, as_of="2026-12-26").answer

    assert answer.advice or any("advises against" in condition for condition in answer.conditions)
