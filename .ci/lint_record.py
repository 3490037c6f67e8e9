"""The record of files that have passed a linter. It is kept outside the clone, so that all clones share it.

An entry is an empty file. Its name is a hash of the linter's version and options, the file, and all that the file includes.
"""

import contextlib
import functools
import hashlib
import os
import re
import sys
import time
from pathlib import Path

DAYS_KEPT = 30
C_INCLUDE = re.compile(rb'^[ \t]*#[ \t]*(?:include(?:_next)?|embed)[ \t]*["<]([^">]+)', re.MULTILINE)
SHELL_INCLUDE = re.compile(rb"(?:shellcheck source=|(?:^|[\s;])(?:\.|source) +)([\w./-]+)")


class Sources:
    """Finds what a file includes. It ignores #if and takes each folder's header of a name, so it may find too much."""

    def __init__(self, include_folders: list[str]) -> None:
        self.include_folders = include_folders
        self.read = functools.cache(self.read_uncached)

    def read_uncached(self, file: str) -> tuple[bytes, list[str]]:
        """Returns the hash of a file, and the files that it includes directly."""
        text = Path(file).read_bytes()
        is_shell = file.endswith(".sh") or text.startswith(b"#!")
        names = map(os.fsdecode, (SHELL_INCLUDE if is_shell else C_INCLUDE).findall(text))
        folders = [os.path.dirname(file), *(["."] if is_shell else self.include_folders)]
        paths = (os.path.normpath(os.path.join(folder, name)) for name in names for folder in folders)
        return hashlib.sha256(text).digest(), [path for path in paths if os.path.isfile(path)]

    def closure(self, file: str) -> list[str]:
        found, seen = [file], {file}
        for each in found:
            for included in self.read(each)[1]:
                if included not in seen:
                    seen.add(included)
                    found.append(included)
        return found

    def key(self, settings: str, file: str) -> str:
        contents = b"".join(self.read(each)[0] for each in self.closure(file))
        return hashlib.sha256(f"{settings}\0{file}\0".encode() + contents).hexdigest()

    def is_unchanged(self, file: str) -> bool:
        """An edit during the analysis must not record the old text as passed."""
        try:
            return all(hashlib.sha256(Path(each).read_bytes()).digest() == self.read(each)[0] for each in self.closure(file))
        except OSError:
            return False


class Record:
    def __init__(self) -> None:
        cache = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
        self.folder = Path(os.environ.get("LINT_RECORD") or Path(cache, "slotscope/lint"))
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            print(f"lint: {self.folder}: {error.strerror}; all files are analysed until LINT_RECORD names another folder", file=sys.stderr)

    def has(self, key: str) -> bool:
        with contextlib.suppress(OSError):
            os.utime(self.folder / key)  # an entry that is in use does not expire
            return True
        return False

    def add(self, key: str) -> None:
        with contextlib.suppress(OSError):
            (self.folder / key).touch()

    def remove_unused(self) -> None:
        oldest = time.time() - DAYS_KEPT * 24 * 3600
        for entry in self.folder.glob("[0-9a-f]" * 64):
            with contextlib.suppress(OSError):
                if entry.stat().st_mtime < oldest and entry.stat().st_size == 0:
                    entry.unlink()
