#!/usr/bin/env python3
"""Checks the editorial rules of the manual. Run it from the project's root. tests/e2e/manual.py checks links and commands."""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

README_WORDS_MAX = 500
README_FILM_BYTES_MAX = 1_500_000
SENTENCE_WORDS_MAX = 35
CELL_WORDS_MAX = 60
AMERICAN = re.compile(
    r"\b(?:[Cc]olor\w*|[Bb]ehavior\w*|[Nn]eighbor\w*|gray|[Cc]enters?|(?:[Ll]abe|[Cc]ance|[Mm]ode)l(?:ed|ing)|[Aa]nalyz\w+"
    r"|(?:[Rr]ecogn|[Ss]ummar|[Oo]ptim|[Oo]rgan|[Uu]til|[Nn]ormal|[Mm]inim|[Ss]ynchron|[Ii]nitial|[Ee]mphas)iz\w+)\b"
)
# Code blocks, headings, comments, pictures and inline code.
NOT_PROSE = re.compile(
    r"^ *```.*?^ *```|^#+ [^\n]*|(?<=\n\n)(?: {4}[^\n]*\n)+|<!--.*?-->|!\[[^]]*\]\([^)]*\)|`[^`\n]*`", re.MULTILINE | re.DOTALL
)


def count_words(text: str) -> int:
    return sum(1 for word in text.split() if re.search(r"\w", word))


def check_lengths(page: Path) -> Iterator[str]:
    """No sentence and no cell of a table may be too long to understand at first reading."""
    text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", NOT_PROSE.sub("", page.read_text(encoding="utf-8")))
    for cell in re.findall(r"(?<=\| )[^|\n]+(?= \|)", text):
        if count_words(cell) > CELL_WORDS_MAX:
            yield f"{page}: a cell has more than {CELL_WORDS_MAX} words: {cell[:60]}"
    for sentence in re.split(r"[.?!][*)\"]*\s|\||\n\s*(?:\n|[-*] |\d+\. )", text):
        if count_words(sentence) > SENTENCE_WORDS_MAX:
            yield f"{page}: a sentence has more than {SENTENCE_WORDS_MAX} words: {' '.join(sentence.split()[:10])}"


def check_readme() -> Iterator[str]:
    if len(Path("README.md").read_text(encoding="utf-8").split()) > README_WORDS_MAX:
        yield f"README.md has more than {README_WORDS_MAX} words"
    for film in sorted(Path("docs/pictures").glob("*.gif")):
        if film.stat().st_size >= README_FILM_BYTES_MAX:
            yield f"{film} is too large for the README; `make readme-gif` makes a smaller one"


def check_spelling(page: Path) -> Iterator[str]:
    """The manual has British spelling. Names of the program and terms of Redis keep their own."""
    text = re.sub(r"\]\([^)]*\)", "]", NOT_PROSE.sub("", page.read_text(encoding="utf-8")))
    for word in sorted(set(AMERICAN.findall(text))):
        yield f"{page}: {word} is not British spelling"


def main() -> int:
    pages = [Path("README.md"), *sorted(Path(".github").glob("*.md")), *sorted(Path("docs").rglob("*.md"))]
    findings = [*check_readme(), *(finding for page in pages for check in (check_lengths, check_spelling) for finding in check(page))]
    for finding in findings:
        print(f"lint: {finding}")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
