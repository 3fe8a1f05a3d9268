"""`backtest --deployment` in folders that `init` has created."""

import json
import shlex
from pathlib import Path
from typing import Any

import pandas as pd
import pytest

from conftest import Engine

pytestmark = pytest.mark.slow
BOT = """
from lockstep import Bot, PairList, Param

class Churn(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "1h"
    weight = Param(0.1, min=0, max=1)

    def on_bar(self, bar):
        self.target_weight(bar.symbol, 0 if self.position(bar.symbol) else self.weight)
"""
HOLDER = """
from lockstep import Bot

class Holder(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "1h"

    def on_bar(self, bar):
        if not self.position(bar.symbol):
            self.target_weight(bar.symbol, 0.9)
            self.stop_loss(bar.symbol, bar.close * 0.85)
"""
FREQTRADE = """
from freqtrade.strategy import IStrategy

class Always(IStrategy):
    timeframe = "1h"
    stoploss = -0.5
    minimal_roi = {}

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=1)
"""


def write_candles(closes: list[float], market: str = "spot") -> None:
    """Hourly candles, each of which trades 1% below its open."""
    index = pd.date_range("2024-01-01", periods=len(closes), freq="1h", tz="UTC", name="time")
    frame = pd.DataFrame({"open": [closes[0], *closes[:-1]], "close": closes}, index)
    frame = frame.assign(high=frame.max(axis=1), low=frame.min(axis=1) * 0.99, volume=5000.12345).round(5)
    Path("candles", market).mkdir(parents=True, exist_ok=True)
    frame.to_csv(f"candles/{market}/BTCUSDT-1h.csv")


def init(engine: Engine, *options: str, bot: str = BOT) -> str:
    Path("mine.py").write_text(bot)
    write_candles([100.0] * 48)
    return engine.run("init", "--bot", "mine.py", "--exchange", "binance", *options).stdout


def add(*settings: str) -> None:
    with Path("lockstep.conf").open("a") as file:
        file.write("\n".join(settings) + "\n")


def backtest(engine: Engine, *options: str, exit_code: int = 0) -> Any:
    command = ["backtest", "--deployment", "--source", "candles", "--json", *options]
    return json.loads(engine.run(*command, exit_code=exit_code).stdout)


def first_fill(result: Any) -> tuple[int, float]:
    """Its value, and its fee in basis points."""
    fill = result["fillList"][0]
    value = fill["quantity"] * fill["price"]
    return round(value), round(fill["fee"] / value * 10_000, 1)


def test_settings_apply_until_options_override_them(engine: Engine) -> None:
    init(engine, "--wallet", "2000", "--param", "weight=0.25", "--param", "maxSignalAgeNs=5s")
    add("venue.fees-ppm { spot-maker = 700, spot-taker = 700 }")

    deployed = backtest(engine)
    assert (deployed["capital"], first_fill(deployed)) == (2000, (500, 7))

    add("trading.strategies.churn.parameters.capital = 400")
    own_capital = backtest(engine)
    assert (own_capital["capital"], first_fill(own_capital)) == (400, (100, 7))

    overridden = backtest(engine, "--capital", "3000", "--param", "weight=0.1", "--fees", "1bp")
    assert (overridden["capital"], first_fill(overridden)) == (3000, (300, 1))


@pytest.mark.parametrize("limit", ["trading.limits.max-order-notional", "cell.max-exposure"])
@pytest.mark.parametrize("terms", ["", ', limit=Limit(bar.close, "10m")'])
def test_a_limit_rejects_orders(engine: Engine, limit: str, terms: str) -> None:
    init(engine, bot=BOT.replace("PairList", "Limit").replace("else self.weight", "else self.weight" + terms))
    add(f'{limit} = "50"')

    assert "the order of a target was rejected" in str(backtest(engine, exit_code=1)["warnings"])


def test_the_daily_loss_halts_entries_until_midnight(engine: Engine) -> None:
    init(engine, bot=HOLDER)
    write_candles([100.0] * 5 + [80.0] * 43)

    result = backtest(engine)
    entries = [each["entry"][:13] for each in result["tradeList"]]
    assert entries == ["2024-01-01T01", "2024-01-02T00"]
    assert not result["halted"] and "halted entries until midnight" in str(result["warnings"])

    add("cell.resume-next-day = false")
    result = backtest(engine)
    assert len(result["tradeList"]) == 1 and result["halted"]


def test_limit_entries_pay_the_taker_fee_unless_they_rest(engine: Engine) -> None:
    config = {
        "stake_currency": "USDT",
        "stake_amount": 200,
        "dry_run_wallet": 500,
        "trading_mode": "futures",
        "margin_mode": "isolated",
        "unfilledtimeout": {"entry": 600},
        "exchange": {"name": "binance", "pair_whitelist": ["BTC/USDT:USDT"]},
    }
    Path("config.json").write_text(json.dumps(config))
    init(engine, "--freqtrade-config", "config.json", bot=FREQTRADE)
    write_candles([100.0] * 48, "futures")

    waiting = backtest(engine)
    assert (waiting["capital"], first_fill(waiting)) == (500, (200, 5))
    assert "wait in the engine" in str(waiting["notes"])
    assert waiting["fillList"][0]["liquidity"] == "taker"

    add("cell.resting-entries = true")
    resting = backtest(engine)
    assert first_fill(resting) == (200, 2) and "wait in the engine" not in str(resting["notes"])
    assert resting["fillList"][0]["liquidity"] == "maker"


def test_one_of_several_bots_is_selected_by_name(engine: Engine) -> None:
    init(engine, "--param", "capital=300")
    Path("other").mkdir()
    Path("other/bot.py").write_text(BOT)
    add('trading.strategies.second { bot = "other", parameters { capital = 700 } }')

    assert "has churn, second: select one" in engine.run("backtest", "--deployment", exit_code=2).stderr
    assert first_fill(backtest(engine, "--strategy", "second"))[0] == 70


@pytest.mark.parametrize("pairs", ['symbols = ["BTCUSDT"]', 'pair_list = PairList("spot USDT; top 1 by volume")'])
def test_the_printed_command_reads_the_history_cache(
    engine: Engine, monkeypatch: pytest.MonkeyPatch, pairs: str
) -> None:
    monkeypatch.setenv("LOCKSTEP_HISTORY", str(Path("history").absolute()))
    printed = (
        init(engine, "cell", bot=BOT.replace('symbols = ["BTCUSDT"]', pairs))
        .partition("with these settings: lockstep ")[2]
        .splitlines()[0]
    )
    command = [*shlex.split(printed), "--from", "2024-01-01"]

    error = engine.run(*command, exit_code=2).stderr
    assert "lockstep data download --symbols binance:BTCUSDT.spot" in error
    assert error.endswith(" --interval 1h --from 2024-01-01\n")

    engine.run("data", "import", "candles", "--venue", "binance")
    assert json.loads(engine.run(*command, "--json").stdout)["capital"] == 1000
