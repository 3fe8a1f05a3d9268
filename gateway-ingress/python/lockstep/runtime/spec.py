"""Validates a bot's declarations, and encodes them for the host."""

from __future__ import annotations

import difflib
import inspect
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from lockstep.bot import Bot
from lockstep.bridge.market import Timeframe
from lockstep.bridge.protocol import text, words
from lockstep.errors import DefinitionError, collect_warnings, warn
from lockstep.events import MAX_DEPTH
from lockstep.pair_list import PairList
from lockstep.params import MAX_NAME_LENGTH, Param
from lockstep.runtime.loading import locate
from lockstep.timers import SECOND_NS, duration_ns
from lockstep.trade_rules import TradeRules
from lockstep.version import __version__

MAX_BARS = 100_000
MAX_TIMEFRAMES = 8
MAX_SYMBOLS = 1_000

# In the order of BotSpec.Callback.
_EVENTS = (
    ("on_quote",),
    ("on_trade",),
    ("on_bar", "on_bars", "signals"),
    ("on_order",),
    ("on_fill",),
    ("on_rejected",),
    ("on_timer",),
)
_CALLBACKS = ("on_start", *(name for names in _EVENTS for name in names))
_HAS_COLUMNS = 1 << 32
_IS_FREQTRADE = 1 << 33
_IS_DRY_RUN = 1 << 34
_HAS_PAIR_LIST = 1 << 39
_HAS_DEPTH = 1 << 40
# The members of Bot in its first release. Never add one: a stored bot may use any later name for a Param.
_RESERVED = """
    because buy_limit cancel cancel_orders cancel_timer cash close equity funding_rate history instrument
    is_warm log max_history now on_bar on_bars on_fill on_order on_quote on_rejected on_start on_timer
    on_trade position price quote requires schedule sell_limit set_timer state stop_loss symbols take_profit
    target_position target_weight timeframe timeout trailing_stop warmup
"""
# Methods that a bot calls, and that other frameworks have as settings or callbacks.
_EXIT_METHODS = {
    "stop_loss": "self.stop_loss(bar.symbol, 0.98 * bar.close)",
    "take_profit": "self.take_profit(bar.symbol, 1.05 * bar.close)",
    "trailing_stop": "self.trailing_stop(bar.symbol, 0.02)",
}
# Attributes of other frameworks, and what replaces them.
_FOREIGN = {
    "stoploss": f"the column stop_loss, or call {_EXIT_METHODS['stop_loss']} with the entry",
    "trailing_stop_positive": f"the column trailing_stop, or call {_EXIT_METHODS['trailing_stop']} with the entry",
    **dict.fromkeys(("minimal_roi", "profit_targets"), "trade_rules = TradeRules(profit_targets=...)"),
    **dict.fromkeys(("max_open_trades", "max_open_positions"), "trade_rules = TradeRules(max_open_positions=...)"),
    "cooldown": "trade_rules = TradeRules(cooldown=...)",
}


