"""The requests of a session."""

from __future__ import annotations

import time
from contextlib import suppress
from urllib.parse import quote

from ._cluster import Cluster, Reply
from ._errors import BusyError, LockerError, RefusedError
from ._node import Json, Request

# The share of a lease on which the client relies, because the server's clock may run faster.
CLOCK_MARGIN = 0.99
# The time that the server gives a Java client to return a kept lock.
RECALL_TIME = 0.5
# The server remembers its replies to this many request numbers. Skipping them frees the replies of earlier claims.
REQUEST_WINDOW = 5000


def lease_end(reply: Reply) -> float:
    """Counts the lease from the sending of the request, because the response may have been delayed."""
    return reply.sent + CLOCK_MARGIN * int(reply.body["expiresInMillis"]) / 1000


def lock_path(name: str) -> str:
    return f"/v1/locks/{quote(name, safe='')}"


def node_timeout(ttl: float) -> float:
    """Returns how long a node may be silent. A renewal must be able to try several such nodes within one lease."""
    return min(4.0, max(0.25, ttl / 6))


def _duration(seconds: float) -> str:
    return f"{max(0, seconds) * 1000:.0f}ms"


class Session:
    """A session with one claim at a time. A request may be sent twice, because its number makes a copy harmless."""

    def __init__(self, cluster: Cluster, ttl: float) -> None:
        self.ttl = ttl
        self.id = ""
        self._cluster = cluster
        self._timeout = node_timeout(ttl)
        self._path = ""  # of the claim's lock; empty if the server has no claim
        self._claim = 1 - REQUEST_WINDOW

    async def open(self, holder: str, deadline: float) -> None:
        request = Request("POST", "/v1/sessions", {"ttl": _duration(self.ttl), "holder": holder})
        self.id = (await self._cluster.call(request, self._timeout, deadline)).body["session"]

    async def acquire(self, name: str, fields: Json, give_up: float, deadline: float) -> Reply:
        """Returns a grant whose lease still runs, or raises BusyError at `give_up`."""
        self._path = lock_path(name)
        self._claim += REQUEST_WINDOW
        reply = await self._submit(fields, give_up - time.monotonic(), deadline)
        while reply.body["state"] != "held" or lease_end(reply) <= time.monotonic():
            # Short waits renew the session, and reveal a node that has stalled.
            wait = max(0, min(self._timeout, self.ttl / 6, give_up - time.monotonic()))
            if wait == 0 and reply.body["state"] != "held":
                raise BusyError(f"The lock is held by others. name={name}")
            path = f"{self._path}/ticket?session={quote(self.id)}&claim={self._claim}&wait={_duration(wait)}"
            reply = await self._cluster.call(Request("GET", path), wait + self._timeout, deadline)
        return reply

    async def _submit(self, fields: Json, wait: float, deadline: float) -> Reply:
        body = {**fields, "session": self.id, "request": str(self._claim)}
        if wait > RECALL_TIME:
            return await self._cluster.call(Request("POST", f"{self._path}/ticket", body), self._timeout, deadline)
        try:
            request = Request("POST", f"{self._path}/acquire", {**body, "wait": _duration(wait)})
            return await self._cluster.call(request, RECALL_TIME + self._timeout, deadline)
        except RefusedError as error:
            if error.code == "busy":
                self._path = ""
                raise BusyError(str(error)) from None
            raise

    async def renew(self, deadline: float) -> float:
        """Returns the new end of the lease."""
        request = Request("POST", f"{self._path}/renew", {"session": self.id, "claim": str(self._claim)})
        return lease_end(await self._cluster.call(request, self._timeout, deadline))

    async def release(self, deadline: float) -> None:
        """Releases the lock or leaves the queue. Raises RefusedError if the claim was broken, or has ended."""
        if self._path:
            body = {"session": self.id, "claim": str(self._claim), "request": str(self._claim + 1)}
            await self._cluster.call(Request("POST", f"{self._path}/release", body), self._timeout, deadline)

    async def close(self, deadline: float) -> None:
        """Also undoes a request whose outcome is unknown. If that fails, the session ends with its lease."""
        if self.id:
            with suppress(LockerError):
                await self._cluster.call(Request("DELETE", f"/v1/sessions/{quote(self.id)}"), self._timeout, deadline)
