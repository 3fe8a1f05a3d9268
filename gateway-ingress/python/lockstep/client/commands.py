"""The API's routes that change something. Further keyword arguments are the route's fields, in snake case."""

from __future__ import annotations

from lockstep.client.base import Amount, Api, Name, R, path
from lockstep.client.transport import Request


def _require_scope(scope: dict[str, object]) -> dict[str, object]:
    """An omitted scope is the whole cell, so a variable that is accidentally None must not count as omitted."""
    for name in ("shard", "account", "strategy"):
        if name in scope and scope[name] is None:
            raise ValueError(f"{name} is None: name one, or omit the argument to address the whole cell")
    return scope


class Commands(Api[R]):
    """Methods that return the command's result. A scope is one of shard=, account= and strategy=; none is the cell."""

    def place_order(self, shard: Name, side: str, type: str, quantity: Amount, **fields: object) -> R:
        """Places an order. `type` is required, so that a missing price is never a market order."""
        return self.request("POST", path("orders"), shard=shard, side=side, type=type, quantity=quantity, **fields)

    def check_order(self, shard: Name, side: str, type: str, quantity: Amount, **fields: object) -> R:
        """Previews an order's risk checks, without placing it."""
        return self.request(
            "POST", path("order-checks"), shard=shard, side=side, type=type, quantity=quantity, **fields
        )

    def amend_order(self, order: int, **fields: object) -> R:
        """Changes price=, quantity= or trigger= of an open order."""
        return self.request("PATCH", path("orders/{}", order), **fields)

    def cancel_order(self, order: int, **fields: object) -> R:
        """Cancels an order."""
        return self.request("DELETE", path("orders/{}", order), **fields)

    def cancel_all(self, **fields: object) -> R:
        """Cancels all open orders of a scope."""
        return self.request("POST", path("cancellations"), **_require_scope(fields))

    def close_position(self, shard: Name, **fields: object) -> R:
        """Closes a position at market."""
        return self.request("POST", path("closing-orders"), shard=shard, **fields)

    def halt(self, **fields: object) -> R:
        """Halts trading in a scope. In strict mode its stops keep working; otherwise this is `kill`."""
        return self.request("POST", path("halts"), **_require_scope(fields))

    def kill(self, **fields: object) -> R:
        """Halts trading in a scope, and suspends its stops."""
        return self.request("POST", path("kills"), **_require_scope(fields))

    def set_trading_state(self, state: str, **fields: object) -> R:
        """Sets a scope to ACTIVE, REDUCING or HALTED."""
        return self.request("PUT", path("trading-states"), state=state, **_require_scope(fields))

    def set_limit(self, limit: str, value: Amount, **fields: object) -> R:
        """Sets a risk limit of a scope."""
        return self.request("PUT", path("limits"), limit=limit, value=value, **_require_scope(fields))

    def remove_limit(self, limit: str, **fields: object) -> R:
        """Removes a risk limit of a scope."""
        return self.request("PUT", path("limits"), limit=limit, remove=True, **_require_scope(fields))

    def decide_change(self, change: int, decision: str, **fields: object) -> R:
        """Decides a pending change: "approve" or "drop"."""
        return self.request("PUT", path("changes/{}", change), decision=decision, **fields)

    def move_funds(self, between: str, from_: Name, to: Name, amount: Amount, **fields: object) -> R:
        """Moves allocated funds between strategies or accounts."""
        return self.request(
            "POST", path("fund-transfers"), between=between, from_=from_, to=to, amount=amount, **fields
        )

    def set_reporting_asset(self, asset: str, **fields: object) -> R:
        """Sets the asset in which limits are valued."""
        return self.request("PUT", path("reporting-asset"), asset=asset, **fields)

    def correct_ledger(self, amount: Amount, reason: str, **fields: object) -> R:
        """Requests a correction of a wallet (account=, asset=) or a position (shard=, price=)."""
        return self.request("POST", path("corrections"), amount=amount, reason=reason, **fields)

    def set_tolerance(self, account: int, asset: str, amount: Amount, **fields: object) -> R:
        """Sets a wallet's tolerance."""
        return self.request("PUT", path("tolerances"), account=account, asset=asset, amount=amount, **fields)

    def define_shard(self, id: int, account: int, instrument: Name, **fields: object) -> R:
        """Lets an account trade an instrument."""
        return self.request("POST", path("shards"), id=id, account=account, instrument=instrument, **fields)

    def set_shard_limits(self, shard: Name, **fields: object) -> R:
        """Sets all of a shard's mandatory limits."""
        return self.request("PUT", path("shards/{}/limits", shard), **fields)

    def set_leverage(self, shard: Name, **fields: object) -> R:
        """Sets mode= and leverage= at the venue, or withdraws that request with release=True."""
        return self.request("PUT", path("shards/{}/leverage", shard), **fields)

    def accept_balances(self, account: int, reason: str, **fields: object) -> R:
        """Requests that an account's wallet differences are booked, and that its shards resume."""
        return self.request("POST", path("accepted-balances"), account=account, reason=reason, **fields)

    def adopt_holding(self, shard: Name, to: Name, quantity: Amount, price: Amount, **fields: object) -> R:
        """Requests that an existing holding becomes a strategy's position, optionally with stop=."""
        return self.request("POST", path("adoptions"), shard=shard, to=to, quantity=quantity, price=price, **fields)

    def set_margin(self, shard: Name, mode: str, leverage: int, **fields: object) -> R:
        """Sets a shard's assumed leverage."""
        return self.request("PUT", path("shards/{}/margin", shard), mode=mode, leverage=leverage, **fields)

    def set_margin_brackets(self, instrument: Name, brackets: str, **fields: object) -> R:
        """Sets assumed margin brackets."""
        return self.request("PUT", path("instruments/{}/margin-brackets", instrument), brackets=brackets, **fields)

    def define_strategy(self, id: int, name: str, kind: str, shard: Name, **fields: object) -> R:
        """Defines an included strategy."""
        return self.request("POST", path("strategies"), id=id, name=name, kind=kind, shard=shard, **fields)

    def control_strategy(self, strategy: Name, action: str, **fields: object) -> R:
        """Sends START, PAUSE, RESUME, STOP, GRACEFUL_EXIT or FORCE_EXIT."""
        return self.request("POST", path("strategies/{}/commands", strategy), action=action, **fields)

    def set_parameter(self, strategy: Name, parameter: str, value: Amount, **fields: object) -> R:
        """Sets a strategy's parameter."""
        return self.request("PUT", path("strategies/{}/parameters/{}", strategy, parameter), value=value, **fields)

    def push_bot(self, bot: str, package: bytes, **fields: object) -> R:
        """Pushes a zip, with lockstep-bot.json at its root, as a bot's current version."""
        return self._execute(Request("POST", path("bots/{}/versions", bot), fields, package))

    def start_bot(self, bot: str, **fields: object) -> R:
        """Starts a bot, optionally on runner=."""
        return self.request("POST", path("bots/{}/start", bot), **fields)

    def stop_bot(self, bot: str, **fields: object) -> R:
        """Stops a bot."""
        return self.request("POST", path("bots/{}/stop", bot), **fields)

    def roll_back_bot(self, bot: str, **fields: object) -> R:
        """Selects version=, by default the one before the current."""
        return self.request("POST", path("bots/{}/rollback", bot), **fields)

    def remove_bot(self, bot: str, **fields: object) -> R:
        """Removes a stopped bot."""
        return self.request("DELETE", path("bots/{}", bot), **fields)

    def raise_capacity(self, capacity: str, value: int, **fields: object) -> R:
        """Raises a capacity of the engine."""
        return self.request("PUT", path("capacities"), capacity=capacity, value=value, **fields)

    def raise_level(self, **fields: object) -> R:
        """Raises the behaviour level, to level= or the newest."""
        return self.request("PUT", path("behaviour-level"), **fields)

    def checkpoint(self, **fields: object) -> R:
        """Makes every member report its state hash."""
        return self.request("POST", path("checkpoints"), **fields)

    def create_token(self, **fields: object) -> R:
        """Creates a short-lived JWT. Options: rights, audience."""
        return self.request("POST", path("tokens"), **fields)

    def mark_notifications_read(self, id: str) -> R:
        """Marks this notification and all older ones as read."""
        return self.request("PUT", path("notifications/read"), id=id)

    def set_notification_preferences(self, min_severity: str, desktop: bool, **fields: object) -> R:
        """Replaces the user's filters for the inbox. Option: muted_topics, separated by commas."""
        return self.request(
            "PUT", path("notification-preferences"), min_severity=min_severity, desktop=desktop, **fields
        )

    def invite_user(self, name: str, roles: str, **fields: object) -> R:
        """Invites a user or changes the user's roles."""
        return self.request("POST", path("people"), name=name, roles=roles, **fields)

    def remove_user(self, person: str, **fields: object) -> R:
        """Removes a user."""
        return self.request("DELETE", path("people/{}", person), **fields)
