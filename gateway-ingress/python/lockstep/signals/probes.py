"""Chooses the times at which the look-ahead check recalculates the columns."""

from __future__ import annotations

import random
from collections.abc import Collection, Iterator, Sequence
from itertools import cycle
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import FIELDS
from lockstep.signals.columns import SignalColumns

# No future, a crash and a rally. A filter that avoids a rare event removes its signal in one of them.
FACTORS = (0, 0.5, 2)
_HORIZONS = (12, 288)
_RARE_COLUMNS = 3
_MAX_GROUPS = 8
_ROWS_PER_LEG = 64


class Probe(NamedTuple):
    """See `SignalColumns.known`."""

    leg: int
    row: int
    factor: float = 0
    is_window: bool = True


class Probes:
    def __init__(self, columns: SignalColumns, decisions: Collection[str], trades: Sequence[tuple[int, int]]) -> None:
        self._rng = random.Random(0)
        self._columns = columns
        self._buffers = buffers = columns.market.main_buffers
        self._firsts = {
            leg: max(row, min(columns.cls._first_sampled_row, len(buffer.signals.close_ns) // 2))
            for leg, buffer in enumerate(buffers)
            if (row := columns.first_warm_row(leg)) is not None and buffer.signals.values.keys() - FIELDS
        }
        traded = [(leg, buffers[leg].signals.row(time_ns)) for leg, time_ns in trades[:: 1 + len(trades) // 1000]]
        traded = [(leg, row) for leg, row in traded if row >= self._firsts.get(leg, row + 1)]
        groups = filter(None, [traded, *(list(self._onsets(name)) for name in sorted(decisions, key=str))])
        self._groups = [sorted(each, key=lambda at: buffers[at[0]].signals.close_ns[at[1]]) for each in groups]

    def _onsets(self, name: str) -> Iterator[tuple[int, int]]:
        for leg, first in self._firsts.items():
            if (values := self._buffers[leg].signals.values.get(name)) is not None:
                rows = first + 1 + np.flatnonzero(_changes(values[first:]) & (values[first + 1 :] != 0))
                yield from ((leg, row) for row in rows[:: 1 + len(rows) // _ROWS_PER_LEG].tolist())

    def at_decisions(self, count: int) -> Iterator[Probe]:
        """For the trades and each column that decides, one from each of `count` parts of the period."""
        for group in self._groups[:_MAX_GROUPS]:
            for part, factor in zip(range(count), cycle(FACTORS)):
                yield Probe(*group[int((part + self._rng.random()) * len(group) / count)], factor)

    def general(self) -> Iterator[Probe]:
        """These need no signal, and use the instrument with the most columns."""
        if not self._firsts:
            return
        leg = max(self._firsts, key=lambda each: len(self._buffers[each].signals.values))
        first = self._firsts[leg]
        # After its data ends, an instrument has flat bars, on which indicators are only rounding noise.
        end = first + 1 + int(np.flatnonzero(_changes(self._closes(leg)[first:])).max(initial=0))
        yield Probe(leg, first, is_window=False)
        yield Probe(leg, end - 1)
        for part, factor in enumerate(FACTORS):
            yield Probe(leg, first + int((part + self._rng.random()) * (end - first) / len(FACTORS)), factor, False)
        yield from self._at_rare_values(leg, first)
        yield from self._in_large_moves()

    def _closes(self, leg: int) -> NDArray[Any]:
        buffer = self._buffers[leg]
        return self._columns.known(buffer, buffer.signals.close_ns[-1], is_window=False)["close"].to_numpy()

    def _at_rare_values(self, leg: int, first: int) -> Iterator[Probe]:
        """Random rows would miss a rare value that was copied from the next row."""
        found = []
        for name, values in self._buffers[leg].signals.values.items():
            changes = _changes(values[first:])
            if name not in FIELDS and len(changes) / 2 < changes.sum() < len(changes):
                found.append(first + np.flatnonzero(~changes))
        for rows in sorted(found, key=len)[:_RARE_COLUMNS]:
            yield Probe(leg, int(rows[self._rng.randrange(len(rows))]))

    def _in_large_moves(self) -> Iterator[Probe]:
        """Early in the largest falls and rises, where a filter may have removed signals."""
        largest: dict[tuple[int, int], tuple[float, Probe]] = {}
        for leg, first in self._firsts.items():
            closes = self._closes(leg)
            for rows, sign in ((rows, sign) for rows in _HORIZONS for sign in (-1, 1) if first + rows < len(closes)):
                moves = sign * closes[first + rows :] / closes[first:-rows]
                found = moves.max(), Probe(leg, first + int(moves.argmax()) + rows // 4)
                largest[rows, sign] = max(found, largest.get((rows, sign), found))
        return (probe for _, probe in largest.values())


def _changes(values: NDArray[Any]) -> NDArray[np.bool_]:
    return np.asarray((values[1:] != values[:-1]) & ~(pd.isna(values[1:]) & pd.isna(values[:-1])))
