"""What an optimisation maximises: a function of daily returns, of closed trades, or of both."""

from __future__ import annotations

import inspect
import math
from collections.abc import Callable
from typing import Any, TypeAlias

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.runtime.loading import load_module

Returns: TypeAlias = NDArray[np.float64]
Objective: TypeAlias = Callable[..., float]

DAYS_PER_YEAR = 365
# The least loss that a ratio divides by, so that a few trades without any do not win with an infinite score.
_MIN_LOSS = 1e-3


def total_return(returns: Returns) -> float:
    return float(np.prod(1 + returns) - 1)


def sharpe(returns: Returns) -> float:
    deviation = returns.std(ddof=1)
    return float(returns.mean() / deviation * math.sqrt(DAYS_PER_YEAR)) if deviation else 0.0


def sortino(returns: Returns) -> float:
    downside = math.sqrt(float((np.minimum(returns, 0) ** 2).sum()))
    return float(returns.mean() * math.sqrt(len(returns) * DAYS_PER_YEAR) / max(downside, _MIN_LOSS))


def _drawdown(returns: Returns) -> float:
    equity = np.cumprod(np.append(1.0, 1 + returns))
    return float((1 - equity / np.maximum.accumulate(equity)).max())


def calmar(returns: Returns) -> float:
    return total_return(returns) * DAYS_PER_YEAR / len(returns) / max(_drawdown(returns), _MIN_LOSS)


def profit_less_drawdown(returns: Returns) -> float:
    return total_return(returns) - _drawdown(returns)


def profit_factor(trades: pd.DataFrame) -> float:
    parts = trades["returnPart"]
    return float(parts.clip(lower=0).sum() / max(-parts.clip(upper=0).sum(), _MIN_LOSS))


def expectancy(trades: pd.DataFrame) -> float:
    return float(trades["returnPart"].mean())


def hourly_return(trades: pd.DataFrame) -> float:
    hours = (trades["exit"] - trades["entry"]).sum() / pd.Timedelta(hours=1)
    return float(trades["returnPart"].sum() / hours) if hours else math.nan


_NAMED: dict[str, Objective] = {
    "sharpe": sharpe,
    "profit": total_return,
    "sortino": sortino,
    "calmar": calmar,
    "profit_less_drawdown": profit_less_drawdown,
    "profit_factor": profit_factor,
    "expectancy": expectancy,
    "hourly_return": hourly_return,
}
# The nearest objective for each loss function of Freqtrade, by its name without "HyperOptLoss".
_NEAREST = {
    **dict.fromkeys(("Sharpe", "SharpeDaily"), "sharpe"),
    **dict.fromkeys(("Sortino", "SortinoDaily"), "sortino"),
    **dict.fromkeys(("Calmar", "MaxDrawDown", "MaxDrawDownRelative"), "calmar"),
    **dict.fromkeys(("ProfitDrawDown", "MultiMetric"), "profit_less_drawdown"),
    "OnlyProfit": "profit",
    "ShortTradeDur": "hourly_return",
}


def resolve(objective: Any) -> Objective:
    """Takes a name, FILE.py:NAME, a function, or a class with Freqtrade's `hyperopt_loss_function`."""
    if isinstance(objective, str):
        name = _NEAREST.get(objective.replace("HyperOptLoss", ""), objective)
        objective = _from_file(name) if ".py" in name else _NAMED.get(name, name)
    if hasattr(objective, "hyperopt_loss_function"):
        from lockstep.freqtrade.losses import objective_of

        return objective_of(objective)
    if not callable(objective):
        raise ValueError(f"objective must be one of {', '.join(_NAMED)}, or a function, but is {objective!r}")
    return objective  # type: ignore[no-any-return]


def _from_file(argument: str) -> Any:
    from lockstep.freqtrade import imports

    file, _, name = argument.rpartition(".py")
    with imports.installed():
        module = load_module(file + ".py")
    own = {key: each for key, each in vars(module).items() if getattr(each, "__module__", "") == module.__name__}
    losses = [key for key, each in own.items() if hasattr(each, "hyperopt_loss_function")]
    chosen = name.lstrip(":") or next(iter(losses or own if len(losses or own) == 1 else ()), "")
    if chosen not in own:
        raise ValueError(f"{file}.py defines {', '.join(own) or 'nothing'}: name the objective, as in {file}.py:NAME")
    return own[chosen]


def _parameters(objective: Objective) -> list[str]:
    try:
        return list(inspect.signature(objective).parameters)
    except ValueError:  # a built-in function, such as sum
        return []


def reads_trades(objective: Objective) -> bool:
    return "trades" in _parameters(objective)


def evaluate(objective: Objective, returns: pd.Series[float], trades: Callable[[], pd.DataFrame]) -> float:
    """An objective with the parameter `trades` gets its arguments by name. `days` are the returns with their dates."""
    if not reads_trades(objective):
        return float(objective(returns.to_numpy()))
    arguments = {"trades": trades(), "returns": returns.to_numpy(), "days": returns}
    if arguments["trades"].empty:  # type: ignore[attr-defined]
        return math.nan
    return float(objective(**{name: arguments[name] for name in _parameters(objective) if name in arguments}))
