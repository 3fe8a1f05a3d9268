from datetime import timedelta

from lockstep import Bot, Param

COINS = ["BTC", "ETH", "SOL"]
MARKETS = [(f"binance:{coin}/USDT:USDT", f"bybit:{coin}/USDT:USDT") for coin in COINS]


class Funding(Bot):
    """Holds the widest funding spreads: long where funding is lower, and short where it is higher."""

    symbols = [symbol for legs in MARKETS for symbol in legs]
    timeframe = "1h"
    positions = Param(2, min=1, max=100)
    stake = Param(1000, min=10, max=10**7)  # in USDT, for each leg
    min_spread = Param(0.0005, min=0.00001, max=0.1)  # a day

    def on_bars(self, timeframe: str) -> None:
        free, candidates = self.positions, []
        for first, second in MARKETS:
            hedge = self.hedged_position(first)
            spread = self.spread(first, second)
            if hedge and (hedge.target or not hedge.is_flat):
                free -= 1
                if hedge.target * spread < 0:  # a change costs four fees, so it holds a position while that earns
                    self.target_hedged(first, second, 0, because={"spread": spread})
            elif abs(spread) >= self.min_spread and (price := self.price(first)):
                candidates.append((abs(spread), first, second, (self.stake if spread > 0 else -self.stake) / price))
        for spread, first, second, quantity in sorted(candidates, reverse=True)[: max(free, 0)]:
            self.target_hedged(first, second, quantity, because={"spread": spread})

    def spread(self, first: str, second: str) -> float:
        """What a long of the first and a short of the second earn in a day; 0 until both rates are known."""
        if not (self.next_funding_time(first) and self.next_funding_time(second)):
            return 0
        return self.daily_rate(second) - self.daily_rate(first)

    def daily_rate(self, symbol: str) -> float:
        return float(self.funding_rate(symbol)) * (timedelta(days=1) / self.funding_interval(symbol))
