"""The interface between a bot and the session that runs it."""

from __future__ import annotations

from typing import Any, Protocol

from lockstep.bridge.intents import Intents
from lockstep.bridge.market import Market
from lockstep.bridge.portfolio import Portfolio
from lockstep.timers import Timers


class Context(Protocol):
    now_ns: int
    is_backtest: bool
    """Known only to a bot with signal columns."""
    market: Market
    intents: Intents

    def portfolio(self) -> Portfolio: ...

    def candles(self, symbol: str | None, timeframe: str | None) -> Any: ...

    def align(self, values: Any, timeframe: str) -> Any: ...

    def timers(self) -> Timers: ...
