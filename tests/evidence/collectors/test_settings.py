"""The settings that are collected from configuration files that can contain passwords."""

from __future__ import annotations

from supportable.evidence.collectors.settings import galera_settings, patroni_settings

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


def test_a_value_is_saved_completely_or_not_at_all():
    """Half a name would be a false fact."""
    address = 'wsrep_cluster_address = "gcomm://a,b?pc.wait_prim=no"'

    assert galera_settings(f"{address}\nwsrep_cluster_name=a+b\n") == f"{address}\n\n"


def test_a_file_without_such_settings_is_not_taken():
    """The options of a client, and a template, name no cluster."""
    assert galera_settings("[client]\npassword=x\n#wsrep_on=ON\n") == patroni_settings("etcd:\n  host: a\n") == ""
