"""The closed bars of an instrument as NumPy arrays."""

from __future__ import annotations

import numbers
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from lockstep.instrument import Instrument

if TYPE_CHECKING:
    import pandas as pd

FIELDS = ("open", "high", "low", "close", "volume")
MAX_STAGED_BARS = 1024


class Columns(NamedTuple):
    """The signal columns of an instrument. In a backtest they include later rows, which callbacks must not see."""

    close_ns: NDArray[np.int64]
    values: dict[str, NDArray[Any]]
    read: set[str]
    """The names that callbacks have read, of any instrument."""

    def row(self, time_ns: int) -> int:
        """The last row that had closed by a time."""
        return int(self.close_ns.searchsorted(time_ns, "right")) - 1

    def until(self, name: str, time_ns: int) -> NDArray[Any]:
        if name not in self.values:
            known = ", ".join(map(str, self.values)) or "none"
            raise KeyError(f"no column {name!r} (available: {known}): add it in signals, and read it after the warm-up")
        self.read.add(name)
        return self.values[name][: self.row(time_ns) + 1]


class History:
    """The latest bars, oldest first, as read-only float arrays. Later bars do not change it."""

    # `BarBuffer.latest` sets them. A constructor would double the cost of `Bot.history`.
    __slots__ = ("_close_ns", "_columns", "_length_ns", "_rows", "_signals")
    _columns: list[NDArray[np.float64]]
    _rows: slice
    _signals: Columns
    _close_ns: int
    _length_ns: int

    def __len__(self) -> int:
        return int(self._rows.stop - self._rows.start)

    def __getitem__(self, name: str) -> NDArray[Any]:
        """Returns a signal column. Only the shortest time frame has them."""
        values = self._signals.until(name, self._close_ns)
        return values[max(0, len(values) - len(self)) :]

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

    @property
    def open_time(self) -> NDArray[np.datetime64]:
        """The open times, by which `lockstep.history` and `Bot.signals` index candles."""
        return self.time - np.timedelta64(self._length_ns, "ns")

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
        self.signals = Columns(np.empty(0, np.int64), {}, set())
        self.main = self
        self._capacity = 2 * keep + MAX_STAGED_BARS
        # As ratios of whole numbers, so that each value is rounded once.
        self._tick_ratio = tuple(map(float, instrument.price(1).as_integer_ratio()))
        self._lot_ratio = tuple(map(float, instrument.quantity(1).as_integer_ratio()))
        self._allocate(0)

    def _allocate(self, kept: int) -> None:
        columns = [np.empty(self._capacity) for _ in FIELDS]
        if kept:
            for column, old in zip(columns, self.columns, strict=True):
                column[:kept] = old[self.size - kept : self.size]
        self._storage = columns
        # A memoryview stores one value several times faster than NumPy.
        self._writable: list[Any] = [column.data for column in columns]
        self.columns: list[NDArray[np.float64]] = [column.view() for column in columns]
        for column in self.columns:
            column.flags.writeable = False
        self.size = kept

    def clear(self) -> None:
        self._allocate(0)

    def latest(self, bars: int | None) -> History:
        if type(bars) is not int or not 0 < bars <= self.keep:
            bars = _count(bars, self.keep)
        size = self.size
        history = History()
        history._columns = self.columns
        history._rows = slice(size - bars if size > bars else 0, size)
        history._close_ns = self.close_ns
        history._length_ns = self.length_ns
        history._signals = self.signals
        return history

    def append(self, values: list[int]) -> None:
        """Adds a bar: closing time, four prices in ticks, and the volume in lots."""
        if self.size == self._capacity:
            self._allocate(self.keep)
        at = self.size
        multiplier, divisor = self._tick_ratio
        opens, highs, lows, closes, volumes = self._writable
        self.close_ns, first, high, low, last, lots = values
        opens[at] = multiplier * first / divisor
        highs[at] = multiplier * high / divisor
        lows[at] = multiplier * low / divisor
        closes[at] = multiplier * last / divisor
        volumes[at] = self._lot_ratio[0] * lots / self._lot_ratio[1]
        self.size = at + 1

    def stage(self, rows: NDArray[np.int64]) -> None:
        """Stores bars as `append` does, but beyond `size`: each becomes visible when the caller increments that."""
        if self.size + len(rows) > self._capacity:
            self._allocate(self.keep)
        for field, values in enumerate(self.floats(rows)):
            self._storage[field][self.size : self.size + len(rows)] = values

    def floats(self, rows: NDArray[np.int64]) -> list[NDArray[Any]]:
        """Converts the engine's bars to an array for each field."""
        ratios = [*4 * [self._tick_ratio], self._lot_ratio]
        return [multiplier * rows[:, field] / divisor for field, (multiplier, divisor) in enumerate(ratios, 1)]


def _count(bars: object, keep: int) -> int:
    if bars is None:
        return keep
    if isinstance(bars, bool) or not isinstance(bars, numbers.Integral):
        raise TypeError(f"the number of bars must be an int, but is {type(bars).__name__} {bars!r:.60}")
    if not 0 < int(bars) <= keep:
        remedy = ": raise max_history in the class" if int(bars) > 0 else ""
        raise ValueError(f"the number of bars must be from 1 to {keep}, but is {bars}{remedy}")
    return int(bars)
