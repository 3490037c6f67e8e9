#!/usr/bin/env python3
"""Checks the manual: tests/e2e/manual.py BUILD, from the root of the project.

Every relative link, anchor and source path must resolve, the README must stay short, and every
command of the README, the tutorial and the reshard page must work. Those pages follow these conventions:

- Each line of a `sh` block is a command, and so is inline code that starts with `make ` or
  `build/slotscope `. It must exit with 0, or with N if its comment ends in `exit status N`.
- A `lua` block starts with `-- FILE`. It is saved as FILE, or must equal FILE if that exists.
- Each line of a `text` block must occur in the output of the command before it, spacing aside.

A reader who looks something up reads one section, so each section must explain the TERMS that it
uses: it defines the term in *italics* or **bold**, or explains it in parentheses that follow it.
A link is not enough. A term in the title of the page or the heading of the section is exempt.
Sentences and table cells have a maximum length.
"""

import contextlib
import os
import re
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

ROOT = Path.cwd()
README_WORDS_MAX = 500
SENTENCE_WORDS_MAX = 35
CELL_WORDS_MAX = 60
# The terms of the glossary whose meaning in Slotscope a reader cannot infer from ordinary English.
TERMS = (
    "backstage", "beat", "drill", "episode", "faction", "island", "knob", "ledger", "lens",
    "nemesis", "stage", "twin", "walkthrough", "weak place",
)
FENCE = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
# Indented code blocks, comments, pictures and inline code.
NOT_PROSE = re.compile(r"^ +```.*?```|(?<=\n\n)(?: {4}[^\n]*\n)+|<!--.*?-->|!\[[^]]*\]\([^)]*\)|`[^`\n]*`", re.MULTILINE | re.DOTALL)
INLINE_COMMAND = re.compile(r"`((?:make|build/slotscope) [^`\n]+)`")
LINK = re.compile(r"\]\(([^)\s]+)\)")
SOURCE_PATH = re.compile(r"(?<![\w/])(?:sim|lua|viz|tests|scenarios|docs|\.ci|\.packaging)/[\w./*-]+")

Check = tuple[bool, str]  # whether it passed, and the message if it did not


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


def prose_sections(page: Path) -> Iterator[tuple[str, str]]:
    """Yields each heading of a page with its text, without code, comments, pictures and link targets."""
    parts = re.split(r"^#+ (.*)$", FENCE.sub("", page.read_text(encoding="utf-8")), flags=re.MULTILINE)
    for heading, section in zip(parts[1::2], parts[2::2], strict=True):
        text = NOT_PROSE.sub("", section)
        yield heading, re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", text)


def count_words(text: str) -> int:
    return sum(1 for word in text.split() if re.search(r"\w", word))


def check_terms(page: Path) -> Iterator[Check]:
    sections = list(prose_sections(page))
    for heading, text in sections:
        for term in TERMS:
            word = rf"\b{term}(?:e?s)?\b"
            if re.search(word, text, re.IGNORECASE) and not re.search(word, f"{sections[0][0]} {heading}", re.IGNORECASE):
                explained = re.search(rf"\*{word}\*|{word}\s\(\w+\s", text, re.IGNORECASE)
                yield bool(explained), f'"{heading}" does not explain "{term}"'


def check_lengths(page: Path) -> Iterator[Check]:
    """Checks that no sentence and no cell of a table is too long to understand at first reading."""
    for _, text in prose_sections(page):
        for cell in re.findall(r"(?<=\| )[^|\n]+(?= \|)", text):
            yield count_words(cell) <= CELL_WORDS_MAX, f"a cell has more than {CELL_WORDS_MAX} words: {cell[:60]}"
        for sentence in re.split(r"[.?!][*)\"]*\s|\||\n\s*(?:\n|[-*] |\d+\. )", text):
            start = " ".join(sentence.split()[:10])
            yield count_words(sentence) <= SENTENCE_WORDS_MAX, f"a sentence has more than {SENTENCE_WORDS_MAX} words: {start}"


def run_command(command: str, build: Path, work: Path) -> tuple[int, str]:
    """Returns the exit status and the output of a command of the manual."""
    hidden = ("DISPLAY", "WAYLAND_DISPLAY", "MAKEFLAGS", "MAKELEVEL")
    env = {name: value for name, value in os.environ.items() if name not in hidden}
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
            else:
                yield file.read_text(encoding="utf-8") == source, f"{comment}: the file differs"
        elif language == "text":
            for line in body.splitlines():
                printed = " ".join(line.split()) in " ".join(output.split())
                yield printed, f"the command does not print: {line}"
        else:
            yield False, f"a code block must be sh, lua or text: {body[:40]}"
    yield count >= 5, f"only {count} commands were found"


def check_page(page: Path, build: Path) -> Iterator[Check]:
    yield from check_links(page)
    yield from check_paths(page)
    yield from check_lengths(page)
    if page != ROOT / "docs/reference/glossary.md":
        yield from check_terms(page)
    if page == ROOT / "README.md":
        words = len(page.read_text(encoding="utf-8").split())
        yield words <= README_WORDS_MAX, f"{words} words, more than {README_WORDS_MAX}"
    if page in (ROOT / "README.md", ROOT / "docs/tutorial.md", ROOT / "docs/howto/reshard.md"):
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
    print(f"manual: {checks} checks of links, paths, wording and commands passed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
