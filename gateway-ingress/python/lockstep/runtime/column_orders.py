"""Trades a bot's signal columns, with the methods that a callback would use."""

from __future__ import annotations

from typing import Any

from lockstep.bars import Columns
from lockstep.bot import Bot

ENTRIES = ("enter_long", "enter_short")
EXITS = ("exit_long", "exit_short")
STOPS = ("stop_loss", "take_profit", "trailing_stop")
NAMES = (*ENTRIES, *EXITS, "weight", *STOPS, "trailing_activation", "enter_tag", "exit_fraction")


def trade(bot: Bot, symbol: str, columns: Columns, close_ns: int) -> None:
    at = columns.row(close_ns)
    cells = {name: columns.values[name].item(at) for name in NAMES if name in columns.values}
    row = {name: value for name, value in cells.items() if value is not None and value == value}  # NaN is missing
    if any(name in cells for name in ENTRIES):
        _follow_entries(bot, symbol, row, row.get("weight") if "weight" in cells else 1 / len(bot.symbols))
    elif not _exit(bot, symbol, row) and "weight" in row:
        bot.target_weight(symbol, row["weight"], because={"weight": row["weight"]}, tag=row.get("enter_tag"))
        if row["weight"] and any(name in row for name in STOPS) and _side(bot, symbol) * row["weight"] <= 0:
            _protect(bot, symbol, row)


def _follow_entries(bot: Bot, symbol: str, row: dict[str, Any], weight: float | None) -> None:
    long, short = (bool(row.get(enter) and not row.get(leave)) for enter, leave in zip(ENTRIES, EXITS, strict=True))
    side = long - short
    if side and weight and _side(bot, symbol) != side:
        if long and weight < 0:
            raise ValueError(f"the column weight must be positive where enter_long is true, but is {weight}")
        bot.target_weight(symbol, side * abs(weight), because={ENTRIES[short]: 1}, tag=row.get("enter_tag"))
        _protect(bot, symbol, row)
    else:
        _exit(bot, symbol, row)


def _exit(bot: Bot, symbol: str, row: dict[str, Any]) -> bool:
    for name, side in zip(EXITS, (1, -1), strict=True):
        if row.get(name) and _side(bot, symbol) == side:
            bot.close(symbol, fraction=row.get("exit_fraction", 1), because={name: 1})
            return True
    return False


def _protect(bot: Bot, symbol: str, row: dict[str, Any]) -> None:
    if "stop_loss" in row:
        bot.stop_loss(symbol, row["stop_loss"])
    if "take_profit" in row:
        bot.take_profit(symbol, row["take_profit"])
    if "trailing_stop" in row:
        bot.trailing_stop(symbol, row["trailing_stop"], activation=row.get("trailing_activation"))


def _side(bot: Bot, symbol: str) -> int:
    position = bot.position(symbol)
    return 0 if position.is_flat else 1 if position.quantity > 0 else -1
