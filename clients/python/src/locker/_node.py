"""Single HTTP requests to one node."""

from __future__ import annotations

import asyncio
import json
import ssl
import time
from collections import OrderedDict
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from ._addresses import Addresses
from ._connection import Connection, Response
from ._time import sleep_until, wake

Json = dict[str, Any]

# Half of the time after which a node closes an idle connection by default.
IDLE_TIMEOUT = 60.0
# Many handshakes at once would all time out, and each timeout would cause another. Renewals may begin two more.
MOST_OPENING = 4
OPENING_FOR_RENEWALS = 2


class Request(NamedTuple):
    method: str
    path: str
    body: Json | None = None
    lock: str = ""  # the name that the response must have, if it has any
    is_renewal: bool = False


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
        self._addresses = Addresses(parts.hostname, parts.port or (443 if self._tls else 80))
        self._authority = parts.netloc if parts.netloc.isascii() else parts.netloc.encode("idna").decode()
        self.forget_connections()

    async def send(self, request: Request, headers: dict[str, str], timeout: float) -> Response:
        """The timeout covers everything from the name lookup to the end of the response.

        The wait for a connection has the same limit, which it shares with the rest only for a renewal.
        """
        began = time.monotonic()
        connection = await self._await_turn(request.is_renewal, began + timeout)
        deadline = (began if request.is_renewal else time.monotonic()) + timeout
        turn = self._addresses.turn
        try:
            return await self._exchange(connection, request, headers, deadline)
        except TimeoutError:
            self._addresses.rotate(turn)  # a frozen node still accepts connections
            raise

    async def _exchange(
        self, connection: Connection | None, request: Request, headers: dict[str, str], deadline: float
    ) -> Response:
        if not connection:
            try:
                connection = await self._connect(deadline - time.monotonic())
            finally:
                self._give_back(None)
        body = "" if request.body is None else json.dumps(request.body)
        fields = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        head = f"{request.method} {request.path} HTTP/1.1\r\nHost: {self._authority}\r\nContent-Length: {len(body)}\r\n"
        try:
            response = await connection.exchange(f"{head}{fields}\r\n{body}".encode(), deadline - time.monotonic())
        except OSError:
            self.disconnect()  # the other connections may be dead too, and each would cost a timeout
            raise
        self._give_back(connection)
        return response

    def disconnect(self) -> None:
        """Closes the idle connections."""
        while self.close_one_idle():
            pass

    def has_idle(self) -> bool:
        return any(connection.is_open for connection in self._idle)

    def close_one_idle(self) -> bool:
        """Returns whether there was one."""
        if connection := self._take_idle():
            connection.close()
        return connection is not None

    def forget_connections(self) -> None:
        """Leaves the connections to the parent process."""
        self._idle: dict[Connection, asyncio.TimerHandle] = {}
        self._opening = 0
        # The requests that await a connection, each with the list that receives its turn.
        self._renewals: OrderedDict[asyncio.Future[None], list[Connection | None]] = OrderedDict()
        self._others: OrderedDict[asyncio.Future[None], list[Connection | None]] = OrderedDict()

    async def _await_turn(self, is_renewal: bool, deadline: float) -> Connection | None:
        """Returns an idle connection, or None for the right to open one."""
        queue, alarm = self._renewals if is_renewal else self._others, asyncio.get_running_loop().create_future()
        turn = queue[alarm] = []
        self._admit()
        try:
            await sleep_until(deadline, alarm)
        except asyncio.CancelledError:
            if turn:
                self._give_back(turn[0])
            raise
        finally:
            queue.pop(alarm, None)
        if not turn:
            raise TimeoutError
        return turn[0]

    def _give_back(self, turn: Connection | None) -> None:
        if not turn:
            self._opening -= 1
        elif turn.is_open:
            self._idle[turn] = asyncio.get_running_loop().call_later(IDLE_TIMEOUT, self._expire, turn)
        self._admit()

    def _admit(self) -> None:
        for queue, most in (self._renewals, MOST_OPENING + OPENING_FOR_RENEWALS), (self._others, MOST_OPENING):
            while queue and ((connection := self._take_idle()) or self._opening < most):
                alarm, turn = queue.popitem(last=False)
                turn.append(connection)
                self._opening += connection is None
                wake(alarm)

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
        connecting = asyncio.create_task(self._open())
        try:
            if not (await asyncio.wait([connecting], timeout=timeout))[0]:
                raise TimeoutError
        except BaseException:
            connecting.cancel()
            connecting.add_done_callback(_discard)
            raise
        return connecting.result()[1]

    async def _open(self) -> tuple[Any, Connection]:
        name = self._addresses.host if self._tls else None
        connected = await self._addresses.connect()
        loop = asyncio.get_running_loop()
        return await loop.create_connection(Connection, sock=connected, ssl=self._tls, server_hostname=name)


def _discard(connecting: asyncio.Task[tuple[Any, Connection]]) -> None:
    if not connecting.cancelled() and not connecting.exception():
        connecting.result()[1].close()
