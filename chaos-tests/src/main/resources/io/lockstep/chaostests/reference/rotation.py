"""The reference cell's bot."""

from lockstep import Bar, Bot, Limit, PairList, Param

START_PRICES = {"ETH": 3000.0, "SOL": 3000.0, "XRP": 3000.0}


class Rotation(Bot):
    """Holds two of three coins, and trades each change of its pair list with limit orders."""

    pair_list = PairList(f"spot USDT; include ({'|'.join(START_PRICES)})/.*; shuffle; first 2; every 10s")
    timeframe = "2s"
    active = Param(1)

    def on_bar(self, bar: Bar) -> None:
        symbol, position = bar.symbol, self.position(bar.symbol)
        start = next((price for coin, price in START_PRICES.items() if symbol.startswith(coin)), None)
        if start is None:  # a pair list also watches BTC
            return
        # After a large move it rests, so that only its stops can close its positions.
        # A quote can trigger a stop before any trade has moved the bar.
        prices = (bar.close, self.price(bar.symbol) or bar.close)
        if not self.active or position.has_target or any(abs(float(each) / start - 1) > 0.03 for each in prices):
            return
        buy, sell = (Limit(bar.close * factor, "3s", then_market=True) for factor in (1.0001, 0.9999))
        if symbol not in self.selected_symbols():
            if position:
                self.close(symbol, limit=sell)
        elif not position:
            self.target_position(symbol, round(300 / start, 1), limit=buy)
            self.stop_loss(symbol, 0.95 * start)
        elif bar.time.second % 10 == 0:
            is_small = float(position.quantity) * start < 450
            self.resize(symbol, round((600 if is_small else 300) / start, 1), limit=buy if is_small else sell)
