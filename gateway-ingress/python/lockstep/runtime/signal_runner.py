"""The part of a session that calculates, trades and checks signal columns."""

from __future__ import annotations

import difflib
import math

import numpy as np
from numpy.typing import NDArray

from lockstep.bars import FIELDS, BarBuffer, Columns
from lockstep.bot import Bot
from lockstep.bridge.market import Market
from lockstep.errors import DefinitionError, LookAheadError, warn
from lockstep.runtime import column_orders, order_plan
from lockstep.runtime.loading import locate
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog
from lockstep.signals import chart
from lockstep.signals.adapter import Adapter
from lockstep.signals.columns import SignalColumns
from lockstep.signals.look_ahead import LookAheadCheck

_MAX_EXAMPLES = 3


class SignalRunner:
    def __init__(
        self,
        spec: Spec,
        bot: Bot,
        market: Market,
        all_bars: dict[tuple[int, int], NDArray[np.int64]],
        watchdog: Watchdog,
    ) -> None:
        self._spec = spec
        self._bot = bot
        self._where = locate(spec.cls, "signals")
        self._has_checked_names = False
        self._actions: dict[BarBuffer, tuple[Columns, list[column_orders.Action]]] = {}
        self._outcome: LookAheadCheck | Exception | None = None
        self.is_check_due = False
        """Whether the engine has the whole plan, and trades it while `check_early` runs."""

        def on_call(rows: int) -> None:
            watchdog.begin_long_call(max(1, math.ceil(rows / bot._rows_per_timeout)))

        self.columns = SignalColumns(bot, market, all_bars, spec.extras, on_call)
        self._adapter: Adapter | None = bot._lockstep_adapter
        if self._adapter and bot._lockstep.is_backtest:
            self._adapter.on_columns(self.columns)

    def move_to(self, market: Market) -> None:
        """A pair list has changed the legs of a live bot."""
        self._actions.clear()
        self.columns.move_to(market)
        if self._adapter:
            self._adapter.on_symbols()

    def _decisions(self) -> frozenset[str]:
        return self._adapter.decisions if self._adapter else frozenset({*column_orders.NAMES, *self.columns.read})

    def chart(self, leg: int, period_ns: int) -> bytes:
        buffer = self.columns.market.main_buffers[leg]
        if self._adapter:
            return chart.encode(self._adapter.lines(buffer.instrument.symbol), buffer, period_ns)
        values = buffer.signals.values
        indicators = {name: each for name, each in values.items() if name not in (*FIELDS, *column_orders.NAMES)}
        return chart.encode(chart.automatic(indicators, values.get("close")), buffer, period_ns)

    def trade(self, buffer: BarBuffer) -> None:
        """A source frame's columns do not trade unless the bot defines `signals`."""
        if "signals" in self._spec.callbacks and (actions := self._actions_of(buffer)):
            row = buffer.signals.row(buffer.close_ns)
            column_orders.trade(self._bot._lockstep, buffer.instrument.symbol, actions, row)

    def _actions_of(self, buffer: BarBuffer) -> list[column_orders.Action]:
        signals = buffer.signals
        if not self._has_checked_names and signals.values:
            self._has_checked_names = True
            self._check_names([str(name) for name in signals.values])
        if buffer not in self._actions or self._actions[buffer][0] is not signals:
            weight = 1 / len(self._bot.symbols)
            self._actions[buffer] = signals, column_orders.actions(signals.values, len(signals.close_ns), weight)
        return self._actions[buffer][1]

    def plan(self, leg: int) -> bytes:
        """Empty unless the engine can trade the columns alone."""
        if self._spec.callbacks - {"on_start"} != {"signals"}:
            return b""
        buffers = self.columns.market.main_buffers
        plan = order_plan.encode(buffers[leg], self._actions_of(buffers[leg]))
        self.is_check_due = bool(plan) and leg == len(buffers) - 1
        return plan

    def check_early(self) -> None:
        """Trades happen where an action begins. An error waits for `check`, because the engine is not listening."""
        self.is_check_due = False
        trades = [
            (buffer.instrument.leg, time_ns)
            for buffer, (signals, actions) in self._actions.items()
            for action in actions
            for time_ns in signals.close_ns[1:][action.sides[1:] > action.sides[:-1]].tolist()
        ]
        try:
            self._outcome = LookAheadCheck(self.columns, self._decisions(), trades)
        except Exception as error:
            self._outcome = error

    def _check_names(self, names: list[str]) -> None:
        if self._spec.callbacks != {"signals"}:
            return
        if not {*column_orders.ENTRIES, "weight"}.intersection(names):
            raise DefinitionError(
                f"{self._where}: the bot cannot trade: add the column enter_long, enter_short or weight, or a callback"
            )
        unused = [name for name in column_orders.NAMES if name not in names]
        for name in sorted(set(names) - set(column_orders.NAMES)):
            similar = [each for each in unused if each.startswith(f"{name}_")]
            if similar := similar or difflib.get_close_matches(name, unused, 1, 0.85):
                warn(f"{self._where}: the column {name!r} does not trade: did you mean {similar[0]}?")

    def check(self, trades: list[tuple[int, int]]) -> None:
        """To be called at the end of a backtest."""
        if "signals" not in self._spec.callbacks:
            return
        check = self._outcome or LookAheadCheck(self.columns, self._decisions(), trades)
        if isinstance(check, Exception):
            raise check
        examples = [example for name, example in check.future.items() if name in self._decisions()]
        if self._adapter and not examples:
            examples = self._adapter.find_look_ahead(self.columns, is_likely=bool(check.future))
        others = [example for name, example in check.future.items() if name not in self._decisions()]
        lines = "".join(f"\n  {example}" for example in (*examples, *others))
        if others and not examples:
            warn(f"{self._where}: these columns use later bars, but changed no decision that was checked:{lines}")
        if examples:
            message = f"{self._where}: look-ahead: decisions depend on the future:{lines}"
            if not self._bot.allow_look_ahead:
                raise LookAheadError(f"{message}\nUse only earlier rows, or set allow_look_ahead = True in the class")
            warn(message)
        if check.skipped:
            warn(f"{self._where}: the look-ahead check skipped samples with a short history: {check.skipped}")
        unsettled = [name for name in check.unsettled if name not in check.future]
        for name in unsettled[:_MAX_EXAMPLES]:
            remedy = f"Raise {self._bot._warmup_name} in the class"
            warn(f"{self._where}: a column needs a longer warm-up: {check.unsettled[name]}. {remedy}")
        if further := unsettled[_MAX_EXAMPLES:]:
            warn(f"{self._where}: these columns also need a longer warm-up: {', '.join(map(str, further))}")
