r"""Turns the bytes of an evidence file into the text that all readers get.

>>> as_evidence("a.txt", "> Site: Köln\n".encode("utf-16"))
Evidence(name='a.txt', text='Site: Köln\n')
"""

import re

from supportable.evidence.pasted.unwrapping import unwrap_text
from supportable.evidence.readers.reader import CUT_CHARACTER, Evidence
from supportable.files.decoding import decode_with_encoding

# An XML declaration, or without one, the section `all` of EXPRESSCLUSTER's `clp.conf`.
_DECLARED_ENCODING = re.compile(
    rb"\s*+[^<]{0,400}+"  # A prompt may stand above it.
    rb"""(?:<\?xml[^>]{0,200}\bencoding\s*=\s*["']([\w.-]{1,40})["']|<(?s:.{0,8192}?)<(?:encode|charset)>([\w.-]{1,40})</)"""
)
# For the East Asian names, the codecs are the supersets that Windows writes.
_CODECS = {
    **dict.fromkeys(("sjis", "shift_jis", "shift-jis"), "cp932"),
    **dict.fromkeys(("euc-jp", "eucjp"), "euc_jp"),
    "gb2312": "gb18030",
    "koi8-r": "koi8_r",
    **{f"windows-{page}": f"cp{page}" for page in range(1250, 1259)},
    **{f"iso-8859-{part}": f"iso8859_{part}" for part in range(1, 17) if part != 12},
}


def as_evidence(name: str, data: bytes) -> Evidence:
    """Return a whole file as text, without what pasting has added."""
    return unwrap_text(Evidence(name, text_of(data)))


def text_of(data: bytes) -> str:
    """Return the text of a whole file, in the code page that it states, if it does."""
    decoding = decode_with_encoding(data)
    declaration = _DECLARED_ENCODING.match(data)
    codec = _CODECS.get((declaration[1] or declaration[2]).decode().lower()) if declaration else None
    # Pasting converts a text to UTF-8, and leaves its declaration as it is.
    return data.decode(codec, "replace") if codec and decoding.encoding.codec != "utf_8" else decoding.text


def text_of_beginning(data: bytes) -> str:
    """Return the text of a file's beginning, without the half of a character at which it may end."""
    return text_of(data).removesuffix(CUT_CHARACTER)