class Spec:
    """The declarations of a bot class. An invalid one raises a DefinitionError with its line."""

    def __init__(self, cls: type[Bot], extras: Mapping[str, Any] | None = None) -> None:
        """`extras` are the further columns of a backtest's source frames."""
        self.cls = cls
        self.warnings = collect_warnings()
        self.extras = extras or {}
        with self._checking("requires"):
            _check_version(cls.requires)
        with self._checking("symbols"):
            self.symbols = _texts("symbols", cls.symbols, "['BTCUSDT']", MAX_SYMBOLS)
        with self._checking("timeout"):
            if isinstance(cls.timeout, bool) or not isinstance(cls.timeout, (int, float)) or not cls.timeout > 0:
                raise ValueError(f"timeout must be a positive number of seconds, but is {cls.timeout!r}")
        self.pair_list = self._pair_list()
        with self._checking("order_book_depth"):
            self.depth = _depth(cls)
        self.timeframes = self._timeframes()
        self.params = self._params()
        self.callbacks = self._callbacks()
        self.has_columns = "signals" in self.callbacks or bool(self.extras and self.timeframes)
        self._warn_about_unused_names()

    def _pair_list(self) -> str:
        """Another type is a bot's own attribute, unless it is clearly meant as a rule."""
        given: object = self.cls.pair_list
        with self._checking("pair_list"):
            if type(given) is str and re.match(r"\s*(spot|perpetual)\s", given):
                raise ValueError('a rule must be a PairList: write pair_list = PairList("...")')
            if not isinstance(given, PairList):
                return ""
            if self.symbols and not self.cls._freqtrade_settings:
                raise ValueError("pair_list replaces symbols: remove symbols, or use the line 'include' of the rule")
        return given or " "  # the host reports an empty rule

    def _warn_about_unused_names(self) -> None:
        members = {name: each for cls in self.cls.__mro__ if cls is not Bot for name, each in vars(cls).items()}
        used = {name for each in members.values() if inspect.isfunction(each) for name in each.__code__.co_names}
        for name in sorted((members.keys() & _EXIT_METHODS.keys()) - used):
            warn(
                f"{locate(self.cls, name)}: {name} has no effect, and hides the method of Bot: "
                f"remove it, and call {_EXIT_METHODS[name]} with the entry"
            )
        known = [name for name in (*_CALLBACKS, *Bot.__annotations__) if name not in members]
        for name in sorted(members.keys() - used - set(dir(Bot)) - self.params.keys()):
            if name in _FOREIGN:
                warn(f"{locate(self.cls, name)}: {name} has no effect: use {_FOREIGN[name]}")
            elif isinstance(members[name], TradeRules):
                warn(f"{locate(self.cls, name)}: {name} has no effect: name it trade_rules")
            elif name[0] != "_" and (similar := difflib.get_close_matches(name, known, 1, 0.8)):
                warn(f"{locate(self.cls, name)}: {name} has no effect: did you mean {similar[0]}?")

    @contextmanager
    def _checking(self, attribute: str) -> Iterator[None]:
        try:
            yield
        except ValueError as error:
            raise DefinitionError(f"{locate(self.cls, attribute)}: {error}") from None

    def _timeframes(self) -> list[Timeframe]:
        """The longest first."""
        with self._checking("timeframe"):
            names = _texts("timeframe", self.cls.timeframe, "'1h'", MAX_TIMEFRAMES)
            lengths = {duration_ns("timeframe", name): name for name in names}
            if len(lengths) < len(names) or any(length % SECOND_NS for length in lengths):
                raise ValueError(f"time frames must be whole seconds and differ in length, but are {names}")
        with self._checking("max_history"):
            keep = _bar_count("max_history", self.cls.max_history)
        with self._checking("warmup"):
            given = self.cls.warmup
            if isinstance(given, Mapping) and set(given) != set(names):
                raise ValueError(f"warmup must have the keys {names} of timeframe, but has {list(given)}")
            warmups = {
                name: _bar_count("warmup", given[name] if isinstance(given, Mapping) else given) for name in names
            }
        return [
            Timeframe(name, length, warmups[name], max(keep, warmups[name], 2))
            for length, name in sorted(lengths.items(), reverse=True)
        ]

    def _params(self) -> dict[str, Param[Any]]:
        attributes = {name: value for each in reversed(self.cls.__mro__) for name, value in vars(each).items()}
        params: dict[str, Param[Any]] = {}
        for name, value in attributes.items():
            if not isinstance(value, Param):
                continue
            with self._checking(name):
                if not re.fullmatch(r"[A-Za-z][A-Za-z0-9_]*", name) or len(name) > MAX_NAME_LENGTH:
                    raise ValueError(f"the name of a Param must be up to 28 letters, digits or _, but is {name}")
                if name in _RESERVED.split() or name.lower() in ("capital", "state", *map(str.lower, params)):
                    raise ValueError(f"the name {name} is taken by Bot, the engine or another Param: choose another")
            params[name] = value
        return params

    def _callbacks(self) -> set[str]:
        defined = {name for name in _CALLBACKS if getattr(self.cls, name) is not getattr(Bot, name)}
        if len(defined) > 1 and not _is_signals_hook(self.cls):
            defined.discard("signals")
        for name in sorted(defined):
            with self._checking(name):
                _check_callback(self.cls, name)
                if name in ("on_bar", "on_bars", "signals") and not self.timeframes:
                    raise ValueError(f"{name} is never called without a time frame: add timeframe = '1h' to the class")
        if not defined:
            with self._checking(next((name for name in vars(self.cls) if name.startswith("on")), "")):
                raise ValueError(f"{self.cls.__name__} has no callback: define one of {', '.join(_CALLBACKS)}")
        return defined

    def encode(self) -> bytes:
        where = self.cls._symbols_location or locate(self.cls, "pair_list" if self.pair_list else "symbols")
        parts = [text(self.cls.__name__), text(where)]
        parts += [text(self.cls._backtest_capital), text(self.cls._backtest_fees)]
        parts += [words(len(self.symbols)), *map(text, self.symbols), words(len(self.timeframes))]
        parts += [words(each.length_ns, each.warmup, each.keep) for each in self.timeframes]
        parts.append(words(len(self.params)))
        for name, each in self.params.items():
            parts += [text(name), words(each.is_decimal, each.scaled_default, each.scaled_min, each.scaled_max)]
            parts += [words(len(each.choices)), *map(text, each.choices)]
        events = sum(1 << bit for bit, names in enumerate(_EVENTS) if self.callbacks.intersection(names))
        events |= _IS_DRY_RUN * self.cls._freqtrade_dry_run
        events |= _HAS_PAIR_LIST * bool(self.pair_list) | _HAS_DEPTH * bool(self.depth)
        settings = self.cls._freqtrade_settings
        parts.append(words(events | _HAS_COLUMNS * self.has_columns | _IS_FREQTRADE * bool(settings)))
        parts += map(text, settings)
        parts += [text(self.pair_list)] if self.pair_list else []
        parts += [words(self.depth)] if self.depth else []
        return b"".join(parts)


