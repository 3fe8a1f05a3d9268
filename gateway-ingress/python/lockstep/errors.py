"""The package's own exceptions."""

import warnings
from contextvars import ContextVar
from pathlib import Path

_collected: ContextVar[list[str]] = ContextVar("warnings")


class LockstepError(Exception):
    """The engine could not carry out a request. The message names the cause."""


class BacktestWarning(UserWarning):
    """A halt, a liquidation, a missed target or missing data puts the figures of a backtest in doubt."""


class DefinitionError(LockstepError):
    """A user's file is invalid. The message starts with the file and line."""


class LookAheadError(DefinitionError):
    """A signal column depends on later bars."""


class BotWarning(UserWarning):
    """A bot has a likely mistake."""


def collect_warnings() -> list[str]:
    """Returns a list that receives this thread's warnings until the next call, for a backtest's report."""
    _collected.set([])
    return _collected.get()


def location(file: str, line: int | None) -> str:
    """Returns FILE:LINE, with the path relative to the working directory if it lies below it."""
    path = Path(file)
    return f"{path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else file}:{line or 1}"


def warn(message: str) -> None:
    """Unlike `warnings.warn`, it repeats the warning in each backtest, and shows no line of this package."""
    _collected.get([]).append(message)
    warnings.warn_explicit(message, BotWarning, "lockstep", 0)
