"""The thread that does the I/O of all clients in a process.

All I/O runs on this thread's event loop. So threads and asyncio tasks share one implementation, and a wait needs no
further thread. The price is a switch of threads for each call.

Under gevent, the client's thread is still a real thread. asyncio marks a whole thread as running a loop, and Django
refuses synchronous calls on such a thread. This thread passes its log records to the program's thread, because logging
takes a patched mutex.
"""

from __future__ import annotations

import asyncio
import os
import select
import selectors
import sys
from collections.abc import Coroutine
from typing import Any, TypeVar

from ._errors import LockerError
from ._event import Outcome
from ._threads import native_id, native_mutex, original, start_daemon

T = TypeVar("T")


class Worker:
    """An event loop on a daemon thread of the operating system, also under gevent.

    The program thus never sees this loop, and its leases are renewed even while it blocks its own.
    """

    def __init__(self) -> None:
        self.pid = os.getpid()
        self.is_exiting = False
        self.loop = _Loop(_selector()) if hasattr(os, "fork") else _Loop()
        self._tasks: set[asyncio.Task[Any]] = set()
        self._thread_id = 0
        start_daemon("locker-io", self._run)

    def spawn(self, work: Coroutine[Any, Any, object]) -> None:
        """Starts a task, and keeps it from the garbage collector. Only for this worker's thread."""
        task = self.loop.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def submit(self, work: Coroutine[Any, Any, T]) -> Outcome[T]:
        outcome: Outcome[T] = Outcome()

        async def run() -> None:
            try:
                outcome.succeed(await work)
            except Exception as error:
                outcome.fail(error)

        self.loop.call_soon_threadsafe(self.spawn, run())
        return outcome

    def can_be_awaited(self) -> bool:
        """Returns false where a wait would never end: finalizers run on any thread, and after all others stopped."""
        return self.pid == os.getpid() and not sys.is_finalizing() and native_id() != self._thread_id

    def _run(self) -> None:
        self._thread_id = native_id()
        self.loop.run_forever()


def _selector() -> selectors.BaseSelector:
    """A forked child would share an epoll instance with its parent, and could change it. Poll has no such state."""
    if not hasattr(selectors, "PollSelector"):
        return _EventletSelector() if original("select", "poll") else selectors.SelectSelector()

    class NativeSelector(selectors.PollSelector):
        _selector_cls = original("select", "poll")

    return NativeSelector()


class _EventletSelector(selectors.SelectSelector):
    """Eventlet leaves only a selector that sleeps in a greenlet, which would crash the process if it woke at exit."""

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        keys, poll = self.get_map(), original("select", "poll")()
        for key in keys.values():
            reads, writes = key.events & selectors.EVENT_READ, key.events & selectors.EVENT_WRITE
            poll.register(key.fd, (reads and select.POLLIN) | (writes and select.POLLOUT))
        ready = []
        for fd, flags in poll.poll(None if timeout is None else 1000 * max(0, timeout)):
            # An error counts as both events.
            reads, writes = flags & ~select.POLLOUT, flags & ~select.POLLIN
            events = (reads and selectors.EVENT_READ) | (writes and selectors.EVENT_WRITE)
            ready.append((keys[fd], events & keys[fd].events))
        return ready


class _Loop(asyncio.SelectorEventLoop):
    async def getaddrinfo(self, host: Any, port: Any, **hints: int) -> Any:
        """The usual executor would delay the exit for a stalled lookup, and refuses new ones at exit."""
        addresses: Outcome[Any] = Outcome()
        getaddrinfo = original("socket", "getaddrinfo")

        def look_up() -> None:
            try:
                addresses.succeed(getaddrinfo(host, port, **hints))
            except Exception as error:
                addresses.fail(error)

        try:
            start_daemon("locker-lookup", look_up)
        except RuntimeError:  # Python 3.12 starts no thread at exit
            look_up()
        return await addresses.result_async()


_mutex = native_mutex()
_current: Worker | None = None


def running_worker() -> Worker | None:
    """Returns this process's worker. It compares process ids, because a fork by C code calls no handlers."""
    return _current if _current and _current.pid == os.getpid() else None


def worker() -> Worker:
    """Returns this process's worker, and starts it at the first call."""
    global _current
    if running := running_worker():
        return running
    if sys.is_finalizing():  # a thread would never start
        raise LockerError("A lock cannot be acquired while the interpreter shuts down.")
    with _mutex:
        _current = running_worker() or Worker()
        return _current


def _forget_parent() -> None:
    global _current, _mutex
    _current, _mutex = None, native_mutex()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_forget_parent)
