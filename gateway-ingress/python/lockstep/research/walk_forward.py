"""Evaluates the trials of an optimisation out of sample."""

from __future__ import annotations

import html
import math
import re
from collections.abc import Callable
from dataclasses import dataclass
from statistics import NormalDist
from typing import Any, NamedTuple, TypeAlias

import numpy as np
import pandas as pd
from numpy.typing import NDArray

Returns: TypeAlias = NDArray[np.float64]
Objective: TypeAlias = Callable[[Returns], float]

_DAYS_PER_YEAR = 365
_FIGURES = ("profit", "sharpe", "drawdownPart", "trades", "halted", "haltedAt", "warnings")


def total_return(returns: Returns) -> float:
    return float(np.prod(1 + returns) - 1)


def sharpe(returns: Returns) -> float:
    deviation = returns.std(ddof=1)
    return float(returns.mean() / deviation * math.sqrt(_DAYS_PER_YEAR)) if deviation else 0.0


class Trial(NamedTuple):
    stage: int
    """The number of parts of the period whose results the sampler knew when it chose the parameters."""
    params: dict[str, Any]
    figures: dict[str, Any]
    returns: dict[str, float]
    """By day."""

    @staticmethod
    def of(stage: int, params: dict[str, Any], result: dict[str, Any]) -> Trial:
        equity, returns = result["capital"], {}
        for day in result["days"]:
            returns[day["from"]] = max(-1, day["profit"] / equity) if equity > 0 else 0.0
            equity += day["profit"]
        return Trial(stage, params, {name: result[name] for name in _FIGURES}, returns)

    def split(self, parts: int) -> list[Returns]:
        if len(self.returns) < 2 * parts:
            raise ValueError(f"{parts - 1} folds need {2 * parts} days, but the test has {len(self.returns)}: add data")
        return np.array_split(np.array(list(self.returns.values()), float), parts)

    def score(self, objective: Objective, stage: int, parts: int) -> float:
        """A halt disqualifies a trial from the stage with its day on, because an earlier one cannot know of it."""
        known = np.concatenate(self.split(parts)[:stage])
        later_days = list(self.returns)[len(known) :]
        if self.figures["halted"] and (not later_days or self.figures["haltedAt"] < later_days[0]):
            return -math.inf
        value = float(objective(known))
        return -math.inf if math.isnan(value) else value


def deflated_sharpe(best: Returns, trials: list[Returns]) -> float:
    """The probability that the true Sharpe ratio exceeds the best of so many lucky ones (Bailey, López de Prado)."""
    if not best.std():
        return math.nan
    normal, count, gamma = NormalDist(), len(trials), np.euler_gamma
    ratio, *ratios = (sharpe(each) / math.sqrt(_DAYS_PER_YEAR) for each in (best, *trials))
    highest = (1 - gamma) * normal.inv_cdf(1 - 1 / count) + gamma * normal.inv_cdf(1 - 1 / (count * math.e))
    scores = (best - best.mean()) / best.std()
    variance = 1 - (scores**3).mean() * ratio + ((scores**4).mean() - 1) / 4 * ratio**2
    excess = ratio - float(np.std(ratios, ddof=1)) * highest
    return normal.cdf(excess * math.sqrt((len(best) - 1) / max(variance, 1e-12)))


@dataclass(frozen=True, repr=False)
class OptimizeResult:
    """The result of `optimize`. Its display starts with the figures that account for overfitting."""

    summary: pd.Series[float]
    walk_forward: pd.DataFrame
    """For each fold, the best parameters before it, and their result in it."""
    best_params: dict[str, Any]
    """Of the whole period."""
    trials: pd.DataFrame
    """In-sample results, the best first."""
    warnings: list[str]

    @staticmethod
    def of(trials: list[Trial], objective: Objective, parts: int) -> OptimizeResult:
        def ranked(stage: int) -> list[Trial]:
            known = (each for each in trials if each.stage <= stage)
            return sorted(known, key=lambda each: -each.score(objective, stage, parts))

        folds, unseen, warnings = [], [], []
        for stage in range(1, parts):
            chosen = ranked(stage)[0]
            returns, days = chosen.split(parts)[stage], np.array_split(list(chosen.returns), parts)[stage]
            figures = {"return": total_return(returns), "sharpe": sharpe(returns)}
            folds.append({"from": str(days[0]), "through": str(days[-1]), **chosen.params, **figures})
            unseen.append(returns)
            warnings += chosen.figures["warnings"]
        ranking = ranked(parts)
        whole = [each.split(1)[0] for each in ranking]
        summary = {
            "walkForwardReturn": total_return(np.concatenate(unseen)),
            "walkForwardSharpe": sharpe(np.concatenate(unseen)),
            "deflatedSharpe": deflated_sharpe(whole[0], whole),
            "inSampleReturn": total_return(whole[0]),
            "inSampleSharpe": sharpe(whole[0]),
        }
        if halted := sum(each.figures["halted"] for each in trials):
            warnings.insert(0, f"{halted} of {len(trials)} trials were halted, and rank last")
        rows = [{**each.params, "score": each.score(objective, parts, parts), **each.figures} for each in ranking]
        warnings += ranking[0].figures["warnings"]
        warnings = list({re.sub(r"(?<!\w)[-\d.]+", "", each): each for each in warnings}.values())  # one of each kind
        return OptimizeResult(pd.Series(summary), pd.DataFrame(folds), ranking[0].params, pd.DataFrame(rows), warnings)

    def _tables(self) -> dict[str, pd.DataFrame]:
        best = self.trials.head().drop(columns="warnings")
        return {"Summary": self.summary.to_frame().T, "Walk-forward": self.walk_forward, "Best trials, in sample": best}

    def __repr__(self) -> str:
        tables = (f"{title}\n{table.to_string(index=False)}" for title, table in self._tables().items())
        return "".join(f"Warning: {each}\n" for each in self.warnings) + "\n\n".join(tables)

    def _repr_html_(self) -> str:
        tables = (f"<h4>{title}</h4>{table.to_html(index=False)}" for title, table in self._tables().items())
        return "".join([*(f"<p><b>Warning:</b> {html.escape(each)}</p>" for each in self.warnings), *tables])
