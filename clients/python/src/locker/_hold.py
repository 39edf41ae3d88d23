"""A grant and its renewal."""

from __future__ import annotations

import threading
import time

from ._cluster import Reply
from ._errors import LockerError, LostError, is_claim_gone
from ._session import Session, lease_end


class Hold:
    """A grant of a lock, which a thread renews. Any thread may use it.

    Attributes:
        token: The fencing token. Show it to the resource that the lock protects.
        lost: Set when the hold is lost, and at the latest when its block ends, so that no thread waits for ever.
    """

    def __init__(self, session: Session, grant: Reply) -> None:
        self.token = int(grant.body["token"])
        self.lost = threading.Event()
        self._session = session
        self._expires = lease_end(grant)
        self._reason = ""
        threading.Thread(target=self._keep_renewing, name="locker-renewal", daemon=True).start()

    def check(self) -> None:
        """Raises LostError unless the hold is valid. It may end a moment later, so a resource must check the token."""
        if time.monotonic() >= self._expires:
            self._end("The lease has expired.")
        if self.lost.is_set():
            raise LostError(f"The lock was lost. name={self._session.name} token={self.token} reason={self._reason}")

    def _keep_renewing(self) -> None:
        try:
            while not self.lost.wait((self._expires - time.monotonic()) / 4):
                self.check()
                self._expires = self._session.renew(self._expires)
        except Exception as error:
            self._end(str(error))

    def _confirm(self, deadline: float) -> None:
        """Like `check`, but also asks the server for a break since the last renewal. An outage is no loss here."""
        self.check()
        try:
            self._session.renew(min(deadline, self._expires))
        except LockerError as error:
            if is_claim_gone(error):
                self._end(str(error))
                self.check()

    def _end(self, reason: str) -> None:
        self._reason = self._reason or reason
        self.lost.set()
