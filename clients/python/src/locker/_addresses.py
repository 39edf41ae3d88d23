"""Connections to a host whose name may have several addresses, of which some are silent."""

from __future__ import annotations

import asyncio
import ipaddress
import socket
from typing import Any

# How long an address has to accept a connection before the next one is tried as well, as in RFC 8305.
HEAD_START = 0.25


class Addresses:
    """The addresses of one host and port, and which of them comes first. Only for the worker's thread."""

    def __init__(self, host: str, port: int) -> None:
        self.host, self._port = host, port
        self.turn = 0

    def rotate(self, turn: int) -> None:
        """Moves the first address to the end. Requests that began in the same turn move only one."""
        if self.turn == turn:
            self.turn += 1

    async def connect(self) -> socket.socket:
        """Returns the first socket that connects. Asyncio's own race leaks the winner if it is cancelled."""
        untried = await self._look_up()
        attempts: set[asyncio.Task[socket.socket]] = set()
        errors: list[BaseException] = []
        try:
            while untried or attempts:
                if untried:
                    attempts.add(asyncio.create_task(_connect(*untried.pop(0))))
                patience = HEAD_START if untried else None
                for ended in (await asyncio.wait(attempts, timeout=patience, return_when=asyncio.FIRST_COMPLETED))[0]:
                    attempts.remove(ended)
                    if not (error := ended.exception()):
                        return ended.result()
                    errors.append(error)
        finally:
            for loser in attempts:
                loser.cancel()
                loser.add_done_callback(_discard)
        raise errors[0] if errors else OSError("The name has no address.")

    async def _look_up(self) -> list[tuple[int, Any]]:
        """Returns each address with its family. An IP address needs no lookup, which would cost a thread."""
        try:
            is_ipv4 = ipaddress.ip_address(self.host).version == 4
        except ValueError:
            found = await asyncio.get_running_loop().getaddrinfo(self.host, self._port, type=socket.SOCK_STREAM)
            first = self.turn % max(1, len(found))
            return [(family, address) for family, _, _, _, address in [*found[first:], *found[:first]]]
        return [(socket.AF_INET if is_ipv4 else socket.AF_INET6, (self.host, self._port))]


async def _connect(family: int, address: Any) -> socket.socket:
    opened = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    try:
        opened.setblocking(False)
        await asyncio.get_running_loop().sock_connect(opened, address)
    except BaseException:
        opened.close()
        raise
    return opened


def _discard(attempt: asyncio.Task[socket.socket]) -> None:
    if not attempt.cancelled() and not attempt.exception():
        attempt.result().close()
