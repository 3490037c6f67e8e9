"""A case is a file of lines to type, with eight empty nodes on the ports 7000 to 7007. Nothing listens on 7009.

    # text          a comment
    [valkey] LINE   only for the profiles whose name begins so
    <7000>          the ID of that node
    @settle         waits until the nodes agree, and replicas are in sync
    @start 7002     starts a server that has ended

For Valkey, `redis-cli` is typed as `valkey-cli`.
"""

import re
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

PORTS = range(7000, 7008)
CLOSED_PORT = 7009
# The redis.conf of the tutorials, with DEBUG allowed and without the delay before a full synchronization.
DIRECTIVES = ["cluster-enabled yes", "cluster-node-timeout 5000", "appendonly yes"]
DIRECTIVES += ["enable-debug-command yes", "repl-diskless-sync-delay 0"]
SHELL_PROMPT = "$ "
# The simulated help has the older wording (docs/reference/fidelity.md).
NEWER_HELP = {"timeout <ms>": "timeout <arg>", " or [::1]:7000": "", "arg ... arg": "arg .. arg"}
# Lists that follow a node's hash table of random IDs. Each pattern matches one entry.
UNORDERED = [
    r"<\d+> \S+@\d+\S* .*\n",  # CLUSTER NODES
    r" *[MS]: <\d+> .*\n(?: {3,}(?:slots:|replicates |\d+ additional ).*\n)+",
    r"\S+ \(<\d+>\.\.\.\) -> .*\n",  # --cluster info
    r"127\.0\.0\.1:\d+: .*\n\n?",  # --cluster call
    r"Could not connect to .*\n",
]


@dataclass
class Exchange:
    line: str
    output: str
    prompt: str  # the next one
    status: int | None  # at the shell's prompt


def read_case(path: Path, profile: str) -> list[str]:
    lines = []
    for line in path.read_text().splitlines():
        only = re.match(r"\[(\S+)\] ", line)
        if line and not line.startswith("#") and (not only or profile.startswith(only[1])):
            lines.append(line[only.end() if only else 0 :].replace("redis-cli", profile.split("-")[0] + "-cli"))
    return lines


def name_ids(text: str, ids: dict[int, str]) -> str:
    for port, node_id in ids.items():
        text = text.replace(node_id, f"<{port}>").replace(f"({node_id[:8]}...)", f"(<{port}>...)")
    return text


def sort_entries(text: str, entry: str) -> str:
    return re.sub(f"(?m)^(?:{entry})+", lambda found: "".join(sorted(re.findall(entry, found[0]))), text)


def abridge(text: str) -> str:
    """Shortens progress bars, and lines that differ only by consecutive slots. No information is lost."""

    def key(numbered: tuple[int, str]) -> object:
        found = re.fullmatch(r"([ #]*Moving slot )(\d+)(.*)", numbered[1])
        return (found[1], int(found[2]) - numbered[0], found[3]) if found else numbered[0]

    runs = [list(run) for _, run in groupby(enumerate(text.split("\n")), key)]
    text = "\n".join(run[0][1] + (f"[and the next {len(run) - 1}]" if run[1:] else "") for run in runs)
    return re.sub("#{10,}", lambda found: f"[{len(found[0])} times #]", text)


def normalize(output: str) -> str:
    """Removes what also differs between two runs on real servers, and ends the last line, which valkey-cli's reshard does not."""
    output = re.sub(r"#\Z", "#\n", output)
    output = re.sub(r"(?m)^(<\d+> \S+ \S+ \S+) \d+ \d+ ", r"\1 PING PONG ", output)
    output = re.sub(r"(Waiting for the cluster to join\n)\.+", r"\1", output)
    output = re.sub(r"(via atomic slot migration)\.+", r"\1", output)  # one dot for each poll
    output = re.sub(r"(?<=migration task )[0-9a-f]{40}", "ID", output)
    for newer, older in NEWER_HELP.items():
        output = output.replace(newer, older)
    if re.search("anti-affinity|Nodes configuration updated", output):  # create pairs the nodes of one host at random
        output = re.sub(r"replicates <\d+>", "replicates <any>", output)
    for entry in UNORDERED:
        output = sort_entries(output, entry)
    return output


def transcript(exchanges: list[Exchange]) -> str:
    text = SHELL_PROMPT
    for each in exchanges:
        text += f"{each.line}\n{abridge(normalize(each.output))}" + (f"[status {each.status}]\n" if each.status else "") + each.prompt
    return text + "\n"
