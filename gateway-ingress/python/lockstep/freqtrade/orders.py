"""Prices a trade's orders, sends them as targets, and follows them until they end."""

from __future__ import annotations

import math
import numbers
from datetime import timedelta
from typing import Any

from lockstep.bot import Bot
from lockstep.bridge.intents import Reasons
from lockstep.errors import warn
from lockstep.events import FilledOrder, Position
from lockstep.freqtrade.api.order import Order
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book, Trade
from lockstep.freqtrade.callbacks import Callbacks
from lockstep.limit import Limit

# After a restart, the bot sees past positions, which lack the orders that it is sending late. By default, the engine
# applies no entry that is older than this.
_IN_FLIGHT_SECONDS = 60
_DEFAULT_TIMEOUT = timedelta(minutes=10)
# For a strategy that leaves the timeout to a callback, which cannot run while the bot is down.
_CALLBACK_TIMEOUT = timedelta(days=1)
_MAX_TIMEOUT = timedelta(days=366)
_MAX_TAG_BYTES = 64
_OLD_KINDS = {"entry": "buy", "exit": "sell"}


def declared_order_type(strategy: IStrategy, kind: str) -> str:
    """That of an "entry", or of a signal's "exit", in Freqtrade."""
    types = strategy.order_types
    return str(types.get(kind, types.get(_OLD_KINDS[kind], "limit")))


def order_type(strategy: IStrategy, kind: str) -> str:
    return declared_order_type(strategy, kind) if strategy.limit_orders else "market"


