"""The limits on places and connections, against a model of the server and in simulated time."""

from __future__ import annotations

import asyncio
import itertools
import json
import math
import random
import selectors
import unittest
from collections import defaultdict
from collections.abc import Coroutine
from contextlib import ExitStack
from types import SimpleNamespace
from typing import Any, NamedTuple, TypeVar, cast
from unittest import mock
from urllib.parse import parse_qsl, urlsplit

from locker import BusyError, RefusedError
from locker._budget import MOST_CONNECTIONS
from locker._cluster import Cluster, Reply
from locker._connection import Response
from locker._node import Node, Request
from locker._session import LockRequest, Session, Wait
from locker._time import sleep_until, wake
from locker._waiters import MOST_PLACES, MOST_REQUESTS, NO_PLACE, Waiters

T = TypeVar("T")

TTL = 30
LINES = 250
OF_ONE_LOCK = 50
ROUND_TRIP = 0.002
HELD = {"session": "1", "state": "held", "expiresInMillis": 1000 * TTL}


def simulate(work: Coroutine[Any, Any, T], seed: int = 0) -> T:
    """Runs on a clock that jumps to the next timer."""
    now = 0.0

    class Selector(selectors.SelectSelector):
        def select(self, timeout: float | None = None) -> list[Any]:
            nonlocal now
            assert timeout is not None, "Everything waits for ever."
            now += timeout + 1e-6
            return []

    class Loop(asyncio.SelectorEventLoop):
        def time(self) -> float:
            return now

    loop = Loop(Selector())
    with ExitStack() as stack:
        stack.callback(loop.close)
        stack.enter_context(mock.patch("locker._time._random", random.Random(seed)))
        for module in "_cluster", "_session", "_time", "_waiters":
            stack.enter_context(mock.patch(f"locker.{module}.time", SimpleNamespace(monotonic=loop.time)))
        try:
            return loop.run_until_complete(work)
        finally:
            for task in (tasks := asyncio.all_tasks(loop)):
                task.cancel()
            if tasks:
                loop.run_until_complete(asyncio.wait(tasks))


def clock() -> float:
    return asyncio.get_running_loop().time()


class Ticket:
    def __init__(self, number: int, is_shared: bool) -> None:
        self.number, self.is_shared, self.is_held = number, is_shared, False
        self.renewed_at = clock()
        self.alarm = asyncio.get_running_loop().create_future()

    async def await_grant(self, seconds: float) -> None:
        if not self.is_held and seconds:
            self.alarm = asyncio.get_running_loop().create_future()
            await sleep_until(clock() + seconds, self.alarm)


class Server:
    """Grants each lock in order. It stands for the client's `Cluster`."""

    failover_timeout = 10
    served_at = 0

    def __init__(self) -> None:
        self.queues: defaultdict[str, list[Ticket]] = defaultdict(list)  # the holders first
        self.tickets: dict[str, Ticket] = {}  # by session
        self.numbers = itertools.count(1)
        self.waiting_requests = self.most_waiting_requests = self.most_tickets = 0
        self.longest_silence = 0.0

    def enter(self, name: str, is_shared: bool = False) -> Ticket:
        self.queues[name].append(ticket := Ticket(next(self.numbers), is_shared))
        self._grant(self.queues[name])
        return ticket

    def leave(self, name: str, ticket: Ticket) -> None:
        self.queues[name].remove(ticket)
        self._grant(self.queues[name])

    def _grant(self, queue: list[Ticket]) -> None:
        for ticket in list(itertools.takewhile(lambda each: each.is_shared, queue)) or queue[:1]:
            ticket.is_held = True
            wake(ticket.alarm)

    async def take_turns(self, name: str, seconds: float) -> None:
        """Plays another process."""
        while True:
            ticket = self.enter(name)
            await ticket.await_grant(math.inf)
            await asyncio.sleep(seconds)
            self.leave(name, ticket)

    async def call(self, request: Request, *_: float) -> Reply:
        sent, url = clock(), urlsplit(request.path)
        await asyncio.sleep(ROUND_TRIP)
        fields, action = request.body or dict(parse_qsl(url.query)), url.path.rpartition("/")[2]
        session = fields["session"]
        if "mode" in fields:
            self.tickets[session] = self.enter(request.lock, fields["mode"] == "shared")
            self.most_tickets = max(self.most_tickets, len(self.tickets))
        ticket = self.tickets[session]
        assert clock() < ticket.renewed_at + TTL, "A ticket has expired."
        self.longest_silence = max(self.longest_silence, clock() - ticket.renewed_at)
        ticket.renewed_at = clock()
        if seconds := int(fields.get("wait", "0ms")[:-2]) / 1000:
            self.waiting_requests += 1
            self.most_waiting_requests = max(self.most_waiting_requests, self.waiting_requests)
            await ticket.await_grant(seconds)
            self.waiting_requests -= 1
        if action == "release" or (action == "acquire" and not ticket.is_held):
            self.leave(request.lock, self.tickets.pop(session))
            if action == "acquire":
                raise RefusedError("The lock is held by others.", "busy")
        return Reply(sent, HELD if ticket.is_held else {"state": "waiting", "number": ticket.number})


