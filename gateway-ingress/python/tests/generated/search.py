"""Finds the combinations that the candle model gets wrong, and shrinks them."""

import tempfile
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from statistics import NormalDist

from generated.backtests import MAX_TRADES, outcomes
from generated.combinations import Combination, without
from generated.judge import Finding, judge, judge_pair, judge_range
from generated.market import SIGMA, write_noisy_walk, write_walk

# The probability that the profit of any of a run's combinations fails by chance.
SIGNIFICANCE = 0.01
# The share of combinations whose range may miss the profit of the ticks, as the manual states it.
RANGE_MISSES = 0.05
RANGE_MISSES_WITH_TIMER = 0.01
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
        with tempfile.TemporaryDirectory() as folder:
            yield from (_measure_pairs if group[0].noise else _measure_singles)(group, Path(folder))


def _batches(group: list[Combination], trades_per_cycle: float) -> Iterator[list[Combination]]:
    first = group[0]
    size = max(1, int(MAX_TRADES * first.cycle_seconds / (trades_per_cycle * first.candles * first.candle_seconds)))
    return (group[start : start + size] for start in range(0, len(group), size))


def _measure_singles(group: list[Combination], folder: Path) -> Iterator[tuple[Combination, dict[str, Finding]]]:
    first, files = group[0], (folder / "trades", folder / "candles")
    closes = write_walk(first.walk, first.candles, first.candle_seconds, *files)
    # Some cycles have a second trade, when an addition fills after an exit.
    for batch in _batches(group, 1.25):
        runs = outcomes(batch, SIGMA, *({"": [file] * len(batch)} for file in files))
        for each, ticks, candles in zip(batch, *runs, strict=True):
            findings = judge(each, closes, ticks.fills, candles.fills)
            yield each, findings | {"range": judge_range(each, closes, ticks, candles)}


def _measure_pairs(group: list[Combination], folder: Path) -> Iterator[tuple[Combination, dict[str, Finding]]]:
    first, exchanges, kinds = group[0], ("binance", "bybit"), ("trades", "candles")
    for number, exchange in enumerate(exchanges):
        files = (folder / f"{exchange}-{kind}" for kind in kinds)
        write_noisy_walk(first.walk, first.candles, first.candle_seconds, first.noise, number, *files)
    for batch in _batches(group, 10):
        sources = ({each: [folder / f"{each}-{kind}"] * len(batch) for each in exchanges} for kind in kinds)
        for each, ticks, candles in zip(batch, *outcomes(batch, SIGMA, *sources), strict=True):
            yield each, judge_pair(each, ticks.fills, candles.fills)


def failures(combinations: Iterable[Combination], limit: float) -> Iterator[Failure]:
    """The checks whose score is above the limit, at once or on the longer walk."""
    suspects: list[Combination] = []
    for batch in (combinations, suspects):
        for combination, findings in measure(batch):
            failed = [Failure(combination, check, each) for check, each in findings.items() if each.score > limit]
            yield from failed
            if batch is not suspects and not failed and max(findings.values()).score > _SUSPICIOUS_SCORE:
                suspects.append(replace(combination, candles=_LONGER * combination.candles))


def without_rare_misses(found: list[Failure], combinations: list[Combination]) -> list[Failure]:
    """Combinations with a timer count apart, so that the many others cannot hide their misses."""
    misses = Counter(bool(each.combination.timer) for each in found if each.check == "range")
    totals = Counter(bool(each.timer) for each in combinations if not each.noise)
    shares = {False: RANGE_MISSES, True: RANGE_MISSES_WITH_TIMER}
    is_rare = {kind: count <= shares[kind] * totals[kind] for kind, count in misses.items()}
    return [each for each in found if each.check != "range" or not is_rare[bool(each.combination.timer)]]


def shrink(failure: Failure, limit: float) -> Failure:
    """Removes one feature after the other, until each that remains is needed to fail the same check."""
    needed = {"seed", "candles", "noise"}
    while features := [name for name in failure.combination.features() if name not in needed]:
        [(simpler, findings)] = measure([without(failure.combination, features[0])])
        if findings[failure.check].score > limit:
            failure = Failure(simpler, failure.check, findings[failure.check])
        else:
            needed.add(features[0])
    return failure
