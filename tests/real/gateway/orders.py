"""A small application for `slotscope serve --chaos --`: it saves orders until it has met a fault.

orders.py [--retry]

Without --retry, the first error ends it with status 1. With it, the application tries each node in turn until the
order is saved, and ends with status 0 once it has recovered from an error.
"""

import itertools
import os
import socket
import sys
import time

NODES = os.environ["SLOTSCOPE_NODES"].split(",")
DEADLINE = time.monotonic() + 120


class Connection:
    def __init__(self, address: str) -> None:
        host, port = address.rsplit(":", 1)
        self.stream = socket.create_connection((host, int(port)), 5).makefile("rw", newline="\r\n")
        self.call("CLIENT SETNAME orders")

    def call(self, line: str) -> str:
        self.stream.write(line + "\n")
        self.stream.flush()
        return self.stream.readline().strip()


connections = {address: Connection(address) for address in NODES}


def save(order: int, address: str) -> None:
    """Follows MOVED, as every cluster client does."""
    try:
        connections[address] = connections.get(address) or Connection(address)
        reply = connections[address].call(f"SET order:{order} paid")
        if not reply:
            raise ConnectionResetError(f"{address} closed the connection")
    except OSError:
        connections.pop(address, None)
        raise
    if reply.startswith("-MOVED"):
        save(order, reply.split()[2])
    elif reply != "+OK":
        raise OSError(reply)


def save_with_retries(order: int) -> int:
    """Returns the number of failed attempts."""
    for failures in itertools.count():
        try:
            save(order, NODES[failures % len(NODES)])
            break
        except (OSError, RecursionError):
            if time.monotonic() > DEADLINE:
                raise
            time.sleep(0.05)
    return failures


def main() -> int:
    for order in itertools.count():
        if time.monotonic() > DEADLINE:
            print("no fault occurred")
            break
        if "--retry" not in sys.argv:
            save(order, NODES[0])
        elif save_with_retries(order) > 0:
            print(f"recovered at order {order}")
            return 0
        time.sleep(0.005)
    return 3


if __name__ == "__main__":
    sys.exit(main())
