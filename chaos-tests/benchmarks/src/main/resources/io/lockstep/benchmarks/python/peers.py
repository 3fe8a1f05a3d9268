"""Prints the figures that need further libraries: a name, a value and a unit on each line."""

import importlib.util
import os
import sys
import time
from collections.abc import Callable
from pathlib import Path

import pandas as pd

import lockstep

PAIRS = 9
HOURS = 8_000


def seconds(work: Callable[[], object]) -> float:
    began = time.perf_counter()
    work()
    return time.perf_counter() - began


def vectorbt_rate(candles: pd.DataFrame) -> float:
    import vectorbt

    def backtest() -> None:
        is_above = candles.close.rolling(10).mean() > candles.close.rolling(50).mean()
        options = {"size": 0.1, "size_type": "percent", "fees": 0.0002, "freq": "1h"}
        vectorbt.Portfolio.from_signals(candles.close, is_above, ~is_above, **options).sharpe_ratio()

    return len(candles) / min(seconds(backtest) for _ in range(3))  # the first call compiles


def optimise(candles: pd.DataFrame) -> None:
    os.environ["LOCKSTEP_NO_BUILD"] = "1"
    folder = Path(__file__).parent / "pairs" / "spot"
    folder.mkdir(parents=True)
    for pair in range(PAIRS):
        part = candles[pair * HOURS :][:HOURS].set_axis(candles.index[:HOURS])
        part.to_csv(folder / f"COIN{pair}USDT-1h.csv")
    bot = f"{Path(__file__).with_name('entries.py')}:Columns"
    cold = min(seconds(lambda: lockstep.backtest(bot, source=folder)) for _ in range(2))
    trials = seconds(lambda: lockstep.optimize(bot, source=folder, trials=100, progress=False))
    print("python.optimize", trials, "s")
    print("python.optimize.coldBacktestRatio", trials / cold, "ratio")


def main() -> None:
    candles = pd.read_csv(sys.argv[1], index_col="timestamp")
    if importlib.util.find_spec("vectorbt"):
        print("python.signals.vectorbt", vectorbt_rate(candles), "bars/s")
    if importlib.util.find_spec("optuna"):
        optimise(candles)
