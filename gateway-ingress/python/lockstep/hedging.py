"""The settings and the state of a hedged position."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from decimal import Decimal

from lockstep.amounts import Amount, Number, exact
from lockstep.timers import duration_ns
from lockstep.trade_rules import Duration, period_ns


class HedgeSettings:
    """Pass it as `settings` to `target_hedged` or `hedge_fills`. A setting that you leave out keeps its value.

    `tolerance` is the imbalance that needs no hedge, as a quantity of the first leg. `slippage`, `pause_at` and
    `leave_at` are fractions, and durations have the form "5s". The manual's page on hedged positions explains each.
    """

    def __init__(
        self,
        *,
        tolerance: Number | None = None,
        slices: int | None = None,
        slice_interval: Duration | None = None,
        maker_for: Duration | None = None,
        reprice: str | timedelta | None = None,
        slippage: Number | None = None,
        retry: str | timedelta | None = None,
        chase: Duration | None = None,
        give_up: Duration | None = None,
        cooldown: Duration | None = None,
        pause_at: Number | None = None,
        leave_at: Number | None = None,
    ) -> None:
        if tolerance is not None and exact("tolerance", tolerance) < 0:
            raise ValueError(f"tolerance must be a quantity of 0 or more, but is {tolerance}")
        if slices is not None and slices not in range(1, 1001):
            raise ValueError(f"slices must be a whole number from 1 to 1000, but is {slices!r:.60}")
        self.tolerance = tolerance
        # In the order of HedgeSetting, after the tolerance, which needs the instrument.
        self.values = (
            None if slices is None else int(slices),
            _ns("slice_interval", slice_interval),
            _ns("maker_for", maker_for),
            None if reprice is None else duration_ns("reprice", reprice),
            _ppm("slippage", slippage, "0.1"),
            None if retry is None else duration_ns("retry", retry),
            _ns("chase", chase),
            _ns("give_up", give_up),
            _ns("cooldown", cooldown),
            _ppm("pause_at", pause_at, "1"),
            _ppm("leave_at", leave_at, "1"),
        )


def _ns(name: str, duration: Duration | None) -> int | None:
    return None if duration is None else period_ns(name, duration)


def _ppm(name: str, fraction: Number | None, limit: str) -> int | None:
    if fraction is None:
        return None
    value = exact(name, fraction)
    if not 0 <= value <= Decimal(limit):
        raise ValueError(f"{name} must be a fraction from 0 to {limit} (0.02 is 2 %), but is {fraction}")
    return round(value * 10**6)


@dataclass(frozen=True, slots=True)
class HedgedPosition:
    """Two legs that the engine keeps hedged. Quantities are those of the first leg."""

    first: str
    second: str
    target: Amount
    """The engine lowers it when a leg is reduced from outside."""
    imbalance: Amount
    """The sum of both legs."""
    is_flat: bool
    """Whether it holds nothing, and has no order but exits."""
    is_paused: bool
    """Whether failed hedges have paused it until an operator resumes the bot."""
    obstacle: str | None
    """Why a leg cannot trade, such as "MARGIN"."""
