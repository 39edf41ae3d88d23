"""The entry point, which checks the program's arguments."""

from __future__ import annotations

import enum
import math
import os
import ssl
from collections.abc import Sequence

from . import _shutdown
from ._claim import ClientState
from ._cluster import Cluster
from ._lock import Lock, seconds
from ._node import Json, Node
from ._pool import SessionPool
from ._session import LockRequest


class _Default(enum.Enum):
    WAIT = enum.auto()


class Client:
    """A client of one cluster. Threads, tasks and forked children may share it. It needs no closing.

    The client renews a lease when a quarter of it has passed, and learns of a break then or at the release. It tries
    the next node if one fails, or is silent for 4 seconds (less with a lease below 24), and the next address of a name
    if one is silent. While no node serves, a call with a limited wait fails at the latest after its wait plus twice the
    failover timeout. A call without a limit keeps waiting, and logs to the logger `locker`, unless no node has ever
    answered. A waiter whose lease has ended joins the queue again at the back. A release gives up after the failover
    timeout. The client uses no proxy from the environment, and follows no redirect.

    Any number of calls may wait, over at most 72 connections. The client puts at most 250 different locks into the
    server's queues, at most 50 calls for one lock unless they are shared, and at most 1,000 calls beside the first for
    each lock. With a lease below 12 seconds, a call counts several times. Further calls wait in this process, where
    others can pass them. Beyond 50 different locks, a grant can be noticed half a second late.

    When Python exits, the client leaves all queues and releases its locks, within five seconds. It gives a daemon
    thread or greenlet a second to finish with its hold; otherwise that lock stays taken until its lease ends. A forked
    child cannot release its parent's locks.

    Args:
        urls: The HTTP URLs of all nodes, as a list or separated by commas.
        bearer: The user's secret token, if the server has access control.
        tls: For https URLs: the path of the trusted authorities, or a context, which may also have a client
            certificate. The default trusts the system's authorities.
        failover_timeout: For how many seconds a step looks for a serving node, beyond the wait for the lock.
    """

    def __init__(
        self,
        urls: str | Sequence[str],
        bearer: str | None = None,
        tls: ssl.SSLContext | str | os.PathLike[str] | None = None,
        *,
        failover_timeout: float = 10.0,
    ) -> None:
        if seconds("failover_timeout", failover_timeout, 0, math.inf) == 0:
            raise ValueError(f"The failover timeout must be positive. failover_timeout={failover_timeout}")
        if not isinstance(bearer, (str, type(None))):
            raise TypeError(f"The bearer token must be a string. type={type(bearer).__name__}")
        context = _tls_context(tls)
        nodes = [Node(_text("URL", url), context) for url in (urls.split(",") if isinstance(urls, str) else urls)]
        self._state = ClientState(SessionPool(Cluster(nodes, bearer, failover_timeout)))

    def lock(
        self,
        name: str,
        wait: float | _Default | None = _Default.WAIT,
        ttl: float = 30.0,
        *,
        shared: bool = False,
        limit: int | None = None,
        permits: int = 1,
        purpose: str = "",
    ) -> Lock:
        """Returns a lock, without acquiring it. A block or a decorated function releases it however it ends.

        Entering a block raises BusyError if others held the lock for all of `wait`, and another LockerError if the
        lock could not be requested. Leaving it raises LostError if the hold was lost, unless the block raised itself.

        Args:
            name: The name of the lock.
            wait: How many seconds to wait for other holders. 0 only tries, and None or `math.inf` sets no limit. By
                default, a block waits for one second, and `Lock.acquire` without a limit.
            ttl: The lease in seconds, from 0.1 to 86400. A crashed holder blocks others for this long.
            shared: Whether other shared holders may have the lock at the same time.
            limit: Makes the lock a semaphore with this many permits.
            permits: How many permits of the semaphore to take.
            purpose: What those who inspect the lock see of this claim.
        """
        if name in ("", b""):
            raise ValueError("The name of a lock must not be empty.")
        fields = _demand(shared, limit, permits)
        if purpose:
            fields["purpose"] = _text("purpose", purpose)
        request = LockRequest(_text("name", name), seconds("ttl", ttl, 0.1, 86400), fields)
        if isinstance(wait, _Default):
            return Lock(self._state, request, None)
        return Lock(self._state, request, math.inf if wait is None else seconds("wait", wait, 0, math.inf))

    def close(self) -> None:
        """Ends all waits and later calls with LockerError, and reports all holds as lost.

        A block keeps its lock until it ends. A hold of `acquire` is no longer renewed, so it lasts until its release or
        the end of its lease. This waits a second for releases, and at most five seconds in all.
        """
        _shutdown.close(self._state)


def _text(what: str, value: object) -> str:
    if isinstance(value, bytes):
        return value.decode()
    if not isinstance(value, str):
        raise TypeError(f"An argument must be a string. argument={what} type={type(value).__name__}")
    return value


def _tls_context(tls: object) -> ssl.SSLContext | None:
    if not tls or isinstance(tls, ssl.SSLContext):
        return tls if isinstance(tls, ssl.SSLContext) else None
    if not isinstance(tls, (str, os.PathLike)):
        raise TypeError(f"The option tls must be a path or an SSLContext. type={type(tls).__name__}")
    try:
        return ssl.create_default_context(capath=tls) if os.path.isdir(tls) else ssl.create_default_context(cafile=tls)
    except OSError as error:
        raise ValueError(f"The option tls must name a PEM file of authorities. tls={tls} reason={error}") from None


def _demand(shared: bool, limit: int | None, permits: int) -> Json:
    if limit is None and permits == 1:
        return {"mode": "shared" if shared else "exclusive"}
    if shared or limit is None or not 1 <= permits <= limit:
        raise ValueError(f"A semaphore takes 1 to limit permits, and is not shared. permits={permits} limit={limit}")
    return {"permits": permits, "limit": limit}
