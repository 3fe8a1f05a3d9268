"""The columns of a source DataFrame that the engine does not read."""

from __future__ import annotations

import re
from collections.abc import Mapping

import numpy as np
import pandas as pd

from lockstep.bars import FIELDS, BarBuffer
from lockstep.signals.calculation import nanoseconds, take


def extra_columns(candles: pd.DataFrame | Mapping[str, pd.DataFrame]) -> dict[str, pd.DataFrame]:
    """Returns them by symbol; "" stands for any. A frame needs unique open times, as its index or a datetime column."""
    extras = {}
    for symbol, frame in ({"": candles} if isinstance(candles, pd.DataFrame) else candles).items():
        times = frame.select_dtypes(["datetime", "datetimetz"]).columns
        if not isinstance(frame.index, pd.DatetimeIndex) and len(times):
            frame = frame.set_index(times[0])
        names = [name for name in frame if isinstance(name, str) and name.lower() not in (*FIELDS, "symbol")]
        if names and isinstance(frame.index, pd.DatetimeIndex) and frame.index.is_unique and len(frame) > 1:
            extras[_key(symbol)] = frame.loc[frame.index.notna(), names].sort_index()
    return extras


def _key(symbol: str) -> str:
    return re.sub(r"[-/_]", "", re.sub(r":.*", ".usdm", symbol).upper())


def with_extras(candles: pd.DataFrame, buffer: BarBuffer, extras: Mapping[str, pd.DataFrame]) -> pd.DataFrame:
    """Each bar gets the last source row that closed within it."""
    symbol = _key(buffer.instrument.symbol).partition(".")[0]
    keys = (symbol + (".USDM" if buffer.instrument.can_short else ".SPOT"), symbol, "")
    source = next((extras[key] for key in keys if key in extras), None)
    if source is None:
        return candles
    opens, times = nanoseconds(candles.index), nanoseconds(source.index)
    closes = times + np.diff(times).min()
    rows = np.searchsorted(closes, opens + buffer.length_ns, "right") - 1
    return candles.join(take(source, np.where(closes[rows] > opens, rows, -1), candles.index))
