"""Sign-in with OpenID Connect: the authorization code flow with PKCE and a nonce. Authlib verifies the ID token.

`Provider.begin` returns the URL to send the browser to. The browser comes back with a code, which `Provider.finish` exchanges for claims:
the provider's statements about the person, such as name and groups. In between, the `Attempt` is stored only in a cookie of that browser,
so any server can finish it, and no other browser can.
"""

import logging
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple

from authlib.integrations.base_client import BaseApp, FrameworkIntegration, OAuth2Mixin, OAuthError, OpenIDMixin
from authlib.integrations.httpx_client import OAuth2Client

from supportable.files.addresses import address_problem
from supportable.formatting.words import printable
from supportable.serve.access.claims import QUOTED_MAX, TRY_AGAIN, Claims, SignInClaims, describe_claims, require_groups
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
        with self._using_provider():
            authorization = self._client.create_authorization_url(self._redirect_uri)
        return Attempt(authorization["url"], authorization["state"], authorization["nonce"], authorization["code_verifier"])

    def finish(self, code: str, *, nonce: str, verifier: str) -> SignInClaims:
        """Redeem a code, and return the claims of the verified ID token. Those that it lacks are taken from the UserInfo endpoint."""
        with self._using_provider():
            token = self._client.fetch_access_token(self._redirect_uri, code=code, code_verifier=verifier)
            verified = self._client.parse_id_token(token, nonce)
            if not verified or not verified["sub"]:
                raise OAuthError("no ID token")
            user_info = self._user_info(token, verified)
            return SignInClaims({**(user_info or {}), **verified}, is_complete=user_info is not None)

    def _user_info(self, token: Mapping[str, Any], verified: Claims) -> Claims | None:
        """Ask for the claims that the ID token lacks. Return `{}` if there is nothing to ask, and `None` if the request failed.

        A failure only ends the sign-in if it leaves the groups unknown: AD FS often refuses to answer.
        """
        groups_claims = self._settings.groups_claims
        if {*groups_claims, "email"} <= set(verified) or not self._client.server_metadata.get("userinfo_endpoint"):
            return {}
        try:
            return self._client.userinfo(token={**token, "userinfo": verified})
        except Exception as error:
            if set(groups_claims) <= set(verified):
                _log.warning("a sign-in goes on without a new mail address, because UserInfo failed: %s", _describe_error(error))
                return None
            _log.warning("UserInfo was asked for what the ID token lacks: %s", printable(describe_claims(verified, groups_claims)))
            require_groups(verified, groups_claims)
            raise

    @contextmanager
    def _using_provider(self) -> Iterator[None]:
        """Check the provider's metadata, and turn failures into refusals. Details go to the log only: they may quote the provider."""
        try:
            metadata = self._client.load_server_metadata()
            for name in _ENDPOINTS:
                if name in metadata and (why := address_problem(metadata[name])):
                    raise ValueError(f"its {name} {why}")
            yield
        except Refusal:
            raise
        except OAuthError as error:
            raise Refusal(401, "the reply of the sign-in provider was not accepted", TRY_AGAIN, diagnosis=_describe_error(error)) from None
        except Exception as error:
            # Authlib passes on whatever its HTTP and JOSE libraries raise.
            _log.warning("the sign-in provider %s cannot be used: %s", self._settings.issuer, _describe_error(error))
            raise Refusal(503, "the sign-in provider cannot be used", "try again later; the cause is in the server's log") from None


def _describe_error(error: Exception) -> str:
    first_line = str(error).partition("\n")[0].strip()
    return f"{type(error).__name__}: {printable(first_line[:QUOTED_MAX])}"
