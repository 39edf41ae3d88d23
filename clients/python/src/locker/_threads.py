"""The operating system's threads, and the greenlets that gevent and eventlet put in their place.

Their patched mutexes can deadlock between real threads. So the worker takes none, not even by logging or importing.
"""

from __future__ import annotations

import asyncio
import encodings.idna  # noqa: F401 - or else the first name lookup would import it
import importlib
import logging
import sys
import threading
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

_gevent_hub: Any = None  # the program's
_eventlet_backlog: deque[Callable[[], object]] = deque(maxlen=1000)


def _patched_by_gevent(module: str) -> bool:
    monkey = sys.modules.get("gevent.monkey")
    return bool(monkey and monkey.is_module_patched(module))


def _patched_by_eventlet() -> bool:
    return bool(getattr(sys.modules.get("eventlet.patcher"), "already_patched", None))


def original(module: str, name: str) -> Any:
    """Returns a member of the standard library as it is without monkey patches, or None if this system lacks it."""
    if _patched_by_eventlet():
        return getattr(sys.modules["eventlet.patcher"].original(module), name, None)
    if _patched_by_gevent(module):
        return sys.modules["gevent.monkey"].get_original(module, name)
    return getattr(sys.modules[module], name, None)


native_id: Callable[[], int] = original("_thread", "get_ident")
native_mutex: Callable[[], threading.Lock] = original("_thread", "allocate_lock")
_start_native = original("_thread", "start_new_thread")


def start_daemon(name: str, run: Callable[[], None]) -> None:
    """Starts a thread of the operating system, without switching greenlets."""
    if _patched_by_gevent("threading") or _patched_by_eventlet():
        _start_native(run, ())
    else:
        threading.Thread(target=run, name=name, daemon=True).start()


def _uses_gevent() -> bool:
    gevent = sys.modules.get("gevent")
    if _patched_by_gevent("socket") or _patched_by_gevent("threading"):
        return True
    return bool(gevent and isinstance(gevent.getcurrent(), gevent.Greenlet))


def current_thread() -> object:
    """Returns the calling thread, or the greenlet that stands for one. It notes gevent's hub for `log`."""
    global _gevent_hub
    if _uses_gevent():
        if (hub := sys.modules["gevent"].get_hub()).main_hub or _gevent_hub is None:
            _gevent_hub = hub
    elif not _patched_by_eventlet():
        return threading.current_thread()
    return sys.modules["greenlet"].getcurrent()


def current_task() -> asyncio.Task[Any] | None:
    with suppress(RuntimeError):
        return asyncio.current_task()
    return None


def other_threads() -> Callable[[object], bool]:
    """Returns a test of whether a result of `current_thread` has not ended, and is not the caller."""
    caller, threads = current_thread(), set(threading.enumerate()) - {threading.current_thread()}
    return lambda thread: thread is not caller and (thread in threads or not getattr(thread, "dead", True))


def silent_exit(thread: object) -> BaseException:
    """Returns what ends a thread or greenlet without a traceback. Gevent passes SystemExit on to the program."""
    is_spawned_greenlet = getattr(thread, "parent", None) is not None and not isinstance(thread, threading.Thread)
    return sys.modules["greenlet"].GreenletExit() if is_spawned_greenlet else SystemExit()


def sleeper() -> tuple[Callable[[float], object], Callable[[], object]]:
    """Returns a sleep that lets other greenlets run, and a function that ends it from any thread."""
    # A hub runs signal handlers and finalizers, and cannot switch to itself.
    if _uses_gevent() and (hub := sys.modules["gevent"].get_hub()) is not current_thread():
        woken = importlib.import_module("gevent.event").Event()
        return woken.wait, lambda: hub.loop and hub.loop.run_callback_threadsafe(woken.set)
    if _patched_by_eventlet() and sys.modules["eventlet.hubs"].get_hub().greenlet is not current_thread():
        news: list[bool] = []
        return partial(_poll_eventlet, news), lambda: news.append(True)
    mutex = native_mutex()
    mutex.acquire()
    return lambda seconds: mutex.acquire(timeout=seconds), mutex.release


def _poll_eventlet(news: list[bool], seconds: float) -> None:
    """No other thread can wake eventlet's hub, so its greenlets look for news."""
    clock = sys.modules["eventlet.hubs"].get_hub().clock
    began = clock()
    while not news and (slept := clock() - began) < seconds:
        while _eventlet_backlog:
            _eventlet_backlog.popleft()()
        sys.modules["eventlet"].sleep(min(seconds - slept, 0.1, 0.001 + slept / 10))


def log(logger: logging.Logger, level: int, message: str, *arguments: object) -> None:
    """Logs for the worker; if the handlers' mutexes are patched, on the program's thread."""
    if level < logger.getEffectiveLevel():
        return
    write = partial(logger.log, level, message, *arguments)
    if _patched_by_gevent("threading") and _gevent_hub is not None and _gevent_hub.loop:
        _gevent_hub.loop.run_callback_threadsafe(sys.modules["gevent"].spawn, write)
    elif _patched_by_eventlet():
        _eventlet_backlog.append(write)
    else:
        write()
