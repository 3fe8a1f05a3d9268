"""The dimensions with which a strategy's class `HyperOpt` declares its search spaces."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from lockstep.freqtrade.api.parameters import (
    CategoricalParameter,
    DecimalParameter,
    IntParameter,
    Parameter,
    RealParameter,
)

__all__ = ["Categorical", "Dimension", "IHyperOptLoss", "Integer", "Real", "SKDecimal"]


class IHyperOptLoss:
    """The base class of loss functions."""


class Dimension:
    def __init__(self, name: str, parameter: Parameter) -> None:
        self.name = name
        self.parameter = parameter


class Integer(Dimension):
    def __init__(self, low: int, high: int, *_: Any, name: str = "", **options: Any) -> None:
        super().__init__(name, IntParameter(low, high, default=high))


class Real(Dimension):
    def __init__(self, low: float, high: float, *_: Any, name: str = "", **options: Any) -> None:
        super().__init__(name, RealParameter(low, high, default=high))


class SKDecimal(Dimension):
    def __init__(self, low: float, high: float, decimals: int = 3, *_: Any, name: str = "", **options: Any) -> None:
        super().__init__(name, DecimalParameter(low, high, default=high, decimals=decimals))


class Categorical(Dimension):
    def __init__(self, categories: Iterable[Any], *_: Any, name: str = "", **options: Any) -> None:
        choices = list(categories)
        super().__init__(name, CategoricalParameter(choices, default=choices[0]))
