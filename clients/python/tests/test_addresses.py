"""A name with several addresses, of which the first is silent."""

from __future__ import annotations

import socket
from unittest import mock
from urllib.parse import urlsplit

from support import LONG, PATIENCE, URLS, LockTestCase

import locker


class AddressesTest(LockTestCase):
    def assert_locks_behind(self, silent: socket.socket) -> None:
        node = urlsplit(URLS.split(",")[0])
        addresses = [
            (socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", address)
            for address in (silent.getsockname(), (node.hostname, node.port))
        ]
        client = locker.Client(f"http://localhost:{silent.getsockname()[1]}", failover_timeout=PATIENCE)
        self.addCleanup(client.close)
        with mock.patch("socket.getaddrinfo", return_value=addresses), client.lock(self.name, 0, LONG) as hold:
            self.assertGreater(hold.token, 0)
        self.assertTrue(self.is_free())

    def test_an_address_that_accepts_no_connection_is_passed_over(self) -> None:
        # Linux ignores further connections to a port whose backlog is full.
        full = socket.create_server(("127.0.0.1", 0), backlog=0)
        # Without the rotation, a request that has timed out would not help the next one.
        with full, socket.create_connection(full.getsockname()), mock.patch("locker._node.Addresses.rotate"):
            self.assert_locks_behind(full)

    def test_an_address_that_never_responds_is_passed_over(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as frozen:
            self.assert_locks_behind(frozen)
