"""Decodes the common case of a read-ahead batch at once: steps that each close a bar of the same instruments."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from lockstep.bars import MAX_STAGED_BARS, BarBuffer
from lockstep.bridge import protocol
from lockstep.bridge.market import Market
from lockstep.events import Bar

# The record BAR: type, period, leg, whether it has a callback, and six values.
_BAR_HEADER = 4
_BAR_WORDS = 10


class BarRun(NamedTuple):
    """Each step has the log's time, the closing time, and one bar for each buffer, in which it is staged."""

    buffers: list[BarBuffer]
    steps: Iterator[tuple[int, int, tuple[Bar, ...]]]
    end: int


def stage_bar_run(market: Market, frame: memoryview, at: int) -> BarRun | None:
    """Returns the steps from `at` on that have the same records as the first, if that has only bars of one period."""
    end = at
    while frame[end] == protocol.BAR and frame[end + 1] == frame[at + 1] and frame[end + 3]:
        end += _BAR_WORDS
    if end == at or frame[end] != protocol.BARS_CLOSED or frame[end + 2] != protocol.STEP:
        return None
    width = end + 3 - at
    starts = range(0, end - at, _BAR_WORDS)
    count = min((len(frame) - at) // width, MAX_STAGED_BARS)
    rows = np.frombuffer(frame, "<i8", count * width, 8 * at).reshape(count, width)
    layout = rows[:, [*(start + word for start in starts for word in range(_BAR_HEADER)), -3, -1]]
    differing = np.flatnonzero((layout != layout[0]).any(axis=1))
    rows = rows[: differing[0] if len(differing) else count]
    end = at + len(rows) * width

    buffers = [market.buffers[frame[at + 1]][frame[at + start + 2]] for start in starts]
    bars = []
    for buffer, start in zip(buffers, starts, strict=True):
        buffer.stage(rows[:, start + _BAR_HEADER : start + _BAR_WORDS])
        bars.append([Bar(buffer, frame, each) for each in range(at + start + _BAR_HEADER, end, width)])
    steps = zip(rows[:, -2].tolist(), rows[:, _BAR_HEADER].tolist(), zip(*bars, strict=True), strict=True)
    return BarRun(buffers, steps, end)
