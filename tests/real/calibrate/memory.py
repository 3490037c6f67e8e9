#!/usr/bin/env python3
"""Measures the memory of keys on real servers, and writes it into memory.txt.

    tests/real/calibrate/memory.py PORT

The servers are the programs in REDIS and VALKEY. tests/unit/store/test_footprint.c compares virtual nodes with the file.
"""

import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

TABLE = Path(__file__).with_name("memory.txt")
ELEMENTS = 60000  # in all keys of a row, so that buffers of the server do not matter
SPREAD_KEYS = 4000
FILL = """local function text(size) return string.rep('v', size) end
for i = 1, {keys} do
  local key = string.format('{prefix}key:%06d', i)
  for j = 1, {elements} do redis.call({arguments}) end
end"""


class Server:
    """A running server, reached through its own command line client."""

    def __init__(self, program: str, port: str) -> None:
        self.client = [program.removesuffix("server") + "cli", "-p", port]

    def call(self, *words: str) -> str:
        return subprocess.run([*self.client, *words], check=True, capture_output=True, text=True).stdout

    def used(self) -> int:
        return int(re.findall(r"used_memory:(\d+)", self.call("INFO", "memory"))[0])

    def measure(self, prefix: str, elements: int, arguments: str) -> str:
        keys = ELEMENTS // elements if prefix == "{a}" else SPREAD_KEYS
        # The first call of a command allocates its statistics.
        self.call("EVAL", FILL.format(keys=1, prefix=prefix, elements=1, arguments=arguments), "0")
        self.call("FLUSHALL", "SYNC")
        before = self.used()
        self.call("EVAL", FILL.format(keys=keys, prefix=prefix, elements=elements, arguments=arguments), "0")
        time.sleep(0.3)  # the table of keys is rehashed
        reported = int(self.call("MEMORY", "USAGE", prefix + "key:000001", "SAMPLES", "0"))
        return f"{(self.used() - before) // keys:7} {reported:7}"


def measure_all(program: str, port: str, rows: list[list[str]]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        options = ["--bind", "127.0.0.1", "--port", port, "--cluster-enabled", "yes", "--dir", folder, "--save", ""]
        with subprocess.Popen([program, *options], stdout=subprocess.DEVNULL) as process:
            try:
                server = Server(program, port)
                time.sleep(1)
                server.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383")
                time.sleep(3)
                return [server.measure(prefix, int(elements), arguments) for prefix, elements, arguments in rows]
            finally:
                process.kill()


def main(port: str) -> None:
    lines = TABLE.read_text(encoding="utf-8").splitlines()
    comments = [line for line in lines if line.startswith("#")]
    rows = [line.split(maxsplit=6)[4:] for line in lines if not line.startswith("#")]
    columns = [measure_all(os.environ[name], port, rows) for name in ("REDIS", "VALKEY")]
    measured = [f"{redis} {valkey}  {row[0]} {row[1]:>4}  {row[2]}" for redis, valkey, row in zip(*columns, rows, strict=True)]
    TABLE.write_text("\n".join(comments + measured) + "\n", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
