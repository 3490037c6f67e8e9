#!/usr/bin/env python3
"""Measures the CPU time and peak memory of `slotscope` on whole workloads, and prints a Markdown table.

With --base, the program of an older commit runs each workload in turn with the current one, and the table has ratios.
A second table compares jobs with the same jobs at ten times the size; `--only growth` selects all of these.
A third compares `run` and `run --story` with `run --quiet`; `--only narration` selects it.
Exit status: 1 if the current program fails a workload or exceeds a limit, 2 for invalid arguments.
"""

import argparse
import hashlib
import os
import resource
import signal
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass, replace
from pathlib import Path

SCENARIOS = Path(__file__).resolve().parent / "workloads"
RDB_KEYS = 250_000
IDLE_SECONDS = 2
IDLE_SHARE = 0.04  # of a core; a window without a display polls for input


@dataclass(frozen=True)
class Workload:
    name: str
    description: str
    command: str  # a word that ends in .lua is a file of SCENARIOS; other files are in the working folder
    status: int = 0
    is_long: bool = False
    needs: str = ""  # the workload that writes its input


TRACE = "zone-loss.trace"
LARGE_TRACE = "two-thousand.trace"
ZONE_CUT = "../../scenarios/plain/zone-cut-300.lua"
WORKLOADS = [
    Workload("empty", "An empty scenario", "run empty.lua"),
    Workload("capacity", "Lesson 19's rebalances and saturated clients", "run capacity.lua --story"),
    Workload("reshard", "4,096 slots move; 200,000 keys in all", "run reshard.lua --story"),
    Workload("drill", "A drill of 10 nodes, 2 seeds", "drill zones.lua --seeds 1..2 --jobs 1", status=1),
    Workload("drill-60", "The default drill of 60 nodes", "drill zones.lua --set primaries=30 --jobs 1", status=1),
    Workload("during", "A drill of a rebalance of 20 MB, 4 seeds", "drill drain.lua --during --seeds 1..4 --jobs 1", status=1),
    Workload(
        "during-8gb",
        "The same with 8 GB",
        "drill drain.lua --during --seeds 1..4 --jobs 1 --set keys=8000000 --set memory=8GB",
        status=1,
    ),
    Workload("explain", "The diagnosis of a power failure, with changes", "explain usual.lua"),
    Workload("lists", "The diagnosis of the lists of all 600 nodes", "explain ../lists-600.txt"),
    Workload("odds", "The odds of a slow failover, 20 branches", "odds usual.lua --when failover>7s --runs 20 --jobs 1", is_long=True),
    Workload("odds-lost", "The same for a lost write", "odds usual.lua --when lost>0 --runs 20 --jobs 1", is_long=True),
    Workload("shrink", "Shrinking the same run", "shrink usual.lua --when failover>5s --jobs 1", is_long=True),
    Workload("sweep", "A failover of 10 nodes, 100 seeds", "sweep failover.lua --seeds 1..100 --jobs 1"),
    Workload("requests", "90 minutes of 100 requests per second", "run requests.lua --story"),
    Workload("outage", "A client queues 50 requests per second for 30 minutes", "run outage.lua"),
    Workload("rdb", f"Importing {RDB_KEYS:,} keys", f"run import.lua --rdb ../dump.rdb --set keys={RDB_KEYS}"),
    Workload("zone-loss", "300 nodes lose a zone for 30 s; with a trace", f"run zone-loss.lua --trace {TRACE}"),
    Workload("open", "The first picture of that trace", f"render {TRACE} --at 1 -o first.png", needs="zone-loss"),
    Workload("zone-cut", "A third of 300 nodes is cut off for 35 s", f"run {ZONE_CUT}"),
    Workload("zone-story", "The story of that scenario", f"run {ZONE_CUT} --story"),
    Workload("slides", "The slides of that scenario", f"render {ZONE_CUT} -o slides.pdf"),
    Workload("pdf-30", "The PDF of a lesson of 30 beats", "render beats.lua --set beats=30 -o beats.pdf"),
    Workload("pdf-300", "The same with 300 beats", "render beats.lua --set beats=300 -o beats.pdf"),
    Workload("idle-96", "96 idle nodes, 300 s", "run idle.lua --set nodes=96 --set timeout=5s --set time=300s"),
    Workload("create", "300 nodes are joined until they agree", "run create.lua"),
    Workload("mass-failure", "63 of 128 primaries crash", "run mass-failure.lua"),
    Workload("idle-1000", "1,000 idle nodes, 60 s", "run idle.lua", is_long=True),
    Workload("partition", "1,000 nodes split 40/60 for 30 s, and heal", "run partition.lua", is_long=True),
    Workload("split", "1,000 nodes split 40/60 for 20 s", "run split.lua", is_long=True),
    Workload("watch", "The same in a window, played to its end", "view split.lua --size 1920x1080", is_long=True),
    Workload("two-thousand", "2,000 nodes; 330 primaries crash", "run two-thousand.lua", is_long=True),
    Workload(
        "store-2000",
        "The same with a trace",
        f"run two-thousand.lua --trace {LARGE_TRACE}",
        is_long=True,
    ),
    Workload(
        "open-2000",
        "The first picture of that trace",
        f"render {LARGE_TRACE} --at 1 -o first.png",
        is_long=True,
        needs="store-2000",
    ),
    Workload(
        "drill-200",
        "The default drill of 200 nodes",
        "drill zones.lua --set primaries=100 --jobs 1",
        status=1,
        is_long=True,
    ),
    Workload("day", "A day of 100 requests per second", "run requests.lua --story --set time=1d", is_long=True),
]


