"""The reference cell's bot."""

from lockstep import Bar, Bot, Limit, PairList, Param

START_PRICE = 3000


class Rotation(Bot):
    """Holds two of three coins, and trades each change of its pair list with limit orders."""

    pair_list = PairList("spot USDT; include ETH/.* SOL/.* XRP/.*; shuffle; first 2; every 10s")
    timeframe = "2s"
    active = Param(1)

    def on_bar(self, bar: Bar) -> None:
        symbol, position = bar.symbol, self.position(bar.symbol)
        # After a large move it rests, so that only its stops can close its positions.
        # A quote can trigger a stop before any trade has moved the bar.
        prices = (bar.close, self.price(bar.symbol) or bar.close)
        if not self.active or position.has_target or any(abs(float(each) / START_PRICE - 1) > 0.03 for each in prices):
            return
        buy, sell = (Limit(bar.close * factor, "3s", then_market=True) for factor in (1.0001, 0.9999))
        if symbol not in self.selected_symbols():
            if position:
                self.close(symbol, limit=sell)
        elif not position:
            self.target_position(symbol, 0.1, limit=buy)
            self.stop_loss(symbol, 0.95 * START_PRICE)
        elif bar.time.second % 10 == 0:
            is_small = position.quantity < 0.15
            self.resize(symbol, 0.2 if is_small else 0.1, limit=buy if is_small else sell)
