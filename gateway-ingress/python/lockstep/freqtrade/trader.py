"""Opens and closes a strategy's trades. Where the book differs from the engine's positions, the positions count."""

from __future__ import annotations

import math
from typing import Any

from lockstep.bot import Bot
from lockstep.errors import warn
from lockstep.events import Fill
from lockstep.freqtrade import protections
from lockstep.freqtrade.analysis import Analysis
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book, Trade
from lockstep.freqtrade.callbacks import Callbacks
from lockstep.freqtrade.exits import Exits, bankruptcy_rate

_MAX_LEVERAGE = 125.0
_MAX_TAG_BYTES = 64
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
        for pair, trade in self._book.open.items():
            if pair in analyses:
                symbol = self._symbols[pair]
                # An exit that has failed is requested again.
                trade.exit_reason = trade.exit_reason or self.exits.review(symbol, trade, analyses[pair], candles)
                if trade.exit_reason:
                    self._bot._lockstep.intents.exit_tag(symbol, trade.exit_reason)
                    self._bot.close(symbol, because={trade.exit_reason: 1, **analyses[pair].reasons()})
        free = [pair for pair in analyses if pair in self._whitelist and pair not in self._book.open]
        for pair in sorted(free, key=self._whitelist.__getitem__):
            analysis = analyses[pair]
            if (sign := analysis.entries.item(analysis.row)) and self._strategy.dp._has_depth(pair, sign < 0):
                self._enter(pair, analysis)

    def _enter(self, pair: str, analysis: Analysis) -> None:
        symbol, rate, tag = self._symbols[pair], analysis.close.item(analysis.row), analysis.tag("enter_tag")
        trade = self._new_trade(pair, analysis.entries.item(analysis.row) < 0, tag, rate)
        if refusal := self._size(trade):
            named = "" if self._bot._lockstep.is_backtest else f" ({pair})"  # a backtest counts equal lines
            self._bot.log(f"entry skipped: {refusal}{named}", symbol)
            return
        self._add(trade)
        self._bot._lockstep.intents.leverage(symbol, trade.leverage)
        if (config := self._strategy.config).get("set_leverage") is True:
            self._bot.set_leverage(symbol, math.ceil(trade.leverage), isolated=config.get("margin_mode") == "isolated")
        self._bot.target_position(
            symbol,
            f"{trade.sign * trade.requested_amount:.10f}",
            because={f"enter_{trade.trade_direction}": 1, **analysis.reasons()},
            tag=tag and tag.encode()[:_MAX_TAG_BYTES].decode(errors="ignore"),
        )
        self.exits.protect(symbol, trade, analysis)

    def _new_trade(self, pair: str, is_short: bool, tag: str | None, rate: float) -> Trade:
        fee, now = self._strategy.config["fee"], int(self._book.now.timestamp())
        return Trade(self._book.count + 1, pair, is_short, tag, fee_open=fee, open_rate=rate, opened=now)

    def _add(self, trade: Trade) -> None:
        self._book.open[trade.pair] = trade
        self._book.count = trade.id

    def _size(self, trade: Trade) -> str | None:
        """Sets the leverage and the amount. Returns why the trade must not be opened, if there is a reason."""
        strategy, call, rate = self._strategy, self._callbacks.call, trade.open_rate
        if lock := self._book.lock_of(trade.pair, trade.trade_direction):
            return f"the pair is locked by {lock.reason}"
        if sum(not each.exit_reason for each in self._book.open.values()) >= strategy.max_open_trades:
            return "max_open_trades is reached"
        instrument = self._bot.instrument(self._symbols[trade.pair])
        entry: dict[str, Any] = {"pair": trade.pair, "entry_tag": trade.enter_tag, "side": trade.trade_direction}
        if instrument.can_short:
            leverage = call(
                "leverage", 1, current_rate=rate, proposed_leverage=1.0, max_leverage=_MAX_LEVERAGE, **entry
            )
            trade.leverage = self._allowed(float(leverage))
        available = strategy.wallets.get_available_stake_amount()
        stake = strategy.stake_amount
        if isinstance(stake, str):
            slots = len(self._whitelist) if strategy.max_open_trades == float("inf") else strategy.max_open_trades
            stake = min(available, strategy.wallets.get_total_stake_amount() / slots)
        elif available < stake:
            amends = strategy.config.get("amend_last_stake_amount")
            if not amends or available < stake * strategy.config.get("last_stake_amount_min_ratio", 0.5):
                return "the available balance is below stake_amount"
        smallest = float(max(instrument.min_quantity, instrument.lot_size))
        minimum = max(float(instrument.min_notional), smallest * rate) / trade.leverage
        limits = {"proposed_stake": stake, "min_stake": minimum, "max_stake": available, "leverage": trade.leverage}
        stake = min(float(call("custom_stake_amount", stake, current_rate=rate, **limits, **entry) or 0), available)
        if not stake >= minimum:
            return "the stake is below the minimum order"
        trade.requested_amount = stake * trade.leverage / rate
        order = {"order_type": "market", "time_in_force": "GTC", "amount": trade.requested_amount, "rate": rate}
        return None if call("confirm_trade_entry", True, **order, **entry) else "confirm_trade_entry declined it"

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
        """Forgets an entry that the engine has given up, so that the next signal can enter."""
        trade = self._book.open.get(pair)
        if trade and not trade.amount and reason not in _RETRIED_BY_ENGINE:
            del self._book.open[pair]

    def reconcile(self, entry_timeout: float) -> None:
        """Finds failed entries, positions that were liquidated or closed by hand, and those of an earlier bot."""
        for pair in self._book.open.keys() - self._symbols.keys():
            del self._book.open[pair]
        for pair in self._symbols:
            self._follow_position(pair, None)
        trades, oldest = self._book.open, self._book.now.timestamp() - entry_timeout
        if self._bot.open_positions() <= sum(each.amount > 0 for each in trades.values()):
            self._book.open = {pair: each for pair, each in trades.items() if each.amount or each.opened > oldest}

    def _follow_position(self, pair: str, fill: Fill | None) -> None:
        symbol = self._symbols[pair]
        trade, position = self._book.open.get(pair), self._bot.position(symbol)
        if position:
            amount, rate = abs(float(position.quantity)), float(f"{position.entry_price:.12g}")
            if trade is None:
                trade = self._new_trade(pair, position.quantity < 0, position.tag or None, rate)
                trade.opened = int((position.entry_time or self._book.now).timestamp())
                self._add(trade)
            if amount > trade.amount:
                trade.amount, trade.open_rate = amount, rate
                self.exits.protect(symbol, trade, self._analyses.get(pair))
        elif trade and trade.amount:
            rate = float(fill.price if fill else self._bot.price(symbol) or trade.open_rate)
            reason = _exit_reason(trade, fill)
            if reason == "roi" and not trade.exit_reason:
                self.exits.confirm(trade, rate, reason)  # its earlier consent had no effects
            elif fill is None and self._was_liquidated(pair):
                rate, reason = bankruptcy_rate(trade), "liquidation"
            self._book.close(trade, rate, reason)
            self._bot._lockstep.intents.exit_tag(symbol, reason)
            for rule in self._strategy.protections:
                protections.apply(rule, self._book)

    def _was_liquidated(self, pair: str) -> bool:
        """The only other exit of a backtest without a fill is a delisting, which follows flat candles."""
        analysis = self._analyses.get(pair)
        is_possible = self.exits.is_isolated and self._bot._lockstep.is_backtest
        return bool(is_possible and analysis and analysis.high[analysis.row] > analysis.low[analysis.row])


def _exit_reason(trade: Trade, fill: Fill | None) -> str:
    if trade.exit_reason or fill is None or fill.cause == "target":
        return trade.exit_reason or "force_exit"
    if fill.cause == "take_profit":
        return "roi"
    has_moved = fill.cause == "trailing_stop" or trade.stop_loss != trade.initial_stop_loss
    return "trailing_stop_loss" if has_moved else "stop_loss"
