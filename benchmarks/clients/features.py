"""The Python part of the benchmark `features`. It takes a lock for each line of its input. Argument: URL."""

import sys

import locker

client = locker.Client(sys.argv[1], failover_timeout=60)
for line in sys.stdin:
    feature, name = line.split()[:2]
    with client.lock(name, shared=feature == "shared", limit=1000 if feature == "permit" else None):
        pass
    print("done", flush=True)
