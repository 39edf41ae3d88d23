"""The entry point, which ties a hold to a block."""

from __future__ import annotations

import os
import socket
import ssl
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from ._cluster import Cluster, Reply
from ._errors import RefusedError, is_claim_gone
from ._hold import Hold
from ._node import Json, Node
from ._session import Session


class Client:
    """A client of one cluster. Threads may share it. It keeps nothing open between holds, and needs no closing.

    Args:
        urls: The HTTP URLs of all nodes, as a list or separated by commas.
        bearer: The user's secret token, if the server has access control.
        tls: The trusted authorities and the client certificate for https URLs. The default trusts the system's.
        failover_timeout: For how many seconds a step looks for a serving node, beyond the wait for the lock.
    """

    def __init__(
        self,
        urls: str | Sequence[str],
        bearer: str | None = None,
        tls: ssl.SSLContext | None = None,
        *,
        failover_timeout: float = 10.0,
    ) -> None:
        if not failover_timeout > 0:
            raise ValueError(f"The failover timeout must be positive. failover_timeout={failover_timeout}")
        listed = urls.split(",") if isinstance(urls, str) else urls
        self._cluster = Cluster([Node(url, tls) for url in listed], bearer)
        self._failover_timeout = failover_timeout

    @contextmanager
    def lock(
        self,
        name: str,
        wait: float = 1.0,
        ttl: float = 30.0,
        *,
        shared: bool = False,
        limit: int | None = None,
        permits: int = 1,
    ) -> Iterator[Hold]:
        """Holds a lock during a with block, and releases it however the block ends. The lock is not reentrant.

        Args:
            name: The name of the lock.
            wait: How many seconds to wait for other holders. 0 only tries, and `math.inf` sets no limit.
            ttl: The lease in seconds, from 0.1 to 86400. A crashed holder blocks others for this long.
            shared: Whether other shared holders may have the lock at the same time.
            limit: Makes the lock a semaphore with this many permits.
            permits: How many permits of the semaphore to take.

        Raises:
            BusyError: Others held the lock for all of `wait`.
            LostError: The hold was lost during a block that raised nothing itself.
            LockerError: The lock could not be requested, so the block has not run.
        """
        if not name:
            raise ValueError("The name of a lock must not be empty.")
        if not (wait >= 0 and 0.1 <= ttl <= 86400):
            raise ValueError(f"The wait must be 0 or more, and the lease 0.1 to 86400 seconds. wait={wait} ttl={ttl}")
        session, grant = self._acquire(name, ttl, _demand(shared, limit, permits), time.monotonic() + wait)
        try:
            hold = Hold(session, grant)
            try:
                yield hold
                hold._confirm(self._deadline())
            finally:
                hold._end("The block has ended.")
        finally:
            session.close(self._deadline())

    def _acquire(self, name: str, ttl: float, demand: Json, give_up: float) -> tuple[Session, Reply]:
        """Queues again with a new session if one ends during the wait, as after a pause of this process."""
        holder = f"{socket.gethostname()}:{os.getpid()}"
        deadline = give_up + self._failover_timeout
        while True:
            session = Session(self._cluster, name, ttl)
            try:
                session.open(holder, deadline)
                return session, session.acquire({**demand, "holder": holder}, give_up, deadline)
            except BaseException as error:
                session.close(self._deadline())
                if not (isinstance(error, RefusedError) and is_claim_gone(error)):
                    raise

    def _deadline(self) -> float:
        return time.monotonic() + self._failover_timeout


def _demand(shared: bool, limit: int | None, permits: int) -> Json:
    if limit is None and permits == 1:
        return {"mode": "shared" if shared else "exclusive"}
    if shared or limit is None or not 1 <= permits <= limit:
        raise ValueError(f"A semaphore takes 1 to limit permits, and is not shared. permits={permits} limit={limit}")
    return {"permits": permits, "limit": limit}
