"""The lock under eventlet, each test in a process of its own."""

from __future__ import annotations

import importlib.util
import os
import subprocess
import sys
import textwrap
import unittest

from support import LONG, PATIENCE, URLS, LockTestCase

TURNS = f"""
    import asyncio
    lock = client.lock(sys.argv[2], {PATIENCE}, {LONG})
    turns, observers = [], []
    def turn():
        with lock as hold:
            observers.append(eventlet.spawn(hold.lost.wait))
            turns.append(hold.token)
            assert not hold.lost.wait(0.01)
            assert asyncio._get_running_loop() is None
            turns.append(lock.hold.token)
    for greenlet in [eventlet.spawn(turn) for _ in range(5)]:
        greenlet.wait()
    assert all(observer.wait() for observer in observers)
    print(len(turns), turns == sorted(turns))
    lock.acquire()
"""
# The finalizer outlasts the pause between two renewals, and lets other threads run meanwhile.
SLOW_EXIT = f"""
    import ctypes, threading, time
    held = threading.Event()
    def lead():
        with client.lock(sys.argv[2], {PATIENCE}, 6):
            held.set()
            time.sleep({LONG})
    class SlowToFree:
        def __del__(self, sleep=ctypes.CDLL(None).sleep):
            sleep(2)
    sys.slow = SlowToFree()
    threading.Thread(target=lead, daemon=True).start()
    print(held.wait({PATIENCE}))
"""


@unittest.skipUnless(importlib.util.find_spec("eventlet"), "eventlet is not installed")
class EventletTest(LockTestCase):
    def output(self, program: str, patch: str = "eventlet.monkey_patch(); import locker") -> str:
        head = f"import eventlet, sys; {patch}; client = locker.Client(sys.argv[1], failover_timeout={PATIENCE})"
        urls = URLS.replace("127.0.0.1:", "localhost:")
        command = [sys.executable, "-B", "-W", "ignore", "-c", head + textwrap.dedent(program), urls, self.name]
        environment = {**os.environ, "EVENTLET_NO_GREENDNS": "yes"}
        done = subprocess.run(command, capture_output=True, text=True, timeout=2 * PATIENCE, env=environment)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def test_greenlets_take_turns_and_see_no_event_loop(self) -> None:
        for patch in "eventlet.monkey_patch(); import locker", "import locker; eventlet.monkey_patch()":
            with self.subTest(patch):
                self.assertEqual(self.output(TURNS, patch), "10 True\n")
                self.assertTrue(self.is_free())

    def test_a_renewal_during_the_exit_does_not_crash_the_process(self) -> None:
        self.assertEqual(self.output(SLOW_EXIT), "True\n")
