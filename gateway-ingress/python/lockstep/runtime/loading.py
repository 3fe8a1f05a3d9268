"""Imports a user's file, and finds the bot in it."""

from __future__ import annotations

import inspect
import sys
from pathlib import Path
from types import ModuleType
from typing import TYPE_CHECKING, TypeVar

from lockstep.bot import Bot
from lockstep.compilation import compiled
from lockstep.errors import DefinitionError, location
from lockstep.freqtrade.source import Source

if TYPE_CHECKING:
    from lockstep.freqtrade.features import Feature

T = TypeVar("T")


def load_module(path: str | Path) -> ModuleType:
    """Runs a file as a module. As for a script, it can import the modules in its folder."""
    file = Path(path).resolve()
    if not file.is_file():
        raise DefinitionError(f"{path} is not a file: give the path of a Python file")
    # A file such as random.py must not replace a module that is already in use.
    module = ModuleType(f"_user_{file.stem}" if file.stem in sys.modules else file.stem)
    module.__file__ = str(file)
    sys.modules[module.__name__] = module
    sys.path[:] = dict.fromkeys([str(file.parent), *sys.path])
    exec(compiled(file).code, module.__dict__)
    return module


def load_bot(argument: str, freqtrade_config: str | None = None) -> type[Bot]:
    """Returns the only bot or Freqtrade strategy of FILE, or the class of FILE:CLASS."""
    cls, features = read_bot(argument, freqtrade_config)
    if features:
        from lockstep.freqtrade.features import require_support

        require_support(features, "all")
    return cls


def read_bot(argument: str, freqtrade_config: str | None = None) -> tuple[type[Bot], list[Feature]]:
    """Also returns the features of a Freqtrade strategy, even if they keep it from running."""
    file, _, name = argument.rpartition(":")
    if not name.isidentifier() or not file:
        file, name = argument, ""
    source = Source(Path(file))
    if not source.is_freqtrade:
        cls = _select(file, name, Bot)
        if freqtrade_config:
            raise DefinitionError(f"{file}:1: the file is not a Freqtrade strategy: remove the Freqtrade configuration")
        return cls, []
    # Other bots do not need pandas.
    from lockstep.freqtrade import declaration, definition, imports
    from lockstep.freqtrade.api.strategy import IStrategy

    config = Path(freqtrade_config) if freqtrade_config else None
    with imports.installed():
        bot = declaration.declare(definition.Definition(_select(file, name, IStrategy), source, config))
    return bot, bot.features


def _select(file: str, name: str, base: type[T]) -> type[T]:
    """The base classes of others do not count, unless a Freqtrade strategy has the file's name."""
    module = load_module(file)
    bots = {
        key: each
        for key, each in vars(module).items()
        if isinstance(each, type) and issubclass(each, base) and each is not base
    }
    if not name and base is not Bot and Path(file).stem in bots:
        name = Path(file).stem
    if name in bots:
        return bots[name]
    defined = {each for each in bots.values() if each.__module__ == module.__name__} or set(bots.values())
    leaves = [each for each in defined if not any(each in other.__mro__[1:] for other in defined)]
    if len(leaves) == 1 and not name:
        return leaves[0]
    if not bots:
        parent = "lockstep.Bot" if base is Bot else base.__name__
        raise DefinitionError(f"{file}:1: the file defines no bot: add a subclass of {parent}")
    raise DefinitionError(f"{file}:1: the file defines {', '.join(bots)}: select one, as in {file}:{list(bots)[-1]}")


def locate(cls: type, attribute: str = "") -> str:
    """Returns FILE:LINE of the statement that defines a class attribute, or else of the class."""
    owner = next((each for each in cls.__mro__ if attribute in vars(each) and each is not Bot), cls)
    try:
        file = inspect.getfile(owner)
        mentions = compiled(Path(file)).mentions
    except (OSError, TypeError, SyntaxError):  # defined in a notebook
        return owner.__name__
    members = (each for each in mentions if each.scopes[-1:] == (owner.__name__,) and each.name == attribute)
    lines = [each.line for each in members if each.kind in ("function", "variable")]
    lines += [each.line for each in mentions if each.kind == "class" and each.name == owner.__name__]
    return location(file, lines[0] if lines else 1)
