"""Single HTTP requests to one node."""

from __future__ import annotations

import http.client
import json
import ssl
import threading
from concurrent.futures import Future
from contextlib import closing
from typing import Any, NamedTuple
from urllib.parse import urlsplit

Json = dict[str, Any]

CLUSTER_ID = "Locker-Cluster-Id"


class Request(NamedTuple):
    method: str
    path: str
    body: Json | None = None


class Response(NamedTuple):
    status: int
    cluster_id: str
    content: bytes


class Node:
    """One URL of the lock server. Each request has its own connection, and uses no proxy."""

    def __init__(self, url: str, tls: ssl.SSLContext | None) -> None:
        parts = urlsplit(url.strip())
        has_extras = "@" in parts.netloc or parts.path.strip("/") or parts.query
        if parts.scheme not in ("http", "https") or not parts.hostname or has_extras:
            raise ValueError("A URL must have only a scheme, a host and a port, such as http://127.0.0.1:7421.")
        if tls and parts.scheme == "http":
            raise ValueError(f"TLS settings need an https URL. url={url}")
        self.url = url
        self._tls = (tls or ssl.create_default_context()) if parts.scheme == "https" else None
        self._host = parts.hostname
        self._port = parts.port or (443 if self._tls else 80)

    def send(self, request: Request, headers: dict[str, str], timeout: float) -> Future[Response]:
        """Sends on another thread, because a socket's timeout bounds neither a name lookup nor a whole response."""
        result: Future[Response] = Future()

        def run() -> None:
            try:
                with closing(self._connection(timeout)) as connection:
                    body = None if request.body is None else json.dumps(request.body)
                    connection.request(request.method, request.path, body, headers)
                    response = connection.getresponse()
                    result.set_result(Response(response.status, response.getheader(CLUSTER_ID, ""), response.read()))
            except Exception as error:
                result.set_exception(error)

        threading.Thread(target=run, name="locker-request", daemon=True).start()
        return result

    def _connection(self, timeout: float) -> http.client.HTTPConnection:
        if self._tls:
            return http.client.HTTPSConnection(self._host, self._port, timeout=timeout, context=self._tls)
        return http.client.HTTPConnection(self._host, self._port, timeout=timeout)
