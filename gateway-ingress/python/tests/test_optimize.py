import importlib
import os

import numpy as np
import pandas as pd
import pytest

import lockstep
from candles import random_candles
from lockstep.research.walk_forward import OptimizeResult, deflated_sharpe, total_return
from manual import ROOT

require = importlib.import_module if "LOCKSTEP_REQUIRE_SERVICES" in os.environ else pytest.importorskip
require("optuna")
studies = importlib.import_module("lockstep.research.study")


def optimise(file, count=30, last_sign=1):
    """Stands in for the engine: a trial earns x on each of ten days, and above 0.9 is halted on day 6."""
    ran = []

    def result(x):
        ran.append(x)
        days = [{"from": f"day {day}", "profit": x if day < 8 else last_sign * x} for day in range(10)]
        figures = {"profit": x, "sharpe": 0, "drawdownPart": 0, "trades": 1, "halted": x > 0.9, "warnings": []}
        return {"capital": 100, "days": days, "haltedAt": "day 6T00:00", **figures}

    space = studies.search_space({"x": lockstep.Param(0.5, min=0, max=1)}, {})
    study = studies.Study(space, total_return, parts=5, seed=0, jobs=2, storage=file)
    study.run(lambda batch: [result(**each) for each in batch], count, False)
    return OptimizeResult.of(study.trials, total_return, 5), ran


def test_later_days_do_not_influence_the_choice_of_a_fold(tmp_path):
    (rising, first), (falling, second) = optimise(tmp_path / "a"), optimise(tmp_path / "b", last_sign=-9)

    assert first[:24] == second[:24] and first != second
    x = max(each for each in first[:24] if each <= 0.9)
    assert list(rising.walk_forward.x) == list(falling.walk_forward.x) == [*(max(first[:n]) for n in (6, 12, 18)), x]
    assert max(first[:18]) > 0.9
    assert falling.walk_forward["return"][3] == pytest.approx(-18 * x / (100 + 8 * x))
    assert rising.best_params["x"] == max(each for each in first if each <= 0.9)
    assert "halted" in repr(rising).splitlines()[0]


def test_a_study_resumes_unless_its_results_have_changed(tmp_path):
    file = tmp_path / "study"
    _, first = optimise(file, 10)
    file.write_bytes(file.read_bytes()[:-20])

    result, second = optimise(file, 15)

    assert len(set(second) - set(first[:9])) == 6 and result.trials.x.nunique() == 15
    pd.testing.assert_frame_equal(optimise(file, 15)[0].trials, result.trials)
    with pytest.raises(lockstep.LockstepError, match="differ from those"):
        optimise(file, last_sign=-1)


def test_the_best_of_many_random_trials_is_not_significant():
    noise = list(np.random.default_rng(1).normal(0, 0.01, (200, 365)))
    best = max(noise, key=np.mean)

    assert 0.2 < deflated_sharpe(best, noise) < 0.9 < deflated_sharpe(best + 0.002, noise)


@pytest.mark.slow
def test_a_real_study_warns_and_resumes_and_its_trials_share_nothing(engine):
    started = []

    class Slow(lockstep.Bot):
        timeframe = "1h"
        bars = lockstep.Param(5)

        def on_start(self):
            started.append(self.bars)
            assert len(started) == 1

        def signals(self, frame):
            frame["weight"] = frame.close.rolling(self.bars).mean() / 1e5

    candles = random_candles(0, 150)
    data = {"BTCUSDT": candles.drop(candles.index[50])}
    options = {"params": {"bars": (5, 9)}, "folds": 1, "storage": "study", "jobs": 1}
    with pytest.warns(lockstep.BacktestWarning, match="warm-up|gaps"):
        first, second = (lockstep.optimize(Slow, data, trials=count, **options) for count in (2, 4))

    assert "warm-up" in first.warnings[0] and "gaps" in first.warnings[1]
    assert len(second.trials) == 4 and set(first.trials.profit) <= set(second.trials.profit)
    with pytest.raises(lockstep.LockstepError, match="differ from those"):
        lockstep.optimize(Slow, data, fees=0.002, **options)


@pytest.mark.slow
def test_look_ahead_ends_an_optimisation(engine):
    class Cheat(lockstep.Bot):
        timeframe = "1h"
        bars = lockstep.Param(1, min=1, max=5)

        def signals(self, frame):
            frame["enter_long"] = frame.close.shift(-self.bars) > frame.close

    with pytest.raises(lockstep.LockstepError, match="look-ahead.*\n  'enter_long'"):
        lockstep.optimize(Cheat, {"BTCUSDT": random_candles(0, 50)})


@pytest.mark.slow
def test_the_example_notebook(engine, monkeypatch):
    nbformat, nbclient = require("nbformat"), require("nbclient")
    monkeypatch.setenv("PYTHONPATH", str(ROOT / "gateway-ingress" / "python"))
    notebook = nbformat.read(ROOT / "ops" / "docs" / "research" / "walk-forward.ipynb", 4)
    check = "assert abs(best.summary['profitPart'] - result.summary['inSampleReturn']) < 1e-5 and len(best.trades) > 2"
    notebook.cells.append(nbformat.v4.new_code_cell(check))

    nbclient.NotebookClient(notebook, timeout=180).execute()

    shown = str([cell.get("outputs") for cell in notebook.cells])
    assert shown.index("<th>walkForwardReturn") < shown.index("<th>deflatedSharpe") < shown.index("<h4>Best trials")
