"""A strategy class with its parameter file and configuration."""

from __future__ import annotations

import atexit
import copy
import inspect
import math
import os
import re
import shutil
import tempfile
from collections.abc import Callable
from functools import cached_property
from pathlib import Path
from typing import Any

from lockstep.errors import DefinitionError
from lockstep.freqtrade.api.helpers import TIMEFRAME, Informative, RunMode, timeframe_to_seconds
from lockstep.freqtrade.api.parameters import Parameter
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.config import PACKAGED_NAME, read_config, read_json
from lockstep.freqtrade.source import Source

OLD_NAMES = {
    "timeframe": "ticker_interval",
    "use_exit_signal": "use_sell_signal",
    "exit_profit_only": "sell_profit_only",
    "exit_profit_offset": "sell_profit_offset",
    "ignore_roi_if_entry_signal": "ignore_roi_if_buy_signal",
}
SETTINGS = tuple(IStrategy.__annotations__)
_CALLBACKS = ("custom_", "confirm_", "min_roi_", "leverage", "bot_loop_start", "adjust_", "order_filled", "check_")
# Release 0.4 sent only market orders, and rejected the strategies that have these.
_PRICE_CALLBACKS = {
    "custom_entry_price",
    "custom_exit_price",
    "adjust_entry_price",
    "adjust_exit_price",
    "adjust_order_price",
}

_PRICING = {"price_side": "same", "use_order_book": True, "order_book_top": 1, "price_last_balance": 0}
_DEFAULTS: dict[str, Any] = {"stake_currency": "USDT", "tradable_balance_ratio": 0.99, "bot_name": "freqtrade"}
_PRICING_RULE = (
    'an object whose price_side is "same", "other", "bid" or "ask"',
    lambda value: value["price_side"] in ("same", "other", "bid", "ask") and 0 <= value["price_last_balance"] <= 1,
)
_RULES: dict[str, tuple[str, Callable[[Any], object]]] = {
    "timeframe": ("in minutes, hours or days, such as '5m'", TIMEFRAME.fullmatch),
    "callback_timeframe": ("a time frame such as '1m'", lambda value: value == "" or TIMEFRAME.fullmatch(value)),
    "startup_candle_count": ("from 0 to 99999", lambda value: 0 <= value < 100_000),
    "stoploss": ("a negative fraction, such as -0.1", lambda value: abs(value) > 0),
    "minimal_roi": (
        'up to 32 profits by minutes, such as {"0": 0.04}',
        lambda value: len(value) <= 32 and all(int(age) >= 0 and abs(each) >= 0 for age, each in value.items()),
    ),
    "trailing_stop_positive": ("a fraction, such as 0.02", lambda value: value is None or abs(value) >= 0),
    "trailing_stop_positive_offset": ("a fraction, such as 0.03", lambda value: value is None or value >= 0),
    "protections": ("a list of objects with a method", lambda value: all(each["method"] for each in value)),
    "entry_pricing": _PRICING_RULE,
    "exit_pricing": _PRICING_RULE,
    "custom_price_max_distance_ratio": ("a fraction below 1, such as 0.02", lambda value: 0 <= value < 1),
    "max_entry_position_adjustment": ("a count, or -1 for no limit", lambda value: value >= -1),
    "unfilledtimeout": (
        'numbers of minutes, such as {"entry": 10, "exit": 10}',
        lambda value: all((each or 0) >= 0 for name, each in value.items() if name != "unit"),
    ),
    "limit_orders": ("true or false", lambda value: value in (True, False)),
    "max_open_trades": ("a count, or -1 for no limit", lambda value: value >= 0 or value == -1),
    "stake_amount": ('positive or "unlimited"', lambda value: value == "unlimited" or value > 0),
    "stake_currency": ('a currency such as "USDT"', str.isalnum),
    "tradable_balance_ratio": ("above 0 and at most 1", lambda value: 0 < value <= 1),
    "available_capital": ("an amount", lambda value: value >= 0),
    "dry_run_wallet": ("positive", lambda value: (max(value.values()) if isinstance(value, dict) else value) > 0),
    "fee": ("a fraction from 0 to 0.1, such as 0.001", lambda value: 0 <= value <= 0.1),
    "trading_mode": ('"spot" or "futures"', lambda value: value in ("spot", "futures")),
    "margin_mode": ('"isolated" or "cross"', lambda value: value in ("isolated", "cross", "", None)),
    "exchange": (
        "lists of pairs or regular expressions",
        lambda value: all(map(re.compile, value.get("pair_whitelist", []) + value.get("pair_blacklist", []))),
    ),
}


def can_inform(timeframe: str, strategy: IStrategy) -> bool:
    """Whether a bot can have these candles beside those of the strategy."""
    is_valid = TIMEFRAME.fullmatch(timeframe) is not None
    return is_valid and timeframe_to_seconds(timeframe) >= timeframe_to_seconds(strategy.timeframe)


