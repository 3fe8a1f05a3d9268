"""The engine's view of a bot's positions, prices and money."""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import astuple
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from lockstep.amounts import Amount, amount
from lockstep.bridge.protocol import (
    DEPTH,
    FUNDING,
    HEDGED_POSITION,
    LEG,
    OPEN_TRADE,
    RANKS,
    TAG_WORDS,
    TRADE_HISTORY,
    UNKNOWN_AMOUNT,
    read_text,
    words,
)
from lockstep.events import FilledOrder, OrderBook, Position, Quote, Side, time_of
from lockstep.hedging import HedgedPosition
from lockstep.instrument import Instrument


class LegView(NamedTuple):
    """The fields of the record LEG."""

    bid_ticks: int
    bid_lots: int
    ask_ticks: int
    ask_lots: int
    price_ticks: int
    funding_ppb: int
    lots: int
    side: int
    units: int
    cost_units: int
    value_units: int
    pnl_units: int
    stop_ticks: int
    open_orders: int


class HistoryView(NamedTuple):
    """The fields of the record TRADE_HISTORY, which its orders follow."""

    has_target: int
    limit_ticks: int
    realised_units: int
    funding_units: int
    units: int
    first_ns: int
    orders: int
    entries: int
    exits: int


class HedgeView(NamedTuple):
    """The fields of the record HEDGED_POSITION, which the obstacle's name follows."""

    first: int
    second: int
    target_lots: int
    imbalance_units: int
    is_flat: int
    is_paused: int
    obstacle: int


_HEDGE_FIELDS = len(HedgeView._fields)
_HISTORY_FIELDS = len(HistoryView._fields)
_ORDER_COUNT = HistoryView._fields.index("orders")
_ORDER_FIELDS = 4
LEG_FIELDS = len(LegView._fields)
TRADE_FIELDS = 3 + TAG_WORDS


def known_price(instrument: Instrument, ticks: int) -> Amount | None:
    return instrument.price(ticks) if ticks else None


def quote_of(instrument: Instrument, time: datetime, values: list[int]) -> Quote:
    bid, bid_lots, ask, ask_lots = values[:4]
    return Quote(
        instrument.symbol,
        time,
        known_price(instrument, bid),
        instrument.quantity(bid_lots),
        known_price(instrument, ask),
        instrument.quantity(ask_lots),
    )


