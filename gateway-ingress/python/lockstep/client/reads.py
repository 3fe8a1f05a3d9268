"""The API's routes that read. Keyword arguments are the route's query parameters, in snake case."""

from __future__ import annotations

from datetime import datetime

from lockstep.client.base import Api, Name, R, path

AsOf = datetime | int | str | None
"""A past time or log position; None is now."""


class Reads(Api[R]):
    """Methods that return a route's `data`."""

    def summary(self) -> R:
        """An overview of the cell."""
        return self._data(path("summary"))

    def profit(self) -> R:
        """PnL by day, strategy, shard and account."""
        return self._data(path("profit"))

    def report(self) -> R:
        """PnL, fees, and counts of orders and fills."""
        return self._data(path("report"))

    def members(self) -> R:
        """The members' status."""
        return self._data(path("members"))

    def latency(self) -> R:
        """Order latency percentiles by hop."""
        return self._data(path("latency"))

    def bots(self) -> R:
        """The supervised bots."""
        return self._data(path("bots"))

    def runners(self) -> R:
        """The connected runners."""
        return self._data(path("runners"))

    def keys(self) -> R:
        """The user's API keys."""
        return self._data(path("keys"))

    def people(self) -> R:
        """The users."""
        return self._data(path("people"))

    def instruments(self, as_of: AsOf = None) -> R:
        """The instruments and their trading rules."""
        return self._data(path("instruments"), as_of=as_of)

    def quotes(self, as_of: AsOf = None) -> R:
        """The best bid and ask of each instrument."""
        return self._data(path("quotes"), as_of=as_of)

    def positions(self, as_of: AsOf = None) -> R:
        """The position and PnL of each shard."""
        return self._data(path("positions"), as_of=as_of)

    def balances(self, as_of: AsOf = None) -> R:
        """The account balances."""
        return self._data(path("balances"), as_of=as_of)

    def ledger(self, as_of: AsOf = None) -> R:
        """The trial balance."""
        return self._data(path("ledger"), as_of=as_of)

    def strategies(self, as_of: AsOf = None) -> R:
        """The strategies and their parameters."""
        return self._data(path("strategies"), as_of=as_of)

    def hedges(self, as_of: AsOf = None) -> R:
        """The hedged positions, with basis, funding and slippage."""
        return self._data(path("hedges"), as_of=as_of)

    def net_positions(self, as_of: AsOf = None) -> R:
        """The net position in each coin, over all exchanges."""
        return self._data(path("net-positions"), as_of=as_of)

    def limits(self, as_of: AsOf = None) -> R:
        """The risk limits and their utilisation."""
        return self._data(path("limits"), as_of=as_of)

    def limit_types(self, as_of: AsOf = None) -> R:
        """The risk limits that can be added."""
        return self._data(path("limit-types"), as_of=as_of)

    def trading_states(self, as_of: AsOf = None) -> R:
        """The trading state of each scope."""
        return self._data(path("trading-states"), as_of=as_of)

    def changes(self, as_of: AsOf = None) -> R:
        """The changes that are pending approval."""
        return self._data(path("changes"), as_of=as_of)

    def gateways(self, as_of: AsOf = None) -> R:
        """The active gateway of each account."""
        return self._data(path("gateways"), as_of=as_of)

    def orders(self, limit: int | None = 100, **filters: object) -> R:
        """Orders, newest first. Filters: state, shard, strategy, side, from_, to."""
        return self._rows(path("orders"), limit, filters)

    def fills(self, limit: int | None = 100, **filters: object) -> R:
        """Fills, newest first. Filters: shard, strategy, side, from_, to."""
        return self._rows(path("fills"), limit, filters)

    def decisions(self, limit: int | None = 100, **filters: object) -> R:
        """Rejections by risk checks, newest first."""
        return self._rows(path("decisions"), limit, filters)

    def journal(self, limit: int | None = 100, **filters: object) -> R:
        """Ledger postings, newest first."""
        return self._rows(path("journal"), limit, filters)

    def events(self, limit: int | None = 100, **filters: object) -> R:
        """Operational events, newest first."""
        return self._rows(path("events"), limit, filters)

    def orders_csv(self, **filters: object) -> R:
        """All matching orders as CSV text."""
        return self.request("GET", path("orders.csv"), **filters)

    def fills_csv(self, **filters: object) -> R:
        """All matching fills as CSV text."""
        return self.request("GET", path("fills.csv"), **filters)

    def statement(self, **query: object) -> R:
        """Performance, trades, fees, funding and transfers. Options: from_, to, strategy, account, asset."""
        return self.request("GET", path("statement"), **query)

    def statement_html(self, **query: object) -> R:
        """The same statement as an HTML page."""
        return self.request("GET", path("statement.html"), **query)

    def statement_csv(self, **query: object) -> R:
        """One table= of the same statement as CSV text."""
        return self.request("GET", path("statement.csv"), **query)

    def order(self, order: int) -> R:
        """One order with its attempts."""
        return self._data(path("orders/{}", order))

    def why(self, order: int) -> R:
        """The explanation of an order."""
        return self._data(path("orders/{}/why", order))

    def book(self, instrument: Name) -> R:
        """The top of an order book."""
        return self._data(path("books/{}", instrument))

    def bars(self, instrument: Name, **query: object) -> R:
        """Recent candles, oldest first. Options: length, limit."""
        return self._data(path("bars/{}", instrument), **query)

    def volumes(self, instrument: Name, **query: object) -> R:
        """The traded volume of recent candles. Options: length, limit."""
        return self._data(path("volumes/{}", instrument), **query)

    def profit_curve(self, asset: str, **query: object) -> R:
        """PnL over time. Options: length, limit."""
        return self._data(path("profit/{}", asset), **query)

    def performance(self) -> R:
        """The account value, each strategy's PnL, and the results of closed trades by strategy and tag."""
        return self._data(path("performance"))

    def account_value_curve(self, asset: str, **query: object) -> R:
        """The account value over time. Options: length, which may be "all", and limit."""
        return self._data(path("account-value/{}", asset), **query)

    def strategy_details(self, strategy: Name) -> R:
        """A strategy's log, and a bot's own parameters and state."""
        return self._data(path("strategies/{}/details", strategy))

    def closing_orders(self, shard: Name) -> R:
        """The orders that `close_position` would send."""
        return self._data(path("closing-orders/{}", shard))

    def history(self) -> R:
        """The content of the edge's history cache."""
        return self._data(path("history"))

    def history_candles(self, symbol: str, **query: object) -> R:
        """Cached candles. Options: venue, interval, from_, to, limit. The whole response, with `next`."""
        return self.request("GET", path("history/candles"), symbol=symbol, **query)

    def history_trades(self, symbol: str, **query: object) -> R:
        """Cached trades. Options: venue, from_, to, limit. The whole response, with `next`."""
        return self.request("GET", path("history/trades"), symbol=symbol, **query)

    def history_funding(self, symbol: str, **query: object) -> R:
        """Cached funding rates. Options: venue, from_, to, limit. The whole response, with `next`."""
        return self.request("GET", path("history/funding"), symbol=symbol, **query)

    def bot_logs(self, bot: str, **query: object) -> R:
        """A bot's latest log lines. Options: limit, after."""
        return self._data(path("bots/{}/logs", bot), **query)

    def audit(self, limit: int | None = None) -> R:
        """The audit log, newest first."""
        return self._data(path("audit"), limit=limit)

    def notifications(self, limit: int | None = None) -> R:
        """The user's inbox: active alerts, and the latest notifications."""
        return self.request("GET", path("notifications"), limit=limit)

    def notification_preferences(self) -> R:
        """The user's filters for the inbox."""
        return self.request("GET", path("notification-preferences"))

    def session(self) -> R:
        """The user and the rights of this key."""
        return self.request("GET", path("session"))

    def outcome(self, idempotency_key: str) -> R:
        """The outcome of the command that was sent with this key."""
        return self.request("GET", path("outcomes/{}", idempotency_key))
