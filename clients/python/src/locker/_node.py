"""Single HTTP requests to one node."""

from __future__ import annotations

import asyncio
import json
import ssl
import time
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from ._connection import Connection, Response

Json = dict[str, Any]

# Half of the time after which a node closes an idle connection by default.
IDLE_TIMEOUT = 60.0


class Request(NamedTuple):
    method: str
    path: str
    body: Json | None = None


class Node:
    """One URL of the lock server, and the idle connections to it. It uses no proxy."""

    def __init__(self, url: str, tls: ssl.SSLContext | None) -> None:
        parts = urlsplit(url.strip())
        has_extras = "@" in parts.netloc or parts.path.strip("/") or parts.query
        if parts.scheme not in ("http", "https") or not parts.hostname or has_extras:
            raise ValueError("A URL must have only a scheme, a host and a port, such as http://127.0.0.1:7421.")
        if tls and parts.scheme == "http":
            raise ValueError(f"TLS settings need an https URL. url={url}")
        self.url = url
        self._tls = (tls or ssl.create_default_context()) if parts.scheme == "https" else None
        self._host = parts.hostname
        self._port = parts.port or (443 if self._tls else 80)
        self._authority = parts.netloc if parts.netloc.isascii() else parts.netloc.encode("idna").decode()
        self._idle: dict[Connection, asyncio.TimerHandle] = {}

    async def send(self, request: Request, headers: dict[str, str], timeout: float) -> Response:
        """The timeout covers everything from the name lookup to the end of the response."""
        deadline = time.monotonic() + timeout
        body = "" if request.body is None else json.dumps(request.body)
        fields = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        head = f"{request.method} {request.path} HTTP/1.1\r\nHost: {self._authority}\r\nContent-Length: {len(body)}\r\n"
        connection = self._take_idle() or await self._connect(timeout)
        try:
            response = await connection.exchange(f"{head}{fields}\r\n{body}".encode(), deadline - time.monotonic())
        except OSError:
            self.disconnect()  # the other connections may be dead too, and each would cost a timeout
            raise
        if connection.is_open:
            self._idle[connection] = asyncio.get_running_loop().call_later(IDLE_TIMEOUT, self._expire, connection)
        return response

    def disconnect(self) -> None:
        """Closes the idle connections."""
        while connection := self._take_idle():
            connection.close()

    def forget_connections(self) -> None:
        """Leaves the idle connections to the parent process."""
        self._idle = {}

    def _take_idle(self) -> Connection | None:
        while self._idle:
            connection, timer = self._idle.popitem()
            timer.cancel()
            if connection.is_open:
                return connection
        return None

    def _expire(self, connection: Connection) -> None:
        del self._idle[connection]
        connection.close()

    async def _connect(self, timeout: float) -> Connection:
        # Before Python 3.12, wait_for can swallow a cancellation.
        loop = asyncio.get_running_loop()
        connecting = loop.create_task(loop.create_connection(Connection, self._host, self._port, ssl=self._tls))
        try:
            if not (await asyncio.wait([connecting], timeout=timeout))[0]:
                raise TimeoutError
        except BaseException:
            connecting.cancel()
            connecting.add_done_callback(_discard)
            raise
        return connecting.result()[1]


def _discard(connecting: asyncio.Task[tuple[Any, Connection]]) -> None:
    if not connecting.cancelled() and not connecting.exception():
        connecting.result()[1].close()
