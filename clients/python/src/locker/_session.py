"""The requests of a session."""

from __future__ import annotations

import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import quote

from ._cluster import Cluster, Reply
from ._errors import BusyError, LockerError, RefusedError, busy_error
from ._node import Json, Request

# The share of a lease on which the client relies, because the server's clock may run faster.
CLOCK_MARGIN = 0.99
# The time that the server gives a Java client to return a kept lock.
RECALL_TIME = 0.5
# The server remembers its replies to this many request numbers. Skipping them frees the replies of earlier claims.
REQUEST_WINDOW = 5000


class LockRequest(NamedTuple):
    name: str
    ttl: float
    fields: Json  # of the HTTP request


class Wait(NamedTuple):
    """The monotonic times of a claim, and what to call when the server says that it must wait."""

    began: float
    give_up: float
    deadline: float  # for reaching a node
    needs_ticket: bool  # however short the wait is
    await_poll: Callable[[int], Awaitable[bool]]  # gets the ticket's number, and says if the poll may wait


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
        self._lock = ""  # the name of the claim's lock; empty if the server has no claim
        self._claim = 1 - REQUEST_WINDOW

    async def open(self, holder: str, wait: Wait) -> None:
        request = Request("POST", "/v1/sessions", {"ttl": _duration(self.ttl), "holder": holder})
        self.id = (await self._cluster.call(request, self._timeout, wait.deadline, wait.began)).body["session"]

    async def acquire(self, name: str, fields: Json, wait: Wait) -> Reply:
        """Returns a grant whose lease still runs, or raises BusyError when the wait is over."""
        self._lock = name
        self._claim += REQUEST_WINDOW
        reply = await self._submit(fields, wait)
        while reply.body["state"] != "held" or lease_end(reply) <= time.monotonic():
            is_waiting = reply.body["state"] != "held"
            if is_waiting and time.monotonic() >= wait.give_up:
                raise busy_error(name)
            is_watch = is_waiting and await wait.await_poll(int(reply.body["number"]))
            # Short polls renew the session, and reveal a node that has stalled.
            poll = max(0, min(self._timeout, self.ttl / 6, wait.give_up - time.monotonic())) if is_watch else 0
            query = f"session={quote(self.id)}&claim={self._claim}&wait={_duration(poll)}"
            request = Request("GET", f"{lock_path(name)}/ticket?{query}", lock=name)
            reply = await self._cluster.call(request, poll + self._timeout, wait.deadline)
        return reply

    async def _submit(self, fields: Json, wait: Wait) -> Reply:
        fields = {**fields, "request": str(self._claim)}
        left, deadline = wait.give_up - time.monotonic(), wait.deadline
        if left > RECALL_TIME or wait.needs_ticket:
            return await self._cluster.call(self._post("ticket", fields), self._timeout, deadline)
        try:
            request = self._post("acquire", {**fields, "wait": _duration(left)})
            return await self._cluster.call(request, RECALL_TIME + self._timeout, deadline)
        except RefusedError as error:
            if error.code == "busy":
                self._lock = ""
                raise BusyError(str(error)) from None
            raise

    async def renew(self, deadline: float) -> float:
        """Returns the new end of the lease."""
        request = self._post("renew", {"claim": str(self._claim)})
        return lease_end(await self._cluster.call(request, self._timeout, deadline))

    async def release(self, deadline: float) -> None:
        """Releases the lock or leaves the queue. Raises RefusedError if the claim was broken, or has ended."""
        if self._lock:
            request = self._post("release", {"claim": str(self._claim), "request": str(self._claim + 1)})
            await self._cluster.call(request, self._timeout, deadline)

    def _post(self, action: str, fields: Json) -> Request:
        path = f"{lock_path(self._lock)}/{action}"
        return Request("POST", path, {**fields, "session": self.id}, self._lock, is_renewal=action == "renew")

    async def close(self, deadline: float) -> None:
        """Also undoes a request whose outcome is unknown. If that fails, the session ends with its lease."""
        if self.id:
            with suppress(LockerError):
                await self._cluster.call(Request("DELETE", f"/v1/sessions/{quote(self.id)}"), self._timeout, deadline)
