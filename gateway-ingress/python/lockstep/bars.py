"""The closed bars of an instrument as NumPy arrays."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from lockstep.instrument import Instrument

if TYPE_CHECKING:
    import pandas as pd

FIELDS = ("open", "high", "low", "close", "volume")
_SPARE_BARS = 1024


class History:
    """The latest bars, oldest first, as read-only float arrays. Later bars do not change it."""

    __slots__ = ("_close_ns", "_columns", "_length_ns", "_rows")

    def __init__(self, columns: list[NDArray[np.float64]], rows: slice, close_ns: int, length_ns: int) -> None:
        self._columns = columns
        self._rows = rows
        self._close_ns = close_ns
        self._length_ns = length_ns

    def __len__(self) -> int:
        return int(self._rows.stop - self._rows.start)

    @property
    def open(self) -> NDArray[np.float64]:
        return self._columns[0][self._rows]

    @property
    def high(self) -> NDArray[np.float64]:
        return self._columns[1][self._rows]

    @property
    def low(self) -> NDArray[np.float64]:
        return self._columns[2][self._rows]

    @property
    def close(self) -> NDArray[np.float64]:
        return self._columns[3][self._rows]

    @property
    def volume(self) -> NDArray[np.float64]:
        return self._columns[4][self._rows]

    @property
    def time(self) -> NDArray[np.datetime64]:
        """The closing times, in UTC."""
        return (self._close_ns - self._length_ns * np.arange(len(self) - 1, -1, -1)).astype("datetime64[ns]")

    def to_pandas(self) -> pd.DataFrame:
        """Returns a copy, indexed by closing time."""
        import pandas as pd

        index = pd.DatetimeIndex(self.time, tz="UTC", name="time")
        return pd.DataFrame({field: getattr(self, field) for field in FIELDS}, index=index)

    def __repr__(self) -> str:
        return f"History({len(self)} bars)"


class BarBuffer:
    """The bars of one instrument in one time frame. Stored bars are never overwritten, so a `History` stays valid."""

    def __init__(self, instrument: Instrument, timeframe: str, length_ns: int, keep: int) -> None:
        self.instrument = instrument
        self.timeframe = timeframe
        self.length_ns = length_ns
        self.keep = keep
        self.close_ns = 0
        self.size = 0
        self._capacity = 2 * keep + _SPARE_BARS
        # Whole numbers, so that each division is rounded once.
        self._multiplier: int = 10 ** max(0, instrument.price_exponent)
        self._divisor: int = 10 ** max(0, -instrument.price_exponent)
        self._allocate(0)

    def _allocate(self, kept: int) -> None:
        columns = [np.empty(self._capacity) for _ in FIELDS]
        if kept:
            for column, old in zip(columns, self.columns, strict=True):
                column[:kept] = old[self.size - kept : self.size]
        # A memoryview stores one value several times faster than NumPy.
        self._writable: list[Any] = [column.data for column in columns]
        self.columns: list[NDArray[np.float64]] = [column.view() for column in columns]
        for column in self.columns:
            column.flags.writeable = False
        self.size = kept

    def clear(self) -> None:
        self._allocate(0)

    def append(self, values: list[int]) -> None:
        """Adds a bar: closing time, four prices in ticks, and the volume in lots."""
        if self.size == self._capacity:
            self._allocate(self.keep)
        at, multiplier, divisor = self.size, self._multiplier, self._divisor
        opens, highs, lows, closes, volumes = self._writable
        self.close_ns, first, high, low, last, lots = values
        opens[at] = first * multiplier / divisor
        highs[at] = high * multiplier / divisor
        lows[at] = low * multiplier / divisor
        closes[at] = last * multiplier / divisor
        volumes[at] = lots * self.instrument.units_per_lot / 100_000_000
        self.size = at + 1
