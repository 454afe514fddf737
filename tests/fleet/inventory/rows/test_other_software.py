"""Software that was not checked stays in sight by its own name. What ends with Windows needs no check of its own."""

import pytest

from supportable.advisor import Advisor
from supportable.evidence.names.written import read_value

DATES = ("--as-of", "2027-01-02", "--known", "2027-01-02")
APPLICATIONS = ["MongoDB 4.4", "MongoDB 4.4", "Jira 8", "Acme 1", "Zabbix 5", "IIS 10", "Payroll"]
MAPPING = "mapping: m\nrows: node\nkey: Host\ncolumns:\n  Host: nodes.name\n  OS: {names: operating-systems}\n  App: {names: products}\n"


@pytest.fixture
def check(command, tmp_path):
    rows = [f"m{number},Windows Server 2022,{name}\n" for number, name in enumerate(APPLICATIONS)]
    (tmp_path / "a.csv").write_text("Host,OS,App\n" + "".join(rows))

    def run(mapping):
        (tmp_path / "m.yaml").write_text(mapping)
        return " ".join(command("fleet", "check", "a.csv", "--mapping", "m.yaml", *DATES, cwd=tmp_path).stdout.split())

    return run


@pytest.mark.system("judges fleets")
def test_what_a_mapping_calls_other_is_named_and_keeps_its_group(check):
    text = check(MAPPING + "names:\n  products:\n" + "".join(f"    {name}: other\n" for name in dict.fromkeys(APPLICATIONS)))

    assert "Fine: 7. Not checked, because the mapping says `other`: MongoDB 4.4, Acme 1, Jira 8 and 1 more." in text


@pytest.mark.system("judges fleets")
def test_a_row_quotes_the_application_that_is_not_known(check):
    text = check(MAPPING)

    assert "m0* Not checked: MongoDB 4.4; Windows" in text and "Fine m5*" in text and "mapping says" not in text


@pytest.mark.parametrize(
    "text", ["IIS 10", "iis 8.5", "Microsoft IIS v10.0.17763", "RDS", "RDS 2012 R2", "Remote Desktop Services 2012 R2"]
)
def test_a_role_of_windows_may_have_any_version(text):
    value = read_value(text, "workload.product")

    assert (value.facts, value.unread) == ({"workload.product": "other"}, ())


@pytest.mark.parametrize("text", ["Amazon RDS", "RDS 5.7", "RDS for MySQL 5.7 x", "IIS 10, MongoDB 4.4"])
def test_no_other_software_passes_as_such_a_role(text):
    assert read_value(text, "workload.product").facts != {"workload.product": "other"} or read_value(text, "workload.product").unread


def test_a_known_name_stays_with_its_unknown_version():
    answer = Advisor().check({"os": "RHEL 9", "application": "nginx 1.22"}).answer

    assert answer.stack[0].product == "nginx 1.22"
