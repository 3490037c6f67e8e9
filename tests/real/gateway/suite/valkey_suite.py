"""Runs units of Valkey's cluster tests side by side, and counts their steps. ../valkey_suite.sh describes the arguments."""
import contextlib
import os
import queue
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from supervisor import Supervisor

HERE = Path(__file__).resolve().parent
PORTS = 100  # of one job
RUNNER_PORTS = 32  # the first ones: Valkey's test runner takes one of them, and the gateway's control node the last


@dataclass
class Settings:
    tests: Path
    program: Path
    valkey: Path
    is_real: bool
    limit_s: int
    only: str
    logs: Path | None
    stop: threading.Event


@dataclass
class Result:
    steps: int
    passed: int
    failures: list[str]
    remark: str

    @property
    def counted(self) -> int:
        """The passed steps for the total. Loops can make more steps than valkey_units.txt lists; these must not hide a failure."""
        return max(min(self.passed, self.steps - len(self.failures)), 0)


def read_units() -> dict[str, int]:
    rows = [line.split() for line in (HERE / "valkey_units.txt").read_text().splitlines() if not line.startswith("#")]
    return {name: int(steps) for name, steps in rows}


def prepare(work: Path, settings: Settings) -> dict[str, str]:
    """Lays out a source tree of Valkey in `work`. Returns the environment of the tests."""
    for folder in ("tests/tmp", "src", "bin", "logs"):
        (work / folder).mkdir(parents=True)
    for folder in ("assets", "helpers", "support", "unit/cluster"):
        shutil.copytree(settings.tests / folder, work / "tests" / folder)
    shutil.copy(settings.tests / "test_helper.tcl", work / "tests")
    for tool in ("valkey-cli", "valkey-benchmark"):
        (work / "src" / tool).symlink_to(settings.valkey.with_name(tool))
    (work / "src/valkey-server").symlink_to(settings.valkey if settings.is_real else HERE / "valkey-server.sh")
    if not settings.is_real:
        (work / "bin/kill").symlink_to(HERE / "kill.sh")
    os.mkfifo(work / "events")
    os.mkfifo(work / "idle")
    path = f"{work}/bin:{os.environ['PATH']}"
    return {**os.environ, "PATH": path, "TERM": "dumb", "SUITE_WORK": str(work), "SUITE_KILL": shutil.which("kill") or "kill"}


def run_tests(unit: str, work: Path, port: int, settings: Settings) -> str:
    """Returns a remark if the unit did not come to a regular end."""
    environment = prepare(work, settings)
    command = ["tclsh", "tests/test_helper.tcl", "--single", f"unit/cluster/{unit}", "--clients", "1", "--durable", "--dont-clean"]
    command += ["--baseport", str(port + RUNNER_PORTS), "--portcount", str(PORTS - RUNNER_PORTS)]
    command += [] if settings.is_real else ["--tags", "-ipv6"]  # these steps count as not reached; their failure would end the unit
    command += ["--only", "/" + settings.only] if settings.only else []
    reads_nodes_conf = "cluster-config-file" in (work / f"tests/unit/cluster/{unit}.tcl").read_text()
    supervisor = Supervisor(settings.program, work, port + RUNNER_PORTS - 1, reads_nodes_conf)
    deadline = time.monotonic() + settings.limit_s
    with open(work / "output", "wb") as output:
        runner = subprocess.Popen(command, cwd=work, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                  start_new_session=True)
    try:
        while runner.poll() is None and time.monotonic() < deadline and not settings.stop.is_set():
            supervisor.step()
        return "slotscope serve has crashed" if supervisor.crashes else "time limit" if runner.poll() is None else ""
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(runner.pid, signal.SIGKILL)
        runner.wait()
        supervisor.close()


