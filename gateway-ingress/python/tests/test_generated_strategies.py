"""Any combination of orders backtests on candles as it does on the ticks behind them."""

import json
import time

import pytest

from generated.combinations import BLOCK, Combination, generate
from generated.search import failures, shrink, threshold, without_rare_misses

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("engine")]


def verify(combinations: list[Combination], *, shrinks: bool) -> None:
    """Shrinks the clearest failure of each check. With `-s`, each failure appears as soon as it is found."""
    limit, found = threshold(len(combinations)), []
    for failure in failures(combinations, limit):
        print(failure, flush=True)
        found.append(failure)
    found = without_rare_misses(found, combinations)
    clearest = {each.check: each for each in sorted(found, key=lambda each: each.finding)}
    lines = [f"shrunk from {shrink(each, limit)}" if shrinks else str(each) for each in clearest.values()]
    if found:
        pytest.fail("\n".join([f"{len(found)} checks exceed {limit:.1f} standard errors", *lines]), pytrace=False)


def test_fixed_combinations(pytestconfig: pytest.Config) -> None:
    """One batch for each API, for timers and for pairs.

    Seeds 10 and 44 found unfilled limit orders, 30 a profit from the path, 57 a timer's stop that met the open,
    and 66 a profit from two closes.
    """
    seeds = [9, 10, 11, 30, 44, 45, 57, 66]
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
