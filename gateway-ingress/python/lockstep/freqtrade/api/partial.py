"""Reports the use of a part of Freqtrade's interface that Lockstep lacks."""

from __future__ import annotations

from typing import TYPE_CHECKING, NoReturn


class Unsupported(AttributeError):
    """Stops the run, unlike other exceptions in a callback."""


def unsupported(name: str) -> NoReturn:
    raise Unsupported(f"Lockstep does not support Freqtrade's {name}")


class PartialClass(type):
    def __getattr__(cls, name: str) -> NoReturn:
        unsupported(f"{cls.__name__}.{name}")


class Partial(metaclass=PartialClass):
    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> NoReturn:
            unsupported(f"{type(self).__name__}.{name}")


class Placeholder(Partial):
    """Can be imported, subclassed and used in annotations, but not called."""

    def __init__(self, *arguments: object, **options: object) -> None:
        unsupported(type(self).__name__)
