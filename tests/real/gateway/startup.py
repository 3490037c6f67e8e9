#!/usr/bin/env python3
"""Measures the time from the start of `slotscope serve -- COMMAND` to the reply to a first SET, for `make bench-gateway`.

tests/real/gateway/startup.py BUILD
"""

import socket
import statistics
import subprocess
import sys
import time

RUNS = 30


def measure(program: str) -> float:
    """The command passes its REDIS_URL on, and then waits for the end of its input."""
    command = [program, "serve", "--", "sh", "-c", "echo $REDIS_URL; read line; true"]
    begun = time.perf_counter()
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as serve:
        assert serve.stdout
        port = int(serve.stdout.readline().rsplit(b":", 1)[1])
        with socket.create_connection(("127.0.0.1", port)) as connection:
            connection.sendall(b"SET b 1\r\n")
            reply = connection.recv(100)
        seconds = time.perf_counter() - begun
    if reply != b"+OK\r\n":
        sys.exit(f"the first request was not served: {reply!r}")
    return seconds


if __name__ == "__main__":
    times = [1000 * measure(f"{sys.argv[1]}/slotscope") for _ in range(RUNS)]
    print(f"from start to the first served request: median {statistics.median(times):.0f} ms, maximum {max(times):.0f} ms of {RUNS} runs")
