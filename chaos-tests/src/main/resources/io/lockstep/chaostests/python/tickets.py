"""Buys once for each bar. The quantity identifies the bar, so the ledger shows a repeated or missing order."""

from decimal import Decimal

from lockstep import Bar, Bot, Order, Param, Rejection

LOT = Decimal("0.00001")


class Tickets(Bot):
    symbols = ("BTCUSDT",)
    timeframe = "1s"
    offset = Param(0, 0, 10_000_000_000)

    def on_start(self) -> None:
        self.state.update(due=[], sent={})

    def on_bar(self, bar: Bar) -> None:
        for ticket in [*self.state["due"], int(self.now.timestamp()) - self.offset]:
            key = self.buy_limit(bar.symbol, ticket * LOT, bar.close * Decimal("1.008"), because={"ticket": ticket})
            self.state["sent"][str(key)] = ticket
        self.state["due"] = []

    def on_order(self, order: Order) -> None:
        if not order.is_open:
            self.end(order.key, is_bought=order.filled > 0)

    def on_rejected(self, rejection: Rejection) -> None:
        self.end(rejection.key, is_bought=False)

    def end(self, key: int | None, *, is_bought: bool) -> None:
        """During a failover the risk checks reject orders, so those are placed again with the next bar."""
        ticket = self.state["sent"].pop(str(key), None)
        if ticket is not None and not is_bought:
            self.state["due"].append(ticket)
