#!/usr/bin/env python3
"""Prints how the number of words has changed in each page of the manual. Run it from the project's root.

It compares the working tree with the merge base of a branch, or else with the previous commit. It never fails: a page
may grow, but a reviewer should ask which question of a reader the new text answers.
"""

import subprocess
from pathlib import Path

PAGES = ("README.md", "docs/*.md")


def git(*arguments: str) -> str:
    """The output, or an empty string if git is missing or fails."""
    try:
        return subprocess.run(["git", *arguments], check=True, capture_output=True, encoding="utf-8", errors="replace").stdout
    except (OSError, subprocess.CalledProcessError):
        return ""


def find_base() -> str:
    """A shallow clone can lack both commits."""
    base = git("merge-base", "HEAD", "origin/main")
    if not base or base == git("rev-parse", "HEAD"):
        base = git("rev-parse", "--verify", "--quiet", "HEAD^")
    return base.strip()


def main() -> None:
    base = find_base()
    if not base:
        print("words: there is no earlier commit to compare the manual with; a shallow clone needs a depth of 2")
        return
    changed = git("diff", "-z", "--name-only", "--no-renames", "--relative", base, "--", *PAGES)
    untracked = git("ls-files", "-z", "--others", "--exclude-standard", "--", *PAGES)
    total = 0
    for page in sorted(set((changed + untracked).split("\0")) - {""}):
        before = len(git("show", f"{base}:./{page}").split())
        after = len(Path(page).read_text(encoding="utf-8", errors="replace").split()) if Path(page).is_file() else 0
        total += after - before
        if after != before:
            print(f"words: {after - before:+7,}  {page} ({before:,} to {after:,})")
    print(f"words: {total:+7,}  in all, since commit {base[:9]}")


if __name__ == "__main__":
    main()