def _depth(cls: type[Bot]) -> int:
    """A bot with its own `order_book`, or a parameter of this name, predates the declaration."""
    depth: object = cls.order_book_depth
    if isinstance(depth, Param) or cls.order_book is not Bot.order_book:
        return 0
    if isinstance(depth, bool) or not isinstance(depth, int) or not 0 <= depth <= MAX_DEPTH:
        raise ValueError(f"order_book_depth must be a whole number of levels up to {MAX_DEPTH}, but is {depth!r:.60}")
    return depth


def _is_signals_hook(cls: type[Bot]) -> bool:
    """False if `signals` is data, or a helper that the bot's other methods call."""
    others = (each for name, each in inspect.getmembers(cls, inspect.isfunction) if name != "signals")
    return callable(cls.signals) and not any("signals" in each.__code__.co_names for each in others)


def _texts(name: str, value: object, example: str, limit: int) -> list[str]:
    values = [value] if isinstance(value, str) else value
    if not isinstance(values, Sequence) or not all(isinstance(each, str) and each.strip() for each in values):
        raise ValueError(f"{name} must be a string or a list of strings, such as {example}, but is {value!r:.80}")
    if len(values) > limit or len(set(values)) < len(values):
        raise ValueError(f"{name} must have at most {limit} entries and none twice, but is {value!r:.80}")
    return list(values)


def _bar_count(name: str, value: object) -> int:
    if isinstance(value, bool) or not isinstance(value, int) or not 0 <= value <= MAX_BARS:
        raise ValueError(f"{name} must be a whole number of bars from 0 to {MAX_BARS}, but is {value!r:.60}")
    return value


def _check_version(required: object) -> None:
    if required is None:
        return
    if not isinstance(required, str) or not re.fullmatch(r"[0-9]+(\.[0-9]+){0,2}", required):
        raise ValueError(f"requires must be a version such as '{__version__}', but is {required!r:.60}")
    if [int(part) for part in required.split(".")] > [int(part) for part in __version__.split(".")]:
        raise ValueError(f"version mismatch: the bot requires Lockstep {required}, but this is {__version__}: upgrade")


def _check_callback(cls: type[Bot], name: str) -> None:
    callback = getattr(cls, name)
    arguments = list(inspect.signature(getattr(Bot, name)).parameters)
    expected = f"def {name}({', '.join(arguments)})"
    if inspect.iscoroutinefunction(callback) or inspect.isgeneratorfunction(callback):
        raise ValueError(f"{name} must not be async or a generator: write {expected}")
    try:
        inspect.signature(callback).bind(*arguments)
    except TypeError:
        raise ValueError(f"{name} has the wrong signature: write {expected}") from None
