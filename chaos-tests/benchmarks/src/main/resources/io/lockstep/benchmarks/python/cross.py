from lockstep import Bot, Param


class Cross(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "1h"
    warmup = 50
    fast = Param(10)
    slow = Param(50)

    def on_bar(self, bar):
        closes = self.history(bar.symbol, self.slow).close
        if closes[-self.fast :].mean() > closes.mean():
            self.target_weight(bar.symbol, 0.5, because={"close": bar.close})
        else:
            self.close(bar.symbol)
