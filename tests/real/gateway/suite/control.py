"""Requests to `slotscope serve`, for the programs that put virtual nodes in the place of server processes."""
import socket


class Refused(Exception):
    """The gateway has replied with an error."""


class Control:
    """A connection to any port of the gateway."""

    def __init__(self, port: int) -> None:
        self.stream = socket.create_connection(("127.0.0.1", port)).makefile("rwb")

    def ask(self, *words: str) -> list[str]:
        parts = [word.encode() for word in words]
        self.stream.write(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts))
        self.stream.flush()
        return self.answer()

    def answer(self) -> list[str]:
        line = self.stream.readline().decode().rstrip("\r\n")
        if not line:
            raise ConnectionError("slotscope serve has closed the connection")
        if line.startswith("-"):
            raise Refused(line[1:])
        if line.startswith("$"):
            return [self.stream.read(int(line[1:]) + 2).decode().rstrip("\r\n")]
        if line.startswith("*"):
            return [text for _ in range(int(line[1:])) for text in self.answer()]
        return [line]

    def nodes(self) -> list[tuple[str, int, str]]:
        """Name, port and state of each node."""
        return [(name, int(port), state) for name, port, state in map(str.split, self.ask("SLOTSCOPE", "NODES"))]

    def node_at(self, port: int) -> tuple[str, str]:
        """Name and state of the node with that port, or two empty texts."""
        return next(((name, state) for name, its_port, state in self.nodes() if its_port == port), ("", ""))
