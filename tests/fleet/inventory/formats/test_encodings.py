"""An inventory gives the same rows in every common encoding, loses none in silence, and keeps its encoding when its secrets are removed."""

import gzip
import json

import pytest

from supportable.files import text_lines
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.inventory.secret_removal import remove_secrets
from supportable.fleet.judging import FleetQuestion, opened_fleet

UNICODE = ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"]
FORMS = [*((codec, mark) for codec in UNICODE for mark in ("", "\ufeff")), ("cp1252", "")]
ROWS = [{"Server": "db1", "OS": "RHEL 8.10", "Größe": "5\xa0€"}, {"Server": "münster2", "OS": "RHEL 9.6", "Größe": "Süd – Café"}]


def text_of(rows, name):
    if ".csv" in name:
        return "\n".join(map(",".join, [rows[0], *(row.values() for row in rows)])) + "\n"
    if ".jsonl" in name:
        return "".join(json.dumps(row, ensure_ascii=False) + "\n" for row in rows)
    return json.dumps({"result": rows}, ensure_ascii=False, indent=1)


def save(path, data):
    path.write_bytes(gzip.compress(data) if path.suffix == ".gz" else data)
    return path


def read(path, encoding=None):
    tally = InventoryTally()
    with open_inventory(str(path), encoding=encoding) as inventory:
        [source] = inventory.sources
        return [row for batch in source.batches(list(source.columns()), {}, tally) for row in batch.to_pylist()], tally


@pytest.mark.parametrize("name", ["a.csv", "a.csv.gz", "a.json", "a.json.gz", "a.jsonl", "a.jsonl.gz"])
def test_every_encoding_gives_the_same_rows(tmp_path, name):
    for codec, mark in FORMS:
        rows, tally = read(save(tmp_path / name, (mark + text_of(ROWS, name)).encode(codec)))

        assert (rows, tally.rows) == (ROWS, 2), (codec, mark)
        assert ("read as Windows-1252" in str(tally.notes)) == (codec == "cp1252")


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl"])
def test_accents_only_in_the_last_of_200_000_rows(tmp_path, name):
    plain, last = {"Server": "db1", "Site": "Ulm"}, {"Server": "db2", "Site": "Süd – Café"}
    *header, plain_line, last_line = text_of([plain, last], name).splitlines(keepends=True)
    text = "".join(header) + plain_line * 199_999 + last_line.rstrip()
    for codec in ("utf-8", "utf-16-le", "cp1252"):
        rows, _ = read(save(tmp_path / name, text.encode(codec)))

        assert (len(rows), rows[-1]) == (200_000, last), codec


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl"])
def test_bytes_after_the_sampled_part_that_do_not_fit_keep_their_row(tmp_path, monkeypatch, name):
    data = text_of([{"Server": "db1", "Site": "Ulm"}, {"Server": "db2", "Site": "Köln"}], name).encode("cp1252")
    monkeypatch.setattr(text_lines, "_SAMPLED_BYTES", data.index(b"db2"))
    rows, tally = read(save(tmp_path / name, data))

    assert [row["Site"] for row in rows] == ["Ulm", "K\ufffdln"]
    assert "in 1 of its lines" in str(tally.notes)


@pytest.mark.parametrize("codec", UNICODE)
def test_the_sampled_part_may_end_within_a_character(tmp_path, monkeypatch, codec):
    text = "Server,Site\n" + "db1,Köln\n" * 1000 + "db2,😀😀\n"
    path = save(tmp_path / "a.csv", text.encode(codec))
    for missing in range(1, 13):
        monkeypatch.setattr(text_lines, "_SAMPLED_BYTES", path.stat().st_size - missing)
        assert text_lines.encoding_of(path).encode(text) == path.read_bytes()


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl"])
@pytest.mark.parametrize("codec", ["utf-8", "utf-16", "utf-32-be"])
def test_a_line_cut_within_a_character_is_reported_also_after_the_removal_of_secrets(tmp_path, name, codec):
    text = text_of([{"Password": "Madeup1", **row} for row in ROWS], name)
    path = save(tmp_path / name, text[: text.index("é") + 1].encode(codec)[:-1])
    for _ in range(2):
        rows, tally = read(path)

        assert [row["Größe"] for row in rows] == ["5\xa0€"]
        assert tally.rows == 2 and len(tally.malformed) == 1
        remove_secrets(path, None)
    assert b"Madeup" not in path.read_bytes().replace(b"\0", b"")


@pytest.mark.parametrize(("name", "emptied"), [("a.csv", ("Madeup1", "")), ("a.json", ('"Madeup1"', "null"))])
def test_the_removal_of_secrets_changes_no_other_byte(tmp_path, name, emptied):
    text = text_of([row | {"Password": "Madeup1"} for row in ROWS], name)
    for codec, mark in FORMS:
        path = save(tmp_path / name, (mark + text).encode(codec))
        remove_secrets(path, None)

        assert path.read_bytes() == (mark + text.replace(*emptied)).encode(codec)


@pytest.mark.parametrize(("codec", "title"), [("shift_jis", "パスワード"), ("gbk", "密码"), ("cp1251", "Пароль"), ("cp949", "비밀번호")])
def test_passwords_are_removed_from_a_sheet_in_another_code_page(tmp_path, codec, title):
    text = f"Server,OS,{title}\ndb1,RHEL 8.10,Madeup1\ndb2,RHEL 9.6,Madeup1\n"
    path = save(tmp_path / "a.csv", text.encode(codec))
    remove_secrets(path, None)

    assert path.read_bytes() == text.replace("Madeup1", "").encode(codec)


def test_a_sheet_in_another_code_page_keeps_its_groups(tmp_path):
    clusters = ["東京", "大阪", "本番サーバー", "検証サーバー"]
    rows = [{"Server": f"db{number}", "Cluster": clusters[number % 4], "OS": "RHEL 9.6"} for number in range(8)]
    path = save(tmp_path / "a.csv", text_of(rows, "a.csv").encode("shift_jis"))
    with opened_fleet(FleetQuestion(str(path))) as (fleet, _):
        groups = [sorted(node["name"] for node in row["nodes"]) for batch in fleet for row in batch.to_pylist()]

    assert sorted(groups) == [[f"db{number}", f"db{number + 4}"] for number in range(4)]
    assert read(path, "shift_jis")[0] == rows
