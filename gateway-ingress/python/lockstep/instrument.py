"""An instrument's trading rules, and the conversion of amounts to its ticks and lots."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction
from math import ceil, floor
from typing import Literal

from lockstep.amounts import FLOAT_DIGITS, Amount, Number, amount, exact

_UNITS = 10**8
_MAX_UNITS = 9 * 10**18
_MAX_TICKS = 10**18
_MAX_WEIGHT = 100
_PPB = 10**9


class Instrument:
    """One of a bot's instruments. `Bot.instrument` returns it."""

    def __init__(self, leg: int, symbol: str, rules: list[int], exchange: str = "") -> None:
        self.leg = leg
        self.price_exponent, self.units_per_lot, price_step, self._step_lots, min_lots, min_notional, can_short = rules
        self.symbol = symbol
        """As the bot declares it."""
        self.exchange = exchange
        """Such as "okx"."""
        self.tick_size = self.price(price_step)
        self.lot_size = self.quantity(self._step_lots)
        self.min_quantity = self.quantity(min_lots)
        self.min_notional = amount(min_notional)
        """The smallest value of an order, in the quote asset."""
        self.can_short = bool(can_short)
        """False on spot."""
        self._min_weight = -_MAX_WEIGHT if can_short else 0

    def __repr__(self) -> str:
        return f"Instrument({self.symbol!r}, tick_size={self.tick_size}, lot_size={self.lot_size})"

    def price(self, ticks: int) -> Amount:
        """Converts the engine's ticks to a price."""
        return amount(ticks, self.price_exponent)

    def quantity(self, lots: int) -> Amount:
        """Converts the engine's lots to a quantity of the base asset."""
        return amount(lots * self.units_per_lot)

    def position_lots(self, quantity: Number) -> int:
        """Converts a signed position, rounding toward zero."""
        limit = _MAX_UNITS // _UNITS
        return self._lots(quantity, self._within("quantity", quantity, -limit if self.can_short else 0, limit))

    def order_lots(self, quantity: Number) -> int:
        """Converts the quantity of an order, rounding down to the lot size."""
        lots = self._lots(quantity, self._within("quantity", quantity, 0, _MAX_UNITS // _UNITS))
        return lots // self._step_lots * self._step_lots

    def _lots(self, given: Number, quantity: Decimal) -> int:
        lots = int(Fraction(quantity) * _UNITS / self.units_per_lot)
        self._require_precision("quantity", given, lots // self._step_lots)
        return lots

    def ticks(self, price: Number, rounding: Literal["down", "up", "nearest"]) -> int:
        """Converts a positive price."""
        value = self._within("price", price, 0, self.price(_MAX_TICKS))
        if value == 0:
            raise ValueError(f"price for {self.symbol} must be positive, but is {price}")
        count = Fraction(value) / Fraction(10) ** self.price_exponent
        ticks = floor(count) if rounding == "down" else ceil(count) if rounding == "up" else floor(2 * count + 1) // 2
        self._require_precision("price", price, ticks)
        return ticks

    def weight_ppb(self, weight: Number) -> int:
        """Converts a fraction of equity to parts per billion."""
        if type(weight) is float and self._min_weight <= weight <= _MAX_WEIGHT:
            return round(weight * _PPB)
        return round(self._within("weight", weight, self._min_weight, _MAX_WEIGHT) * _PPB)

    def _within(self, name: str, given: Number, low: int, high: int | Decimal) -> Decimal:
        value = exact(name, given)
        if low <= value <= high:
            # Digits that are far below any tick or lot would only make the exact arithmetic slow.
            return value if value.adjusted() > -40 else Decimal(0)
        is_short = value < 0 and not self.can_short and name != "price"
        raise ValueError(
            f"{name} for {self.symbol} must be from {low} to {high}, but is {given}"
            + (". Spot cannot be sold short" if is_short else "")
        )

    def _require_precision(self, name: str, given: Number, steps: int) -> None:
        if isinstance(given, float) and abs(steps) >= 10**FLOAT_DIGITS:
            raise ValueError(
                f"{name} {given!r} for {self.symbol} needs more than the {FLOAT_DIGITS} digits of a float:"
                " pass a Decimal or a string"
            )
