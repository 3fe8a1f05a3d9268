"""Keeps the attributes of one run of a bot from reaching the next."""

from __future__ import annotations

import copy
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import numpy as np


def copied(value: Any, seen: dict[int, Any] | None = None) -> Any:
    """Copies nested containers. Other objects, such as a large model, are shared."""
    seen = {} if seen is None else seen
    if not isinstance(value, (dict, list, set, deque, np.ndarray)):
        return value
    if id(value) not in seen:
        seen[id(value)] = copy.copy(value)
        if isinstance(value, (dict, list)):
            for key, each in value.items() if isinstance(value, dict) else enumerate(value):
                seen[id(value)][key] = copied(each, seen)
    return seen[id(value)]


@contextmanager
def fresh_attributes(classes: list[type]) -> Iterator[None]:
    """Gives classes deep copies of their data attributes, and restores the originals afterwards."""
    originals = {cls: _data(cls) for cls in classes}
    try:
        for cls, attributes in originals.items():
            for name, value in attributes.items():
                try:
                    setattr(cls, name, copy.deepcopy(value))
                except (TypeError, RuntimeError, copy.Error):  # it holds a module, a lock or an open file
                    setattr(cls, name, copied(value))
        yield
    finally:
        for cls, attributes in originals.items():
            for name in _data(cls).keys() - attributes.keys():
                delattr(cls, name)
            for name, value in attributes.items():
                setattr(cls, name, value)


def _data(cls: type) -> dict[str, Any]:
    return {name: each for name, each in vars(cls).items() if name[:2] != "__" and not hasattr(each, "__get__")}
