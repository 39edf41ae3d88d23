"""Distributed locks and semaphores on Locker's lock server. Start with `Client.lock`."""

from ._client import Client
from ._errors import BusyError, LockerError, LostError, RefusedError, UnavailableError
from ._hold import Hold
from ._lock import Lock

__all__ = ["BusyError", "Client", "Hold", "Lock", "LockerError", "LostError", "RefusedError", "UnavailableError"]
