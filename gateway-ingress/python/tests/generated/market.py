"""A fair random walk, as trades and as the candles made from them."""

from pathlib import Path

import numpy as np
import pandas as pd

START = pd.Timestamp("2024-01-01", tz="UTC")
TICK = 0.01
_STEPS = 144
# A low price, so that a few candles can reach a liquidation price. With fewer digits, a backtest infers a finer tick.
_FIRST_TICKS = 10_101
SIGMA = _STEPS**0.5 / _FIRST_TICKS
"""The standard deviation of a candle's return."""
_QUANTITY = 9_999.001


def write_walk(seed: int, count: int, seconds: int, trades: Path, candles: Path) -> pd.Series:
    """Writes `count` candles of steps of one tick. Returns the closes by open time."""
    steps = np.random.default_rng([seed, count]).choice([-1, 1], (count, _STEPS))
    prices = ((_FIRST_TICKS + steps.cumsum()) * TICK).round(2).reshape(steps.shape)
    times_ms = START.value // 10**6 + (2 * np.arange(steps.size) + 1) * seconds * 500 // _STEPS
    # The last trade of a candle is a sale, so that the bid is the close, as it is in a backtest on candles.
    steps[:, -1] = -1
    rows = zip(times_ms.tolist(), prices.ravel().tolist(), (steps.ravel() > 0).tolist(), strict=True)
    lines = (f"{time},{price},{_QUANTITY},{'buy' if is_buy else 'sell'}\n" for time, price, is_buy in rows)
    trades.write_text("timestamp,price,quantity,side\n" + "".join(lines))

    index = pd.date_range(START, periods=count, freq=f"{seconds}s", name="time", unit="ns")
    columns = {"open": prices[:, 0], "high": prices.max(axis=1), "low": prices.min(axis=1), "close": prices[:, -1]}
    frame = pd.DataFrame(columns, index).assign(volume=_QUANTITY)
    frame.to_csv(candles)
    return frame.close
