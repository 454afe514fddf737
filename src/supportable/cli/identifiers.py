"""Argument types that turn the name of a vendor or document, as people type it, into its identifier."""

from __future__ import annotations

import re

_KB = re.compile(r"(?:KB)?[ -]?([0-9]{5,8})", re.IGNORECASE)


def issuer(text: str) -> str:
    """Return the identifier of an issuer: the vendor that publishes a policy.

    >>> issuer("Red Hat"), issuer("vmware")
    ('red-hat', 'broadcom')
    """
    # Imported here because few commands name a vendor, and the command must start fast.
    from supportable.evidence.names import issuer_called

    return issuer_called(text)


def document(text: str) -> str:
    """Return the identifier of a document. A bare article number becomes a `KB` number; an old `Q` number is left as it is.

    >>> document("kb 810986"), document("810986"), document("Q224971"), document("article-3069031")
    ('KB810986', 'KB810986', 'Q224971', 'article-3069031')
    """
    match = _KB.fullmatch(text.strip())
    return f"KB{match[1]}" if match else text
