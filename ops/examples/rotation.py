from lockstep import Bot, Param


class Rotation(Bot):
    """Holds the coin that rose most, with a stop-loss."""

    symbols = ["BTCUSDT", "ETHUSDT"]
    timeframe = "4h"
    warmup = 180
    lookback = Param(42, min=2, max=180)  # in bars: a week
    stop = Param(0.05, min=0.01, max=0.5)

    def on_start(self) -> None:
        self.rotate()

    def on_bars(self, timeframe: str) -> None:
        self.rotate()

    def rotate(self) -> None:
        closes = {coin: self.history(coin, self.lookback).close for coin in self.symbols if self.is_warm(coin)}
        gains = {coin: prices[-1] / prices[0] - 1 for coin, prices in closes.items()}
        best = max(gains, key=lambda coin: gains[coin])
        for coin in gains:
            if coin != best:
                self.close(coin)
            elif not self.position(coin):
                self.target_weight(coin, 0.5, because={"gain": gains[coin]})
                self.stop_loss(coin, closes[coin][-1] * (1 - self.stop))
