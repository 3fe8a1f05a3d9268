"""One strategy as signal columns, as callbacks, and live in the demo."""

from pathlib import Path

import pytest

import lockstep

BOTS = """
from lockstep import Bot, TradeRules, indicators

class Base(Bot):
    symbols = ["BTCUSDT.usdm"]
    timeframe = "2s"
    warmup = 3
    trade_rules = TradeRules(max_open_positions=1)

class Columns(Base):
    def signals(self, frame):
        is_up = frame.close > indicators.sma(frame.close, 2)
        return frame.assign(enter_long=is_up, exit_long=~is_up, weight=0.05, enter_tag="up", stop_loss=frame.close / 2)

class Callbacks(Base):
    def on_bar(self, bar):
        closes = self.history(bar.symbol, 2).close
        if closes[-1] <= closes.mean():
            self.close(bar.symbol)
        elif not self.position(bar.symbol):
            self.target_weight(bar.symbol, 0.05, tag="up")
            self.stop_loss(bar.symbol, bar.close / 2)
"""


def trades(fills):
    """The bar and side of each order. Latency makes a live order's price differ."""
    return sorted(set(zip(fills.time.dt.floor("2s"), fills.side.str.lower(), strict=True)))


@pytest.mark.slow
@pytest.mark.long
def test_the_same_trades(engine):
    Path("bots.py").write_text(BOTS)
    engine.run("demo", "--headless", "--gateways=1", "--for=60s", "--data-dir=cell", "--bot=bots.py:Columns")

    live = trades(lockstep.read("cell", "fills").fills)
    # The demo warms the bot up with bars that are not in the recorded market, and these affect its first decisions.
    live = [each for each in live if (each[0] - live[0][0]).total_seconds() >= 6]
    columns, callbacks = (
        lockstep.backtest(f"bots.py:{name}", source="cell").fills for name in ("Columns", "Callbacks")
    )

    names = ["time", "side", "price", "quantity"]
    assert columns[names].equals(callbacks[names])
    assert len(live) >= 4 and live == [each for each in trades(columns) if live[0] <= each <= live[-1]]
