from typing import Any

import pandas as pd
from freqtrade.strategy import IntParameter, IStrategy


class Channel(IStrategy):
    """Buys a new high, and leaves at a new low, a profit target or the stop-loss."""

    timeframe = "1h"
    startup_candle_count = 100
    stoploss = -0.04
    minimal_roi = {"0": 0.08, "2880": 0.03}
    buy_length = IntParameter(12, 96, default=48)
    sell_length = IntParameter(6, 48, default=24)

    def populate_indicators(self, dataframe: pd.DataFrame, metadata: dict[str, Any]) -> pd.DataFrame:
        dataframe["ceiling"] = dataframe["high"].rolling(self.buy_length.value).max().shift()
        dataframe["floor"] = dataframe["low"].rolling(self.sell_length.value).min().shift()
        return dataframe

    def populate_entry_trend(self, dataframe: pd.DataFrame, metadata: dict[str, Any]) -> pd.DataFrame:
        dataframe["enter_long"] = dataframe["close"] > dataframe["ceiling"]
        return dataframe

    def populate_exit_trend(self, dataframe: pd.DataFrame, metadata: dict[str, Any]) -> pd.DataFrame:
        dataframe["exit_long"] = dataframe["close"] < dataframe["floor"]
        return dataframe
