"""Compares the fills of a combination on candles with its fills on the ticks behind them."""

from dataclasses import dataclass

import numpy as np
import pandas as pd

from generated.backtests import Outcome
from generated.combinations import Combination
from generated.market import START, TICK

# The difference in the count of one kind of fill, as a share of the cycles. A candle records no pullback, so a model
# can only estimate whether a trailing stop was hit, and that changes all later fills of the cycle.
COUNT_TOLERANCE = 0.1
TRAILING_COUNT_TOLERANCE = 0.2
# For each unit traded: half the spread, which the candles do not record.
PRICE_TOLERANCE = TICK / 2


@dataclass(frozen=True, order=True)
class Finding:
    score: float
    """The standard errors by which the candles exceed the tolerance."""
    text: str


def score(excess: pd.Series) -> float:
    """Self-normalised, so that a few large samples cannot give a high score."""
    return float(excess.sum() / (np.sqrt((excess**2).sum()) or 1))


def judge(
    combination: Combination, closes: pd.Series, ticks: pd.DataFrame, candles: pd.DataFrame
) -> dict[str, Finding]:
    """Each cycle begins and ends without a position, so it is one independent, paired sample."""
    cycles = range(1, combination.candles * combination.candle_seconds // combination.cycle_seconds)
    runs = (ticks.assign(run=-1), candles.assign(run=1))
    fills = pd.concat([_locate(each, combination, closes) for each in runs], ignore_index=True)
    fills = fills[fills.cycle.isin(cycles)]
    # A distant entry with a short timeout may never fill.
    assert (fills.run < 0).any() or combination.entry_limit, f"nothing is traded on the ticks: {combination}"
    tolerance = TRAILING_COUNT_TOLERANCE if combination.trailing else COUNT_TOLERANCE
    return {
        "profit": _profit(fills, cycles),
        "counts": _counts(fills, cycles, tolerance),
        "wins": _wins(fills, cycles, tolerance),
    }


def judge_range(combination: Combination, closes: pd.Series, ticks: Outcome, candles: Outcome) -> Finding:
    """The range of the candles must contain the profit of the ticks, apart from the spread of fills within candles."""
    fills = _locate(candles.fills, combination, closes)
    # The candles end with a close that the ticks lack, at which one more order can pay the spread.
    allowed = 2 * TICK * max(fills.quantity.abs(), default=1)
    allowed += PRICE_TOLERANCE * fills.quantity[fills.candle.notna()].abs().sum()
    is_inside = candles.worst - allowed <= ticks.worst <= candles.best + allowed
    text = (
        f"the ticks earn {ticks.worst:.0f}, and the range is {candles.worst:.0f} to {candles.best:.0f} ±{allowed:.0f}"
    )
    return Finding(-np.inf if is_inside else np.inf, text)


def judge_pair(combination: Combination, ticks: pd.DataFrame, candles: pd.DataFrame) -> dict[str, Finding]:
    """Both legs are flat between two cycles, so a cycle's profit is its cash flow."""
    cycles = range(1, combination.candles * combination.candle_seconds // combination.cycle_seconds - 1)
    fills = pd.concat([ticks.assign(run=-1), candles.assign(run=1)], ignore_index=True)
    fills["cycle"] = (fills.time - START) // pd.Timedelta(seconds=combination.cycle_seconds)
    fills = fills[fills.cycle.isin(cycles)]
    assert fills.groupby("run").cycle.nunique().reindex([-1, 1]).gt(len(cycles) / 2).all(), f"idle: {combination}"
    assert fills.groupby(["run", "cycle"]).quantity.sum().abs().max() < 1e-6, f"a cycle ends unhedged: {combination}"
    gains = -fills.price * fills.quantity
    excess = (gains * fills.run - PRICE_TOLERANCE * fills.quantity.abs() * (fills.run > 0)).groupby(fills.cycle).sum()
    on_candles, on_ticks = (gains[fills.run == run].sum() for run in (1, -1))
    text = f"in {len(cycles)} cycles, the pair earns {on_candles:.0f} on candles, {on_ticks:.0f} on ticks"
    return {"pair": Finding(score(excess), text)}


def _locate(fills: pd.DataFrame, combination: Combination, closes: pd.Series) -> pd.DataFrame:
    """Adds each fill's cycle, candle and next close. A market order at a close belongs to that close."""
    length = pd.Timedelta(seconds=combination.candle_seconds)
    candle = fills.time.dt.floor(length)
    close, previous = (closes.reindex(each).to_numpy() for each in (candle, candle - length))
    is_prompt = (fills.time - candle < pd.Timedelta("100ms")) & (fills.liquidity == "taker")
    is_at_close = is_prompt & ((fills.price - previous).abs() < 1.5 * TICK)
    cycle = (fills.time - START) // pd.Timedelta(seconds=combination.cycle_seconds)
    return fills.assign(cycle=cycle, candle=candle.mask(is_at_close), close=np.where(is_at_close, previous, close))


def _profit(fills: pd.DataFrame, cycles: range) -> Finding:
    """Holding from close to close earns nothing, so the expected profit is what fills gain against their close."""
    gains = (fills.close - fills.price) * fills.quantity
    allowed = PRICE_TOLERANCE * fills.quantity.abs() * (fills.run > 0)
    excess = (gains * fills.run - allowed).groupby(fills.cycle).sum()
    candles, ticks = (gains[fills.run == run].sum() for run in (1, -1))
    return Finding(score(excess), f"in {len(cycles)} cycles, fills gain {candles:.0f} on candles, {ticks:.0f} on ticks")


def _wins(fills: pd.DataFrame, cycles: range, tolerance: float) -> Finding:
    """The candles may win less often, because they assume the worse order of prices."""
    # A gain within the spread is no win.
    profits = (-fills.price * fills.quantity - TICK * fills.quantity.abs()).groupby([fills.run, fills.cycle]).sum()
    wins = (profits > 0).unstack(0, fill_value=False).reindex(cycles, fill_value=False).astype(int)
    candles, ticks = (wins.get(run, pd.Series(0, cycles)) for run in (1, -1))
    text = f"of {len(cycles)} cycles, {candles.sum()} win on candles, {ticks.sum()} on ticks"
    return Finding(score(candles - ticks - tolerance), text)


def _counts(fills: pd.DataFrame, cycles: range, tolerance: float) -> Finding:
    """A cycle counts as equal if one candle has fills of two roles, in either run: it cannot decide their order."""
    roles = fills.groupby(["cycle", "candle"]).role.nunique()
    fills = fills[~fills.cycle.isin(roles[roles > 1].index.get_level_values("cycle"))]
    findings = [Finding(-np.inf, "no cycle is decidable")]
    for (role, liquidity), kind in fills.groupby(["role", "liquidity"]):
        difference = kind.groupby("cycle").run.sum().reindex(cycles, fill_value=0)
        counts = f"{(kind.run > 0).sum()} on candles, {(kind.run < 0).sum()} on ticks"
        excess = difference * np.sign(difference.sum()) - tolerance
        findings.append(Finding(score(excess), f"in {len(cycles)} cycles, {role} as {liquidity}: {counts}"))
    return max(findings)
