"""Formats errors so that they point to the user's line."""

from __future__ import annotations

import os
import sysconfig
import traceback
from collections.abc import Sequence
from pathlib import Path

from lockstep.errors import DefinitionError

_PACKAGE = str(Path(__file__).parents[1]) + os.sep
_LIBRARIES = tuple({sysconfig.get_path(name) + os.sep for name in ("stdlib", "purelib", "platlib")})
_MAX_FRAMES = 10


def location(file: str, line: int | None) -> str:
    """Returns FILE:LINE, with the path relative to the working directory if it lies below it."""
    path = Path(file)
    return f"{path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else file}:{line or 1}"


def _is_users(file: str) -> bool:
    return not file.startswith((_PACKAGE, "<frozen", "<string>", *_LIBRARIES))


def at_stack(frames: Sequence[traceback.FrameSummary], message: str, fallback: str = "") -> str:
    """Puts the user's innermost line before the message, and the user's frames after it."""
    own = [frame for frame in frames if _is_users(frame.filename)][-_MAX_FRAMES:]
    if not own:
        return f"{fallback}: {message}" if fallback else message
    lines = [f"{location(own[-1].filename, own[-1].lineno)}: {message}"]
    for frame in own:
        lines.append(f"  {location(frame.filename, frame.lineno)}, in {frame.name}")
        if frame.line:
            lines.append(f"    {frame.line}")
    return "\n".join(lines)


def describe(error: BaseException, fallback: str = "") -> str:
    """Returns `file.py:12: TypeError: ...`. `fallback` is the location if no frame is the user's."""
    if isinstance(error, DefinitionError):
        return str(error)
    if isinstance(error, SyntaxError) and error.filename and _is_users(error.filename):
        source = f"\n    {error.text.strip()}" if error.text else ""
        return f"{location(error.filename, error.lineno)}: {type(error).__name__}: {error.msg}{source}"
    message = f"{type(error).__name__}: {error}" if str(error) else type(error).__name__
    return at_stack(traceback.extract_tb(error.__traceback__), message, fallback)
