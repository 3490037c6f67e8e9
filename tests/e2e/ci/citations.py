#!/usr/bin/env python3
"""Checks that the protocol has every section that the source cites: tests/e2e/ci/citations.py, from the root of the project."""

import re
import sys
from pathlib import Path

FOLDERS = ["sim", "lua", "viz", "scenarios", "tests", "docs/protocol"]
SUFFIXES = {".c", ".h", ".def", ".lua", ".py", ".sh", ".ts", ".md"}
# A citation refers to the protocol, unless the name of another document comes directly before it.
CITATION = re.compile(r"(?P<document>\w+\.md|manual)?[\s,*]*§(?P<section>\d+(?:\.\d+)*)")


def main() -> int:
    protocol = "\n".join(page.read_text(encoding="utf-8") for page in Path("docs/protocol").glob("*.md"))
    sections = set(re.findall(r"^#+ (\d+(?:\.\d+)?)\.? ", protocol, re.MULTILINE))
    citations = [
        (path, citation["section"])
        for folder in FOLDERS
        for path in sorted(Path(folder).rglob("*"))
        if path.suffix in SUFFIXES and "§" in (text := path.read_text(encoding="utf-8", errors="replace"))
        for citation in CITATION.finditer(text)
        if citation["document"] in (None, "protocol.md")
    ]
    missing = [(path, section) for path, section in citations if section not in sections]
    for path, section in missing:
        print(f"citations: {path} cites §{section}, which the protocol does not have")
    if missing or not citations:
        print(f"citations: {len(missing)} of {len(citations)} checks failed")
        return 1
    print(f"citations: {len(citations)} checks of cited sections passed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
