"""Synthetic hourly candles."""

from pathlib import Path

import numpy as np
import pandas as pd


def random_candles(seed: int, rows: int = 720) -> pd.DataFrame:
    close = (40_000 * np.exp(np.random.default_rng(seed).normal(0, 0.005, rows).cumsum())).round(2)
    first = np.concatenate([[40_000], close[:-1]])
    high, low = (np.maximum(first, close) + 20).round(2), (np.minimum(first, close) - 20).round(2)
    index = pd.date_range("2024-01-01", periods=rows, freq="1h", tz="UTC", name="time", unit="ns")
    return pd.DataFrame({"open": first, "high": high, "low": low, "close": close, "volume": 500.12345}, index=index)


def write_folder(folder: Path) -> None:
    (folder / "spot").mkdir(parents=True)
    for seed, symbol in enumerate(["BTCUSDT", "ETHUSDT"]):
        random_candles(seed).to_csv(folder / "spot" / f"{symbol}-1h.csv")


def fair_walk(seed: int, rows: int) -> pd.DataFrame:
    """Five-minute candles of 900 steps of one tick, up or down. A candle moves by 30 ticks, or 0.1%."""
    steps = np.random.default_rng(seed).choice([-1, 1], rows * 900)
    ticks = np.lib.stride_tricks.sliding_window_view(30_001 + np.append(0, steps.cumsum()), 901)[::900]
    prices = {"open": ticks[:, 0], "high": ticks.max(axis=1), "low": ticks.min(axis=1), "close": ticks[:, -1]}
    index = pd.date_range("2024-01-01", periods=rows, freq="5min", tz="UTC", name="time", unit="ns")
    return (pd.DataFrame(prices, index) / 100).assign(volume=99_999.001)


def resampled(candles: pd.DataFrame, length: str) -> pd.DataFrame:
    return candles.resample(length).agg(
        {"open": "first", "high": "max", "low": "min", "close": "last", "volume": "sum"}
    )