class Definition:
    """A setting comes from the configuration, or else from the parameter file, or else from the class."""

    def __init__(self, cls: type[IStrategy], source: Source, config_file: Path | None) -> None:
        self.cls = cls
        self.source = source
        self.config_file = config_file or source.file.with_name(PACKAGED_NAME)
        self.config = read_config(self.config_file) if config_file or self.config_file.exists() else {}
        self.parameter_file = source.file.with_suffix(".json")
        self.saved = self._read_parameters() if self.parameter_file.exists() else {}
        self.methods = {
            name
            for name, each in inspect.getmembers(cls, inspect.isfunction)
            if each is not getattr(IStrategy, name, None)
        }
        self.has_callbacks = any(name.startswith(_CALLBACKS) for name in self.methods)
        self.informatives: list[tuple[str, Informative]] = [
            (name, each) for name in sorted(self.methods) for each in getattr(getattr(cls, name), "informatives", [])
        ]

    def _read_parameters(self) -> dict[str, dict[str, Any]]:
        content, name = read_json(self.parameter_file), self.cls.__name__
        spaces = content.get("params")
        if content.get("strategy_name") != name:
            raise DefinitionError(f'{self.parameter_file}: strategy_name must be "{name}": correct or move the file')
        if not isinstance(spaces, dict) or not all(isinstance(each, dict) for each in spaces.values()):
            raise DefinitionError(f'{self.parameter_file}: params must have the form {{"buy": {{"rsi": 30}}}}')
        return spaces

    @cached_property
    def _user_data_dir(self) -> Path:
        """Strategies keep files there. Without a folder that the bot can write, they last as long as the process."""
        configured = [Path(str(self.config["user_data_dir"]))] if "user_data_dir" in self.config else []
        for folder in (*configured, *(each for each in self.source.file.parents if each.name == "user_data")):
            if folder.is_dir() and os.access(folder, os.W_OK):
                return folder.resolve()
        if not any(b"user_data_dir" in file.read_bytes() for file in self.source.files):
            return self.source.file.parent
        temporary = tempfile.mkdtemp(prefix="lockstep-user-data-")
        atexit.register(shutil.rmtree, temporary, ignore_errors=True)
        return Path(temporary)

    def locate(self, name: str) -> str:
        return str(self.config_file) if name in self.config else self.source.locate(name)

    def create(self, runmode: RunMode, values: dict[str, Any]) -> IStrategy:
        """Returns an instance whose `config` has the final settings. `values` are those of the bot's parameters."""
        config = copy.deepcopy(_DEFAULTS | self.config)
        config.update(runmode=runmode, dry_run=runmode is not RunMode.LIVE, user_data_dir=self._user_data_dir)
        config["strategy"], config["exchange"] = self.cls.__name__, {"name": "binance"} | config.get("exchange", {})
        for name, old in (("entry_pricing", "bid_strategy"), ("exit_pricing", "ask_strategy")):
            given = config.get(name, config.get(old, {}))
            config[name] = _PRICING | given if isinstance(given, dict) else given
        overrides: dict[str, Any] = {"minimal_roi": self.saved["roi"]} if "roi" in self.saved else {}
        for space in ("stoploss", "trailing", "max_open_trades"):
            overrides |= self.saved.get(space, {})
        if self.methods & _PRICE_CALLBACKS:
            overrides["limit_orders"] = True
        overrides |= self.config | {new: config[old] for new, old in OLD_NAMES.items() if old in config}
        strategy = self.cls(config)
        strategy.config = config
        self._load_parameters(strategy)
        for name, value in values.items():
            if isinstance(getattr(strategy, name), Parameter):
                getattr(strategy, name).assign(value)
            elif value != round(overrides.get(name, getattr(strategy, name)), 8):
                overrides[name] = value
        for name in SETTINGS:
            value = getattr(strategy, name)
            if value == getattr(IStrategy, name):
                value = getattr(strategy, OLD_NAMES.get(name, name), value)
            config[name] = overrides.get(name, value)
        self._validate(config)
        config["minimal_roi"] = {int(age): profit for age, profit in config["minimal_roi"].items()}
        config["max_open_trades"] = math.inf if config["max_open_trades"] == -1 else config["max_open_trades"]
        for name in SETTINGS:
            if name in overrides and isinstance(getattr(self.cls, name), property):
                raise DefinitionError(f"{self.source.locate(name)}: {name} is a property: remove it from the JSON file")
            vars(strategy)[name] = config[name]
        return strategy

    def _load_parameters(self, strategy: IStrategy) -> None:
        for name, declared in (dict(inspect.getmembers(self.cls)) | vars(strategy)).items():
            if isinstance(declared, Parameter):
                vars(strategy)[name] = parameter = copy.copy(declared)
                space = parameter.space or name.partition("_")[0]
                values = getattr(strategy, f"{space}_params", {}) | self.saved.get(space, {})
                if parameter.load:
                    parameter.value = values.get(name, parameter.value)

    def _validate(self, config: dict[str, Any]) -> None:
        if not config["timeframe"] and "timeframe" not in self.config:
            where = self.source.locate(self.cls.__name__)
            raise DefinitionError(f'{where}: the strategy has no timeframe: add "timeframe": "5m" to the configuration')
        for name, (rule, check) in _RULES.items():
            try:
                is_valid = name not in config or check(config[name])
            except (TypeError, ValueError, KeyError, AttributeError, re.error):
                is_valid = False
            if not is_valid:
                raise DefinitionError(f"{self.locate(name)}: {name} must be {rule}, but is {config[name]!r:.200}")
        timeframe, detail = config["timeframe"], config["callback_timeframe"]
        if detail and timeframe_to_seconds(timeframe) % timeframe_to_seconds(detail):
            where = self.locate("callback_timeframe")
            raise DefinitionError(f"{where}: callback_timeframe must divide the timeframe {timeframe}, but is {detail}")
