"""Reports the use of a part of Freqtrade's interface that Lockstep lacks."""

from __future__ import annotations

from typing import TYPE_CHECKING, NoReturn

from lockstep.freqtrade.api import refusals


class Unsupported(AttributeError):
    """Stops the run, unlike other exceptions in a callback. It is reported even if the strategy catches it."""

    def __init__(self, message: str, attribute: str = "") -> None:
        super().__init__(message)
        refusals.record(message, attribute)


def unsupported(name: str, attribute: str = "") -> NoReturn:
    raise Unsupported(f"Lockstep does not support Freqtrade's {name}", attribute)


class PartialClass(type):
    def __getattr__(cls, name: str) -> NoReturn:
        unsupported(f"{cls.__name__}.{name}", name)


class Partial(metaclass=PartialClass):
    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> NoReturn:
            unsupported(f"{type(self).__name__}.{name}", name)


class Placeholder(Partial):
    """Can be imported, subclassed and used in annotations, but not called."""

    def __init__(self, *arguments: object, **options: object) -> None:
        unsupported(type(self).__name__)
