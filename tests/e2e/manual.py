#!/usr/bin/env python3
"""Checks the manual: tests/e2e/manual.py BUILD, from the root of the project.

Every relative link, anchor and source path must resolve, also a path of the manual that the source names, and the contents
must list every page. Every command of the pages in RUN_PAGES must work. Those pages follow these conventions:

- Each line of a `sh` block is a command, and so is inline code that starts with `make ` or
  `build/slotscope `. It must exit with 0, or with N if its comment ends in `exit status N`.
- A `lua` block starts with `-- FILE`. It must equal FILE if that exists. Otherwise it is saved as FILE, and must pass
  if no command names it.
- Each line of a `text` block must occur in the output of the command before it, spacing aside.
"""

import contextlib
import os
import re
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from functools import cache
from pathlib import Path

ROOT = Path.cwd()
FENCE = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
INLINE_COMMAND = re.compile(r"`((?:make|build/slotscope) [^`\n]+)`")
LINK = re.compile(r"\]\(([^)\s]+)\)")
SOURCE_PATH = re.compile(r"(?<![\w/])(?:sim|lua|viz|tests|scenarios|docs|\.ci|\.packaging)/[\w./*-]+")
RUN_PAGES = ["README.md", "docs/tutorial.md", *(f"docs/howto/{name}.md" for name in ("free-play", "recipes", "reshard", "upgrades"))]
MANUAL_PATH = re.compile(r"(?<![\w/])(docs/[\w/-]+\.md)(?:#([\w-]+))?")

Check = tuple[bool, str]  # whether it passed, and the message if it did not


@cache
def anchors(page: Path) -> set[str]:
    """Returns the anchors of a page, as GitHub derives them from its headings."""
    text = FENCE.sub("", page.read_text(encoding="utf-8"))
    found = set(re.findall(r'<a id="([^"]+)"', text))
    for heading in re.findall(r"^#+ (.*)$", text, re.MULTILINE):
        slug = re.sub(r"[^\w -]", "", heading.strip().lower()).replace(" ", "-")
        anchor, number = slug, 0
        while anchor in found:
            number += 1
            anchor = f"{slug}-{number}"
        found.add(anchor)
    return found


def check_links(page: Path) -> Iterator[Check]:
    prose = re.sub(r"`[^`\n]*`", "", FENCE.sub("", page.read_text(encoding="utf-8")))
    for link in LINK.findall(prose):
        if re.match(r"[a-z]+:", link):
            continue
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        resolves = target.exists() and (not anchor or anchor in anchors(target))
        yield resolves, f"the link {link} does not resolve"


def check_paths(page: Path) -> Iterator[Check]:
    """Checks the paths in inline code. NAME and * stand for any text."""
    for code in re.findall(r"`([^`\n]+)`", FENCE.sub("", page.read_text(encoding="utf-8"))):
        for path in SOURCE_PATH.findall(code):
            yield any(ROOT.glob(path.replace("NAME", "*").rstrip("./"))), f"{path} does not exist"


def run_command(command: str, build: Path, work: Path) -> tuple[int, str]:
    """Returns the exit status and the output of a command of the manual."""
    hidden = ("DISPLAY", "WAYLAND_DISPLAY", "MAKEFLAGS", "MAKELEVEL")
    env = {name: value for name, value in os.environ.items() if name not in hidden}
    command = re.sub(r"^slotscope ", "build/slotscope ", command)
    argv = command.partition("#")[0].split()
    if argv[0] == "make":
        # Build and install nothing. The other targets have tests of their own, or run this one.
        dry_run = "" if argv[1] == "run" else "--dry-run"
        out = os.path.relpath(build, ROOT)
        command = f"make {dry_run} -o packages MAKE=true OUT='{out}' {' '.join(argv[1:])}"
        work = ROOT
    is_window = argv[1] == "view"
    env["XDG_STATE_HOME"] = os.devnull  # the user's progress in the course stays as it is
    if is_window:
        env["SDL_VIDEODRIVER"] = "dummy"
    if command.startswith("build/slotscope page "):  # only `make test-web` builds the player, and tests pages with it
        command += " --player ./"
    with subprocess.Popen(
        f"exec {command}", shell=True, cwd=work, env=env, text=True, start_new_session=is_window,
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
    ) as process:
        try:
            output, _ = process.communicate(timeout=1 if is_window else None)
        except subprocess.TimeoutExpired:  # a window that works stays open
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            return 0, ""
        return process.returncode, output


def steps(page: Path) -> Iterator[tuple[str, str]]:
    """Yields the commands and the other code blocks of a page in order, each with its language."""
    parts = FENCE.split(page.read_text(encoding="utf-8")) + ["sh", ""]
    for prose, language, body in zip(parts[0::3], parts[1::3], parts[2::3], strict=True):
        yield from (("sh", command) for command in INLINE_COMMAND.findall(prose))
        if language == "sh":
            yield from (("sh", command) for command in body.splitlines())
        else:
            yield language, body


