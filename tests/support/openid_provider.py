"""OpenID providers on loopback: oidc-provider-mock as a real program, and a mock that issues faulty tokens on purpose."""

import json
import os
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from urllib.parse import parse_qsl

from joserfc import jwt
from joserfc.jwk import ECKey

from fixed_day import extend_python_path
from prerequisites import require
from team_server import ACCESS, free_port


def config_for(issuer: str) -> str:
    return f"sign_in: {{oidc: {{issuer: '{issuer}', client_id: console, client_secret_file: secret}}}}{ACCESS}"


@contextmanager
def real_provider(*users: dict) -> Iterator[str]:
    """Yield the issuer of a provider that knows these users, by their claims. It needs an older Authlib than the product."""
    older = Path(sys.prefix, "oidc-provider")
    require(older.is_dir(), f"the provider's Authlib is not installed: pip install --no-deps --target {older} Authlib==1.9.12")
    port, claims = free_port(), [f"--user-claims={json.dumps(user)}" for user in users]
    command = [Path(sys.executable).with_name("oidc-provider-mock"), f"--port={port}", "--require-nonce=true", *claims]
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    with subprocess.Popen(command, env={**os.environ, "PYTHONPATH": extend_python_path(older)}, **quiet) as process:
        try:
            while True:
                assert process.poll() is None, "the provider did not start"
                with suppress(OSError), socket.create_connection(("127.0.0.1", port)):
                    break
                time.sleep(0.05)
            yield f"http://127.0.0.1:{port}"
        finally:
            process.kill()


class MockProvider:
    """Answers every code with an ID token of `claims`, signed with `signing_key`. `redeemed` has the forms that were posted to it.

    `refusals` has, for some paths, the status and the document to answer with instead.
    """

    def __init__(self) -> None:
        self.key = self.signing_key = ECKey.generate_key("P-256", {"kid": "1"})
        self.claims, self.userinfo, self.redeemed, self.is_down = {}, {}, [], False
        self.refusals: dict[str, tuple[int, dict]] = {}
        provider = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                if self.command == "POST":
                    provider.redeemed.append(dict(parse_qsl(self.rfile.read(int(self.headers["content-length"])).decode())))
                status, document = provider.refusals.get(self.path) or (200, provider.document(self.path))
                self.send_response(503 if provider.is_down else status)
                self.send_header("content-type", "application/json")
                self.end_headers()
                self.wfile.write(json.dumps(document).encode())

            do_POST = do_GET

            def log_message(self, *_: object) -> None:
                pass

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.issuer = f"http://127.0.0.1:{self._server.server_port}"

    def document(self, path: str) -> dict:
        if path == "/token":
            return {
                "access_token": "a",
                "token_type": "Bearer",
                "id_token": jwt.encode({"alg": "ES256", "kid": "1"}, self.claims, self.signing_key),
            }
        endpoints = {f"{name}_endpoint": f"{self.issuer}/{name}" for name in ("authorization", "token", "userinfo")}
        metadata = {
            "issuer": self.issuer,
            "jwks_uri": f"{self.issuer}/keys",
            "id_token_signing_alg_values_supported": ["ES256"],
            **endpoints,
        }
        return {"/keys": {"keys": [self.key.as_dict(private=False)]}, "/userinfo": self.userinfo}.get(path, metadata)

    def __enter__(self) -> MockProvider:
        Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._server.server_close()
