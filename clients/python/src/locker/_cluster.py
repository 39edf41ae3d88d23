"""Failover between the nodes of one cluster."""

from __future__ import annotations

import json
import ssl
import threading
import time
from concurrent import futures
from http.client import HTTPException
from typing import NamedTuple

from ._errors import LockerError, RefusedError, UnavailableError
from ._node import CLUSTER_ID, Json, Node, Request, Response

RETRY_PAUSE = 0.1
SURVEY_TIMEOUT = 1.0


class Reply(NamedTuple):
    """A successful response, and the monotonic time at which its request was sent."""

    sent: float
    body: Json


class Cluster:
    """The listed nodes. It follows no redirect, and ignores what a node of another cluster answers."""

    def __init__(self, nodes: list[Node], bearer: str | None) -> None:
        if not nodes:
            raise ValueError("The client needs at least one URL, such as http://127.0.0.1:7421.")
        self._nodes = nodes
        self._preferred = 0
        self._mutex = threading.Lock()  # guards changes of the id and its members
        self._id = ""
        self._members: set[Node] = set()
        self._headers = {"Content-Type": "application/json"}
        if bearer is not None:
            bearer = bearer.lstrip("\ufeff").strip()
            if not (bearer and bearer.isascii() and bearer.isprintable()):
                raise ValueError("The bearer token must be one line of ASCII characters.")
            self._headers["Authorization"] = f"Bearer {bearer}"

    def call(self, request: Request, timeout: float, deadline: float) -> Reply:
        """Tries the nodes in turn, each for `timeout`, until the deadline. The request must be safe to repeat."""
        failures: dict[str, str] = {}
        untrusted: set[Node] = set()
        index = self._preferred
        while (sent := time.monotonic()) < deadline:
            node, limit = self._nodes[index], min(timeout, deadline - sent)
            headers = {**self._headers, CLUSTER_ID: self._id} if self._id else self._headers
            try:
                response = node.send(request, headers, limit).result(limit)
                self._check_id(node, response.cluster_id, deadline)
                body = _read(response)
                self._preferred = index
                return Reply(sent, body)
            except (OSError, HTTPException, ValueError, futures.TimeoutError, UnavailableError) as error:
                failures[node.url] = str(error) or "timed out"
                if isinstance(error, ssl.SSLCertVerificationError):
                    untrusted.add(node)
            if len(untrusted) == len(self._nodes):
                raise LockerError(f"No node has a trusted certificate; check the option tls. failures={failures}")
            index = self._preferred = (index + 1) % len(self._nodes)
            time.sleep(max(0, min(RETRY_PAUSE, deadline - time.monotonic())))
        raise UnavailableError(f"No node has served the request in time. failures={failures}")

    def _check_id(self, node: Node, found: str, deadline: float) -> None:
        if not found:
            return
        reports = {node: found}
        if found != self._id:
            reports.update(self._survey(node, min(SURVEY_TIMEOUT, deadline - time.monotonic())))
        ids = sorted(set(reports.values()))
        with self._mutex:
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

    def _survey(self, known: Node, timeout: float) -> dict[Node, str]:
        """Returns the cluster ids of the other nodes that report one in time."""
        asked = {node.send(Request("GET", "/livez"), {}, timeout): node for node in self._nodes if node is not known}
        answers = [each for each in futures.wait(asked, timeout).done if not each.exception()]
        return {asked[each]: found for each in answers if (found := each.result().cluster_id)}


def _read(response: Response) -> Json:
    """Returns the body of a success. Raises UnavailableError if another node may do better."""
    if not response.content.startswith(b"{"):
        raise UnavailableError(f"The response is not from Locker's HTTP API. status={response.status}")
    body: Json = json.loads(response.content)
    if response.status < 300 and "session" in body:
        return body
    detail = body.get("detail", f"The response is not from Locker's HTTP API. status={response.status}")
    code = str(body.get("type", "")).partition("urn:locker:problem:")[2]
    if 400 <= response.status < 500 and response.status not in (408, 421) and code not in ("", "repeated"):
        raise RefusedError(detail, code)
    raise UnavailableError(detail)
