"""A strategy's trades and pair locks."""

from __future__ import annotations

import base64
import json
import zlib
from collections import deque
from dataclasses import dataclass, field, fields
from datetime import datetime, timedelta, timezone
from typing import Any, ClassVar, NamedTuple

from lockstep.events import EPOCH
from lockstep.freqtrade.api.helpers import as_utc
from lockstep.freqtrade.api.partial import Partial

__all__ = ["LocalTrade", "PairLocks", "Trade"]

# They must fit into a checkpoint. Backtests have the same limit, so that they make the same decisions.
MAX_CLOSED_TRADES = 200


@dataclass(eq=False)
class Trade(Partial):
    """Until its entry fills, `amount` is 0. Times are in seconds since 1970."""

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
    nr_of_successful_entries = nr_of_successful_buys = property(lambda self: int(self.amount > 0))
    nr_of_successful_exits = property(lambda self: int(not self.is_open))
    open_date_utc = date_last_filled_utc = property(lambda self: datetime.fromtimestamp(self.opened, timezone.utc))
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
        return sum(each.stake_amount for each in Book.current.open.values() if not each.exit_reason)

    @staticmethod
    def get_total_closed_profit() -> float:
        return Book.current.profit


LocalTrade = Trade
_FIELDS = [each.name for each in fields(Trade)]
_CLOSED_FIELDS = _FIELDS[: _FIELDS.index("min_rate")]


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

    def __init__(self, candle: timedelta) -> None:
        self.candle = candle
        self.now = EPOCH
        self.open: dict[str, Trade] = {}
        self.closed: deque[Trade] = deque(maxlen=MAX_CLOSED_TRADES)
        self.locks: list[Lock] = []
        self.count = 0
        self.profit = 0.0

    def close(self, trade: Trade, rate: float, reason: str) -> None:
        del self.open[trade.pair]
        trade.closed, trade.close_rate, trade.exit_reason = int(self.now.timestamp()), rate, reason
        self.closed.append(Trade(*(getattr(trade, name) for name in _CLOSED_FIELDS)))
        self.profit += trade.calc_profit(rate)

    def lock_of(self, pair: str, side: str) -> Lock | None:
        self.locks = [each for each in self.locks if each.until >= self.now.timestamp()]
        return next((each for each in self.locks if each.pair in (pair, "*") and each.side in (side, "*")), None)

    def save(self) -> str:
        opened = [[getattr(each, name) for name in _FIELDS] for each in self.open.values()]
        closed = [[getattr(each, name) for name in _CLOSED_FIELDS] for each in self.closed]
        text = json.dumps([opened, closed, self.locks, self.count, self.profit], separators=(",", ":"))
        return base64.b85encode(zlib.compress(text.encode())).decode()

    def restore(self, saved: str) -> None:
        opened, closed, locks, self.count, self.profit = json.loads(zlib.decompress(base64.b85decode(saved)))
        self.open = {trade.pair: trade for trade in (Trade(*each) for each in opened)}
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
