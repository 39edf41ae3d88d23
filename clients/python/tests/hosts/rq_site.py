"""Hands each request to one of two workers of RQ, which import a job after forking for it. Arguments: Redis, port."""

import signal
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from redis import Redis
from rq import Queue, get_current_job

SOCKET = "redis.sock"


def job(is_slow: bool) -> None:
    from counter import increment

    current = get_current_job()
    assert current
    current.connection.rpush(f"result/{current.id}", increment(is_slow))


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        redis = Redis(unix_socket_path=SOCKET, socket_timeout=None)
        queued = Queue(connection=redis).enqueue("rq_site.job", self.path == "/slow")
        self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\ncounter=" + redis.blpop(f"result/{queued.id}")[1])


class Server(ThreadingHTTPServer):
    def handle_error(self, request: object, client_address: object) -> None:
        """Requests that still wait at the end get no answer."""


def main() -> None:
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    with subprocess.Popen([sys.argv[1], "--port", "0", "--unixsocket", SOCKET, "--save", ""]) as redis:
        while not Path(SOCKET).exists():
            time.sleep(0.02)
        command = [sys.executable, "-m", "rq.cli", "worker", "--quiet", "--url", f"unix://{Path(SOCKET).resolve()}"]
        workers = [subprocess.Popen(command) for _ in range(2)]
        threading.Thread(target=Server(("127.0.0.1", int(sys.argv[2])), Handler).serve_forever, daemon=True).start()
        stop.wait()
        for worker in workers:
            worker.terminate()
        for worker in workers:
            worker.wait()
        redis.terminate()


if __name__ == "__main__":
    main()
