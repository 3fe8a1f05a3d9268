"""Optimises a bot's parameters."""

from __future__ import annotations

import dataclasses
import importlib.util
import math
import os
import tempfile
import warnings
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, cast

from lockstep.bot import Bot
from lockstep.errors import BacktestWarning
from lockstep.research import objectives
from lockstep.research.backtests import Candles, backtest_arguments
from lockstep.research.frames import Capital, PathLike, Rate, Time, option_text, write_candles
from lockstep.research.walk_forward import OptimizeResult
from lockstep.runtime.loading import load_bot
from lockstep.runtime.spec import Spec
from lockstep.signals.extras import extra_columns


def require_optuna() -> None:
    if not all(map(importlib.util.find_spec, ("optuna", "cloudpickle"))):
        raise ImportError("lockstep.optimize needs Optuna and cloudpickle: run 'pip install optuna cloudpickle'")


def optimize(
    bot: type[Bot] | PathLike,
    candles: Candles = None,
    *,
    params: Mapping[str, Any] | None = None,
    trials: int = 100,
    objective: str | objectives.Objective = "sharpe",
    folds: int = 4,
    storage: PathLike | None = None,
    jobs: int | None = None,
    seed: int = 0,
    progress: bool = True,
    source: PathLike | Sequence[PathLike] | None = None,
    symbols: str | Sequence[str] | None = None,
    start: Time = None,
    end: Time = None,
    capital: Capital = None,
    fees: Rate = None,
    slippage: Rate = None,
    market: str = "spot",
    freqtrade_config: PathLike | None = None,
    options: Sequence[str] = (),
    spaces: str | Sequence[str] | None = None,
    min_trades: int = 0,
    save: bool | PathLike = False,
) -> OptimizeResult:
    """Searches the parameters of a Python bot with Optuna, and tests each fold's choice on the days after it.

    A value of `params` is a pair of bounds, a list or range, an Optuna distribution, or a constant. `objective` is a
    name such as "sharpe", or a function of daily returns or of `trades` to maximise. `storage` is a file from which a
    later call resumes. `spaces` and `save` are for a Freqtrade strategy: what to search, and its parameter file.
    """
    require_optuna()
    from lockstep.research.study import Study, search_space
    from lockstep.research.warm_engine import WarmEngine

    jobs = (os.cpu_count() or 1) if jobs is None else jobs
    for name, value, low in (
        ("folds", folds, 1),
        ("trials", trials, folds + 1),
        ("jobs", jobs, 1),
        ("min_trades", min_trades, 0),
    ):
        if value < low:
            raise ValueError(f"{name} must be at least {low}, but is {value}")
    score = objectives.resolve(objective)
    config, named = os.fspath(freqtrade_config or ""), list(params or {})
    chosen = spaces.replace(",", " ").split() if isinstance(spaces, str) else spaces

    def load() -> Any:
        is_file = isinstance(bot, (str, os.PathLike)) and ".py" in os.fspath(bot)
        loaded: Any = load_bot(option_text(bot), config) if is_file else bot
        if not getattr(loaded, "_freqtrade_settings", None):
            if chosen or save:
                raise ValueError("spaces and save need a Freqtrade strategy: use params, and --param for the result")
            return loaded
        from lockstep.freqtrade.spaces import extend

        return extend(loaded, chosen, named)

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
        study = Study(space, score, folds + 1, seed, jobs, Path(storage or folder / "study"), min_trades)
        arguments += ["--trial-trades"] if study.needs_trades else []
        engine = WarmEngine(load, spec.extras, jobs, folder)
        of_data = engine.run(arguments, lambda backtests: study.run(backtests, trials, progress))
    result = OptimizeResult.of(study.trials, score, study.parts, min_trades)
    if save and result.trials["score"].iloc[0] > -math.inf:
        from lockstep.freqtrade.spaces import save as save_parameters

        file, overridden = save_parameters(cast(Any, cls), result.best_params, None if save is True else Path(save))
        result = dataclasses.replace(result, saved=file, warnings=overridden + result.warnings)
    result.warnings.extend(of_data)
    for warning in result.warnings:
        warnings.warn(warning, BacktestWarning, stacklevel=2)
    return result
