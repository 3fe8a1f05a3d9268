"""Finds the combinations that the candle model gets wrong, and shrinks them."""

import tempfile
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from statistics import NormalDist

from generated.backtests import MAX_TRADES, backtest
from generated.combinations import Combination, without
from generated.judge import Finding, judge
from generated.market import SIGMA, write_walk

# The probability that the profit of any of a run's combinations fails by chance.
SIGNIFICANCE = 0.01
# A combination with a score between this and the threshold is judged again, on another and longer walk.
_SUSPICIOUS_SCORE = 1
_LONGER = 8


@dataclass(frozen=True)
class Failure:
    combination: Combination
    check: str
    finding: Finding

    def __str__(self) -> str:
        return (
            f"seed {self.combination.seed}: {self.check}, {self.finding.score:.1f} standard errors beyond tolerance: "
            f"{self.finding.text}\n"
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
        # Some cycles have a second trade, when an addition fills after an exit.
        size = max(1, int(0.8 * MAX_TRADES * first.cycle_seconds / (first.candles * first.candle_seconds)))
        with tempfile.TemporaryDirectory() as folder:
            files = Path(folder, "trades"), Path(folder, "candles")
            closes = write_walk(first.walk, first.candles, first.candle_seconds, *files)
            for start in range(0, len(group), size):
                batch = group[start : start + size]
                runs = backtest(batch, SIGMA, *([file] * len(batch) for file in files))
                for each, ticks, candles in zip(batch, *runs, strict=True):
                    yield each, judge(each, closes, ticks, candles)


def failures(combinations: Iterable[Combination], limit: float) -> Iterator[Failure]:
    """The checks whose score is above the limit, at once or on the longer walk."""
    suspects: list[Combination] = []
    for batch in (combinations, suspects):
        for combination, findings in measure(batch):
            failed = [Failure(combination, check, each) for check, each in findings.items() if each.score > limit]
            yield from failed
            if batch is not suspects and not failed and max(findings.values()).score > _SUSPICIOUS_SCORE:
                suspects.append(replace(combination, candles=_LONGER * combination.candles))


def shrink(failure: Failure, limit: float) -> Failure:
    """Removes one feature after the other, until each that remains is needed to fail the same check."""
    needed = {"seed", "candles"}
    while features := [name for name in failure.combination.features() if name not in needed]:
        [(simpler, findings)] = measure([without(failure.combination, features[0])])
        if findings[failure.check].score > limit:
            failure = Failure(simpler, failure.check, findings[failure.check])
        else:
            needed.add(features[0])
    return failure
