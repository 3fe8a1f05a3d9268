"""The part of a session that calculates, trades and checks signal columns."""

from __future__ import annotations

import difflib

import numpy as np
from numpy.typing import NDArray

from lockstep.bars import BarBuffer
from lockstep.bot import Bot
from lockstep.bridge.market import Market
from lockstep.errors import DefinitionError, LookAheadError, warn
from lockstep.runtime import column_orders
from lockstep.runtime.loading import locate
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog
from lockstep.signals.columns import SignalColumns
from lockstep.signals.look_ahead import LookAheadCheck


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

        def on_call() -> None:
            watchdog.calls += 1

        self.columns = SignalColumns(bot, market, all_bars, spec.extras, on_call)

    def trade(self, buffer: BarBuffer) -> None:
        """A source frame's columns do not trade unless the bot defines `signals`."""
        if "signals" not in self._spec.callbacks:
            return
        if not self._has_checked_names:
            self._has_checked_names = True
            self._check_names([str(name) for name in buffer.signals.values])
        column_orders.trade(self._bot, buffer.instrument.symbol, buffer.signals, buffer.close_ns)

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
        check = LookAheadCheck(self.columns, trades)
        if check.future:
            message = f"{self._where}: look-ahead: these columns depend on the future:"
            message += "".join(f"\n  {example}" for example in check.future.values())
            if not self._bot.allow_look_ahead:
                raise LookAheadError(f"{message}\nUse only earlier rows, or set allow_look_ahead = True in the class")
            warn(message)
        for name, example in check.unsettled.items():
            if name not in check.future:
                remedy = f"Raise {self._bot._warmup_name} in the class"
                warn(f"{self._where}: a column needs a longer warm-up: {example}. {remedy}")
