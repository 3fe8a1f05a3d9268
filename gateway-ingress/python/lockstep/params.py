"""Parameters of a bot."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any, Generic, TypeVar, cast, overload

from lockstep.amounts import amount, exact

T = TypeVar("T", bool, int, float, Decimal, str)
MAX_NAME_LENGTH = 28
_LIMIT = 10**10
_PLACES = 8


class Param(Generic[T]):
    """A class attribute that `--set NAME=VALUE` and parameter searches can change.

    The default's type is the parameter's type. A float or `Decimal` has up to 8 decimal places, and all values lie
    within 10 billion of zero. A text is one of its `choices`.
    """

    def __init__(
        self,
        default: T,
        min: float | Decimal | None = None,
        max: float | Decimal | None = None,
        *,
        choices: Sequence[str] = (),
        step: float | Decimal | None = None,
    ) -> None:
        self.default: T = default
        self.choices = list(choices)
        self.step = step
        """The distance between the values that `optimize` tries, from `min` on."""
        self.is_optimised = True
        """Whether `optimize` searches its bounds or choices without being asked to."""
        self.bounds = None if min is None or max is None else (min, max)
        # The engine stores parameters as whole numbers.
        number: object = default
        low, high = -_LIMIT, _LIMIT
        if isinstance(default, str) or self.choices:
            if (min, max) != (None, None):
                raise TypeError("a text Param has no min or max: write Param('ema', choices=['sma', 'ema'])")
            number, low, high = _index(default, self.choices), 0, len(self.choices) - 1
        elif isinstance(default, bool):
            number, low, high = int(default), 0, 1
        elif not isinstance(default, (int, float, Decimal)):
            raise TypeError(f"a Param must be an int, float, Decimal, bool or str, but the default is {default!r:.60}")
        self.is_decimal = not isinstance(number, int)
        self.scaled_default = self._scaled("the default", number)
        self.scaled_min = self._scaled("min", low if min is None else min)
        self.scaled_max = self._scaled("max", high if max is None else max)
        if step is not None and (isinstance(default, (bool, str)) or self._scaled("step", step) <= 0):
            raise ValueError(f"only a number has a step, which must be positive, but it is {step}")
        if not self.scaled_min <= self.scaled_default <= self.scaled_max:
            raise ValueError(
                f"the default of a Param must be from {self.value(self.scaled_min)} to {self.value(self.scaled_max)},"
                f" but is {default}"
            )

    def _scaled(self, name: str, given: object) -> int:
        value = exact(name, given)
        if abs(value) > _LIMIT:
            raise ValueError(f"{name} of a Param must be within 10 billion of zero, but is {given}")
        scaled = value.scaleb(_PLACES if self.is_decimal else 0)
        if scaled != int(scaled):
            rule = f"have at most {_PLACES} decimal places" if self.is_decimal else "be a whole number like the default"
            raise ValueError(f"{name} of a Param must {rule}, but is {given}")
        return int(scaled)

    def value(self, scaled: int) -> T:
        """Converts the engine's whole number to the type of the default."""
        default: object = self.default
        if self.choices:
            value: object = self.choices[scaled]
        elif isinstance(default, int):
            value = bool(scaled) if isinstance(default, bool) else scaled
        else:
            value = amount(scaled) if isinstance(default, Decimal) else scaled / 10**_PLACES
        return cast(T, value)

    @overload
    def __get__(self, bot: None, owner: type[Any]) -> Param[T]: ...
    @overload
    def __get__(self, bot: object, owner: type[Any]) -> T: ...
    def __get__(self, bot: object, owner: type[Any]) -> Param[T] | T:
        # A running bot has the value as an instance attribute, which takes precedence.
        return self if bot is None else self.default

    def __repr__(self) -> str:
        return f"Param({self.default!r})"


def _index(default: object, choices: list[str]) -> int:
    if not isinstance(default, str) or default not in choices:
        raise TypeError(
            f"a text Param must be one of its choices, as in Param('ema', choices=['sma', 'ema']),"
            f" but is {default!r:.60}"
        )
    for each in choices:
        if not isinstance(each, str) or not each or each != each.strip() or "," in each or ".." in each:
            raise ValueError(f"a choice must be a text without a comma, '..' or outer spaces, but is {each!r:.60}")
    return choices.index(default)
