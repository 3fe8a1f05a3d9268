"""An order of a trade."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timezone
from typing import Any

from lockstep.freqtrade.api.partial import Partial

__all__ = ["Order"]


@dataclass(eq=False)
class Order(Partial):
    """The filled part of an order, or a request that is still open. The time is in seconds since 1970."""

    id: int = 0
    ft_pair: str = ""
    side: str = ""
    order_type: str = ""
    ft_order_tag: str | None = None
    price: float = 0
    amount: float = 0
    filled: float = 0
    leverage: float = 1
    time: int = 0
    ft_is_open: bool = False

    order_id = property(lambda self: str(self.id))
    symbol = property(lambda self: self.ft_pair)
    ft_order_side = property(lambda self: self.side)
    status = property(lambda self: "open" if self.ft_is_open else "closed")
    safe_price = safe_placement_price = ft_price = property(lambda self: self.price)
    average = property(lambda self: self.price if self.filled else None)
    safe_amount = ft_amount = property(lambda self: self.amount)
    safe_filled = safe_amount_after_fee = property(lambda self: self.filled)
    remaining = safe_remaining = property(lambda self: self.amount - self.filled)
    cost = safe_cost = property(lambda self: self.filled * self.price)
    stake_amount = property(lambda self: self.amount * self.price / self.leverage)
    stake_amount_filled = property(lambda self: self.cost / self.leverage)
    order_date = order_date_utc = property(lambda self: datetime.fromtimestamp(self.time, timezone.utc))
    order_filled_date = order_filled_utc = property(lambda self: None if self.ft_is_open else self.order_date_utc)

    def __getitem__(self, name: str) -> Any:
        """In interface version 2, an order is a dict."""
        return getattr(self, name)
