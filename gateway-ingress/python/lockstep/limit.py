"""The terms of a target that is traded with a limit order."""

from __future__ import annotations

from datetime import timedelta

from lockstep.amounts import Number
from lockstep.timers import duration_ns


class Limit:
    """Pass it as `limit` to `target_position`, `target_weight`, `resize` or `close`.

    The engine cancels the order after `timeout`, such as "10m", and with `then_market` trades the rest at market. It
    does so while the bot is down too.
    """

    def __init__(self, price: Number, timeout: str | timedelta, *, then_market: bool = False) -> None:
        self.price = price
        self.timeout_ns = duration_ns("timeout", timeout)
        self.then_market = then_market
