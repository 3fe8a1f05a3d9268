"""Keeps a trade's stops and profit target in the engine, and decides the exits that happen at a close."""

from __future__ import annotations

import inspect
import math
from datetime import timedelta

from lockstep.bot import Bot
from lockstep.freqtrade.analysis import Analysis
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book, Trade
from lockstep.freqtrade.callbacks import Callbacks

_MAX_TRAILING_DISTANCE = 0.5
# Strategies disable a target with a value such as 1000 or 99999.
_MAX_PROFIT = 100


class Exits:
    def __init__(self, bot: Bot, strategy: IStrategy, callbacks: Callbacks, book: Book) -> None:
        self._bot = bot
        self._strategy = strategy
        self._callbacks = callbacks
        self._book = book
        self._custom_exit = min(callbacks.defined & {"custom_exit", "custom_sell"}, default="")
        self._wants_after_fill = "after_fill" in inspect.signature(strategy.custom_stoploss).parameters
        # The engine cannot wait for Python's consent, and its table of targets is the same for all trades.
        self._is_roi_at_close = bool(callbacks.defined & {"confirm_trade_exit", "min_roi_reached"})
        self._is_roi_per_trade = not self._is_roi_at_close and (
            strategy.ignore_roi_if_entry_signal
            or strategy.config["trading_mode"] == "futures"
            or "min_roi_reached_entry" in callbacks.defined
        )

    def profit_targets(self, resolution: timedelta) -> dict[timedelta, float]:
        """`minimal_roi` before fees, with its ages rounded up."""
        if self._is_roi_at_close or self._is_roi_per_trade:
            return {}
        unit = Trade(open_rate=1, fee_open=self._strategy.config["fee"])
        return {
            math.ceil(timedelta(minutes=age) / resolution) * resolution: min(unit.rate_at(profit) - 1, _MAX_PROFIT)
            for age, profit in sorted((int(age), max(each, -1)) for age, each in self._strategy.minimal_roi.items())
        }

    def protect(self, symbol: str, trade: Trade) -> None:
        """Sets the first stops: with the entry order, and again from the price of its fill."""
        strategy = self._strategy
        trade.min_rate = trade.max_rate = trade.open_rate
        self._move_stop(symbol, trade, trade.open_rate, strategy.stoploss, may_loosen=True)
        trade.initial_stop_loss = trade.stop_loss
        distance = abs(strategy.trailing_stop_positive or strategy.stoploss) / trade.leverage
        if strategy.trailing_stop and distance <= _MAX_TRAILING_DISTANCE:
            waits = strategy.trailing_stop_positive or strategy.trailing_only_offset_is_reached
            activation = trade.rate_at(strategy.trailing_stop_positive_offset or 0)
            if activation > 0:
                self._bot.trailing_stop(symbol, distance, activation=activation if waits else None)
        if trade.amount:
            if self._wants_after_fill:
                self._custom_stop(symbol, trade, trade.open_rate, after_fill=True)
            self._custom_stop(symbol, trade, trade.open_rate, after_fill=False)
        if self._is_roi_per_trade:
            self._move_target(symbol, trade, is_ignored=strategy.ignore_roi_if_entry_signal)

    def review(self, symbol: str, trade: Trade, analysis: Analysis) -> str | None:
        """To be called at each close. Returns the reason to exit now, if there is one."""
        strategy, row = self._strategy, analysis.row
        rate = analysis.close.item(row)
        trade.min_rate = min(trade.min_rate, analysis.low.item(row))
        trade.max_rate = max(trade.max_rate, analysis.high.item(row))
        if strategy.trailing_stop:
            self._trail(symbol, trade)
        self._custom_stop(symbol, trade, rate, after_fill=False)
        has_entry = analysis.flags["enter_short" if trade.is_short else "enter_long"].item(row)
        ignores_roi = has_entry and strategy.ignore_roi_if_entry_signal
        if self._is_roi_per_trade:
            self._move_target(symbol, trade, is_ignored=ignores_roi)
        reason = self._signal(trade, analysis, rate, has_entry) if strategy.use_exit_signal else None
        if reason and self._confirm(trade, rate, reason):
            return reason
        if self._is_roi_at_close and not ignores_roi:
            profit = trade.calc_profit_ratio(rate)
            by_table = IStrategy.min_roi_reached(strategy, trade, profit, self._book.now)
            if self._callbacks.call("min_roi_reached", by_table, trade=trade, current_profit=profit):
                return "roi" if self._confirm(trade, rate, "roi") else None
        return None

    def _signal(self, trade: Trade, analysis: Analysis, rate: float, has_entry: bool) -> str | None:
        strategy = self._strategy
        if not has_entry and analysis.flags["exit_short" if trade.is_short else "exit_long"].item(analysis.row):
            waits = strategy.exit_profit_only and trade.calc_profit_ratio(rate) <= strategy.exit_profit_offset
            return None if waits else analysis.tag("exit_tag") or "exit_signal"
        custom = self._custom_exit and self._callbacks.call(self._custom_exit, None, **_situation(trade, rate))
        return None if not custom else custom if isinstance(custom, str) else "custom_exit"

    def _confirm(self, trade: Trade, rate: float, reason: str) -> bool:
        order = {"order_type": "market", "time_in_force": "GTC", "amount": trade.amount, "rate": rate}
        reasons = {"exit_reason": reason, "sell_reason": reason}
        return bool(self._callbacks.call("confirm_trade_exit", True, pair=trade.pair, trade=trade, **order, **reasons))

    def _trail(self, symbol: str, trade: Trade) -> None:
        """The fixed stop follows too. It covers the distance before the offset, and one too wide for the engine."""
        strategy = self._strategy
        best = trade.min_rate if trade.is_short else trade.max_rate
        if trade.calc_profit_ratio(best) > (strategy.trailing_stop_positive_offset or 0):
            self._move_stop(symbol, trade, best, strategy.trailing_stop_positive or strategy.stoploss)
        elif not strategy.trailing_only_offset_is_reached:
            self._move_stop(symbol, trade, best, strategy.stoploss)

    def _custom_stop(self, symbol: str, trade: Trade, rate: float, *, after_fill: bool) -> None:
        if self._strategy.use_custom_stoploss:
            optional = {"after_fill": after_fill} if self._wants_after_fill else {}
            distance = self._callbacks.call("custom_stoploss", None, **_situation(trade, rate), **optional)
            if distance and math.isfinite(distance):
                self._move_stop(symbol, trade, rate, float(distance), may_loosen=after_fill)

    def _move_stop(self, symbol: str, trade: Trade, rate: float, distance: float, *, may_loosen: bool = False) -> None:
        price = max(0.0, rate * (1 - trade.sign * abs(distance) / trade.leverage))
        if may_loosen or trade.sign * (price - trade.stop_loss) > 0:
            trade.stop_loss = price
            self._bot.stop_loss(symbol, price)

    def _move_target(self, symbol: str, trade: Trade, *, is_ignored: bool) -> None:
        profit = self._strategy.min_roi_reached_entry((self._book.now.timestamp() - trade.opened) // 60)[1]
        if is_ignored or profit is None:
            self._bot.take_profit(symbol, None)
        else:
            price = trade.rate_at(min(profit, _MAX_PROFIT))
            self._bot.take_profit(symbol, max(price, float(self._bot.instrument(symbol).tick_size)))


def _situation(trade: Trade, rate: float) -> dict[str, object]:
    return {"pair": trade.pair, "trade": trade, "current_rate": rate, "current_profit": trade.calc_profit_ratio(rate)}
