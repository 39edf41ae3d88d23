"""The thread that does the I/O of all clients in a process."""

from __future__ import annotations

import asyncio
import os
import selectors
import sys
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any, TypeVar

from ._errors import LockerError

T = TypeVar("T")


class Worker:
    """An event loop on a daemon thread. Leases are thus renewed even while the program blocks its own loop."""

    def __init__(self) -> None:
        self.pid = os.getpid()
        # A forked child would share an epoll instance with its parent, and could change it. Poll has no such state.
        can_fork = hasattr(os, "fork") and hasattr(selectors, "PollSelector")
        self.loop = asyncio.SelectorEventLoop(selectors.PollSelector()) if can_fork else asyncio.new_event_loop()
        self.loop.set_default_executor(_DaemonExecutor())
        self._tasks: set[asyncio.Task[Any]] = set()
        self._thread = threading.Thread(target=self.loop.run_forever, name="locker-io", daemon=True)
        self._thread.start()

    def spawn(self, work: Coroutine[Any, Any, object]) -> None:
        """Starts a task, and keeps it from the garbage collector. Only for this worker's thread."""
        task = self.loop.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def submit(self, work: Coroutine[Any, Any, T]) -> Future[T]:
        return asyncio.run_coroutine_threadsafe(work, self.loop)

    def can_be_awaited(self) -> bool:
        """Returns false where a wait would never end: finalizers run on any thread, and after all others stopped."""
        return self.pid == os.getpid() and not sys.is_finalizing() and threading.get_ident() != self._thread.ident


class _DaemonExecutor(ThreadPoolExecutor):
    """Runs name lookups. The usual executor would delay the exit for a stalled one, and refuses new ones at exit."""

    def submit(self, function: Callable[..., T], /, *args: Any, **kwargs: Any) -> Future[T]:
        result: Future[T] = Future()
        result.set_running_or_notify_cancel()

        def run() -> None:
            try:
                result.set_result(function(*args, **kwargs))
            except Exception as error:
                result.set_exception(error)

        try:
            threading.Thread(target=run, name="locker-lookup", daemon=True).start()
        except RuntimeError:  # Python 3.12 starts no thread at exit
            run()
        return result


_mutex = threading.Lock()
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
    _current, _mutex = None, threading.Lock()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_forget_parent)
