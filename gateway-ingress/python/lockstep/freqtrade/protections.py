"""Locks pairs after a trade has closed, by the strategy's `protections`."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, time, timedelta, timezone
from itertools import accumulate
from typing import Any, TypeAlias

from lockstep.freqtrade.api.trades import Book, PairLocks, Trade

Rule: TypeAlias = dict[str, Any]

_DEFAULT_MINUTES = 60


def _cooldown(rule: Rule, trades: list[Trade]) -> list[Trade]:
    return trades


def _stoploss_guard(rule: Rule, trades: list[Trade]) -> list[Trade]:
    stopped = [
        each
        for each in trades
        if each.exit_reason in ("stop_loss", "trailing_stop_loss", "liquidation")
        and each.close_profit < rule.get("required_profit", 0)
    ]
    return stopped if len(stopped) >= rule.get("trade_limit", 10) else []


def _max_drawdown(rule: Rule, trades: list[Trade]) -> list[Trade]:
    totals = list(accumulate((each.close_profit for each in trades), initial=0))
    drawdown = max(peak - total for peak, total in zip(accumulate(totals, max), totals, strict=True))
    return trades if drawdown > rule.get("max_allowed_drawdown", 0) else []


def _low_profit(rule: Rule, trades: list[Trade]) -> list[Trade]:
    return trades if sum(each.close_profit for each in trades) < rule.get("required_profit", 0) else []


# Each returns the trades that cause a lock.
METHODS: dict[str, Callable[[Rule, list[Trade]], list[Trade]]] = {
    "CooldownPeriod": _cooldown,
    "StoplossGuard": _stoploss_guard,
    "MaxDrawdown": _max_drawdown,
    "LowProfitPairs": _low_profit,
}


def apply(rule: Rule, book: Book) -> None:
    last, method = book.closed[-1], rule["method"]
    is_per_pair = method in ("CooldownPeriod", "LowProfitPairs") or (
        method == "StoplossGuard" and rule.get("only_per_pair")
    )
    pair = last.pair if is_per_pair else "*"
    side = last.trade_direction if rule.get("only_per_side") else "*"
    since = (book.now - _duration(rule, "lookback_period", book)).timestamp()
    recent = [
        each
        for each in book.closed
        if (each.closed or 0) > since and pair in ("*", each.pair) and side in ("*", each.trade_direction)
    ]
    if len(recent) >= rule.get("trade_limit", 1) and (causes := METHODS[method](rule, recent)):
        PairLocks.lock_pair(pair, _end(rule, causes[-1].close_date_utc, book), method, side)


def _duration(rule: Rule, name: str, book: Book) -> timedelta:
    candles = rule.get(f"{name}_candles")
    return timedelta(minutes=rule.get(name, _DEFAULT_MINUTES)) if candles is None else int(candles) * book.candle


def _end(rule: Rule, start: datetime, book: Book) -> datetime:
    if "unlock_at" not in rule:
        return start + _duration(rule, "stop_duration", book)
    today = datetime.combine(start, time.fromisoformat(rule["unlock_at"].zfill(5)), timezone.utc)
    return today + timedelta(days=today < start)
