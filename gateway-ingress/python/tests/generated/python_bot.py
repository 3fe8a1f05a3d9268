"""Trades a combination on each symbol, as a Python bot."""

import json
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace

from lockstep import Bar, Bot, Fill, Limit, Timer

RULES = {
    symbol: SimpleNamespace(**fields)
    for symbol, fields in json.loads(Path(__file__).with_name("rules.json").read_text()).items()
}


class Generated(Bot):
    timeframe = f"{next(iter(RULES.values())).bar_seconds}s"

    def on_start(self) -> None:
        for symbol, rule in RULES.items():
            if rule.leverage > 1:
                self.set_leverage(symbol, rule.leverage, isolated=True)

    def on_bar(self, bar: Bar) -> None:
        symbol, rule, position = bar.symbol, RULES[bar.symbol], self.position(bar.symbol)
        phase, held = bar.time.timestamp() // rule.bar_seconds % 4, float(position.quantity)
        if phase == 3:
            self.cancel_orders(symbol)
            self.close(symbol)
        elif phase == 0:
            self.trade(symbol, 0, rule.side * rule.stake / float(bar.close), rule.entry_limit)
            self.protect(symbol, self.limit_price(symbol, rule.side, rule.entry_limit or 0))
            if rule.timer_seconds:
                self.set_timer(symbol, after=timedelta(seconds=rule.timer_seconds))
        elif held and phase == 1 and rule.addition:
            self.trade(symbol, held, held * rule.addition, rule.addition_limit)
        elif held and phase == rule.exit_phase and rule.exit:
            self.trade(symbol, held, -held * rule.exit, rule.exit_limit)
        elif rule.reprices and position.limit_price:
            self.reprice_order(symbol, held)

    def on_timer(self, timer: Timer) -> None:
        symbol, rule, position = timer.name, RULES[timer.name], self.position(timer.name)
        if position and rule.timer_trailing:
            self.trailing_stop(symbol, rule.timer_trailing)
        elif position:
            self.stop_loss(symbol, float(position.entry_price) * (1 + rule.side * rule.timer_stop))

    def on_fill(self, fill: Fill) -> None:
        rule, position = RULES[fill.symbol], self.position(fill.symbol)
        if rule.follows_average and position and (fill.side == "buy") == (rule.side > 0):
            self.protect(fill.symbol, float(position.entry_price))

    def trade(self, symbol: str, held: float, change: float, distance: float | None) -> None:
        rule, request = RULES[symbol], self.resize if held else self.target_position
        if distance is None:
            request(symbol, held + change)
            return
        price = self.limit_price(symbol, 1 if change > 0 else -1, distance)
        if rule.timeout_seconds or rule.reprices or change * held < 0:
            timeout = timedelta(seconds=rule.timeout_seconds or 4 * rule.bar_seconds)
            request(symbol, held + change, limit=Limit(price, timeout, then_market=rule.then_market))
        else:
            (self.buy_limit if change > 0 else self.sell_limit)(symbol, abs(change), price)

    def reprice_order(self, symbol: str, held: float) -> None:
        rule = RULES[symbol]
        if not held:
            price = self.limit_price(symbol, rule.side, rule.entry_limit or 0)
            self.reprice(symbol, price)
            self.protect(symbol, price)
        elif rule.addition:
            self.reprice(symbol, self.limit_price(symbol, rule.side, rule.addition_limit or 0))
        else:
            self.reprice(symbol, self.limit_price(symbol, -rule.side, rule.exit_limit or 0))

    def limit_price(self, symbol: str, side: int, distance: float) -> float:
        quote = self.quote(symbol)
        return float(quote.bid if side > 0 else quote.ask) * (1 - side * distance)

    def protect(self, symbol: str, entry: float) -> None:
        rule = RULES[symbol]

        def price(distance: float) -> float | None:
            return entry * (1 + rule.side * distance) if distance else None

        self.stop_loss(symbol, price(-rule.stop))
        self.take_profit(symbol, price(rule.target))
        self.trailing_stop(symbol, rule.trailing, activation=price(rule.activation))
