"""The lock under gevent, with each way of patching, each in a process of its own."""

from __future__ import annotations

import importlib.util
import subprocess
import sys
import unittest

from support import LONG, PATIENCE, URLS, LockTestCase

PROGRAM = f"""
import asyncio, gevent, logging
class Handler(logging.Handler):
    def emit(self, record):
        logged.add(gevent.get_hub().main_hub or not monkey.is_module_patched("threading"))
logged = set()
logging.basicConfig(level=logging.INFO, handlers=[Handler()])
logging.getLogger("locker").setLevel(logging.DEBUG)
lock = locker.Client(sys.argv[1], failover_timeout={PATIENCE}).lock(sys.argv[2], {PATIENCE}, {LONG})
turns, observers = [], []
def turn():
    with lock as hold:
        observers.append(gevent.spawn(hold.lost.wait))
        observers.append(gevent.spawn(lambda: gevent.wait([hold.lost]) == [hold.lost]))
        turns.append(hold.token)
        assert gevent.wait([hold.lost], 0.01) == [] and "unset" in f"{{hold.lost}}"
        assert asyncio._get_running_loop() is None
        turns.append(lock.hold.token)
gevent.joinall([gevent.spawn(turn) for _ in range(5)], raise_error=True)
assert all(observer.get() for observer in observers)
print(len(turns), turns == sorted(turns), logged)
lock.acquire()
"""
PATCHES = [
    "monkey.patch_all(); import locker",
    "import locker; monkey.patch_all()",
    "import locker; locker.Client(sys.argv[1]).lock('early').locked(); monkey.patch_all()",
    "monkey.patch_all(thread=False); import locker",
    "import locker",
]


@unittest.skipUnless(importlib.util.find_spec("gevent"), "gevent is not installed")
class GeventTest(LockTestCase):
    def test_greenlets_take_turns_see_no_event_loop_and_log_on_their_own_thread(self) -> None:
        for patch in PATCHES:
            with self.subTest(patch):
                program = f"import sys; from gevent import monkey; {patch}{PROGRAM}"
                urls = URLS.replace("127.0.0.1:", "localhost:")
                command = [sys.executable, "-B", "-W", "ignore", "-c", program, urls, self.name]
                done = subprocess.run(command, capture_output=True, text=True, timeout=2 * PATIENCE)
                self.assertEqual(done.stdout + done.stderr, "10 True {True}\n")
                self.assertTrue(self.is_free())

    def test_greenlets_that_wait_or_hold_end_silently_at_exit(self) -> None:
        program = f"""from gevent import monkey; monkey.patch_all()
import gevent, locker, sys
lock = locker.Client(sys.argv[1], failover_timeout={PATIENCE}).lock(sys.argv[2], {PATIENCE}, {LONG})
entered = gevent.event.Event()
def work():
    with lock as hold:
        gevent.spawn(lock.acquire)
        gevent.spawn(entered.set)
        hold.lost.wait()
gevent.spawn(work)
entered.wait()
"""
        command = [sys.executable, "-B", "-c", program, URLS, self.name]
        done = subprocess.run(command, capture_output=True, text=True, timeout=2 * PATIENCE)
        self.assertEqual(done.stdout + done.stderr, "")
