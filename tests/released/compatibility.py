#!/usr/bin/env python3
"""Checks that what earlier releases offered still works. Run it from the project's root.

    tests/released/compatibility.py BUILD            runs uses.txt, and looks for every name of interface.txt
    tests/released/compatibility.py BUILD --record   also adds the current names to interface.txt, for a release

The files in "stored" were written by earlier releases; never regenerate them.
"""

import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import textwrap
from collections.abc import Iterator
from pathlib import Path

HERE = Path(__file__).resolve().parent
INTERFACE = HERE / "interface.txt"
HEADER = "# Released names, by group. compatibility.py --record adds to them. Never remove one.\n"

Name = tuple[str, str]  # a group, and a name in it


def lines_of(file: Path) -> list[str]:
    return [line for line in file.read_text().splitlines() if line and not line.startswith("#")]


def options(program: Path) -> Iterator[Name]:
    """The help and the parser use the same table."""
    usage = subprocess.check_output([program, "--help"], text=True)
    for command in set(re.findall(r"^  slotscope ([a-z]+) ", usage, re.MULTILINE)) - {"help"}:
        yield "commands", command
        text = subprocess.check_output([program, "help", command], text=True)
        yield from ((f"options of {command}", name) for name in re.findall(r"^  (--?\w[\w-]*)", text, re.MULTILINE))


def lua_names() -> Iterator[Name]:
    """test_script_api checks that these definitions match the implementation."""
    owner = ""
    for line in lines_of(Path("lua/api/slotscope.d.lua")):
        if match := re.match(r"---@class (\w+)", line):
            owner = match[1]
        elif match := re.match(r"---@field (\w+)", line):
            yield f"Lua {owner}", match[1]
        elif match := re.match(r"function ([\w.:]+)", line):
            yield "Lua functions", match[1]


def record_fields() -> Iterator[Name]:
    """The JSON of a trace is generated from this table. No single run has all its records."""
    table = Path("sim/trace/trace_events.def").read_text()
    for record, row in re.findall(r"^TRACE_EVENT\((\w+),(.*)", table, re.MULTILINE):
        yield "records", record
        yield from ((f"record {record}", name) for name in re.findall(r"F\(\w+, (\w+)\)", row))


def make_targets() -> Iterator[Name]:
    rules = subprocess.check_output(["make", "--dry-run", "--print-data-base", "help"], text=True, errors="replace")
    for line in re.findall(r"^\.PHONY:(.*)", rules, re.MULTILINE):
        yield from (("make targets", name) for name in line.split())


def is_documented(name: Name) -> bool:
    """Of the make targets, only those that the manual shows are promised."""
    if name[0] != "make targets":
        return True
    pages = [Path("README.md"), *(page for page in Path("docs").rglob("*.md") if page.name != "CHANGELOG.md")]
    usage = re.compile(rf"\bmake(?: [^`|\n]*)? {re.escape(name[1])}(?![\w-])")
    return any(usage.search(page.read_text()) for page in pages)


def fields(group: str, value: object) -> Iterator[Name]:
    if isinstance(value, list):
        for item in value:
            yield from fields(group, item)
    elif isinstance(value, dict):
        for key, item in value.items():
            yield group, key.replace(" ", "%20")
            yield from fields(f"{group} {key}", item)


def json_fields(use: str, folder: Path) -> Iterator[Name]:
    for file in folder.rglob("*.json"):
        yield from fields(f"{use} {file.name}", json.loads(file.read_text()))
    for file in folder.rglob("*.jsonl"):
        for record in map(json.loads, lines_of(file)):
            yield from fields(f"record {record['type']}" if "type" in record else f"{use} {file.name}", record)


def run_uses(program: Path) -> tuple[set[Name], list[str]]:
    """Returns the JSON fields that the uses have written, and their failures."""
    names: set[Name] = set()
    failures = []
    for line in lines_of(HERE / "uses.txt"):
        use, status, arguments, text = (column.strip() for column in line.split("|"))
        with tempfile.TemporaryDirectory() as work:
            shutil.copytree(HERE / "stored", work, dirs_exist_ok=True)
            Path(work, "out").mkdir()
            done = subprocess.run([program, *shlex.split(arguments)], cwd=work, input="", capture_output=True, text=True)
            if done.returncode != int(status):
                failures.append(f"{arguments}: exit status {done.returncode}, not {status}: {done.stderr.strip()}")
            elif text not in done.stdout:
                failures.append(f'{arguments}: the output lacks "{text}"')
            names.update(json_fields(use, Path(work, "out")))
    return names, failures


def read_interface() -> set[Name]:
    rows = (line.split(": ") for line in lines_of(INTERFACE))
    return {(group, name) for group, names in rows for name in names.split()}


def write_interface(names: set[Name]) -> None:
    text = HEADER
    for group in sorted({group for group, _ in names}):
        words = " ".join(sorted(name for owner, name in names if owner == group))
        for line in textwrap.wrap(words, 118 - len(group), break_on_hyphens=False, break_long_words=False):
            text += f"{group}: {line}\n"
    INTERFACE.write_text(text)


def main(program: Path, is_recording: bool) -> int:
    released = read_interface()
    current, failures = run_uses(program)
    current.update(options(program), lua_names(), record_fields(), make_targets())
    failures += [f"{group}: {name} is gone" for group, name in sorted(released - current)]
    for failure in failures:
        print(f"released: {failure}")
    if failures:
        return 1
    if is_recording:
        write_interface(released | set(filter(is_documented, current - released)))
    print(f"released: all uses work, and all {len(released)} names exist; {len(current - released)} are new")
    return 0


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[2:] not in ([], ["--record"]):
        sys.exit(__doc__)
    sys.exit(main(Path(sys.argv[1], "slotscope").resolve(), len(sys.argv) == 3))
