"""What a client has open in this process: its idle sessions, its waiters and its holds."""

from __future__ import annotations

import asyncio
import os
import time
from collections import Counter
from contextlib import suppress

from ._cluster import Cluster
from ._session import LockRequest, Session
from ._waiters import Waiters
from ._worker import Worker, worker

# An idle session is closed before it expires, because the server counts an expiry as the death of a client.
IDLE_SHARE = 0.75
LONGEST_IDLE = 60.0
CLOSE_TIMEOUT = 1.0
MOST_IDLE = 64
# A forked process may be one job, whose `os._exit` would leave idle sessions to expire. So it keeps none at first.
CLAIMS_OF_A_JOB = 100
# A program may create a client for each hold and close none, so only this many keep sessions and connections.
MOST_POOLS = 64

# The pools that may have something open, the least recently used first.
recent_pools: dict[SessionPool, None] = {}

_importing_pid = os.getpid()
_FORKED_WITHOUT_EXEC = 0x40  # Linux's PF_FORKNOEXEC


def _is_forked() -> bool:
    """Also asks Linux, because a job queue may import a job's modules only after the fork."""
    with suppress(OSError, IndexError, ValueError), open("/proc/self/stat", "rb") as status:
        if int(status.read().rpartition(b")")[2].split()[6]) & _FORKED_WITHOUT_EXEC:
            return True
    return os.getpid() != _importing_pid


class SessionPool:
    """Lends each session to one claim at a time, so that no claim's end affects another. For the worker's thread."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.waiters = Waiters(cluster)
        self.holds: Counter[str] = Counter()  # by name
        self._worker: Worker | None = None
        self._claims_without_reuse = 0
        self._idle: dict[float, dict[Session, asyncio.TimerHandle]] = {}  # by lease

    def mark_used(self) -> None:
        """Must precede any use of the cluster, because a forked child may not use its parent's connections."""
        self._leave_parent()
        recent_pools.pop(self, None)
        recent_pools[self] = None
        if len(recent_pools) > MOST_POOLS:
            oldest = next(iter(recent_pools))
            del recent_pools[oldest]
            worker().spawn(oldest.drain())

    def take(self, ttl: float) -> Session:
        """Returns the session that was used last, or one that is not open yet."""
        self.mark_used()
        if ttl not in self._idle:
            return Session(self.cluster, ttl)
        session = next(reversed(self._idle[ttl]))
        self._remove(session)
        return session

    async def put(self, session: Session, deadline: float) -> None:
        """Keeps a session without a claim for the next one, or closes it."""
        self.mark_used()
        self._claims_without_reuse -= 1
        if self._claims_without_reuse >= 0 or sum(map(len, self._idle.values())) >= MOST_IDLE:
            await session.close(deadline)
            return
        timer = worker().loop.call_later(min(LONGEST_IDLE, IDLE_SHARE * session.ttl), self._expire, session)
        self._idle.setdefault(session.ttl, {})[session] = timer

    def released(self, request: LockRequest) -> None:
        self.holds[request.name] -= 1
        if not self.holds[request.name]:
            del self.holds[request.name]
        self.waiters.released(request)

    async def drain(self) -> None:
        """Closes the idle sessions and connections."""
        self._leave_parent()
        sessions = [session for idle in self._idle.values() for session in idle]
        for session in sessions:
            self._remove(session)
        await asyncio.gather(*(session.close(time.monotonic() + CLOSE_TIMEOUT) for session in sessions))
        for node in self.cluster.nodes:
            node.disconnect()

    def _expire(self, session: Session) -> None:
        self._remove(session)
        worker().spawn(session.close(time.monotonic() + CLOSE_TIMEOUT))

    def _remove(self, session: Session) -> None:
        self._idle[session.ttl].pop(session).cancel()
        if not self._idle[session.ttl]:
            del self._idle[session.ttl]

    def _leave_parent(self) -> None:
        if self._worker is not worker():
            self._worker, self._idle = worker(), {}
            self.waiters, self.holds = Waiters(self.cluster), Counter()
            self._claims_without_reuse = CLAIMS_OF_A_JOB if _is_forked() else 0
            self.cluster.forget_connections()
