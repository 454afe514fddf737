"""Bytes become the same text in every common encoding, and the text becomes the same bytes again."""

import pytest

from supportable.files.decoding import decode, decode_with_encoding

UNICODE = ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"]
FORMS = [(codec, mark) for codec in UNICODE for mark in ("", "\ufeff")]
TEXTS = ["host,os\r\ndb1,RHEL 8\r\n", "site: Zürich\n", "host,os,site\ndb1,RHEL 8,Café", "host;site\ndb1;Köln – 5 €\ndb2;Besançon\n"]


@pytest.mark.parametrize(("codec", "mark"), [*FORMS, ("cp1252", "")])
def test_text_is_read_and_written_back_in_its_own_encoding(codec, mark):
    for text in TEXTS:
        data = (mark + text).encode(codec)
        found = decode_with_encoding(data)
        assert (found.text, found.is_cut) == (text, False)
        assert found.encoding.encode(text) == data


@pytest.mark.parametrize(("codec", "mark"), FORMS)
def test_a_file_cut_within_a_character_says_so_and_keeps_the_rest(codec, mark):
    for start in ("host,site\ndb1,Köln\ndb2,", "host,site\ndb1,Köln\ndb22,"):
        for last in "é€😀":
            for missing in range(1, len(last.encode(codec))):
                found = decode_with_encoding((mark + start + last).encode(codec)[:-missing])
                assert (found.text, found.is_cut) == (start + "\ufffd", True)


@pytest.mark.parametrize("codec", UNICODE)
def test_a_mark_alone_is_an_empty_text(codec):
    assert decode("\ufeff".encode(codec)) == decode(b"") == ""


@pytest.mark.parametrize("cell", ["✓", "✅", "a\xa0b", "1\xa0€", "Москва"])
def test_utf_8_with_many_symbols_stays_utf_8(cell):
    for rows in (1, 2, 10, 100):
        text = "Server;OS;Backup\r\n" + "".join(f"db{row};RHEL 8;{cell}\r\n" for row in range(rows))
        assert decode(text.encode()) == text


@pytest.mark.parametrize(
    "data", ["Zürich".encode("cp1252"), "host,site\ndb1,東京\n".encode("shift_jis"), b"host,os\ndb1,RHEL 8\n\0\0\0\0\0"]
)
def test_a_short_text_is_not_taken_for_utf_16(data):
    assert len(decode(data)) == len(data)
