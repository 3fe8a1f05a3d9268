"""Derives the declarations of a bot from a strategy: symbols, time frames, warm-up and parameters."""

from __future__ import annotations

import re
from typing import Any

from lockstep.bot import Bot
from lockstep.events import MAX_DEPTH
from lockstep.freqtrade import pair_lists, pairs
from lockstep.freqtrade.api.helpers import RunMode, timeframe_to_seconds
from lockstep.freqtrade.api.parameters import Parameter
from lockstep.freqtrade.api.provider import DataProvider, depth_ratio
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.bot import FreqtradeBot
from lockstep.freqtrade.definition import Definition, can_inform
from lockstep.freqtrade.features import Feature, features
from lockstep.pair_list import PairList
from lockstep.params import MAX_NAME_LENGTH, Param

_ANY_BASE = "ANYBASE"
# For a number of levels that is not a literal.
_DEFAULT_DEPTH = 100


def declare(definition: Definition) -> type[FreqtradeBot]:
    strategy = definition.create(RunMode.BACKTEST, {})
    config = strategy.config
    listed = [] if pair_lists.scans_market(config) else config["exchange"].get("pair_whitelist", [])
    if pair_lists.is_dynamic(config):
        is_futures = strategy.can_short or (listed and all(":" in pair for pair in listed))
        config.setdefault("trading_mode", "futures" if is_futures else "spot")
    # With patterns or without a list, the bot receives all instruments, and selects its pairs when it starts.
    traded = [] if any(map(pairs.is_pattern, listed)) else pairs.whitelist(config, listed)
    if traded and all(":" in pair for pair in traded):
        config.setdefault("trading_mode", "futures")
    informative = _informative(definition, strategy, traded or [f"BTC/{strategy.stake_currency}"])
    pair_list = _pair_list(definition, strategy)
    traded = [pairs.in_market(pair, config.get("trading_mode")) for pair in traded]
    symbols = [pairs.symbol_of(pair) for pair in (*traded, *(pair for pair, _ in informative)) if traded]
    settings = definition.config.get("exchange", {}).get("name"), config.get("trading_mode"), config.get("margin_mode")
    warmup = {timeframe: 1 for _, timeframe in informative}
    warmup[strategy.timeframe] = int(strategy.startup_candle_count) + 1
    detail = strategy.callback_timeframe or strategy.timeframe
    if has_detail_bars := timeframe_to_seconds(detail) < timeframe_to_seconds(strategy.timeframe):
        warmup[detail] = 1
    params = {name: each.to_param() for name, each in vars(strategy).items() if isinstance(each, Parameter)}
    params["stoploss"] = Param(round(float(strategy.stoploss), 8))
    # `init` sets the first, and leaves room for further entries if the second exists.
    for switch in ["limit_orders"] + ["position_adjustment_enable"] * bool(strategy.position_adjustment_enable):
        params[switch] = Param(bool(getattr(strategy, switch)))
        params[switch].is_optimised = False
    names = _param_names(list(params))
    renamed = [
        Feature(definition.source.locate(name), name, "different", f"named {each} in --set and optimize")
        for name, each in names.items()
        if name != each
    ]
    members = {
        "__module__": definition.cls.__module__,
        "signals": FreqtradeBot.signals,  # so that messages about it name the line of the strategy's class
        "definition": definition,
        "features": features(definition, strategy) + renamed,
        "param_names": names,
        "symbols": list(dict.fromkeys(symbols)),
        "_symbols_location": _symbols_location(definition, traded, informative) if symbols and not pair_list else "",
        "pair_list": pair_list,
        "order_book_depth": _depth(definition),
        "timeframe": list(warmup),
        "warmup": warmup,
        "timeout": _timeout(strategy),
        "allow_look_ahead": strategy.allow_look_ahead,
        "_freqtrade_settings": [str(each or "") for each in settings],
        "_has_detail_bars": has_detail_bars,
        "_freqtrade_dry_run": bool(definition.config.get("dry_run")),
        "_backtest_capital": _capital(config),
        "_backtest_fees": f"{round(config['fee'] * 10**6)}ppm" if "fee" in config else "",
    }
    return type(definition.cls.__name__, (FreqtradeBot,), members | {names[name]: params[name] for name in params})


