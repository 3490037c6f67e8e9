"""Runs generated scenarios for the checker of stories, and can cache the results that do not depend on the story."""

import hashlib
import re
import subprocess
import tempfile
import zlib
from dataclasses import dataclass
from itertools import filterfalse
from pathlib import Path
from typing import NamedTuple

from generate import Scenario

PROBES = Path(__file__).with_name("probes.lua").read_text()
# The checker does not read the reasons from which the story selects its obstacles. The other types only take time.
UNREAD = re.compile(r'"type":"(?:REASON_CHANGED|MSG_|CONN_|CALL_SENT|REQUESTS_|PEER_UP|REPORT_|SLOTS_|SLOT_KEYS|ADDR_|SELF_EPOCHS)')


class Harm(NamedTuple):
    outage: float  # in seconds
    lost: int  # keys or acknowledged writes, whichever are more


def harm_in(output: str) -> Harm:
    """Reads the summary of a run."""
    summary = re.sub(r"(?<=\d) (?=\d{3})", "", " ".join(output.split("--- summary")[1].split()))
    outage = re.search(r"outage ([\d.]+) (m?)s", summary)
    losses = re.findall(r"(\d+) (?:writes? discarded|keys? lost)", summary)
    return Harm(float(outage[1]) / (1000 if outage[2] else 1) if outage else 0, max(map(int, losses), default=0))


@dataclass(frozen=True)
class Simulator:
    program: Path
    cache: Path | None = None  # valid as long as the simulation does not change

    def run(self, script: str, *options: str) -> str:
        """Returns the output of a run, or its records if the last option is --json."""
        with tempfile.NamedTemporaryFile("r") as trace:
            wants_trace = options[-1] == "--json"
            command = [str(self.program), "run", "-", *options, *[trace.name] * wants_trace]
            done = subprocess.run(command, input=script, capture_output=True, text=True, check=False)
            if done.returncode not in (0, 1):
                raise RuntimeError(done.stderr)
            if not wants_trace:
                return done.stdout
            return "\n".join(filterfalse(UNREAD.search, Path(trace.name).read_text().splitlines()[1:]))

    def cached(self, script: str, *options: str) -> str:
        if not self.cache:
            return self.run(script, *options)
        file = self.cache / hashlib.sha256(repr((script, options)).encode()).hexdigest()
        if not file.exists():
            file.write_bytes(zlib.compress(self.run(script, *options).encode(), 1))
        return zlib.decompress(file.read_bytes()).decode()

    def harm(self, scenario: Scenario) -> Harm:
        return harm_in(self.cached(scenario.script(), "--log", "--level", "1"))

    def records(self, scenario: Scenario) -> str:
        """Returns the JSON lines of a run that ends with the probes of tables and keys."""
        tail = f'{PROBES}wait "{scenario.end}s" probe_tables() probe_keys {{ {", ".join(scenario.clients)} }}'
        return self.cached(scenario.script(tail=tail), "--quiet", "--level", "1", "--json")

    def accepted(self, scenario: Scenario, time: float, keys: list[str]) -> set[tuple[str, str, str]]:
        """Returns the requests that succeed at this time, each as "read" or "write", a client and a key."""
        tail = f'{PROBES}wait "{time:.3f}s" probe_requests({{ {", ".join(scenario.clients)} }}, {{ {", ".join(map(repr, keys))} }})'
        log = self.cached(scenario.script(time, tail), "--log", "--level", "0")
        return set(re.findall(r"@(read|write) (\w+) (\S+)", log.replace("*", "")))
