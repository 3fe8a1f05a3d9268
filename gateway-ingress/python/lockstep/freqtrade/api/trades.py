"""A strategy's trades and pair locks."""

from __future__ import annotations

import base64
import json
import zlib
from collections import deque
from dataclasses import astuple, dataclass, field, fields
from datetime import datetime, timedelta, timezone
from typing import Any, ClassVar, NamedTuple

from lockstep.events import EPOCH
from lockstep.freqtrade.api.helpers import as_utc
from lockstep.freqtrade.api.order import Order
from lockstep.freqtrade.api.partial import Partial

__all__ = ["LocalTrade", "PairLocks", "Trade"]

# They must fit into a checkpoint. Backtests have the same limit, so that they make the same decisions.
MAX_CLOSED_TRADES = 200
# Of a checkpoint's 16 KB. If the open trades need the room, the oldest closed ones are not saved.
_MAX_SAVED_BYTES = 15_500


@dataclass(eq=False)
class Trade(Partial):
    """Until its entry fills, `amount` is 0. A closed trade has the sums and averages of all its entries and exits.

    Times are in seconds since 1970.
    """

    id: int = 0
    pair: str = ""
    is_short: bool = False
    enter_tag: str | None = None
    leverage: float = 1
    fee_open: float = 0
    amount: float = 0
    open_rate: float = 0
    opened: int = 0
    closed: int | None = None
    close_rate: float | None = None
    exit_reason: str | None = None
    # The following are not kept after the close.
    min_rate: float = 0
    max_rate: float = 0
    stop_loss: float = 0
    initial_stop_loss: float = 0
    requested_amount: float = 0
    custom_data: dict[str, Any] = field(default_factory=dict)
    first_rate: float = 0
    order_tags: dict[str, str | None] = field(default_factory=dict)
    announced_id: int | None = None
    exit_timeouts: int = 0
    # The following are not saved as they are, or come from the engine.
    open_order: Order | None = None
    filled_orders: tuple[Order, ...] = ()
    nr_of_successful_entries: int = 1
    nr_of_successful_exits: int = 1
    realized_profit: float = 0
    funding_fees: float = 0
    liquidation_price: float | None = None

    @property
    def sign(self) -> int:
        return -1 if self.is_short else 1

    @property
    def stake_amount(self) -> float:
        return (self.amount or self.requested_amount) * self.open_rate / self.leverage

    is_open = property(lambda self: self.closed is None)
    buy_tag = property(lambda self: self.enter_tag)
    sell_reason = property(lambda self: self.exit_reason)
    fee_close = property(lambda self: self.fee_open)
    trade_direction = property(lambda self: "short" if self.is_short else "long")
    entry_side = property(lambda self: "sell" if self.is_short else "buy")
    exit_side = property(lambda self: "buy" if self.is_short else "sell")
    nr_of_successful_buys = property(lambda self: self.nr_of_successful_entries)
    nr_of_successful_sells = property(lambda self: self.nr_of_successful_exits)
    base_currency = safe_base_currency = property(lambda self: self.pair.partition("/")[0])
    stake_currency = safe_quote_currency = property(lambda self: self.pair.partition("/")[2].partition(":")[0])
    open_orders = property(lambda self: [self.open_order] if self.open_order else [])
    orders = property(lambda self: [*self.filled_orders, *self.open_orders])
    has_open_orders = property(lambda self: self.open_order is not None)
    has_open_position = property(lambda self: self.is_open and self.amount > 0)
    max_stake_amount = property(lambda self: sum(each.stake_amount for each in self._entries()) or self.stake_amount)
    open_trade_value = property(lambda self: self.amount * self.open_rate * (1 + self.sign * self.fee_open))
    date_entry_fill_utc = property(lambda self: self.filled_orders[0].order_date_utc if self.filled_orders else None)
    date_last_filled_utc = property(
        lambda self: self.filled_orders[-1].order_date_utc if self.filled_orders else self.open_date_utc
    )
    open_date_utc = property(lambda self: datetime.fromtimestamp(self.opened, timezone.utc))
    close_date_utc = property(lambda self: self.closed and datetime.fromtimestamp(self.closed, timezone.utc))
    open_date, close_date = open_date_utc, close_date_utc
    close_profit = property(lambda self: self.close_rate and self.calc_profit_ratio(self.close_rate))
    close_profit_abs = property(lambda self: self.close_rate and self.calc_profit(self.close_rate))

    def calc_profit_ratio(self, rate: float) -> float:
        """After both fees, relative to the stake."""
        return round(self.sign * self.leverage * (rate / self.rate_at(0) - 1), 8)

    def calc_profit(self, rate: float) -> float:
        return self.calc_profit_ratio(rate) * self.stake_amount * (1 + self.sign * self.fee_open)

    def rate_at(self, profit: float) -> float:
        """The inverse of `calc_profit_ratio`."""
        fee = self.sign * self.fee_open
        return self.open_rate * (1 + fee) / (1 - fee) * (1 + self.sign * profit / self.leverage)

    def select_filled_orders(self, order_side: str | None = None) -> list[Order]:
        return [each for each in self.filled_orders if order_side is None or each.side == order_side]

    def select_filled_or_open_orders(self) -> list[Order]:
        return list(self.orders)

    def select_order(
        self, order_side: str | None = None, is_open: bool | None = None, only_filled: bool = False
    ) -> Order | None:
        """Returns the latest order that matches."""
        orders = reversed(self.filled_orders if only_filled and not is_open else self.orders)
        return next(
            (each for each in orders if order_side in (None, each.side) and is_open in (None, each.ft_is_open)), None
        )

    def _entries(self) -> list[Order]:
        return self.select_filled_orders(self.entry_side)

    def is_closed_by(self, order: Order) -> bool:
        return bool(order.side == self.exit_side and order.amount >= self.amount)

    def set_orders(self, orders: list[Order], entries: int, exits: int) -> None:
        """Each exit realises its profit on the average price of that moment."""
        self.filled_orders, self.nr_of_successful_entries, self.nr_of_successful_exits = tuple(orders), entries, exits
        self.realized_profit = held = rate = 0.0
        for each in orders:
            if each.side == self.entry_side:
                held, rate = held + each.filled, (held * rate + each.cost) / (held + each.filled)
            else:
                held = max(0.0, held - each.filled)
                self.realized_profit += each.filled * (
                    self.sign * (each.price - rate) - self.fee_open * (each.price + rate)
                )

    def set_custom_data(self, key: str, value: Any) -> None:
        self.custom_data[key] = json.loads(json.dumps(value, default=lambda scalar: scalar.item()))

    def get_custom_data(self, key: str, default: Any = None) -> Any:
        return self.custom_data.get(key, default)

    @staticmethod
    def get_trades_proxy(
        *,
        pair: str | None = None,
        is_open: bool | None = None,
        open_date: datetime | None = None,
        close_date: datetime | None = None,
    ) -> list[Trade]:
        return [
            each
            for each in (*Book.current.closed, *Book.current.open.values())
            if pair in (None, each.pair)
            and is_open in (None, each.is_open)
            and (not open_date or each.opened > as_utc(open_date).timestamp())
            and (not close_date or (each.closed or 0) > as_utc(close_date).timestamp())
        ]

    @staticmethod
    def get_open_trades() -> list[Trade]:
        return list(Book.current.open.values())

    @staticmethod
    def get_open_trade_count() -> int:
        return len(Book.current.open)

    @staticmethod
    def total_open_trades_stakes() -> float:
        trades = [each for each in Book.current.open.values() if not each.exit_reason]
        adding = (
            order for each in trades if each.amount for order in each.open_orders if order.side == each.entry_side
        )
        return float(sum(each.stake_amount for each in trades) + sum(each.stake_amount for each in adding))

    @staticmethod
    def get_total_closed_profit() -> float:
        return Book.current.profit


