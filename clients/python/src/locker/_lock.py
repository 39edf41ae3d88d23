"""The lock object, which lets threads and tasks await claims."""

from __future__ import annotations

import asyncio
import math
import sys
import time
from collections.abc import Callable, Coroutine
from typing import Any, TypeVar, cast

from ._claim import Claim, ClientState, closed_error
from ._decorator import Decorator, passes_for_async
from ._entries import Call, Ending, Entries
from ._errors import BusyError, LostError
from ._hold import Hold
from ._node import Request
from ._session import LockRequest, lock_path, node_timeout
from ._shutdown import watch_child_exit
from ._threads import current_task, current_thread, silent_exit
from ._worker import worker

F = TypeVar("F", bound=Callable[..., Any])

DEFAULT_WAIT = 1.0
# How long an interrupted caller waits until its claim has left the queue. The worker goes on trying afterwards.
LEAVE_TIMEOUT = 1.0


class Lock:
    """A named lock, for `with`, `async with` and `acquire`, or as a decorator. `Client.lock` creates it.

    Threads and tasks may share it, and use it again. Each entry is a claim of its own, so the lock is not reentrant.
    A block releases its own hold, even if it ends on another thread or task. As a decorator, the lock goes below
    `@contextmanager`.

    You may call `__enter__` and `__exit__` yourself: from your own context manager, or from two hooks that run on the
    same thread or task. Use a separate lock object for each hold then. When one object has several holds, the client
    cannot always tell which of them an `__exit__` should release, for example if the two calls go to a thread pool.
    That `__exit__` logs a warning and releases nothing. The holds that it could have meant all stay held until
    `__exit__` has been called once for each of them.
    """

    def __init__(self, client: ClientState, request: LockRequest, wait: float | None) -> None:
        self._client = client
        self._request = request
        self._block_wait = DEFAULT_WAIT if wait is None else wait
        self._acquire_wait = math.inf if wait is None else wait
        self._entries = Entries(request.name)

    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        """Returns true with the lock, and false if others held it for the whole wait.

        Args:
            blocking: False only tries.
            timeout: The longest wait in seconds, or -1 for no limit. The default is the lock's `wait` if that was
                given, and otherwise no limit.

        Raises:
            LockerError: The lock could not be requested.
        """
        # There is no default limit. Programmers who are used to `threading.Lock` ignore the result, so after a timeout
        # their code would run without the lock.
        try:
            self._enter(self._wait(blocking, timeout), _call(), is_block=False)
        except BusyError:
            return False
        return True

    async def acquire_async(self, blocking: bool = True, timeout: float | None = None) -> bool:
        """Like `acquire`, but blocks no event loop. A cancelled task leaves the queue."""
        try:
            await self._enter_async(self._wait(blocking, timeout), _call(), is_block=False)
        except BusyError:
            return False
        return True

    def release(self) -> None:
        """Releases the caller's latest hold, or else the oldest that `acquire` has taken.

        Raises:
            LostError: The hold was lost before, or belongs to the parent process.
            RuntimeError: The lock was not acquired through this object, except in other blocks.
        """
        _end(self._entries.release(_call(whole_stack=True)), report_loss=True)

    async def release_async(self) -> None:
        """Like `release`, but blocks no event loop. A cancellation does not stop the release."""
        await _end_async(self._entries.release(_call(whole_stack=True)), report_loss=True)

    @property
    def hold(self) -> Hold:
        """The latest hold that the calling task or thread has through this object, or else the oldest of any other."""
        return self._entries.find(_call()).granted.result()

    def locked(self) -> bool:
        """Asks the server whether anyone holds the lock, in any process."""
        if sys.is_finalizing() or not worker().can_be_awaited():
            return bool(self._entries)  # a finalizer cannot wait for the server
        return worker().submit(self._is_held()).result()

    async def locked_async(self) -> bool:
        """Like `locked`, but blocks no event loop."""
        return await worker().submit(self._is_held()).result_async()

    def __enter__(self) -> Hold:
        return self._enter(self._block_wait, _call(), is_block=True)

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        _end(self._entries.exit(_call(whole_stack=True)), report_loss=kind is None)

    # These two note their callers at once, because `wait_for` and `shield` may run the coroutine on a task of its own.
    @passes_for_async
    def __aenter__(self) -> Coroutine[Any, Any, Hold]:
        return self._enter_async(self._block_wait, _call(), is_block=True)

    @passes_for_async
    def __aexit__(self, kind: type[BaseException] | None, *_: object) -> Coroutine[Any, Any, None]:
        return self._exit_async(_call(whole_stack=True), report_loss=kind is None)

    def __call__(self, function: F) -> F:
        """Holds the lock during each call of a function or coroutine, or from a generator's first step to its end."""
        return cast(F, Decorator(self).wrap(function))

    def _wait(self, blocking: bool, timeout: float | None) -> float:
        if not blocking:
            if timeout not in (None, -1):
                raise ValueError(f"A call that does not block takes no timeout. timeout={timeout}")
            return 0
        if timeout is None:
            return self._acquire_wait
        return math.inf if timeout == -1 else seconds("timeout", timeout, 0, math.inf)

    def _enter(self, wait: float, call: Call, is_block: bool) -> Hold:
        watch_child_exit()
        claim = Claim(self._client, self._request, wait, is_block)
        try:
            claim.start()
            hold = claim.granted.result()
            self._entries.add(claim, call, is_block)
            return hold
        except BaseException:  # a signal handler may raise anything
            self._entries.discard(claim)
            claim.leave()
            if claim.worker.can_be_awaited():
                claim.ended.wait(LEAVE_TIMEOUT)
            raise

    async def _enter_async(self, wait: float, call: Call, is_block: bool) -> Hold:
        watch_child_exit()
        claim = Claim(self._client, self._request, wait, is_block)
        try:
            claim.start()
            hold = await claim.granted.result_async()
            self._entries.add(claim, call, is_block)
            return hold
        except BaseException as error:
            self._entries.discard(claim)
            claim.leave()
            if isinstance(error, asyncio.CancelledError):
                await claim.ended.wait_async(time.monotonic() + LEAVE_TIMEOUT)
            raise

    async def _exit_async(self, call: Call, report_loss: bool) -> None:
        await _end_async(self._entries.exit(call), report_loss)

    async def _is_held(self) -> bool:
        if self._client.is_closed:
            raise closed_error()
        self._client.pool.mark_used()
        name, cluster = self._request.name, self._client.pool.cluster
        request = Request("GET", lock_path(name), lock=name)
        return bool((await cluster.call(request, node_timeout(self._request.ttl), cluster.deadline())).body["holders"])


