"""The lock under asyncio."""

from __future__ import annotations

import asyncio
import threading

from support import LONG, LockTestCase


class AsyncioTest(LockTestCase):
    def test_tasks_take_turns_without_a_thread_each(self) -> None:
        turns: list[int] = []

        async def turn() -> None:
            async with self.lock as hold:
                turns.append(hold.token)
                await asyncio.sleep(0.001)
                turns.append(self.lock.hold.token)

        async def main() -> None:
            self.assertTrue(await self.lock.acquire_async())
            threads = threading.active_count()
            tasks = asyncio.gather(*(turn() for _ in range(20)))
            await asyncio.to_thread(self.await_waiters, 20)
            self.assertLessEqual(threading.active_count(), threads + 1)
            self.assertTrue(await self.lock.locked_async())
            self.assertFalse(await self.lock.acquire_async(blocking=False))
            await self.lock.release_async()
            await tasks

        asyncio.run(main())
        self.assertEqual(turns, sorted(2 * list(set(turns))))
        self.assertEqual(len(turns), 40)

    def test_a_cancelled_task_leaves_the_queue(self) -> None:
        async def main() -> None:
            waiter = asyncio.create_task(self.client.lock(self.name, None, LONG).acquire_async())
            await asyncio.to_thread(self.await_waiters, 1)
            waiter.cancel()
            with self.assertRaises(asyncio.CancelledError):
                await waiter

        with self.lock:
            asyncio.run(main())
            self.await_waiters(0)

    def test_a_cancellation_at_any_moment_leaves_the_lock_free(self) -> None:
        async def turn() -> None:
            async with self.lock:
                await asyncio.sleep(0)

        async def main() -> None:
            for step in range(30):
                await turn()  # times out if the previous task has kept the lock
                task = asyncio.create_task(turn())
                await asyncio.sleep(step**2 / 50_000)
                task.cancel()
                await asyncio.wait([task])
            await turn()

        asyncio.run(main())
        self.assertTrue(self.is_free())
