"""The moving-average bot with one entry and one exit for each crossing: with a callback, and as signal columns."""

from __future__ import annotations

from typing import TYPE_CHECKING

from lockstep import Bar, Bot, Param

if TYPE_CHECKING:
    import pandas as pd


class Averages(Bot):
    timeframe = "1h"
    warmup = 50
    fast = Param(10, min=5, max=20)
    slow = Param(50, min=25, max=50)


class Callbacks(Averages):
    def on_bar(self, bar: Bar) -> None:
        closes = self.history(bar.symbol, self.slow).close
        is_above = closes[-self.fast :].mean() > closes.mean()
        position = self.position(bar.symbol)
        if is_above and not position:
            self.target_weight(bar.symbol, 0.1, because={"close": bar.close})
        elif position and not is_above:
            self.close(bar.symbol)


class Columns(Averages):
    def signals(self, frame: pd.DataFrame) -> pd.DataFrame:
        is_above = frame.close.rolling(self.fast).mean() > frame.close.rolling(self.slow).mean()
        return frame.assign(enter_long=is_above, exit_long=~is_above, weight=0.1)
