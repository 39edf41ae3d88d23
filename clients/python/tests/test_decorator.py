"""The lock as a decorator."""

from __future__ import annotations

import asyncio
import functools
from collections.abc import AsyncGenerator, Callable, Generator, Iterator
from contextlib import contextmanager
from typing import Any

from support import LockTestCase


def hide_kind(function: Callable[..., Any]) -> Callable[..., Any]:
    return functools.wraps(function)(lambda *args: function(*args))


class DecoratorTest(LockTestCase):
    def test_it_covers_a_function(self) -> None:
        self.assertFalse(self.lock(self.is_free)())
        self.assertEqual(self.lock(self.is_free).__name__, "is_free")
        self.assertTrue(self.is_free())

    def test_it_covers_each_kind_of_coroutine(self) -> None:
        async def count_holders() -> int:
            await asyncio.sleep(0.001)
            self.lock.hold.check()
            return len(self.ask_server()["holders"])

        class Handler:
            async def __call__(self) -> int:
                return await count_holders()

        async def three(handler: Callable[[], Any]) -> list[int]:
            return list(await asyncio.gather(*(handler() for _ in range(3))))

        kinds: list[Any] = [count_holders, Handler(), functools.partial(count_holders), hide_kind(count_holders)]
        for kind in kinds:
            self.assertEqual(asyncio.run(three(self.lock(kind))), [1, 1, 1])
        self.assertEqual(asyncio.run(self.lock(lambda: count_holders())()), 1)
        self.assertTrue(self.is_free())

    def test_it_covers_a_generator_from_its_first_step_to_its_end(self) -> None:
        def echo() -> Generator[object, object, None]:
            try:
                yield (yield "first")
            finally:
                self.assertFalse(self.is_free())

        for kind in (echo, hide_kind(echo)):
            source = self.lock(kind)()
            self.assertTrue(self.is_free())
            self.assertEqual([next(source), source.send("sent")], ["first", "sent"])
            source.close()
            self.assertTrue(self.is_free())

    def test_it_covers_an_asynchronous_generator(self) -> None:
        @self.lock
        async def echo() -> AsyncGenerator[object, object]:
            try:
                yield (yield "first")
            except KeyError:
                yield "caught"
            finally:
                self.assertFalse(self.is_free())

        async def main() -> None:
            self.assertEqual([item async for item in echo()], ["first", None])
            source = echo()
            items = [await source.asend(None), await source.asend("sent"), await source.athrow(KeyError())]
            self.assertEqual(items, ["first", "sent", "caught"])
            await source.aclose()
            self.assertTrue(self.is_free())

        asyncio.run(main())

    def test_it_covers_a_context_manager_or_says_how_to(self) -> None:
        def block() -> Iterator[None]:
            yield

        with contextmanager(self.lock(block))():
            self.assertFalse(self.is_free())
        self.assertRaisesRegex(TypeError, "below", self.lock(contextmanager(block)))
