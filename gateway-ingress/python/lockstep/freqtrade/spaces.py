"""Adds the settings of a strategy to its searchable parameters, and writes the best values to its parameter file."""

from __future__ import annotations

import copy
import inspect
import json
import math
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from lockstep.freqtrade import imports
from lockstep.freqtrade.api.dimensions import Categorical, Dimension, Integer, SKDecimal
from lockstep.freqtrade.api.helpers import RunMode, timeframe_to_seconds
from lockstep.freqtrade.api.parameters import Parameter
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.bot import FreqtradeBot
from lockstep.freqtrade.definition import Definition
from lockstep.params import MAX_NAME_LENGTH

_Values = dict[str, Any]
_GAP = "trailing_stop_positive_offset_p1"
_SHORT_NAMES = {
    "trailing_stop": "trailing",
    _GAP: "trailing_offset_gap",
    "trailing_only_offset_is_reached": "trailing_only_offset",
}
# The settings that each space changes, and their section in the parameter file.
_SETTINGS = {
    "roi": ("roi", ["minimal_roi"]),
    "stoploss": ("stoploss", ["stoploss"]),
    "trailing": (
        "trailing",
        ["trailing_stop", "trailing_stop_positive", "trailing_stop_positive_offset", "trailing_only_offset_is_reached"],
    ),
    "trades": ("max_open_trades", ["max_open_trades"]),
}
_DEFAULT = ("buy", "sell", "enter", "exit", "roi", "stoploss")


def _space_of(name: str, parameter: Parameter) -> str:
    return parameter.space or name.partition("_")[0]


def _parameters(strategy: IStrategy) -> dict[str, Parameter]:
    return {name: each for name, each in vars(strategy).items() if isinstance(each, Parameter)}


def _override(strategy: IStrategy, name: str) -> Callable[..., Any] | None:
    """A function of the class `HyperOpt`. Strategies write these with and without `self`."""
    function = getattr(getattr(strategy, "HyperOpt", None), name, None)
    if function and "self" in inspect.signature(function).parameters:
        return lambda *arguments: function(strategy, *arguments)
    return function  # type: ignore[no-any-return,unused-ignore]


