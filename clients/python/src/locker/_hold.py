"""What a program sees of a grant."""

from __future__ import annotations

import os
import threading
import time

from ._errors import LostError
from ._event import Event


class Hold:
    """A grant of a lock, which the client renews. Any thread may use it, but a forked child finds it lost.

    Attributes:
        token: The fencing token. Show it to the resource that the lock protects.
    """

    def __init__(self, name: str, token: int, expires: float) -> None:
        self.token = token
        self._name = name
        self._expires = expires
        self._pid = os.getpid()
        self._ended = Event()
        self._reason = ""

    @property
    def lost(self) -> threading.Event:
        """Set when the hold is lost, and at the latest when it is released, so that no thread waits for ever."""
        if self._pid == os.getpid():
            return self._ended
        inherited = Event()  # the waiters of the parent's event are not this process's
        inherited.set()
        return inherited

    def check(self) -> None:
        """Raises LostError unless the hold is valid. It may end a moment later, so a resource must check the token."""
        if loss := self._loss():
            raise loss

    def _loss(self) -> LostError | None:
        if self._pid != os.getpid():
            fields = f"name={self._name} token={self.token} parent={self._pid}"
            return LostError(f"The lock belongs to the parent process; a forked child must acquire it itself. {fields}")
        if time.monotonic() >= self._expires:
            self._end("The lease has expired.")
        return self._error(self._reason) if self._reason else None

    def _error(self, reason: str) -> LostError:
        return LostError(f"The lock was lost. name={self._name} token={self.token} reason={reason}")

    def _end(self, reason: str) -> None:
        if not self._reason:
            self._reason = reason
            self._ended.set()
