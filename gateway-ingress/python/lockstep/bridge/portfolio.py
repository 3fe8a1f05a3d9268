"""The engine's view of a bot's positions, prices and money."""

from __future__ import annotations

import math
from datetime import datetime
from typing import NamedTuple

from lockstep.amounts import Amount, amount
from lockstep.bridge.protocol import UNKNOWN_AMOUNT
from lockstep.events import Position, Quote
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


LEG_FIELDS = len(LegView._fields)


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
        self.equity_units = UNKNOWN_AMOUNT
        self.cash_units = UNKNOWN_AMOUNT

    def equity(self) -> Amount | None:
        return None if self.equity_units == UNKNOWN_AMOUNT else amount(self.equity_units)

    def cash(self) -> Amount | None:
        return None if self.cash_units == UNKNOWN_AMOUNT else amount(self.cash_units)

    def price(self, instrument: Instrument) -> Amount | None:
        return known_price(instrument, LegView(*self.legs[instrument.leg]).price_ticks)

    def quote(self, instrument: Instrument, time: datetime) -> Quote:
        return quote_of(instrument, time, self.legs[instrument.leg])

    def funding_rate(self, instrument: Instrument) -> Amount:
        return amount(LegView(*self.legs[instrument.leg]).funding_ppb, -9)

    def position(self, instrument: Instrument) -> Position:
        leg = LegView(*self.legs[instrument.leg])
        has_equity = self.equity_units not in (0, UNKNOWN_AMOUNT)
        return Position(
            symbol=instrument.symbol,
            quantity=instrument.quantity(leg.lots),
            is_flat=leg.side == 0,
            entry_price=Amount(leg.cost_units) / leg.units if leg.lots else None,
            weight=0.0 if not leg.lots else leg.value_units / self.equity_units if has_equity else math.nan,
            pnl=amount(leg.pnl_units),
            stop_price=known_price(instrument, leg.stop_ticks),
            open_orders=leg.open_orders,
            unrealised_pnl=amount(leg.value_units - leg.cost_units),
            unrealised_return=(leg.value_units - leg.cost_units) / abs(leg.cost_units) if leg.cost_units else 0.0,
        )
