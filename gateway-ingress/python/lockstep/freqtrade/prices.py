"""The prices that callbacks get: those of the strategy's candles, or of the shorter ones of `callback_timeframe`."""

from __future__ import annotations

from typing import Any

from numpy.typing import NDArray

from lockstep.bot import Bot
from lockstep.freqtrade.analysis import Analysis
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book
from lockstep.signals.calculation import nanoseconds
from lockstep.timers import NEVER


class Prices:
    def __init__(self, bot: Bot, strategy: IStrategy, book: Book) -> None:
        self._bot = bot
        self._strategy = strategy
        self._book = book
        self._backtest_columns: dict[str, dict[str, NDArray[Any]]] = {}

    def close(self, symbol: str, analysis: Analysis) -> float:
        return self.latest(symbol, analysis, "close", 1)[0]

    def latest(self, symbol: str, analysis: Analysis, field: str, count: int) -> list[float]:
        """The high, low or close of the last `count` closed candles."""
        values: NDArray[Any]
        if not self._bot._has_detail_bars:
            values, end = getattr(analysis, field), analysis.row + 1
        elif self._bot._lockstep.is_backtest:
            columns, now_ns = self._columns(symbol), int(self._book.now.timestamp()) * 10**9
            values, end = columns[field], int(columns["close_ns"].searchsorted(now_ns, "right"))
        else:
            values = getattr(self._bot.history(symbol, count, self._strategy.callback_timeframe), field)
            end = len(values)
        return list(values[max(0, end - count) : end].tolist())

    def _columns(self, symbol: str) -> dict[str, NDArray[Any]]:
        """A backtest skips bars, so `Bot.history` lacks them."""
        if symbol not in self._backtest_columns:
            buffer = self._bot._lockstep.market.buffer(symbol, self._strategy.callback_timeframe)
            frame = self._strategy.dp.columns.known(buffer, NEVER, is_window=False)
            columns = {name: frame[name].to_numpy() for name in ("high", "low", "close")}
            self._backtest_columns[symbol] = columns | {"close_ns": nanoseconds(frame.index) + buffer.length_ns}
        return self._backtest_columns[symbol]
