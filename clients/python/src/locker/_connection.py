"""HTTP/1.1 on asyncio, for which the standard library has no client."""

from __future__ import annotations

import asyncio
from typing import NamedTuple, cast

HTTP2_SETTINGS_FRAME = b"\x04\x00\x00\x00\x00\x00"


class WrongPortError(Exception):
    """The peer has answered in HTTP/2, as a node's gRPC port does."""


class Response(NamedTuple):
    status: int
    headers: dict[str, str]  # with names in lower case
    content: bytes


class Connection(asyncio.Protocol):
    """One request at a time. It is never closed in order, so no copy in a forked child can write to the peer."""

    def __init__(self) -> None:
        self.is_open = True
        self._received = b""
        self._response: asyncio.Future[Response] | None = None

    async def exchange(self, request: bytes, timeout: float) -> Response:
        """Sends a request, and returns the whole response. Any failure or cancellation closes the connection."""
        loop = asyncio.get_running_loop()
        self._response = loop.create_future()
        timer = loop.call_later(timeout, self._fail, TimeoutError())
        try:
            if self.is_open:
                self._transport.write(request)
            else:
                self._deliver(closed=True)
            return await self._response
        except BaseException:
            self.close()
            raise
        finally:
            timer.cancel()
            self._response = None

    def close(self) -> None:
        if self.is_open:
            self.is_open = False
            self._transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        self._received += data
        if self._response is None:
            self.close()
        self._deliver(closed=False)

    def connection_lost(self, error: Exception | None) -> None:
        self.is_open = False
        if error:
            self._fail(error)
        self._deliver(closed=True)

    def _deliver(self, closed: bool) -> None:
        if not self._response or self._response.done():
            return
        try:
            if response := _parse(self._received, closed):
                self._received = b""
                self._response.set_result(response)
                if response.headers.get("connection", "").lower() == "close":
                    self.close()
            elif closed:
                self._fail(ConnectionError("The connection was closed without a response. Is this an HTTP port?"))
        except (ValueError, WrongPortError) as error:
            self._fail(error)

    def _fail(self, error: Exception) -> None:
        if self._response and not self._response.done():
            self._response.set_exception(error)


def _parse(received: bytes, closed: bool) -> Response | None:
    """Returns None while the response is incomplete."""
    if received[3:9] == HTTP2_SETTINGS_FRAME:
        raise WrongPortError("This is a gRPC port; use the node's HTTP port, which is 7421 by default.")
    if len(received) >= 9 and not received.startswith(b"HTTP/1."):
        raise ValueError("The response is not HTTP.")
    head, separator, rest = received.partition(b"\r\n\r\n")
    if not separator:
        return None
    status = int(head[9:12])
    if status < 200:
        return _parse(rest, closed)
    fields = (line.partition(":") for line in head.decode("latin-1").split("\r\n")[1:])
    headers = {name.lower(): value.strip() for name, _, value in fields}
    if headers.get("transfer-encoding", "").lower() == "chunked":
        content = _join_chunks(rest)
    elif "content-length" in headers:
        content = rest if len(rest) >= int(headers["content-length"]) else None
    else:
        content = rest if closed else None
    return None if content is None else Response(status, headers, content)


def _join_chunks(rest: bytes) -> bytes | None:
    content = b""
    while b"\r\n" in rest:
        line, _, rest = rest.partition(b"\r\n")
        size = int(line.partition(b";")[0], 16)
        if size == 0:
            return content if rest == b"\r\n" or rest.endswith(b"\r\n\r\n") else None
        content, rest = content + rest[:size], rest[size + 2 :]
    return None
