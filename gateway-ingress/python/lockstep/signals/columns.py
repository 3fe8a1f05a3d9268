"""Keeps the columns of a running bot up to date."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import FIELDS, BarBuffer, Columns
from lockstep.bot import Bot
from lockstep.bridge.market import Market
from lockstep.isolation import copied
from lockstep.signals.calculation import Calculation, candles_of, nanoseconds
from lockstep.signals.extras import with_extras

_MADE_UP_BARS = 300


class SignalColumns:
    """A backtest calculates them once, from all bars. A live bot calculates them from the bars that it keeps."""

    def __init__(
        self,
        bot: Bot,
        market: Market,
        all_bars: dict[tuple[int, int], NDArray[np.int64]],
        extras: Mapping[str, pd.DataFrame],
        on_call: Callable[[int], None],
    ) -> None:
        """`all_bars` is keyed by period and leg, and empty for a live bot. It is emptied, to save memory."""
        self.market = market
        self.cls = type(bot)
        self._attributes = copied(vars(bot))
        self._on_call = on_call
        self._all: dict[BarBuffer, pd.DataFrame] = {}
        self.read: set[str] = set()
        while all_bars:
            (period, leg), rows = all_bars.popitem()
            buffer = market.buffers[period][leg]
            self._all[buffer] = with_extras(candles_of(buffer, rows[:, 0], buffer.floats(rows)), buffer, extras)
        for buffer in market.main_buffers if self._all else ():
            if len(self._all[buffer]) >= max(1, market.timeframes[market.main_period].warmup):
                buffer.signals = self._calculate(buffer, self._all.__getitem__)

    def move_to(self, market: Market) -> None:
        """The instruments that stay keep their columns."""
        for symbol in market.main.keys() & self.market.main.keys():
            market.main[symbol].signals = self.market.main[symbol].signals
        self.market = market
        self._attributes["symbols"] = list(market.by_symbol)

    def update(self, *, keeps_current: bool = False) -> None:
        """To be called when bars have closed, and at a start."""
        for buffer in () if self._all else self.market.main_buffers:
            if keeps_current and buffer.close_ns in buffer.signals.close_ns[-1:]:
                continue
            if buffer.size and self.market.is_warm(buffer.instrument.symbol):
                buffer.signals = self._calculate(buffer, _window)

    def first_warm_row(self, leg: int) -> int | None:
        """The first row of a backtest at which the instrument can be traded."""
        warm_ns = 0
        for timeframe, buffers in zip(self.market.timeframes, self.market.buffers, strict=True):
            opens = nanoseconds(self._all[buffers[leg]].index)
            if len(opens) < timeframe.warmup:
                return None
            if timeframe.warmup:
                warm_ns = max(warm_ns, opens[timeframe.warmup - 1] + timeframe.length_ns)
        closes = self.market.main_buffers[leg].signals.close_ns
        row = int(np.searchsorted(closes, warm_ns))
        return row if row < len(closes) else None

    def has_full_windows(self, leg: int, time_ns: int) -> bool:
        """Whether a backtest has as many bars of each time frame as a live bot keeps."""
        buffers = (each[leg] for each in self.market.buffers)
        return all(len(self.known(each, time_ns, is_window=True)) == each.keep for each in buffers)

    def known(self, buffer: BarBuffer, time_ns: int, *, is_window: bool, factor: float = 0) -> pd.DataFrame:
        """A backtest's bars up to a time: all of them, or those that a live bot keeps.

        With a `factor`, a made-up future follows, in which prices and volumes have jumped by it.
        """
        frame = self._all[buffer]
        opens = nanoseconds(frame.index)
        end = int(opens.searchsorted(time_ns - buffer.length_ns, "right"))
        start = max(0, end - buffer.keep) if is_window else 0
        if not factor:
            return frame.iloc[start:end]
        frame = frame.iloc[start : int(opens.searchsorted(time_ns + _MADE_UP_BARS * buffer.main.length_ns))]
        factors = np.where(np.arange(len(frame)) < end - start, 1, factor)
        return frame.assign(**{field: frame[field].to_numpy() * factors for field in FIELDS})

    def recalculate(self, own: BarBuffer, row: int, *, is_window: bool, factor: float = 0) -> dict[str, NDArray[Any]]:
        """Returns the columns up to a row, from the bars that were `known` at its close."""
        time_ns = int(own.signals.close_ns[row])
        result = self._calculate(own, cache(lambda each: self.known(each, time_ns, is_window=is_window, factor=factor)))
        end = result.row(time_ns) + 1
        return {name: values[:end] for name, values in result.values.items()}

    def _calculate(self, own: BarBuffer, source: Callable[[BarBuffer], pd.DataFrame]) -> Columns:
        opens = nanoseconds(source(own).index)
        self._on_call(len(opens))
        values = Calculation(self.market, own, source).run(self.cls, self._attributes)
        return Columns(opens + own.length_ns, values, self.read)


def _window(buffer: BarBuffer) -> pd.DataFrame:
    history = buffer.latest(None)
    return candles_of(buffer, history.time.view(np.int64), [getattr(history, field) for field in FIELDS])