def count(output: str, steps: int, remark: str) -> Result:
    """A set-up step does not count. If it fails, the steps that depend on it are not reached."""
    passed = [name for name in re.findall(r"\[ok\]: (.*)", output) if not name.startswith("Setup start_cluster")]
    errors = re.findall(r"(?<!\*\*\* )\[(?:err|exception)\]: (.*)\n(.*)", output)
    is_step = [" in tests/unit/cluster/" in name and not name.startswith("Setup start_cluster") for name, _ in errors]
    texts = [f"{name.partition(' in tests/')[0]}: {reason}"[:240] for name, reason in errors]
    others = [text for text, counts in zip(texts, is_step, strict=True) if not counts]
    failures = [text for text, counts in zip(texts, is_step, strict=True) if counts]
    if not remark and not errors and "Test Summary" not in output:
        remark = "Valkey's test runner has failed; LOGS keeps its output"
    return Result(steps, len(passed), failures, "; ".join(filter(None, [remark, *others[:1]])))


def keep_logs(work: Path, to: Path) -> None:
    shutil.rmtree(to, ignore_errors=True)
    to.mkdir(parents=True)
    for name in ("output", "serve.log"):
        if (work / name).exists():
            shutil.copy(work / name, to)
    for log in work.glob("tests/tmp/server*/stdout*"):
        shutil.copy(log, to / f"{log.parent.name}.{log.name}")


def run_unit(unit: str, steps: int, ports: "queue.Queue[int]", settings: Settings) -> Result:
    if settings.stop.is_set():
        return Result(steps, 0, [], "interrupted")
    port, began = ports.get(), time.monotonic()
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        try:
            remark = run_tests(unit, work, port, settings)
        finally:
            ports.put(port)
        result = count((work / "output").read_text(errors="replace"), steps, remark)
        if settings.logs:
            keep_logs(work, settings.logs / unit)
    failed = len(result.failures)
    line = f"{unit:32} {result.passed:3} passed {failed:3} failed {max(steps - result.passed - failed, 0):3} not reached"
    print(f"{line} {time.monotonic() - began:4.0f} s  {result.remark}".rstrip(), *result.failures, sep="\n    ", flush=True)
    return result


def main(arguments: list[str]) -> int:
    units = read_units()
    if len(arguments) < 2 or not Path(arguments[0], "unit/cluster").is_dir():
        print(*(line[2:] for line in (HERE.parent / "valkey_suite.sh").read_text().splitlines()[1:-1]), sep="\n")
        return 2
    build, logs = Path(arguments[1]).resolve(), os.environ.get("LOGS")
    settings = Settings(tests=Path(arguments[0]).resolve(), program=build / "slotscope",
                        valkey=Path(os.environ.get("VALKEY", build / "servers/valkey/bin/valkey-server")).absolute(),
                        is_real=bool(os.environ.get("REAL")), limit_s=int(os.environ.get("LIMIT", "400")),
                        only=os.environ.get("ONLY", ""), logs=Path(logs).resolve() if logs else None, stop=threading.Event())
    if not settings.valkey.with_name("valkey-cli").exists():
        sys.exit(f"there is no valkey-cli beside {settings.valkey}; set VALKEY to the path of valkey-server 9.1")
    chosen = arguments[2:] or list(units)
    if unknown := [unit for unit in chosen if unit not in units]:
        sys.exit(f"there is no unit {unknown[0]}; {HERE / 'valkey_units.txt'} lists them")
    jobs, first = int(os.environ.get("JOBS", "8")), int(os.environ.get("PORT", "24000"))
    ports: queue.Queue[int] = queue.Queue()
    for job in range(min(jobs, len(chosen))):
        ports.put(first + job * PORTS)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: settings.stop.set())
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(jobs) as pool:
        if not settings.is_real:  # a build meanwhile does not disturb the run
            settings.program = Path(shutil.copy(settings.program, folder))
        results = list(pool.map(lambda unit: run_unit(unit, units[unit], ports, settings), chosen))
    passed, steps = sum(result.counted for result in results), sum(result.steps for result in results)
    whole = sum(result.counted == result.steps for result in results)
    print(f"{passed} of {steps} steps passed; {whole} of {len(results)} units passed completely")
    return 0 if whole == len(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
