"""The limit on a client's connections."""

from __future__ import annotations

import asyncio
from collections import OrderedDict

from ._time import sleep_until, wake

# Waiters use at most 64 of these, so releases have some too.
MOST_CONNECTIONS = 72
KEPT_FOR_RENEWALS = 4


class ConnectionBudget:
    """Lets requests begin in the order of their arrival, but renewals first. For the worker's thread."""

    def __init__(self) -> None:
        self._free = MOST_CONNECTIONS
        self._renewals: OrderedDict[asyncio.Future[None], None] = OrderedDict()
        self._others: OrderedDict[asyncio.Future[None], None] = OrderedDict()

    async def take(self, is_renewal: bool, deadline: float) -> bool:
        """Returns false if no connection was free before the deadline."""
        queue = self._renewals if is_renewal else self._others
        turn = asyncio.get_running_loop().create_future()
        queue[turn] = None
        self._admit()
        try:
            await sleep_until(deadline, turn)
            return turn not in queue
        except asyncio.CancelledError:
            if turn not in queue:
                self.give_back()
            raise
        finally:
            queue.pop(turn, None)

    def give_back(self) -> None:
        self._free += 1
        self._admit()

    def _admit(self) -> None:
        for queue, kept in (self._renewals, 0), (self._others, KEPT_FOR_RENEWALS):
            while queue and self._free > kept:
                self._free -= 1
                wake(queue.popitem(last=False)[0])
