"""The limit on the claims that a client has waiting on the server, each of which needs a session and a connection."""

from __future__ import annotations

import asyncio
import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Hashable

from ._cluster import Cluster, Reply
from ._errors import BusyError, busy_error
from ._session import LockRequest, Wait
from ._time import jitter, sleep_until, wake

# A place is the right to wait in the server's queue. The last few are only for lines that have none. They
# change hands after each poll while other lines have none, because tries never get a lock that always has a queue.
MOST_PLACES = 56
COMMON_PLACES = 50
MOST_TRIES = 8
# A line without a place tries again after this pause, or after a longer one that keeps all lines to this rate.
TRY_PAUSE = 0.25
TRIES_PER_SECOND = 200


class _Waiter:
    def __init__(self) -> None:
        self.alarm: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.has_place = False
        self.takes_turns = False
        self.is_refused = False


class _Line:
    """The calls that want the same of one lock, so that the server's answer to one holds for those behind it."""

    def __init__(self) -> None:
        self.unplaced: OrderedDict[_Waiter, None] = OrderedDict()
        self.overdue: set[_Waiter] = set()  # unplaced, and at the end of their waits
        self.queued: set[_Waiter] = set()  # placed, and told by the server to wait
        self.places = 0
        self.trying: _Waiter | None = None
        self.was_busy = False
        self.pause: asyncio.TimerHandle | None = None

    def refuse_overdue(self) -> None:
        while self.overdue:
            waiter = self.overdue.pop()
            waiter.is_refused = True
            wake(waiter.alarm)


class Waiters:
    """Gives places to some calls, and keeps the others in lines. For the worker's thread.

    A line without a place only tries its lock from time to time, so a free lock needs no place.
    """

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._lines: dict[Hashable, _Line] = {}
        self._places = 0
        self._tries = 0
        # The lines that await a first or a further place, and a first or a further try. Each is served in turn.
        self._first_place: OrderedDict[_Line, None] = OrderedDict()
        self._further_place: OrderedDict[_Line, None] = OrderedDict()
        self._first_try: OrderedDict[_Line, None] = OrderedDict()
        self._further_try: OrderedDict[_Line, None] = OrderedDict()

    async def acquire(self, request: LockRequest, give_up: float, ask: Callable[[Wait], Awaitable[Reply]]) -> Reply:
        """Calls `ask` at each turn of this call, until it returns a grant. Raises BusyError at `give_up`."""
        key, waiter, began = _key(request), _Waiter(), time.monotonic()
        line = self._lines[key] = self._lines.get(key) or _Line()
        line.unplaced[waiter] = None

        def on_queued() -> None:
            if waiter.takes_turns and waiter in line.queued and self._first_place:
                raise busy_error(request.name)
            line.queued.add(waiter)
            line.refuse_overdue()

        try:
            while True:
                self._update(line)
                if not await self._await_turn(line, waiter, give_up):
                    raise busy_error(request.name)
                try:
                    return await ask(
                        Wait(began, give_up if waiter.has_place else 0, self._deadline(give_up), on_queued)
                    )
                except BusyError:
                    line.refuse_overdue()
                    if (waiter.has_place and not waiter.takes_turns) or time.monotonic() >= give_up:
                        raise
                self._end_turn(line, waiter)
                line.unplaced[waiter] = None
                line.unplaced.move_to_end(waiter, last=False)
                self._pause(line)
        finally:
            self._leave(line, waiter)
            if not line.unplaced and not line.places:
                del self._lines[key]

    def released(self, request: LockRequest) -> None:
        """Ends the pause of those who want a lock that this client has given back."""
        if line := self._lines.get(_key(request)):
            self._resume(line)

    def _deadline(self, give_up: float) -> float:
        """A call that is only behind others has met no outage, so the failover timeout runs from the last answer."""
        return max(give_up, self._cluster.served_at) + self._cluster.failover_timeout

    async def _await_turn(self, line: _Line, waiter: _Waiter, give_up: float) -> bool:
        """Returns false if the wait is over, and the server has said that the lock is busy."""
        while not waiter.has_place and line.trying is not waiter:
            waiter.alarm = asyncio.get_running_loop().create_future()
            if time.monotonic() < give_up:
                await sleep_until(give_up, waiter.alarm)
            elif waiter.is_refused or line.queued:
                return False
            elif time.monotonic() < self._deadline(give_up):
                line.overdue.add(waiter)
                self._resume(line)
                await sleep_until(self._deadline(give_up), waiter.alarm)
            else:
                raise self._cluster.unavailable_error()
        return True

    def _pause(self, line: _Line) -> None:
        seconds = jitter(max(TRY_PAUSE, len(self._first_place) / TRIES_PER_SECOND))
        line.was_busy = True
        line.pause = asyncio.get_running_loop().call_later(seconds, self._resume, line)

    def _resume(self, line: _Line) -> None:
        if line.pause:
            line.pause.cancel()
            line.pause = None
            self._update(line)

    def _end_turn(self, line: _Line, waiter: _Waiter) -> None:
        line.queued.discard(waiter)
        if line.trying is waiter:
            line.trying = None
            self._tries -= 1
        if waiter.has_place:
            waiter.has_place = False
            line.places -= 1
            self._places -= 1

    def _leave(self, line: _Line, waiter: _Waiter) -> None:
        self._end_turn(line, waiter)
        line.unplaced.pop(waiter, None)
        line.overdue.discard(waiter)
        self._update(line)

    def _update(self, changed: _Line) -> None:
        self._enlist(changed)
        while self._first_place and self._places < MOST_PLACES:
            self._give_place(next(iter(self._first_place)))
        while self._further_place and self._places < COMMON_PLACES:
            self._give_place(self._further_place.popitem(last=False)[0])
        while (lines := self._first_try or self._further_try) and self._tries < MOST_TRIES:
            self._give_try(next(iter(lines)))

    def _give_place(self, line: _Line) -> None:
        waiter = line.unplaced.popitem(last=False)[0]
        waiter.has_place = True
        waiter.takes_turns = self._places >= COMMON_PLACES
        line.places += 1
        self._places += 1
        wake(waiter.alarm)
        self._enlist(line)

    def _give_try(self, line: _Line) -> None:
        line.trying = next(iter(line.unplaced))
        self._tries += 1
        wake(line.trying.alarm)
        self._enlist(line)

    def _enlist(self, line: _Line) -> None:
        """Lists a line for what it awaits. Where it is listed already, it keeps its turn."""
        waits = bool(line.unplaced) and not line.trying
        may_try = waits and not line.places and not line.pause
        for lines, belongs in (
            (self._first_place, waits and not line.places),
            (self._further_place, waits and line.places),
            (self._first_try, may_try and not line.was_busy),
            (self._further_try, may_try and line.was_busy),
        ):
            if belongs:
                lines[line] = None
            else:
                lines.pop(line, None)


def _key(request: LockRequest) -> Hashable:
    return request.name, *map(request.fields.get, ("mode", "permits", "limit"))
