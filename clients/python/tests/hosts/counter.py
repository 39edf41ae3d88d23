"""The work that each host of the Python client does. HostsTest describes the files."""

import os
import time
from pathlib import Path

import locker

lock = locker.Client(os.environ["LOCKER_URLS"], failover_timeout=60).lock("counter", wait=60, ttl=600)
journal = Path("counter.txt")


def update(token: int, is_slow: bool) -> int:
    value = len(journal.read_text().splitlines()) + 1
    time.sleep(0.002)
    if is_slow:
        Path("entered").touch()
        while not Path("proceed").exists():
            time.sleep(0.02)
    with journal.open("a") as file:
        file.write(f"{value} {token}\n")
    return value


def increment(is_slow: bool) -> int:
    with lock as hold:
        return update(hold.token, is_slow)
