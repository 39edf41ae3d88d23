"""Drives the installed Python client. ClientProgram describes the arguments and the commands."""

import ssl
import sys
import time
from pathlib import Path

import locker


def record(event: str) -> None:
    with open("turns", "a") as turns:
        turns.write(event + "\n")


def work(hold: locker.Hold) -> None:
    print("held", hold.token)
    action = input()
    if action == "throw":
        raise SyntaxError("from the body")
    if action == "await-loss":
        hold.lost.wait()
    if action == "record":
        record(f"enter {hold.token}")
        time.sleep(0.01)
        record(f"leave {hold.token}")


settings = dict(argument.split("=", 1) for argument in sys.argv[2:])
tls = ssl.create_default_context(cafile=settings["ca"]) if "ca" in settings else None
is_strict = tls and tls.verify_flags & ssl.VERIFY_X509_STRICT
if tls:
    tls.verify_flags &= ~ssl.VERIFY_X509_STRICT  # the tests' certificates have no key identifiers
    if "cert" in settings:
        tls.load_cert_chain(settings["cert"], settings["key"])
trust = Path(settings["ca"]) if tls and not is_strict and "cert" not in settings else tls
bearer = Path(settings["bearer"]).read_text() if "bearer" in settings else None
client = locker.Client(sys.argv[1], bearer, trust, failover_timeout=int(settings.get("failover", 30)))
for line in sys.stdin:
    wait, ttl, kind, name = line.rstrip("\n").split(" ", 3)
    permits, limit = (2, 5) if kind == "permits" else (1, None)
    seconds, shared = None if int(wait) < 0 else int(wait), kind == "shared"
    lock = client.lock(name, seconds, int(ttl), shared=shared, limit=limit, permits=permits, purpose="a scenario")
    try:
        with lock as held:
            work(held)
        print("released")
    except (locker.LockerError, SyntaxError) as error:
        print(type(error).__name__, getattr(error, "code", "-"), error)
