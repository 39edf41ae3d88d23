"""The end of a client's claims, when it is closed and when the process exits.

`close()` neither releases nor renews a hold from `acquire`, so that hold ends with its lease. The client cannot see
when the work under such a hold ends. Releasing it could admit a second holder, and renewing it could block others for
ever.
"""

from __future__ import annotations

import asyncio
import atexit
import os
import sys
import threading
import time
from collections.abc import Callable

from ._claim import Claim, ClientState, closed_error, open_claims
from ._pool import recent_pools
from ._threads import other_threads, silent_exit
from ._worker import running_worker, worker

# How long a shutdown waits for the work under a hold to stop, and how long it takes at most.
GRACE = 1.0
TIMEOUT = 5.0

_watched_child = 0


def close(client: ClientState) -> None:
    client.is_closed = True
    if (running := running_worker()) and running.can_be_awaited():
        running.submit(_close(client)).wait(TIMEOUT)


async def _close(client: ClientState) -> None:
    claims = [claim for claim in open_claims if claim.client is client and claim.worker is worker()]
    for claim in claims:
        claim.abort(closed_error())
    await _await_ends(claims)
    await client.pool.drain()


# Handlers run in reverse order, so those that a program registers after its imports still have their locks.
@atexit.register
def _at_exit() -> None:
    if running := running_worker():
        running.is_exiting = True
        running.submit(_close_all(other_threads())).wait(TIMEOUT)
        running.is_exiting = False


async def _close_all(still_runs: Callable[[object], bool]) -> None:
    """Leaves the hold of a daemon thread to its lease, unless that thread ends it in time."""
    claims = [claim for claim in open_claims if claim.worker is worker()]
    for claim in claims:
        claim.outlives_program = still_runs(claim.thread)
        claim.abort(silent_exit(claim.thread))
        if not claim.outlives_program:
            claim.stop()
    await _await_ends(claims)
    await asyncio.gather(*(pool.drain() for pool in recent_pools))


async def _await_ends(claims: list[Claim]) -> None:
    end = time.monotonic() + GRACE
    for claim in claims:
        if time.monotonic() < end:
            await claim.ended.wait_async(end)
    for claim in claims:
        if claim.is_stopped:
            await claim.ended.wait_async()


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
