"""Strategy parameters, and their conversion to those of a bot."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Any

from lockstep.params import Param

__all__ = ["BooleanParameter", "CategoricalParameter", "DecimalParameter", "IntParameter", "RealParameter"]


class Parameter:
    def __init__(
        self, *, default: Any = None, space: str | None = None, optimize: bool = True, load: bool = True, **_: object
    ) -> None:
        self.value = default
        self.space = space
        self.optimize = optimize
        self.load = load

    @property
    def range(self) -> list[Any]:
        """Only the current value, because each trial of an optimisation calculates its own indicators."""
        return [self.value]

    def to_param(self) -> Param[Any]:
        raise NotImplementedError

    def assign(self, value: Any) -> None:
        """Takes a value of the bot's parameter."""
        self.value = value


class RealParameter(Parameter):
    def __init__(self, low: Any, high: Any = None, **options: Any) -> None:
        super().__init__(**options)
        self.low, self.high = low if isinstance(low, Sequence) else (low, high)

    def _number(self, value: Any) -> float:
        return round(float(value), 8)

    def to_param(self) -> Param[Any]:
        """The bounds limit only a search: many strategies have a value outside them."""
        param = Param(self._number(self.value))
        low, high = sorted((self._number(self.low), self._number(self.high)))
        param.bounds = (low, high)
        param.is_optimised = self.optimize
        return param


class IntParameter(RealParameter):
    def _number(self, value: Any) -> float:
        return int(value)


class DecimalParameter(RealParameter):
    def __init__(self, low: Any, high: Any = None, *, default: float, decimals: int = 3, **options: Any) -> None:
        super().__init__(low, high, default=round(default, decimals), **options)
        self.low, self.high = round(self.low, decimals), round(self.high, decimals)
        self.decimals = decimals

    def to_param(self) -> Param[Any]:
        param = super().to_param()
        param.step = 10 ** -min(self.decimals, 8)
        return param


class CategoricalParameter(Parameter):
    def __init__(self, categories: Iterable[Any], **options: Any) -> None:
        super().__init__(**options)
        self.opt_range = list(categories)

    def _choices(self) -> dict[str, Any]:
        return {_label(each): each for each in (*self.opt_range, self.value)}

    def to_param(self) -> Param[Any]:
        is_boolean = all(isinstance(each, bool) for each in self._choices().values())
        param: Param[Any] = (
            Param(bool(self.value), 0, 1) if is_boolean else Param(_label(self.value), choices=list(self._choices()))
        )
        if is_boolean and len(self._choices()) == 1:
            param.bounds = None
        param.is_optimised = self.optimize
        return param

    def assign(self, value: Any) -> None:
        self.value = self._choices().get(value, value)


def _label(choice: object) -> str:
    """In `--set`, a comma or two dots would start a search."""
    return re.sub(r", *|\.\.+", ";", str(choice)).strip() or "empty"


class BooleanParameter(CategoricalParameter):
    def __init__(self, **options: Any) -> None:
        super().__init__([True, False], **options)
