import os
from pathlib import Path

import pandas as pd
import pytest

import lockstep
from candles import random_candles
from conftest import Engine
from manual import ROOT

# The manual's first bot without its stop, and with a target on every bar.
REBALANCING_BOT = ROOT / "chaos-tests/benchmarks/src/main/resources/io/lockstep/benchmarks/python/cross.py"


@pytest.mark.slow
def test_same_trades_as_vectorbt(engine: Engine, real_candles: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("NUMBA_DISABLE_JIT", "1")  # compiling takes far longer than this simulation
    required = "LOCKSTEP_REQUIRE_SERVICES" in os.environ
    vectorbt = __import__("vectorbt") if required else pytest.importorskip("vectorbt")
    candles = pd.read_csv(real_candles / "spot" / "BTCUSDT-1h.csv.gz")
    candles.index = pd.to_datetime(candles.pop("timestamp"), unit="ms", utc=True)
    # The engine fills the exchange's outages with flat bars, and does not trade during them.
    close = candles.close.asfreq("1h").ffill()
    above = vectorbt.MA.run(close, 10).ma > vectorbt.MA.run(close, 50).ma
    weights = (0.5 * above).reindex(candles.index).iloc[:-1]
    expected = vectorbt.Portfolio.from_orders(
        candles.close.iloc[:-1], weights, size_type="targetpercent", init_cash=10_000, fees=0.001, freq="1h"
    )
    Path("cross.py").write_text(REBALANCING_BOT.read_text())

    result = lockstep.backtest("cross.py", candles, end=candles.index[-1])

    trades, positions = result.trades, expected.positions.records_readable
    hour = pd.Timedelta("1h")  # vectorbt names a bar by its open time
    assert len(trades) == len(positions) > 100
    assert list(trades.entry.dt.floor("s") - hour) == list(positions["Entry Timestamp"])
    closed = positions[positions.Status == "Closed"]
    assert list(trades.exit.dropna().dt.floor("s") - hour) == list(closed["Exit Timestamp"])
    # Purchases pay one tick more than the close, and quantities are whole lots.
    assert list(trades.profit[: len(closed)]) == pytest.approx(list(closed.PnL), abs=0.5)


@pytest.mark.slow
def test_an_exception_of_a_class_reaches_the_caller(engine: Engine) -> None:
    class Failing(lockstep.Bot):
        symbols = "ETHUSDT"
        timeframe = "1h"

        def on_bar(self, bar: lockstep.Bar) -> None:
            raise KeyError(self.history(bar.symbol).to_pandas().index[-1].isoformat())

    with pytest.raises(KeyError, match="2024-01-01T01:00:00"):
        lockstep.backtest(Failing, random_candles(0).reset_index())


@pytest.mark.slow
def test_the_engines_message_is_raised(engine: Engine) -> None:
    with pytest.raises(lockstep.LockstepError, match="has no 1h candles of BTCUSDT. Add them with"):
        lockstep.history("BTCUSDT")


def test_invalid_arguments_are_rejected_before_the_engine_starts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LOCKSTEP_HOME", "nowhere")

    with pytest.raises(ValueError, match="use lockstep.search"):
        lockstep.backtest("bot.py", params={"fast": "10,20"})
    with pytest.raises(ValueError, match="several values"):
        lockstep.search("bot.py", params={"fast": [10]})
    with pytest.raises(ValueError, match="must be a DataFrame with rows"):
        lockstep.backtest("bot.py", pd.DataFrame())
    with pytest.raises(ValueError, match="needs venue and start"):
        lockstep.history("BTCUSDT", download=True)
    with pytest.raises(lockstep.LockstepError, match="LOCKSTEP_HOME is nowhere, which has no engine"):
        lockstep.read("data")


@pytest.mark.slow
def test_a_liquidated_trial_is_marked_and_ranks_last(engine: Engine) -> None:
    returns = []

    class Hold(lockstep.Bot):
        timeframe = "1h"
        weight = lockstep.Param(1)

        def on_bar(self, bar: lockstep.Bar) -> None:
            returns.append(self.position(bar.symbol).unrealised_return)
            if not self.position(bar.symbol):
                self.target_weight(bar.symbol, self.weight)

    close = pd.Series([100, 100, 95, 80, 90], pd.date_range("2024-01-01", periods=5, freq="1h"))
    candles = {"ETH/USDT:USDT": pd.DataFrame(dict.fromkeys(("open", "high", "low", "close"), close))}

    with pytest.warns(lockstep.BacktestWarning, match="ETHUSDT was halted at 2024-01-01 03.*liquidated"):
        trials = lockstep.search(Hold, candles, params={"weight": [8, 1]}, fees=0.001, options=["--rank-by=trades"])

    assert list(zip(trials.weight, trials.halted, strict=True)) == [(1, False), (8, True)]
    assert trials.attrs["walkForwardParams"][-1] == {"weight": "1"} and trials.attrs["walkForwardProfit"] < 0
    assert min(returns) == pytest.approx(-0.2, abs=0.001)


@pytest.mark.slow
def test_a_bot_trades_at_two_exchanges(engine: Engine) -> None:
    class Spread(lockstep.Bot):
        symbols = ["bybit:BTC/USDT:USDT", "okx:BTC/USDT:USDT"]
        timeframe = "1h"

        def on_bar(self, bar: lockstep.Bar) -> None:
            self.target_position(bar.symbol, bar["wanted"])

    frame = random_candles(1, 20)
    candles = {
        "BTCUSDT.usdm": frame,
        "BTCUSDT.linear": frame.assign(wanted=0.25),
        "okx:BTC/USDT:USDT": frame.assign(wanted=-0.5),
    }

    result = lockstep.backtest(Spread, candles, fees={"okx": 0.001}, capital={"bybit": 5_000})

    fills = result.fills
    assert list(fills.fee / fills.coins / fills.price) == pytest.approx([0.0005, 0.001])
    assert result.positions.groupby("exchange").coins.last().to_dict() == {"bybit": 0.25, "okx": -0.5}
    assert result.summary["capital"] == 15_000
