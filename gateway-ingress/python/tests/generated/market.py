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
    ticks, is_buy = _walk(seed, count)
    times_ms = (2 * np.arange(ticks.size) + 1) * seconds * 500 // _STEPS
    return _write(ticks, is_buy, times_ms, seconds, trades, candles)


def write_noisy_walk(seed: int, count: int, seconds: int, noise: float, exchange: int, *files: Path) -> pd.Series:
    """As `write_walk`, but each candle's first and last trade are off by `noise` standard deviations of a candle.

    The exchanges of one seed share the walk. The second trade follows the open at once, so no order can meet the noise.
    """
    ticks, is_buy = _walk(seed, count)
    offsets = np.random.default_rng([seed, count, exchange]).normal(0, noise * _STEPS**0.5, (count, 2))
    ticks[:, [0, -1]] += offsets.round().astype(int)
    times_ms = np.arange(ticks.size) * seconds * 1000 // _STEPS
    times_ms[1::_STEPS] = times_ms[::_STEPS] + 1
    return _write(ticks, is_buy, times_ms, seconds, *files)


def _walk(seed: int, count: int) -> tuple[np.ndarray, np.ndarray]:
    """The prices in ticks, with a row for each candle, and whether each trade is a purchase."""
    steps = np.random.default_rng([seed, count]).choice([-1, 1], (count, _STEPS))
    ticks = (_FIRST_TICKS + steps.cumsum()).reshape(steps.shape)
    # The last trade of a candle is a sale, so that the bid is the close, as it is in a backtest on candles.
    steps[:, -1] = -1
    return ticks, steps > 0


def _write(
    ticks: np.ndarray, is_buy: np.ndarray, times_ms: np.ndarray, seconds: int, trades: Path, candles: Path
) -> pd.Series:
    prices, times_ms = (ticks * TICK).round(2), START.value // 10**6 + times_ms
    rows = zip(times_ms.tolist(), prices.ravel().tolist(), is_buy.ravel().tolist(), strict=True)
    lines = (f"{time},{price},{_QUANTITY},{'buy' if buys else 'sell'}\n" for time, price, buys in rows)
    trades.write_text("timestamp,price,quantity,side\n" + "".join(lines))

    index = pd.date_range(START, periods=len(prices), freq=f"{seconds}s", name="time", unit="ns")
    columns = {"open": prices[:, 0], "high": prices.max(axis=1), "low": prices.min(axis=1), "close": prices[:, -1]}
    frame = pd.DataFrame(columns, index).assign(volume=_QUANTITY)
    frame.to_csv(candles)
    return frame.close