def _symbols_location(definition: Definition, traded: list[str], informative: list[tuple[str, str]]) -> str:
    """The start of the host's errors about a symbol."""
    has_others = any(pair not in traded for pair, _ in informative)
    return f"{definition.locate('exchange')}: pair_whitelist{' or an informative pair' * has_others}"


def _timeout(strategy: IStrategy) -> float:
    """It can only be raised, because a strategy may use that name for something else."""
    seconds = strategy.config.get("timeout", getattr(strategy, "timeout", 0))
    return max(FreqtradeBot.timeout, seconds if isinstance(seconds, (int, float)) else 0)


def _informative(definition: Definition, strategy: IStrategy, traded: list[str]) -> list[tuple[str, str]]:
    """The pairs and time frames that the bot can have. The data provider reports a request for any other."""
    strategy.config["exchange"]["pair_whitelist"] = traded
    strategy.dp = DataProvider(Bot(), strategy.config, {})
    stake, mode = strategy.stake_currency, strategy.config.get("trading_mode")
    found: list[tuple[Any, ...]] = [
        (each.pair(pair, stake), each.timeframe, each.candle_type)
        for _, each in definition.informatives
        for pair in traded
    ]
    if definition.source.uses("get_pair_dataframe", "ohlcv", "historic_ohlcv"):
        found += [(*each, None)[:3] for each in strategy.informative_pairs() or ()]
    return [
        (pairs.of_candles(pair, kind, mode), timeframe or strategy.timeframe)
        for pair, timeframe, kind in found
        if can_inform(timeframe or strategy.timeframe, strategy) and kind in pairs.CANDLE_TYPES
    ]


def _pair_list(definition: Definition, strategy: IStrategy) -> PairList | None:
    """The rule watches the informative pairs that do not depend on the traded pair."""
    if not pair_lists.is_dynamic(definition.config):
        return None
    stake, mode, listed = strategy.stake_currency, strategy.config["trading_mode"], strategy.dp.current_whitelist()
    informative = _informative(definition, strategy, [pairs.in_market(f"{_ANY_BASE}/{stake}", mode)])
    strategy.config["exchange"]["pair_whitelist"] = listed
    watched = [pair for pair, _ in informative if _ANY_BASE not in pair and pairs.matches(pair, [f".*/{stake}"])]
    return pair_lists.rule(definition.config, mode, stake, watched)


def _depth(definition: Definition) -> int:
    """The most levels that a call of `dp.orderbook` requests."""
    levels = [each.name for each in definition.source.mentions if each.kind == "depth"]
    most = max((int(each or _DEFAULT_DEPTH) for each in levels), default=0)
    most = MAX_DEPTH if depth_ratio(definition.config) else most
    return min(most, MAX_DEPTH) if most > 1 else 0


def _param_names(declared: list[str]) -> dict[str, str]:
    """A name that is taken or invalid gets a number."""
    taken = {"capital", "state", *dir(FreqtradeBot), *FreqtradeBot.__annotations__}
    names = {}
    for number, name in enumerate(declared, 1):
        plain = re.sub("^[^A-Za-z]+|[^A-Za-z0-9_]", "", name)[:MAX_NAME_LENGTH] or "param"
        is_free = plain == name and name.lower() not in taken
        names[name] = name if is_free else f"{plain[: MAX_NAME_LENGTH - 4]}_{number}"
        taken.add(names[name].lower())
    return names


def _capital(config: dict[str, Any]) -> str:
    wallet = config.get("available_capital", config.get("dry_run_wallet", {}))
    balances = wallet if isinstance(wallet, dict) else {config["stake_currency"]: wallet}
    return ", ".join(f"{amount:.8f} {currency}" for currency, amount in balances.items())
