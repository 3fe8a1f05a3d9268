"""Turns a bot's signal columns into orders, for all rows at once."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from lockstep.bridge.context import Context

ENTRIES = ("enter_long", "enter_short")
EXITS = ("exit_long", "exit_short")
STOPS = ("stop_loss", "take_profit", "trailing_stop", "trailing_activation")
NAMES = (*ENTRIES, *EXITS, "weight", *STOPS, "enter_tag", "exit_fraction")

# The sides of a position, as bits.
SHORT, FLAT, LONG, ANY = map(np.uint8, (1, 2, 4, 7))


class Action(NamedTuple):
    """One request of the bot, in the rows where its position is on one of the row's `sides`."""

    column: str
    sides: NDArray[np.integer[Any]]
    values: NDArray[Any]


def actions(columns: Mapping[str, NDArray[Any]], rows: int, default_weight: float) -> list[Action]:
    """In the order in which they apply. The value of an entry is its signed weight, and that of an exit a fraction."""
    weight = _filled(columns.get("weight", np.broadcast_to(default_weight, rows)), 0)
    enters_long, enters_short, exits_long, exits_short = (
        _filled(columns[name], False).astype(bool) if name in columns else np.zeros(rows, bool)
        for name in (*ENTRIES, *EXITS)
    )
    leaving = exits_long * LONG | exits_short * SHORT
    if any(name in columns for name in ENTRIES):
        is_long, is_short = enters_long & ~exits_long & (weight != 0), enters_short & ~exits_short & (weight != 0)
        long, short = (is_long & ~is_short) * (FLAT | SHORT), (is_short & ~is_long) * (FLAT | LONG)
        opening = long | short
        leaving &= ~opening
        result = [Action("enter_long", long, weight), Action("enter_short", short, -abs(weight))]
    else:
        rebalancing = ~leaving & (pd.notna(columns["weight"]) * ANY if "weight" in columns else 0)
        opening = rebalancing & ((weight > 0) * (FLAT | SHORT) | (weight < 0) * (FLAT | LONG))
        result = [Action("weight", rebalancing, weight)]
    fraction = _filled(columns.get("exit_fraction", np.broadcast_to(1.0, rows)), 1)
    result += [Action("exit_long", leaving & LONG, fraction), Action("exit_short", leaving & SHORT, fraction)]
    for name in (*STOPS, "enter_tag"):
        if name in columns:
            result.append(Action(name, opening * pd.notna(columns[name]), columns[name]))
    return [each for each in result if each.sides.any()]


def _filled(values: NDArray[Any], default: float) -> NDArray[Any]:
    missing = pd.isna(values)
    return np.where(missing, default, values) if missing.any() else values


def trade(context: Context, symbol: str, planned: list[Action], row: int) -> None:
    for column, sides, values in planned:
        bits = sides.item(row)
        if bits and (bits >> (context.portfolio().side(context.market.by_symbol[symbol]) + 1) & 1):
            _request(context, symbol, column, values.item(row))


def _request(context: Context, symbol: str, column: str, value: Any) -> None:
    intents = context.intents
    if column == "enter_long" and value < 0:
        raise ValueError(f"the column weight must be positive where enter_long is true, but is {value}")
    if column in (*ENTRIES, "weight"):
        intents.target_weight(symbol, value, {column: value if column == "weight" else 1})
    elif column in EXITS:
        intents.close(symbol, value, {column: 1})
    elif column == "enter_tag":
        intents.tag(symbol, value)
    elif column == "trailing_stop":
        intents.trailing_stop(symbol, value)
    elif column == "trailing_activation":
        intents.trailing_activation(symbol, value)
    else:
        intents.exit_price(symbol, column, value)
