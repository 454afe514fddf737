"""Encodes a few strings as one value for a URL or a cookie. The value is neither secret nor signed."""

import json
from base64 import b64decode, urlsafe_b64encode


def encode_texts(*texts: str) -> str:
    """Return the strings as URL-safe Base64."""
    return urlsafe_b64encode(json.dumps(texts).encode()).decode()


def decode_texts(value: str, count: int) -> list[str] | None:
    """Return the strings, or `None` unless the value encodes exactly `count` of them, not all empty.

    >>> decode_texts(encode_texts("a", "ä"), 2), decode_texts(encode_texts("a"), 2), decode_texts("?", 1)
    (['a', 'ä'], None, None)
    """
    try:
        texts = json.loads(b64decode(value, b"-_", validate=True))
        if not isinstance(texts, list) or len(texts) != count:
            return None
        # This raises if an item is no string, or has an unpaired surrogate.
        content = "".join(texts).encode()
        return texts if content else None
    except ValueError, TypeError, RecursionError:
        return None
