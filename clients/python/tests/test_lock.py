"""The lock object on threads, and its arguments."""

from __future__ import annotations

import asyncio
import ssl
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from unittest import mock

from support import LONG, PATIENCE, URLS, LockTestCase, descriptors, until

import locker


class LockTest(LockTestCase):
    def test_one_object_is_acquired_and_released_again_and_again(self) -> None:
        other = self.client.lock(self.name)
        self.assertFalse(self.lock.locked())
        self.assertIs(self.lock.acquire(), True)
        first = self.lock.hold
        self.assertTrue(other.locked())
        self.assertIs(other.acquire(blocking=False), False)
        self.assertIs(other.acquire(timeout=0.6), False)
        self.lock.release()
        self.assertRaises(locker.LostError, first.check)
        self.assertRaises(RuntimeError, self.lock.release)
        with self.lock as second:
            self.assertGreater(second.token, first.token)
        self.assertTrue(self.is_free())

    def test_a_bare_acquire_outwaits_the_default_of_a_block(self) -> None:
        plain = self.client.lock(self.name)
        with ThreadPoolExecutor() as threads:
            with self.lock:
                acquired = threads.submit(plain.acquire)
                self.await_waiters(1)
                self.assertRaises(locker.BusyError, plain.__enter__)
            self.assertTrue(acquired.result())
        plain.release()  # on another thread than the acquire
        self.assertTrue(self.is_free())

    def test_a_late_release_of_a_lost_hold_leaves_the_next_one(self) -> None:
        self.lock.acquire()
        with ThreadPoolExecutor(1) as thread:
            acquired = thread.submit(self.lock.acquire)
            self.await_waiters(1)
            self.ask_server("/break", {"reason": "it hangs"})
            self.assertTrue(acquired.result())
            self.assertRaisesRegex(locker.LostError, "it hangs", self.lock.release)
            self.assertFalse(self.is_free())
            thread.submit(self.lock.release).result()

    def test_a_loss_is_logged_and_ends_no_other_hold(self) -> None:
        with self.client.lock(self.name + "/other", ttl=LONG) as other:
            self.lock.acquire()
            self.ask_server("/break", {"reason": "it hangs"})
            with self.assertLogs("locker", "WARNING") as logs:
                self.assertRaises(locker.LostError, self.lock.release)
            self.assertIn("it hangs", logs.output[0])
            other.check()

    def test_close_ends_waits_and_tells_holders(self) -> None:
        self.lock.acquire()
        with ThreadPoolExecutor() as threads:
            waiting = threads.submit(self.client.lock(self.name, None, LONG).acquire)
            self.await_waiters(1)
            self.client.close()
            self.assertRaisesRegex(locker.LockerError, "closed", waiting.result)
        self.assertTrue(self.lock.hold.lost.is_set())
        self.assertRaisesRegex(locker.LockerError, "closed", self.lock.acquire)
        self.assertFalse(self.is_free())
        self.assertRaisesRegex(locker.LostError, "closed", self.lock.release)
        self.assertTrue(self.is_free())

    def test_a_block_keeps_its_lock_for_more_than_a_lease_after_close(self) -> None:
        other = locker.Client(URLS, failover_timeout=PATIENCE).lock(self.name)
        with self.assertRaisesRegex(locker.LostError, "closed"), self.client.lock(self.name, PATIENCE, 5):
            self.client.close()
            self.assertFalse(other.acquire(timeout=5))
        self.assertTrue(self.is_free())

    def test_a_hold_of_acquire_ends_with_its_lease_after_close(self) -> None:
        self.client.lock(self.name, PATIENCE, 2).acquire()
        self.client.close()
        until(self.is_free)

    def test_a_mock_of_the_asynchronous_entry_can_be_awaited(self) -> None:
        async def block() -> object:
            async with self.lock as hold:
                return hold

        for autospec in None, True:
            entry = mock.patch.object(locker.Lock, "__aenter__", autospec=autospec, return_value="mocked")
            with entry, mock.patch.object(locker.Lock, "__aexit__", autospec=autospec):
                self.assertEqual(asyncio.run(block()), "mocked")
        for method in "__aenter__", "__aexit__":
            with mock.patch.object(self.lock, method) as replacement:
                self.assertIsInstance(replacement, mock.AsyncMock)

    def test_a_wait_for_a_loss_ends_although_the_clock_is_frozen(self) -> None:
        frozen = mock.patch("time.monotonic", return_value=time.monotonic())
        with self.lock as hold, ThreadPoolExecutor() as threads, frozen:
            self.assertFalse(threads.submit(hold.lost.wait, 0.01).result(PATIENCE))

    def test_the_name_of_a_gateways_error_is_no_name_of_a_lock(self) -> None:
        class Gateway(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.wfile.write(b'HTTP/1.1 503 Unavailable\r\n\r\n{"name": "NoUpstream"}')

        with HTTPServer(("127.0.0.1", 0), Gateway) as gateway:
            threading.Thread(target=gateway.serve_forever, args=[0.01]).start()
            try:
                client = locker.Client(f"http://127.0.0.1:{gateway.server_port},{URLS}", failover_timeout=PATIENCE)
                self.assertFalse(client.lock(self.name).locked())
            finally:
                gateway.shutdown()

    def test_a_nested_call_is_told_why_the_lock_is_busy(self) -> None:
        with self.lock:
            self.assertRaisesRegex(locker.BusyError, "nested", self.client.lock(self.name, 0).__enter__)
            other = locker.Client(URLS, failover_timeout=PATIENCE)
            self.assertRaisesRegex(locker.BusyError, "others", other.lock(self.name, 0).__enter__)

    def test_clients_that_are_never_closed_leave_few_connections(self) -> None:
        before, threads = descriptors(), threading.active_count()
        for _ in range(100):
            with locker.Client(URLS.split(",")[0], failover_timeout=PATIENCE).lock(self.name, PATIENCE, LONG):
                pass
        until(lambda: descriptors() < before + 80)
        self.assertLessEqual(threading.active_count(), threads + 1)

    def test_a_wrong_argument_is_named(self) -> None:
        wrong: list[dict[str, Any]] = [{"name": 42}, {"name": None}, {"wait": "1"}, {"ttl": None}, {"purpose": 1}]
        for arguments in wrong:
            with self.assertRaisesRegex(TypeError, next(iter(arguments))):
                self.client.lock(**{"name": "a", **arguments})
        self.assertRaisesRegex(ValueError, "wait", self.client.lock, "a", float("nan"))
        self.assertRaisesRegex(TypeError, "tls", locker.Client, "https://127.0.0.1", tls=True)
        self.assertRaisesRegex(ValueError, "PEM file", locker.Client, "https://127.0.0.1", tls=Path(__file__))
        self.assertRaisesRegex(ValueError, "https", locker.Client, URLS, tls=ssl.create_default_context())
