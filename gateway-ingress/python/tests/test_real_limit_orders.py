"""Limit orders fill on real 5m and 1h candles as they do on the 1m candles behind them, and earn no more."""

from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest

from candles import resampled
from generated.backtests import backtest
from generated.combinations import Combination
from generated.judge import score

pytestmark = [pytest.mark.slow, pytest.mark.long, pytest.mark.usefixtures("engine")]

# These were chosen before any result was known. Distances are in percent, and timeouts in minutes.
STRATEGIES = [
    # Freqtrade's defaults: enter at the bid, exit at the ask, and cancel after 10 minutes.
    Combination(api="freqtrade", entry_limit=0, exit=1, exit_limit=0, timeout=10, stop=5, target=4),
    # Buys a dip, and offers it above the market.
    Combination(api="python", entry_limit=0.2, exit=1, exit_limit=0.1, timeout=30, stop=2),
    # Sells short at market, doubles the position at a limit, and trails from the average price.
    Combination(
        api="java",
        side=-1,
        addition=1,
        addition_limit=0.3,
        timeout=120,
        stop=3,
        trailing=0.5,
        activation=0.5,
        follows_average=True,
    ),
]
START = pd.Timestamp("2025-05-05", tz="UTC")


def fill_rates(strategy: Combination, fills: pd.DataFrame, cycles: int) -> pd.Series:
    """The share of each kind of limit order that fills. One is placed in each cycle that then has a position."""

    def held(phase: int) -> int:
        before = fills[fills.age < pd.Timedelta(seconds=phase * strategy.bar_seconds)]
        return int(before.groupby(["symbol", "cycle"]).position.last().ne(0).sum())

    orders = {
        "entry": (strategy.entry_limit, cycles),
        "addition": (strategy.addition_limit, held(1)),
        "exit by signal": (strategy.exit_limit, held(strategy.exit_phase)),
    }
    filled = fills[fills.liquidity == "maker"].drop_duplicates(["symbol", "cycle", "role"]).role.value_counts()
    return pd.Series(
        {role: filled.get(role, 0) / count for role, (limit, count) in orders.items() if limit is not None}
    )


# A result lists 5,000 trades, which limits the period of the shorter candles.
@pytest.mark.parametrize(("length", "days"), [("5m", 6), ("1h", 29)])
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda each: each.api)
def test_fill_rates_and_profit(
    real_candles: Path, tmp_path: Path, strategy: Combination, length: str, days: int
) -> None:
    pytest.importorskip("pyarrow")
    strategy = replace(strategy, candle=length, bar=length)
    strategy = replace(strategy, timeout=strategy.timeout * 60 / strategy.candle_seconds)
    cycle, end = pd.Timedelta(seconds=strategy.cycle_seconds), START + pd.Timedelta(days=days)
    files = sorted(real_candles.parent.glob("candles-5m/futures-1m-2025/binance/futures/*-1m-futures.feather"))
    sources = [[tmp_path / f"{each.stem}.{kind}" for each in files] for kind in ("coarse", "fine")]
    for file, coarse_file, fine_file in zip(files, *sources, strict=True):
        minutes = pd.read_feather(file).set_index("date")[START : end - pd.Timedelta("1min")]
        resampled(minutes, f"{strategy.candle_seconds}s").to_csv(coarse_file)
        minutes.to_csv(fine_file)

    runs = [pd.concat(each) for each in backtest([strategy] * len(files), 0.01, *sources)]

    located = (each.assign(cycle=(each.time - START) // cycle, age=(each.time - START) % cycle) for each in runs)
    coarse, fine = (each[each.time < end] for each in located)
    cycles = len(files) * ((end - START) // cycle - 1)
    rates = pd.DataFrame({length: fill_rates(strategy, coarse, cycles), "1m": fill_rates(strategy, fine, cycles)})
    # The pairs move together, so one sample is a cycle of all pairs.
    profits = [each.groupby("cycle").realised.sum() for each in (coarse, fine)]
    excess = score(profits[0].sub(profits[1], fill_value=0))
    print(
        f"{rates.round(3)}\nprofit {profits[0].sum():.0f}, with 1m {profits[1].sum():.0f}: {excess:.1f} standard errors"
    )
    assert (rates[length] - rates["1m"]).abs().max() <= 0.1
    assert excess < 3
