"""Failover between the nodes of one cluster."""

from __future__ import annotations

import asyncio
import json
import logging
import math
import os
import ssl
import time
from typing import NamedTuple

from ._budget import ConnectionBudget
from ._connection import Response, WrongPortError
from ._errors import LockerError, RefusedError, UnavailableError
from ._node import Json, Node, Request
from ._threads import log
from ._time import jitter

CLUSTER_ID = "locker-cluster-id"
# The pause doubles each time that all nodes have failed.
FIRST_PAUSE = 0.1
LONGEST_PAUSE = 1.0
SURVEY_TIMEOUT = 1.0
# An outage is logged once it has lasted a second, and then twice a minute.
LOG_DELAY = 1.0
LOG_INTERVAL = 30.0

logger = logging.getLogger("locker.cluster")


class Reply(NamedTuple):
    """A successful response, and the monotonic time at which its request was sent."""

    sent: float
    body: Json


class Cluster:
    """The listed nodes. It follows no redirect, and ignores what a node of another cluster answers."""

    def __init__(self, nodes: list[Node], bearer: str | None, failover_timeout: float) -> None:
        if not nodes:
            raise ValueError("The client needs at least one URL, such as http://127.0.0.1:7421.")
        self.nodes = nodes
        self.failover_timeout = failover_timeout
        self.served_at = -math.inf
        self._budget = ConnectionBudget()
        self._failures: dict[Node, Exception] = {}  # of the call that failed last
        self._preferred = 0
        self._id = ""
        self._surveying: asyncio.Task[dict[Node, str]] | None = None  # one for all calls, because it needs connections
        self._members: set[Node] = set()
        self._has_answered = False
        self._next_log: dict[int, float] = {}  # by level; empty unless an outage was logged
        self._headers = {"Content-Type": "application/json"}
        if bearer is not None:
            bearer = bearer.lstrip("\ufeff").strip()
            if not (bearer and bearer.isascii() and bearer.isprintable()):
                raise ValueError("The bearer token must be one line of ASCII characters.")
            self._headers["Authorization"] = f"Bearer {bearer}"

    def deadline(self) -> float:
        """Returns the deadline of a request that does not wait for a lock."""
        return time.monotonic() + self.failover_timeout

    def forget_connections(self) -> None:
        """Leaves the connections to the parent process."""
        self._budget, self._surveying = ConnectionBudget(), None
        for node in self.nodes:
            node.forget_connections()

    def unavailable_error(self) -> UnavailableError:
        """Returns the error of a call whose time has run out before its turn."""
        return _unavailable(self._failures)

    async def call(self, request: Request, timeout: float, deadline: float, began: float | None = None) -> Reply:
        """Tries the nodes in turn, each for `timeout`, until the deadline. The request must be safe to repeat.

        Args:
            began: Since when the program has waited for this, if that is longer than this call.
        """
        budget, began = self._budget, began or time.monotonic()
        if not await budget.take(request.is_renewal, deadline):
            raise self.unavailable_error()
        try:
            return await self._try_nodes(request, timeout, deadline, began)
        finally:
            budget.give_back()

    async def _try_nodes(self, request: Request, timeout: float, deadline: float, began: float) -> Reply:
        failures: dict[Node, Exception] = {}
        first = index = self._preferred
        backoff = FIRST_PAUSE
        while (sent := time.monotonic()) < deadline:
            node = self.nodes[index]
            headers = {**self._headers, CLUSTER_ID: self._id} if self._id else self._headers
            try:
                response = await self._send(node, request, headers, min(timeout, deadline - sent))
                await self._check_id(node, response.headers.get(CLUSTER_ID, ""), deadline)
                reply = Reply(sent, self._read(request, response))
                self._served(index)
                return reply
            except (OSError, ValueError, WrongPortError, UnavailableError) as error:
                failures[node], self._failures = error, failures
            if len(failures) == len(self.nodes):
                self._all_failed(failures, time.monotonic() - began, unlimited=deadline == math.inf)
            index = self._preferred = (index + 1) % len(self.nodes)
            pause, left = FIRST_PAUSE, deadline - time.monotonic()
            if index == first:  # near its deadline, as at the end of a lease, a call must not miss a recovery
                pause, backoff = max(FIRST_PAUSE, min(backoff, left / 8)), min(2 * backoff, LONGEST_PAUSE)
            await asyncio.sleep(max(0, min(jitter(pause), left)))
        raise _unavailable(failures or self._failures)

    async def _send(self, node: Node, request: Request, headers: dict[str, str], timeout: float) -> Response:
        """A new connection replaces an idle one to another node, so that the budget covers those too."""
        if not node.has_idle():
            any(other.close_one_idle() for other in self.nodes)
        return await node.send(request, headers, timeout)

    def _read(self, request: Request, response: Response) -> Json:
        """Returns the body of a success. Raises UnavailableError if another node may do better."""
        body: Json = json.loads(response.content) if response.content.startswith(b"{") else {}
        code = str(body.get("type", "")).partition("urn:locker:problem:")[2]
        is_success = response.status < 300 and ("session" in body or "holders" in body)
        if (is_success or code) and request.lock and body.get("name", request.lock) != request.lock:
            message = "The server has answered for another lock; a proxy must pass the path on unchanged."
            raise LockerError(f"{message} name={request.lock} answered={body['name']}")
        if is_success:
            self.served_at = time.monotonic()
            return body
        detail = body.get("detail", f"The response is not from Locker's HTTP API. status={response.status}")
        if 400 <= response.status < 500 and response.status not in (408, 421) and code not in ("", "repeated"):
            self.served_at = time.monotonic()
            raise RefusedError(detail, code)
        raise UnavailableError(detail)

    def _served(self, index: int) -> None:
        self._preferred, self._has_answered = index, True
        if self._next_log:
            self._next_log.clear()
            log(logger, logging.INFO, "A node serves again. url=%s", self.nodes[index].url)

    def _all_failed(self, failures: dict[Node, Exception], elapsed: float, unlimited: bool) -> None:
        """Raises an error if further tries cannot help, and otherwise logs the outage."""
        if all(isinstance(error, ssl.SSLCertVerificationError) for error in failures.values()):
            raise LockerError(f"No node has a trusted certificate; check the option tls. {_list(failures)}")
        if all(isinstance(error, WrongPortError) for error in failures.values()):
            raise UnavailableError(f"No URL names an HTTP port. {_list(failures)}")
        if unlimited and not self._has_answered and elapsed >= self.failover_timeout:
            raise UnavailableError(f"No node has ever answered; check the URLs. {_list(failures)}")
        level = logging.WARNING if unlimited else logging.INFO  # a call with a limit ends with an error
        if elapsed >= LOG_DELAY and time.monotonic() >= self._next_log.get(level, -math.inf):
            self._next_log[level] = time.monotonic() + LOG_INTERVAL
            log(logger, level, "No node of the lock server serves; the client keeps trying. %s", _list(failures))

    async def _check_id(self, node: Node, found: str, deadline: float) -> None:
        if not found:
            return
        self._has_answered = True
        reports = {node: found}
        if found != self._id:
            if not self._surveying or self._surveying.done():
                timeout = min(SURVEY_TIMEOUT, deadline - time.monotonic())
                self._surveying = asyncio.ensure_future(self._survey(node, found, timeout))
            reports = {**await asyncio.shield(self._surveying), node: found}
        ids = sorted(set(reports.values()))
        if len(ids) > 1 and not self._id:
            raise LockerError(f"The URLs belong to different clusters; list the nodes of only one. ids={ids}")
        # The client leaves its cluster only for a restored one, or for one that has replaced most of its nodes.
        replaced = 2 * len(self._members & reports.keys()) > len(self._members)
        if found == self._id:
            self._members.add(node)
        elif len(ids) == 1 and (not self._id or replaced or found.startswith("restored-")):
            self._id, self._members = found, set(reports)
        else:
            raise UnavailableError(f"The node belongs to another cluster. expected={self._id} found={found}")

    async def _survey(self, known: Node, found: str, timeout: float) -> dict[Node, str]:
        """Returns the cluster ids of the nodes that report one in time."""
        others = [node for node in self.nodes if node is not known]
        asked = [self._send(node, Request("GET", "/livez"), {}, timeout) for node in others]
        answers = zip(others, await asyncio.gather(*asked, return_exceptions=True))
        ids = {node: answer.headers.get(CLUSTER_ID) for node, answer in answers if isinstance(answer, Response)}
        return {known: found, **{node: reported for node, reported in ids.items() if reported}}


def _unavailable(failures: dict[Node, Exception]) -> UnavailableError:
    return UnavailableError(f"No node has served the request in time. {_list(failures)}")


def _list(failures: dict[Node, Exception]) -> str:
    described = {node.url: _describe(error) for node, error in failures.items()}
    return f"failures={described}"


def _describe(error: Exception) -> str:
    if isinstance(error, ConnectionError) and error.errno:
        return os.strerror(error.errno)  # asyncio's own text omits the reason
    return "timed out" if isinstance(error, TimeoutError) else str(error) or type(error).__name__
