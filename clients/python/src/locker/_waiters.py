"""The limits on the claims that a client has waiting on the server, and on the connections that they use."""

from __future__ import annotations

import asyncio
import bisect
import itertools
import math
import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Hashable
from functools import partial

from ._cluster import Cluster, Reply
from ._errors import BusyError, busy_error
from ._session import RECALL_TIME, LockRequest, Wait
from ._time import jitter, sleep_until, wake

# A place is the right to wait in the server's queue. A shorter lease needs more renewals, so its waiter takes several.
MOST_PLACES = 1000
LEASE_OF_ONE_PLACE = 12.0
MOST_PLACES_OF_A_WAITER = 17
# A watch is a poll that waits on the server. The last few are for lines that have just moved.
MOST_WATCHES = 56
COMMON_WATCHES = 50
JUST_MOVED = 1.0
# The watches, and the waiters that are entering a queue.
MOST_REQUESTS = 64
# A line without a watch or a place asks again after this pause, or after a longer one that keeps all to this rate.
PAUSE = 0.25
SHORTEST_PAUSE = 0.02
LOOKS_PER_SECOND = 200

NO_PLACE = "The lock is held by others, and this client had too many waiters to keep the call in the server's queue."


class _Waiter:
    def __init__(self, request: LockRequest, give_up: float) -> None:
        self.request = request
        self.began = time.monotonic()
        self.give_up = give_up
        self.size = min(max(1, LEASE_OF_ONE_PLACE / request.ttl), MOST_PLACES_OF_A_WAITER)
        self.alarm: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.number = 0  # of its ticket
        self.has_place = False
        self.is_queued = False
        self.is_hurried = False  # its wait is too short for a ticket, but no connection is left to wait on
        self.was_kept_out = True
        self.is_refused = False

    def __lt__(self, other: _Waiter) -> bool:
        return self.number < other.number


class _Line:
    """The calls that want the same of one lock, so that the server's answer to one holds for those behind it."""

    def __init__(self) -> None:
        self.unplaced: OrderedDict[_Waiter, None] = OrderedDict()
        self.overdue: set[_Waiter] = set()  # unplaced, and at the end of their waits
        self.queued: list[_Waiter] = []  # placed, and told by the server to wait; in its order
        self.calls = 0
        self.placed = 0
        self.moved_at = time.monotonic()
        self.was_displaced = False
        self.pause: asyncio.TimerHandle | None = None

    def refuse_overdue(self) -> None:
        while self.overdue:
            waiter = self.overdue.pop()
            waiter.is_refused = True
            wake(waiter.alarm)

    def wake_first(self) -> None:
        if self.queued:
            wake(self.queued[0].alarm)

    def note_grant(self, waiter: _Waiter) -> None:
        """Grants that overlap come many at once, so each that is found lets two more waiters ask for theirs."""
        self.moved_at = time.monotonic()
        if waiter.is_queued and waiter.request.fields.get("mode") != "exclusive":
            for sleeper in itertools.islice((each for each in self.queued if not each.alarm.done()), 2):
                wake(sleeper.alarm)


