"""The start of a client for Redis Cluster. The page "Assignment: write a cluster client" describes the task.

Grade it with: slotscope serve client -- python3 my_client.py
Connection and main are complete. Your work begins in Client.
"""

from __future__ import annotations

import os
import socket
import sys
from typing import Any

Address = tuple[str, int]


class ReplyError(Exception):
    """A node has refused a command, so it was not executed. str(error) is its text, as in "MOVED 866 127.0.0.1:7001"."""


class Connection:
    """One connection to a node. After an OSError, such as a timeout or a reset, close it and open a new one."""

    def __init__(self, address: Address, timeout: float | None = None) -> None:
        """Connects. `timeout` is in seconds, and applies to connecting and to each reply; None waits forever."""
        self.socket = socket.create_connection(address, timeout)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.replies = self.socket.makefile("rb")

    def close(self) -> None:
        self.replies.close()
        self.socket.close()

    def call(self, *words: str) -> Any:
        """Sends a command, and returns its reply: a str, an int, None or a list of those."""
        encoded = [word.encode() for word in words]
        self.socket.sendall(b"*%d\r\n" % len(encoded) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in encoded))
        return self.read_reply()

    def read_reply(self) -> Any:
        line = self.replies.readline()
        if not line.endswith(b"\r\n"):
            raise ConnectionError("the node has closed the connection")
        kind, text = line[:1], line[1:-2].decode()
        if kind == b"-":
            raise ReplyError(text)
        if kind == b"+":
            return text
        number = int(text)
        if kind == b":":
            return number
        if number < 0:
            return None
        if kind == b"*":
            return [self.read_reply() for _ in range(number)]
        return self.replies.read(number + 2)[:-2].decode()


def parse_address(text: str) -> Address:
    host, _, port = text.rpartition(":")
    return host, int(port)


def format_reply(reply: Any) -> str:
    """Returns the line that stands for a node's reply."""
    if isinstance(reply, list):
        return " ".join(format_reply(item) for item in reply)
    return "nil" if reply is None else str(reply)


class Client:
    def __init__(self, seeds: list[Address]) -> None:
        self.seeds = seeds

    def execute(self, words: list[str]) -> str:
        """Executes a request such as ["GET", "cart"], and returns the line to print.

        This version sends every request to the first node, so it fails stage 1.
        """
        try:
            return format_reply(Connection(self.seeds[0]).call(*words))
        except ReplyError as error:
            return f"ERROR {error}"


def main() -> None:
    client = Client([parse_address(text) for text in os.environ["SLOTSCOPE_NODES"].split(",")])
    for line in sys.stdin.buffer:
        print(client.execute(line.decode().split()), flush=True)


if __name__ == "__main__":
    main()
