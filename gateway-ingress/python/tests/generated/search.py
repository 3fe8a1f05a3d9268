"""Finds the combinations that the candle model gets wrong, and shrinks them."""

import tempfile
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from statistics import NormalDist

from generated.backtests import MAX_TRADES, backtest
from generated.combinations import BARS_PER_CYCLE, Combination, without
from generated.judge import Finding, judge
from generated.market import SIGMA, write_walk

# The probability that the profit of any of a run's combinations fails by chance.
SIGNIFICANCE = 0.01
# A combination with a score between this and the threshold is judged again, on another and longer walk.
_SUSPICIOUS_SCORE = 1.5
_LONGER = 4


@dataclass(frozen=True)
class Failure:
    combination: Combination
    check: str
    finding: Finding

    def __str__(self) -> str:
        return (
            f"{self.check}, {self.finding.score:.1f} standard errors beyond the tolerance: {self.finding.text}\n"
            f"    gateway-ingress/python/check pytest -k fresh_combinations --combination='{self.combination}'"
        )


def threshold(count: int) -> float:
    """The Bonferroni correction for `count` combinations, each of which may be judged twice."""
    return NormalDist().inv_cdf(1 - SIGNIFICANCE / (2 * count))


def measure(combinations: Iterable[Combination]) -> Iterator[tuple[Combination, dict[str, Finding]]]:
    groups = defaultdict(list)
    for each in combinations:
        groups[each.shared()].append(each)
    for group in groups.values():
        first = group[0]
        # A few cycles have a second trade, when an addition fills after the stop.
        size = max(1, int(0.8 * MAX_TRADES) * BARS_PER_CYCLE // first.candles)
        with tempfile.TemporaryDirectory() as folder:
            files = Path(folder, "trades"), Path(folder, "candles")
            closes = write_walk(first.walk, first.candles, first.candle_seconds, *files)
            for start in range(0, len(group), size):
                batch = group[start : start + size]
                runs = backtest(batch, SIGMA, *([file] * len(batch) for file in files))
                for each, ticks, candles in zip(batch, *runs, strict=True):
                    yield each, judge(each, closes, ticks, candles)


def failures(combination: Combination, findings: dict[str, Finding], limit: float) -> list[Failure]:
    """The checks whose score is above the limit, at once or on a longer walk."""
    if any(_SUSPICIOUS_SCORE < each.score <= limit for each in findings.values()):
        [(longer, repeated)] = measure([replace(combination, candles=_LONGER * combination.candles)])
    else:
        longer, repeated = combination, findings
    results = [
        Failure(combination, check, each) if each.score > limit else Failure(longer, check, repeated[check])
        for check, each in findings.items()
    ]
    return [each for each in results if each.finding.score > limit]


def shrink(failure: Failure, limit: float) -> Failure:
    """Removes one feature after the other, until each that remains is needed to fail the same check."""
    needed = {"walk", "candles"}
    while features := [name for name in failure.combination.features() if name not in needed]:
        [(simpler, findings)] = measure([without(failure.combination, features[-1])])
        if findings[failure.check].score > limit:
            failure = Failure(simpler, failure.check, findings[failure.check])
        else:
            needed.add(features[-1])
    return failure
