import pandas as pd
import pytest

import lockstep
from candles import random_candles
from lockstep import Bot, Limit, Param, TradeRules
from manual import python_blocks


@pytest.mark.parametrize(
    ("declare", "message"),
    [
        (lambda: TradeRules(max_open_positions=Param(3)), "in __init__"),
        (lambda: TradeRules(cooldown=5), "such as '15m'"),
        (lambda: TradeRules(profit_targets={"60m": 0.1, "1h": 0.2}), "same age twice"),
        (lambda: TradeRules(profit_targets={0: float("nan")}), "finite"),
        (lambda: Limit(100, 5), "timeout must be .* such as '15m'"),
        (lambda: Param("ema"), "one of its choices"),
        (lambda: Param("a,b", choices=["a,b"]), "without a comma"),
    ],
)
def test_an_invalid_declaration_names_the_rule(declare, message):
    with pytest.raises((TypeError, ValueError), match=message):
        declare()


@pytest.mark.slow
def test_a_managed_short_with_slippage(engine):
    seen = []

    class Managed(Bot):
        timeframe = "1h"
        label = Param("a", choices=["a", "größer als der Kanal"])
        trade_rules = TradeRules(max_open_positions=1, cooldown="2h", profit_targets={0: 0.5, "3h": -1})

        def on_bar(self, bar):
            position = self.position(bar.symbol)
            if not position and (bar.symbol == "BTCUSDT" or bar.time.hour == 1):
                self.target_position(bar.symbol, -4, tag=self.label)
                self.trailing_stop(bar.symbol, 0.1, activation=80)
                seen.append(self.open_positions())
            elif position and bar.time.hour == 2:
                self.close(bar.symbol, fraction=0.25)
                seen.append((position.tag, position.entry_time.hour, position.exit_time))

    close = pd.Series([100, 120, 100, 100, 100, 100, 100, 80, 90, 90], pd.date_range("2024", periods=10, freq="1h"))
    frame = pd.DataFrame(dict.fromkeys(("open", "high", "low", "close"), close))
    data = {"BTCUSDT.usdm": frame, "ETHUSDT.usdm": frame}

    result = lockstep.backtest(Managed, data, params={"label": "größer als der Kanal"}, slippage=0.01)

    assert seen[:3] == [1, 2, ("größer als der Kanal", 1, None)]
    assert list(result.fills.time.dt.hour) == [1, 2, 4, 7, 8]
    assert list(result.fills.quantity) == [4, 1, 3, 4, 4]
    assert list(result.fills.price) == [99, 121.31, 101.11, 99, 90.9]  # at a close, the ask is 0.1 higher
    assert ["held across a funding time" in each for each in result.warnings] == [True]


@pytest.mark.slow
def test_the_manuals_bot_keeps_its_rules(engine, tmp_path):
    (tmp_path / "dips.py").write_text(python_blocks("strategies/trade-management.md")[0])
    data = {f"C{seed}USDT": random_candles(seed) for seed in range(6)}

    result = lockstep.backtest("dips.py", data, params={"average": "sma"})

    assert result.positions.groupby("time").size().max() == 3
    assert (result.trades.exit - result.trades.entry).max().floor("s") == pd.Timedelta("1D")


@pytest.mark.slow
def test_the_manuals_ladder_scales_in_behind_a_limit_entry(engine, tmp_path):
    (tmp_path / "ladder.py").write_text(python_blocks("strategies/trade-management.md")[1])
    closes = [100, 100, 99.5, 98, 96, 94, 99, 99.01, 99.01]
    close = pd.Series(closes, pd.date_range("2024", periods=len(closes), freq="1h"))
    ends = pd.DataFrame({"open": close.shift().bfill(), "close": close})
    frame = ends.assign(high=ends.max(axis=1), low=ends.min(axis=1), volume=9999.001)

    fills = lockstep.backtest("ladder.py", {"BTCUSDT.usdm": frame}).fills

    assert list(zip(fills.quantity, fills.price, strict=True)) == [(10, 99.8), (10, 98.1), (20, 96.1), (40, 99.01)]


@pytest.mark.slow
@pytest.mark.parametrize("timeout", ["10m", "90m"])
def test_an_entry_that_times_out_within_a_candle_ends_at_market(engine, timeout):
    class Patient(Bot):
        timeframe = "1h"

        def on_bar(self, bar):
            if bar.time.hour == 1:
                self.target_position(bar.symbol, 2, limit=Limit(99, timeout, then_market=True))

    hours = pd.date_range("2024-01-01", periods=8, freq="1h", tz="UTC")
    frame = pd.DataFrame({"open": 100, "high": 100.01, "low": 99.99, "close": 100, "volume": 1000.001}, hours)

    assert lockstep.backtest(Patient, {"BTCUSDT": frame}).fills.quantity.tolist() == [2]