def check_commands(page: Path, build: Path, work: Path) -> Iterator[Check]:
    (work / "build").symlink_to(build)
    (work / "scenarios").symlink_to(ROOT / "scenarios")
    output, count = "", 0
    for language, body in steps(page):
        if language == "sh":
            stated = re.search(r"[#;] exit status (\d+)$", body)
            wanted = int(stated[1]) if stated else 0
            status, output = run_command(body, build, work)
            count += 1
            yield status == wanted, f"{body}: exit status {status}, not {wanted}: {output[-300:]}"
        elif language == "lua":
            comment, _, source = body.partition("\n")
            file = work / comment.removeprefix("-- ")
            if file.parent == work:
                file.write_text(body, encoding="utf-8")
                if not any(file.name in command for kind, command in steps(page) if kind == "sh"):
                    status, printed_text = run_command(f"slotscope run {file.name} --quiet", build, work)
                    count += 1
                    yield status == 0 and not printed_text, f"{file.name}: exit status {status}: {printed_text[-300:]}"
            else:
                yield file.read_text(encoding="utf-8") == source, f"{comment}: the file differs"
        elif language == "text":
            for line in body.splitlines():
                printed = " ".join(line.split()) in " ".join(output.split())
                yield printed, f"the command does not print: {line}"
        else:
            yield False, f"a code block must be sh, lua or text: {body[:40]}"
    yield count >= 3, f"only {count} commands were found"


def check_contents() -> Iterator[Check]:
    """The contents lead to each page, or to the page of the course or the protocol that lists it."""
    lists = [ROOT / "docs/README.md", ROOT / "docs/guide/README.md", ROOT / "docs/protocol.md", ROOT / "docs/howto/exam.md"]
    listed = {(page.parent / link.partition("#")[0]).resolve() for page in lists for link in LINK.findall(page.read_text(encoding="utf-8"))}
    for page in sorted(ROOT.glob("docs/**/*.md")):
        yield page.resolve() in listed or page == lists[0], f"{page.relative_to(ROOT)} is not listed"


def check_citations() -> Iterator[Check]:
    """Checks the pages that comments, messages and the help name."""
    for folder in ("sim", "viz", "lua", "scenarios", "tests", ".ci", ".packaging"):
        for file in sorted((ROOT / folder).rglob("*")):
            if file.suffix not in (".c", ".h", ".def", ".lua", ".ts", ".py", ".sh", ".mk") or "released" in file.parts:
                continue
            for path, anchor in set(MANUAL_PATH.findall(file.read_text(encoding="utf-8", errors="replace"))):
                resolves = (ROOT / path).exists() and (not anchor or anchor in anchors(ROOT / path))
                yield resolves, f"{file.relative_to(ROOT)} names {path}#{anchor}, which does not exist"


def check_metrics(page: Path, build: Path) -> Iterator[Check]:
    """The page names each field that --measures writes. A duration's name ends with its unit only in that file."""
    status, output = run_command("slotscope run crash --measures -", build, ROOT)
    fields = set(re.findall(r'"(\w+)"\s*:', output))
    yield status == 0 and len(fields) > 30, f"--measures writes only {len(fields)} fields"
    outcome = (page.parent / "results.md").read_text(encoding="utf-8").partition("## Outcome")[2].partition("\n## ")[0]
    named = set(re.findall(r"`(\w+)`", page.read_text(encoding="utf-8") + outcome))
    for field in sorted(fields):
        yield field in named or re.sub("_m?s$", "", field) in named, f"the field {field} of --measures is missing"


def check_page(page: Path, build: Path) -> Iterator[Check]:
    yield from check_links(page)
    yield from check_paths(page)
    if page == ROOT / "docs/README.md":
        yield from check_contents()
        yield from check_citations()
    if page == ROOT / "docs/reference/lua.md":
        yield from check_metrics(page, build)
    if page in (ROOT / name for name in RUN_PAGES):
        with tempfile.TemporaryDirectory() as work:
            yield from check_commands(page, build, Path(work))


def main() -> int:
    build = ROOT / sys.argv[1]
    pages = [ROOT / "README.md", *sorted(ROOT.glob(".github/*.md")), *sorted(ROOT.glob("docs/**/*.md"))]
    checks = failures = 0
    for page in pages:
        for passed, message in check_page(page, build):
            checks += 1
            if not passed:
                failures += 1
                print(f"manual: {page.relative_to(ROOT)}: {message}")
    if failures:
        print(f"manual: {failures} of {checks} checks failed")
        return 1
    print(f"manual: {checks} checks of links, paths and commands passed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
