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
from lockstep.freqtrade.orders import order_type
from lockstep.freqtrade.prices import Prices
from lockstep.timers import NEVER

_MAX_TRAILING_DISTANCE = 0.5
# Strategies disable a target with a value such as 1000 or 99999.
_MAX_PROFIT = 100
# Of the notional, in the smallest margin bracket.
_MAINTENANCE_MARGIN = 0.004


class Exits:
    def __init__(self, bot: Bot, strategy: IStrategy, callbacks: Callbacks, book: Book) -> None:
        self._bot = bot
        self._strategy = strategy
        self._callbacks = callbacks
        self._book = book
        self.prices = Prices(bot, strategy, book)
        self._custom_exit = min(callbacks.defined & {"custom_exit", "custom_sell"}, default="")
        self._wants_after_fill = "after_fill" in inspect.signature(strategy.custom_stoploss).parameters
        # The engine cannot wait for Python's consent, and its table of targets is the same for all trades.
        self._needs_consent = bool(callbacks.defined & {"confirm_trade_exit", "min_roi_reached"})
        has_own_roi = self._needs_consent or strategy.ignore_roi_if_entry_signal or strategy.use_custom_roi
        has_own_roi = has_own_roi or "min_roi_reached_entry" in callbacks.defined
        is_futures = strategy.config["trading_mode"] == "futures"
        self._is_roi_per_trade = has_own_roi or is_futures
        adjusts = strategy.position_adjustment_enable and "adjust_trade_position" in callbacks.defined
        self._needs_each_close = has_own_roi or self._custom_exit or strategy.use_custom_stoploss or adjusts
        self._is_backtest = bot._lockstep.is_backtest
        self._targets: dict[str, float | None] = {}
        self.is_isolated = is_futures and strategy.config.get("margin_mode") == "isolated"

    def profit_targets(self, resolution: timedelta) -> dict[timedelta, float]:
        """`minimal_roi` before fees, with its ages rounded up."""
        if self._is_roi_per_trade:
            return {}
        unit = Trade(open_rate=1, fee_open=self._strategy.config["fee"])
        return {
            math.ceil(timedelta(minutes=age) / resolution) * resolution: min(unit.rate_at(profit) - 1, _MAX_PROFIT)
            for age, profit in sorted((int(age), max(each, -1)) for age, each in self._strategy.minimal_roi.items())
        }

    def protect(self, symbol: str, trade: Trade, analysis: Analysis | None) -> None:
        """Sets the first stops: with the entry order, and again from the price of its fill."""
        trade.min_rate = trade.max_rate = trade.first_rate = trade.open_rate
        self.reset_stop(symbol, trade)
        self._follow_average(symbol, trade, trade.open_rate, analysis)

    def on_adjusted(self, symbol: str, trade: Trade, rate: float, analysis: Analysis | None) -> None:
        """The engine resizes the exits. A new average price moves the target, and can only tighten the stop."""
        self._move_stop(symbol, trade, trade.open_rate, self._strategy.stoploss)
        self._follow_average(symbol, trade, rate, analysis)

    def _follow_average(self, symbol: str, trade: Trade, rate: float, analysis: Analysis | None) -> None:
        self.set_trailing_stop(symbol, trade)
        if trade.amount:
            if self._wants_after_fill:
                self._custom_stop(symbol, trade, rate, after_fill=True)
            self._custom_stop(symbol, trade, rate, after_fill=False)
        if self._is_roi_per_trade:
            self._targets.pop(symbol, None)
            is_ignored = self._strategy.ignore_roi_if_entry_signal or (self._needs_consent and not trade.amount)
            self._move_target(symbol, trade, rate, analysis, is_ignored=is_ignored)

    def reset_stop(self, symbol: str, trade: Trade) -> None:
        self._move_stop(symbol, trade, trade.first_rate, self._strategy.stoploss, may_loosen=True)
        trade.initial_stop_loss = trade.stop_loss

    def set_trailing_stop(self, symbol: str, trade: Trade, *, replaces: bool = False) -> None:
        strategy = self._strategy
        distance = self._engine_distance(trade)
        if distance and (activation := trade.rate_at(strategy.trailing_stop_positive_offset or 0)) > 0:
            waits = strategy.trailing_stop_positive or strategy.trailing_only_offset_is_reached
            is_active = not waits or (replaces and trade.sign * (_best_rate(trade) - activation) >= 0)
            self._bot.trailing_stop(symbol, distance, activation=None if is_active else activation)
        elif replaces:
            self._bot.trailing_stop(symbol, None)

    def has_tighter_stop(self, symbol: str, trade: Trade, price: float) -> bool:
        current = float(self._bot.position(symbol).stop_price or 0)
        tick = float(self._bot.instrument(symbol).tick_size)
        return current > 0 and trade.sign * (current - self._before_liquidation(trade, price)) > tick

    def _before_liquidation(self, trade: Trade, price: float) -> float:
        if not self.is_isolated or self._is_backtest:
            return price
        limit = liquidation_rate(trade)  # the account may have cross margin
        return min(price, limit) if trade.is_short else max(price, limit)

    def _engine_distance(self, trade: Trade) -> float:
        """That of the trailing stop in the engine, or 0."""
        distance = abs(self._strategy.trailing_stop_positive or self._strategy.stoploss) / trade.leverage
        return distance if self._strategy.trailing_stop and distance <= _MAX_TRAILING_DISTANCE else 0

    def next_review_ns(self, trade: Trade, analysis: Analysis) -> int:
        """The first close of a backtest at which `review` can have an effect; 0 is the next."""
        strategy = self._strategy
        has_two_distances = strategy.trailing_stop_positive and not strategy.trailing_only_offset_is_reached
        follows = strategy.trailing_stop and (has_two_distances or not self._engine_distance(trade))
        is_pending = trade.exit_reason or trade.open_order or not trade.amount
        if self._needs_each_close or self._bot._has_detail_bars or follows or is_pending:
            return 0
        steps = [trade.opened + 60 * int(age) for age in strategy.minimal_roi if self._is_roi_per_trade]
        signal_ns = analysis.next_exit_ns(trade.is_short) if strategy.use_exit_signal else NEVER
        return min([signal_ns, *(each * 10**9 for each in steps if each > self._book.now.timestamp())])

    def update_extremes(self, symbol: str, trade: Trade, analysis: Analysis, candles: int) -> bool:
        """Returns whether the last `candles` had a new best price."""
        before = _best_rate(trade)
        trade.min_rate = min(trade.min_rate, *self.prices.latest(symbol, analysis, "low", candles))
        trade.max_rate = max(trade.max_rate, *self.prices.latest(symbol, analysis, "high", candles))
        return _best_rate(trade) != before

    def review(self, symbol: str, trade: Trade, analysis: Analysis, *, has_new_best: bool) -> str | None:
        """To be called when candles have closed. Returns the reason to exit now, if there is one."""
        strategy, row = self._strategy, analysis.row
        rate = self.prices.close(symbol, analysis)
        if strategy.trailing_stop:
            self._trail(symbol, trade)
        if has_new_best and _best_rate(trade) != rate:
            self._custom_stop(symbol, trade, _best_rate(trade), after_fill=False)
        self._custom_stop(symbol, trade, rate, after_fill=False)
        has_entry = analysis.flags["enter_short" if trade.is_short else "enter_long"].item(row)
        ignores_roi = has_entry and strategy.ignore_roi_if_entry_signal
        if self._is_roi_per_trade:
            self._move_target(symbol, trade, rate, analysis, is_ignored=ignores_roi)
        is_exiting = trade.open_order and trade.is_closed_by(trade.open_order)
        reason = self._signal(trade, analysis, rate, has_entry) if strategy.use_exit_signal and not is_exiting else None
        if reason and self.confirm(trade, rate, reason):
            return reason
        if "min_roi_reached" in self._callbacks.defined and not ignores_roi and self._accepts_roi(trade, rate):
            return "roi"
        return None

    def _accepts_roi(self, trade: Trade, rate: float) -> bool:
        profit = trade.calc_profit_ratio(rate) + 1e-8  # a target counts once it is exceeded
        target = self._target(trade)
        by_table = target is not None and profit > target
        is_reached = self._callbacks.call("min_roi_reached", by_table, trade=trade, current_profit=profit)
        return bool(is_reached) and self.confirm(trade, rate, "roi")

    def _signal(self, trade: Trade, analysis: Analysis, rate: float, has_entry: bool) -> str | None:
        strategy = self._strategy
        if not has_entry and analysis.flags["exit_short" if trade.is_short else "exit_long"].item(analysis.row):
            waits = strategy.exit_profit_only and trade.calc_profit_ratio(rate) <= strategy.exit_profit_offset
            return None if waits else analysis.tag("exit_tag") or "exit_signal"
        custom = self._custom_exit and self._callbacks.call(self._custom_exit, None, **_situation(trade, rate))
        return None if not custom else custom if isinstance(custom, str) else "custom_exit"

    def confirm(self, trade: Trade, rate: float, reason: str) -> bool:
        kind = "market" if reason == "roi" else order_type(self._strategy, "exit")
        order = {"order_type": kind, "time_in_force": "GTC", "amount": trade.amount, "rate": rate}
        reasons = {"exit_reason": reason, "sell_reason": reason}
        return bool(self._callbacks.call("confirm_trade_exit", True, pair=trade.pair, trade=trade, **order, **reasons))

    def _trail(self, symbol: str, trade: Trade) -> None:
        """The fixed stop follows too. It covers the distance before the offset, and one too wide for the engine."""
        strategy = self._strategy
        best = _best_rate(trade)
        # On candles, the engine has seen the same best price. A second stop there would only take the exit's name.
        is_covered = self._is_backtest and bool(self._engine_distance(trade))
        if trade.calc_profit_ratio(best) > (strategy.trailing_stop_positive_offset or 0):
            distance = strategy.trailing_stop_positive or strategy.stoploss
            self._move_stop(symbol, trade, best, distance, is_covered=is_covered)
        elif not strategy.trailing_only_offset_is_reached:
            is_covered = is_covered and not strategy.trailing_stop_positive
            self._move_stop(symbol, trade, best, strategy.stoploss, is_covered=is_covered)

    def _custom_stop(self, symbol: str, trade: Trade, rate: float, *, after_fill: bool) -> None:
        if self._strategy.use_custom_stoploss:
            optional = {"after_fill": after_fill} if self._wants_after_fill else {}
            distance = self._callbacks.call("custom_stoploss", None, **_situation(trade, rate), **optional)
            if distance and math.isfinite(distance):
                self._move_stop(symbol, trade, rate, float(distance), may_loosen=after_fill)

    def _move_stop(
        self,
        symbol: str,
        trade: Trade,
        rate: float,
        distance: float,
        *,
        may_loosen: bool = False,
        is_covered: bool = False,
    ) -> None:
        price = stop_rate(trade, rate, distance)
        if may_loosen or trade.sign * (price - trade.stop_loss) > 0:
            trade.stop_loss = price
            if not is_covered:
                self._bot.stop_loss(symbol, self._before_liquidation(trade, price))

    def _target(self, trade: Trade) -> float | None:
        """The lower of `minimal_roi` and `custom_roi`."""
        minutes = int(self._book.now.timestamp() - trade.opened) // 60
        profits = [self._strategy.min_roi_reached_entry(minutes)[1]]
        if self._strategy.use_custom_roi and trade.amount:
            details = {"trade_duration": minutes, "entry_tag": trade.enter_tag, "side": trade.trade_direction}
            profits.append(self._callbacks.call("custom_roi", None, pair=trade.pair, trade=trade, **details))
        return min((each for each in profits if each is not None and not math.isnan(each)), default=None)

    def _move_target(
        self, symbol: str, trade: Trade, rate: float, analysis: Analysis | None, *, is_ignored: bool
    ) -> None:
        """Callbacks see only closed candles, so their answer before a candle is the one that they would give in it."""
        profit = self._target(trade)
        tick = float(self._bot.instrument(symbol).tick_size)
        price = None if is_ignored or profit is None else max(trade.rate_at(min(profit, _MAX_PROFIT)), tick)
        if price and self._needs_consent and _may_reach(trade, price - 2 * trade.sign * tick, analysis):
            with self._callbacks.without_effects(trade):
                is_passed = trade.sign * (rate - price) > 0
                price = price if self._accepts_roi(trade, rate if is_passed else price) else None
        if not self._is_backtest or self._targets.get(symbol, 0) != price:
            self._targets[symbol] = price
            self._bot.take_profit(symbol, price)


def _may_reach(trade: Trade, price: float, analysis: Analysis | None) -> bool:
    """False only in a backtest, which saves a call whose result cannot matter."""
    if analysis is None or analysis.row + 1 == len(analysis.close):
        return True
    extreme = (analysis.low if trade.is_short else analysis.high).item(analysis.row + 1)
    return any(trade.sign * (each - price) >= 0 for each in (extreme, analysis.close.item(analysis.row)))


def stop_rate(trade: Trade, rate: float, distance: float) -> float:
    return max(0.0, rate * (1 - trade.sign * abs(distance) / trade.leverage))


def _best_rate(trade: Trade) -> float:
    return trade.min_rate if trade.is_short else trade.max_rate


def bankruptcy_rate(trade: Trade) -> float:
    """The price at which the whole stake is lost."""
    return trade.open_rate * (1 - trade.sign / trade.leverage)


def liquidation_rate(trade: Trade) -> float:
    return bankruptcy_rate(trade) / (1 - trade.sign * _MAINTENANCE_MARGIN)


def _situation(trade: Trade, rate: float) -> dict[str, object]:
    return {"pair": trade.pair, "trade": trade, "current_rate": rate, "current_profit": trade.calc_profit_ratio(rate)}
