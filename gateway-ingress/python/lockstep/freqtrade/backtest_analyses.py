"""The analyses of a backtest, which the look-ahead check repeats from the strategy's attributes of that moment."""

from __future__ import annotations

from functools import partial

from lockstep.bars import BarBuffer
from lockstep.freqtrade import replay
from lockstep.freqtrade.analysis import Analysis
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book
from lockstep.freqtrade.callbacks import Callbacks
from lockstep.freqtrade.definition import Definition
from lockstep.freqtrade.overflow import Overflow
from lockstep.freqtrade.snapshot import Snapshot
from lockstep.signals.columns import SignalColumns
from lockstep.signals.look_ahead import silence


class BacktestAnalyses:
    def __init__(
        self, definition: Definition, strategy: IStrategy, callbacks: Callbacks, analyses: dict[str, Analysis]
    ) -> None:
        self._definition = definition
        self._strategy = strategy
        self._callbacks = callbacks
        self._analyses = analyses
        self._before: dict[str, Snapshot] = {}
        self._after: dict[str, Snapshot] = {}
        self._stores_values = False
        self._overflow = Overflow()

    def analyse(self, pair: str) -> Analysis:
        """The first analysis of a pair is the one that trades."""
        if pair in self._before:
            self._before[pair].restore()
            self._repeated = Analysis(self._definition, self._strategy, pair)
            return self._repeated
        self._before[pair] = before = next(reversed(self._after.values()), None) or Snapshot(self._strategy)
        self._analyses[pair] = Analysis(self._definition, self._strategy, pair)
        self._analyses[pair].limit_memory(self._overflow)
        self._stores_values = self._stores_values or before.has_changed()
        self._after[pair] = Snapshot(self._strategy) if self._stores_values else before
        return self._analyses[pair]

    def find_look_ahead(self, columns: SignalColumns, buffers: dict[str, BarBuffer], *, is_likely: bool) -> list[str]:
        """`buffers` are keyed by pair."""
        examples: dict[str, str] = {}
        for call in self._callbacks.sample.take(replay.MAX_SAMPLES if is_likely or self._stores_values else 1):
            if call.name not in examples and call.pair in self._analyses:
                with silence():
                    results = self._compare(call, columns, buffers[call.pair])
                if results:
                    examples[call.name] = (
                        f"{self._definition.locate(call.name)}: {call.name} gives {results[0]} for {call.pair} at"
                        f" {call.time:%Y-%m-%d %H:%M}, but {results[1]} if the populate methods lack the later candles"
                    )
        return list(examples.values())

    def _compare(self, call: replay.Call, columns: SignalColumns, buffer: BarBuffer) -> tuple[object, object] | None:
        def enter(attributes: Snapshot, analysis: Analysis) -> None:
            attributes.restore()
            self._analyses[call.pair] = analysis
            Book.current.locks = []
            self._callbacks.hide_future()

        Book.current.now = call.time
        whole = self._analyses[call.pair]
        try:
            columns.recalculate(buffer, whole.row, is_window=False)
        except Exception:  # too few candles for the strategy
            return None
        states = (self._after[call.pair], whole), (Snapshot(self._strategy), self._repeated)
        results = replay.difference(call, self._strategy, [partial(enter, *each) for each in states])
        self._analyses[call.pair] = whole
        return results
