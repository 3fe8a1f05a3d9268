"""The arguments of a bot's callbacks. Times are in UTC, and come from the engine's log."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from typing import Any, Literal, NamedTuple, TypeAlias

from lockstep.amounts import Amount, amount
from lockstep.bars import BarBuffer

Side: TypeAlias = Literal["buy", "sell"]
Cause: TypeAlias = Literal["target", "limit", "stop_loss", "take_profit", "trailing_stop"]

_ZERO = amount(0)
EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)

# The most levels on each side of an OrderBook.
MAX_DEPTH = 1_000


def time_of(time_ns: int) -> datetime:
    return EPOCH + timedelta(microseconds=time_ns // 1000)


class Bar:
    """A closed bar. Its amounts are created when they are read, because most callbacks read only a few."""

    __slots__ = ("_at", "_buffer", "_instrument", "_values", "symbol", "timeframe")

    def __init__(self, buffer: BarBuffer, values: Sequence[int], at: int = 0) -> None:
        """From `at` on, `values` has the closing time, four prices in ticks, and the volume in lots."""
        self._at = at
        self._buffer = buffer
        self._instrument = instrument = buffer.instrument
        self._values = values
        self.symbol = instrument.symbol
        self.timeframe = buffer.timeframe

    def __getitem__(self, name: str) -> Any:
        """Returns the value of a signal column at the bar's close."""
        return self._buffer.main.signals.until(name, self._values[self._at]).item(-1)

    @property
    def open_time(self) -> datetime:
        """The time by which `lockstep.history` and `Bot.signals` index this candle."""
        return time_of(self._values[self._at] - self._buffer.length_ns)

    @property
    def time(self) -> datetime:
        """The time at which the bar closed."""
        return time_of(self._values[self._at])

    @property
    def open(self) -> Amount:
        return amount(self._values[self._at + 1], self._instrument.price_exponent)

    @property
    def high(self) -> Amount:
        return amount(self._values[self._at + 2], self._instrument.price_exponent)

    @property
    def low(self) -> Amount:
        return amount(self._values[self._at + 3], self._instrument.price_exponent)

    @property
    def close(self) -> Amount:
        return amount(self._values[self._at + 4], self._instrument.price_exponent)

    @property
    def volume(self) -> Amount:
        """In the base asset."""
        return self._instrument.quantity(self._values[self._at + 5])

    def __repr__(self) -> str:
        return (
            f"Bar({self.symbol} {self.timeframe} {self.time.isoformat()} open={self.open} high={self.high}"
            f" low={self.low} close={self.close} volume={self.volume})"
        )


@dataclass(frozen=True, slots=True)
class Quote:
    """The best bid and ask. An empty side of the book has the price None."""

    symbol: str
    time: datetime
    bid: Amount | None
    bid_quantity: Amount
    ask: Amount | None
    ask_quantity: Amount


@dataclass(frozen=True, slots=True)
class OrderBook:
    """The price and quantity of each level, the best first. Without depth data, a side has only its best quote."""

    symbol: str
    time: datetime
    bids: tuple[tuple[Amount, Amount], ...]
    asks: tuple[tuple[Amount, Amount], ...]


@dataclass(frozen=True, slots=True)
class Trade:
    """A public trade. `side` is that of the aggressor."""

    symbol: str
    time: datetime
    side: Side
    price: Amount
    quantity: Amount


@dataclass(frozen=True, slots=True)
class Order:
    """A change of one of the bot's orders."""

    symbol: str
    time: datetime
    order_id: int
    """The engine's id, as in reports and `archive why`."""
    key: int | None
    """The result of `buy_limit` or `sell_limit`; None for the orders of targets and exits."""
    cause: Cause
    side: Side
    state: str
    """An order state of the engine in lower case, such as "working", "filled" or "cancelled"."""
    is_open: bool
    quantity: Amount
    filled: Amount
    price: Amount | None
    """None for a market order."""


@dataclass(frozen=True, slots=True)
class Fill:
    """A full or partial execution of one of the bot's orders."""

    symbol: str
    time: datetime
    order_id: int
    key: int | None
    cause: Cause
    side: Side
    price: Amount
    quantity: Amount
    is_complete: bool


@dataclass(frozen=True, slots=True)
class Rejection:
    """An order that the engine rejected. `reason` is a name such as "BALANCE"."""

    symbol: str
    time: datetime
    key: int | None
    reason: str


@dataclass(frozen=True, slots=True)
class Timer:
    """A timer that has expired. `time` is when it was due."""

    name: str
    time: datetime


class FilledOrder(NamedTuple):
    """The filled part of one of a trade's orders. The orders of one target count as one."""

    order_id: int
    """0 for a change that none of the bot's orders has made, such as a liquidation."""
    time: datetime
    """That of its latest fill."""
    side: Side
    quantity: Amount
    price: Amount
    """The average."""


@dataclass(frozen=True, slots=True)
class Position:
    """The bot's own position in an instrument. It is false if it is flat."""

    symbol: str
    quantity: Amount
    """Negative if short."""
    is_flat: bool
    """True also for a remainder below the venue's minimum order."""
    entry_price: Amount | None
    """The average, without fees."""
    weight: float
    """The position's value as a fraction of equity; NaN while equity is unknown."""
    pnl: Amount
    """The total of all trades in the instrument so far: realised and unrealised, after fees and funding."""
    stop_price: Amount | None
    open_orders: int
    """The number of open limit orders, without those of the current callback."""
    unrealised_pnl: Amount = _ZERO
    """Of the open position alone, before fees and funding."""
    unrealised_return: float = 0.0
    """`unrealised_pnl` as a fraction of the position's cost: 0.05 is a gain of 5%, also if short."""
    entry_time: datetime | None = None
    """The time of the open trade's first fill."""
    exit_time: datetime | None = None
    """When the last trade ended."""
    tag: str = ""
    """The value for the open trade, or else for the last one."""
    orders: tuple[FilledOrder, ...] = ()
    """Of the same trade, like the next four. Beyond 100 orders, the oldest after the first are combined by side."""
    entries: int = 0
    """The number of orders that have opened or increased the position."""
    exits: int = 0
    realised_pnl: Amount = _ZERO
    """The profit of the trade's exits so far, after all its fees and funding."""
    funding: Amount = _ZERO
    """Negative if the trade has paid it."""
    has_target: bool = False
    """Whether the engine is still working on a target."""
    limit_price: Amount | None = None
    """That of the target's `Limit`."""

    def __bool__(self) -> bool:
        return not self.is_flat
