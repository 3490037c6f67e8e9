"""Sends the same batches of requests to real servers and to virtual nodes. An error reply is a string that begins with a minus."""

import json
import re
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

Request = list[str]
Reply = Any
TIMEOUT_S = 30


class RealServer:
    def __init__(self, process: "subprocess.Popen[bytes]", port: int) -> None:
        self.process, self.port = process, port
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            try:
                self.socket = socket.create_connection(("127.0.0.1", port), timeout=TIMEOUT_S)
                break
            except ConnectionRefusedError:
                if process.poll() is not None or time.monotonic() > deadline:
                    raise SystemExit(f"the server did not start on port {port}; choose a free port with PORT=") from None
                time.sleep(0.05)
        self.file = self.socket.makefile("rb")

    def call(self, *words: str) -> Reply:
        self.socket.sendall(f"*{len(words)}\r\n".encode() + "".join(f"${len(word)}\r\n{word}\r\n" for word in words).encode())
        return self.read()

    def read(self) -> Reply:
        line = self.file.readline().decode("latin1")
        kind, rest = line[0], line[1:-2]
        if kind in "+-":
            return rest if kind == "+" else "-" + rest
        if kind == ":":
            return int(rest)
        if int(rest) < 0:
            return None
        return self.file.read(int(rest) + 2)[:-2].decode("latin1") if kind == "$" else [self.read() for _ in range(int(rest))]

    def wait_for(self, text: str, *words: str) -> None:
        deadline = time.monotonic() + TIMEOUT_S
        while text not in self.call(*words):
            if time.monotonic() > deadline:
                raise SystemExit(f"{' '.join(words)} did not show {text} within {TIMEOUT_S} s")
            time.sleep(0.05)


@contextmanager
def real_server(program: str, port: int, *options: str) -> Iterator[RealServer]:
    with tempfile.TemporaryDirectory() as folder:
        command = [str(Path(program).absolute()), "--bind", "127.0.0.1", "--port", str(port), *options]
        process = subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL)
        try:
            yield RealServer(process, port)
        finally:
            process.kill()
            process.wait()


# The program wraps and styles what a scenario prints. So punctuation in strings is escaped, with = in place of \u.
PRELUDE = r"""
local function json(reply, err)
  if err then reply = "-" .. err end
  if type(reply) == "string" then
    return '"' .. reply:gsub("[^%w.-]", function(c) return ("=%04x"):format(c:byte()) end) .. '"'
  end
  if type(reply) ~= "table" then return reply and tostring(reply) or "null" end
  local parts = {}
  for i, part in ipairs(reply) do parts[i] = json(part) end
  return "[" .. table.concat(parts, ",") .. "]"
end
local replies = {}
local function keep(reply, err) replies[#replies + 1] = json(reply, err) end
"""


def lua_words(request: Request) -> str:
    return "table.unpack { " + ", ".join(map(json.dumps, request)) + " }"


def run_virtual(program: str, profile: str, lines: list[str]) -> tuple[list[Reply], str]:
    """Runs lines of Lua. Returns the replies that they pass to keep(), and the summary of the run."""
    script = PRELUDE + "\n".join(lines) + '\nprint("<replies>[" .. table.concat(replies, ", ") .. "]</replies>")\n'
    command = [program, "run", "-", "--profile", profile, "--story", "--level", "0"]
    done = subprocess.run(command, input=script, capture_output=True, text=True)
    found = re.search(r"<replies>(.*)</replies>(.*)", done.stdout, re.S)
    if done.returncode != 0 or not found:
        raise SystemExit(f"{profile}: the scenario failed: {done.stderr}")
    return json.loads("".join(found[1].split()).replace("=", "\\u")), " ".join(found[2].split())
