"""A client of the lock server's HTTP API, for Python 3.9 or later. It needs only the standard library.

Each hold has a session of its own. Every request in it is safe to repeat at any node, and a copy that arrives after the
session has ended changes nothing.
"""

from __future__ import annotations

import http.client
import json
import os
import socket
import ssl
import threading
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from typing import Any
from urllib.parse import quote, urlsplit

Json = dict[str, Any]

# The share of a lease on which the client relies, because the server's clock may run faster.
CLOCK_MARGIN = 0.99
REQUEST_TIMEOUT = 5.0
PAUSE = 0.1
SURVEY_TIMEOUT = 1.0
CLUSTER_ID = "Locker-Cluster-Id"


class LockerError(Exception):
    """The server has refused a request, or no node has served it in time."""


class BusyError(LockerError):
    """Others held the lock for the whole wait."""


class LostError(LockerError):
    """The hold has ended, and another client may have the lock."""


class Client:
    """The nodes of one cluster. Threads may share a client. It follows no redirect, and uses no other cluster."""

    def __init__(self, urls: Sequence[str], bearer: str | None = None, tls: ssl.SSLContext | None = None) -> None:
        self._nodes = [urlsplit(url) for url in urls]
        if not self._nodes or any(node.scheme not in ("http", "https") for node in self._nodes):
            raise ValueError("The client needs a list of URLs, such as ['http://127.0.0.1:7421'].")
        self._tls = tls
        self._current = 0
        self._cluster = ""
        self._members: set[int] = set()
        self._headers = {"Content-Type": "application/json"}
        if bearer is not None:
            self._headers["Authorization"] = f"Bearer {bearer}"

    @contextmanager
    def lock(self, name: str, wait: float = 1.0, ttl: float = 30.0) -> Iterator[Hold]:
        """Holds a lock for the length of a with block. Times are in seconds.

        Raises BusyError if others hold the lock for all of `wait`, and LostError after a block that outlived its hold.
        """
        give_up = time.monotonic() + wait
        timeout = min(REQUEST_TIMEOUT, ttl / 4)
        opening = {"ttl": f"{ttl * 1000:.0f}ms", "holder": f"{socket.gethostname()}:{os.getpid()}"}
        _, opened = self.call("POST", "/v1/sessions", opening, timeout, give_up + ttl)
        session = opened["session"]
        try:
            path = f"/v1/locks/{quote(name, safe='')}"
            sent, claim = self.call(
                "POST", f"{path}/ticket", {"session": session, "request": "1"}, timeout, give_up + ttl
            )
            while claim["state"] != "held":
                # Short waits renew the session, and reveal a node that has stalled.
                leg = min(timeout, give_up - time.monotonic())
                if leg <= 0:
                    raise BusyError(f"The lock is held by others. name={name}")
                query = f"session={quote(session)}&claim=1&wait={leg * 1000:.0f}ms"
                sent, claim = self.call("GET", f"{path}/ticket?{query}", None, leg + timeout, give_up + ttl)
            hold = Hold(self, path, claim, sent, timeout)
            try:
                hold.check()
                yield hold
                hold.check()
            finally:
                hold.lost.set()
        finally:
            # This releases the lock or leaves the queue. If it fails, the lease ends the session.
            with suppress(LockerError):
                self.call("DELETE", f"/v1/sessions/{session}", None, timeout, time.monotonic() + 3 * timeout)

    def call(self, method: str, path: str, body: Json | None, timeout: float, deadline: float) -> tuple[float, Json]:
        """Tries the nodes in turn until the deadline. Returns when the last request was sent, and its reply."""
        failure = "The deadline has passed."
        while (sent := time.monotonic()) < deadline:
            node = self._current
            try:
                status, cluster, content = self._send(node, method, path, body, min(timeout, deadline - sent))
                reply = json.loads(content)
            except ssl.SSLCertVerificationError as error:
                raise LockerError(f"The server's certificate is not trusted. detail={error}") from error
            except (OSError, http.client.HTTPException, ValueError) as error:
                failure = repr(error)
            else:
                if cluster and cluster != self._cluster:
                    self._identify(timeout, {node: cluster})
                if status < 300 and cluster in ("", self._cluster):
                    return sent, reply
                failure = reply.get("detail", f"status={status}")
                if 400 <= status < 500 and status not in (408, 421) and not reply.get("type", "").endswith(":repeated"):
                    raise LockerError(failure)
            self._current = (node + 1) % len(self._nodes)
            time.sleep(PAUSE)
        raise LockerError(f"No node has served the request in time. last={failure}")

    def _identify(self, timeout: float, known: dict[int, str]) -> None:
        """Asks all nodes for their cluster, and uses it if they agree.

        The client leaves its cluster only for a restored one, or for one that has replaced most of its nodes.
        """

        def ask(node: int) -> str:
            if node in known:
                return known[node]
            try:
                return self._send(node, "GET", "/livez", None, min(timeout, SURVEY_TIMEOUT))[1]
            except (OSError, http.client.HTTPException):
                return ""

        with ThreadPoolExecutor(len(self._nodes)) as pool:
            reports = {node: found for node, found in enumerate(pool.map(ask, range(len(self._nodes)))) if found}
        ids = sorted(set(reports.values()))
        if len(ids) > 1 and not self._cluster:
            raise LockerError(f"The URLs belong to different clusters; list the nodes of only one. clusterIds={ids}")
        replaced = 2 * len(self._members & reports.keys()) > len(self._members)
        if len(ids) == 1 and (not self._cluster or replaced or ids[0].startswith("restored-")):
            self._cluster, self._members = ids[0], set(reports)

    def _send(self, node: int, method: str, path: str, body: Json | None, timeout: float) -> tuple[int, str, bytes]:
        """Returns the status, the node's cluster id and the body. A node of another cluster refuses with 421."""
        headers = {**self._headers, CLUSTER_ID: self._cluster} if self._cluster else self._headers
        url = self._nodes[node]
        connection = (
            http.client.HTTPSConnection(url.netloc, timeout=timeout, context=self._tls)
            if url.scheme == "https"
            else http.client.HTTPConnection(url.netloc, timeout=timeout)
        )
        try:
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            return response.status, response.getheader(CLUSTER_ID, ""), response.read()
        finally:
            connection.close()


