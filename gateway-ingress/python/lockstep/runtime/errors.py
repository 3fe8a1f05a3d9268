"""Formats errors so that they point to the user's line."""

from __future__ import annotations

import sys
import traceback
from collections.abc import Sequence

from lockstep.errors import DefinitionError, location
from lockstep.user_code import is_users

_MAX_FRAMES = 10
# The packages of common modules, where the names differ.
_PACKAGES = {
    "bs4": "beautifulsoup4",
    "dateutil": "python-dateutil",
    "dotenv": "python-dotenv",
    "jwt": "PyJWT",
    "pywt": "PyWavelets",
    "rapidjson": "python-rapidjson",
    "sklearn": "scikit-learn",
    "skopt": "scikit-optimize",
    "talib": "TA-Lib",
    "telegram": "python-telegram-bot",
    "websocket": "websocket-client",
    "yaml": "PyYAML",
}


def at_stack(frames: Sequence[traceback.FrameSummary], message: str, fallback: str = "") -> str:
    """Puts the user's innermost line before the message, and the user's frames after it."""
    own = [frame for frame in frames if is_users(frame.filename)][-_MAX_FRAMES:]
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
    if isinstance(error, SyntaxError) and error.filename and is_users(error.filename):
        source = f"\n    {error.text.strip()}" if error.text else ""
        return f"{location(error.filename, error.lineno)}: {type(error).__name__}: {error.msg}{source}"
    message = f"{type(error).__name__}: {error}" if str(error) else type(error).__name__
    if isinstance(error, ModuleNotFoundError) and error.name and "." not in error.name:
        command = f"{sys.executable} -m pip install {_PACKAGES.get(error.name, error.name)}"
        message += f". If it is a library, run '{command}'; if it is your own file, put it beside the bot"
    return at_stack(traceback.extract_tb(error.__traceback__), message, fallback)
