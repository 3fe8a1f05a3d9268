"""Translates the `pairlists` of a configuration into the rule of a pair list."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable
from typing import Any

from lockstep.freqtrade.api.helpers import timeframe_to_seconds
from lockstep.pair_list import PairList

_Options = dict[str, Any]
_STATIC = "StaticPairList"
_DEFAULT_REFRESH_SECONDS = 1800
_MIN_REFRESH_SECONDS = 60
_MAX_BARS = 1000

_DIFFERENCES = {
    "FullTradesFilter": "no effect: all selected pairs are analysed",
    "PerformanceFilter": "no effect: past trades neither order nor remove pairs",
    "DelistFilter": (
        "pairs with an announced delisting get no entries, however far away it is."
        " No protection on Bybit spot, or on Binance spot before go-live"
    ),
    "PrecisionFilter": "removes the pairs whose tick size is above 1% of their price",
    "ShuffleFilter": "shuffles at each refresh, in an order that follows from the seed and the time",
    "SpreadFilter": "not applied in a backtest, because candles have no bid and ask",
}


def _bounds(measure: str, low: float | None, high: float | None, unit: str = "") -> list[str]:
    given = (">=", low), ("<=", high)
    return [f"{measure} {sign} {value:.12g}{unit}" for sign, value in given if value is not None and abs(value) < 1e17]


def _window(options: _Options) -> str:
    """Empty for the last 24 hours. Candles shorter than an hour are replaced by hourly ones."""
    if options.get("lookback_days"):
        return f" {options['lookback_days']:d}d"
    candle = timeframe_to_seconds(options.get("lookback_timeframe", "1d"))
    hours = math.ceil(options.get("lookback_period", 0) * candle / 3600)
    is_daily = candle >= 86_400 or hours > _MAX_BARS
    return "" if not hours else f" {math.ceil(hours / 24)}d" if is_daily else f" {hours}h"


def _ranking(measure: str, direction: str | None, count: object = "all") -> list[str]:
    return [f"{'bottom' if direction == 'asc' else 'top'} {count} by {measure}"] if direction else []


def _volume(options: _Options) -> list[str]:
    measure = "volume" + _window(options)
    bounds = _bounds(measure, options.get("min_value") or None, options.get("max_value"))
    return bounds + _ranking(measure, "desc", options["number_assets"])


def _change(options: _Options) -> list[str]:
    measure = "change" + _window(options)
    bounds = _bounds(measure, options.get("min_value"), options.get("max_value"), "%")
    return bounds + _ranking(measure, options.get("sort_direction", "desc"), options["number_assets"])


def _daily(name: str, options: _Options, low: float | None, high: float | None, min_days: int = 1) -> list[str]:
    measure = f"{name} {max(min_days, options.get('lookback_days', 10)):d}d"
    return _bounds(measure, low, high) + _ranking(measure, options.get("sort_direction"))


_LINES: dict[str, Callable[[_Options], list[str]]] = {
    "VolumePairList": _volume,
    "PercentChangePairList": _change,
    "AgeFilter": lambda of: _bounds("age", of.get("min_days_listed", 10), of.get("max_days_listed"), "d"),
    "PriceFilter": lambda of: (
        _bounds("price", of.get("min_price") or None, of.get("max_price") or None)
        + _bounds("tick", None, of.get("low_price_ratio") or None)
    ),
    "PrecisionFilter": lambda of: ["tick <= 1%"],
    "SpreadFilter": lambda of: _bounds("spread", None, of.get("max_spread_ratio", 0.005) or None),
    "VolatilityFilter": lambda of: _daily("volatility", of, of.get("min_volatility"), of.get("max_volatility"), 2),
    "RangeStabilityFilter": lambda of: _daily(
        "range", of, of.get("min_rate_of_change", 0.01), of.get("max_rate_of_change")
    ),
    "OffsetFilter": lambda of: [f"skip {of.get('offset', 0)}", f"first {of.get('number_assets') or 10**6}"],
    "ShuffleFilter": lambda of: [f"shuffle {abs(of.get('seed') or 0) % 10**9:d}"],
    **{name: lambda of: [] for name in (_STATIC, "FullTradesFilter", "PerformanceFilter", "DelistFilter")},
}


def problem(options: _Options) -> str:
    """Why an entry of `pairlists` cannot be translated; empty if it can."""
    if str(options.get("method")) not in _LINES:
        return f"use one of {', '.join(_LINES)}"
    try:
        _LINES[options["method"]](options)
        _refresh_seconds([options])
    except KeyError as error:
        return f"it needs {error.args[0]}"
    except (TypeError, ValueError):
        return f"its options must be numbers, and its counts whole numbers, but it is {options!r:.200}"
    return ""


def difference(options: _Options) -> str:
    """How a translated entry differs from Freqtrade's; empty if it does not."""
    if options["method"] == "PriceFilter" and options.get("max_value"):
        return "max_value has no effect"
    return _DIFFERENCES.get(options["method"], "")


def _refresh_seconds(entries: list[_Options]) -> int:
    """The longer periods of filters are only those of Freqtrade's caches."""
    periods = [int(each["refresh_period"]) for each in entries[:1] if "refresh_period" in each]
    return max(_MIN_REFRESH_SECONDS, min(periods, default=_DEFAULT_REFRESH_SECONDS))


def _entries(config: dict[str, Any]) -> list[_Options]:
    return [each for each in config.get("pairlists", []) if not problem(each)]


def is_dynamic(config: dict[str, Any]) -> bool:
    """Whether the pairs can change."""
    return any(_LINES[each["method"]](each) for each in _entries(config))


def scans_market(config: dict[str, Any]) -> bool:
    """Whether the pairs come from the whole market, instead of `pair_whitelist`."""
    return is_dynamic(config) and _entries(config)[0]["method"].endswith(("VolumePairList", "ChangePairList"))


def _names(keyword: str, patterns: Iterable[str]) -> list[str]:
    """Leaves out those that match no pair, and could not be written in a rule."""
    valid = [each for each in patterns if not re.fullmatch(r"[\w-]*|.*[;#].*", each)]
    escaped = (re.sub(r"\s", r"\\s", each) for each in valid)
    return [f"{keyword} {' '.join(escaped)}"] if valid else []


def rule(config: dict[str, Any], mode: str, stake: str, informative: Iterable[str]) -> PairList | None:
    """None if the pairs are fixed."""
    if not is_dynamic(config):
        return None
    entries, exchange = _entries(config), config.get("exchange", {})
    listed, excluded = exchange.get("pair_whitelist", []), _names("exclude", exchange.get("pair_blacklist", []))
    lines = [f"{'perpetual' if mode == 'futures' else 'spot'} {stake}"]
    lines += ([] if scans_market(config) else _names("include", listed)) + excluded
    for number, each in enumerate(entries):
        appends = each["method"] == _STATIC and number > 0
        lines += _names("add", listed) + excluded if appends else _LINES[each["method"]](each)
    lines += _names("watch", dict.fromkeys(informative))
    return PairList("; ".join([*lines, f"every {_refresh_seconds(entries)}s"]))
