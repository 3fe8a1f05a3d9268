"""Compiles a user's file. A large one is cached in `__pycache__`, because parsing it takes seconds."""

from __future__ import annotations

import ast
import contextlib
import gc
import hashlib
import marshal
import os
import sys
from functools import lru_cache
from pathlib import Path
from types import CodeType
from typing import NamedTuple

from lockstep import mentions
from lockstep.mentions import Mention

MIN_CACHED_BYTES = 200_000


class Compiled(NamedTuple):
    code: CodeType
    mentions: list[Mention]


def compiled(file: Path) -> Compiled:
    return _cached(file.read_bytes(), file)


@lru_cache(maxsize=16)
def _cached(text: bytes, file: Path) -> Compiled:
    if len(text) < MIN_CACHED_BYTES:
        return _compile(text, file)
    # Python's own cache would miss an edit that keeps the file's size within the same second.
    inputs = text + Path(mentions.__file__).read_bytes() + ascii((file, sys.version, sys.flags.optimize)).encode()
    cache = file.parent / "__pycache__" / f"{file.stem}.{sys.implementation.cache_tag}.lockstep"
    with contextlib.suppress(OSError):
        checksum, _, body = cache.read_bytes().partition(b"\n")
        if checksum == _checksum(inputs, body):
            code, rows = marshal.loads(body)
            return Compiled(code, list(map(Mention._make, rows)))
    result = _compile(text, file)
    if not sys.dont_write_bytecode:
        body = marshal.dumps((result.code, list(map(tuple, result.mentions))))
        _store(cache, _checksum(inputs, body) + b"\n" + body, file)
    return result


def _checksum(inputs: bytes, body: bytes) -> bytes:
    return hashlib.sha256(inputs + body).hexdigest().encode()


def _store(cache: Path, content: bytes, source: Path) -> None:
    """The cache is no more readable than its source. A failed or concurrent write only fails the checksum."""
    with contextlib.suppress(OSError):
        cache.parent.mkdir(exist_ok=True)
        cache.unlink(missing_ok=True)
        with os.fdopen(
            os.open(cache, os.O_WRONLY | os.O_CREAT | os.O_EXCL, source.stat().st_mode & 0o666), "wb"
        ) as out:
            out.write(content)


def _compile(text: bytes, file: Path) -> Compiled:
    was_collecting = gc.isenabled()
    gc.disable()  # each collection would visit the syntax tree
    try:
        tree = ast.parse(text, str(file))
        try:
            code = compile(tree, str(file), "exec", dont_inherit=True)
        except RecursionError:  # a tree cannot be as deep as a text
            code = compile(text, str(file), "exec", dont_inherit=True)
        return Compiled(code, mentions.mentions(tree))
    finally:
        if was_collecting:
            gc.enable()
