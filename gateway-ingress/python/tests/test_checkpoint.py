import random
from collections import defaultdict, deque
from datetime import date, datetime, timezone

import numpy as np
import pytest

from lockstep import Amount
from lockstep.runtime.checkpoint import Checkpoint

LEAVES = [None, True, 10**30, 0.1, float("inf"), "dict", "ü\ud800", Amount("1.50"), date(2024, 2, 29)]


def random_value(generator: random.Random, depth: int) -> object:
    if depth == 0:
        return generator.choice([*LEAVES, datetime(2024, 1, 1, tzinfo=timezone.utc)])
    items = [random_value(generator, generator.randrange(depth)) for _ in range(generator.randrange(4))]
    keys = generator.choice([["a", "list", ""], [1, ("a", 2), "1"]])
    return generator.choice([items, tuple(items), deque(items, 5), dict(zip(keys, items, strict=False)), {keys[1]}])


def test_state_is_restored_with_its_types() -> None:
    generator = random.Random(1)
    for _ in range(500):
        saved = Checkpoint({"value": random_value(generator, 4)}, {"tidy": (5, "daily 00:00 UTC")}, 7)

        assert repr(Checkpoint.decode(saved.encode())) == repr(saved)


@pytest.mark.parametrize(
    ("state", "message"),
    [
        ({"a": [np.zeros(2)]}, r"self.state\['a'\]\[0\] has the type ndarray"),
        ({"a": defaultdict(int)}, "has the type defaultdict"),
        ({"a": "x" * 17_000}, "a checkpoint holds 16384"),
        ([], "self.state must be a dict"),
    ],
)
def test_state_that_cannot_be_restored_is_rejected(state: dict[str, object], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        Checkpoint(state, {}, 0).encode()


def test_a_later_format_is_a_version_mismatch() -> None:
    with pytest.raises(ValueError, match="version mismatch"):
        Checkpoint.decode("[2]")
