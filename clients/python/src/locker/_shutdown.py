"""The end of a client's claims, when it is closed and when the process exits."""

from __future__ import annotations

import asyncio
import atexit
import os
import sys
import threading
from concurrent import futures

from ._claim import Claim, ClientState, closed_error, open_claims
from ._pool import recent_pools
from ._worker import running_worker, worker

# How long the work under a hold may take to stop, before a closing client releases the lock.
CLOSE_GRACE = 1.0
EXIT_TIMEOUT = 5.0

_watched_child = 0


async def close(client: ClientState) -> None:
    claims = [claim for claim in open_claims if claim.client is client and claim.worker is worker()]
    for claim in claims:
        claim.abort(closed_error())
    await _await_ends(claims, CLOSE_GRACE)
    for claim in claims:
        claim.stop()
    await _await_ends(claims, None)
    await client.pool.drain()


async def _close_all() -> None:
    claims = [claim for claim in open_claims if claim.worker is worker()]
    for claim in claims:
        claim.abort(SystemExit())  # it ends a waiting daemon thread without a traceback
        claim.stop()
    await _await_ends(claims, None)
    await asyncio.gather(*(pool.drain() for pool in recent_pools))


async def _await_ends(claims: list[Claim], timeout: float | None) -> None:
    if claims:
        await asyncio.wait([asyncio.wrap_future(claim.ended) for claim in claims], timeout=timeout)


# Handlers run in reverse order, so those that a program registers after its imports still have their locks.
@atexit.register
def _at_exit() -> None:
    if running := running_worker():
        futures.wait([running.submit(_close_all())], EXIT_TIMEOUT)


def watch_child_exit() -> None:
    """Makes a child of multiprocessing release its locks, although it calls no handlers of atexit."""
    global _watched_child
    process = sys.modules.get("multiprocessing.process")
    if process and process.parent_process() and _watched_child != os.getpid():
        from multiprocessing.util import Finalize

        _watched_child = os.getpid()
        Finalize(None, _at_child_exit, exitpriority=-sys.maxsize)


def _at_child_exit() -> None:
    # The child waits for its other threads only afterwards, and they may still need their locks.
    if all(thread.daemon or thread is threading.current_thread() for thread in threading.enumerate()):
        _at_exit()
