"""Runs units of the cluster tests of Redis 8.6 or Valkey side by side. ../unit_suite.sh describes the arguments."""
import contextlib
import os
import queue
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

from steps import Result, count
from supervisor import Supervisor

HERE = Path(__file__).resolve().parent
PORTS = 100  # of one job
RUNNER_PORTS = 32  # the first ones: the test runner takes one of them, and the gateway's control node the last
PROFILES = {"redis": "redis-8.6", "valkey": "valkey-9.1"}  # by product


@dataclass
class Settings:
    product: str
    tests: Path
    program: Path
    server: Path
    is_real: bool
    limit_s: int
    only: str
    logs: Path | None
    stop: threading.Event


def read_units(product: str) -> dict[str, int]:
    rows = [line.split() for line in (HERE / f"{product}_units.txt").read_text().splitlines() if not line.startswith("#")]
    return {name: int(steps) for name, steps in rows}


def prepare(work: Path, settings: Settings) -> dict[str, str]:
    """Lays out a source tree of the server in `work`. Returns the environment of the tests."""
    for folder in ("tests/tmp", "src", "bin", "logs"):
        (work / folder).mkdir(parents=True)
    for folder in ("assets", "helpers", "support", "unit/cluster"):
        shutil.copytree(settings.tests / folder, work / "tests" / folder)
    shutil.copy(settings.tests / "test_helper.tcl", work / "tests")
    for tool in (f"{settings.product}-cli", f"{settings.product}-benchmark"):
        (work / "src" / tool).symlink_to(settings.server.with_name(tool))
    (work / f"src/{settings.product}-server").symlink_to(settings.server if settings.is_real else HERE / "server.sh")
    if not settings.is_real:
        (work / "bin/kill").symlink_to(HERE / "kill.sh")
        (work / "bin/ps").symlink_to(HERE / "ps.sh")
    for pipe in ("events", "idle", "synced"):
        os.mkfifo(work / pipe)
    path = f"{work}/bin:{os.environ['PATH']}"
    tools = {f"SUITE_{tool.upper()}": shutil.which(tool) or f"/bin/{tool}" for tool in ("kill", "ps")}
    return {**os.environ, "PATH": path, "TERM": "dumb", "SUITE_WORK": str(work), **tools}


def run_tests(unit: str, work: Path, port: int, settings: Settings) -> str:
    """Returns a remark if the unit did not come to a regular end."""
    environment = prepare(work, settings)
    command = ["tclsh", "tests/test_helper.tcl", "--single", f"unit/cluster/{unit}", "--clients", "1", "--durable", "--dont-clean"]
    command += ["--baseport", str(port + RUNNER_PORTS), "--portcount", str(PORTS - RUNNER_PORTS)]
    command += [] if settings.is_real else ["--tags", "-ipv6"]  # these steps count as not reached; their failure would end the unit
    command += ["--tags", "-modules"] if settings.product == "redis" else []
    command += ["--skipfile", str(HERE / f"{settings.product}_skipped.txt")]
    command += ["--config", "pidfile", "server.pid"] if settings.is_real else []  # instead of one in /var/run
    command += ["--only", "/" + settings.only] if settings.only else []
    reads_nodes_conf = "cluster-config-file" in (work / f"tests/unit/cluster/{unit}.tcl").read_text()
    supervisor = Supervisor(settings.program, PROFILES[settings.product], work, port + RUNNER_PORTS - 1, reads_nodes_conf)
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
    if len(arguments) < 2 or not Path(arguments[0], "unit/cluster").is_dir():
        print(*(line[2:] for line in (HERE.parent / "unit_suite.sh").read_text().splitlines()[1:-1]), sep="\n")
        return 2
    product = "valkey" if Path(arguments[0], "support/valkey.tcl").exists() else "redis"
    units = read_units(product)
    build, logs = Path(arguments[1]).resolve(), os.environ.get("LOGS")
    settings = Settings(product=product, tests=Path(arguments[0]).resolve(), program=build / "slotscope",
                        server=Path(os.environ.get(product.upper(), build / f"servers/{product}/bin/{product}-server")).absolute(),
                        is_real=bool(os.environ.get("REAL")), limit_s=int(os.environ.get("LIMIT", "900")),
                        only=os.environ.get("ONLY", ""), logs=Path(logs).resolve() if logs else None, stop=threading.Event())
    if not settings.server.with_name(f"{product}-cli").exists():
        sys.exit(f"there is no {product}-cli beside {settings.server}; set {product.upper()} to the server of {PROFILES[product]}")
    chosen = arguments[2:] or list(units)
    if unknown := [unit for unit in chosen if unit not in units]:
        sys.exit(f"there is no unit {unknown[0]}; {HERE}/{product}_units.txt lists them")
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
