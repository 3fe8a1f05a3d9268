"""Builds longer candles from shorter ones."""

from __future__ import annotations

import numpy as np
import pandas as pd

from lockstep.bars import FIELDS
from lockstep.signals.calculation import nanoseconds


def resample(candles: pd.DataFrame, source_ns: int, target_ns: int) -> pd.DataFrame:
    """Returns only the candles that begin and end within `candles`. Both frames are indexed by the opening time."""
    opens = nanoseconds(candles.index)
    starts = opens - opens % target_ns
    is_complete = (starts >= opens[:1]) & (starts + target_ns <= opens[-1:] + source_ns)
    starts, first_rows, counts = np.unique(starts[is_complete], return_index=True, return_counts=True)
    values = {name: candles[name].to_numpy()[is_complete] for name in FIELDS}
    columns = {
        "open": values["open"][first_rows],
        "high": np.maximum.reduceat(values["high"], first_rows),
        "low": np.minimum.reduceat(values["low"], first_rows),
        "close": values["close"][first_rows + counts - 1],
        "volume": np.add.reduceat(values["volume"], first_rows),
    }
    return pd.DataFrame(columns, pd.DatetimeIndex(starts.view("datetime64[ns]"), tz="UTC"))
