"""A running bot's instruments and bars."""

from __future__ import annotations

from typing import NamedTuple

from lockstep.bars import BarBuffer
from lockstep.bridge.names import Names, parse
from lockstep.instrument import Instrument


class Timeframe(NamedTuple):
    name: str
    length_ns: int
    warmup: int
    keep: int


class Leg(NamedTuple):
    """An instrument as the host describes it. The names grow in precision: BTCUSDT, BTCUSDT.spot, BTCUSDT.spot#0."""

    names: list[str]
    rules: list[int]


class Market:
    def __init__(
        self, symbols: list[str], timeframes: list[Timeframe], legs: list[Leg], *, has_detail_bars: bool
    ) -> None:
        self.timeframes = timeframes
        self.main_period = -2 if has_detail_bars else -1
        """The index of the time frame that has the signal columns, and is the default."""
        self._names = Names([each.names[-1] for each in legs])
        self._legs_by_name: dict[str, int] = {}
        declared = self._names.assign(symbols)
        self.instruments = [
            Instrument(
                leg, declared.get(leg) or self._name(leg, each.names), each.rules, parse(each.names[-1]).home.lower()
            )
            for leg, each in enumerate(legs)
        ]
        self.by_symbol = {each.symbol: each for each in self.instruments}
        self.buffers = [
            [BarBuffer(instrument, frame.name, frame.length_ns, frame.keep) for instrument in self.instruments]
            for frame in timeframes
        ]
        self.main_buffers = self.buffers[self.main_period] if timeframes else []
        self.main = {each.instrument.symbol: each for each in self.main_buffers}
        for buffers in self.buffers:
            for each in buffers:
                each.main = self.main_buffers[each.instrument.leg]

    def _name(self, leg: int, candidates: list[str]) -> str:
        return next((name for name in candidates if self._names.select(name) == [leg]), candidates[-1])

    def instrument(self, symbol: str) -> Instrument:
        if not isinstance(symbol, str):
            raise TypeError(f"symbol must be a string such as bar.symbol, but is {type(symbol).__name__}")
        known = self.by_symbol.get(symbol)
        if known is not None:
            return known
        if symbol not in self._legs_by_name:
            legs = self._names.select(symbol)
            if not legs:
                raise ValueError(f"unknown symbol {symbol!r}: the bot trades {', '.join(self.by_symbol)}")
            if len(legs) > 1:
                choices = ", ".join(self.instruments[leg].symbol for leg in legs)
                raise ValueError(f"ambiguous symbol {symbol!r}: use one of {choices}")
            self._legs_by_name[symbol] = legs[0]
        return self.instruments[self._legs_by_name[symbol]]

    def is_warm(self, symbol: str) -> bool:
        leg = self.instrument(symbol).leg
        return all(each[leg].size >= frame.warmup for frame, each in zip(self.timeframes, self.buffers, strict=True))

    def buffer(self, symbol: str, timeframe: str | None) -> BarBuffer:
        leg = self.instrument(symbol).leg
        names = [frame.name for frame in self.timeframes]
        if not names:
            raise ValueError("the bot has no bars: add timeframe = '1h' to the class")
        if timeframe is not None and timeframe not in names:
            raise ValueError(f"unknown time frame {timeframe!r}: the bot declares {', '.join(names)}")
        return self.buffers[self.main_period if timeframe is None else names.index(timeframe)][leg]
