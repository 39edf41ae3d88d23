"""What the tests share. They need a lock server, whose HTTP URLs are in the variable LOCKER_URLS."""

from __future__ import annotations

import json
import os
import time
import unittest
import urllib.request
import uuid
from collections.abc import Callable
from typing import Any

import locker

URLS = os.environ["LOCKER_URLS"]
# No test waits this long, so a lease never frees a lock that the client should have released.
LONG = 600
PATIENCE = 60

_web = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError("The condition has not become true.")
        time.sleep(0.01)


def descriptors() -> int:
    return len(os.listdir("/dev/fd"))


def ask(path: str, body: object = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(URLS.split(",")[0] + path, data, {"Content-Type": "application/json"})
    with _web.open(request) as response:
        return json.load(response)


class LockTestCase(unittest.TestCase):
    """Gives each test a client, and a lock with a name of its own."""

    def setUp(self) -> None:
        self.name = f"python/{uuid.uuid4()}"
        self.client = locker.Client(URLS, failover_timeout=PATIENCE)
        self.lock = self.client.lock(self.name, PATIENCE, LONG)
        self.addCleanup(self.client.close)

    def ask_server(self, action: str = "", body: object = None) -> Any:
        return ask(f"/v1/locks/{self.name}{action}", body)

    def is_free(self) -> bool:
        return bool(self.ask_server()["free"])

    def await_waiters(self, count: int) -> None:
        until(lambda: self.ask_server()["waiting"] == count)