async def always_watch(_: int) -> bool:
    return True


class Client:
    """Runs calls as a claim does. Without limits, each has a place and a connection."""

    def __init__(self, has_limits: bool = True) -> None:
        self.server = Server()
        self._waiters = Waiters(cast(Cluster, self.server)) if has_limits else None

    async def call(self, name: str, wait: float, mode: str = "exclusive", ttl: float = TTL) -> float | BusyError:
        """Returns how long the call has waited, or its failure."""
        request, began = LockRequest(name, ttl, {"mode": mode}), clock()
        session = Session(cast(Cluster, self.server), ttl)
        session.id = str(next(self.server.numbers))

        async def ask(turn: Wait) -> Reply:
            try:
                return await session.acquire(name, request.fields, turn)
            except BusyError:
                await session.release(math.inf)
                raise

        try:
            if self._waiters:
                await self._waiters.acquire(request, began + wait, ask)
            else:
                await ask(Wait(began, began + wait, math.inf, False, always_watch))
        except BusyError as error:
            return error
        waited = clock() - began
        await session.release(math.inf)
        return waited

    def stand_by(self, names: list[str], wait: float = math.inf, ttl: float = TTL) -> list[asyncio.Task[Any]]:
        """Starts calls for locks that another process holds."""
        for name in dict.fromkeys(names):
            self.server.enter(name)
        return [asyncio.create_task(self.call(name, wait, ttl=ttl)) for name in names]


class Mix(NamedTuple):
    standby_locks: int
    waiters_of_one_lock: int
    readers: int


async def run_mix(client: Client, mix: Mix, seed: int) -> list[tuple[float, float | BusyError]]:
    """Returns the limit and the result of each call for a lock that changes hands."""
    chance = random.Random(seed)
    stuck = [f"standby{index}" for index in range(mix.standby_locks)] + mix.waiters_of_one_lock * ["stuck"]
    chance.shuffle(stuck)
    tasks = client.stand_by(stuck, chance.choice([math.inf, 3600]))
    turns = {f"busy{index}": chance.choice([0.05, 0.5, 3]) for index in range(8)}
    for name, seconds in [*turns.items()] * 3 + [("document", 1)]:
        tasks.append(asyncio.create_task(client.server.take_turns(name, seconds)))

    async def call(delay: float, name: str, wait: float, mode: str) -> tuple[float, float | BusyError]:
        await asyncio.sleep(delay)
        return wait, await client.call(name, wait, mode)

    calls = [call(chance.uniform(1, 2), "document", 4, "shared") for _ in range(mix.readers)]
    for name in chance.choices([*turns], k=40):
        calls.append(call(chance.uniform(1, 3), name, turns[name] * chance.choice([1, 8, 20]), "exclusive"))
    return await asyncio.gather(*calls, call(2, "free", 0, "exclusive"))


