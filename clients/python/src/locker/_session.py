"""The requests of one claim."""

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


def lease_end(reply: Reply) -> float:
    """Counts the lease from the sending of the request, because the response may have been delayed."""
    return reply.sent + CLOCK_MARGIN * int(reply.body["expiresInMillis"]) / 1000


def _duration(seconds: float) -> str:
    return f"{max(0, seconds) * 1000:.0f}ms"


class Session:
    """A session with one claim. Any node may get a request twice, and a copy has no effect once the session ends."""

    def __init__(self, cluster: Cluster, name: str, ttl: float) -> None:
        self.name = name
        self._cluster = cluster
        self._path = f"/v1/locks/{quote(name, safe='')}"
        self._ttl = ttl
        # A renewal must be able to try several stalled nodes within one lease.
        self._timeout = min(4.0, max(0.25, ttl / 6))
        self._id = ""

    def open(self, holder: str, deadline: float) -> None:
        request = Request("POST", "/v1/sessions", {"ttl": _duration(self._ttl), "holder": holder})
        self._id = self._cluster.call(request, self._timeout, deadline).body["session"]

    def acquire(self, claim: Json, give_up: float, deadline: float) -> Reply:
        """Returns a grant whose lease still runs, or raises BusyError at `give_up`."""
        reply = self._submit(claim, give_up - time.monotonic(), deadline)
        while reply.body["state"] != "held" or lease_end(reply) <= time.monotonic():
            # Short waits renew the session, and reveal a node that has stalled.
            wait = max(0, min(self._timeout, self._ttl / 6, give_up - time.monotonic()))
            if wait == 0 and reply.body["state"] != "held":
                raise BusyError(f"The lock is held by others. name={self.name}")
            path = f"{self._path}/ticket?session={quote(self._id)}&claim=1&wait={_duration(wait)}"
            reply = self._cluster.call(Request("GET", path), wait + self._timeout, deadline)
        return reply

    def _submit(self, claim: Json, wait: float, deadline: float) -> Reply:
        body = {**claim, "session": self._id, "request": "1"}
        if wait > RECALL_TIME:
            return self._cluster.call(Request("POST", f"{self._path}/ticket", body), self._timeout, deadline)
        try:
            request = Request("POST", f"{self._path}/acquire", {**body, "wait": _duration(wait)})
            return self._cluster.call(request, RECALL_TIME + self._timeout, deadline)
        except RefusedError as error:
            if error.code == "busy":
                raise BusyError(str(error)) from None
            raise

    def renew(self, deadline: float) -> float:
        """Returns the new end of the lease."""
        request = Request("POST", f"{self._path}/renew", {"session": self._id, "claim": "1"})
        return lease_end(self._cluster.call(request, self._timeout, deadline))

    def close(self, deadline: float) -> None:
        """Releases the lock or leaves the queue. If that fails, the session ends with its lease."""
        if self._id:
            with suppress(LockerError):
                self._cluster.call(Request("DELETE", f"/v1/sessions/{quote(self._id)}"), self._timeout, deadline)
