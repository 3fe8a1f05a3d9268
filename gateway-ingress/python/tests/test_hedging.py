from pathlib import Path
from typing import Any

import pandas as pd
import pytest

import lockstep
from conftest import Engine
from lockstep import Bot, HedgedPosition, HedgeSettings
from manual import ROOT

HOURS = pd.date_range("2024", periods=48, freq="1h", name="time")


def candles(closes: list[float]) -> pd.DataFrame:
    close = pd.Series(closes, HOURS[: len(closes)])
    return pd.DataFrame(dict.fromkeys(("open", "high", "low", "close"), close)).assign(volume=100_000.001)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"slices": 0}, "slices must be .* from 1 to 1000"),
        ({"slippage": 2}, "slippage must be a fraction from 0 to 0.1"),
        ({"leave_at": float("nan")}, "finite"),
        ({"give_up": 5}, "give_up must be .* such as '15m'"),
        ({"retry": "0s"}, "retry must be"),
        ({"tolerance": -1}, "0 or more"),
    ],
)
def test_an_invalid_setting_names_the_rule(settings: dict[str, Any], message: str) -> None:
    with pytest.raises((TypeError, ValueError), match=message):
        HedgeSettings(**settings)


@pytest.mark.slow
def test_the_example_holds_the_best_spreads(engine: Engine) -> None:
    """Bybit pays SOL hourly, so its small rate is the widest spread. BTC replaces ETH when that spread turns."""
    rates = {"BTC": (8, [0.0004] * 6), "ETH": (8, [-0.0005] * 3 + [0.0002] * 3), "SOL": (1, [0.0001] * 48)}
    for exchange in ("binance", "bybit"):
        folder = Path("market", f"{exchange}-futures")
        folder.mkdir(parents=True)
        for coin, at_bybit in rates.items():
            hours, values = at_bybit if exchange == "bybit" else (8, [0.0001] * 6)
            candles([100.01] * 48).to_csv(folder / f"{coin}USDT-1h.csv")
            pd.DataFrame({"funding_rate": values}, HOURS[::hours]).to_csv(folder / f"{coin}USDT-funding.csv")

    result = lockstep.backtest(ROOT / "ops/examples/funding.py", source="market")

    legs = result.fills.groupby(["coin", "exchange"])
    assert list(legs.position.last()) == [9.999, -9.999, 0, 0, 9.999, -9.999]
    assert list(legs.side.first()["ETH"]) == ["sell", "buy"]
    assert legs.time.min()["BTC"].min() > legs.time.max()["ETH"].max()
    assert result.summary["funding"] == pytest.approx(2 * 0.3 + (0.6 - 0.1) + (38 - 4) * 0.1, abs=0.001)


@pytest.mark.slow
def test_on_candles_fills_and_stops_are_hedged_and_a_liquidation_is_avoided(engine: Engine) -> None:
    seen: list[HedgedPosition | None] = []

    class Hedger(Bot):
        timeframe = "1h"

        def on_start(self) -> None:
            self.hedge_fills("BTCUSDT.spot", "BTCUSDT.usdm", settings=HedgeSettings(tolerance=0.5))

        def on_bars(self, timeframe: str) -> None:
            seen.append(self.hedged_position("BTCUSDT.usdm"))
            if self.now.hour == 1:
                self.buy_limit("BTCUSDT.spot", 4, 99)
                self.stop_loss("BTCUSDT.spot", 95)
            elif self.now.hour == 5:
                self.target_hedged("BTCUSDT.spot", "BTCUSDT.usdm", 6, settings=HedgeSettings(slices=2))

    frame = candles([100, 98, 98, 94, 100, 100, 110, 116, 130, 130])
    data = {"BTCUSDT.spot": frame, "BTCUSDT.usdm": frame}

    result = lockstep.backtest(Hedger, data, options=["--leverage=5", "--margin=isolated"])

    spot, perpetual = (result.fills[result.fills.market == market] for market in ("spot", "perpetual"))
    assert list(spot.position) == list(-perpetual.position) == [4, 0, 3, 6, 3, 0]
    assert list(perpetual.time.dt.hour) == [1, 4, 5, 5, 8, 8]
    assert ["held across a funding time" in each for each in result.warnings] == [True]
    assert [(each.target, each.imbalance) for each in seen[:6] if each] == [
        (0, 0),
        (0, 0),
        (0, 0),
        (0, -4),
        (0, 0),
        (6, 0),
    ]
