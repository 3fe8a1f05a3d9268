"""Selects and encodes the columns for the chart of a report. `Indicator.java` reads them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from lockstep.bars import BarBuffer
from lockstep.bridge.protocol import text, words

MAX_LINES = 16
_MAX_AUTOMATIC_LINES = 6


class Line(NamedTuple):
    """The pane "" is that of the candles."""

    name: str
    pane: str
    values: NDArray[Any]


def automatic(columns: Mapping[str, NDArray[Any]], close: NDArray[Any] | None) -> list[Line]:
    """The first numeric columns. One that stays near the price is drawn on the candles, any other in its own pane."""
    numeric = [(str(name), each) for name, each in columns.items() if each.dtype == float and np.isfinite(each).any()]
    return [
        Line(name, "" if close is not None and np.nanmedian(abs(each / close - 1)) < 0.1 else name, each)
        for name, each in numeric[:_MAX_AUTOMATIC_LINES]
    ]


def encode(lines: list[Line], buffer: BarBuffer, period_ns: int) -> bytes:
    if not lines:
        return words(0)
    close_ns = buffer.signals.close_ns
    first_ns = int(close_ns[0]) - buffer.length_ns
    first_ns -= first_ns % period_ns if period_ns > buffer.length_ns else 0
    period_ns = max(period_ns, buffer.length_ns)
    rows = close_ns.searchsorted(np.arange(first_ns, close_ns[-1], period_ns) + period_ns, "right") - 1
    parts = [words(len(lines))]
    for name, pane, values in lines:
        data = values[rows].astype("<f4").tobytes()
        parts += [text(name), text(pane), words(first_ns, period_ns, len(data)), data, bytes(-len(data) % 8)]
    return b"".join(parts)
