"""A publisher's signing key, and the fingerprint by which users trust it."""

import re
from hashlib import sha256
from pathlib import Path

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from securesystemslib.signer import CryptoSigner, Key

from supportable.errors import UsageError, reason_of
from supportable.files.save import check_output_paths, save_files

_FINGERPRINT = re.compile(r"[0-9a-f]{64}")


def fingerprint_of(key: Key) -> str:
    """Return the SHA-256 of a public key. A feed's own key ids are not used, because a feed can choose them."""
    return sha256(f"{key.keytype} {key.scheme} {key.keyval.get('public')}".encode()).hexdigest()


def parse_fingerprint(text: str) -> str:
    """Normalise a fingerprint entered by the user."""
    plain = re.sub(r"[\s:]", "", text.casefold())
    if not _FINGERPRINT.fullmatch(plain):
        raise UsageError(f"`{text}` is not a key fingerprint", hint="ask the publisher for it: it has 64 hexadecimal digits")
    return plain


def create_key(path: Path, password: str) -> None:
    """Write a new private key that only its owner can read. An existing file is never replaced."""
    if path.exists():
        raise UsageError(f"`{path}` already exists", hint="omit `--new-key` to sign with it")
    check_output_paths([path], replace=False)
    protection = serialization.BestAvailableEncryption(password.encode()) if password else serialization.NoEncryption()
    pem = Ed25519PrivateKey.generate().private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, protection)
    save_files([(path, pem)])


def load_signer(path: Path, password: str) -> CryptoSigner:
    """Return the signer for a private key in PEM."""
    try:
        data = path.read_bytes()
        return CryptoSigner(serialization.load_pem_private_key(data, password.encode() if password and b"ENCRYPTED" in data else None))
    except OSError as error:
        raise UsageError(f"the key `{path}` cannot be read: {reason_of(error)}", hint="add `--new-key` to create one") from None
    except ValueError, TypeError, UnsupportedAlgorithm:
        hint = "specify a private key in PEM format, and set SUPPORTABLE_KEY_PASSWORD if it has a password"
        raise UsageError(f"`{path}` is not a private key, or its password is missing or wrong", hint=hint) from None
