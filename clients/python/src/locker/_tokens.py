"""The check that fencing tokens rise."""

from __future__ import annotations

from collections import OrderedDict

TRACKED_LOCKS = 10_000


class HighestTokens:
    """The highest token that a client has seen of each lock, for the locks that were granted last."""

    def __init__(self) -> None:
        self._by_name: OrderedDict[str, int] = OrderedDict()

    def of(self, name: str) -> int:
        return self._by_name.get(name, 0)

    def record(self, name: str, token: int) -> None:
        self._by_name[name] = max(token, self._by_name.pop(name, 0))
        if len(self._by_name) > TRACKED_LOCKS:
            self._by_name.popitem(last=False)
