"""The settings that are collected from configuration files that can contain passwords."""

import pytest

from shell_collecting import SHELLS, run_awk
from supportable.evidence.collectors.settings import galera_settings, patroni_settings, server_options
from supportable.files.decoding import decode

SECRET = "Zq7 geheim"
IN_PATRONI = (
    "restapi:\n  auth: api:{}",
    "restapi: {{auth: 'api:{}'}}",
    "etcd:\n  password: |\n    name: {}\n\n    mode: {}",
    "postgresql:\n  parameters:\n    archive_command: upload --to {}",
    "postgresql:\n  pg_hba:\n  - host all all all ldap ldapbindpasswd={}",
    "bootstrap:\n  users:\n    admin:\n      name: {}",
    "ttl: 30 # was {}",
    "# {}",
)
IN_GALERA = ("wsrep_sst_auth = backup:{}", "wsrep-sst-auth='a:{}'", "[sst]\nencrypt-key={}", "wsrep_on=ON # {}", "#wsrep_cluster_name={}")


def test_passwords_are_removed_everywhere_and_line_numbers_are_preserved():
    """Also in blocks, lists, comments and commands, where no name says that it is one."""
    for keep, setting, forms in ((patroni_settings, "scope: shop", IN_PATRONI), (galera_settings, "wsrep_cluster_name=shop", IN_GALERA)):
        for form in forms:
            for end in ("\n", "\r\n"):
                text = f"{form.format(SECRET, SECRET)}\n{setting}\n".replace("\n", end)
                kept = keep(text)
                assert "geheim" not in kept and kept.split("\n").index(setting) == text.split(end).index(setting), form


@pytest.mark.system("needs shells and awks")
@pytest.mark.parametrize("shell", SHELLS)
def test_the_shell_script_keeps_the_same_lines(shell, tmp_path):
    """With all the passwords above, unusual values, a byte order mark and either line ending."""
    patroni = [
        "\ufeffscope: 'shop' # ours",
        "name : pg 1",
        "tags:\n\treplicatefrom: a",
        "ttl: a+b",
        "mode:x",
        "citus: # x\n  database: [a]",
    ]
    galera = ["\ufeff[galera] x", "WSREP-ON", "loose_wsrep_on = 'ON'", "wsrep_cluster_name=a+b", " binlog_format=ROW", "flashback=a/b"]
    further = ["!includedir /{}", "[mysqld]", "report_password={}", "binlog_format=ROW"]
    for kind, keep, lines in (
        ("patroni", patroni_settings, [*patroni, *IN_PATRONI]),
        ("galera", galera_settings, [*galera, *IN_GALERA]),
        ("galera", galera_settings, further),
        ("mysqld", server_options, further),
    ):
        whole = "\n".join(lines).replace("{}", SECRET) + "\n"
        for text in (whole, whole.replace("\n", "\r\n"), lines[-1]):
            assert run_awk("settings.awk", text.encode(), shell, tmp_path, f"kind={kind}").decode() == keep(decode(text.encode()))


def test_a_value_is_saved_completely_or_not_at_all():
    """Half a name would be a false fact."""
    address = 'wsrep_cluster_address = "gcomm://a,b?pc.wait_prim=no"'

    assert galera_settings(f"{address}\nwsrep_cluster_name=a+b\n") == f"{address}\n\n"


def test_a_file_without_such_settings_is_not_taken():
    """The options of a client, and a template, name no cluster."""
    assert galera_settings("[client]\npassword=x\n#wsrep_on=ON\n") == patroni_settings("etcd:\n  host: a\n") == ""
