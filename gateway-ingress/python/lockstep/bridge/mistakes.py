"""Warns once about each kind of order that is valid, but probably not what was meant."""

from __future__ import annotations

from lockstep.bridge.market import Market
from lockstep.errors import warn
from lockstep.instrument import Instrument

_MAX_SPOT_WEIGHT = 1.001


class Mistakes:
    def __init__(self, market: Market) -> None:
        self._market = market
        self._reported: set[str] = set()

    def check_exit(self, instrument: Instrument, kind: str, price: float) -> None:
        buffer = self._market.main.get(instrument.symbol)
        close = buffer.latest(1).close[0] if buffer and buffer.size else 0
        if price < min(1, close / 4):
            self._report(
                kind, f"{kind} takes a price, not a fraction, but is {price} with {instrument.symbol} at {close}"
            )

    def check_weights(self, weights: dict[int, float]) -> None:
        """`weights` are those of one moment, by leg."""
        total = sum(weight for leg, weight in weights.items() if not self._market.instruments[leg].can_short)
        if total > _MAX_SPOT_WEIGHT:
            self._report("weight", f"spot weights add up to {total:g}, but 1 is all equity: purchases will be smaller")

    def _report(self, kind: str, message: str) -> None:
        if kind not in self._reported:
            self._reported.add(kind)
            warn(message)
