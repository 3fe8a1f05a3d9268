"""Opens, adjusts and closes trades. Where the book differs from the engine's positions, the positions count."""

from __future__ import annotations

import math
import numbers
from typing import Any

from lockstep.bot import Bot
from lockstep.errors import warn
from lockstep.events import Fill, Position
from lockstep.freqtrade import protections
from lockstep.freqtrade.analysis import Analysis
from lockstep.freqtrade.api.order import Order
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book, Trade
from lockstep.freqtrade.callbacks import Callbacks
from lockstep.freqtrade.exits import Exits, bankruptcy_rate, liquidation_rate
from lockstep.freqtrade.orders import Orders

_MAX_LEVERAGE = 125.0
# So that an exit of the whole stake is the whole trade, despite floating point.
_SHARE_DIGITS = 9
_REQUESTED = ("target", "limit")
_RETRIED_BY_ENGINE = {
    "NO_GATEWAY",
    "STALE_BOOK",
    "STALE_VALUATION",
    "SHARD_IN_DOUBT",
    "ORDER_RATE",
    "MARGIN_UNKNOWN",
    "LEVERAGE_PENDING",
}


class Trader:
    def __init__(
        self,
        bot: Bot,
        strategy: IStrategy,
        callbacks: Callbacks,
        symbols: dict[str, str],
        analyses: dict[str, Analysis],
    ) -> None:
        """`symbols` and `analyses` are keyed by pair."""
        self.exits = Exits(bot, strategy, callbacks, Book.current)
        self._orders = Orders(bot, strategy, callbacks, Book.current)
        self._adjusts = strategy.position_adjustment_enable and "adjust_trade_position" in callbacks.defined
        self._is_futures = strategy.config["trading_mode"] == "futures"
        self._bot = bot
        self._strategy = strategy
        self._callbacks = callbacks
        self._book = Book.current
        self._symbols = symbols
        self.read_whitelist()
        self._reported: set[str] = set()
        self._analyses = analyses

    def read_whitelist(self) -> None:
        self._whitelist = {pair: rank for rank, pair in enumerate(self._strategy.dp.current_whitelist())}

    def on_candles(self, analyses: dict[str, Analysis], candles: int) -> None:
        """`candles` have closed since the last call. Exits come first, so that their slots are free for the entries."""
        self._callbacks.call("bot_loop_start", None)
        for pair, trade in list(self._book.open.items()):
            self._follow_order(trade)
            if not trade.amount and not trade.open_order:
                del self._book.open[pair]
            elif pair in analyses and (trade.amount or not self._strategy.limit_orders):
                self._review(self._symbols[pair], trade, analyses[pair], candles)
        free = [pair for pair in analyses if pair in self._whitelist and pair not in self._book.open]
        for pair in sorted(free, key=self._whitelist.__getitem__):
            analysis = analyses[pair]
            if (sign := analysis.entries.item(analysis.row)) and self._strategy.dp._has_depth(pair, sign < 0):
                self._enter(pair, analysis)

    def _follow_order(self, trade: Trade) -> None:
        if order := trade.open_order:
            symbol, price = self._symbols[trade.pair], order.price
            if not self._orders.review(symbol, trade, order):
                trade.open_order = None
                self._announce(trade)
            elif order.price != price and not trade.amount:
                trade.open_rate = order.price
                self.exits.protect(symbol, trade, self._analyses.get(trade.pair))

    def _review(self, symbol: str, trade: Trade, analysis: Analysis, candles: int) -> None:
        """An exit takes precedence over an adjustment. One at market that has failed is requested again."""
        rate = self.exits.prices.close(symbol, analysis)
        if not trade.exit_reason:
            if self._is_futures:
                trade.funding_fees = float(self._bot.position(symbol).funding)
            has_new_best = self.exits.update_extremes(symbol, trade, analysis, candles)
            order = self._adjustment(symbol, trade, rate)
            if reason := self.exits.review(symbol, trade, analysis, has_new_best=has_new_best):
                order = self._orders.new(symbol, trade, "exit", rate, reason)
                order.amount = trade.amount
            if order is None:
                return
            if not trade.is_closed_by(order) or (order.order_type == "limit" and reason != "roi"):
                self._orders.send(symbol, trade, order, {order.ft_order_tag or "adjustment": 1, **analysis.reasons()})
                return
            trade.exit_reason, trade.open_order = order.ft_order_tag or "partial_exit", None
        self._bot._lockstep.intents.exit_tag(symbol, trade.exit_reason)
        self._bot.close(symbol, because={trade.exit_reason: 1, **analysis.reasons()})

    def _adjustment(self, symbol: str, trade: Trade, rate: float) -> Order | None:
        strategy = self._strategy
        if not self._adjusts or trade.open_order or not trade.amount:
            return None
        if not self._bot.position(symbol).entries:
            self._report("level", "adjust_trade_position needs behaviour level 9: run lockstep command upgrade")
            return None
        minimum, available = self._min_stake(trade, rate), strategy.wallets.get_available_stake_amount()
        profit = trade.calc_profit_ratio(rate) + trade.funding_fees * trade.leverage / trade.open_trade_value
        prices = {f"current_{side}rate": rate for side in ("", "entry_", "exit_")}
        profits = {f"current_{side}profit": profit for side in ("", "entry_", "exit_")}
        limits = {"min_stake": minimum, "max_stake": available}
        result = self._callbacks.call("adjust_trade_position", None, trade=trade, **prices, **profits, **limits)
        value, tag = (*result, None)[:2] if isinstance(result, tuple) and result else (result, None)
        stake = float(value) if isinstance(value, numbers.Real) else 0.0
        if not abs(stake) > 0:
            return None
        if refusal := self._adjustment_refusal(trade, stake, rate, available):
            self._skip("adjustment", trade, refusal)
            return None
        stake = min(stake, available)
        order = self._orders.new(symbol, trade, "entry" if stake > 0 else "exit", rate, str(tag) if tag else None)
        share = round(-stake / trade.stake_amount, _SHARE_DIGITS)
        order.amount = stake * trade.leverage / order.price if stake > 0 else trade.amount * share
        return order

    def _adjustment_refusal(self, trade: Trade, stake: float, rate: float, available: float) -> str | None:
        minimum = self._min_stake(trade, rate)
        if stake > 0:
            if 0 <= self._strategy.max_entry_position_adjustment < trade.nr_of_successful_entries:
                return "max_entry_position_adjustment is reached"
            return None if min(stake, available) >= minimum else "the stake or the balance is below the minimum order"
        share = round(-stake / trade.stake_amount, _SHARE_DIGITS)
        if share > 1:
            return "the exit is larger than the trade"
        is_too_small = share < 1 and min(share, 1 - share) * trade.amount * rate / trade.leverage < minimum
        return "the exit or its remainder is below the minimum order" if is_too_small else None

    def _skip(self, what: str, trade: Trade, refusal: str) -> None:
        named = "" if self._bot._lockstep.is_backtest else f" ({trade.pair})"  # a backtest counts equal lines
        self._bot.log(f"{what} skipped: {refusal}{named}", self._symbols[trade.pair])

    def _enter(self, pair: str, analysis: Analysis) -> None:
        symbol, tag = self._symbols[pair], analysis.tag("enter_tag")
        rate = self.exits.prices.close(symbol, analysis)
        trade = self._new_trade(pair, analysis.entries.item(analysis.row) < 0, tag, rate)
        if refusal := self._entry_refusal(trade):
            self._skip("entry", trade, refusal)
            return
        order = self._orders.new(symbol, trade, "entry", rate, tag)
        if refusal := self._size(trade, order):
            self._skip("entry", trade, refusal)
            return
        self._add(trade)
        self._bot._lockstep.intents.leverage(symbol, trade.leverage)
        if (config := self._strategy.config).get("set_leverage") is True:
            self._bot.set_leverage(symbol, math.ceil(trade.leverage), isolated=config.get("margin_mode") == "isolated")
        self._orders.send(symbol, trade, order, {f"enter_{trade.trade_direction}": 1, **analysis.reasons()})
        self.exits.protect(symbol, trade, analysis)

    def _new_trade(self, pair: str, is_short: bool, tag: str | None, rate: float) -> Trade:
        fee, now = self._strategy.config["fee"], int(self._book.now.timestamp())
        trade = Trade(self._book.count + 1, pair, is_short, tag, fee_open=fee, open_rate=rate, opened=now)
        trade.set_orders([], 0, 0)
        return trade

    def _add(self, trade: Trade) -> None:
        self._book.open[trade.pair] = trade
        self._book.count = trade.id

    def _entry_refusal(self, trade: Trade) -> str | None:
        if lock := self._book.lock_of(trade.pair, trade.trade_direction):
            return f"the pair is locked by {lock.reason}"
        is_full = sum(not each.exit_reason for each in self._book.open.values()) >= self._strategy.max_open_trades
        return "max_open_trades is reached" if is_full else None

    def _min_stake(self, trade: Trade, rate: float) -> float:
        instrument = self._bot.instrument(self._symbols[trade.pair])
        smallest = float(max(instrument.min_quantity, instrument.lot_size))
        return max(float(instrument.min_notional), smallest * rate) / trade.leverage

    def _size(self, trade: Trade, order: Order) -> str | None:
        """Sets the leverage and the amount. Returns why the trade must not be opened, if there is a reason."""
        strategy, call = self._strategy, self._callbacks.call
        trade.open_rate = rate = order.price
        instrument = self._bot.instrument(self._symbols[trade.pair])
        entry: dict[str, Any] = {"pair": trade.pair, "entry_tag": trade.enter_tag, "side": trade.trade_direction}
        if instrument.can_short:
            leverage = call(
                "leverage", 1, current_rate=rate, proposed_leverage=1.0, max_leverage=_MAX_LEVERAGE, **entry
            )
            trade.leverage = order.leverage = self._allowed(float(leverage))
        available = strategy.wallets.get_available_stake_amount()
        stake = strategy.stake_amount
        if isinstance(stake, str):
            slots = len(self._whitelist) if strategy.max_open_trades == float("inf") else strategy.max_open_trades
            stake = min(available, strategy.wallets.get_total_stake_amount() / slots)
        elif available < stake:
            amends = strategy.config.get("amend_last_stake_amount")
            if not amends or available < stake * strategy.config.get("last_stake_amount_min_ratio", 0.5):
                return "the available balance is below stake_amount"
        minimum = self._min_stake(trade, rate)
        limits = {"proposed_stake": stake, "min_stake": minimum, "max_stake": available, "leverage": trade.leverage}
        stake = min(float(call("custom_stake_amount", stake, current_rate=rate, **limits, **entry) or 0), available)
        if not stake >= minimum:
            return "the stake is below the minimum order"
        trade.requested_amount = order.amount = stake * trade.leverage / rate
        terms = {"order_type": order.order_type, "time_in_force": "GTC", "amount": order.amount, "rate": rate}
        return None if call("confirm_trade_entry", True, **terms, **entry) else "confirm_trade_entry declined it"

    def _allowed(self, requested: float) -> float:
        leverage = min(max(1.0, requested), _MAX_LEVERAGE)
        if leverage != requested:
            self._report(
                f"limit {leverage}",
                f"leverage must be from 1 to {_MAX_LEVERAGE:g}, but is {requested:g}: using {leverage:g}",
            )
        if (
            leverage > 1
            and not self._bot._lockstep.is_backtest
            and self._strategy.config.get("set_leverage") is not True
        ):
            self._report("live", f"trades are sized for leverage {leverage:g}: set at least that at the exchange")
        return leverage

    def _report(self, kind: str, message: str) -> None:
        if kind not in self._reported:
            self._reported.add(kind)
            warn(message)

    def on_fill(self, pair: str, fill: Fill) -> None:
        trade = self._book.open.get(pair)
        self._follow_position(pair, fill)
        if trade and not trade.is_open and fill.cause == "target":
            analysis = self._analyses.get(pair)
            if analysis and analysis.entries[analysis.row] == -trade.sign and pair in self._whitelist:
                self._enter(pair, analysis)

    def on_rejected(self, pair: str, reason: str) -> None:
        """Forgets an order that the engine has given up, so that the next signal or adjustment is not held up."""
        trade = self._book.open.get(pair)
        if trade is None or reason in _RETRIED_BY_ENGINE:
            return
        if not trade.amount:
            del self._book.open[pair]
        elif trade.open_order:
            self._orders.on_rejected(trade.open_order)

    def reconcile(self) -> None:
        """Finds positions that were liquidated or closed by hand, and those of an earlier bot."""
        for pair in self._book.open.keys() - self._symbols.keys():
            del self._book.open[pair]
        for pair in self._symbols:
            self._follow_position(pair, None)

    def _follow_position(self, pair: str, fill: Fill | None) -> None:
        symbol = self._symbols[pair]
        trade, position = self._book.open.get(pair), self._bot.position(symbol)
        if position:
            if trade is None:
                trade = self._new_trade(pair, position.quantity < 0, position.tag or None, 0)
                trade.opened = int((position.entry_time or self._book.now).timestamp())
                self._add(trade)
            self._follow_size(symbol, trade, position, fill)
        elif trade and trade.amount:
            rate = float(fill.price if fill else self._bot.price(symbol) or trade.open_rate)
            reason = _exit_reason(trade, fill)
            if reason == "roi" and not trade.exit_reason:
                self.exits.confirm(trade, rate, reason)  # its earlier consent had no effects
            elif fill is None and self._was_liquidated(pair):
                rate, reason = bankruptcy_rate(trade), "liquidation"
            self._orders.read(trade, position, reason)
            trade.open_order = None
            self._book.close(trade, rate, reason)
            self._announce(trade)
            self._bot._lockstep.intents.exit_tag(symbol, reason)
            for rule in self._strategy.protections:
                protections.apply(rule, self._book)

    def _follow_size(self, symbol: str, trade: Trade, position: Position, fill: Fill | None) -> None:
        before, order = trade.amount, trade.open_order
        trade.amount, trade.open_rate = abs(float(position.quantity)), float(f"{position.entry_price:.12g}")
        trade.liquidation_price = liquidation_rate(trade) if self.exits.is_isolated else None
        side = trade.entry_side if trade.amount > before else trade.exit_side
        is_requested = order and order.side == side and (fill is None or fill.cause in _REQUESTED)
        self._orders.read(
            trade, position, order.ft_order_tag if order and is_requested else None if before else trade.enter_tag
        )
        if fill and fill.is_complete:
            trade.open_order = None if is_requested else order
            self._announce(trade)
        if trade.amount > before and trade.nr_of_successful_entries == 1:
            self.exits.protect(symbol, trade, self._analyses.get(trade.pair))
        elif trade.amount > before or (trade.amount < before and is_requested):
            rate = float(fill.price if fill else self._bot.price(symbol) or trade.open_rate)
            self.exits.on_adjusted(symbol, trade, rate, self._analyses.get(trade.pair))

    def _announce(self, trade: Trade) -> None:
        """Calls `order_filled` once for each order."""
        if trade.filled_orders and (order := trade.filled_orders[-1]).id != trade.announced_id:
            trade.announced_id = order.id
            self._callbacks.call("order_filled", None, pair=trade.pair, trade=trade, order=order)

    def _was_liquidated(self, pair: str) -> bool:
        """The only other exit of a backtest without a fill is a delisting, which follows flat candles."""
        analysis = self._analyses.get(pair)
        is_possible = self.exits.is_isolated and self._bot._lockstep.is_backtest
        return bool(is_possible and analysis and analysis.high[analysis.row] > analysis.low[analysis.row])


def _exit_reason(trade: Trade, fill: Fill | None) -> str:
    if trade.exit_reason or fill is None:
        return trade.exit_reason or "force_exit"
    if fill.cause in _REQUESTED:
        order = trade.open_order
        return order.ft_order_tag or "partial_exit" if order and order.side == trade.exit_side else "force_exit"
    if fill.cause == "take_profit":
        return "roi"
    has_moved = fill.cause == "trailing_stop" or trade.stop_loss != trade.initial_stop_loss
    return "trailing_stop_loss" if has_moved else "stop_loss"
