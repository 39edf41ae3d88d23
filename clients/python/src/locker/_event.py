"""How the worker's thread wakes the program's threads, greenlets and tasks."""

from __future__ import annotations

import asyncio
import math
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Generic, TypeVar

from ._threads import sleeper
from ._time import sleep_until, wake

T = TypeVar("T")

# Every kind of sleep accepts this timeout. With none, gevent would take its hub for deadlocked.
LONGEST_SLEEP = 3600.0


class Event(threading.Event):
    """An event without a mutex, which would be unsafe between threads and greenlets, and in a forked child."""

    def __init__(self) -> None:
        self._flag = False
        self._wakers: dict[Callable[[], object], bool] = {}
        self._watchers: dict[object, Any] = {}  # by the callback of a link, its greenlet

    def __repr__(self) -> str:
        return f"<locker.Event at {id(self):#x}: {'set' if self._flag else 'unset'}>"

    def __str__(self) -> str:
        return repr(self)

    def is_set(self) -> bool:
        return self._flag

    isSet = ready = is_set  # noqa: N815 - the names in gevent

    def rawlink(self, callback: Callable[[Event], object]) -> None:
        """Lets gevent's hub call back when this is set, as `gevent.wait` requires."""
        self.unlink(callback)
        watcher = self._watchers[callback] = sys.modules["gevent"].spawn(self.wait)
        watcher.rawlink(lambda _: self._watchers.get(callback) is watcher and callback(self))

    def unlink(self, callback: object) -> None:
        if (watcher := self._watchers.pop(callback, None)) is not None:
            watcher.kill(block=False)

    def set(self) -> None:
        self._flag = True
        for waker in self._wakers.copy():
            if self._wakers.pop(waker, False):
                waker()

    def clear(self) -> None:
        self._flag = False

    def wait(self, timeout: float | None = None) -> bool:
        """Reads no clock, because a program's tests may have frozen it."""
        left = math.inf if timeout is None else timeout
        sleep, waker = sleeper()
        self._wakers[waker] = True
        try:
            while waker in self._wakers and not self._flag and left > 0:
                sleep(min(left, LONGEST_SLEEP))
                left -= LONGEST_SLEEP
            return self._flag or waker not in self._wakers
        finally:
            self._wakers.pop(waker, None)

    async def wait_async(self, end: float = math.inf) -> None:
        """Waits on any event loop, at most until a monotonic time."""
        alarm: asyncio.Future[None] = asyncio.get_running_loop().create_future()

        def waker() -> None:
            with suppress(RuntimeError):  # the loop is closed
                alarm.get_loop().call_soon_threadsafe(wake, alarm)

        self._wakers[waker] = True
        try:
            if not self._flag:
                await sleep_until(end, alarm)
        finally:
            self._wakers.pop(waker, None)


class Outcome(Event, Generic[T]):
    """An event with a result or a failure. A caller that stops waiting does not affect it."""

    _failure: BaseException | None = None

    def succeed(self, result: T) -> None:
        self._result = result
        self.set()

    def fail(self, failure: BaseException) -> None:
        self._failure = failure
        self.set()

    def result(self) -> T:
        if not self._flag:
            self.wait()
        if self._failure is not None:
            raise self._failure
        return self._result

    async def result_async(self) -> T:
        await self.wait_async()
        return self.result()
