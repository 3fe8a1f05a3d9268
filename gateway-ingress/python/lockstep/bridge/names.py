"""Resolves the names of a bot's instruments, by the same rules as the host's InstrumentName."""

from __future__ import annotations

import re
from typing import NamedTuple

_NAME = re.compile(
    r"(?:(?P<exchange>BINANCE|OKX|BYBIT):)?(?P<spelling>.*?)"
    r"(?:\.(?P<suffix>SPOT|USDM|LINEAR|PERP|OKX|BYBIT))?(?:#(?P<account>\d+))?",
    re.DOTALL,
)
_DERIVATIVE = re.compile(r":[^-_]+|-SWAP$")
_DATED = re.compile(r"[-_]\d{6}$")
_EXCHANGE_OF_SUFFIX = {"SPOT": "BINANCE", "USDM": "BINANCE", "LINEAR": "BYBIT"}


class Name(NamedTuple):
    """In capitals. A part that the name omits is empty."""

    exchange: str
    spelling: str
    suffix: str
    account: str

    @property
    def pair(self) -> str:
        return re.sub(r"[-/_]", "", _DERIVATIVE.sub("", self.spelling))

    @property
    def home(self) -> str:
        """The named exchange, or else the one whose instruments have this suffix in a cell."""
        return self.exchange or _EXCHANGE_OF_SUFFIX.get(self.suffix, "")

    @property
    def market(self) -> str:
        if (
            self.suffix in ("USDM", "LINEAR", "PERP")
            or _DERIVATIVE.search(self.spelling)
            or _DATED.search(self.spelling)
        ):
            return "derivative"
        return "spot" if self.suffix else ""


def parse(text: str) -> Name:
    match = _NAME.fullmatch(text.strip().upper())
    name = Name(**match.groupdict("")) if match else Name("", text, "", "")
    return name._replace(exchange=name.suffix) if name.suffix in ("OKX", "BYBIT") and not name.exchange else name


class Names:
    """The cell's names of a bot's legs, such as BTCUSDT.spot#0."""

    def __init__(self, names: list[str]) -> None:
        self._known = [parse(each) for each in names]
        self._legs_by_pair: dict[str, list[int]] = {}
        for leg, name in enumerate(self._known):
            self._legs_by_pair.setdefault(name.pair, []).append(leg)

    def select(self, text: str) -> list[int]:
        """The legs that a name can mean. A plain symbol prefers spot, and an instrument's own name selects it alone."""
        typed, known = parse(text), self._known
        legs = [
            leg
            for leg in self._legs_by_pair.get(typed.pair, [])
            if typed.exchange in ("", _EXCHANGE_OF_SUFFIX.get(known[leg].suffix, known[leg].suffix))
            and typed.market in ("", known[leg].market)
            and typed.account in ("", known[leg].account)
        ]
        legs = [leg for leg in legs if known[leg].market == "spot"] or legs
        if typed.suffix:
            legs = [leg for leg in legs if known[leg].suffix == typed.suffix] or legs
        else:
            legs = [leg for leg in legs if known[leg].spelling == typed.spelling] or legs
        is_one_instrument = len({known[leg]._replace(account="") for leg in legs}) == 1
        return legs[:1] if is_one_instrument else legs

    def assign(self, symbols: list[str]) -> dict[int, str]:
        """The declared symbols that become the names of their legs."""
        names: dict[int, str] = {}
        for symbol in symbols:
            typed, legs = parse(symbol), self.select(symbol)
            # At other exchanges, BTCUSDT.usdm has always had the exchange's symbol, which stored bots use as a key.
            is_market_only = typed.suffix in ("SPOT", "USDM") and ":" not in symbol
            if len(legs) == 1 and (not is_market_only or typed.suffix == self._known[legs[0]].suffix):
                names.setdefault(legs[0], symbol)
        return names
