"""Trades the difference between the closes of two exchanges, for a combination on each symbol."""

import json
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace

from lockstep import Bar, Bot, HedgeSettings

RULES = {
    symbol: SimpleNamespace(**fields)
    for symbol, fields in json.loads(Path(__file__).with_name("rules.json").read_text()).items()
}


class Generated(Bot):
    timeframe = f"{next(iter(RULES.values())).bar_seconds}s"

    def on_bar(self, bar: Bar) -> None:
        symbol, market = bar.symbol.split(".")
        first, second, rule = f"{symbol}.usdm", f"{symbol}.linear", RULES[symbol]
        if market != "linear":
            return
        basis = float(self.quote(second).bid / self.quote(first).bid) - 1
        is_last = bar.time.timestamp() // rule.bar_seconds % 4 == 3
        if not is_last and abs(basis) <= rule.basis:
            return
        quantity = 0 if is_last else 10 if basis > 0 else -10
        if rule.own_hedge:
            self.target_position(first, quantity)
            self.target_position(second, -quantity)
        else:
            settings = HedgeSettings(slices=rule.slices, maker_for=timedelta(seconds=rule.maker_seconds))
            self.target_hedged(first, second, quantity, settings=settings)
