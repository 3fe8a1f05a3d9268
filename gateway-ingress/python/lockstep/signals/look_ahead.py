"""Finds columns that change when later bars are removed or replaced, or when only a live bot's window is left."""

from __future__ import annotations

import contextlib
import io
import warnings
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bars import BarBuffer
from lockstep.errors import LockstepError
from lockstep.events import time_of
from lockstep.signals.columns import SignalColumns
from lockstep.signals.probes import Probe, Probes

_PROBES = 6
_PROBES_IF_LIKELY = 30
_ROUNDING = 1e-9
_WARM_UP_TOLERANCE = 1e-3


class LookAheadCheck:
    """`future` and `unsettled` have an example for each column that uses later bars, or needs more earlier ones."""

    def __init__(self, columns: SignalColumns, decisions: Collection[str], trades: Sequence[tuple[int, int]]) -> None:
        """`decisions` are the columns that trade, or that callbacks have read. `trades` are legs and times."""
        self.future: dict[str, str] = {}
        self.unsettled: dict[str, str] = {}
        self.skipped = ""
        """An example of a sample at which the strategy had too few bars to run."""
        self._columns = columns
        self._decisions = decisions
        self._window_dependent: set[str] = set()
        probes = Probes(columns, decisions, trades)
        self._run([*probes.general(), *probes.at_decisions(_PROBES)])
        if self.future and self.future.keys().isdisjoint(decisions):
            self._run(probes.at_decisions(_PROBES_IF_LIKELY))

    def _run(self, probes: Iterable[Probe]) -> None:
        for probe in dict.fromkeys(probes):
            buffer = self._columns.market.main_buffers[probe.leg]
            try:
                with silence():
                    self._check(buffer, probe)
            except Exception as error:
                if not probe.factor:  # a bot need not cope with a made-up market
                    self._on_failure(buffer, probe, error)

    def _on_failure(self, buffer: BarBuffer, probe: Probe, error: Exception) -> None:
        cls, when = self._columns.cls, _when(buffer, probe.row)
        close_ns = int(buffer.signals.close_ns[probe.row])
        if not cls._may_need_full_windows or self._columns.has_full_windows(probe.leg, close_ns):
            raise LockstepError(
                f"signals fails on the bars that a live bot has at {when} ({error!r}):"
                f" raise {cls._warmup_name} in the class"
            ) from error
        self.skipped = self.skipped or f"the strategy fails on the candles up to {when} ({error!r})"

    def _check(self, buffer: BarBuffer, probe: Probe) -> None:
        """A live bot's window is quick to calculate. Only if it differs does the whole past have to show why."""
        _, row, factor, is_window = probe
        window = past = self._columns.recalculate(buffer, row, is_window=is_window, factor=factor)
        if is_window:
            if not self._has_new_difference(buffer, row, window):
                return
            past = self._columns.recalculate(buffer, row, is_window=False, factor=factor)
        absent = np.full(row + 1, np.nan)
        for name, values in buffer.signals.values.items():
            known, live = past.get(name, absent), window.get(name, absent)
            rows = np.flatnonzero(_differ(values[: row + 1], known, _ROUNDING))
            at = rows[-1] if len(rows) else row
            example = f"{name!r} of {buffer.instrument.symbol} is {values[at]} at the close of {_when(buffer, at)}"
            # Some libraries return no value at all for a frame that is shorter than their longest period.
            if len(rows) and name not in self._decisions and pd.isna(known).all():
                self.unsettled.setdefault(name, f"{example}, but has no value on only {row + 1} bars")
            elif len(rows):
                change = "with other" if factor else "without the"
                self.future.setdefault(name, f"{example}, but {known[at]} {change} bars after {_when(buffer, row)}")
            elif _is_unsettled(known[-len(live) :], live[-len(known) :]):
                self.unsettled.setdefault(name, f"{example}, but {live[-1]} on a live bot's {buffer.keep} bars")
            elif values.dtype == float and np.isnan(values[row]):
                missing = int(np.isnan(values).sum())
                if missing < len(values) and np.isnan(values[:missing]).all():
                    self.unsettled.setdefault(name, f"{example}, and has its first value at bar {missing + 1}")

    def _has_new_difference(self, buffer: BarBuffer, row: int, window: dict[str, NDArray[Any]]) -> bool:
        rows = min(row, buffer.keep // 4) + 1
        differing = {
            name
            for name, values in buffer.signals.values.items()
            if name not in self.future and name not in self._window_dependent
            if name not in window or _differ(values[: row + 1][-rows:], window[name][-rows:], _WARM_UP_TOLERANCE).any()
        }
        self._window_dependent |= differing.difference(self._decisions)
        return bool(differing)


@contextlib.contextmanager
def silence() -> Iterator[None]:
    """The first calculation has already shown its prints and warnings."""
    with contextlib.redirect_stdout(io.StringIO()), warnings.catch_warnings(record=True):
        yield


def _when(buffer: BarBuffer, row: int) -> str:
    return f"{time_of(int(buffer.signals.close_ns[row])):%Y-%m-%d %H:%M:%S}"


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
