"""Saves a bot's state as JSON. Unlike a pickle, a checkpoint from the log cannot run code."""

from __future__ import annotations

import json
from collections import deque
from datetime import date, datetime
from decimal import Decimal
from typing import Any, NamedTuple

import numpy as np

from lockstep.amounts import Amount
from lockstep.bridge.protocol import MAX_CHECKPOINT_BYTES

_FORMAT = 1
_MAX_DEPTH = 50


class Checkpoint(NamedTuple):
    state: dict[str, Any]
    timers: dict[str, tuple[int, int | str | None]]
    last_key: int

    def encode(self) -> str:
        """Raises a ValueError that names the entry which cannot be saved."""
        if not isinstance(self.state, dict):
            raise ValueError(f"self.state must be a dict, but is {type(self.state).__name__}")
        fields = [_FORMAT, _tagged(dict(self.state), "self.state", 0), self.timers, self.last_key]
        encoded = json.dumps(fields, separators=(",", ":"))
        if len(encoded) > MAX_CHECKPOINT_BYTES:
            raise ValueError(
                f"self.state and the timers take {len(encoded)} bytes, but a checkpoint holds {MAX_CHECKPOINT_BYTES}:"
                " keep values that can be recalculated in other attributes"
            )
        return encoded

    @staticmethod
    def decode(encoded: str) -> Checkpoint:
        fields = json.loads(encoded)
        if fields[0] != _FORMAT:
            raise ValueError(
                f"version mismatch: the bot's checkpoint has format {fields[0]}, but this package reads {_FORMAT}:"
                " upgrade the Python package"
            )
        _, state, timers, last_key = fields
        return Checkpoint(_untagged(state), {name: (due, rule) for name, (due, rule) in timers.items()}, last_key)


def _tagged(value: object, path: str, depth: int) -> object:
    """A list starts with the name of its type, so that every value is restored with the type that it had."""
    if depth > _MAX_DEPTH:
        raise ValueError(f"{path:.60} is nested more than {_MAX_DEPTH} levels deep, or contains itself")
    if isinstance(value, (np.integer, np.floating, np.bool_)):
        value = value.item()
    if value is None or type(value) in (bool, int, float, str):
        return value
    if isinstance(value, Decimal):
        return ["decimal", str(value)]
    if isinstance(value, date):
        return ["datetime" if isinstance(value, datetime) else "date", value.isoformat()]
    if type(value) is dict:
        items = {key: _tagged(each, f"{path}[{key!r}]", depth + 1) for key, each in value.items()}
        if all(type(key) is str for key in items):
            return items
        return ["dict", *([_tagged(key, path, depth + 1), each] for key, each in items.items())]
    if isinstance(value, (list, tuple, set, deque)) and type(value) in (list, tuple, set, deque):
        head = ["deque", value.maxlen] if isinstance(value, deque) else [type(value).__name__]
        return [*head, *(_tagged(each, f"{path}[{index}]", depth + 1) for index, each in enumerate(value))]
    raise ValueError(
        f"{path} has the type {type(value).__name__}, which a checkpoint cannot hold: use numbers, strings, dates,"
        " and lists, tuples, sets, deques or dicts of them"
    )


def _untagged(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _untagged(each) for key, each in value.items()}
    if not isinstance(value, list):
        return value
    kind, *items = value
    if kind == "decimal":
        return Amount(items[0])
    if kind in ("datetime", "date"):
        return (datetime if kind == "datetime" else date).fromisoformat(items[0])
    if kind == "dict":
        return {_untagged(key): _untagged(each) for key, each in items}
    if kind == "deque":
        return deque(map(_untagged, items[1:]), items[0])
    return {"list": list, "tuple": tuple, "set": set}[kind](map(_untagged, items))