class Waiters:
    """Shares the places in the server's queues between the lines. For the worker's thread.

    When all places are taken, a line takes one from the line that has most, if it has none or at least two fewer.
    A place needs no connection: the server grants in order, so only the first waiter of a line watches its ticket.
    """

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._lines: dict[Hashable, _Line] = {}
        self._places = 0.0
        self._full_at = -math.inf
        self._entering: set[_Waiter] = set()
        self._watching: set[_Waiter] = set()
        self._in_queue: dict[_Line, None] = {}  # the longest there first
        # The lines that await a place, each served in turn: new ones, those that have lost their last place and have
        # paused or still do, and those that have some.
        self._new: OrderedDict[_Line, None] = OrderedDict()
        self._rested: OrderedDict[_Line, None] = OrderedDict()
        self._pausing: OrderedDict[_Line, None] = OrderedDict()
        self._further: OrderedDict[_Line, None] = OrderedDict()

    async def acquire(self, request: LockRequest, give_up: float, ask: Callable[[Wait], Awaitable[Reply]]) -> Reply:
        """Calls `ask` whenever this call gets a place, until it returns a grant. Raises BusyError at `give_up`."""
        key, waiter = _key(request), _Waiter(request, give_up)
        line = self._lines[key] = self._lines.get(key) or _Line()
        line.unplaced[waiter] = None
        line.calls += 1
        try:
            return await self._await_grant(line, waiter, ask)
        except BusyError:
            if waiter.was_kept_out and give_up > waiter.began:
                raise BusyError(f"{NO_PLACE} name={request.name}") from None
            raise
        finally:
            self._leave(line, waiter)
            if not line.calls:
                del self._lines[key]

    def released(self, request: LockRequest) -> None:
        """Ends the pause of those who want a lock that this client has given back."""
        if line := self._lines.get(_key(request)):
            line.wake_first()
            self._resume(line)

    def _deadline(self, give_up: float) -> float:
        """A call that is only behind others has met no outage, so the failover timeout runs from the last answer."""
        return max(give_up, self._cluster.served_at) + self._cluster.failover_timeout

    async def _await_grant(self, line: _Line, waiter: _Waiter, ask: Callable[[Wait], Awaitable[Reply]]) -> Reply:
        await_poll = partial(self._await_poll, line, waiter)
        while await self._await_place(line, waiter):
            wait = Wait(waiter.began, waiter.give_up, self._deadline(waiter.give_up), waiter.is_hurried, await_poll)
            try:
                grant = await ask(wait)
                line.note_grant(waiter)
                return grant
            except BusyError:
                line.refuse_overdue()
                # A hurried call ends with a try, which gives a Java client the time to return a kept lock.
                if waiter.has_place and not waiter.is_hurried:
                    raise
            self._end_turn(line, waiter)
            line.unplaced[waiter] = None
            line.unplaced.move_to_end(waiter, last=False)
        raise busy_error(waiter.request.name)

    async def _await_place(self, line: _Line, waiter: _Waiter) -> bool:
        """Returns false if the wait is over, and the server has said that the lock is busy."""
        self._update(line)
        while not waiter.has_place:
            waiter.alarm = asyncio.get_running_loop().create_future()
            if time.monotonic() < waiter.give_up:
                await sleep_until(waiter.give_up, waiter.alarm)
            elif waiter.is_refused or line.queued:
                return False
            elif time.monotonic() < self._deadline(waiter.give_up):
                line.overdue.add(waiter)
                self._resume(line)
                await sleep_until(self._deadline(waiter.give_up), waiter.alarm)
            else:
                raise self._cluster.unavailable_error()
        return True

    async def _await_poll(self, line: _Line, waiter: _Waiter, number: int) -> bool:
        """Returns when a ticket is to be polled, and whether by a watch. Raises BusyError if it has lost its place."""
        self._end_request(waiter)
        line.refuse_overdue()
        if waiter.has_place and not (waiter.is_queued and waiter.number == number):
            self._enqueue(line, waiter, number)
        self._update(line)
        if waiter.has_place and not self._may_watch(line, waiter):
            pause = waiter.request.ttl / 2
            if waiter is line.queued[0]:
                pause = min(pause, self._pause(), max(SHORTEST_PAUSE, time.monotonic() - line.moved_at))
            waiter.alarm = asyncio.get_running_loop().create_future()
            await sleep_until(min(waiter.give_up, time.monotonic() + pause), waiter.alarm)
        if not waiter.has_place:
            raise busy_error(waiter.request.name)
        if self._may_watch(line, waiter):
            self._watching.add(waiter)
        return waiter in self._watching

    def _may_watch(self, line: _Line, waiter: _Waiter) -> bool:
        most = MOST_WATCHES if time.monotonic() - line.moved_at < JUST_MOVED else COMMON_WATCHES
        return waiter is line.queued[0] and len(self._watching) < most

    def _pause(self) -> float:
        return jitter(max(PAUSE, (len(self._lines) - len(self._watching)) / LOOKS_PER_SECOND))

    def _resume(self, line: _Line) -> None:
        if line.pause:
            line.pause.cancel()
            line.pause = None
            self._update(line)

    def _enqueue(self, line: _Line, waiter: _Waiter, number: int) -> None:
        self._dequeue(line, waiter)
        waiter.is_queued, waiter.number = True, number
        bisect.insort(line.queued, waiter)
        self._in_queue[line] = None
        while self._places > MOST_PLACES and self._in_queue:
            # Among equals, a wait without a limit gives way first, and then the one that has been there longest.
            largest = max(self._in_queue, key=lambda each: (len(each.queued), each.queued[-1].give_up == math.inf))
            if self._places - largest.queued[-1].size < MOST_PLACES:
                break
            self._displace(largest, largest.queued[-1])

    def _dequeue(self, line: _Line, waiter: _Waiter) -> None:
        if waiter.is_queued:
            waiter.is_queued = False
            index = line.queued.index(waiter)
            del line.queued[index]
            if index == 0:
                line.wake_first()
            if not line.queued:
                del self._in_queue[line]

    def _displace(self, line: _Line, waiter: _Waiter) -> None:
        self._full_at = time.monotonic()
        self._take_place(line, waiter)
        waiter.was_kept_out = True
        wake(waiter.alarm)
        if not line.placed and not line.pause:
            line.was_displaced = True
            line.pause = asyncio.get_running_loop().call_later(self._pause(), self._resume, line)
        self._enlist(line)

    def _take_place(self, line: _Line, waiter: _Waiter) -> None:
        self._dequeue(line, waiter)
        if waiter.has_place:
            waiter.has_place = False
            line.placed -= 1
            self._places -= waiter.size

    def _end_request(self, waiter: _Waiter) -> None:
        self._entering.discard(waiter)
        self._watching.discard(waiter)

    def _end_turn(self, line: _Line, waiter: _Waiter) -> None:
        self._end_request(waiter)
        self._take_place(line, waiter)

    def _leave(self, line: _Line, waiter: _Waiter) -> None:
        self._end_turn(line, waiter)
        line.unplaced.pop(waiter, None)
        line.overdue.discard(waiter)
        line.calls -= 1
        self._update(line)

    def _update(self, changed: _Line) -> None:
        self._enlist(changed)
        while (requests := len(self._entering) + len(self._watching)) < MOST_REQUESTS and (line := self._next_line()):
            waiter = line.unplaced.popitem(last=False)[0]
            waiter.has_place = True
            waiter.is_hurried = requests >= MOST_WATCHES and 0 < waiter.give_up - time.monotonic() <= RECALL_TIME
            waiter.was_kept_out = waiter.began < self._full_at
            line.placed += 1
            self._places += waiter.size
            self._entering.add(waiter)
            wake(waiter.alarm)
            self._further.pop(line, None)
            self._enlist(line)

    def _next_line(self) -> _Line | None:
        """Returns the line that gets the next place. Another loses one only if the server tells this one to wait."""
        if self._new or self._rested or self._places < MOST_PLACES:
            return next(iter(self._new or self._rested or self._pausing or self._further), None)
        self._full_at = time.monotonic()
        most = max((len(line.queued) for line in self._in_queue), default=0) if self._further else 0
        return next((line for line in self._further if line.placed + 2 <= most), None)

    def _enlist(self, line: _Line) -> None:
        """Lists a line if it awaits a place. Where it is listed already, it keeps its turn."""
        without_place = self._pausing if line.pause else self._rested if line.was_displaced else self._new
        for lines in self._new, self._rested, self._pausing, self._further:
            if line.unplaced and lines is (self._further if line.placed else without_place):
                lines[line] = None
            else:
                lines.pop(line, None)


def _key(request: LockRequest) -> Hashable:
    return request.name, *map(request.fields.get, ("mode", "permits", "limit"))
