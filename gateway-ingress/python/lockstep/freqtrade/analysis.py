"""Calls the populate methods, and keeps their results for the callbacks."""

from __future__ import annotations

import math
from functools import cached_property, partial
from itertools import islice
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import FIELDS
from lockstep.freqtrade.api.helpers import merge_informative_pair
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.definition import Definition
from lockstep.signals.calculation import nanoseconds

# The number of candles that a live bot analyses, like Freqtrade on Binance.
WINDOW = 1_000

_MAX_REASONS = 8
_SIGNALS = ("enter_long", "enter_short", "exit_long", "exit_short")
_TAGS = ("enter_tag", "exit_tag")
_STANDARD = {"date", *FIELDS, *_SIGNALS, *_TAGS, "buy", "sell"}
_OLD_COLUMNS = {"enter_long": "buy", "exit_long": "sell", "enter_tag": "buy_tag"}


class Analysis:
    """One pair's candles with all columns. In a backtest, the rows after `row` are in the future."""

    def __init__(self, definition: Definition, strategy: IStrategy, pair: str) -> None:
        frame = strategy.dp.get_pair_dataframe(pair)
        self.row = -1
        self._open_ns = nanoseconds(frame["date"])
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
        frame = self._checked("populate_indicators", strategy.populate_indicators(frame, {"pair": pair})).copy()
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
        self._frame: pd.DataFrame = frame
        names = frame.columns.drop_duplicates(keep=False)
        self._inputs = {name: frame[name].to_numpy() for name in names if name not in unread}
        self.flags = {name: self._flag(name, strategy.can_short) for name in _SIGNALS}

    def _checked(self, method: str, frame: object) -> pd.DataFrame:
        if not isinstance(frame, pd.DataFrame) or len(frame) != len(self._open_ns):
            found = f"{len(frame)} rows" if isinstance(frame, pd.DataFrame) else type(frame).__name__
            raise ValueError(f"{method} must return its DataFrame of {len(self._open_ns)} rows, but returned {found}")
        return frame

    def _flag(self, name: str, can_short: bool) -> NDArray[np.bool_]:
        if name not in self._frame or (name.endswith("short") and not can_short):
            return np.zeros(len(self._frame), bool)
        return np.asarray(self._frame[name].to_numpy(na_value=0) == 1)

    @cached_property
    def entries(self) -> list[int]:
        """For each row, 1 to buy, -1 to sell short, or 0. Conflicting signals cancel an entry."""
        long, short, exit_long, exit_short = self.flags.values()
        return list(np.select([long & ~(short | exit_long), short & ~(long | exit_short)], [1, -1]).tolist())

    def advance(self, open_ns: int) -> None:
        """Moves to the candle that has just closed."""
        self.row += 1
        if self.row == len(self._open_ns) or self._open_ns.item(self.row) != open_ns:
            self.row = int(self._open_ns.searchsorted(open_ns, "right")) - 1

    @cached_property
    def _tags(self) -> dict[str, NDArray[Any]]:
        return {name: self._frame[name].to_numpy() for name in _TAGS if name in self._frame}

    def tag(self, name: str) -> str | None:
        value = self._tags[name].item(self.row) if name in self._tags else None
        return value if isinstance(value, str) and value else None

    def reasons(self) -> dict[str, float]:
        """The latest values of the first indicators that decisions read, for `archive why`."""
        numbers = ((name, each.item(self.row)) for name, each in self._inputs.items() if each.dtype == float)
        return dict(islice((each for each in numbers if math.isfinite(each[1])), _MAX_REASONS))

    def closed_rows(self) -> pd.DataFrame:
        return self._frame.iloc[max(0, self.row + 1 - WINDOW) : self.row + 1]

    def columns(self) -> dict[str, NDArray[Any]]:
        """The columns that decisions read, for the look-ahead check. The prefix keeps them from trading directly."""
        return {f"dataframe.{name}": values for name, values in (self._inputs | self.flags).items()}
