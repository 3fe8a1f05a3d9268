"""Applies changed stop settings to the trades that an earlier version of the strategy has opened."""

from __future__ import annotations

import copy
import math

from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book, Trade
from lockstep.freqtrade.exits import Exits, stop_rate


def trailing_settings(strategy: IStrategy) -> list[float]:
    distance = strategy.trailing_stop_positive or strategy.stoploss
    values = distance, strategy.trailing_stop_positive_offset, strategy.trailing_only_offset_is_reached
    return [float(each or 0) for each in values] if strategy.trailing_stop else []


class StopEdits:
    """Keeps the old settings, because the engine ignores a stopped strategy, whose next start repeats the edits."""

    def __init__(self, strategy: IStrategy, book: Book, old_trailing: list[float] | None) -> None:
        """`old_trailing` is None in the checkpoints of release 0.4."""
        self._stoploss = strategy.stoploss
        self._may_have_new_trailing = old_trailing is None
        self._old_trades = {each.id: copy.copy(each) for each in book.open.values() if each.amount}
        self._has_new_trailing = old_trailing not in (None, trailing_settings(strategy))

    def apply(self, exits: Exits, symbol: str, trade: Trade) -> None:
        """A stop that has trailed, or that an operator has tightened, is not loosened."""
        old = self._old_trades.get(trade.id)
        if old is None:
            return
        new = stop_rate(trade, trade.first_rate, self._stoploss)
        has_new_stoploss = not math.isclose(old.initial_stop_loss, new)
        if has_new_stoploss:
            trade.initial_stop_loss = new
            nearest = (min if trade.is_short else max)(old.initial_stop_loss, new)
            # The book lacks an operator's stop, and the engine's view can lack the bot's last decision.
            if trade.sign * (old.stop_loss - nearest) <= 0 and not exits.has_tighter_stop(symbol, trade, nearest):
                exits.reset_stop(symbol, trade)
        if self._has_new_trailing or (has_new_stoploss and self._may_have_new_trailing):
            exits.set_trailing_stop(symbol, trade, replaces=True)
