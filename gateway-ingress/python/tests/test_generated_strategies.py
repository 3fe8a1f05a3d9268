"""Any combination of orders backtests on candles as it does on the ticks behind them."""

import json
import time
from collections.abc import Iterable

import pytest

from generated.combinations import BLOCK, Combination, generate
from generated.search import failures, measure, shrink, threshold

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("engine")]


def verify(combinations: dict[str, Combination], *, shrinks: bool) -> None:
    """Shrinks the clearest failure of each check. With `-s`, each result appears as soon as it is known."""
    limit, found, lines = threshold(len(combinations)), [], []
    names = {each: name for name, each in combinations.items()}
    for combination, findings in measure(names):
        scores = ", ".join(f"{check} {each.score:.1f}" for check, each in findings.items())
        print(f"{names[combination]}: {scores}", flush=True)
        for failure in failures(combination, findings, limit):
            found.append(failure)
            lines.append(f"{names[combination]}: {failure}")
            print(lines[-1], flush=True)
    clearest = {each.check: each for each in sorted(found, key=lambda each: each.finding)}
    lines += [f"shrunk: {shrink(each, limit)}" for each in clearest.values() if shrinks]
    if lines:
        pytest.fail("\n".join([f"{len(found)} checks exceed {limit:.1f} standard errors", *lines]), pytrace=False)


def of_seeds(seeds: Iterable[int]) -> dict[str, Combination]:
    return {f"seed {seed}": generate(seed) for seed in seeds}


def test_fixed_combinations(pytestconfig: pytest.Config) -> None:
    verify(of_seeds([0, 1, 2, 10, 11, 20, 21, 22]), shrinks=not pytestconfig.option.no_shrink)


@pytest.mark.long
def test_fresh_combinations(pytestconfig: pytest.Config) -> None:
    option = pytestconfig.option
    if option.combination:
        verify({"given": Combination(**json.loads(option.combination))}, shrinks=False)
        return
    first = int(time.time()) * BLOCK if option.first_seed is None else option.first_seed
    print(f"--first-seed={first} --seeds={option.seeds}")
    verify(of_seeds(range(first, first + option.seeds)), shrinks=not option.no_shrink)
