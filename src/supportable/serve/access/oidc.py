"""Sign-in with OpenID Connect: the authorization code flow with PKCE and a nonce. Authlib verifies the ID token.

An attempt is stored only in a cookie of the browser that began it, so any server can finish it, and no other browser can.
"""

from __future__ import annotations

import logging
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple

from authlib.integrations.base_client import BaseApp, FrameworkIntegration, OAuth2Mixin, OAuthError, OpenIDMixin
from authlib.integrations.httpx_client import OAuth2Client

from supportable.files.addresses import address_problem
from supportable.serve.access.people import Person, person_from
from supportable.serve.config import OpenId
from supportable.serve.refusals import Refusal

TIMEOUT_S = 10
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "jwks_uri", "userinfo_endpoint")
_log = logging.getLogger("supportable.serve")


class Attempt(NamedTuple):
    """A sign-in that has begun: where to send the browser, and the secrets that finishing it needs."""

    url: str
    state: str
    nonce: str
    verifier: str


class _Client(OAuth2Mixin[Any], OpenIDMixin, BaseApp[Any]):
    client_cls = OAuth2Client


class Provider:
    """The configured provider. It is first contacted at the first sign-in, so the server starts while it is down."""

    def __init__(self, settings: OpenId, redirect_uri: str) -> None:
        self._settings, self._redirect_uri = settings, redirect_uri
        self._client = _Client(
            FrameworkIntegration("supportable"),
            client_id=settings.client_id,
            client_secret=settings.client_secret,
            server_metadata_url=f"{settings.issuer.rstrip('/')}/.well-known/openid-configuration",
            client_kwargs={"scope": " ".join(settings.scopes), "code_challenge_method": "S256", "timeout": TIMEOUT_S},
        )

    def begin(self) -> Attempt:
        """Return a new attempt."""
        with self._asking():
            begun = self._client.create_authorization_url(self._redirect_uri)
        return Attempt(begun["url"], begun["state"], begun["nonce"], begun["code_verifier"])

    def finish(self, code: str, *, nonce: str, verifier: str) -> Person:
        """Redeem a code, and return the person whom the ID token names. Claims that it lacks are taken from the UserInfo endpoint."""
        with self._asking():
            token = self._client.fetch_access_token(self._redirect_uri, code=code, code_verifier=verifier)
            verified = self._client.parse_id_token(token, nonce)
            if not verified or not verified["sub"]:
                raise OAuthError("no ID token")
            claims: Mapping[str, Any] = verified
            if not {self._settings.groups_claim, "email"} <= set(claims) and self._client.server_metadata.get("userinfo_endpoint"):
                claims = {**self._client.userinfo(token={**token, "userinfo": verified}), **verified}
        groups = claims.get(self._settings.groups_claim)
        email = str(claims.get("email") or "") if claims.get("email_verified") not in (False, "false") else ""
        name = str(claims.get("preferred_username") or email or claims.get("name") or claims["sub"])
        listed = [group for group in (groups if isinstance(groups, list) else [groups]) if isinstance(group, str)]
        return person_from(f"{claims['iss']} {claims['sub']}", name, email, listed)

    @contextmanager
    def _asking(self) -> Iterator[None]:
        """Check the provider's metadata, and turn failures into refusals. Details go to the log only: they may quote the provider."""
        try:
            metadata = self._client.load_server_metadata()
            for name in _ENDPOINTS:
                if name in metadata and (why := address_problem(metadata[name])):
                    raise ValueError(f"its {name} {why}")
            yield
        except OAuthError as error:
            _log.warning("the sign-in was refused: %r", str(error)[:300])
            hint = "sign in again; if it fails again, the operator finds the cause in the server's log"
            raise Refusal(401, "the reply of the sign-in provider was not accepted", hint) from None
        except Exception as error:
            # Authlib passes on whatever its HTTP and JOSE libraries raise.
            _log.warning("the sign-in provider %s cannot be used: %s: %r", self._settings.issuer, type(error).__name__, str(error)[:300])
            raise Refusal(503, "the sign-in provider cannot be used", "try again later; the cause is in the server's log") from None
