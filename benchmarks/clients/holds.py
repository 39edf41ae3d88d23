"""The Python part of the script `run`. Arguments: threads or asyncio, URL, callers, warm-up and measured seconds."""

import asyncio
import sys
import threading
import time

import locker

style, url = sys.argv[1:3]
callers, warmup, measured = map(int, sys.argv[3:])
client = locker.Client(url, failover_timeout=60)
counts = [0] * callers
stop = threading.Event()


def cycle(caller: int) -> None:
    start.wait()
    while not stop.is_set():
        with client.lock(f"benchmark/{caller}", wait=60):
            counts[caller] += 1


async def cycle_async(caller: int) -> None:
    while not stop.is_set():
        async with client.lock(f"benchmark/{caller}", wait=60):
            counts[caller] += 1


async def all_tasks() -> None:
    await asyncio.gather(*map(cycle_async, range(callers)))


start = threading.Event()
if style == "threads":
    threads = [threading.Thread(target=cycle, args=[caller]) for caller in range(callers)]
else:
    threads = [threading.Thread(target=asyncio.run, args=[all_tasks()])]
for thread in threads:
    thread.start()
start.set()
while not all(counts) and all(thread.is_alive() for thread in threads):
    time.sleep(0.05)
time.sleep(warmup)
first, began, processor = sum(counts), time.monotonic(), time.process_time()
time.sleep(measured)
holds, elapsed, processor = sum(counts) - first, time.monotonic() - began, time.process_time() - processor
if not all(thread.is_alive() for thread in threads):
    stop.set()
    sys.exit("A caller has failed.")
stop.set()
print(round(holds / elapsed), round(1e6 * processor / holds))