@dataclass(frozen=True)
class Growth:
    name: str
    description: str  # in this and in the command, {} stands for the size
    command: str
    size: int
    limits_memory: bool = False  # otherwise the limit applies to the CPU time


CPU_GROWTH_MAX = 20  # for ten times the size; a quadratic cost would give 100
MEMORY_GROWTH_MAX = 1.5
GROWTHS = [
    Growth("split-brain", "A split brain of {} s", "run split-brain.lua --set time={}s", 60),
    Growth("rivals", "{} s, and both sides write", "run split-brain.lua --set rival=true --set time={}s", 60),
    *(
        Growth(kind, "{:,} members", f"run members.lua --set type={kind} --set members={{}}", 20_000)
        for kind in ("string", "hash", "set", "intset", "list", "zset", "geo", "stream")
    ),
    Growth("list-bytes", "The lists of {} of 600 nodes", "explain ../lists-{}.txt", 60),
    Growth("story", "{} h of 20 clients", "run clients.lua --story --set time={}h", 1, limits_memory=True),
    Growth("free-play", "{} h of idle free play", "render free-play --at {}h -o free.png", 1, limits_memory=True),
]


NARRATION_MAX = 1.25  # times the CPU time of --quiet
NARRATIONS = [
    Workload("6", "A power failure", "run usual.lua"),
    Workload("100", "A partition", "run partition.lua --set nodes=100"),
    Workload("300", "A partition", "run partition.lua --set nodes=300"),
    Workload("1,000", "A partition", "run partition.lua", is_long=True),
]


@dataclass(frozen=True)
class Usage:
    seconds: float
    mebibytes: float
    is_complete: bool  # otherwise the limit has ended the run, and the figures are lower bounds


class WorkloadError(Exception):
    pass


def write_rdb(path: Path) -> None:
    """Strings of 100 bytes. The checksum 0 means that the file has none."""
    with path.open("wb") as out:
        out.write(b"REDIS0010\xfe\x00")
        for i in range(RDB_KEYS):
            key, value = b"user:%d" % i, (b"value:%d;" % i * 13)[:100]
            out.write(b"\x00" + bytes([len(key)]) + key + b"\x40\x64" + value)
        out.write(b"\xff" + bytes(8))


def write_lists(path: Path, count: int, nodes: int = 600) -> None:
    """The output of CLUSTER NODES from `count` nodes of a healthy cluster, each in another order."""
    half = nodes // 2
    ids = [hashlib.sha256(b"%d" % i).hexdigest()[:40] for i in range(nodes)]
    with path.open("w") as out:
        for viewer in range(count):
            for i in ((viewer + 7 * step) % nodes for step in range(nodes)):
                role = "master -" if i < half else f"slave {ids[i - half]}"
                slots = f" {i * 16384 // half}-{(i + 1) * 16384 // half - 1}" if i < half else ""
                address = f"10.0.{i // 250}.{i % 250 + 1}:6379@16379"
                out.write(f"{ids[i]} {address} {'myself,' * (i == viewer)}{role} 0 0 {i % half + 1} connected{slots}\n")


