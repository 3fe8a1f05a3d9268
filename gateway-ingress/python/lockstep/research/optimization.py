"""Optimises a bot's parameters."""

from __future__ import annotations

import importlib.util
import os
import tempfile
import warnings
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from lockstep.amounts import Number
from lockstep.bot import Bot
from lockstep.errors import BacktestWarning
from lockstep.research.backtests import Candles, backtest_arguments
from lockstep.research.frames import PathLike, Time, option_text, write_candles
from lockstep.research.walk_forward import Objective, OptimizeResult, sharpe, total_return
from lockstep.runtime.loading import load_bot
from lockstep.runtime.spec import Spec
from lockstep.signals.extras import extra_columns

_OBJECTIVES: dict[str, Objective] = {"sharpe": sharpe, "profit": total_return}


def optimize(
    bot: type[Bot] | PathLike,
    candles: Candles = None,
    *,
    params: Mapping[str, Any] | None = None,
    trials: int = 100,
    objective: str | Objective = "sharpe",
    folds: int = 4,
    storage: PathLike | None = None,
    jobs: int | None = None,
    seed: int = 0,
    progress: bool = True,
    source: PathLike | Sequence[PathLike] | None = None,
    symbols: str | Sequence[str] | None = None,
    start: Time = None,
    end: Time = None,
    capital: Number | None = None,
    fees: str | float | None = None,
    slippage: str | float | None = None,
    market: str = "spot",
    freqtrade_config: PathLike | None = None,
    options: Sequence[str] = (),
) -> OptimizeResult:
    """Searches the parameters of a Python bot with Optuna, and tests each fold's choice on the days after it.

    A value of `params` is a pair of bounds, a list or range, an Optuna distribution, or a constant. `objective` is
    "sharpe", "profit", or a function of daily returns to maximise. `storage` is a file from which a later call resumes.
    """
    if not all(map(importlib.util.find_spec, ("optuna", "cloudpickle"))):
        raise ImportError("lockstep.optimize needs Optuna and cloudpickle: run 'pip install optuna cloudpickle'")
    from lockstep.research.study import Study, search_space
    from lockstep.research.warm_engine import WarmEngine

    jobs = (os.cpu_count() or 1) if jobs is None else jobs
    for name, value, low in (("folds", folds, 1), ("trials", trials, folds + 1), ("jobs", jobs, 1)):
        if value < low:
            raise ValueError(f"{name} must be at least {low}, but is {value}")
    score = _OBJECTIVES.get(objective) if isinstance(objective, str) else objective
    if score is None:
        raise ValueError(f"objective must be 'sharpe', 'profit' or a function of daily returns, but is {objective!r}")
    config = os.fspath(freqtrade_config or "")

    def load() -> Any:
        is_file = isinstance(bot, (str, os.PathLike)) and ".py" in os.fspath(bot)
        return load_bot(option_text(bot), config) if is_file else bot

    cls = load()
    if not isinstance(cls, type) or not issubclass(cls, Bot):
        raise TypeError(f"bot must be a subclass of Bot or a Python file, but is {bot!r:.60}")
    with tempfile.TemporaryDirectory(prefix="lockstep-") as temporary:
        folder = Path(temporary)
        arguments = [*backtest_arguments(source, symbols, {}, start, end, capital, fees, slippage, None), *options]
        if candles is not None:
            write_candles(candles, market, folder / "candles")
            arguments.append(f"--source={folder / 'candles'}")
        spec = Spec(cls, None if candles is None else extra_columns(candles))
        space = search_space(spec.params, params or {})
        study = Study(space, score, folds + 1, seed, jobs, Path(storage or folder / "study"))
        engine = WarmEngine(load, spec.extras, jobs, folder)
        of_data = engine.run(arguments, lambda backtests: study.run(backtests, trials, progress))
    result = OptimizeResult.of(study.trials, score, study.parts)
    result.warnings.extend(of_data)
    for warning in result.warnings:
        warnings.warn(warning, BacktestWarning, stacklevel=2)
    return result
