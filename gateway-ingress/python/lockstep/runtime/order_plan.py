"""Encodes the actions of signal columns in advance, so that a backtest trades them without calling Python.

`OrderPlan.java` reads the result. The records are those that `Intents` would write at each bar.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import numpy as np
from numpy.typing import NDArray

from lockstep.bars import BarBuffer
from lockstep.bridge import protocol
from lockstep.bridge.intents import EXIT_KINDS, MAX_RESPONSE_BYTES, tag_records
from lockstep.bridge.protocol import text, words
from lockstep.instrument import Instrument
from lockstep.runtime.column_orders import ENTRIES, EXITS, Action

_MAX_TAGS = 100
_MAX_TICKS = 10**13
_MAX_WEIGHT = 100


def encode(buffer: BarBuffer, actions: list[Action]) -> bytes:
    """Returns nothing if a value may deserve an error or a warning: the bot is then called at each bar."""
    try:
        rules = [rule for each in actions for rule in _Runs(buffer, each).rules()]
    except (ValueError, TypeError):
        return b""
    return words(len(rules)) + b"".join(rules) if sum(map(len, rules)) < 3 * MAX_RESPONSE_BYTES else b""


class _Runs:
    """The stretches of rows in which an action has the same sides and value."""

    def __init__(self, buffer: BarBuffer, action: Action) -> None:
        self._column, sides, values = action
        self._instrument = buffer.instrument
        changes = np.flatnonzero((sides[1:] != sides[:-1]) | (values[1:] != values[:-1]))
        firsts, lasts = np.append(0, changes + 1), np.append(changes, len(sides) - 1)
        firsts, lasts = firsts[sides[firsts] != 0], lasts[sides[firsts] != 0]
        self._values = values[firsts]
        self._closes = buffer.signals.values.get("close", np.full(len(sides), np.inf))[firsts]
        self._table = np.column_stack([buffer.signals.close_ns[firsts], buffer.signals.close_ns[lasts], sides[firsts]])

    def rules(self) -> Iterator[bytes]:
        column, values, leg = self._column, self._values, self._instrument.leg
        if column == "enter_tag":
            tags = set(values) - {""}
            _require(len(tags) <= _MAX_TAGS)
            yield from (self._rule(tag_records(leg, tag), 0, protocol.LOG, values == tag) for tag in tags)
            return
        _require(values.dtype == float)
        if column in (*ENTRIES, *EXITS, "weight"):
            reason = values if column == "weight" else np.ones(1)
            yield self._rule(words(protocol.BECAUSE, leg, 0) + text(column), 2, reason.view(np.int64))
        if column in EXITS:
            _require((values >= 0) & (values <= 1))
            yield self._rule(words(protocol.TARGET_LOTS, leg, 0), 2, 0, values == 1)
            yield self._rule(words(protocol.MANAGE, leg, protocol.PARTIAL_EXIT, 0, 0), 3, _ppm(values), values < 1)
        elif column in (*ENTRIES, "weight"):
            low, high = (-_MAX_WEIGHT, _MAX_WEIGHT) if self._instrument.can_short else (0, 1)
            _require((values >= (0 if column == "enter_long" else low)) & (values <= high))
            yield self._rule(words(protocol.TARGET_WEIGHT, leg, 0), 2, np.rint(values * 1e9))
        elif column == "trailing_stop":
            _require((values == 0) | ((values >= 1e-6) & (values <= 0.5)))
            yield self._rule(words(protocol.EXIT, leg, EXIT_KINDS.index(column), 0), 3, _ppm(values))
        else:
            _require((values == 0) | (values >= np.minimum(1, self._closes / 4)))
            ticks = _ticks(self._instrument, values)
            if column == "trailing_activation":
                yield self._rule(words(protocol.MANAGE, leg, protocol.TRAILING_ACTIVATION, 0, 0), 3, ticks)
            else:
                yield self._rule(words(protocol.EXIT, leg, EXIT_KINDS.index(column), 0), 3, ticks)

    def _rule(self, records: bytes, index: int, word: Any, selected: Any = slice(None)) -> bytes:
        """In each selected run, `word` replaces the word of the records that has this index."""
        runs = np.column_stack([self._table, np.broadcast_to(word, len(self._table)).astype(np.int64)])[selected]
        return words(len(records)) + records + words(index, runs.nbytes) + bytes(runs.tobytes())


def _require(condition: Any) -> None:
    if not np.all(condition):
        raise ValueError("an unusual value")


def _ppm(fractions: NDArray[np.float64]) -> NDArray[np.float64]:
    """Without the noise of floats, which would decide a tie."""
    return np.rint(np.round(fractions * 1e6, 9))


def _ticks(instrument: Instrument, prices: NDArray[np.float64]) -> NDArray[np.float64]:
    """A price counts as its first 15 digits, so only one that lies just below a tie needs exact arithmetic."""
    multiplier, divisor = map(float, instrument.price(1).as_integer_ratio())
    counts = prices * divisor / multiplier
    _require(counts < _MAX_TICKS)
    ticks = np.floor(np.nextafter(counts, np.inf) + 0.5)
    for at in np.flatnonzero(ticks != np.floor(counts * (1 + 1e-14) + 0.5)):
        ticks[at] = instrument.ticks(float(prices[at]), "nearest")
    return np.asarray(np.maximum(ticks, prices > 0))
