"""Finds columns that change when later bars are removed, or when only a live bot's window is left."""

from __future__ import annotations

import contextlib
import io
import random
import warnings
from collections.abc import Sequence
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import FIELDS, BarBuffer
from lockstep.errors import LockstepError
from lockstep.events import time_of
from lockstep.signals.columns import SignalColumns

_TRADE_SAMPLES = 12
_RANDOM_SAMPLES = 12
_ROUNDING = 1e-9
_WARM_UP_TOLERANCE = 1e-3


class LookAheadCheck:
    """`future` and `unsettled` have an example for each column that uses later bars, or needs more earlier ones."""

    def __init__(self, columns: SignalColumns, trades: Sequence[tuple[int, int]]) -> None:
        """`trades` are legs and times."""
        self.future: dict[str, str] = {}
        self.unsettled: dict[str, str] = {}
        self._columns = columns
        self._buffers = columns.market.buffers[-1]
        # The first calculation has already shown its prints and warnings.
        with contextlib.redirect_stdout(io.StringIO()), warnings.catch_warnings(record=True):
            for leg, row in sorted(self._samples(trades)):
                self._check(self._buffers[leg], row)

    def _samples(self, trades: Sequence[tuple[int, int]]) -> set[tuple[int, int]]:
        rng = random.Random(0)
        legs = range(len(self._buffers))
        firsts = {leg: row for leg in legs if (row := self._columns.first_warm_row(leg)) is not None}
        # A recalculation costs time in proportion to its row, so all but a few samples are early.
        span = self._columns.cls._sampled_rows
        for leg, first in firsts.items():
            half = len(self._buffers[leg].signals.close_ns) // 2
            firsts[leg] = max(first, min(span.start, half))
        samples = set(firsts.items())
        ends = {leg: min(len(self._buffers[leg].signals.close_ns), row + len(span)) for leg, row in firsts.items()}
        ends_ns = {leg: int(self._buffers[leg].signals.close_ns[end - 1]) for leg, end in ends.items()}
        early = [(leg, time_ns) for leg, time_ns in trades if time_ns <= ends_ns.get(leg, 0)] or trades
        for leg, time_ns in [*rng.sample(early, min(len(early), _TRADE_SAMPLES)), *trades[-1:]]:
            samples.add((leg, self._buffers[leg].signals.row(time_ns)))
        unusual: dict[str, list[tuple[int, int]]] = {}
        for leg, first in firsts.items():
            signals = self._buffers[leg].signals
            for _ in range(max(1, _RANDOM_SAMPLES // len(firsts))):
                samples.add((leg, rng.randrange(first, ends[leg])))
            for name, values in signals.values.items():
                if name in FIELDS:
                    continue
                # Random rows would miss a rare signal, or a rare value that was copied from the next row.
                changes = _differ(values[first:-1], values[first + 1 :], 0)
                rows = first + np.flatnonzero(changes if 2 * changes.sum() < len(changes) else ~changes)
                if len(rows):
                    rows = rows[: max(1, int(rows.searchsorted(ends[leg])))]
                    unusual.setdefault(name, []).append((leg, int(rows[rng.randrange(len(rows))])))
        for leg, row in map(rng.choice, unusual.values()):
            samples.update([(leg, row), (leg, row + 1)])
        return {(leg, row) for leg, row in samples if leg in firsts and row >= firsts[leg]}

    def _check(self, buffer: BarBuffer, row: int) -> None:
        full = buffer.signals

        def when(at: int) -> str:
            return f"{time_of(int(full.close_ns[at])):%Y-%m-%d %H:%M:%S}"

        try:
            truncated = self._columns.recalculate(buffer, row, is_window=False).values
            fits = row < buffer.keep
            window = truncated if fits else self._columns.recalculate(buffer, row, is_window=True).values
        except Exception as error:
            raise LockstepError(
                f"signals fails on the bars that a live bot has at {when(row)} ({error!r}):"
                f" raise {self._columns.cls._warmup_name} in the class"
            ) from error
        absent = np.full(row + 1, np.nan)
        for name, values in full.values.items():
            known, live = truncated.get(name, absent), window.get(name, absent)
            rows = np.flatnonzero(_differ(values[: row + 1], known, _ROUNDING))
            at = rows[-1] if len(rows) else row
            example = f"{name!r} of {buffer.instrument.symbol} is {values[at]} at the close of {when(at)}"
            if len(rows):
                self.future.setdefault(name, f"{example}, but {known[at]} without the bars after {when(row)}")
            elif _is_unsettled(known[-len(live) :], live[-len(known) :]):
                self.unsettled.setdefault(name, f"{example}, but {live[-1]} on a live bot's {buffer.keep} bars")
            elif values.dtype == float and np.isnan(values[row]):
                missing = int(np.isnan(values).sum())
                if missing < len(values) and np.isnan(values[:missing]).all():
                    self.unsettled.setdefault(name, f"{example}, and has its first value at bar {missing + 1}")


def _is_unsettled(known: NDArray[Any], live: NDArray[Any]) -> bool:
    if known.dtype == live.dtype == float and abs(known[-1] - live[-1]) <= _WARM_UP_TOLERANCE * abs(live[-1]):
        return False  # the common case, without the cost of the column's typical size
    return bool(_differ(known, live, _WARM_UP_TOLERANCE)[-1])


def _differ(first: NDArray[Any], second: NDArray[Any], tolerance: float) -> NDArray[np.bool_]:
    """The tolerance is relative to the value and to the column's typical size, because oscillators cross zero."""
    if first.dtype == second.dtype == bool:
        return np.asarray(first != second)
    if first.dtype == second.dtype == float:
        changed: NDArray[np.bool_] = (first != second) & ~(np.isnan(first) & np.isnan(second))
        if not tolerance or not changed.any():
            return changed
        finite = np.abs(first[np.isfinite(first)])
        scale = float(np.median(finite)) if len(finite) else 0
        return ~np.asarray(np.isclose(first, second, tolerance, tolerance * scale, equal_nan=True), bool)
    # A column's type can depend on whether it has any value yet.
    first, second = (np.where(pd.isna(each), False, each) for each in (first, second))
    return np.asarray(first != second)
