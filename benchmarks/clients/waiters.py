"""The Python part of the script `waiters`. Arguments: URL, the authority or an empty text, waiters, locks."""

import asyncio
import os
import resource
import sys
import time
from contextlib import AsyncExitStack

import locker

url, authority = sys.argv[1:3]
waiters, locks = map(int, sys.argv[3:])
client = locker.Client(url, tls=authority or None)
names = [f"waiters/{os.getpid()}/{index}" for index in range(locks)]
in_use: set[str] = set()
descriptors = 0
LEASE = 6


async def turn(name: str) -> None:
    async with client.lock(name, wait=None, ttl=LEASE):
        if name in in_use:
            sys.exit(f"Two holds overlap. name={name}")
        in_use.add(name)
        await asyncio.sleep(0)
        in_use.remove(name)


async def count_descriptors() -> None:
    global descriptors
    while True:
        descriptors = max(descriptors, len(os.listdir("/dev/fd")))
        await asyncio.sleep(0.02)


async def main() -> None:
    counting = asyncio.create_task(count_descriptors())
    async with AsyncExitStack() as holds:
        await asyncio.gather(*(holds.enter_async_context(client.lock(name, 60, LEASE)) for name in names))
        in_use.update(names)
        turns = asyncio.gather(*(turn(names[index % locks]) for index in range(waiters)))
        await asyncio.sleep(LEASE / 3)  # so that the holds are renewed beside the waiters
        began = time.monotonic()
        await turn(f"{names[0]}/free")
        free, began = time.monotonic() - began, time.monotonic()
        in_use.clear()
    await turns
    counting.cancel()
    megabytes = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
    print(f"{time.monotonic() - began:.1f} s | {descriptors} | {megabytes} MB | {1000 * free:.0f} ms")


asyncio.run(main())