class Orders:
    """A trade has at most one open order, whose kind is "entry" or "exit"."""

    def __init__(self, bot: Bot, strategy: IStrategy, callbacks: Callbacks, book: Book) -> None:
        self._bot = bot
        self._strategy = strategy
        self._callbacks = callbacks
        self._book = book
        self._is_backtest = bot._lockstep.is_backtest
        self._rejected: dict[str, Order] = {}
        self._has_cut_tags = False

    def new(self, symbol: str, trade: Trade, kind: str, rate: float, tag: str | None) -> Order:
        """Returns an order without an amount. `rate` is the price of a market order."""
        side = trade.entry_side if kind == "entry" else trade.exit_side
        order = Order(0, trade.pair, side, order_type(self._strategy, kind), tag, rate, leverage=trade.leverage)
        order.time, order.ft_is_open = int(self._book.now.timestamp()), True
        if order.order_type == "limit":
            proposed = self._proposed_rate(symbol, kind, side) or rate
            if kind == "entry":
                details = {"trade": trade if trade.amount else None, "entry_tag": tag, "side": trade.trade_direction}
            else:
                details = {"trade": trade, "exit_tag": tag, "current_profit": trade.calc_profit_ratio(proposed)}
            name = f"custom_{kind}_price"
            custom = self._callbacks.call(name, None, pair=trade.pair, proposed_rate=proposed, **details)
            order.price = self._bounded(custom, proposed)
        return order

    def _book_side(self, kind: str, side: str) -> str:
        same, other = ("bid", "ask") if side == "buy" else ("ask", "bid")
        price_side = str(self._strategy.config[f"{kind}_pricing"]["price_side"])
        return {"same": same, "other": other}.get(price_side, price_side)

    def _best_price(self, symbol: str, book_side: str) -> float:
        return float(getattr(self._bot.quote(symbol), book_side) or 0)

    def _proposed_rate(self, symbol: str, kind: str, side: str) -> float:
        pricing = self._strategy.config[f"{kind}_pricing"]
        rate = self._best_price(symbol, self._book_side(kind, side))
        last = float(self._bot.price(symbol) or rate)
        if not pricing["use_order_book"] and (last < rate) == (side == "buy"):
            rate += (last - rate) * pricing["price_last_balance"]
        return rate

    def _bounded(self, custom: object, proposed: float) -> float:
        if not isinstance(custom, numbers.Real) or not 0 < float(custom) < math.inf:
            return proposed
        distance = proposed * float(self._strategy.config.get("custom_price_max_distance_ratio", 0.02))
        return min(max(float(custom), proposed - distance), proposed + distance)

    def send(self, symbol: str, trade: Trade, order: Order, because: Reasons) -> None:
        kind, trade.open_order = _kind(trade, order), order
        limit = None
        if order.order_type == "limit":
            limit = Limit(_plain(order.price), self._timeout(kind), then_market=self._ends_at_market(trade, order))
        size = f"{trade.sign * (trade.amount + (order.amount if kind == 'entry' else -order.amount)):.10f}"
        if trade.amount:
            self._bot.resize(symbol, size, because=because, limit=limit)
        else:
            tag = order.ft_order_tag and self._stored(order.ft_order_tag)
            self._bot.target_position(symbol, size, because=because, tag=tag, limit=limit)
        if limit and (book_side := self._joined_side(symbol, kind, order)):
            self._bot.reprice(symbol, book_side)

    def _stored(self, tag: str) -> str:
        """The part of an entry tag that the engine can store."""
        stored = tag.encode()[:_MAX_TAG_BYTES].decode(errors="ignore")
        if stored != tag and not self._has_cut_tags:
            self._has_cut_tags = True
            warn(f"enter_tag {tag!r} is cut to {_MAX_TAG_BYTES} bytes in reports and after a restart: shorten it")
        return stored

    def _joined_side(self, symbol: str, kind: str, order: Order) -> str | None:
        """The side of the book whose best price the order has. The engine reads it again, after the analysis."""
        book_side = self._book_side(kind, order.side)
        return book_side if order.price == self._best_price(symbol, book_side) else None

    def _timeout(self, kind: str) -> timedelta:
        settings = self._strategy.unfilledtimeout
        count = settings.get(kind, settings.get(_OLD_KINDS[kind]))
        if not count:
            return _CALLBACK_TIMEOUT if self._timeout_callback(kind) else _DEFAULT_TIMEOUT
        seconds = count * (1 if settings.get("unit") == "seconds" else 60)
        return timedelta(seconds=min(seconds, _MAX_TIMEOUT.total_seconds()))

    def _timeout_callback(self, kind: str) -> str:
        return min(self._callbacks.defined & {f"check_{kind}_timeout", f"check_{_OLD_KINDS[kind]}_timeout"}, default="")

    def _ends_at_market(self, trade: Trade, order: Order) -> bool:
        count = self._strategy.unfilledtimeout.get("exit_timeout_count") or math.inf
        return trade.is_closed_by(order) and trade.exit_timeouts + 1 >= count

    def on_rejected(self, order: Order) -> None:
        """The order is no longer in flight. It stays open for as long as the engine keeps its target."""
        self._rejected[order.ft_pair] = order

    def review(self, symbol: str, trade: Trade, order: Order) -> bool:
        """To be called at each close. Times out or moves a limit order, and returns whether the order is still open."""
        kind, age = _kind(trade, order), self._book.now.timestamp() - order.time
        is_limit = order.order_type == "limit"
        if not self._bot.position(symbol).has_target:
            is_open = not self._is_backtest and age < _IN_FLIGHT_SECONDS and self._rejected.get(trade.pair) is not order
        elif not is_limit or not self._bot.position(symbol).limit_price:
            is_open = True
        else:
            order.price = float(self._bot.position(symbol).limit_price or order.price)
            situation = {"pair": trade.pair, "trade": trade, "order": order}
            is_due = age >= self._timeout(kind).total_seconds()
            is_due = is_due or self._callbacks.call(self._timeout_callback(kind), False, **situation)
            is_open = not is_due and self._reprice(symbol, trade, order, situation)
            if is_due and self._ends_at_market(trade, order):
                trade.exit_reason = "emergency_exit"
            elif not is_open:
                self._bot.cancel_orders(symbol)
        trade.exit_timeouts += is_limit and not is_open and trade.is_closed_by(order)
        return is_open

    def _reprice(self, symbol: str, trade: Trade, order: Order, situation: dict[str, Any]) -> bool:
        """Returns False if the strategy cancels the order."""
        kind = _kind(trade, order)
        name = "adjust_order_price" if "adjust_order_price" in self._callbacks.defined else f"adjust_{kind}_price"
        proposed = self._proposed_rate(symbol, kind, order.side) or order.price
        details = {"proposed_rate": proposed, "current_order_rate": order.price, "entry_tag": trade.enter_tag}
        optional = {"is_entry": kind == "entry"} if name == "adjust_order_price" else {}
        price = self._callbacks.call(name, order.price, side=trade.trade_direction, **situation, **details, **optional)
        if price and price != order.price:
            order.price = self._bounded(price, proposed)
            self._bot.reprice(symbol, self._joined_side(symbol, kind, order) or _plain(order.price))
        return bool(price)

    def read(self, trade: Trade, position: Position, tag: str | None) -> None:
        """Takes the filled orders from the engine. `tag` is that of a new one."""
        if not position.orders:  # below behaviour level 9
            first = Order(0, trade.pair, trade.entry_side, "market", trade.enter_tag, trade.open_rate, trade.amount)
            first.filled, first.leverage, first.time = trade.amount, trade.leverage, trade.opened
            trade.set_orders([first], 1, 0)
            return
        known = trade.order_tags
        trade.order_tags = {str(each.order_id): known.get(str(each.order_id), tag) for each in position.orders}
        trade.set_orders([self._filled(trade, each) for each in position.orders], position.entries, position.exits)

    def _filled(self, trade: Trade, filled: FilledOrder) -> Order:
        amount, time = float(filled.quantity), int(filled.time.timestamp())
        order = Order(filled.order_id, trade.pair, filled.side, ft_order_tag=trade.order_tags[str(filled.order_id)])
        order.order_type = order_type(self._strategy, _kind(trade, order))
        order.price, order.leverage = float(_plain(float(filled.price))), trade.leverage
        order.amount = order.filled = amount
        order.time = time - time % int(self._book.step.total_seconds()) if self._is_backtest else time
        return order


def _kind(trade: Trade, order: Order) -> str:
    return "entry" if order.side == trade.entry_side else "exit"


def _plain(price: float) -> str:
    """Without the noise of floating point."""
    return f"{price:.12g}"
