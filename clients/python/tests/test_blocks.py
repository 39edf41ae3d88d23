"""Blocks that share a lock object, and end elsewhere or in another order than they began."""

from __future__ import annotations

import asyncio
import queue
import threading
import unittest
from collections.abc import AsyncGenerator, Callable, Generator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, ExitStack, contextmanager
from typing import Any, TypeVar

from support import LONG, PATIENCE, LockTestCase

import locker

T = TypeVar("T")
Block = Generator[locker.Hold, None, None]


class Wrapper:
    def __init__(self, lock: locker.Lock) -> None:
        self.lock = lock

    def __enter__(self) -> locker.Hold:
        return self.lock.__enter__()

    def __exit__(self, *error: Any) -> None:
        self.lock.__exit__(*error)


def decorated(method: Callable[..., T]) -> Callable[..., T]:
    return lambda *arguments: method(*arguments)


class DecoratedEntry(Wrapper):
    __enter__ = decorated(Wrapper.__enter__)


class DecoratedExit(Wrapper):
    __exit__ = decorated(Wrapper.__exit__)


class Indirect(Wrapper):
    def begin(self) -> locker.Hold:
        return self.lock.__enter__()

    def end(self) -> None:
        self.lock.__exit__(None, None, None)

    def __enter__(self) -> locker.Hold:
        return self.begin()

    def __exit__(self, *error: Any) -> None:
        self.end()


WRAPPERS = Wrapper, DecoratedEntry, DecoratedExit, Indirect


