"""What an operator collects from a cluster, and what `slotscope explain` says about it."""

import json
import re
import shlex
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from broken_cluster import TIMEOUT_S, Cluster
from operator_shell import Operator

Json = dict[str, Any]
MANUAL = Path(__file__).resolve().parents[3] / "docs/howto/explain.md"
COMMANDS = ("cluster nodes", "info", "config get cluster-*", "config get min-replicas-*")


def read_lists(cluster: Cluster, with_info: bool) -> list[str]:
    """What an operator would copy from a session with each node."""
    texts: list[str] = []
    for node in cluster.answering():
        prompt = f"{node.address}>"
        text = f"{prompt} cluster nodes\n{node.call('CLUSTER', 'NODES')}"
        if not texts:
            versions = re.findall(
                r"^(?:redis|valkey)_version:\S+",
                node.call("INFO", "server"),
                re.MULTILINE,
            )
            text += "\n".join(
                [
                    f"{prompt} info server",
                    *versions,
                    f"{prompt} config get cluster-node-timeout",
                    "",
                ]
            )
            text += f'1) "cluster-node-timeout"\n2) "{TIMEOUT_S * 1000:.0f}"\n'
        if with_info:
            fields = re.findall(
                r"^(?:role|master_link|master_sync)\S+",
                node.call("INFO", "replication"),
                re.MULTILINE,
            )
            text += "\n".join([f"{prompt} info replication", *fields, ""])
        texts.append(text)
    return texts


def read_all(cluster: Cluster, commands: Sequence[str] = COMMANDS) -> str:
    """The collection loop of the manual, at every node."""
    text = ""
    for node in cluster.nodes:
        for command in commands:
            text += f"{node.address}> {command}\n"
            if node.answers:
                words = [command, manual_loop()[0].split('count="')[1].split('"')[0], "0"] if command == "eval_ro" else command.split()
                text += node.call(*words).removeprefix("-") + "\n"
            elif not node.is_frozen:
                text += f"Could not connect to Redis at {node.address}: Connection refused\n"
    return text


def manual_loop() -> tuple[str, list[str]]:
    """Returns the collection loop of the manual without its addresses, and the commands that it sends."""
    loop = re.search(r"^(sh -fc '[^']*?for command in ([^']*?); do[^']*' sh) ", MANUAL.read_text(), re.MULTILINE)
    if not loop:
        raise RuntimeError(f"{MANUAL} has no collection loop")
    return loop[1], shlex.split(loop[2].replace("\\\n", ""))


def run_loop(operator: Operator) -> str:
    """Runs the loop of the manual at all nodes."""
    addresses = " ".join(node.address for node in operator.cluster.nodes)
    command = ["sh", "-c", f"{manual_loop()[0]} {addresses} >cluster-state.txt 2>/dev/null"]
    subprocess.run(command, cwd=operator.cluster.folder, env=operator.environment, stdin=subprocess.DEVNULL, timeout=200, check=False)
    return (operator.cluster.folder / "cluster-state.txt").read_text()


def read_check(operator: Operator, address: str) -> str:
    """The tool waits for ever for a frozen node; the result is then empty."""
    if any(node.is_frozen for node in operator.cluster.nodes):
        return ""
    command = [operator.cli, *operator.cluster.cli_options, "--cluster", "check", address]
    return subprocess.run(
        command, env=operator.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=60, check=False
    ).stdout


def shows_fault(text: str) -> bool:
    """By the marks that a reader would look for in one list, or in the output of the check."""
    return re.search(r"fail[?, ]|disconnected|noaddr|handshake|->-|-<-|\[ERR\]|WARNING|Could not connect", text) is not None


def slotscope(program: str, text: str, *arguments: str) -> str:
    done = subprocess.run([program, *arguments], input=text, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        raise RuntimeError(f"{arguments[0]} ended with {done.returncode}: {done.stderr}")
    return done.stdout


def diagnose(program: str, text: str) -> Json:
    diagnosis: Json = json.loads(slotscope(program, text, "explain", "-", "--json", "-"))["clusters"][0]
    return diagnosis


def summary(diagnosis: Json) -> str:
    causes = dict.fromkeys(cause["id"] for cause in diagnosis["causes"])
    return (
        "healthy" if diagnosis["healthy"] else " ".join([diagnosis["impact"], *causes])
    )
