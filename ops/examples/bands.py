import pandas as pd

from lockstep import Bot, Param, TradeRules, indicators


class Bands(Bot):
    """Buys a close below the lower Bollinger band, and sells at the middle band."""

    symbols = ["BTCUSDT", "ETHUSDT"]
    timeframe = "1h"
    warmup = 120
    length = Param(20, min=10, max=100)
    deviations = Param(2.0, min=1.0, max=4.0)
    trade_rules = TradeRules(cooldown="6h")

    def signals(self, frame: pd.DataFrame) -> pd.DataFrame:
        bands = indicators.bollinger(frame.close, self.length, self.deviations)
        frame["middle"] = bands.middle
        frame["lower"] = bands.lower
        frame["enter_long"] = frame.close < frame.lower
        frame["exit_long"] = frame.close > frame.middle
        frame["weight"] = 0.4
        frame["stop_loss"] = frame.close - 3 * indicators.atr(frame, 14)
        return frame
