"""Names as inventories spell them give their release: in French, by a code name, in short, or without the minor version."""

import pytest

from supportable.errors import DeploymentFileError
from supportable.evidence.names import understand
from supportable.evidence.names.written import read_value
from supportable.evidence.read import read_files
from supportable.facts.field_names import PRODUCT, RELEASE, SYSTEM

pytestmark = pytest.mark.quick

FENCING = "cluster.fencing_enabled"


@pytest.mark.parametrize(
    ("text", "field", "value"),
    [
        ("Windows XP Professionnel SP3", SYSTEM, "windows-desktop-xp"),
        ("Microsoft Windows 7 Édition Intégrale", SYSTEM, "windows-desktop-7"),
        ("Microsoft Windows Server 2008 R2 Entreprise", SYSTEM, "windows-server-2008-r2"),
        ("Microsoft Windows Server 2016 Standard Evaluierung", SYSTEM, "windows-server-2016"),
        ("SQL Server 2014 Édition Entreprise", RELEASE, "sql-server-2014"),
        ("ubuntu bionic", SYSTEM, "ubuntu-18.04"),
        ("Ubuntu Server Jammy Jellyfish", SYSTEM, "ubuntu-22.04"),
        ("Ubuntu 24.04.1 LTS noble", SYSTEM, "ubuntu-24.04"),
        ("Ubuntu mantic 23.10", SYSTEM, "ubuntu-23.10"),
        ("ubuntu trusty", SYSTEM, "ubuntu-15.10-or-earlier"),
        ("Debian 10.13 buster", SYSTEM, "debian-10"),
        ("Debian GNU/Linux bullseye", SYSTEM, "debian-11"),
        ("PG13", RELEASE, "postgresql-13"),
        ("pg 9.6", RELEASE, "postgresql-9.6"),
        ("Oracle Database 12c Enterprise Edition Release 12.1.0.2.0", RELEASE, "oracle-database-12.1"),
        ("stonith-enabled=false", FENCING, False),
        ('stonith-enabled="false"', FENCING, False),
        ("STONITH enabled: no", FENCING, False),
        ("stonith-enabled false", FENCING, False),
        ("fencing-enabled = true", FENCING, True),
        ("désactivé", FENCING, False),
    ],
)
def test_all_of_a_spelling_is_read(text, field, value):
    read = read_value(text, PRODUCT if field == RELEASE else field)

    assert (read.stated[field], read.unread, read.has_typo, read.assumption) == (value, (), False, "")


def test_other_settings_stay_unread():
    read = read_value("stonith-enabled=false no-quorum-policy=ignore", FENCING)

    assert (read.stated, [unread.words for unread in read.unread]) == ({FENCING: False}, ["no-quorum-policy=ignore"])


@pytest.mark.parametrize(
    ("text", "release"),
    [
        ("Oracle 11g", "oracle-database-11.2"),
        ("Oracle Database 12c Enterprise Edition", "oracle-database-12.2"),
        ("MySQL 5.x", "mysql-5.7"),
        ("PostgreSQL 9", "postgresql-9.6"),
        ("Db2 10", "ibm-db2-10.5"),
    ],
)
def test_the_newest_release_stands_for_a_name_if_all_have_ended(text, release):
    read = read_value(text, PRODUCT)

    assert (read.stated[RELEASE], read.unread) == (release, ())
    assert text in read.assumption


@pytest.mark.parametrize("text", ["MySQL 8", "MariaDB 10", "Oracle 9", "PG", "PG 99"])
def test_a_name_that_may_be_a_supported_release_stays_open(text):
    assert RELEASE not in read_value(text, PRODUCT).facts


@pytest.mark.parametrize(("text", "release"), [("Debian 12 stretch cluster", "debian-12"), ("Ubuntu 24.04, focal point", "ubuntu-24.04")])
def test_a_code_name_counts_only_after_its_product(text, release):
    assert understand(text).fields[SYSTEM] == release


@pytest.mark.parametrize("key", ["application", "os", "hypervisor"])
def test_an_empty_key_is_not_reported_under_another_name(key):
    with pytest.raises(DeploymentFileError, match="this key has no value"):
        read_files({"a.yaml": f"nodes: 2\n{key}:\n"})
