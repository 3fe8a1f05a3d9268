"""Evaluates the trials of an optimisation out of sample."""

from __future__ import annotations

import html
import math
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import NormalDist
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from lockstep.research.frames import typed
from lockstep.research.objectives import DAYS_PER_YEAR, Objective, Returns, evaluate, sharpe, total_return

_FIGURES = ("profit", "sharpe", "drawdownPart", "trades", "halted", "haltedAt", "warnings")
_AMOUNTS = ("quantity", "entryPrice", "exitPrice", "profit", "fees", "returnPart", "leverage")
_COLUMNS = ("symbol", "side", "entry", "exit", *_AMOUNTS, "entryTag", "exitTag", "exitType")


class Trial(NamedTuple):
    stage: int
    """The number of parts of the period whose results the sampler knew when it chose the parameters."""
    params: dict[str, Any]
    figures: dict[str, Any]
    returns: dict[str, float]
    """By day."""
    trades: Sequence[Sequence[Any]] = ()
    """The closed ones, if the objective or `min_trades` needs them."""
    capital: float = 0

    @staticmethod
    def of(stage: int, params: dict[str, Any], result: dict[str, Any], *, keeps_trades: bool = False) -> Trial:
        equity, returns = result["capital"], {}
        for day in result["days"]:
            returns[day["from"]] = max(-1, day["profit"] / equity) if equity > 0 else 0.0
            equity += day["profit"]
        closed = [each for each in result["tradeList"] if each["exit"]] if keeps_trades else []
        trades = [[each[name] for name in _COLUMNS] for each in closed]
        return Trial(stage, params, {name: result[name] for name in _FIGURES}, returns, trades, result["capital"])

    def split(self, parts: int) -> list[Returns]:
        if len(self.returns) < 2 * parts:
            raise ValueError(f"{parts - 1} folds need {2 * parts} days, but the test has {len(self.returns)}: add data")
        return np.array_split(np.array(list(self.returns.values()), float), parts)

    def score(self, objective: Objective, stage: int, parts: int, min_trades: int = 0) -> float:
        """A halt disqualifies a trial from the stage with its day on, because an earlier one cannot know of it."""
        known = np.concatenate(self.split(parts)[:stage])
        later_days = list(self.returns)[len(known) :]
        if self.figures["halted"] and (not later_days or self.figures["haltedAt"] < later_days[0]):
            return -math.inf
        exit_at = _COLUMNS.index("exit")
        closed = [each for each in self.trades if not later_days or each[exit_at] < later_days[0]]
        if len(closed) < min_trades * stage / parts:
            return -math.inf

        def trades() -> pd.DataFrame:
            frame = typed(pd.DataFrame(closed, columns=list(_COLUMNS)), False, ("entry", "exit"), _AMOUNTS)
            frame.attrs["capital"] = self.capital
            return frame

        value = evaluate(objective, pd.Series(known, list(self.returns)[: len(known)]), trades)
        return -math.inf if math.isnan(value) else value


def deflated_sharpe(best: Returns, trials: list[Returns]) -> float:
    """The probability that the true Sharpe ratio exceeds the best of so many lucky ones (Bailey, López de Prado)."""
    if not best.std():
        return math.nan
    normal, count, gamma = NormalDist(), len(trials), np.euler_gamma
    ratio, *ratios = (sharpe(each) / math.sqrt(DAYS_PER_YEAR) for each in (best, *trials))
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
    saved: Path | None = None
    """The parameter file, if one was written."""

    @staticmethod
    def of(trials: list[Trial], objective: Objective, parts: int, min_trades: int = 0) -> OptimizeResult:
        def ranked(stage: int) -> list[Trial]:
            known = (each for each in trials if each.stage <= stage)
            return sorted(known, key=lambda each: -each.score(objective, stage, parts, min_trades))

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
        scores = [each.score(objective, parts, parts, min_trades) for each in ranking]
        if scores[0] == -math.inf:
            warnings.insert(
                0, "no trial has a score, so the best parameters are arbitrary: each lacks trades or halted"
            )
        rows = [{**each.params, "score": score, **each.figures} for each, score in zip(ranking, scores, strict=True)]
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
