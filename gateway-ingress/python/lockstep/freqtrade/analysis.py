"""Calls the populate methods, and keeps their results for the callbacks."""

from __future__ import annotations

import math
from datetime import datetime
from functools import partial
from itertools import islice
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import FIELDS
from lockstep.freqtrade.api.helpers import merge_informative_pair
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book
from lockstep.freqtrade.definition import Definition
from lockstep.freqtrade.overflow import Overflow
from lockstep.signals import chart
from lockstep.signals.calculation import nanoseconds
from lockstep.timers import NEVER

# The number of candles that a live bot analyses, like Freqtrade on Binance.
WINDOW = 1_000

_MAX_REASONS = 8
_SIGNALS = ("enter_long", "enter_short", "exit_long", "exit_short")
_TAGS = ("enter_tag", "exit_tag")
_STANDARD = {"date", *FIELDS, *_SIGNALS, *_TAGS, "buy", "sell"}
_OLD_COLUMNS = {"enter_long": "buy", "exit_long": "sell", "enter_tag": "buy_tag"}
DECISIONS = frozenset(f"dataframe.{name}" for name in _SIGNALS)


class Analysis:
    """One pair's candles with all columns. In a backtest, the rows after `row` are in the future."""

    def __init__(self, definition: Definition, strategy: IStrategy, pair: str) -> None:
        frame = strategy.dp.get_pair_dataframe(pair)
        self._book = Book.current
        self._located: tuple[datetime | None, int] = None, -1
        self.close_ns = nanoseconds(frame["date"]) + int(self._book.candle.total_seconds()) * 10**9
        self.high, self.low, self.close = (frame[name].to_numpy(copy=True) for name in ("high", "low", "close"))
        for method, each in definition.informatives:
            other = each.pair(pair, strategy.stake_currency)
            candles = strategy.dp.get_pair_dataframe(other, each.timeframe, each.candle_type or "")
            rename = partial(each.column, other)
            added = getattr(strategy, method)(candles, {"pair": other, "timeframe": each.timeframe})
            added = added.rename(columns=rename)
            frame = merge_informative_pair(
                frame, added, strategy.timeframe, each.timeframe, each.ffill, False, rename("date")
            )
        frame = self._checked("populate_indicators", strategy.populate_indicators(frame, {"pair": pair}))
        frame = frame.copy(deep=False)
        unread = {name for name in frame.columns if not definition.source.is_decisive(name)} | _STANDARD
        for tag in _TAGS:
            frame[tag] = pd.Series("", frame.index, object)
        for method in ("populate_entry_trend", "populate_exit_trend"):
            frame = self._checked(method, getattr(strategy, method)(frame, {"pair": pair}))
        # pandas gives a column this type if it is created by an assignment to no rows.
        for name in [name for name, dtype in frame.dtypes.items() if dtype.kind == "V"]:
            frame[name] = np.nan
        for new, old in _OLD_COLUMNS.items():
            if old in frame and (new not in frame or (frame[new] == "").all()):
                frame[new] = frame[old]
        self.flags = {name: _flag(frame, name, strategy.can_short) for name in _SIGNALS}
        long, short, exit_long, exit_short = self.flags.values()
        self.entries = (long & ~(short | exit_long)).astype(np.int8) - (short & ~(long | exit_short))
        """For each row, 1 to buy, -1 to sell short, or 0. Conflicting signals cancel an entry."""
        self._frame = frame if definition.has_callbacks else pd.DataFrame()
        self._is_consolidated = False
        names = frame.columns.drop_duplicates(keep=False)
        self._inputs = {name: frame[name].to_numpy() for name in names if name not in unread}
        # A view of one column would keep all of them in memory.
        floats = ((name, each.copy()) for name, each in self._inputs.items() if each.dtype == float)
        self._reasons = dict(islice(floats, _MAX_REASONS))
        self._signal_rows = np.flatnonzero(long | short | exit_long | exit_short)
        self._tags = {name: frame[name].to_numpy()[self._signal_rows] for name in _TAGS if name in frame}
        self._plotted = [
            chart.Line(name, pane, frame[name].to_numpy(np.float32, na_value=np.nan))
            for pane, name in _plotted(strategy)
            if name in names and pd.api.types.is_numeric_dtype(frame[name])
        ][: chart.MAX_LINES]

    def _checked(self, method: str, frame: object) -> pd.DataFrame:
        if not isinstance(frame, pd.DataFrame) or len(frame) != len(self.close_ns):
            found = f"{len(frame)} rows" if isinstance(frame, pd.DataFrame) else type(frame).__name__
            raise ValueError(f"{method} must return its DataFrame of {len(self.close_ns)} rows, but returned {found}")
        return frame

    @property
    def row(self) -> int:
        """That of the last closed candle."""
        now = self._book.now
        if self._located[0] is not now:
            self._located = now, self.row_at(int(now.timestamp()) * 10**9)
        return self._located[1]

    def row_at(self, time_ns: int) -> int:
        return int(self.close_ns.searchsorted(time_ns, "right")) - 1

    def next_exit_ns(self, is_short: bool) -> int:
        """The close of the next candle with an exit signal."""
        later = self.flags["exit_short" if is_short else "exit_long"][self.row + 1 :]
        return int(self.close_ns[self.row + 1 + later.argmax()]) if len(later) and later[later.argmax()] else NEVER

    def tag(self, name: str) -> str | None:
        """To be called in a row with a signal."""
        value = self._tags[name].item(self._signal_rows.searchsorted(self.row)) if name in self._tags else None
        return value if isinstance(value, str) and value else None

    def reasons(self) -> dict[str, float]:
        """The latest values of the first indicators that decisions read, for `archive why`."""
        row = self.row
        return {name: value for name, each in self._reasons.items() if math.isfinite(value := each.item(row))}

    def limit_memory(self, overflow: Overflow) -> None:
        if overflow.is_needed(self.close.nbytes * (self._frame.shape[1] + len(self._reasons) + len(self._plotted))):
            columns = self._consolidated(), self._reasons, self._plotted, self.high, self.low, self.close
            self._frame, self._reasons, self._plotted, self.high, self.low, self.close = overflow.store(columns)

    def _consolidated(self) -> pd.DataFrame:
        """A copy has one array for each type, which makes reading a row several times faster."""
        if not self._is_consolidated:
            self._frame, self._is_consolidated = self._frame.copy(), True
        return self._frame

    def closed_rows(self) -> pd.DataFrame:
        return self._consolidated().iloc[max(0, self.row + 1 - WINDOW) : self.row + 1]

    def take_columns(self, *, has_inputs: bool) -> dict[str, NDArray[Any]]:
        """The columns for the look-ahead check, with a prefix that keeps them from trading directly.

        Afterwards, only the inputs that `reasons` shows stay in memory.
        """
        columns = self._inputs | self.flags if has_inputs else self.flags
        self._inputs = {}
        return {f"dataframe.{name}": values for name, values in columns.items()}

    def lines(self) -> list[chart.Line]:
        return self._plotted or chart.automatic(self._reasons, self.close)


def _flag(frame: pd.DataFrame, name: str, can_short: bool) -> NDArray[np.bool_]:
    if name not in frame or (name.endswith("short") and not can_short):
        return np.zeros(len(frame), bool)
    return np.asarray(frame[name].to_numpy(na_value=0) == 1)


def _plotted(strategy: Any) -> list[tuple[str, str]]:
    """The panes and columns of `plot_config`. Freqtrade trades a strategy even if that is invalid."""
    try:
        panes = {"": strategy.plot_config.get("main_plot", {}), **strategy.plot_config.get("subplots", {})}
        return [(str(pane), str(name)) for pane, names in panes.items() for name in names]
    except Exception:
        return []