class BlocksTest(LockTestCase):
    def setUp(self) -> None:
        super().setUp()
        self.permits = self.client.lock(self.name, PATIENCE, LONG, limit=3)
        self.threads = [ThreadPoolExecutor(1), ThreadPoolExecutor(1)]
        for thread in self.threads:
            self.addCleanup(thread.shutdown)

    def on(self, thread: int, step: Callable[..., T], *arguments: object) -> T:
        return self.threads[thread].submit(step, *arguments).result()

    def assert_holders(self, *holds: locker.Hold) -> None:
        self.assertEqual({int(each["token"]) for each in self.ask_server()["holders"]}, {each.token for each in holds})
        for hold in holds:
            hold.check()

    def test_a_generator_releases_its_own_hold_on_any_thread(self) -> None:
        def plain() -> Block:
            with self.permits as hold:
                yield hold

        def wrapped() -> Block:
            with Wrapper(self.permits) as hold:
                yield hold

        def by_hand() -> Block:
            self.permits.acquire()
            try:
                yield self.permits.hold
            finally:
                self.permits.release()

        for kind in (plain, wrapped, by_hand):
            blocks = [kind(), kind(), kind()]
            first, _, third = (self.on(thread, next, block) for thread, block in zip((0, 0, 1), blocks))
            self.on(1, blocks[1].close)
            self.assert_holders(first, third)
            self.on(1, blocks[0].close)
            self.assert_holders(third)
            blocks[2].close()
            self.assert_holders()

    def slow_block(self) -> locker.Hold:
        """Enters a block on another thread, which runs until the test ends."""
        slow = Indirect(self.permits)
        self.addCleanup(self.on, 1, slow.end)
        return self.on(1, slow.begin)

    def test_a_wrapped_block_releases_its_hold_beside_another(self) -> None:
        def nested(kind: type[Wrapper]) -> None:
            with kind(self.permits):
                pass

        other = self.slow_block()
        for kind in WRAPPERS:
            with self.subTest(kind.__name__):
                with self.permits as outer:
                    with kind(self.permits):
                        pass
                    self.assert_holders(other, outer)
                with kind(self.permits) as outer:
                    nested(kind)
                    self.assert_holders(other, outer)
                self.assert_holders(other)

    def test_a_wrapped_block_of_a_generator_releases_its_hold_on_any_thread(self) -> None:
        def block(kind: type[Wrapper]) -> Block:
            with kind(self.permits) as hold:
                yield hold

        for kind in WRAPPERS:
            first, second = block(kind), block(kind)
            _, hold = next(first), next(second)
            self.on(0, first.close)
            self.assert_holders(hold)
            second.close()

    def test_hooks_release_the_hold_of_their_thread_or_task(self) -> None:
        other, hooks = self.slow_block(), Indirect(self.permits)
        hooks.begin()
        hooks.end()
        self.assert_holders(other)

        async def begin() -> None:
            await self.permits.__aenter__()

        async def end() -> None:
            await self.permits.__aexit__(None, None, None)

        async def request() -> None:
            await begin()
            await end()

        async def main() -> None:
            await asyncio.gather(request(), request())

        asyncio.run(main())
        self.assert_holders(other)

    def test_an_exit_is_not_matched_by_a_decorator_that_has_returned(self) -> None:
        def retried(method: Callable[..., T]) -> Callable[..., T]:
            def call(wrapper: Any, *arguments: object) -> T:
                if wrapper.has_failed:
                    return method(wrapper, *arguments)
                return method(wrapper, *arguments)

            return call

        class Retried(Wrapper):
            has_failed = False
            __enter__ = retried(Wrapper.__enter__)
            __exit__ = retried(Wrapper.__exit__)

        def block(has_failed: bool) -> Block:
            wrapper = Retried(self.permits)
            wrapper.has_failed = has_failed
            with wrapper as hold:
                yield hold

        for thread in 0, 1:
            slow = block(True)
            hold = self.on(thread, next, slow)
            for _ in range(5):
                self.on(0, list, block(False))
                self.assert_holders(hold)
            slow.close()

    def test_an_exit_is_not_matched_by_a_coroutine_that_has_returned(self) -> None:
        permits = self.permits

        class Retried:
            def __init__(self, has_failed: bool) -> None:
                self.has_failed = has_failed

            async def retry(self, method: Callable[..., Any], *arguments: object) -> Any:
                if self.has_failed:
                    return await method(*arguments)
                return await method(*arguments)

            async def __aenter__(self) -> Any:
                return await self.retry(permits.__aenter__)

            async def __aexit__(self, *error: Any) -> None:
                await self.retry(permits.__aexit__, *error)

        async def main() -> None:
            async with Retried(True) as hold:
                for _ in range(5):
                    async with Retried(False):
                        pass
                    self.assert_holders(hold)

        asyncio.run(main())

    def test_a_wrapper_that_is_entered_by_hand_may_be_closed_by_any_method(self) -> None:
        other, wrapper = self.slow_block(), Indirect(self.permits)
        with Wrapper(self.permits) as outer:
            for entered in self.permits, wrapper, DecoratedEntry(self.permits):
                entered.__enter__()
                wrapper.end()
                self.assert_holders(other, outer)

    def test_a_wrapped_block_is_not_mistaken_for_the_hooks_of_another_thread(self) -> None:
        hooks = Indirect(self.permits)
        for kind in WRAPPERS:
            self.on(0, hooks.begin)
            with kind(self.permits) as hold, self.assertLogs("locker", "WARNING"):
                hooks.end()
                hold.check()
            self.assert_holders()

    def test_an_exit_on_a_task_of_its_own_belongs_to_its_caller(self) -> None:
        other, permits = self.slow_block(), self.permits

        class Shielded:
            async def __aenter__(self) -> None:
                await permits.__aenter__()

            async def __aexit__(self, *error: Any) -> None:
                await asyncio.shield(permits.__aexit__(*error))

        async def main() -> None:
            async with Shielded():
                pass
            await permits.__aenter__()
            await asyncio.wait_for(permits.__aexit__(None, None, None), PATIENCE)

        asyncio.run(main())
        self.assert_holders(other)

    def test_a_cleanup_of_a_test_releases_the_hold_of_its_set_up(self) -> None:
        other, permits = self.slow_block(), self.permits

        def set_up() -> None:
            permits.__enter__()
            case.addCleanup(permits.__exit__, None, None, None)

        case = unittest.FunctionTestCase(lambda: None, set_up)
        case.run()
        self.assert_holders(other)

    def test_hooks_that_overlap_on_one_thread_release_once_both_have_ended(self) -> None:
        other, hooks = self.slow_block(), Indirect(self.permits)
        holds = hooks.begin(), hooks.begin()
        with self.assertLogs("locker", "WARNING"):
            hooks.end()
        self.assert_holders(other, *holds)
        hooks.end()
        self.assert_holders(other)

    def test_a_block_is_not_mistaken_for_hooks_within_it(self) -> None:
        hooks = Indirect(self.permits)
        with self.permits:
            hold = hooks.begin()
        self.assert_holders(hold)
        hooks.end()
        self.on(0, hooks.begin)
        with self.permits as hold, self.assertLogs("locker", "WARNING"):
            hooks.end()
            hold.check()
        self.assert_holders()

    def test_an_exit_stack_releases_its_own_hold(self) -> None:
        stacks = [ExitStack(), ExitStack(), ExitStack()]
        first, _, third = (stack.enter_context(self.permits) for stack in stacks)
        self.on(0, stacks[1].close)
        self.assert_holders(first, third)
        stacks[0].pop_all().close()
        self.assert_holders(third)
        stacks[2].close()

    def test_an_asynchronous_block_releases_its_own_hold_on_any_task(self) -> None:
        async def block() -> AsyncGenerator[locker.Hold, None]:
            async with self.permits as hold:
                yield hold

        async def main() -> None:
            source, stack, last = block(), AsyncExitStack(), block()
            await asyncio.ensure_future(source.asend(None))
            second = await asyncio.create_task(stack.enter_async_context(self.permits))
            third = await last.asend(None)
            await source.aclose()
            self.assert_holders(second, third)
            await stack.aclose()
            self.assert_holders(third)
            await last.aclose()

        asyncio.run(main())

    def test_an_entry_with_a_time_limit_belongs_to_its_caller(self) -> None:
        async def main() -> None:
            async with AsyncExitStack() as other:
                hold = await other.enter_async_context(self.permits)
                await asyncio.wait_for(self.permits.__aenter__(), PATIENCE)
                await self.permits.__aexit__(None, None, None)
                self.assert_holders(hold)

        asyncio.run(main())

    def test_a_block_whose_hold_was_broken_leaves_its_successor(self) -> None:
        def block() -> Block:
            with self.lock as hold:
                yield hold

        first, second = block(), block()
        self.on(0, next, first)
        self.ask_server("/break", {"reason": "it hangs"})
        hold = self.on(1, next, second)
        self.assertRaisesRegex(locker.LostError, "it hangs", self.on, 1, next, first)
        self.assert_holders(hold)
        second.close()

    def test_exits_that_cannot_be_told_apart_release_once_all_have_come(self) -> None:
        steps: queue.Queue[Any] = queue.Queue()
        results: queue.Queue[Any] = queue.Queue()

        def pool() -> None:
            for step, *arguments in iter(steps.get, None):
                results.put(step(*arguments))

        def run(*step: object) -> Any:
            steps.put(step)
            return results.get(timeout=PATIENCE)

        threading.Thread(target=pool).start()
        self.addCleanup(steps.put, None)
        holds = run(self.permits.__enter__), run(self.permits.__enter__)
        with self.assertLogs("locker", "WARNING") as logs:
            run(self.permits.__exit__, None, None, None)
        self.assertIn("released nothing", logs.output[0])
        self.assert_holders(*holds)
        run(self.permits.__exit__, None, None, None)
        self.assert_holders()

    def test_an_exit_through_a_pool_leaves_the_block_that_its_thread_has_entered(self) -> None:
        hooks = Indirect(self.permits)
        running, _ = self.on(0, hooks.begin), self.on(1, hooks.begin)
        with self.assertLogs("locker", "WARNING"):
            self.on(0, hooks.end)
        running.check()
        self.on(1, hooks.end)
        self.assert_holders()

    def test_release_takes_no_hold_of_another_block(self) -> None:
        with self.permits as hold:
            self.assertRaises(RuntimeError, self.on, 0, self.permits.release)
            self.on(0, self.permits.acquire)
            self.on(1, self.permits.release)
            self.assert_holders(hold)

    def test_release_takes_no_hold_of_a_context_manager_that_a_sibling_function_has_entered(self) -> None:
        @contextmanager
        def permit() -> Block:
            with self.permits as own:
                yield own

        def enter() -> locker.Hold:
            return manager.__enter__()

        def give_back() -> None:
            self.permits.release()

        manager = permit()
        hold = enter()
        self.on(0, self.permits.acquire)
        give_back()
        self.assert_holders(hold)
        manager.__exit__(None, None, None)
        self.assert_holders()

    def test_a_block_may_release_its_hold_and_take_another(self) -> None:
        with ExitStack() as other:
            hold = self.on(0, other.enter_context, self.permits)
            with self.permits:
                self.permits.release()
                self.assert_holders(hold)
                self.permits.acquire()
            self.assert_holders(hold)
            with self.assertRaises(RuntimeError), self.permits:
                self.permits.release()
            self.assert_holders(hold)

    def test_the_body_of_a_generator_or_its_context_manager_may_release_its_hold(self) -> None:
        def pause() -> None:
            self.permits.release()
            self.assert_holders(hold)
            self.permits.acquire()

        def block() -> Block:
            with self.permits as own:
                yield own
                pause()

        other = block()
        hold = next(other)
        list(block())
        with contextmanager(block)():
            self.permits.release()
            self.assert_holders(hold)
            self.permits.acquire()
        self.assertRaises(RuntimeError, self.permits.release)
        self.assert_holders(hold)
        other.close()

    def test_an_inner_block_that_has_released_its_hold_leaves_the_outer_one(self) -> None:
        with self.permits as outer:
            with self.permits:
                self.permits.release()
                with self.permits:
                    pass
                self.assert_holders(outer)
                self.permits.acquire()
            self.assert_holders(outer)
        self.assert_holders()

    def test_a_hold_does_not_keep_its_owner_from_its_finalizer(self) -> None:
        lock = self.lock

        class Owner:
            def __init__(self) -> None:
                lock.acquire()

            def __del__(self) -> None:
                lock.release()

        Owner()
        self.assertTrue(self.is_free())