LocalTrade = Trade
_NAMES = [each.name for each in fields(Trade)]
_FIELDS = _NAMES[: _NAMES.index("open_order")]
_CLOSED_FIELDS = _FIELDS[: _FIELDS.index("min_rate")]


def _total(orders: list[Order]) -> tuple[float, float]:
    """Returns the amount and the average price."""
    amount = sum(each.filled for each in orders)
    return float(f"{amount:.12g}"), float(f"{sum(each.cost for each in orders) / amount:.12g}")


class Lock(NamedTuple):
    """The pair and the side can be "*" for all."""

    pair: str
    side: str
    until: float
    reason: str


class Book:
    """The bot's trade state beyond the engine's positions. A live bot saves it with each decision."""

    current: ClassVar[Book]
    """That of this process's bot, for the static methods of `Trade` and `PairLocks`."""

    def __init__(self, candle: timedelta, step: timedelta | None = None) -> None:
        self.candle = candle
        self.step = step or candle
        """The time between two rounds of callbacks."""
        self.now = EPOCH
        self.open: dict[str, Trade] = {}
        self.closed: deque[Trade] = deque(maxlen=MAX_CLOSED_TRADES)
        self.locks: list[Lock] = []
        self.count = 0
        self.profit = 0.0

    def close(self, trade: Trade, rate: float, reason: str) -> None:
        del self.open[trade.pair]
        trade.closed, trade.close_rate, trade.exit_reason = int(self.now.timestamp()), rate, reason
        closed = Trade(*(getattr(trade, name) for name in _CLOSED_FIELDS))
        if trade.nr_of_successful_exits and len(trade.filled_orders) > 2:
            closed.amount, closed.open_rate = _total(trade.select_filled_orders(trade.entry_side))
            closed.close_rate = _total(trade.select_filled_orders(trade.exit_side))[1]
        self.closed.append(closed)
        self.profit += closed.calc_profit(closed.close_rate or 0)

    def lock_of(self, pair: str, side: str) -> Lock | None:
        self.locks = [each for each in self.locks if each.until >= self.now.timestamp()]
        return next((each for each in self.locks if each.pair in (pair, "*") and each.side in (side, "*")), None)

    def save(self) -> str:
        opened = [[getattr(each, name) for name in _FIELDS] for each in self.open.values()]
        closed = [[getattr(each, name) for name in _CLOSED_FIELDS] for each in self.closed]
        orders = [astuple(each.open_order) for each in self.open.values() if each.open_order]
        while True:
            text = json.dumps([opened, closed, self.locks, self.count, self.profit, *orders], separators=(",", ":"))
            saved = base64.b85encode(zlib.compress(text.encode())).decode()
            if len(saved) <= _MAX_SAVED_BYTES or not closed:
                return saved
            del closed[:20]

    def restore(self, saved: str) -> None:
        opened, closed, locks, self.count, self.profit, *orders = json.loads(zlib.decompress(base64.b85decode(saved)))
        self.open = {trade.pair: trade for trade in (Trade(*each) for each in opened)}
        for trade in self.open.values():
            trade.set_orders([], int(trade.amount > 0), 0)
            trade.first_rate = trade.first_rate or trade.open_rate
        for order in (Order(*each) for each in orders):
            self.open[order.ft_pair].open_order = order
        self.closed.extend(Trade(*each) for each in closed)
        self.locks = [Lock(*each) for each in locks]


class Locking:
    """The methods that strategies and `PairLocks` share."""

    @staticmethod
    def lock_pair(pair: str, until: datetime, reason: str | None = None, side: str = "*", **_: object) -> None:
        """The last signal that it blocks is that of the candle which contains `until`."""
        book = Book.current
        end = ((as_utc(until) - EPOCH) // book.candle + 1) * book.candle
        lock = Lock(pair, side, end.total_seconds(), reason or "lock_pair")
        book.locks = [*(each for each in book.locks if each != lock and each.until >= book.now.timestamp()), lock]

    @staticmethod
    def unlock_pair(pair: str) -> None:
        Book.current.locks = [each for each in Book.current.locks if each.pair != pair]

    @staticmethod
    def unlock_reason(reason: str) -> None:
        Book.current.locks = [each for each in Book.current.locks if each.reason != reason]

    @staticmethod
    def is_pair_locked(pair: str, now: object = None, side: str = "*", **_: object) -> bool:
        return Book.current.lock_of(pair, side) is not None


class PairLocks(Locking, Partial):
    pass
