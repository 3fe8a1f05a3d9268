"""Runs the examples of the manual."""

import re
import shlex
import subprocess
from pathlib import Path
from typing import Any

import pandas as pd
import pytest

import lockstep
from candles import random_candles, write_folder
from conftest import Engine
from manual import ROOT, python_blocks

PAGE = (ROOT / "ops" / "docs" / "strategies/python.md").read_text()
CROSS, *OTHER_BOTS = python_blocks("strategies/python.md")


def test_the_readme_has_the_same_bot() -> None:
    assert python_blocks("../../README.md") == [CROSS]


@pytest.mark.slow
def test_first_bot(engine: Engine) -> None:
    write_folder(Path("candles"))
    Path("cross.py").write_text(CROSS)

    single, search = (engine.run(*shlex.split(each)) for each in re.findall(r"^    lockstep (backtest .*)", PAGE, re.M))

    assert re.search(r"^trades +[1-9]", single.stdout, re.M)
    assert pd.read_csv("result/trades.csv").entryReason.str.startswith("close ").all()
    assert "fast" in search.stdout


@pytest.mark.slow
@pytest.mark.parametrize("source", OTHER_BOTS, ids=lambda source: re.findall(r"class (\w+)", source)[0])
def test_other_bots(engine: Engine, source: str) -> None:
    Path("bot.py").write_text(source)

    result = lockstep.backtest("bot.py", {"BTCUSDT": random_candles(0), "ETHUSDT": random_candles(1)}, exact=True)

    assert set(result.fills.side) == {"buy", "sell"}
    assert isinstance(result.fills.price[0], lockstep.Amount)
    assert result.instruments.profit.sum() == result.summary["profit"]


@pytest.mark.slow
def test_research_on_market_data(engine: Engine) -> None:
    write_folder(Path("candles"))
    engine.run("data", "import", "--venue", "binance", "candles")
    names: dict[str, Any] = {"__name__": "notebook"}

    for source in python_blocks("research/parameter-search.md")[:-1]:
        exec(source, names)

    how = {"open": "first", "high": "max", "low": "min", "close": "last", "volume": "sum"}
    pd.testing.assert_frame_equal(names["candles"], random_candles(0).resample("4h").agg(how), check_freq=False)
    result, trials = names["result"], names["trials"]
    assert result.trades.exit.count() == result.summary["trades"] > 2
    assert result.equity.equity.iloc[-1] == pytest.approx(20_000 + result.summary["profit"])
    assert sorted(trials.length) == [6, 12, 18] and trials.profit.is_monotonic_decreasing
    assert trials.set_index("length").trades[12] == result.summary["trades"]


@pytest.mark.slow
def test_research_on_a_log(engine: Engine) -> None:
    stored = ROOT / "ops/compatibility/src/test/stored/7392738b/cell.tar.xz"
    Path("data/cell").mkdir(parents=True)
    subprocess.run(["tar", "-xf", stored, "-C", "data/cell"], check=True, timeout=120)
    names: dict[str, Any] = {"lockstep": lockstep}

    exec(python_blocks("research/parameter-search.md")[-1], names)

    tables = names["tables"]
    assert len(tables.fills) > 0 and str(tables.fills.time.dt.tz) == "UTC"
    assert set(tables.fills.order.dropna()) & set(tables.orders.order)
    assert tables.ledger.groupby("asset").amount.sum().abs().max() < 1e-6