def close_when_idle(timer: int) -> None:
    """Ends the window that the process `timer` has started, once playback has paused at the end of the run."""
    last_ticks = -sys.maxsize
    while True:
        time.sleep(IDLE_SECONDS)
        windows = Path(f"/proc/{timer}/task/{timer}/children").read_text().split()
        if not windows:
            return
        user, system = Path(f"/proc/{windows[0]}/stat").read_text().rsplit(")", 1)[1].split()[11:13]
        ticks = int(user) + int(system)
        if ticks - last_ticks < IDLE_SHARE * IDLE_SECONDS * os.sysconf("SC_CLK_TCK"):
            os.kill(int(windows[0]), signal.SIGTERM)
            return
        last_ticks = ticks


def measure(program: Path, workload: Workload, folder: Path, limit: int) -> Usage:
    """GNU time measures the memory, because a child of Python starts with Python's peak."""
    words = [str(SCENARIOS / word) if word.endswith(".lua") else word for word in workload.command.split()]
    with (folder / "output").open("wb") as output:
        child = subprocess.Popen(
            ["time", "--format=%M", "--output=memory", str(program), *words],
            cwd=folder,
            env={**os.environ, "SDL_VIDEODRIVER": "dummy", "XDG_STATE_HOME": str(folder)},
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (limit, limit)),
        )
        if words[0] == "view":
            close_when_idle(child.pid)
        _, wait_status, used = os.wait4(child.pid, 0)
    child.returncode = os.waitstatus_to_exitcode(wait_status)
    seconds = used.ru_utime + used.ru_stime
    is_cut_off = child.returncode == 128 + signal.SIGKILL and seconds > 0.9 * limit
    if child.returncode != workload.status and not is_cut_off:
        tail = "\n".join((folder / "output").read_text(errors="replace").splitlines()[-5:])
        raise WorkloadError(f"{workload.name}: {program} exited with status {child.returncode}\n{tail}")
    return Usage(seconds, int((folder / "memory").read_text().split()[-1]) / 1024, not is_cut_off)


def measure_in_turn(programs: dict[Path, Path], workload: Workload, rounds: int, limit: int) -> list[Usage]:
    """For each working folder and its program, the round with the least CPU time."""
    usages: dict[Path, list[Usage]] = {folder: [] for folder in programs}
    for _ in range(rounds):
        for folder, program in programs.items():
            usages[folder].append(measure(program, workload, folder, limit))
    return [min(each, key=lambda usage: usage.seconds) for each in usages.values()]


def figure(value: float, unit: str, is_exact: bool = True) -> str:
    decimals = 3 if value < 0.1 else 2 if value < 1 else 1 if value < 20 else 0
    return f"{'' if is_exact else 'over '}{value:,.{decimals}f}{unit}"


def ratio(old: float, new: float) -> str:
    return f"{old / new:,.2f}"


def cells(values: list[float], exact: list[bool], unit: str) -> list[str]:
    """The figure of each program; of two, also their ratio."""
    row = [figure(value, unit, is_exact) for value, is_exact in zip(values, exact, strict=True)]
    if len(values) == 2:
        row.append(("" if exact[0] else "over ") + ratio(*values) if exact[1] and values[1] > 0 else "")
    return row


def print_row(row: list[str]) -> None:
    print(f"| {' | '.join(row)} |", flush=True)


def print_heading(base: str | None) -> None:
    figures = ["CPU time", "Peak memory"]
    if base:
        figures = [cell for name in figures for cell in (f"{name}, {base}", name, "Ratio")]
    print_row(["Workload", "Description", *figures])
    print("|---|---|" + "--:|" * len(figures))


def run_all(programs: dict[Path, Path], workloads: list[Workload], rounds: int, limit: int) -> bool:
    has_passed = True
    for workload in workloads:
        try:
            usages = measure_in_turn(programs, workload, 1 if workload.is_long else rounds, limit)
        except WorkloadError as error:
            print(f"slotscope: {error}", file=sys.stderr)
            has_passed = False
            continue
        exact = [usage.is_complete for usage in usages]
        seconds = cells([usage.seconds for usage in usages], exact, " s")
        memory = cells([usage.mebibytes for usage in usages], exact, " MiB")
        print_row([f"`{workload.name}`", workload.description, *seconds, *memory])
        has_passed = has_passed and exact[-1]
    if all((folder / TRACE).exists() for folder in programs):
        sizes = [(folder / TRACE).stat().st_size / 1e6 for folder in programs]
        old = f" ({figure(sizes[0], ' MB')} before, a ratio of {ratio(*sizes)})" if sizes[1:] else ""
        print(f"\nThe trace of `zone-loss` has {figure(sizes[-1], ' MB')}{old}.")
    return has_passed


