"""Reports each use of an unsupported feature where it happens, because the strategy may catch the error."""

from __future__ import annotations

import sys
import traceback
import warnings
from collections.abc import Callable, Collection
from contextvars import copy_context
from typing import NamedTuple

from lockstep.errors import location, warn
from lockstep.user_code import is_in_package, is_users

# A line in a loop over the pairs has another message for each.
_MAX_WARNINGS_PER_LINE = 5


class _Refusal(NamedTuple):
    location: str
    message: str
    attribute: str


_while_loading: list[_Refusal] = []
_listener: Callable[[_Refusal], None] = _while_loading.append


def record(message: str, attribute: str = "") -> None:
    """A missing `attribute` counts only in the user's code, because Python and libraries probe for many."""
    if attribute.startswith("_"):
        return
    stack = ((frame.f_code.co_filename, line) for frame, line in traceback.walk_stack(sys._getframe()))
    callers = [each for each in stack if not is_in_package(each[0])]
    users = [each for each in callers if is_users(each[0])]
    if not attribute or (users and users[0] == callers[0]):
        _listener(_Refusal(location(*users[0]) if users else "the strategy", message, attribute))


def begin_loading() -> None:
    """Keeps the refusals for `report`, because no run collects warnings yet."""
    global _listener
    _while_loading.clear()
    _listener = _while_loading.append


def report(assigned: Collection[str], *, is_live: bool) -> None:
    """Warns of the refusals while the strategy was loaded, and of all later ones.

    The strategy creates the `assigned` attributes itself, so Freqtrade lacks them too.
    """
    global _listener
    context = copy_context()  # has the backtest's warnings, unlike a thread that the strategy starts
    reported: dict[str, set[str]] = {}

    def listener(refusal: _Refusal) -> None:
        messages = reported.setdefault(refusal.location, set())
        if refusal.attribute in assigned or refusal.message in messages or len(messages) >= _MAX_WARNINGS_PER_LINE:
            return
        messages.add(refusal.message)
        text = f"{refusal.location}: {refusal.message}. A strategy that continues without it may trade differently"
        with warnings.catch_warnings():
            if is_live:
                warnings.simplefilter("always")  # many strategies ignore all warnings, and the log is the only report
            context.copy().run(warn, text)

    _listener = listener
    for each in _while_loading:
        listener(each)
