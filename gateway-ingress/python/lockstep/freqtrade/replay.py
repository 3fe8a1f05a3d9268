"""Finds look-ahead in callbacks, by repeating some calls after an analysis that lacks the later candles."""

from __future__ import annotations

import copy
import math
import numbers
import random
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from datetime import datetime
from typing import Any, NamedTuple

from lockstep.freqtrade.api.strategy import IStrategy

MAX_SAMPLES = 12
# A callback that draws random numbers gives different results without any look-ahead.
_REPETITIONS = 16


class Call(NamedTuple):
    name: str
    time: datetime
    arguments: dict[str, Any]

    @property
    def pair(self) -> str:
        return str(self.arguments.get("pair") or self.arguments["trade"].pair)


class CallSample:
    """A uniform sample of the whole period, for each callback and kind of result."""

    def __init__(self) -> None:
        self._rng = random.Random(0)
        self._counts: Counter[tuple[str, bool]] = Counter()
        self._calls: dict[tuple[str, bool], dict[int, Call]] = {}

    def add(self, name: str, time: datetime, arguments: dict[str, Any], result: Any) -> None:
        kind = name, bool(result)
        self._counts[kind] = count = self._counts[kind] + 1
        place = count - 1 if count <= MAX_SAMPLES else int(self._rng.random() * count)
        if place < MAX_SAMPLES:
            self._calls.setdefault(kind, {})[place] = Call(name, time, _copied(arguments))

    def take(self, count: int) -> list[Call]:
        return [call for each in self._calls.values() for call in list(each.values())[-count:]]


def _copied(arguments: dict[str, Any]) -> dict[str, Any]:
    if arguments.get("trade") is None:
        return arguments
    trade = copy.copy(arguments["trade"])
    trade.custom_data = copy.deepcopy(trade.custom_data)
    return arguments | {"trade": trade}


def difference(call: Call, strategy: IStrategy, states: list[Callable[[], None]]) -> tuple[Any, Any] | None:
    """Returns the results in two states of the strategy, if they differ every time."""

    def result(enter: Callable[[], None]) -> Any:
        enter()
        try:
            with suppress(Exception):
                strategy.bot_loop_start(current_time=call.time)
            return getattr(strategy, call.name)(current_time=call.time, **_copied(call.arguments)) or False
        except Exception as error:
            return type(error).__name__

    first, second = map(result, states)
    if _is_same(first, second):
        return None
    expected = _REPETITIONS * list(zip((first, second), states, strict=True))
    return (first, second) if all(_is_same(value, result(state)) for value, state in expected) else None


def _is_same(first: Any, second: Any) -> bool:
    if isinstance(first, numbers.Real) and isinstance(second, numbers.Real):
        return math.isclose(first, second, rel_tol=1e-6) or (math.isnan(first) and math.isnan(second))
    return bool(first == second)
