"""More calls than a client has connections."""

from __future__ import annotations

import asyncio
import socket
from collections.abc import Awaitable
from typing import Any

from support import LONG, PATIENCE, URLS, LockTestCase, descriptors, until

import locker

MANY = 120
OF_ONE_LOCK = 50
WATCHES = 56


class WaitersTest(LockTestCase):
    def setUp(self) -> None:
        super().setUp()
        self.other = locker.Client(URLS, failover_timeout=PATIENCE)
        self.addCleanup(self.other.close)

    async def turn(self, name: str, wait: float | None = None, **options: Any) -> int:
        async with self.client.lock(name, wait, LONG, **options) as hold:
            return hold.token

    def test_waiters_of_one_lock_need_few_connections_and_keep_their_order(self) -> None:
        async def main() -> list[int]:
            before = descriptors()
            async with self.lock:
                turns = asyncio.gather(*(self.turn(self.name) for _ in range(MANY)))
                await asyncio.to_thread(self.await_waiters, OF_ONE_LOCK)
                await self.turn(self.name + "/free", 0)
                for wait in 0, 0.1:
                    with self.assertRaises(locker.BusyError):
                        await self.turn(self.name, wait)
                self.assertLess(descriptors(), before + 80)
            return await turns

        tokens = asyncio.run(main())
        self.assertEqual(len(set(tokens)), MANY)
        self.assertLess(tokens[OF_ONE_LOCK], tokens[-1])

    def test_a_lock_that_is_free_never_waits_behind_the_waiters_of_others(self) -> None:
        held = [self.other.lock(f"{self.name}/{index}", PATIENCE, LONG) for index in range(MANY)]

        async def main() -> None:
            await asyncio.gather(*(lock.acquire_async() for lock in held))
            before = descriptors()
            turns = [asyncio.create_task(self.turn(f"{self.name}/{index}")) for index in range(MANY)]
            await asyncio.sleep(0)
            await self.turn(self.name, 0)
            with self.assertRaises(locker.BusyError):
                await self.turn(f"{self.name}/{MANY - 1}", 0.1)
            self.assertLess(descriptors(), before + 80)
            await held.pop().release_async()
            await asyncio.wait_for(turns.pop(), PATIENCE)
            await asyncio.gather(*(lock.release_async() for lock in held), *turns)

        asyncio.run(main())

    def test_long_waits_keep_no_other_lock_from_its_queue(self) -> None:
        names = [*(f"{self.name}/{index}" for index in range(WATCHES)), self.name]
        held = [self.other.lock(name, PATIENCE, LONG) for name in names]

        async def main() -> None:
            await asyncio.gather(*(lock.acquire_async() for lock in held))
            waits = [asyncio.create_task(self.client.lock(name, None, 3).acquire_async()) for name in names]
            await asyncio.to_thread(self.await_waiters, 1)
            self.assertFalse(any(wait.done() for wait in waits))

        asyncio.run(main())
        for lock in held:
            lock.release()

    def test_readers_behind_a_repeating_writer_all_enter_between_two_of_its_turns(self) -> None:
        writer = self.other.lock(self.name, PATIENCE, LONG)

        async def main() -> None:
            async with writer:
                readers = asyncio.gather(*(self.turn(self.name, shared=True) for _ in range(MANY)))
                await asyncio.to_thread(self.await_waiters, MANY)
                again = asyncio.create_task(writer.acquire_async())
                await asyncio.to_thread(self.await_waiters, MANY + 1)
            self.assertTrue(await again)
            await asyncio.wait_for(readers, PATIENCE)
            await writer.release_async()

        asyncio.run(main())

    def test_the_number_of_holds_has_no_limit(self) -> None:
        shared = self.client.lock(self.name, 0, LONG, shared=True)

        async def main() -> None:
            self.assertTrue(all(await asyncio.gather(*(shared.acquire_async() for _ in range(MANY)))))
            self.assertEqual(len(self.ask_server()["holders"]), MANY)
            await asyncio.gather(*(shared.release_async() for _ in range(MANY)))

        asyncio.run(main())
        self.assertTrue(self.is_free())

    def test_cancelled_waiters_leave_their_places(self) -> None:
        async def main() -> None:
            for _ in range(2):
                turns = asyncio.gather(*(self.turn(self.name) for _ in range(MANY)), return_exceptions=True)
                await asyncio.to_thread(self.await_waiters, OF_ONE_LOCK)
                turns.cancel()
                await asyncio.wait([turns])
                self.assertIsInstance(turns.exception(), asyncio.CancelledError)
                await asyncio.to_thread(self.await_waiters, 0)

        with self.lock:
            asyncio.run(main())

    def test_a_stalled_handshake_holds_back_further_connections(self) -> None:
        async def main() -> None:
            accepted: list[asyncio.StreamWriter] = []
            async with await asyncio.start_server(lambda _, writer: accepted.append(writer), "127.0.0.1") as silent:
                self.client = locker.Client(f"https://127.0.0.1:{silent.sockets[0].getsockname()[1]}")
                turns = asyncio.gather(*(self.turn(self.name) for _ in range(MANY)), return_exceptions=True)
                await asyncio.to_thread(until, lambda: len(accepted) >= 4)
                await asyncio.sleep(0.2)
                opened = len(accepted)
                await asyncio.to_thread(self.client.close)
                await turns
                for writer in accepted:
                    writer.close()
            self.assertLessEqual(opened, 16)  # four at a time, even if this machine has stalled for some timeouts

        asyncio.run(main())

    def test_an_outage_is_no_busy_lock_for_those_without_a_place(self) -> None:
        async def main(calls: list[Awaitable[int]]) -> list[Any]:
            return await asyncio.gather(*calls, return_exceptions=True)

        with socket.socket() as refusing:
            refusing.bind(("127.0.0.1", 0))
            self.client = locker.Client(f"http://127.0.0.1:{refusing.getsockname()[1]}", failover_timeout=0.3)
            errors = asyncio.run(main([self.turn(self.name, wait) for wait in MANY * [0, None]]))
        self.assertEqual(set(map(type, errors)), {locker.UnavailableError})