def measure_growth(program: Path, growth: Growth, folder: Path, limit: int) -> bool:
    small, large = (
        measure(program, Workload(growth.name, "", growth.command.format(size)), folder, limit)
        for size in (growth.size, 10 * growth.size)
    )
    unit, most = (" MiB", MEMORY_GROWTH_MAX) if growth.limits_memory else (" s", CPU_GROWTH_MAX)
    first, second = (usage.mebibytes if growth.limits_memory else usage.seconds for usage in (small, large))
    has_passed = large.is_complete and second <= most * first
    figures = [figure(first, unit, small.is_complete), figure(second, unit, large.is_complete), ratio(second, first)]
    verdict = f"{most}" if has_passed else f"{most}, FAILED"
    print_row([f"`{growth.name}`", growth.description.format(growth.size), *figures, verdict])
    return has_passed


def run_growths(program: Path, growths: list[Growth], folder: Path, limit: int) -> bool:
    print("\n| Workload | Size | Cost | At ten times the size | Ratio | Limit |\n|---|---|--:|--:|--:|--:|")
    has_passed = True
    for growth in growths:
        try:
            has_passed &= measure_growth(program, growth, folder, limit)
        except WorkloadError as error:
            print(f"slotscope: {error}", file=sys.stderr)
            has_passed = False
    return has_passed


def run_narrations(program: Path, workloads: list[Workload], folder: Path, rounds: int, limit: int) -> None:
    print(f"\n| Nodes | Description | `--quiet` | `run`, target {NARRATION_MAX} | `--story` |\n|--:|---|--:|--:|--:|")
    for workload in workloads:
        variants = [replace(workload, command=f"{workload.command} {option}") for option in ("--quiet", "", "--story")]
        times = [[measure(program, each, folder, limit).seconds for each in variants] for _ in range(1 if workload.is_long else rounds)]
        quiet, plain, story = (min(column) for column in zip(*times, strict=True))
        print_row([workload.name, workload.description, figure(quiet, " s"), ratio(plain, quiet), ratio(story, quiet)])


def select(only: str, has_long: bool, parser: argparse.ArgumentParser) -> tuple[list[Workload], list[Growth]]:
    names = set(only.replace(",", " ").split())
    known = [*(each.name for each in WORKLOADS), "narration", "growth", *(each.name for each in GROWTHS)]
    for name in sorted(names - set(known)):
        parser.error(f"there is no workload {name}; choose from {', '.join(known)}")
    names |= {workload.needs for workload in WORKLOADS if workload.name in names}
    workloads = [each for each in WORKLOADS if (each.name in names if names else has_long or not each.is_long)]
    return workloads, [each for each in GROWTHS if not names or names & {"growth", each.name}]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="slotscope, with slotscope-view beside it")
    parser.add_argument("--base", nargs=2, metavar=("NAME", "PROGRAM"), help="the program to compare with")
    parser.add_argument("--only", default="", help="names of workloads, separated by commas")
    parser.add_argument("--long", action="store_true", help="include the workloads that take minutes")
    parser.add_argument("--rounds", type=int, default=3, help="runs of each short workload; the fastest counts")
    parser.add_argument("--limit", type=int, default=300, help="CPU seconds after which a run is ended")
    options = parser.parse_args()
    if options.rounds < 1 or options.limit < 1:
        parser.error("--rounds and --limit must be at least 1")
    inherited = resource.getrlimit(resource.RLIMIT_CPU)[1]
    limit = options.limit if inherited == resource.RLIM_INFINITY else min(options.limit, inherited)
    workloads, growths = select(options.only, options.long, parser)
    paths = [Path(options.base[1]), options.program] if options.base else [options.program]
    with tempfile.TemporaryDirectory() as work:
        programs = {Path(work, str(i)): path.resolve() for i, path in enumerate(paths)}
        for folder in programs:
            folder.mkdir()
        if any(workload.name == "rdb" for workload in workloads):
            write_rdb(Path(work, "dump.rdb"))
        if any(each.name == "lists" for each in workloads) or any(each.name == "list-bytes" for each in growths):
            for count in (60, 600):
                write_lists(Path(work, f"lists-{count}.txt"), count)
        if workloads:
            print_heading(options.base and options.base[0])
        has_passed = run_all(programs, workloads, options.rounds, limit)
        folder = next(reversed(programs))
        if growths:
            has_passed &= run_growths(programs[folder], growths, folder, limit)
        if not options.only or "narration" in options.only:
            narrations = [each for each in NARRATIONS if options.long or not each.is_long]
            run_narrations(programs[folder], narrations, folder, options.rounds, limit)
        return 0 if has_passed else 1


if __name__ == "__main__":
    sys.exit(main())
