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