class LimitsTest(unittest.TestCase):
    def test_what_a_client_without_limits_serves_in_half_of_its_wait_is_served(self) -> None:
        mixes = Mix(64, 0, 0), Mix(0, 50, 400), Mix(0, 0, 900), Mix(100, 1200, 400), Mix(1100, 0, 0)
        for seed, mix in enumerate(mixes):
            with self.subTest(mix, seed=seed):
                client = Client()
                expected = simulate(run_mix(Client(has_limits=False), mix, seed), seed)
                found = simulate(run_mix(client, mix, seed), seed)
                easy = [
                    result
                    for (wait, waited), (_, result) in zip(expected, found)
                    if isinstance(waited, float) and waited <= wait / 2 + 2 * ROUND_TRIP
                ]
                self.assertGreater(len(easy), mix.readers + 10)
                failures = [str(result) for result in easy if isinstance(result, BusyError)]
                if mix.standby_locks < MOST_PLACES:
                    self.assertEqual(failures, [])
                self.assertEqual([failure for failure in failures if NO_PLACE not in failure], [])
                self.assertLessEqual(client.server.most_waiting_requests, MOST_REQUESTS)
                self.assertLessEqual(client.server.most_tickets, MOST_PLACES + MOST_REQUESTS + LINES)

    def test_a_lock_with_a_queue_is_reached_beside_more_locks_than_places(self) -> None:
        async def main(wait: float) -> float | BusyError:
            client = Client()
            tasks = client.stand_by([f"standby{index}" for index in range(300)], ttl=3)
            tasks += [asyncio.create_task(client.server.take_turns("busy", 1)) for _ in range(3)]
            return await asyncio.wait_for(client.call("busy", wait), 60)

        for wait in 4, math.inf:
            self.assertIsInstance(simulate(main(wait)), float)

    def test_an_unlimited_wait_is_served_beside_limited_ones(self) -> None:
        async def main(locks: int, earlier: int, patience: float) -> float | BusyError:
            client, names = Client(), [f"standby{index}" for index in range(locks)]
            tasks = client.stand_by(names[:earlier], 600, ttl=4)
            tasks += [asyncio.create_task(client.server.take_turns("busy", 1)) for _ in range(3)]
            await asyncio.sleep(0.5)
            call = asyncio.create_task(client.call("busy", math.inf))
            await asyncio.sleep(0.1)
            tasks += client.stand_by(names[earlier:], 600, ttl=4)
            return await asyncio.wait_for(call, patience)

        # The call is the newest, or the oldest, or it is displaced and needs a turn.
        for case in (400, 400, 4), (400, 0, 4), (LINES + 4, 50, 60):
            self.assertIsInstance(simulate(main(*case)), float)

    def test_a_long_wait_keeps_its_place_beside_newer_short_waits(self) -> None:
        async def work(client: Client, index: int) -> None:
            client.server.enter(f"held{index}")
            await asyncio.sleep(index / 50)
            while True:
                await client.call(f"held{index}", 6)

        async def main() -> float | BusyError:
            client = Client()
            tasks = [asyncio.create_task(client.server.take_turns("busy", 3.5)) for _ in range(4)]
            await asyncio.sleep(1)
            tasks += [asyncio.create_task(work(client, index)) for index in range(320)]
            return await client.call("busy", 25)

        waited = simulate(main())
        assert isinstance(waited, float), waited
        self.assertAlmostEqual(waited, 13, delta=0.1)

    def test_readers_with_a_short_wait_take_the_places_of_long_waits(self) -> None:
        async def main(each: int, wait: float) -> list[float | BusyError]:
            client = Client()
            tasks = client.stand_by(each * [f"standby{index}" for index in range(200)], wait, ttl=2)
            tasks += [asyncio.create_task(client.server.take_turns("busy", 0.3)) for _ in range(3)]
            await asyncio.sleep(1)
            return await asyncio.gather(*(client.call("busy", 3, "shared") for _ in range(100)))

        for case in (1, math.inf), (2, math.inf), (2, 600):
            self.assertEqual([each for each in simulate(main(*case)) if isinstance(each, BusyError)], [])

    def test_a_grant_is_used_within_the_default_wait_of_others(self) -> None:
        async def main() -> list[str]:
            client, names = Client(), [f"standby{index}" for index in range(900)]
            tasks = client.stand_by(names)
            await asyncio.sleep(3)
            for name in names[::9]:
                client.server.leave(name, client.server.queues[name][0])
            tickets = {name: client.server.enter(name) for name in names[::9]}
            await asyncio.wait(tasks, timeout=0.75)
            return [name for name, ticket in tickets.items() if not ticket.is_held]

        self.assertEqual(simulate(main()), [])

    def test_a_ticket_is_renewed_as_often_as_a_hold(self) -> None:
        client = Client()

        async def main() -> None:
            await asyncio.wait(client.stand_by(8 * ["stuck"]), timeout=TTL)

        simulate(main())
        self.assertAlmostEqual(client.server.longest_silence, TTL / 4, delta=0.1)

    def test_an_error_says_whether_the_call_has_lacked_a_place(self) -> None:
        async def main() -> list[bool]:
            errors = await asyncio.gather(*Client().stand_by((OF_ONE_LOCK + 100) * ["stuck"], 1))
            return [NO_PLACE in str(error) for error in errors]

        self.assertEqual(simulate(main()), OF_ONE_LOCK * [False] + 100 * [True])

    def test_another_process_waits_behind_only_a_part_of_a_batch(self) -> None:
        async def main(mode: str) -> int:
            client = Client()
            client.server.enter("stuck")
            await asyncio.wait([asyncio.create_task(client.call("stuck", 60, mode)) for _ in range(600)], timeout=5)
            return len(client.server.queues["stuck"]) - 1

        self.assertEqual(simulate(main("exclusive")), OF_ONE_LOCK)
        self.assertEqual(simulate(main("shared")), 600)

    def test_a_renewal_passes_the_requests_that_await_a_connection(self) -> None:
        stalled = []

        async def send(request: Request, *_: object) -> Response:
            if request.method == "DELETE":
                stalled.append(request)
                await asyncio.get_running_loop().create_future()
            return Response(200, {}, json.dumps(HELD).encode())

        async def main() -> None:
            session = Session(Cluster([mock.Mock(Node, send=send)], None, 10), TTL)
            session.id = "1"
            await session.acquire("a", {}, Wait(0, 0, math.inf, False, always_watch))
            closing = [asyncio.create_task(session.close(math.inf)) for _ in range(2 * MOST_CONNECTIONS)]
            await asyncio.sleep(1)
            self.assertLess(len(stalled), len(closing))
            self.assertGreater(await session.renew(TTL), TTL / 2)

        simulate(main())
