"""Resolves `import freqtrade...` to this package, without touching an installed Freqtrade."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any

from lockstep.freqtrade.api import dimensions, helpers, order, parameters, provider, qtpylib, refusals, strategy, trades
from lockstep.freqtrade.api.partial import Placeholder

_MODULES = (dimensions, helpers, order, parameters, provider, strategy, trades)
NAMES = {name: vars(each)[name] for each in _MODULES for name in each.__all__}
INDICATORS = {name: each for name, each in vars(qtpylib).items() if getattr(each, "__module__", "") == qtpylib.__name__}

_SUBMODULES = ("strategy", "interface", "persistence", "exchange", "enums", "vendor", "qtpylib", "indicators")


class _Module(ModuleType):
    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or name in _SUBMODULES:
            raise AttributeError(name)
        return type(name, (Placeholder,), {})


class _Importer(MetaPathFinder, Loader):
    """Every module has all names, because Freqtrade has moved them between its releases."""

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        return ModuleSpec(name, self, is_package=True) if name.partition(".")[0] == "freqtrade" else None

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        return _Module(spec.name)

    def exec_module(self, module: ModuleType) -> None:
        vars(module).update(INDICATORS if "qtpylib" in module.__name__ else NAMES)


_IMPORTER = _Importer()


def _take_modules() -> dict[str, ModuleType]:
    return {name: sys.modules.pop(name) for name in list(sys.modules) if name.partition(".")[0] == "freqtrade"}


def install() -> dict[str, ModuleType]:
    """For a bot's own process. Returns the modules that it hides."""
    sys.meta_path.insert(0, _IMPORTER)
    return _take_modules()


@contextmanager
def installed() -> Iterator[None]:
    """For loading a strategy in any process, such as a notebook."""
    refusals.begin_loading()
    hidden = install()
    try:
        yield
    finally:
        sys.meta_path.remove(_IMPORTER)
        _take_modules()
        sys.modules.update(hidden)
