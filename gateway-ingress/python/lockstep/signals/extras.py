"""The columns of a source DataFrame that the engine does not read."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np
import pandas as pd

from lockstep.bars import FIELDS, BarBuffer
from lockstep.bridge.names import parse
from lockstep.errors import warn
from lockstep.signals.calculation import nanoseconds, take

_SYMBOLS = ("symbol", "pair", "ticker")
_TIMES = ("open_time", "opentime", "open time", "timestamp", "datetime", "date", "time")


def extra_columns(candles: pd.DataFrame | Mapping[str, pd.DataFrame]) -> dict[str, pd.DataFrame]:
    """Returns them by symbol, indexed by open time; "" stands for any symbol."""
    extras = {}
    exchanges = {} if isinstance(candles, pd.DataFrame) else exchanges_of(candles)
    # The data of a single exchange may be traded under another's names, so its keys omit the exchange.
    has_several = len(set(exchanges.values())) > 1
    for key, frame in ({"": candles} if isinstance(candles, pd.DataFrame) else candles).items():
        frame = frame.reset_index() if isinstance(frame.index, pd.MultiIndex) else frame
        lower = {name.lower(): name for name in frame if isinstance(name, str)}
        names = [name for each, name in lower.items() if each not in (*FIELDS, *_SYMBOLS, *_TIMES)]
        if not names:
            continue
        times = _open_times(frame, lower)
        if times is None:
            warn(f"the further columns {', '.join(names)} are not passed to the bot: give the frame a DatetimeIndex")
            continue
        frame = frame.set_axis(times)[times.notna()]
        column = next((lower[each] for each in _SYMBOLS if each in lower and not key), None)
        for symbol, rows in frame.groupby(column, observed=True) if column else [(key, frame)]:
            if len(unique := _without_repetitions(rows[names])) > 1:
                extras[_key(str(symbol), exchanges[key] if has_several else "")] = unique.sort_index()
    return extras


def _open_times(frame: pd.DataFrame, lower: dict[str, str]) -> pd.DatetimeIndex | None:
    if isinstance(frame.index, pd.DatetimeIndex):
        return frame.index
    candidates = [
        *(frame[lower[name]] for name in _TIMES if name in lower),
        *(column for _, column in frame.select_dtypes(["datetime", "datetimetz"]).items()),
    ]
    if not candidates or ("date" in lower and "time" in lower):
        return None
    times = candidates[0]
    try:
        if not pd.api.types.is_numeric_dtype(times):
            return pd.DatetimeIndex(pd.to_datetime(times, utc=True, format="ISO8601"))
        unit: Any = {10: "s", 13: "ms", 16: "us", 19: "ns"}[len(str(int(times.max())))]
        return pd.DatetimeIndex(pd.to_datetime(times, utc=True, unit=unit))
    except (ValueError, KeyError):
        return None


def _without_repetitions(frame: pd.DataFrame) -> pd.DataFrame:
    repeated = frame.index.duplicated()
    if repeated.any():
        warn(f"{repeated.sum()} rows repeat a time, such as {frame.index[repeated][0]}: further columns use the first")
    return frame[~repeated]


def exchanges_of(keys: Iterable[str]) -> dict[str, str]:
    """The exchange of each key of the candles; empty if none names one. Alone, .spot and .usdm name only a market."""
    names = {key: parse(key) for key in keys}
    if not any(name.exchange or name.suffix == "LINEAR" for name in names.values()):
        return {}
    return {key: name.home.lower() or "binance" for key, name in names.items()}


def _key(symbol: str, exchange: str) -> str:
    name = parse(symbol)
    market = {"derivative": ".USDM", "spot": ".SPOT"}.get(name.market, "")
    return (f"{exchange}:" if exchange else "") + name.pair + market


def with_extras(candles: pd.DataFrame, buffer: BarBuffer, extras: Mapping[str, pd.DataFrame]) -> pd.DataFrame:
    """Each bar gets the last source row that closed within it."""
    instrument = buffer.instrument
    pair = parse(instrument.symbol).pair
    names = (pair + (".USDM" if instrument.can_short else ".SPOT"), pair)
    keys = (*(f"{instrument.exchange}:{each}" for each in names), *names, "")
    source = next((extras[key] for key in keys if key in extras), None)
    if source is None:
        return candles
    opens, times = nanoseconds(candles.index), nanoseconds(source.index)
    closes = times + np.sort(np.diff(times))[(len(times) - 2) // 2]  # the usual distance is the length
    rows = np.searchsorted(closes, opens + buffer.length_ns, "right") - 1
    return candles.join(take(source, np.where(closes[rows] > opens, rows, -1), candles.index))
