#!/usr/bin/env python3
"""`make same-outputs`: compares what two versions print and draw for each scenario, byte for byte.

The outputs of both are kept in NEW/same-outputs. Those of the older version are reused while its programs, the scenario
and this script are unchanged. The exit status is 1 if an output differs.
"""

import argparse
import hashlib
import json
import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

PROGRAMS = ("slotscope", "slotscope-view")
FOLDERS = ("lessons", "labs", "incidents", "examples", "drills")  # experiments run thousands of nodes or of clusters
FRAMES = 10
COMMANDS = {
    "run": "run --log --measures measures.json",
    "explain": "explain --json diagnosis.json",
    "sweep": "sweep --seeds 1..3 --jobs 1 --timeout 3600 -o sweep",
    "beats": "render --beat all --size 1280x720 -o beat.png",
    "frames": "render --at {times} --size 1280x720 -o frame.png",
    "plot": "plot --size 1280x720 -o plot.png",
}


def digest(*files: Path) -> str:
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()[:8]


def files_of(folder: Path) -> dict[Path, bytes]:
    return {file.relative_to(folder): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


class Version:
    """A copy of the programs. Both copies find the same lessons, and a build cannot replace them during the run."""

    def __init__(self, build: Path, folder: Path, scenarios: Path) -> None:
        self.folder = folder
        (folder / "bin").mkdir(parents=True, exist_ok=True)
        for program in PROGRAMS:
            shutil.copy(build / program, folder / "bin")
        shutil.copytree(scenarios, folder / "share/slotscope/scenarios", dirs_exist_ok=True)

    def output(self, scenario: Path, kind: str, times: str = "") -> Path:
        """Returns a folder with the files, the text and the exit status of the command."""
        folder = self.folder / f"{scenario.stem}-{digest(scenario)}" / kind
        command = [*COMMANDS[kind].format(times=times).split(), str(scenario.resolve())]
        if (folder / "status").exists() and (folder / "command").read_text() == " ".join(command):
            return folder
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        (folder / "command").write_text(" ".join(command))
        program = self.folder.resolve() / "bin/slotscope"
        done = subprocess.run([program, *command], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True)
        (folder / "stdout").write_bytes(done.stdout)
        (folder / "stderr").write_bytes(done.stderr)
        if done.returncode not in (0, 1, 2):
            sys.exit(f"slotscope: {program} {' '.join(command)} ended with status {done.returncode}; see {folder}")
        (folder / "status").write_text(f"{done.returncode}\n")
        return folder


def compare(old: Version, new: Version, scenario: Path, kinds: list[str]) -> list[str]:
    """Returns "equal", "different" or "refused" for each kind of output."""
    measures = old.output(scenario, "run") / "measures.json"
    seconds = json.loads(measures.read_text())["length_s"] if measures.exists() else 0
    times = ",".join([*(f"{seconds * frame / FRAMES:.6f}" for frame in range(1, FRAMES)), "end"])
    results = []
    for kind in kinds:
        folders = [version.output(scenario, kind, times) for version in (old, new)]
        before, after = map(files_of, folders)
        changed = sorted(str(name) for name in before.keys() | after.keys() if before.get(name) != after.get(name))
        if changed:
            print(f"different: {scenario}, {kind}: {' '.join(changed)}\n  diff -r {folders[0]} {folders[1]}", flush=True)
            results.append("different")
        elif int(after[Path("status")]) == 2:
            print(f"refused by both: {scenario}, {kind}: {after[Path('stderr')].decode().strip()}", flush=True)
            results.append("refused")
        else:
            results.append("equal")
    return results


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", type=Path, help="the folder of the older programs")
    parser.add_argument("new", type=Path, help="the build folder")
    parser.add_argument("files", type=Path, nargs="*", help="scenarios, instead of the shipped ones")
    parser.add_argument("--only", default=",".join(COMMANDS), help="kinds of output (default: %(default)s)")
    options = parser.parse_args()
    kinds = options.only.split(",")
    if not set(kinds) <= COMMANDS.keys():
        parser.exit(2, f"slotscope: ONLY={options.only} is unknown; allowed: {','.join(COMMANDS)}\n")
    old_programs = [options.old / program for program in PROGRAMS]
    for file in old_programs + options.files:
        if not file.is_file():
            parser.exit(2, f"slotscope: there is no file {file}; check BASE and FILES\n")

    # Both versions understand the scenarios of the older one, if its sources are there.
    shipped = next(root / "scenarios" for root in (*options.old.parents, Path()) if (root / "scenarios/lessons").is_dir())
    scenarios = options.files or [file for folder in FOLDERS for file in sorted((shipped / folder).glob("*.lua"))]
    work = options.new / "same-outputs"
    shutil.rmtree(work / "new", ignore_errors=True)
    old = Version(options.old, work / f"old-{digest(Path(__file__), *old_programs)}", shipped)
    new = Version(options.new, work / "new", shipped)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = [each for row in pool.map(lambda file: compare(old, new, file, kinds), scenarios) for each in row]
    equal, different, refused = map(results.count, ("equal", "different", "refused"))
    print(f"{equal} outputs are equal, {different} differ, and both versions refuse {refused}")
    return 1 if different or not equal else 0


if __name__ == "__main__":
    sys.exit(main())
