"""The spaces, objectives and parameter file with which `optimize` replaces Freqtrade's hyperopt."""

import importlib
import json
import math
import os
import sys
from pathlib import Path

import numpy as np
import pytest

import lockstep
from candles import write_folder
from lockstep.freqtrade import spaces
from lockstep.freqtrade.api.helpers import RunMode
from lockstep.research import objectives
from lockstep.research.walk_forward import Trial
from lockstep.runtime.loading import load_bot
from lockstep.runtime.spec import Spec

require = importlib.import_module if "LOCKSTEP_REQUIRE_SERVICES" in os.environ else pytest.importorskip
require("optuna")
studies = importlib.import_module("lockstep.research.study")

STRATEGY = """
from freqtrade.optimize.space import SKDecimal
from freqtrade.strategy import BooleanParameter, DecimalParameter, IStrategy

class Mine(IStrategy):
    timeframe = "1h"
    stoploss = -0.1
    buy_dip = DecimalParameter(0.99, 0.999, default=0.995, decimals=3)
    sell_early = BooleanParameter(default=False)

    class HyperOpt:
        def stoploss_space():
            return [SKDecimal(-0.05, -0.01, decimals=2, name="stoploss")]

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.close < frame.open * self.buy_dip.value)
"""
LOSS = """
from freqtrade.optimize.hyperopt import IHyperOptLoss

class Short(IHyperOptLoss):
    @staticmethod
    def hyperopt_loss_function(results, trade_count, min_date, max_date, **_):
        return results.trade_duration.mean() * (max_date - min_date).days - results.profit_abs.sum()
"""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))
    Path("Mine.py").write_text(STRATEGY)
    Path("loss.py").write_text(LOSS)


def space_of(chosen, **params):
    bot = spaces.extend(load_bot("Mine.py"), chosen, params)
    return bot, studies.search_space(Spec(bot).params, params)


def test_spaces_choose_what_is_searched():
    assert set(space_of(None)[1]) == {"buy_dip", "sell_early"}
    assert set(space_of(["sell", "trades"])[1]) == {"sell_early", "max_open_trades"}
    assert set(space_of([], trailing_stop_positive=(0.01, 0.02))[1]) == {"trailing_stop_positive"}
    stoploss = space_of(["stoploss"])[1]["stoploss"]
    assert (stoploss.low, stoploss.high, stoploss.step) == (-0.05, -0.01, 0.01)
    with pytest.raises(ValueError, match="a space must be .*: trail$"):
        space_of(["trail"])


def test_the_saved_file_gives_the_strategy_of_the_best_trial():
    Path("Mine.json").write_text('{"strategy_name": "Mine", "params": {"buy": {"buy_dip": 0.991}}}')
    bot, _ = space_of(["sell", "roi", "trailing", "trades"])
    best = {"sell_early": 1, "max_open_trades": 3, "roi_t1": 600, "roi_t2": 300, "roi_t3": 120}
    best |= {"roi_p1": 0.03, "roi_p2": 0.04, "roi_p3": 0.2, "trailing_stop_positive": 0.02}
    best |= {"trailing_offset_gap": 0.01, "trailing_only_offset": 0}

    spaces.save(bot, best, None)

    strategy = load_bot("Mine.py").definition.create(RunMode.BACKTEST, {})
    assert strategy.minimal_roi == {0: 0.27, 120: 0.07, 420: 0.03, 1020: 0}
    assert (strategy.trailing_stop, strategy.trailing_only_offset_is_reached) == (True, False)
    assert (strategy.trailing_stop_positive, strategy.trailing_stop_positive_offset) == (0.02, 0.03)
    assert (strategy.buy_dip.value, strategy.max_open_trades, strategy.stoploss) == (0.991, 3, -0.1)
    assert strategy.sell_early.value is True and "0.991" in Path("Mine.json.bak").read_text()


def test_objectives_of_returns():
    returns = np.array([0.1, -0.2, 0.25, 0.1])
    named = {name: objectives.resolve(name)(returns) for name in ("sortino", "CalmarHyperOptLoss", "profit")}

    assert named["sortino"] == pytest.approx(0.0625 / 0.1 * math.sqrt(365))
    assert named["CalmarHyperOptLoss"] == pytest.approx(0.21 * 365 / 4 / 0.2)
    assert objectives.resolve("ProfitDrawDownHyperOptLoss")(returns) == pytest.approx(named["profit"] - 0.2)


def test_a_stage_sees_only_the_trades_that_closed_in_its_days():
    def trade(day, profit):
        times = f"2024-01-0{day}T01:00:00Z", f"2024-01-0{day}T03:00:00Z"
        return ["BTCUSDT", "long", *times, 1, 100, 100 + profit, profit, 0, profit / 100, 1, "", "", "signal"]

    days = {f"2024-01-0{day}": 0.0 for day in range(1, 5)}
    trial = Trial(1, {}, {"halted": False}, days, [trade(1, 6), trade(2, -2), trade(3, -4)], 1000)

    scores = {
        name: [trial.score(objectives.resolve(name), stage, 2) for stage in (1, 2)]
        for name in ("profit_factor", "loss.py")
    }
    assert scores == {"profit_factor": pytest.approx([3, 1]), "loss.py": [4 - 240, -480]}
    assert [trial.score(lambda trades: len(trades), stage, 2, min_trades=4) for stage in (1, 2)] == [2, -math.inf]


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::lockstep.BacktestWarning")
def test_the_command_saves_what_a_backtest_then_repeats(engine):
    write_folder(Path("candles"))
    options = "--source candles --spaces all --objective loss.py --trials 2 --folds 1 --jobs 1 --save --json"

    output = engine.run(
        "bot", "optimize", "Mine.py", *options.split(), "--param=roi_p1=0.001..0.003", "--", "--fees=0%"
    )

    result = json.loads(output.stdout)
    assert result["bestParams"]["buy_dip"] == round(result["bestParams"]["buy_dip"], 3)
    repeated = lockstep.backtest("Mine.py", source="candles", fees=0).summary
    assert (repeated["profit"], repeated["trades"]) == (result["trials"][0]["profit"], result["trials"][0]["trades"])
    assert repeated["trades"] > 0
