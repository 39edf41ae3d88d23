"""Pauses on an event loop. Times are those of `time.monotonic`."""

from __future__ import annotations

import asyncio
import math
import random
import time

# The program's own generator may be seeded, and a forked child would repeat its parent's numbers.
_random = random.SystemRandom()


def jitter(seconds: float) -> float:
    """Returns between half and all of a pause, so that callers who failed together do not return together."""
    return _random.uniform(seconds / 2, seconds)


def wake(alarm: asyncio.Future[None]) -> None:
    if not alarm.done():
        alarm.set_result(None)


async def sleep_until(end: float, alarm: asyncio.Future[None]) -> None:
    """Returns at a time, or when the alarm is woken."""
    if end == math.inf or alarm.done():
        return await alarm
    timer = alarm.get_loop().call_later(end - time.monotonic(), wake, alarm)
    try:
        await alarm
    finally:
        timer.cancel()
