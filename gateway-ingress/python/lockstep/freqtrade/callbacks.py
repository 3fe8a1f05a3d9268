"""Calls a strategy's optional methods, and hides the future from them."""

from __future__ import annotations

import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import Any

import pandas as pd

from lockstep.errors import LookAheadError, location, warn
from lockstep.freqtrade.api.partial import Unsupported
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book, Trade
from lockstep.freqtrade.definition import Definition
from lockstep.freqtrade.replay import CallSample
from lockstep.freqtrade.snapshot import Snapshot
from lockstep.signals.calculation import nanoseconds

_MAX_NESTING = 3


class Callbacks:
    def __init__(self, definition: Definition, strategy: IStrategy, book: Book) -> None:
        self.defined = definition.methods
        self.sample = CallSample()
        self._files = set(map(str, definition.source.files))
        self._source = definition.source
        self._strategy = strategy
        self._book = book
        self._reported: set[str] = set()
        self._stored: list[tuple[dict[Any, Any], Any, Any, Any]] = []
        self._truncated_at: datetime | None = None

    def call(self, name: str, default: Any, **arguments: Any) -> Any:
        """As in Freqtrade, an exception gives the default. Each line that raises one is reported once."""
        if name not in self.defined:
            return default
        self._truncate()
        try:
            result = getattr(self._strategy, name)(current_time=self._book.now, **arguments)
            if arguments and name != "order_filled":  # only results can be compared
                self.sample.add(name, self._book.now, arguments, result)
            return result
        except (Unsupported, ImportError):
            raise
        except Exception as error:
            frames = [(each.f_code.co_filename, line) for each, line in traceback.walk_tb(error.__traceback__)]
            own = [each for each in frames if each[0] in self._files]
            where = location(*own[-1]) if own else self._source.locate(name)
            key = error.args[0] if isinstance(error, KeyError) and error.args else None
            if self._stored and isinstance(key, datetime) and key.timestamp() >= self._book.now.timestamp():
                raise LookAheadError(
                    f"{where}: look-ahead: {name} reads the candle of {key:%Y-%m-%d %H:%M} before it has closed."
                    " Use self.dp.get_analyzed_dataframe, or set allow_look_ahead = True in the class"
                ) from None
            if where not in self._reported:
                self._reported.add(where)
                warn(f"{where}: {name} raised {error!r}. Whenever it fails, the bot continues as if it were absent")
            return default

    @contextmanager
    def without_effects(self, trade: Trade) -> Iterator[None]:
        """For calls about an exit that may never happen. They leave no attributes, custom data, locks or messages."""
        self._truncate()
        before, locks = Snapshot(self._strategy, vars(trade)), self._book.locks
        self._strategy.dp.is_muted = True
        try:
            yield
        finally:
            before.restore()
            self._book.locks, self._strategy.dp.is_muted = locks, False

    def hide_future(self) -> None:
        """From now on, frames that the populate methods have stored in attributes end at the last closed candle."""
        attributes = [vars(self._strategy), *(dict(vars(each)) for each in type(self._strategy).__mro__)]
        self._stored = [found for each in attributes for found in _dated_frames(each, _MAX_NESTING)]
        self._truncated_at = None
        self._truncate()

    def _truncate(self) -> None:
        if self._stored and self._truncated_at != self._book.now:
            self._truncated_at = self._book.now
            now_ns = int(self._book.now.timestamp()) * 10**9
            for holder, key, frame, close_ns in self._stored:
                holder[key] = frame.iloc[: close_ns.searchsorted(now_ns, "right")]


def _dated_frames(holder: dict[Any, Any], depth: int) -> Iterator[tuple[dict[Any, Any], Any, Any, Any]]:
    """Yields each frame with its dict, its key, and the closing times of its rows."""
    for key, value in holder.items():
        if isinstance(value, dict) and depth:
            yield from _dated_frames(value, depth - 1)
        elif isinstance(value, (pd.DataFrame, pd.Series)) and len(value) > 1:
            dates = pd.Index(value["date"]) if "date" in getattr(value, "columns", ()) else value.index
            if isinstance(dates, pd.DatetimeIndex):
                open_ns = nanoseconds(dates)
                yield holder, key, value, open_ns + (open_ns[1:] - open_ns[:-1]).min()
