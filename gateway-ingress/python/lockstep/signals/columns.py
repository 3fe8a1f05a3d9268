"""Keeps the columns of a running bot up to date."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import FIELDS, BarBuffer, Columns
from lockstep.bot import Bot
from lockstep.bridge.market import Market
from lockstep.isolation import copied
from lockstep.signals.calculation import Calculation, candles_of, nanoseconds
from lockstep.signals.extras import with_extras


class SignalColumns:
    """A backtest calculates them once, from all bars. A live bot calculates them from the bars that it keeps."""

    def __init__(
        self,
        bot: Bot,
        market: Market,
        all_bars: Mapping[tuple[int, int], NDArray[np.int64]],
        extras: Mapping[str, pd.DataFrame],
        on_call: Callable[[], None],
    ) -> None:
        """`all_bars` is keyed by period and leg, and empty for a live bot."""
        self.market = market
        self.cls = type(bot)
        self._attributes = copied(vars(bot))
        self._on_call = on_call
        self._all: dict[BarBuffer, pd.DataFrame] = {}
        for (period, leg), rows in all_bars.items():
            buffer = market.buffers[period][leg]
            self._all[buffer] = with_extras(candles_of(buffer, rows[:, 0], buffer.floats(rows)), buffer, extras)
        for buffer in market.buffers[-1] if all_bars else ():
            if len(self._all[buffer]) >= max(1, market.timeframes[-1].warmup):
                buffer.signals = self._calculate(buffer, self._all.__getitem__)

    def update(self) -> None:
        """To be called when bars have closed."""
        for buffer in () if self._all else self.market.buffers[-1]:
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
        closes = self.market.buffers[-1][leg].signals.close_ns
        row = int(np.searchsorted(closes, warm_ns))
        return row if row < len(closes) else None

    def recalculate(self, own: BarBuffer, row: int, *, is_window: bool) -> Columns:
        """Uses a backtest's bars up to a row: all of them, or those that a live bot keeps."""

        @cache
        def source(buffer: BarBuffer) -> pd.DataFrame:
            frame = self._all[buffer]
            end = int(np.searchsorted(nanoseconds(frame.index), own.signals.close_ns[row] - buffer.length_ns, "right"))
            return frame.iloc[max(0, end - buffer.keep) if is_window else 0 : end]

        return self._calculate(own, source)

    def _calculate(self, own: BarBuffer, source: Callable[[BarBuffer], pd.DataFrame]) -> Columns:
        self._on_call()
        values = Calculation(self.market, own, source).run(self.cls, self._attributes)
        return Columns(nanoseconds(source(own).index) + own.length_ns, values)


def _window(buffer: BarBuffer) -> pd.DataFrame:
    history = buffer.latest(None)
    return candles_of(buffer, history.time.view(np.int64), [getattr(history, field) for field in FIELDS])
