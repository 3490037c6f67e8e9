"""`slotscope serve` on free ports, and a plain RESP connection. Shared by network.py and soak.py."""

import json
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

Word = str | bytes | int
PATIENCE = 60.0  # seconds for anything that must happen


def request(*words: Word) -> bytes:
    parts = [word if isinstance(word, bytes) else str(word).encode() for word in words]
    return b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts)


class Connection:
    def __init__(self, port: int, timeout: float = PATIENCE) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), timeout)
        self.stream = self.socket.makefile("rb")

    def close(self) -> None:
        self.stream.close()
        self.socket.close()

    def read(self) -> str:
        """The next reply. A bulk string is its text, an array its elements with spaces between them."""
        line = self.stream.readline().decode("latin1")
        if not line:
            raise ConnectionAbortedError("the node has closed the connection")
        if line[0] == "$" and line[1] != "-":
            return self.stream.read(int(line[1:]) + 2)[:-2].decode("latin1")
        if line[0] == "*":
            return " ".join(self.read() for _ in range(int(line[1:])))
        return line.rstrip()

    def call(self, *words: Word) -> str:
        self.socket.sendall(request(*words))
        return self.read()


def wait_until(condition: Callable[[], object], what: str) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit(f"waited in vain until {what}")
        time.sleep(0.01)


@dataclass
class Served:
    process: subprocess.Popen[bytes]
    ports: list[int]
    output: Path

    def resident_kb(self) -> int:
        return int(subprocess.check_output(["ps", "-o", "rss=", "-p", str(self.process.pid)]))


@contextmanager
def serve(program: Path, folder: Path, scenario: str, *options: str) -> Iterator[Served]:
    """Ends the process afterwards, and requires exit status 0."""
    ready, output = folder / "ready.json", folder / "output"
    ready.unlink(missing_ok=True)
    (folder / "served.lua").write_text(scenario)
    command = [str(program.resolve()), "serve", "served.lua", "--port", "0", "--ready-file", ready.name, *options]
    with output.open("wb") as log:
        process = subprocess.Popen(command, cwd=folder, stdout=log, stderr=subprocess.STDOUT)
    try:
        wait_until(lambda: ready.exists() or process.poll() is not None, "the nodes listen")
        nodes = json.loads(ready.read_text())["nodes"]
        yield Served(process, [int(node.rpartition(":")[2]) for node in nodes], output)
    finally:
        process.terminate()
        try:
            status = process.wait(PATIENCE)
        finally:
            process.kill()
        if status != 0:
            raise SystemExit(f"{output.read_text()[-6000:]}\nslotscope serve has ended with status {status}")
