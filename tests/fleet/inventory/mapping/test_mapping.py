"""How mappings interpret cells, and how their errors are reported."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from supportable.errors import MappingError
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS
from supportable.fleet.inventory.mapping.cell_values import NO_FACTS, parse_canonical
from supportable.fleet.inventory.mapping.load import load_name_tables, read_mapping
from supportable.fleet.inventory.mapping.model import Column

pytestmark = pytest.mark.quick

HEAD = "mapping: m\nrows: node\nkey: id\ncolumns:\n  host: nodes.name\n"

WRONG = {
    "mapping: m\nrows: node\nkey: id\ncolumn: {}\ncolumns: {a: cluster.name}": ("4:1: unknown key `column`", "did you mean `columns`?"),
    "mapping: m\nrows: nodes\nkey: id\ncolumns: {a: cluster.name}": ("2:7: `nodes` is not a value of `rows`", "did you mean `node`?"),
    "mapping: m\nrows: node\ncolumns: {a: cluster.name}": ("1:1: `key` is missing", "set `key` to a column name"),
    "mapping: m\nrows: node\nkey: [id, id]\ncolumns: {a: cluster.name}": ("3:6: the column `id` appears twice in `key`", ""),
    "mapping: m\nrows: node\nkey: id\ncolumns: {}": ("`columns` is missing or empty", ""),
    HEAD + "  a: cluster.nam\n": ("6:6: unknown field `cluster.nam`", "did you mean `cluster.name`?"),
    HEAD + "  a: cluster.name\n  a: cluster.service\n": ("7:3: duplicate key `a`", ""),
    HEAD + "  a: cluster.name\n  b: cluster.name\n": ("7:3: `cluster.name` is set by two columns", "the column `a` sets it on line 6"),
    HEAD + "  a: {field: cluster.service, values: {x: mcss}}\n": ("`mcss` is not a value of `cluster.service`", "did you mean `mscs`?"),
    HEAD + "  a: {field: cluster.service, values: {x: mscs, X: lifekeeper}}\n": ("the word `X` appears twice", ""),
    HEAD + "  a: {field: cluster.service, values: {x: mscs}, absent: [X]}\n": ("`x` has two meanings in the column `a`", ""),
    HEAD + "  a: {names: product}\n": ("`product` is not a name table", "did you mean `products`?"),
    HEAD + "  a: {names: products, field: cluster.name}\n": ("needs exactly one of `field`, `names` and `each`", ""),
    HEAD + "  a: {names: products, absent: [x]}\n": ("`absent` applies only to a column with `field`", ""),
    HEAD + "  a: {field: cluster.name, item: 1}\n": ("`item` cannot be used", ""),
    HEAD + "  a: contracts.party\n": ("`contracts.party` cannot be used with `rows: node`", ""),
    HEAD + "  a: {each: nodes, columns: {b: nodes.name}}\n": ("`each` cannot be used with `rows: node`", ""),
    HEAD + "complete: {node: true}\n": ("`node` is not a list of this mapping", ""),
    HEAD + "complete: {nodes: perhaps}\n": ("`complete` does not specify when the list of nodes is complete", ""),
    HEAD + "csv: {delimiter: ab}\n": ("`ab` is not a delimiter", ""),
    HEAD + "csv: {encoding: utf-88}\n": ("`utf-88` is not an encoding", "did you mean `utf-8`?"),
    HEAD + "dates: TT.MM.JJJJ\n": ("`TT.MM.JJJJ` is not a date format", "DD.MM.YYYY"),
    HEAD + "clusters: nodes.csv\n": ("`clusters` must specify a file and two of its columns", "cluster: COLUMN"),
    HEAD + "names: {products: {A: {workload.relase: '2007'}}}\n": ("unknown field `workload.relase`", "did you mean `workload.release`?"),
    HEAD + "names: {products: {A: {workload.release: '2008'}}}\n": ("`2008` is not a value of `workload.release`", ""),
    HEAD + "names: {mine: {A: {workload.release: '2007', nodes.virtual: true}}}\n": ("fields of both the deployment and its items", ""),
    "mapping: m\nrows: deployment\nkey: id\ncolumns: {os: {names: operating-systems}}": (
        "`nodes.os.release` belongs to each of the nodes",
        "",
    ),
    "mapping: m\nrows: deployment\nkey: id\ncolumns: {a: {each: nodes, columns: {b: cluster.name}}}": (
        "`cluster.name` is not a field of the nodes",
        "",
    ),
    "mapping: m\nrows: deployment\nkey: id\ncolumns: {a: {field: nodes.name, item: 65}}": ("`item` is not a number from 1 to 64", ""),
    "mapping: m\nrows: deployment\nkey: id\ncomplete: {nodes: true}\ncolumns: {a: cluster.name}": (
        "refers to nodes, but no column maps to them",
        "",
    ),
    "- a": ("a mapping file must consist of keys and values", ""),
    "": ("the mapping is empty", ""),
    "a: [": ("invalid YAML or JSON", ""),
}


@pytest.mark.parametrize("text", WRONG)
def test_mapping_errors_are_reported_with_their_location(text):
    """Each error has its file, line and column where known, and a hint."""
    with pytest.raises(MappingError) as caught:
        read_mapping(text, "m.yaml")

    expected_message, hint = WRONG[text]
    assert re.search(
        r"(?m)^m\.yaml(:\d+:\d+)?: .*"
        + re.escape(expected_message.partition(": ")[2] if re.match(r"\d", expected_message) else expected_message),
        str(caught.value),
    )
    assert expected_message in str(caught.value) and hint in str(caught.value)


def test_all_problems_of_a_mapping_are_reported_at_once():
    """Three separate errors are reported as three problems."""
    with pytest.raises(MappingError) as caught:
        read_mapping(HEAD + "  a: cluster.nam\n  b: {names: product}\ncomplete: {node: true}\n", "m.yaml")

    assert len(caught.value.problems) == 3


@given(st.sampled_from([(name, value) for name, field in FIELDS.items() if field.kind == "name" for value in field.values]), st.text(" \t"))
def test_case_and_white_space_are_ignored_and_nothing_else_is_guessed(named, space):
    """A value is recognised in any letter case and with surrounding spaces, but extra letters are left unread."""
    name, value = named
    column = Column("c", (name,))

    assert column.meaning(f"{space}{value.upper()}{space}") == {name: value}
    assert column.read(value + "qq").whole is None


@given(st.sampled_from(list(FIELDS)), st.sampled_from(["", "  ", "None", "NULL", "n/a", "-", "?"]))
def test_no_word_means_absent_unless_the_mapping_says_so(name, word):
    """Placeholders that tools write for "no value" never make a fact absent or a number zero. In a yes/no column, `None` is no."""
    meaning = Column("c", (name,)).meaning(word)

    if FIELDS[name].kind == "text" and word.strip():
        assert meaning == {name: word}
    elif FIELDS[name].kind == "boolean" and word == "None":
        assert meaning == {name: False}
    elif not word.strip():
        assert meaning is NO_FACTS
    else:
        assert meaning is None


def test_the_value_keys_of_a_mapping_are_applied():
    """`absent`, `unknown` and `values` work as documented; no service pack means service pack 0."""
    column = Column(
        "c", ("cluster.service",), {"vcs": {"cluster.service": "veritas-cluster-server"}}, frozenset({"?"}), frozenset({"none"})
    )

    assert column.meaning("VCS") == {"cluster.service": "veritas-cluster-server"}
    assert column.meaning(" ? ") is NO_FACTS
    assert column.meaning("None") == {"cluster.service": ABSENT}
    assert Column("c", ("workload.service_pack",), absent=frozenset({"-"})).meaning("-") == {"workload.service_pack": 0}


@pytest.mark.parametrize(("text", "value"), [("1", 1), ("1.0", 1), ("1.5", None), ("-1", None), ("SP1", None), ("1e3", None), ("١", None)])
def test_integers_are_read_as_tools_export_them(text, value):
    """An integer column with empty cells is exported as `1.0`; no other decimal counts as an integer."""
    assert parse_canonical(FIELDS["workload.service_pack"], text) == value


def test_the_names_in_the_kb_810986_table_are_recognised(kb810986):
    """Inventories can use every product and operating system name from that table."""
    text = kb810986.read_text(errors="replace")
    table = text[text.index("Exchange versionOperating system version") :].splitlines()[1:15]
    products, systems = load_name_tables()["products"], load_name_tables()["operating-systems"]

    assert len(table) == 14
    for line in table:
        # The two cells of a line stand together without a mark between them.
        assert "nodes.os.release" in (systems.meaning(line) or {}), line
        assert ("Exchange" in line) == ("workload.release" in (products.meaning(line) or {})), line


@pytest.mark.parametrize(
    ("table", "text", "meaning"),
    [
        ("products", "Microsoft Exchange Server 2007 Enterprise SP1", "exchange-server 2007 enterprise 1"),
        ("products", "SQL 2016 Std", "sql-server sql-server-2016 standard"),
        ("operating-systems", "W2K16", "windows-server-2016"),
        ("operating-systems", "Linux Red Hat 8.10", "rhel-8 10"),
        ("cluster-services", "Microsoft-Clusterdienst", "mscs"),
        ("cluster-services", "none", ""),
        ("cluster-services", "Pacemkaer", ""),
        ("operating-systems", "Windows Server 2016 or later", ""),
        ("operating-systems", "Windows Server 2016/2019", ""),
        ("domain-roles", "3", "member-server"),
        ("exchange-editions", "StandardEvaluation", "standard-evaluation"),
    ],
)
def test_names_in_exports_are_interpreted_without_guessing(table, text, meaning):
    """A name gives only what it states; a range, two releases, a typo and `none` are counted as unrecognised."""
    found = load_name_tables()[table].meaning(text) or {}

    assert {str(value) for value in found.values()} == set(meaning.split())


def test_the_name_tables_agree_with_the_readers():
    """Service names and domain role numbers never map to a different value in an inventory than in evidence."""
    from supportable.evidence.readers.naming.cluster_services import SIGNATURES
    from supportable.evidence.readers.naming.windows_releases import DOMAIN_ROLES

    for signature in SIGNATURES:
        named = load_name_tables()["cluster-services"].meaning(signature.service)
        assert named in (None, {"cluster.service": signature.product})
    for number, role in DOMAIN_ROLES.items():
        assert load_name_tables()["domain-roles"].meaning(str(number)) == {"nodes.domain_role": role}


def test_a_version_may_be_in_a_separate_column():
    """`with` appends another column to a name, so that `Linux Red Hat` and `8.10` form one release."""
    mapping = read_mapping(HEAD + "  os: {names: operating-systems, with: os_version}\n", "m.yaml")

    assert mapping.columns[-1].version_column == "os_version"
    assert "os_version" in mapping.columns_read()
