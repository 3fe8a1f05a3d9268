"""Calls a bot's `signals` on the candles that had closed by a given time."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NoReturn, cast

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import FIELDS, BarBuffer
from lockstep.bot import Bot
from lockstep.bridge.context import Context
from lockstep.bridge.market import Market
from lockstep.isolation import copied


def nanoseconds(index: Any) -> NDArray[np.int64]:
    return np.asarray(index.values, "datetime64[ns]").view(np.int64)


def candles_of(buffer: BarBuffer, close_ns: NDArray[np.int64], fields: list[NDArray[np.float64]]) -> pd.DataFrame:
    index = pd.DatetimeIndex((close_ns - buffer.length_ns).view("datetime64[ns]"), tz="UTC", name="time")
    return pd.DataFrame(dict(zip(FIELDS, fields, strict=True)), index=index)


def take(values: Any, rows: NDArray[np.intp], index: pd.Index[Any]) -> Any:
    """Selects rows of a Series or DataFrame. Row -1 is missing, which for a condition is false."""
    if isinstance(values, pd.DataFrame):
        return pd.DataFrame({name: take(values[name], rows, index) for name in values}, index=index)
    missing = {"fill_value": False} if values.dtype == bool else {}
    return values.reset_index(drop=True).reindex(rows, **missing).set_axis(index)


class Calculation:
    """One call of `signals`. It replaces the bot's context, so the bot can read nothing but these candles."""

    def __init__(self, market: Market, own: BarBuffer, source: Callable[[BarBuffer], pd.DataFrame]) -> None:
        self._market = market
        self._own = own
        self._source = source
        self._index = source(own).index

    def __getattr__(self, name: str) -> NoReturn:
        raise RuntimeError("signals can use only its frame, parameters, self.candles and self.align: use a callback")

    def candles(self, symbol: str | None, timeframe: str | None) -> pd.DataFrame:
        buffer = self._market.buffer(symbol or self._own.instrument.symbol, timeframe)
        frame = self._source(buffer).copy()
        frame.attrs = {"symbol": buffer.instrument.symbol}
        return frame

    def align(self, values: Any, timeframe: str) -> Any:
        if not isinstance(getattr(values, "index", None), pd.DatetimeIndex):
            raise TypeError("align needs a Series or DataFrame with the index of self.candles")
        closes = nanoseconds(values.index) + self._market.buffer(self._own.instrument.symbol, timeframe).length_ns
        rows = np.searchsorted(closes, nanoseconds(self._index) + self._own.length_ns, "right") - 1
        return take(values, rows, self._index)

    def run(self, cls: type[Bot], attributes: dict[str, Any]) -> dict[Any, NDArray[Any]]:
        """Uses a new instance, so that no attribute carries later data to a callback or to another call."""
        bot = object.__new__(cls)
        vars(bot).update(copied(attributes))
        bot._lockstep = cast(Context, self)
        frame = self.candles(None, None)
        result = bot.signals(frame)
        result = frame if result is None else result
        if not isinstance(result, pd.DataFrame) or not result.index.equals(self._index):
            raise ValueError("signals must return its DataFrame with the same rows and index: do not drop or sort rows")
        if not result.columns.is_unique:
            raise ValueError(f"signals returned the column {result.columns[result.columns.duplicated()][0]!r} twice")
        return {name: _array(column) for name, column in result.items()}


def _array(column: pd.Series[Any]) -> NDArray[Any]:
    """A missing condition becomes false, because NaN would be true in a callback's `if`."""
    values: NDArray[Any]
    if column.dtype in (float, bool):
        values = np.array(column.values)
    elif pd.api.types.infer_dtype(column) == "boolean":
        values = column.astype("boolean").to_numpy(bool, na_value=False)
    elif pd.api.types.is_numeric_dtype(column):
        values = column.astype(float).to_numpy()
    else:
        values = column.to_numpy(object, copy=True)
        values[pd.isna(values)] = None
    values.flags.writeable = False
    return values