class Portfolio:
    """Holds the host's whole numbers, and converts only those that the bot reads."""

    def __init__(self, legs: int) -> None:
        self.legs = [[0] * LEG_FIELDS] * legs
        self.trades = [[0] * TRADE_FIELDS] * legs
        self.books = [[0, 1]] * legs
        self.ranks = [[legs, *range(1, legs + 1)]]
        self.histories = [[0] * _HISTORY_FIELDS] * legs
        self.funding = [[0, 0]] * legs
        self.hedges = [[0] * _HEDGE_FIELDS] * legs
        self.equity_units = UNKNOWN_AMOUNT
        self.cash_units = UNKNOWN_AMOUNT

    def update(self, frame: list[int], at: int) -> int:
        """Reads a view: the fields of FUNDS, and the records that follow it. Returns the position after them."""
        self.equity_units, self.cash_units = frame[at], frame[at + 1]
        at += 2
        while at < len(frame):
            if frame[at] == LEG:
                rows, end = self.legs, at + 2 + LEG_FIELDS
            elif frame[at] == OPEN_TRADE:
                rows, end = self.trades, at + 2 + TRADE_FIELDS
            elif frame[at] in (DEPTH, RANKS):
                rows, end = self.books if frame[at] == DEPTH else self.ranks, at + 3 + frame[at + 2]
            elif frame[at] == TRADE_HISTORY:
                rows, end = self.histories, at + 2 + _HISTORY_FIELDS + _ORDER_FIELDS * frame[at + 2 + _ORDER_COUNT]
            elif frame[at] == FUNDING:
                rows, end = self.funding, at + 4
            elif frame[at] == HEDGED_POSITION:
                rows, end = self.hedges, read_text(frame, at + 2 + _HEDGE_FIELDS)[1]
            else:
                break
            rows[frame[at + 1]] = frame[at + 2 : end]
            at = end
        return at

    def equity(self) -> Amount | None:
        return None if self.equity_units == UNKNOWN_AMOUNT else amount(self.equity_units)

    def cash(self) -> Amount | None:
        return None if self.cash_units == UNKNOWN_AMOUNT else amount(self.cash_units)

    def price(self, instrument: Instrument) -> Amount | None:
        return known_price(instrument, LegView(*self.legs[instrument.leg]).price_ticks)

    def quote(self, instrument: Instrument, time: datetime) -> Quote:
        return quote_of(instrument, time, self.legs[instrument.leg])

    def order_book(self, instrument: Instrument, time: datetime) -> OrderBook:
        _, *book = self.books[instrument.leg]
        levels = [(instrument.price(book[at]), instrument.quantity(book[at + 1])) for at in range(1, len(book), 2)]
        return OrderBook(instrument.symbol, time, tuple(levels[: book[0] // 2]), tuple(levels[book[0] // 2 :]))

    def selected_legs(self) -> list[int]:
        _, *ranks = self.ranks[0]
        return sorted((leg for leg, rank in enumerate(ranks) if rank), key=ranks.__getitem__)

    def funding_rate(self, instrument: Instrument) -> Amount:
        return amount(LegView(*self.legs[instrument.leg]).funding_ppb, -9)

    def funding_interval(self, instrument: Instrument) -> timedelta:
        return timedelta(microseconds=self.funding[instrument.leg][0] // 1000)

    def next_funding_time(self, instrument: Instrument) -> datetime | None:
        time_ns = self.funding[instrument.leg][1]
        return time_of(time_ns) if time_ns else None

    def hedged_position(self, instrument: Instrument, instruments: list[Instrument]) -> HedgedPosition | None:
        record = self.hedges[instrument.leg]
        view = HedgeView(*record[:_HEDGE_FIELDS])
        if view.first == view.second:
            return None
        return HedgedPosition(
            first=instruments[view.first].symbol,
            second=instruments[view.second].symbol,
            target=instruments[view.first].quantity(view.target_lots),
            imbalance=amount(view.imbalance_units),
            is_flat=bool(view.is_flat),
            is_paused=bool(view.is_paused),
            obstacle=read_text(record, _HEDGE_FIELDS)[0] or None,
        )

    def side(self, instrument: Instrument) -> int:
        return self.legs[instrument.leg][_SIDE]

    def open_positions(self, changed: dict[int, bool]) -> int:
        return sum(changed.get(leg, trade[0]) for leg, trade in enumerate(self.trades))

    def position(self, instrument: Instrument) -> Position:
        index = instrument.leg
        leg = self.legs[index]
        position = object.__new__(_LazyPosition)
        _set_source(position, (instrument, leg, self.trades[index], self.histories[index], self.equity_units))
        _set_is_flat(position, not leg[_SIDE])
        return position


class _Source(NamedTuple):
    instrument: Instrument
    leg: LegView
    trade: list[int]
    history_words: list[int]
    equity_units: int

    @property
    def history(self) -> HistoryView:
        return HistoryView(*self.history_words[:_HISTORY_FIELDS])


def _weight(leg: LegView, equity_units: int) -> float:
    return 0.0 if not leg.lots else math.nan if equity_units in (0, UNKNOWN_AMOUNT) else leg.value_units / equity_units


def _return(leg: LegView) -> float:
    return (leg.value_units - leg.cost_units) / abs(leg.cost_units) if leg.cost_units else 0.0


def _filled_order(order_id: int, time_ns: int, units: int, value_units: int) -> FilledOrder:
    side: Side = "buy" if units > 0 else "sell"
    return FilledOrder(order_id, time_of(time_ns), side, amount(abs(units)), Amount(value_units) / units)


def _orders(history: list[int]) -> tuple[FilledOrder, ...]:
    starts = range(_HISTORY_FIELDS, len(history), _ORDER_FIELDS)
    return tuple(_filled_order(*history[at : at + _ORDER_FIELDS]) for at in starts)


_FIELDS: dict[str, Callable[[_Source], Any]] = {
    "symbol": lambda of: of.instrument.symbol,
    "quantity": lambda of: of.instrument.quantity(of.leg.lots),
    "entry_price": lambda of: Amount(of.leg.cost_units) / of.leg.units if of.leg.lots else None,
    "weight": lambda of: _weight(of.leg, of.equity_units),
    "pnl": lambda of: amount(of.leg.pnl_units),
    "stop_price": lambda of: known_price(of.instrument, of.leg.stop_ticks),
    "open_orders": lambda of: of.leg.open_orders,
    "unrealised_pnl": lambda of: amount(of.leg.value_units - of.leg.cost_units),
    "unrealised_return": lambda of: _return(of.leg),
    "entry_time": lambda of: time_of(of.trade[1]) if of.trade[1] else None,
    "exit_time": lambda of: time_of(of.trade[2]) if of.trade[2] else None,
    "tag": lambda of: words(*of.trade[3:]).rstrip(b"\0").decode(errors="replace"),
    "orders": lambda of: _orders(of.history_words),
    "entries": lambda of: of.history.entries,
    "exits": lambda of: of.history.exits,
    "realised_pnl": lambda of: amount(of.history.realised_units),
    "funding": lambda of: amount(of.history.funding_units),
    "has_target": lambda of: bool(of.history.has_target),
    "limit_price": lambda of: known_price(of.instrument, of.history.limit_ticks),
}


class _LazyPosition(Position):
    """Converts a field when it is read, because most callbacks read only one."""

    __slots__ = ("_source",)
    __qualname__ = "Position"

    def __getattr__(self, name: str) -> Any:
        if name not in _FIELDS:
            raise AttributeError(f"'Position' object has no attribute {name!r}")
        instrument, leg, trade, history, equity_units = self._source
        return _FIELDS[name](_Source(instrument, LegView(*leg), trade, history, equity_units))

    def __reduce__(self) -> tuple[Any, ...]:
        return Position, astuple(self)


_SIDE = LegView._fields.index("side")
# The slots' own setters, because the class is frozen.
_set_source, _set_is_flat = (getattr(_LazyPosition, name).__set__ for name in ("_source", "is_flat"))
