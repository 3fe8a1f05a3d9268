"""The hooks of a bot that runs the strategy of another framework."""

from __future__ import annotations

from typing import Protocol

from lockstep.signals.chart import Line
from lockstep.signals.columns import SignalColumns


class Adapter(Protocol):
    decisions: frozenset[str]
    """The columns that trade."""

    def on_columns(self, columns: SignalColumns) -> None:
        """A backtest has calculated the columns of all instruments."""

    def on_restored(self) -> None:
        """The bot has started or resumed, and has its saved state."""

    def on_symbols(self) -> None:
        """A pair list has changed the symbols of a live bot. Their bars and positions follow."""

    def on_close(self, close_ns: int) -> None:
        """Replaces the callbacks for bars after `Intents.skip_bars`."""

    def find_look_ahead(self, columns: SignalColumns, *, is_likely: bool) -> list[str]:
        """Returns an example for each callback whose result depends on later bars."""

    def lines(self, symbol: str) -> list[Line]: ...
