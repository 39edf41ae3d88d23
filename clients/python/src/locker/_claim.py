"""One claim, from the request to the release."""

from __future__ import annotations

import asyncio
import logging
import os
import socket
import time

from ._cluster import Reply
from ._errors import BusyError, LockerError, LostError, RefusedError, UnavailableError, is_claim_gone
from ._event import Outcome
from ._hold import Hold
from ._pool import SessionPool
from ._session import LockRequest, Session, Wait, lease_end
from ._threads import current_thread, log, silent_exit
from ._tokens import HighestTokens
from ._waiters import NO_PLACE
from ._worker import worker

# The program learns of a loss by an exception, so these records appear only if it has configured logging.
logger = logging.getLogger("locker.hold")
logger.addHandler(logging.NullHandler())

# The claims that have not ended, including those that a forked child has inherited.
open_claims: set[Claim] = set()


class ClientState:
    """What the claims of one client share."""

    def __init__(self, pool: SessionPool) -> None:
        self.pool = pool
        self.tokens = HighestTokens()
        self.is_closed = False


class Claim:
    """A task of the worker that waits for a lock, renews it and releases it. Callers only await its two outcomes.

    Attributes:
        granted: The hold, or why there is none. A failure is reported after the claim has left the queue.
        ended: Set once the server has the release, or the client has given up. The result is a loss that it revealed.
        thread: The thread or greenlet that has asked for the lock.
        outlives_program: Whether that thread was still running when the process began to exit.
    """

    def __init__(self, client: ClientState, request: LockRequest, wait: float, is_block: bool) -> None:
        self.client = client
        self.worker = worker()
        self.hold: Hold | None = None
        self.thread = current_thread()
        self.granted: Outcome[Hold] = Outcome()
        self.ended: Outcome[LostError | None] = Outcome()
        self.is_stopped = False
        self.outlives_program = False
        self._request = request
        self._is_block = is_block
        self._give_up = time.monotonic() + wait
        self._session: Session | None = None
        self._task: asyncio.Task[None] | None = None  # only while a cancellation is welcome
        self._is_lost = False
        self._failure: BaseException = LockerError(f"The wait was cancelled. name={request.name}")

    def start(self) -> None:
        """Any thread may call this."""
        if not self.worker.can_be_awaited():
            raise LockerError(f"A lock cannot be acquired in a finalizer or a log handler. name={self._request.name}")
        self.worker.loop.call_soon_threadsafe(self._begin)

    def leave(self) -> LostError | None:
        """Begins the release, or leaves the queue. Returns any loss that is known. Any thread may call this."""
        loss = self.hold._loss() if self.hold else None
        if self.worker.pid == os.getpid():
            if self.hold:
                self.hold._end("It was released.")
            self.worker.loop.call_soon_threadsafe(self.stop)
        return loss

    def abort(self, failure: BaseException) -> None:
        """Ends a wait with a failure. A hold is reported as lost, but stays on the server until `stop`."""
        self._failure = failure
        if self.hold:
            self.hold._end(str(failure) or "The process exits.")
        else:
            self.stop()

    def stop(self) -> None:
        self.is_stopped = True
        if self._task:
            self._task.cancel()
            self._task = None

    def _begin(self) -> None:
        if self.client.is_closed:
            self.abort(closed_error())
        elif self.worker.is_exiting:
            self.abort(silent_exit(self.thread))
        open_claims.add(self)
        self.worker.spawn(self._run())

    async def _run(self) -> None:
        try:
            if not self.is_stopped:
                self._task = asyncio.current_task()
                self.hold = await self._acquire()
                self.client.pool.holds[self._request.name] += 1
                self.granted.succeed(self.hold)
                await self._keep_renewing(self.hold)
        except asyncio.CancelledError:
            pass
        except Exception as error:
            self._failure = error
        self._task = None
        loss = None
        try:
            loss = await self._give_back(is_certain=bool(self.hold) and not self._is_lost)
        except Exception as error:
            log(logger, logging.ERROR, "The release has failed. name=%s reason=%r", self._request.name, error)
        open_claims.discard(self)
        if self.hold:
            self.client.pool.released(self._request)
        else:
            self.granted.fail(self._failure)
        self.ended.succeed(loss)

    async def _acquire(self) -> Hold:
        name, tokens = self._request.name, self.client.tokens
        seen = tokens.of(name)
        grant = await self._await_grant()
        token = int(grant.body["token"])
        if self._request.fields.get("mode") == "exclusive":  # grants that overlap may arrive in any order
            seen = max(seen, tokens.of(name))
        if token <= seen:
            message = 'The server\'s tokens have decreased, so the grant was rejected; see "After a loss of data"'
            raise UnavailableError(f"{message} in docs/backends/locker.md. name={name} token={token} seen={seen}")
        tokens.record(name, token)
        log(logger, logging.DEBUG, "The lock is held. name=%s token=%s", name, token)
        return Hold(name, token, lease_end(grant))

    async def _await_grant(self) -> Reply:
        name, pool = self._request.name, self.client.pool
        pool.mark_used()
        try:
            return await pool.waiters.acquire(self._request, self._give_up, self._ask)
        except BusyError as error:
            if name in pool.holds and not str(error).startswith(NO_PLACE):
                message = "The lock is held by another call of this client; a nested call waits for the outer one."
                raise BusyError(f"{message} name={name}") from None
            raise

    async def _ask(self, wait: Wait) -> Reply:
        """Queues again with a new session if one has ended, as after a pause of this process."""
        name, ttl, fields = self._request
        cluster = self.client.pool.cluster
        holder = f"{socket.gethostname()}:{os.getpid()}"
        self._session = self.client.pool.take(ttl)
        while True:
            try:
                if not self._session.id:
                    await self._session.open(holder, wait)
                return await self._session.acquire(name, {**fields, "holder": holder}, wait)
            except BusyError:
                await self._give_back(is_certain=True)
                self._session = None
                raise
            except RefusedError as error:
                if not is_claim_gone(error):
                    raise
            await self._session.close(cluster.deadline())
            self._session = Session(cluster, ttl)

    async def _keep_renewing(self, hold: Hold) -> None:
        """Runs until it is cancelled. Even a lost hold is not given back earlier, because its work may go on."""
        assert self._session
        try:
            while True:
                await asyncio.sleep((hold._expires - time.monotonic()) / 4)
                if self.client.is_closed and not self._is_block:
                    break  # nothing shows where the work of `acquire` ends, so its lease does
                _require_running(hold._expires)
                expires = await self._session.renew(hold._expires)
                _require_running(hold._expires)
                hold._expires = expires
        except Exception as error:
            self._is_lost = True
            hold._end(str(error))
            log(logger, logging.WARNING, "%s", hold._loss())
        await self.worker.loop.create_future()

    async def _give_back(self, is_certain: bool) -> LostError | None:
        """Keeps the session for the next claim only if the server has confirmed the end of this one."""
        session, hold, pool = self._session, self.hold, self.client.pool
        if not session:
            return None
        deadline, loss = pool.cluster.deadline(), None
        if is_certain:
            try:
                await session.release(deadline)
                await (session.close(deadline) if self.client.is_closed else pool.put(session, deadline))
                log(logger, logging.DEBUG, "The claim has ended. name=%s", self._request.name)
                return None
            except LockerError as error:
                # A lease that ends during an outage after the work is no loss.
                if hold and is_claim_gone(error) and time.monotonic() < hold._expires:
                    loss = hold._error(str(error))
                    log(logger, logging.WARNING, "%s", loss)
                else:
                    log(
                        logger,
                        logging.WARNING,
                        "A release is not confirmed. name=%s reason=%s",
                        self._request.name,
                        error,
                    )
        await session.close(deadline)
        return loss


def _require_running(expires: float) -> None:
    if time.monotonic() >= expires:
        raise LockerError("The lease has expired.")


def closed_error() -> LockerError:
    return LockerError("The client was closed.")
