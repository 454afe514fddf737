"""A real SMTP server and a webhook receiver on loopback, for tests of notifications."""

import asyncio
import datetime
import email
import email.policy
import ipaddress
import socket
import ssl
import time
from collections.abc import Callable
from email.message import EmailMessage
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import NamedTuple

from aiosmtpd.smtp import SMTP


def eventually(condition: Callable[[], object], seconds: float = 90):
    """Return the first true value of a condition."""
    deadline = time.monotonic() + seconds
    while not (value := condition()):
        assert time.monotonic() < deadline, "the condition never held"
        time.sleep(0.02)
    return value


class Mail(NamedTuple):
    """`to` is the envelope's list of recipients."""

    to: list[str]
    raw: bytes

    @property
    def message(self) -> EmailMessage:
        return email.message_from_bytes(self.raw, policy=email.policy.default)

    @property
    def subject(self) -> str:
        return str(self.message["subject"])

    @property
    def text(self) -> str:
        return self.message.get_content().replace("\r\n", "\n")


class MailServer:
    """Collects `mails`. It owns its port from the beginning, and refuses connections until `start()` or `with`.

    `replies` has the reply to the recipient command for some addresses. `on_mail` is called with each mail before it is acknowledged.
    `tls` encrypts from the first byte; other options, such as `tls_context` for STARTTLS, go to aiosmtpd.
    """

    def __init__(self, *, tls: ssl.SSLContext | None = None, **options: object) -> None:
        self.mails: list[Mail] = []
        self.replies: dict[str, str] = {}
        self.on_mail: Callable[[Mail], object] = lambda _: None
        self._socket, self._tls, self._options = socket.socket(), tls, options
        self._socket.bind(("127.0.0.1", 0))
        self.port = self._socket.getsockname()[1]

    @property
    def settings(self) -> str:
        """The value of `notifications: mail:` for this server, without encryption."""
        return f"{{host: 127.0.0.1, port: {self.port}, security: none, from: supportable@example.com}}"

    def wait_for(self, count: int) -> list[Mail]:
        eventually(lambda: len(self.mails) >= count)
        return self.mails

    async def handle_RCPT(self, _server, _session, envelope, address, _options) -> str:
        if address not in self.replies:
            envelope.rcpt_tos.append(address)
        return self.replies.get(address, "250 OK")

    async def handle_DATA(self, _server, _session, envelope) -> str:
        mail = Mail(envelope.rcpt_tos, envelope.original_content)
        self.on_mail(mail)
        self.mails.append(mail)
        return "250 OK"

    async def _serve(self) -> None:
        loop = asyncio.get_running_loop()
        loop.set_exception_handler(lambda *_: None)  # clients hang up on purpose
        sessions = []

        def session() -> SMTP:
            sessions.append(SMTP(self, hostname="localhost", loop=loop, **self._options))
            return sessions[-1]

        with self._stop_reader:
            server = await loop.create_server(session, sock=self._socket, ssl=self._tls)
            await loop.sock_recv(self._stop_reader, 1)
        server.close()
        # After STARTTLS, abort the connection below it: asyncio's TLS layer fails if it is aborted after it was closed twice.
        for transport in filter(None, (session._original_transport or session.transport for session in sessions)):
            transport.abort()
        await asyncio.sleep(0.01)

    def start(self) -> MailServer:
        self._socket.listen()
        self._stop_reader, self._stop_writer = socket.socketpair()
        self._stop_reader.setblocking(False)
        self._thread = Thread(target=lambda: asyncio.run(self._serve()), daemon=True)
        self._thread.start()
        return self

    __enter__ = start

    def __exit__(self, *_: object) -> None:
        self._stop_writer.close()
        self._thread.join()


class Post(NamedTuple):
    path: str
    headers: dict[str, str]
    body: bytes


class WebhookReceiver:
    """Collects `posts`. `replies` has, for some paths, a function that replies in place of 204."""

    def __init__(self, tls: ssl.SSLContext | None = None) -> None:
        self.posts: list[Post] = []
        self.replies: dict[str, Callable[[BaseHTTPRequestHandler], None]] = {}
        receiver = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                receiver.posts.append(Post(self.path, dict(self.headers), self.rfile.read(int(self.headers["content-length"] or 0))))
                receiver.replies.get(self.path, status(204))(self)

            do_GET = do_POST

            def log_message(self, *_: object) -> None:
                pass

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        if tls is not None:
            self._server.socket = tls.wrap_socket(self._server.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self._server.server_port}"

    def __enter__(self) -> WebhookReceiver:
        Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._server.server_close()


def status(code: int, **headers: str) -> Callable[[BaseHTTPRequestHandler], None]:
    """Return a reply for `WebhookReceiver.replies`."""

    def reply(handler: BaseHTTPRequestHandler) -> None:
        handler.send_response(code)
        for name, value in headers.items():
            handler.send_header(name.replace("_", "-"), value)
        handler.end_headers()

    return reply


def certificate(file: Path, address: str = "127.0.0.1") -> ssl.SSLContext:
    """Write a self-signed certificate for an IP address to a file, and return a server's context with it."""
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec

    key, name = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=test")
    # OpenSSL reads the machine's clock, whichever date a test has travelled to.
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, datetime.datetime(2000, 1, 1), datetime.datetime(9999, 1, 1))
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(address))]), critical=False)
    file.write_bytes(builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM))
    private = key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    file.with_suffix(".key").write_bytes(private)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(file, file.with_suffix(".key"))
    return context
