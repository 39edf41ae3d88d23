"""The lock object, which lets threads and tasks await claims."""

from __future__ import annotations

import asyncio
import math
import os
import sys
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent import futures
from contextlib import asynccontextmanager, contextmanager
from typing import Any, TypeVar, cast

from ._claim import Claim, ClientState, LockRequest, closed_error
from ._decorator import Decorator, current_task
from ._errors import BusyError
from ._hold import Hold
from ._node import Request
from ._session import lock_path, node_timeout
from ._shutdown import watch_child_exit
from ._worker import worker

F = TypeVar("F", bound=Callable[..., Any])

DEFAULT_WAIT = 1.0
# How long an interrupted caller waits until its claim has left the queue. The worker goes on trying afterwards.
LEAVE_TIMEOUT = 1.0


class Lock:
    """A named lock, for `with`, `async with` and `acquire`, or as a decorator. `Client.lock` creates it.

    Threads and tasks may share it, and use it again. Each entry is a claim of its own, so the lock is not reentrant.
    """

    def __init__(self, client: ClientState, request: LockRequest, wait: float | None) -> None:
        self._client = client
        self._request = request
        self._block_wait = DEFAULT_WAIT if wait is None else wait
        self._acquire_wait = math.inf if wait is None else wait
        # Each claim's task or thread, oldest first. A mutex would be unsafe in a forked child, and in a finalizer.
        self._owners: dict[Claim, object] = {}

    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        """Returns true with the lock, and false if others held it for the whole wait.

        Args:
            blocking: False only tries.
            timeout: The longest wait in seconds, or -1 for no limit. The default is the lock's `wait` if that was
                given, and otherwise no limit.

        Raises:
            LockerError: The lock could not be requested.
        """
        try:
            self._enter(self._wait(blocking, timeout))
        except BusyError:
            return False
        return True

    async def acquire_async(self, blocking: bool = True, timeout: float | None = None) -> bool:
        """Like `acquire`, but blocks no event loop. A cancelled task leaves the queue."""
        try:
            await self._enter_async(self._wait(blocking, timeout))
        except BusyError:
            return False
        return True

    def release(self) -> None:
        """Releases `hold`.

        Raises:
            LostError: The hold was lost before, or belongs to the parent process.
            RuntimeError: The lock was not acquired through this object.
        """
        self._exit(self._take_own_claim(), report_loss=True)

    async def release_async(self) -> None:
        """Like `release`, but blocks no event loop. A cancellation does not stop the release."""
        await self._exit_async(self._take_own_claim(), report_loss=True)

    @property
    def hold(self) -> Hold:
        """The latest hold that the calling task or thread has through this object, or else the oldest of any other."""
        return self._own_claim().granted.result()

    def locked(self) -> bool:
        """Asks the server whether anyone holds the lock, in any process."""
        if sys.is_finalizing() or not worker().can_be_awaited():
            return bool(self._owners)  # a finalizer cannot wait for the server
        return worker().submit(self._is_held()).result()

    async def locked_async(self) -> bool:
        """Like `locked`, but blocks no event loop."""
        return await asyncio.wrap_future(worker().submit(self._is_held()))

    def __enter__(self) -> Hold:
        return self._enter(self._block_wait).granted.result()

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        self._exit(self._take_own_claim(), report_loss=kind is None)

    async def __aenter__(self) -> Hold:
        return (await self._enter_async(self._block_wait)).granted.result()

    async def __aexit__(self, kind: type[BaseException] | None, *_: object) -> None:
        await self._exit_async(self._take_own_claim(), report_loss=kind is None)

    def __call__(self, function: F) -> F:
        """Holds the lock during each call of a function or coroutine, or from a generator's first step to its end."""
        return cast(F, Decorator(self._held, self._held_async).wrap(function))

    @contextmanager
    def _held(self) -> Iterator[None]:
        claim, completed = self._enter(self._block_wait), False
        try:
            yield
            completed = True
        finally:
            self._exit(claim, report_loss=completed)

    @asynccontextmanager
    async def _held_async(self) -> AsyncIterator[None]:
        claim, completed = await self._enter_async(self._block_wait), False
        try:
            yield
            completed = True
        finally:
            await self._exit_async(claim, report_loss=completed)

    def _wait(self, blocking: bool, timeout: float | None) -> float:
        if not blocking:
            if timeout not in (None, -1):
                raise ValueError(f"A call that does not block takes no timeout. timeout={timeout}")
            return 0
        if timeout is None:
            return self._acquire_wait
        return math.inf if timeout == -1 else seconds("timeout", timeout, 0, math.inf)

    def _enter(self, wait: float) -> Claim:
        watch_child_exit()
        claim = Claim(self._client, self._request, wait)
        try:
            claim.start()
            claim.granted.result()
            self._owners[claim] = _caller()
        except BaseException:  # a signal handler may raise anything
            claim.leave()
            if claim.worker.can_be_awaited():
                futures.wait([claim.ended], LEAVE_TIMEOUT)
            raise
        return claim

    async def _enter_async(self, wait: float) -> Claim:
        watch_child_exit()
        claim = Claim(self._client, self._request, wait)
        try:
            claim.start()
            await asyncio.wrap_future(claim.granted)
            self._owners[claim] = _caller()
        except BaseException as error:
            claim.leave()
            if isinstance(error, asyncio.CancelledError):
                ended = asyncio.wrap_future(claim.ended)
                try:
                    await asyncio.wait([ended], timeout=LEAVE_TIMEOUT)
                finally:
                    ended.cancel()  # this loop may be closed before the claim ends
            raise
        return claim

    def _exit(self, claim: Claim, report_loss: bool) -> None:
        self._owners.pop(claim, None)
        loss = claim.leave()
        revealed = claim.ended.result() if claim.worker.can_be_awaited() else None
        if report_loss and (loss := loss or revealed) and not sys.is_finalizing():
            raise loss

    async def _exit_async(self, claim: Claim, report_loss: bool) -> None:
        self._owners.pop(claim, None)
        loss = claim.leave()
        can_wait = current_task() and claim.worker.can_be_awaited()
        revealed = await asyncio.wrap_future(claim.ended) if can_wait else None
        if report_loss and (loss := loss or revealed):
            raise loss

    def _own_claim(self) -> Claim:
        owners, caller = self._owners.copy(), _caller()
        claims = [claim for claim in owners if claim.worker.pid == os.getpid()] or list(owners)
        if not claims:
            raise RuntimeError(f"The lock was not acquired through this object. name={self._request.name}")
        return next((claim for claim in reversed(claims) if owners[claim] is caller), claims[0])

    def _take_own_claim(self) -> Claim:
        while not self._owners.pop(claim := self._own_claim(), None):
            pass  # another thread has just taken it
        return claim

    async def _is_held(self) -> bool:
        if self._client.is_closed:
            raise closed_error()
        self._client.pool.mark_used()
        cluster, request = self._client.pool.cluster, Request("GET", lock_path(self._request.name))
        return bool((await cluster.call(request, node_timeout(self._request.ttl), cluster.deadline())).body["holders"])


def _caller() -> object:
    return current_task() or threading.current_thread()


def seconds(option: str, value: float, least: float, most: float) -> float:
    """Returns the value of an option, if it is a number in its range."""
    if not hasattr(value, "__float__"):
        raise TypeError(f"An option must be a number of seconds. {option}={value!r}")
    if not least <= value <= most:
        raise ValueError(f"An option must be a number of seconds in its range. {option}={value} min={least} max={most}")
    return float(value)
