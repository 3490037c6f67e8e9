#!/usr/bin/env python3
"""Runs the linter of each language on the files that .ci/exempt.txt does not list. Run it from the project's root.

A file that has passed a linter is not analysed again while it is in the record (lint_record.py).
"""

import argparse
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from lint_record import Record, Sources

FOLDERS = ("sim", "viz", "lua", "tests", "scenarios", "docs", ".ci", ".packaging")
CPPCHECK = (
    "build/tools/bin/cppcheck --quiet --std=c23 --inline-suppr --error-exitcode=1 -I. --enable=warning,portability "
    "--suppress=missingIncludeSystem --suppress=unknownMacro --suppress=nullPointerRedundantCheck"
).split()
SLOW_CHECK = re.compile(rb"SIM_SLOW_CHECKS|SIM_ASSERT_SLOW")


@dataclass
class Linter:
    command: list[str]
    files: list[str]
    configuration: str = ""  # the name of a file that the linter reads wherever it is in the tree
    after_files: tuple[str, ...] = ()
    batch_size: int = 1  # a fast linter takes many files in one call

    def settings(self) -> str:
        """Returns all that decides the result, apart from the sources. It is the same in each clone and on each processor."""
        version = subprocess.check_output([self.command[0], "--version"], text=True)
        files = [*Path().glob(self.configuration), *tree(self.configuration)] if self.configuration else []
        parts = [re.sub(r".*Host CPU.*", "", version), *self.command, *self.after_files]
        parts += [f"{file}\0{file.read_text(encoding='utf-8')}" for file in files]
        return "\0".join(parts).replace(str(Path.cwd()), ".")

    def run(self, files: list[str]) -> "subprocess.CompletedProcess[str]":
        command = [*self.command, *files, *self.after_files]
        return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)


def tree(pattern: str) -> list[Path]:
    return sorted(path for folder in FOLDERS for path in Path(folder).rglob(pattern) if path.is_file())


def linters_of(files: list[str], flags: list[str]) -> list[Linter]:
    def ending(*endings: str) -> list[str]:
        return [file for file in files if file.endswith(endings)]

    # cppcheck analyses each file with and without SIM_SLOW_CHECKS. For a file that has no slow check, the two are the same code.
    slow = [file for file in ending(".c") if SLOW_CHECK.search(Path(file).read_bytes())]
    compiler = ("--", "-xc", *flags, "-fno-caret-diagnostics")
    return [
        Linter(["clang-tidy-22", "--quiet"], ending(".c"), ".clang-tidy", compiler),
        # The members of the large structs in headers are grouped by meaning, not by size.
        Linter(["clang-tidy-22", "--quiet", "--checks=-clang-analyzer-optin.performance.Padding"], ending(".h"), ".clang-tidy", compiler),
        Linter(CPPCHECK, slow),
        Linter([*CPPCHECK, "-USIM_SLOW_CHECKS"], [file for file in ending(".c") if file not in slow]),
        Linter(["shellcheck", "--external-sources"], ending(".sh", ".ci/run"), ".shellcheckrc"),
        Linter("build/tools/bin/ruff check --quiet --no-cache --config .ci/ruff.toml".split(), ending(".py"), "ruff.toml", batch_size=500),
        Linter(["luacheck", "--quiet", "--no-color"], ending(".lua"), ".luacheckrc", batch_size=500),
    ]


def include_folders(flags: list[str]) -> list[str]:
    """Asks the compiler where it looks for headers."""
    done = subprocess.run(["clang-22", *flags, "-E", "-v", "-xc", "/dev/null"], capture_output=True, text=True, check=True)
    return done.stderr.partition("#include <...> search starts here:")[2].partition("End of search list.")[0].split()


def analyse(linters: list[Linter], sources: Sources) -> bool:
    """Returns whether all files pass."""
    record = Record()

    def batches() -> Iterator[tuple[Linter, dict[str, str]]]:
        for linter in (each for each in linters if each.files):
            settings = linter.settings()
            due = [(file, key) for file in linter.files if not record.has(key := sources.key(settings, file))]
            yield from ((linter, dict(due[at : at + linter.batch_size])) for at in range(0, len(due), linter.batch_size))

    def passes(batch: tuple[Linter, dict[str, str]]) -> bool:
        linter, keys = batch
        done = linter.run(list(keys))
        if done.returncode != 0:
            print(done.stdout.strip() or f"{linter.command[0]} ended with status {done.returncode} on {' '.join(keys)}", flush=True)
            return False
        for file in filter(sources.is_unchanged, keys):
            record.add(keys[file])
        return True

    due = list(batches())
    with ThreadPoolExecutor(int(subprocess.check_output([Path(__file__).parents[1] / ".packaging/cores.sh"]))) as pool:
        results = list(pool.map(passes, due))
    record.remove_unused()
    analysed = {file for _, keys in due for file in keys}
    total = {file for linter in linters for file in linter.files}
    print(f"lint: {len(analysed)} of {len(total)} files were analysed; the others have passed before ({record.folder})")
    return all(results)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--flags", type=shlex.split, required=True, help="the options of the C compiler")
    parser.add_argument("--exempt", action="store_true", help="run only cppcheck, on the exempt files of the library")
    parser.add_argument("files", nargs="*", help="only these files")
    options = parser.parse_args()
    for file in options.files:
        if not Path(file).is_file():
            parser.error(f"{file} does not exist")
    exempt = set(Path(".ci/exempt.txt").read_text(encoding="utf-8").splitlines())
    if options.exempt:
        files = [file for file in map(str, tree("*.c")) if file in exempt and re.match("sim/(?!gateway/)", file)]
        linters = [Linter([*CPPCHECK, "--suppressions-list=.ci/cppcheck.txt"], files, "cppcheck.txt")]
    else:
        linters = linters_of(options.files or [file for file in map(str, tree("*")) if file not in exempt], options.flags)
    return 0 if analyse(linters, Sources(include_folders(options.flags))) else 1


if __name__ == "__main__":
    sys.exit(main())