def _dimensions(strategy: IStrategy, space: str) -> list[Dimension]:
    """The ages of `minimal_roi` grow with the time frame, and its profits with the logarithm of it."""
    if declared := _override(strategy, f"{_SETTINGS[space][0]}_space"):
        with imports.installed():
            return list(declared())
    minutes = max(1, timeframe_to_seconds(strategy.timeframe) // 60)
    scale = math.log(1 + minutes, 6)
    defaults: dict[str, list[Dimension]] = {
        "roi": [
            *(Integer(2 * minutes, most * minutes, name=f"roi_t{n}") for n, most in enumerate((24, 12, 8), 1)),
            *(SKDecimal(0.01 * scale, most * scale, name=f"roi_p{n}") for n, most in enumerate((0.04, 0.07, 0.2), 1)),
        ],
        "stoploss": [SKDecimal(-0.35, -0.02, name="stoploss")],
        "trailing": [
            Categorical([True], name="trailing_stop"),
            SKDecimal(0.01, 0.35, name="trailing_stop_positive"),
            SKDecimal(0.001, 0.1, name=_GAP),
            Categorical([True, False], name="trailing_only_offset_is_reached"),
        ],
        "trades": [Integer(1, 10, name="max_open_trades")],
    }
    return defaults[space]


def _settings(strategy: IStrategy, space: str, values: _Values) -> _Values:
    if space == "roi":
        if generate := _override(strategy, "generate_roi_table"):
            return {"minimal_roi": generate(values)}
        table, age = {}, 0
        for step in (3, 2, 1):
            table[age] = round(sum(values[f"roi_p{n}"] for n in range(1, step + 1)), 8)
            age += values[f"roi_t{step}"]
        return {"minimal_roi": table | {age: 0}}
    if _GAP in values and "trailing_stop_positive" in values:
        return values | {"trailing_stop_positive_offset": round(values["trailing_stop_positive"] + values[_GAP], 8)}
    if space == "trades":
        return {"max_open_trades": values["max_open_trades"] or -1}  # 0 would forbid all trades
    return values


class _Searched(Definition):
    """A definition whose values include dimensions, from which it derives settings."""

    def __init__(self, base: Definition, strategy: IStrategy, dimensions: dict[str, list[Dimension]]) -> None:
        vars(self).update(vars(base))
        self._base = base
        self._strategy = strategy
        self.dimensions = dimensions

    def create(self, runmode: RunMode, values: _Values) -> IStrategy:
        trial, values = copy.copy(self._base), dict(values)
        for space, dimensions in self.dimensions.items():
            for each in dimensions:
                if each.name in values:
                    each.parameter.assign(values.pop(each.name))
            settings = _settings(self._strategy, space, {each.name: each.parameter.value for each in dimensions})
            trial.config = trial.config | {name: settings[name] for name in _SETTINGS[space][1] if name in settings}
        return trial.create(runmode, values)


def _expand(spaces: Iterable[str], own: set[str]) -> set[str]:
    known = {*_DEFAULT, *_SETTINGS, "protection", *own}
    groups = {"all": known, "default": set(_DEFAULT)}
    chosen = {name for each in spaces for name in groups.get(each, [each])}
    if chosen - known:
        raise ValueError(f"a space must be all, default or one of {', '.join(sorted(known))}: {min(chosen - known)}")
    return chosen


def extend(bot: type[FreqtradeBot], spaces: Iterable[str] | None, named: Iterable[str]) -> type[FreqtradeBot]:
    """Without `spaces`, the strategy's own parameters are searched. A dimension that is `named` is searched alone."""
    strategy, named = bot.definition.create(RunMode.BACKTEST, {}), set(named) - set(bot.param_names.values())
    parameters = _parameters(strategy)
    own = {_space_of(name, each) for name, each in parameters.items()}
    chosen = own - _SETTINGS.keys() if spaces is None else _expand(spaces, own)
    if "minimal_roi" in named:
        raise ValueError("minimal_roi is a table: search it with the space roi, or bound roi_t1 to roi_p3")
    names, params, searched = dict(bot.param_names), {}, {}
    for name, each in parameters.items():
        params[names[name]] = param = each.to_param()
        param.is_optimised = param.is_optimised and _space_of(name, each) in chosen
    for space in _SETTINGS if named or chosen & _SETTINGS.keys() else ():
        dimensions = _dimensions(strategy, space)
        short = {each.name: _SHORT_NAMES.get(each.name, each.name)[:MAX_NAME_LENGTH] for each in dimensions}
        if space not in chosen and space != "roi":
            dimensions = [each for each in dimensions if short[each.name] in {*named, "trailing"}]
        if space in chosen or named.intersection(short.values()):
            searched[space] = dimensions
            for dimension in dimensions:
                names[dimension.name] = short[dimension.name]
                params[short[dimension.name]] = dimension.parameter.to_param()
    members = {"definition": _Searched(bot.definition, strategy, searched), "param_names": names}
    return type(bot.__name__, (bot,), {"__module__": bot.__module__, "signals": bot.signals} | members | params)


def save(bot: type[FreqtradeBot], best: Mapping[str, Any], file: Path | None) -> tuple[Path, list[str]]:
    """Writes all parameters, and the settings that were searched or saved before. Returns the file, and warnings."""
    definition = bot.definition
    # A switch was searched as 0 or 1.
    typed = {name: bool(each) if isinstance(getattr(bot, name).default, bool) else each for name, each in best.items()}
    values = {name: typed[param] for name, param in bot.param_names.items() if param in best}
    strategy = definition.create(RunMode.BACKTEST, values)
    sections = copy.deepcopy(definition.saved)
    for name, each in _parameters(strategy).items():
        sections.setdefault(_space_of(name, each), {})[name] = each.value
    searched = {*getattr(definition, "dimensions", ()), *({"stoploss"} & best.keys())}
    warnings = []
    for section, settings in (_SETTINGS[space] for space in sorted(searched)):
        values = {name: -1 if (value := getattr(strategy, name)) == math.inf else value for name in settings}
        sections[section] = values.get("minimal_roi", values)
        overriding = (name for name in settings if name in definition.config)
        warnings += [f"{definition.config_file} overrides the saved {name}: remove it there" for name in overriding]
    file = file or definition.parameter_file
    content = {"strategy_name": definition.cls.__name__, "params": sections, "ft_stratparam_v": 1}
    text = json.dumps(content | {"export_time": str(datetime.now(timezone.utc))}, indent=2) + "\n"
    if file.exists():
        file.replace(file.with_name(file.name + ".bak"))
    file.write_text(text)
    return file, warnings
