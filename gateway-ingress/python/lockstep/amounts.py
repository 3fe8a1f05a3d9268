"""Exact prices, quantities and money."""

from __future__ import annotations

import numbers
from collections.abc import Callable
from decimal import MAX_PREC, Context, Decimal, InvalidOperation
from typing import TYPE_CHECKING, Any, TypeAlias

Number: TypeAlias = Decimal | int | float | str

# A float holds 15 decimal digits; the rest is rounding noise, as in 0.1 + 0.2 = 0.30000000000000004.
FLOAT_DIGITS = 15

# Exact, whatever precision a bot gives its own decimal context.
_scale = Context(prec=MAX_PREC).scaleb


def _decimal_of(value: float) -> Decimal:
    return Decimal(f"{value:.{FLOAT_DIGITS}g}")


def _operator(method: Callable[[Decimal, Any], Any]) -> Callable[..., Any]:
    def apply(self: Amount, other: object) -> object:
        result = method(self, _decimal_of(other) if isinstance(other, float) else other)
        return Amount(result) if isinstance(result, Decimal) else result

    return apply


class Amount(Decimal):
    """A `Decimal` that can be combined with floats, which count as their first 15 significant digits.

    `bar.close * 0.95` is therefore exact. NumPy treats an amount as a float.
    """

    __slots__ = ()

    if TYPE_CHECKING:

        def __add__(self, other: Decimal | float, /) -> Amount: ...
        def __radd__(self, other: Decimal | float, /) -> Amount: ...
        def __sub__(self, other: Decimal | float, /) -> Amount: ...
        def __rsub__(self, other: Decimal | float, /) -> Amount: ...
        def __mul__(self, other: Decimal | float, /) -> Amount: ...
        def __rmul__(self, other: Decimal | float, /) -> Amount: ...
        def __truediv__(self, other: Decimal | float, /) -> Amount: ...
        def __rtruediv__(self, other: Decimal | float, /) -> Amount: ...

    def __neg__(self) -> Amount:
        return Amount(super().__neg__())

    def __abs__(self) -> Amount:
        return Amount(super().__abs__())

    def __round__(self, digits: int | None = None) -> Any:
        return super().__round__() if digits is None else Amount(super().__round__(digits))

    def __str__(self) -> str:
        return super().__format__("f")

    def __format__(self, specifier: str, context: Any = None, /) -> str:
        return super().__format__(specifier or "f")

    def __repr__(self) -> str:
        return f"Amount('{self}')"

    def __array_ufunc__(self, ufunc: Any, method: str, *inputs: object, **options: object) -> Any:
        return getattr(ufunc, method)(*(float(x) if isinstance(x, Amount) else x for x in inputs), **options)


for _name in ("add", "sub", "mul", "truediv", "floordiv", "mod", "pow"):
    for _method in (f"__{_name}__", f"__r{_name}__"):
        setattr(Amount, _method, _operator(getattr(Decimal, _method)))
for _method in ("__eq__", "__ne__", "__lt__", "__le__", "__gt__", "__ge__"):

    def _compare(self: Amount, other: object, name: str = _method) -> object:
        # As floats, so that 0.1 equals Amount("0.1") and a comparison with NaN is false.
        if isinstance(other, float):
            return getattr(float(self), name)(other)
        return getattr(Decimal, name)(self, other)

    setattr(Amount, _method, _compare)


def amount(count: int, exponent: int = -8) -> Amount:
    """Returns count x 10^exponent without trailing zeros."""
    while exponent < 0 and count % 10 == 0:
        count //= 10
        exponent += 1
    return Amount(_scale(count, exponent))


def exact(name: str, value: object) -> Decimal:
    """Converts an argument to a finite decimal, or raises an error that names it."""
    if isinstance(value, bool) or not isinstance(value, (Decimal, numbers.Real, str)):
        raise TypeError(f"{name} must be a number, but is {type(value).__name__} {value!r:.60}")
    if isinstance(value, (Decimal, str)):
        try:
            result = Decimal(value)
        except InvalidOperation:
            raise ValueError(f"{name} must be a number such as '0.25', but is {value!r:.60}") from None
    elif isinstance(value, numbers.Integral):
        result = Decimal(int(value))
    else:
        result = _decimal_of(float(value))
    if not result.is_finite():
        raise ValueError(f"{name} must be a finite number, but is {value}: check for missing data or division by zero")
    return result