class Hold:
    """A grant of a lock, which a thread renews. Show `token` to the resource that the lock protects.

    The event `lost` is set when the hold ends, so other threads can wait for it.
    """

    def __init__(self, client: Client, path: str, grant: Json, sent: float, timeout: float) -> None:
        self.token = int(grant["token"])
        self.lost = threading.Event()
        self._reason = "The lease has expired."
        self._extend(sent, grant)
        claim = {"session": grant["session"], "claim": grant["claim"]}
        threading.Thread(target=self._keep, args=(client, f"{path}/renew", claim, timeout), daemon=True).start()

    def check(self) -> None:
        """Raises LostError unless the hold is valid. It may end a moment later, so a resource must check the token."""
        if time.monotonic() >= self._expires:
            self.lost.set()
        if self.lost.is_set():
            raise LostError(f"The lock was lost. token={self.token} reason={self._reason}")

    def _extend(self, sent: float, reply: Json) -> None:
        # The lease counts from the sending of the request, because the response may have been delayed.
        self._expires: float = sent + CLOCK_MARGIN * reply["expiresInMillis"] / 1000

    def _keep(self, client: Client, path: str, claim: Json, timeout: float) -> None:
        try:
            while not self.lost.wait((self._expires - time.monotonic()) / 4):
                self._extend(*client.call("POST", path, claim, timeout, self._expires))
        except LockerError as error:
            self._reason = str(error)
        finally:
            self.lost.set()
