"""Rules that the engine applies to all trades of a bot."""

from __future__ import annotations

import numbers
import re
from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal, TypeAlias

from lockstep.amounts import Number, exact
from lockstep.timers import duration_ns

Duration: TypeAlias = str | timedelta | Literal[0]

_MAX_TARGETS = 32
_MAX_PROFIT = 1000


def period_ns(name: str, value: object) -> int:
    """Converts a duration that may be zero."""
    is_zero = value in (0, timedelta()) or re.fullmatch(r"0 *(ms|s|m|min|h|d|w)?", str(value))
    return 0 if is_zero else duration_ns(name, value)


class TradeRules:
    """Assign it to `trade_rules` in the class, or in `__init__` to use parameters.

    `max_open_positions` counts pending entries. `cooldown` skips an instrument's entries after each of its trades.
    `profit_targets` maps a trade's age to the return at which it is closed: {0: 0.04, "2h": 0.01, "1d": -1}.
    """

    def __init__(
        self,
        *,
        max_open_positions: int | None = None,
        cooldown: Duration | None = None,
        profit_targets: Mapping[Any, Number] | None = None,
    ) -> None:
        count = max_open_positions
        if count is not None and not (isinstance(count, numbers.Integral) and 0 <= count < 2**31):
            raise ValueError(
                f"max_open_positions must be a whole number from 0, or None, but is {count!r:.60}."
                " To use a Param, set self.trade_rules in __init__"
            )
        self.max_open_positions = count
        self.cooldown_ns = 0 if cooldown is None else period_ns("cooldown", cooldown)
        targets = {} if profit_targets is None else profit_targets
        if not isinstance(targets, Mapping) or len(targets) > _MAX_TARGETS:
            raise ValueError(f"profit_targets must be a dict of up to {_MAX_TARGETS} ages, but is {targets!r:.60}")
        self.ppm_by_age_ns = {period_ns("an age in profit_targets", age): _ppm(each) for age, each in targets.items()}
        if len(self.ppm_by_age_ns) < len(targets):
            raise ValueError(f"profit_targets has the same age twice: {targets!r:.80}")


def _ppm(profit: Number) -> int:
    value = exact("a profit target", profit)
    if not -1 <= value <= _MAX_PROFIT:
        raise ValueError(f"a profit target must be from -1 to {_MAX_PROFIT} (0.02 is 2 %), but is {profit}")
    return round(value * 10**6)