def _call(whole_stack: bool = False) -> Call:
    """Describes the call of the method that calls this."""
    return Call(sys._getframe(1).f_back, whole_stack)


def _end(ending: Ending, report_loss: bool) -> None:
    known = [claim.leave() for claim in ending.claims]
    for claim in ending.claims:
        if claim.worker.can_be_awaited():
            claim.ended.wait()
    if not sys.is_finalizing():
        _report(ending, known, report_loss)


async def _end_async(ending: Ending, report_loss: bool) -> None:
    known = [claim.leave() for claim in ending.claims]
    for claim in ending.claims:
        if current_task() and claim.worker.can_be_awaited():
            await claim.ended.wait_async()
    _report(ending, known, report_loss)


def _report(ending: Ending, known: list[LostError | None], report_loss: bool) -> None:
    """Raises a loss that was known before the release, or that the release has revealed. At exit, ends the thread."""
    for claim, loss in zip(ending.claims, known):
        if claim.outlives_program and claim.thread is current_thread():
            raise silent_exit(claim.thread)
        loss = loss or (claim.ended.result() if claim.ended.is_set() else None)
        if loss and report_loss and claim in ending.suspects:
            raise loss


def seconds(option: str, value: float, least: float, most: float) -> float:
    """Returns the value of an option, if it is a number in its range."""
    if not hasattr(value, "__float__"):
        raise TypeError(f"An option must be a number of seconds. {option}={value!r}")
    if not least <= value <= most:
        raise ValueError(f"An option must be a number of seconds in its range. {option}={value} min={least} max={most}")
    return float(value)
