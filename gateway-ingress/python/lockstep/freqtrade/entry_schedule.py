"""The entry signals of a backtest in the order of time, so that the bot can skip the candles between them."""

from __future__ import annotations

from collections.abc import Container

import numpy as np
from numpy.typing import NDArray

from lockstep.timers import NEVER


class EntrySchedule:
    def __init__(self, closes_ns: dict[str, NDArray[np.int64]]) -> None:
        """`closes_ns` are those of each pair's signals."""
        self._closes_ns = {pair: np.append(each, NEVER) for pair, each in closes_ns.items()}
        self._next_ns = {pair: int(each[0]) for pair, each in self._closes_ns.items()}

    def advance(self, close_ns: int) -> list[str]:
        """Returns the pairs that may have a signal at this close."""
        due = [pair for pair, next_ns in self._next_ns.items() if next_ns <= close_ns]
        for pair in due:
            self._next_ns[pair] = self._closes_ns[pair].item(self._closes_ns[pair].searchsorted(close_ns, "right"))
        return due

    def next_ns(self, occupied: Container[str]) -> int:
        return min([next_ns for pair, next_ns in self._next_ns.items() if pair not in occupied], default=NEVER)
