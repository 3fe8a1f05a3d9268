"""Saves and restores the values that a strategy keeps in its attributes."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from typing import Any

from lockstep.freqtrade.api.strategy import IStrategy

_MAX_NESTING = 4
# A larger container holds a series rather than state, and would be too slow to copy.
_MAX_ITEMS = 2_000


class Snapshot:
    """Covers containers, and objects of the strategy's own modules. They are restored in place."""

    def __init__(self, strategy: IStrategy, *others: object) -> None:
        classes = [each for each in type(strategy).__mro__ if each not in IStrategy.__mro__]
        self._modules = {"types", *(each.__module__ for each in classes)}
        self._classes = {each: _attributes(each) for each in classes}
        self._saved: dict[int, tuple[Any, Any]] = {}
        for each in (*self._classes.values(), vars(strategy), *others):
            self._add(each, _MAX_NESTING)

    def _add(self, value: Any, depth: int) -> None:
        if type(value).__module__ in self._modules:
            value = getattr(value, "__dict__", None)
        if isinstance(value, (dict, list, set, deque)) and len(value) <= _MAX_ITEMS and id(value) not in self._saved:
            self._saved[id(value)] = value, value.copy()
            for each in _items(value) if depth else ():
                self._add(each, depth - 1)

    def has_changed(self) -> bool:
        pairs = (*self._saved.values(), *((_attributes(cls), saved) for cls, saved in self._classes.items()))
        return any(list(map(id, _items(now))) != list(map(id, _items(saved))) for now, saved in pairs)

    def restore(self) -> None:
        for container, saved in self._saved.values():
            container.clear()
            (container.update if isinstance(container, (dict, set)) else container.extend)(saved)
        for cls, attributes in self._classes.items():
            for name in _attributes(cls).keys() - attributes.keys():
                delattr(cls, name)
            for name, value in attributes.items():
                if name not in vars(cls) or vars(cls)[name] is not value:
                    setattr(cls, name, value)


def _attributes(cls: type) -> dict[str, Any]:
    return {name: each for name, each in vars(cls).items() if not name.startswith("__")}


def _items(container: Any) -> Iterable[Any]:
    return container.values() if isinstance(container, dict) else iter(container)
