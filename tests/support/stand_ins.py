"""Stand-ins on loopback for Slack, Teams and Microsoft 365. They check and answer as the providers' documents say; none is the real one."""

import base64
import json
import select
import socket
import ssl
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from urllib.parse import parse_qsl

from aiosmtpd.smtp import AuthResult

from mail_server import MailServer, WebhookReceiver

TEAMS_BYTES_MAX = 28_000


def answer(handler: BaseHTTPRequestHandler, status: int, text: str) -> None:
    handler.send_response(status)
    handler.send_header("content-length", str(len(text.encode())))
    handler.end_headers()
    handler.wfile.write(text.encode())


class Chat(WebhookReceiver):
    """An incoming webhook of Slack at `/slack`, and a workflow of Teams at `/teams`. `shown` has the text and the links of each message."""

    def __init__(self, tls: ssl.SSLContext | None = None) -> None:
        super().__init__(tls)
        self.shown: list[tuple[str, list[str]]] = []
        self.replies = {"/slack": self._slack, "/teams": self._teams}

    def _slack(self, handler: BaseHTTPRequestHandler) -> None:
        """The blocks are those of the types in Slack's own SDK."""
        message = json.loads(self.posts[-1].body)
        if not message.get("text"):
            return answer(handler, 400, "no_text")
        sections = [section for block in message["blocks"] if block["type"] == "rich_text" for section in block["elements"]]
        runs = [run for section in sections if section["type"] == "rich_text_section" for run in section["elements"]]
        if not all(run["text"] and (run["type"] == "text" or (run["type"] == "link" and run["url"])) for run in runs):
            return answer(handler, 400, "invalid_blocks")
        self.shown.append(("".join(run["text"] for run in runs), [run["url"] for run in runs if "url" in run]))
        return answer(handler, 200, "ok")

    def _teams(self, handler: BaseHTTPRequestHandler) -> None:
        """The workflow accepts everything at once, and then shows only a card that is small enough."""
        body = self.posts[-1].body
        message = json.loads(body)
        for attachment in message["attachments"] if message.get("type") == "message" and len(body) <= TEAMS_BYTES_MAX else ():
            card = attachment["content"]
            if (attachment["contentType"], card["type"]) == ("application/vnd.microsoft.card.adaptive", "AdaptiveCard"):
                blocks = [block for block in card["body"] if block["type"] == "RichTextBlock"]
                runs = [run for block in blocks for run in block["inlines"] if run["type"] == "TextRun"]
                links = [run["selectAction"]["url"] for run in runs if "selectAction" in run]
                self.shown.append(("\n".join(run["text"] for run in runs), links))
        answer(handler, 202, "")


class TokenEndpoint(WebhookReceiver):
    """Entra ID's endpoint for client credentials, at `/token`. Its tokens are as long as real ones."""

    def __init__(self, tls: ssl.SSLContext | None = None) -> None:
        super().__init__(tls)
        self.secret, self.issued = "open sesame", []
        self.replies = {"/token": self._token}

    def _token(self, handler: BaseHTTPRequestHandler) -> None:
        form = dict(parse_qsl(self.posts[-1].body.decode()))
        wanted = {"grant_type": "client_credentials", "client_id": "app", "scope": "https://outlook.office365.com/.default"}
        if form != {**wanted, "client_secret": self.secret}:
            refusal = {"error": "invalid_client", "error_description": "AADSTS7000215: Invalid client secret provided.\r\nTrace ID: 1"}
            return answer(handler, 401, json.dumps(refusal))
        self.issued.append(f"token-{len(self.issued)}-" + "x" * 1500)
        return answer(handler, 200, json.dumps({"token_type": "Bearer", "expires_in": 3599, "access_token": self.issued[-1]}))


class Microsoft365(MailServer):
    """Takes mail after STARTTLS and a login. `logins` has the mechanism of each attempt; `accepted` has the secrets that are right."""

    def __init__(self, tls: ssl.SSLContext, accepted: list[str]) -> None:
        super().__init__(tls_context=tls, require_starttls=True, auth_required=True, authenticator=self._password)
        self.logins, self.accepted, self.refusal = [], accepted, "535 5.7.3 Authentication unsuccessful"

    async def auth_XOAUTH2(self, server, _arguments) -> AuthResult:
        await server.push("334 ")
        # aiosmtpd limits lines to 1,001 bytes, which a token exceeds.
        line = b""
        while not line.endswith(b"\n"):
            line += await server._reader.read(4096)
        sent = base64.b64decode(line).decode()
        return self._result("XOAUTH2", sent in [f"user=supportable@example.com\1auth=Bearer {token}\1\1" for token in self.accepted])

    def _password(self, _server, _session, _envelope, mechanism, login) -> AuthResult:
        return self._result(mechanism, login.password.decode() in self.accepted)

    def _result(self, mechanism: str, is_right: bool) -> AuthResult:
        self.logins.append(mechanism)
        return AuthResult(success=is_right, handled=False, message=None if is_right else self.refusal)


class Proxy:
    """An HTTP proxy that tunnels to other ports of loopback. `tunnels` has the target and the login of each request."""

    def __init__(self) -> None:
        tunnels = self.tunnels = []

        class Handler(BaseHTTPRequestHandler):
            def do_CONNECT(self) -> None:
                tunnels.append((self.path, self.headers["proxy-authorization"]))
                with socket.create_connection(("127.0.0.1", int(self.path.rpartition(":")[2]))) as target:
                    self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n")
                    other = {self.connection: target, target: self.connection}
                    while data := (source := select.select(other, [], [])[0][0]).recv(65536):
                        other[source].sendall(data)

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self._server.handle_error = lambda *_: None  # clients hang up
        self.port = self._server.server_port

    def __enter__(self) -> Proxy:
        Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._server.server_close()
