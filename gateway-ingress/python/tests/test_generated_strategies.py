"""Any combination of orders backtests on candles as it does on the ticks behind them."""

import json
import time

import pytest

from generated.combinations import BLOCK, Combination, generate
from generated.search import failures, shrink, threshold

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("engine")]


def verify(combinations: list[Combination], *, shrinks: bool) -> None:
    """Shrinks the clearest failure of each check. With `-s`, each failure appears as soon as it is found."""
    limit, found = threshold(len(combinations)), []
    for failure in failures(combinations, limit):
        print(failure, flush=True)
        found.append(failure)
    clearest = {each.check: each for each in sorted(found, key=lambda each: each.finding)}
    lines = [f"shrunk from {shrink(each, limit)}" if shrinks else str(each) for each in clearest.values()]
    if found:
        pytest.fail("\n".join([f"{len(found)} checks exceed {limit:.1f} standard errors", *lines]), pytrace=False)


def test_fixed_combinations(pytestconfig: pytest.Config) -> None:
    """One batch for each API. Seeds 10 and 44 found unfilled limit orders, and 30 a profit from the path."""
    seeds = [9, 10, 11, 30, 44, 45]
    verify([generate(each) for each in seeds], shrinks=not pytestconfig.option.no_shrink)


@pytest.mark.long
def test_fresh_combinations(pytestconfig: pytest.Config) -> None:
    option = pytestconfig.option
    if option.combination:
        verify([Combination(**json.loads(option.combination))], shrinks=False)
        return
    first = int(time.time()) * BLOCK if option.first_seed is None else option.first_seed
    print(f"--first-seed={first} --seeds={option.seeds}", flush=True)
    verify([generate(each) for each in range(first, first + option.seeds)], shrinks=not option.no_shrink)
