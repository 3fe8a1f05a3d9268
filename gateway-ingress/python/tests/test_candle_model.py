"""On real data, the exits of bots gain nothing from the path that a backtest assumes within a candle."""

from itertools import product
from pathlib import Path

import pandas as pd
import pytest

import lockstep
from candles import resampled

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::UserWarning")]

# Stop, target, trailing distance and its activation, in standard deviations of a candle; 0 for none.
EXITS = [
    (0.5, 0, 0, 0),
    (0, 0.5, 0, 0),
    (1, 0.3, 0, 0),
    (0, 0, 0.3, 0),
    (0, 0, 1.5, 0),
    (0, 0, 0.1, 0.3),
    (0, 0, 0.4, 0.1),
    (0, 0, 1, 0.3),
    (3, 0.6, 0.3, 0.3),
]
Rule = tuple[int, tuple[float, ...]]


def trade(rules: list[Rule], candles: pd.DataFrame, length: str, sigma: float) -> lockstep.BacktestResult:
    """Each rule has its own copy of the candles. It enters at every third close, and gives up two candles later."""
    by_symbol = {f"R{number}XUSDT": rule for number, rule in enumerate(rules)}
    seconds = pd.Timedelta(length).total_seconds()

    class Rules(lockstep.Bot):
        timeframe = length

        def on_bar(self, bar: lockstep.Bar) -> None:
            side, (stop, target, distance, activation) = by_symbol[bar.symbol]
            phase, close = bar.time.timestamp() // seconds % 3, float(bar.close)

            def price(sigmas: float) -> float | None:
                return close * (1 + side * sigmas * sigma) if sigmas else None

            if phase == 2:
                self.cancel_orders(bar.symbol)
                self.close(bar.symbol)
            elif phase == 0:
                self.target_position(bar.symbol, side)
                self.stop_loss(bar.symbol, price(-stop))
                self.take_profit(bar.symbol, price(target))
                self.trailing_stop(bar.symbol, distance * sigma, activation=price(activation))

    return lockstep.backtest(
        Rules, dict.fromkeys(by_symbol, candles), market="usdm", options=["--fees=0bp", "--capital=1000000"]
    )


@pytest.mark.long
@pytest.mark.parametrize(("length", "offset"), [("5m", "5min"), ("1h", "1h")])
def test_longer_candles_earn_no_more_than_the_real_minutes_behind_them(
    engine: object, real_candles: Path, length: str, offset: str
) -> None:
    pytest.importorskip("pyarrow")
    file = real_candles.parent / "candles-5m/futures-1m-2025/binance/futures/BNB_USDT_USDT-1m-futures.feather"
    minutes = pd.read_feather(file).set_index("date")
    candles, rules = resampled(minutes, offset), list(product([1, -1], EXITS))
    sigma = candles.close.pct_change().std()

    coarse, fine = (
        trade(rules, each, length, sigma).trades.set_index(["symbol", "entry"]) for each in (candles, minutes)
    )

    excess = (coarse.returnPart - fine.returnPart).dropna().groupby("symbol")
    print(f"percentage points for a trade: {100 * excess.mean().min():.3f} to {100 * excess.mean().max():.3f}")
    assert len(excess) == len(rules) and (excess.mean() < 0.0002).all()
