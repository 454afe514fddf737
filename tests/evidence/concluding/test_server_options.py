"""A server's option files are read together, and the value that the server would use is judged."""

import subprocess
from itertools import permutations

import pytest

from mock_nodes import mock_cluster
from prerequisites import program
from supportable import Advisor, read_evidence, read_files

TOPIC = "uses.galera-statement-binlog"
SYSTEM = b"application: MariaDB 11.4\nos: RHEL 9\n"
GALERA = "[galera]\nwsrep_on=ON\nwsrep_cluster_address=gcomm://a,b,c\n"
MIXED, ROW = "[mysqld]\nbinlog_format=MIXED\n", "[mysqld]\nbinlog-format = ROW\n"
PLACES = ("above", "a", "galera", "server", "below")
"""In the order in which the server reads them: `my.cnf` above and below its `!includedir`, and the included files."""
PAIRS = list(permutations(PLACES, 2))


def option_files(texts, root=""):
    """Return a node's files, with further text in some of the `PLACES`."""
    texts = dict.fromkeys(PLACES, "") | texts
    return {
        "etc/my.cnf": f"{texts['above']}!includedir {root}/etc/my.cnf.d\n{texts['below']}",
        "etc/my.cnf.d/server.cnf": texts["server"],
        "etc/my.cnf.d/galera.cnf": GALERA + texts["galera"],
        "etc/my.cnf.d/a.cnf": texts["a"],
    }


def read(files):
    return read_files({"system.yaml": SYSTEM} | {name: text.encode() for name, text in files.items()}).deployment


@pytest.mark.parametrize(("mixed", "row"), PAIRS)
def test_the_last_value_counts_with_or_without_the_folders(mixed, row):
    files = option_files({mixed: MIXED, row: ROW})
    loose = {path.rpartition("/")[2]: text for path, text in files.items()}
    is_mixed = PLACES.index(mixed) > PLACES.index(row)

    assert (TOPIC in read(files).values, TOPIC in read(loose).values) == (is_mixed, is_mixed)


@pytest.mark.system("needs MariaDB")
def test_mariadb_uses_the_same_value(tmp_path):
    (tmp_path / "etc/my.cnf.d").mkdir(parents=True)
    for mixed, row in PAIRS:
        files = option_files({mixed: MIXED, row: ROW}, tmp_path)
        for path, text in files.items():
            (tmp_path / path).write_text(text)
        options = subprocess.check_output([program("mariadbd"), f"--defaults-file={tmp_path}/etc/my.cnf", "--print-defaults"], text=True)

        assert (TOPIC in read(files).values) == (options.index("=MIXED") > options.index("=ROW"))


def test_two_options_of_a_rule_may_be_in_different_files():
    files = option_files({"a": "[mariadb]\n\nlog_output=TABLE\n", "server": "[server]\nslow_query_log\n"})

    (source,) = read(files).fact("uses.galera-query-log-table").sources

    assert (source.file, source.line) == ("etc/my.cnf.d/a.cnf", 3)


@pytest.mark.parametrize("path", ["{}.cnf", "{}/galera.cnf", "{}/etc/my.cnf.d/galera.cnf"])
def test_another_nodes_file_overrides_nothing(path):
    assert TOPIC in read({path.format("a"): GALERA + MIXED, path.format("b"): GALERA + ROW}).values


def test_harmless_options_cost_no_inferred_yes():
    reading = read_files({"a.yaml": "os: RHEL 9\nnodes: 2\nfencing: yes\n", "my.cnf": ROW})

    assert Advisor().check(reading, as_of="2026-12-23").answer.status == "supported"


def test_a_server_without_galera_may_use_any_format():
    assert TOPIC not in read({"my.cnf": MIXED}).values


@pytest.mark.system("starts slow processes")
def test_bundles_show_an_option_in_a_file_without_galeras_settings(tmp_path):
    first, *others = mock_cluster("galera", tmp_path)
    bundles = [node.collect(login=True).place for node in others]
    first.write("/etc/my.cnf.d/server.cnf", MIXED)

    answer = Advisor().check(read_evidence([first.collect(login=True).place, *bundles]), as_of="2026-12-23").answer

    assert answer.status == "not-supported"
    assert any(place.file.endswith("server.cnf") for place in answer.findings[0].where)
