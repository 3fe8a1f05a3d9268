"""Lists the features that a strategy and its configuration use, and how Lockstep treats each."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal, NamedTuple

from lockstep.errors import DefinitionError
from lockstep.freqtrade import pair_lists, pairs, protections
from lockstep.freqtrade.api.parameters import Parameter
from lockstep.freqtrade.api.provider import DataProvider, Wallets
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import MAX_CLOSED_TRADES, PairLocks, Trade
from lockstep.freqtrade.config import SERVICES
from lockstep.freqtrade.definition import OLD_NAMES, SETTINGS, Definition, can_inform
from lockstep.freqtrade.imports import INDICATORS, NAMES
from lockstep.freqtrade.orders import order_type
from lockstep.mentions import ATTRIBUTES


class Feature(NamedTuple):
    location: str
    name: str
    status: Literal["supported", "different", "unsupported"]
    note: str = ""
    stops: Literal["all", "live"] | None = None
    """The runs that it prevents, because it would change their trades."""


def _by_name(names_by_note: dict[str, str]) -> dict[str, str]:
    return {name: note for note, names in names_by_note.items() for name in names.split()}


LIMIT_SETTINGS = (
    *("order_types", "unfilledtimeout", "entry_pricing", "exit_pricing", "bid_strategy", "ask_strategy"),
    *("check_entry_timeout", "check_exit_timeout", "check_buy_timeout", "check_sell_timeout"),
)
_OPT_IN = 'set "limit_orders": true in the configuration, or the parameter limit_orders, as init does'
_SUPPORTED = {
    *SETTINGS,
    *OLD_NAMES.values(),
    *(name for name in dir(IStrategy) if name[0] != "_"),
    *("custom_stake_amount", "buy_params", "sell_params", "protection_params", "fee", "trading_mode", "dry_run_wallet"),
    *("available_capital", "tradable_balance_ratio", "amend_last_stake_amount", "last_stake_amount_min_ratio"),
    "plot_config",
    "HyperOpt",
    "set_leverage",
    "timeout",
    *("user_data_dir", "custom_price_max_distance_ratio", *LIMIT_SETTINGS),
}
_DIFFERENT = _by_name(
    {
        "only GTC orders are sent": "order_time_in_force",
        "ignored: the engine runs the timeout of an open order": "cancel_open_orders_on_exit",
        "called at each close. The order keeps its amount and timeout": "adjust_entry_price adjust_exit_price"
        " adjust_order_price",
        "within a candle, the adverse extreme comes first, and the price pulls back": "trailing_stop",
        "ignored: set callback_timeframe, which also applies to a live bot": "timeframe_detail",
        "called at each close of timeframe or callback_timeframe, with the closing price": "custom_exit custom_sell"
        " min_roi_reached adjust_trade_position",
        "called at each close, with the closing price and with a new best price": "custom_stoploss",
        "runs once for each candle": "bot_loop_start process_only_new_candles",
        "cannot cancel a stop; confirms the target of minimal_roi before each candle": "confirm_trade_exit",
        "a live bot sets this at the exchange only with set_leverage": "leverage margin_mode",
        "ignored: a trade is liquidated at its liquidation price": "liquidation_buffer",
        "true forbids entries on a live account; the cell's gateway decides whether orders are real": "dry_run",
        "its name selects the data of a backtest; a live bot trades at the exchange of its cell": "exchange",
        "ignored: use --set maxSignalAgeNs": "ignore_buying_expired_candle_after",
        "ignored: the bot starts at once": "initial_state",
        "only the best bid and ask, and the last price": "dp.ticker",
        "in a backtest on candles, only the best bid and ask": "dp.orderbook",
        "written to the bot's log": "dp.send_msg",
        "the first rows differ, because they use no later candles": "qtpylib.rsi",
        f"has the last {MAX_CLOSED_TRADES} closed trades": "Trade.get_trades_proxy",
        "the system clock, also in a backtest: use current_time": "datetime.now datetime.utcnow arrow.utcnow",
    }
)
_NO_EFFECT = _by_name(
    {
        "ignored: use Lockstep's notifications, dashboard and API": " ".join(SERVICES),
    }
)
_STOPPING = _by_name(
    {
        "FreqAI and Edge are not available": "freqai edge set_freqai_targets populate_any_indicators",
        "Lockstep would not call it: remove it": "should_exit should_sell stop_loss_reached"
        " ft_stoploss_reached ft_stoploss_adjust advise_indicators advise_all_indicators advise_entry advise_exit"
        " advise_buy advise_sell analyze_ticker analyze_pair get_entry_signal get_exit_signal",
    }
)
_SWITCHES = {
    "adjust_trade_position": "position_adjustment_enable",
    "custom_roi": "use_custom_roi",
    "custom_stoploss": "use_custom_stoploss",
    "trailing_stop": "trailing_stop",
}
# Freqtrade has no database in a backtest either, so strategies use these only live.
_QUERIES = ("Trade.get_trades", "Trade.query", "Trade.session", "Trade.get_overall_performance")
_MEMBERS = {
    "dp": dir(DataProvider),
    "wallets": dir(Wallets),
    "Trade": dir(Trade),
    "trade": dir(Trade),
    "PairLocks": dir(PairLocks),
}
_ABSENT = "Lockstep does not provide it"


def features(definition: Definition, strategy: IStrategy) -> list[Feature]:
    found = (
        _order_types(definition, strategy),
        *_declared(definition, strategy),
        *_structured(definition, strategy),
        *_candle_types(definition, strategy),
        *_called(definition, strategy),
    )
    first: dict[tuple[str, str], Feature] = {}
    for each in found:
        first.setdefault((each.name, each.status), each)
    return list(first.values())


def require_support(found: list[Feature], run: Literal["all", "live"]) -> None:
    if lines := [f"{each.location}: {each.name} is unsupported: {each.note}" for each in found if each.stops == run]:
        raise DefinitionError("\n".join(lines))


def _order_types(definition: Definition, strategy: IStrategy) -> Feature:
    location = definition.locate("order_types")
    if not strategy.limit_orders:
        return Feature(location, "limit_orders", "supported", f"off, so all orders are sent at market: {_OPT_IN}")
    entry, signal_exit = order_type(strategy, "entry"), order_type(strategy, "exit")
    if not {entry, signal_exit} <= {"limit", "market"}:
        return Feature(location, "order_types", "unsupported", 'entry and exit must be "limit" or "market"', "all")
    note = f"on: entries are {entry} orders, and signal exits {signal_exit} orders. Stops and ROI exits are at market"
    return Feature(location, "limit_orders", "supported", note)


def _classified(location: str, name: str) -> Feature:
    if name in _STOPPING:
        return Feature(location, name, "unsupported", _STOPPING[name], "all")
    if name in _QUERIES:
        return Feature(location, name, "unsupported", "there is no database: use Trade.get_trades_proxy", "live")
    if name in _NO_EFFECT:
        return Feature(location, name, "unsupported", _NO_EFFECT[name])
    return Feature(location, name, "different" if name in _DIFFERENT else "supported", _DIFFERENT.get(name, ""))


def _is_off(strategy: IStrategy, name: str) -> bool:
    section = strategy.config.get(name)
    if isinstance(section, dict) and not section.get("enabled", True):
        return True
    return name in _SWITCHES and not getattr(strategy, _SWITCHES[name], False)


def _is_unused(strategy: IStrategy, name: str) -> bool:
    return name in LIMIT_SETTINGS and not strategy.limit_orders


def _is_never_called(strategy: IStrategy, name: str) -> bool:
    return _is_off(strategy, name) or name.endswith(("HyperOpt", "_space")) or _is_unused(strategy, name)


def _declared(definition: Definition, strategy: IStrategy) -> Iterator[Feature]:
    known = {*_SUPPORTED, *_DIFFERENT, *_NO_EFFECT, *_STOPPING}
    members = [name for cls in definition.cls.__mro__ if cls not in IStrategy.__mro__ for name in vars(cls)]
    for name in (*members, *definition.config, *definition.saved.get("trailing", {})):
        if _is_off(strategy, name):
            yield Feature(definition.locate(name), name, "supported", "disabled")
        elif name == "process_only_new_candles" and strategy.process_only_new_candles:
            yield Feature(definition.locate(name), name, "supported")
        elif _is_unused(strategy, name):
            yield Feature(definition.locate(name), name, "different", "no effect without limit_orders")
        elif name in known:
            yield _classified(definition.locate(name), name)
        elif name in definition.config and name != "pairlists":
            yield Feature(definition.locate(name), name, "unsupported", "ignored, unless the strategy reads it")


def _structured(definition: Definition, strategy: IStrategy) -> Iterator[Feature]:
    def supported_if(condition: object, attribute: str, name: object, remedy: str) -> Feature:
        feature = Feature(definition.locate(attribute), str(name), "supported")
        return feature if condition else feature._replace(status="unsupported", note=remedy, stops="all")

    for rule in strategy.protections:
        is_known = rule.get("method") in protections.METHODS and rule.get("calculation_mode") != "equity"
        remedy = f"use one of {', '.join(protections.METHODS)}, without calculation_mode"
        yield supported_if(is_known, "protections", rule.get("method"), remedy)
    for rule in definition.config.get("pairlists", []):
        feature = supported_if(not pair_lists.problem(rule), "pairlists", rule.get("method"), pair_lists.problem(rule))
        note = None if feature.stops else pair_lists.difference(rule)
        yield feature._replace(status="different", note=note) if note else feature
    exchange = {} if pair_lists.scans_market(definition.config) else definition.config.get("exchange", {})
    for pair in exchange.get("pair_whitelist", []):
        if not pairs.is_pattern(pair) and not pairs.matches(pair, [f".*/{strategy.stake_currency}"]):
            yield supported_if(False, "exchange", pair, "its quote currency must be the stake_currency")
    for method, each in definition.informatives:
        remedy = f"use minutes, hours or days, and at least {strategy.timeframe}"
        yield supported_if(can_inform(each.timeframe, strategy), method, f"informative {each.timeframe}", remedy)
    for _, timeframe, *_ in strategy.informative_pairs() or ():
        if timeframe and not can_inform(timeframe, strategy):
            note = f"reading it stops the run: use minutes, hours or days, and at least {strategy.timeframe}"
            yield Feature(definition.locate("informative_pairs"), f"informative {timeframe}", "unsupported", note)
    for space, values in definition.saved.items():
        file = definition.parameter_file.name
        yield Feature(file, f"{space} parameters", "supported")
        for name in values if space != "roi" else ():
            if name not in SETTINGS and not isinstance(getattr(strategy, name, None), Parameter):
                yield Feature(file, name, "unsupported", "ignored: the strategy has no such parameter")


def _candle_types(definition: Definition, strategy: IStrategy) -> Iterator[Feature]:
    requested = [(method, each.candle_type) for method, each in definition.informatives]
    requested += [("informative_pairs", each[2]) for each in strategy.informative_pairs() or () if len(each) > 2]
    config = strategy.config
    stakes_equity = strategy.stake_amount == "unlimited" and "available_capital" not in config
    for method, kind in dict.fromkeys(requested):
        feature = Feature(definition.locate(method), f"candle type {getattr(kind, 'value', kind)}", "unsupported")
        if kind not in pairs.CANDLE_TYPES:
            note = "reading it stops the run: use spot or futures candles"
            yield feature._replace(note=note, stops=None if method == "informative_pairs" else "all")
        elif kind and kind != config.get("trading_mode", kind) and stakes_equity:
            note = "the stakes of a live bot would include that market's wallet: set available_capital"
            yield feature._replace(note=note, stops="live")


def _called(definition: Definition, strategy: IStrategy) -> Iterator[Feature]:
    source = definition.source
    assigned = source.assigned_attributes
    scopes = {name for each in source.mentions for name in each.scopes}
    unused = {name for name in scopes if _is_never_called(strategy, name)}
    members, imported = dict(_MEMBERS), {}
    for each in source.mentions:  # outer ones come first
        if each.kind == "import" and each.origin.startswith("freqtrade."):
            if each.origin.endswith(("qtpylib", "indicators")):
                members[each.name] = list(INDICATORS)
            else:
                imported[each.name] = each.origin.rpartition(".")[2]
        if not unused.isdisjoint(each.scopes):
            continue
        if each.kind in ATTRIBUTES:
            name = f"{each.origin}.{each.name}"
            exists = name in _DIFFERENT or name in _QUERIES or each.name in members.get(each.origin, ())
            if not exists and (each.origin not in members or each.name in assigned):
                continue
        elif each.kind == "call" and each.name in imported:
            name = imported[each.name]
            exists = name in NAMES or name in INDICATORS
        else:
            continue
        where = source.location(each)
        yield _classified(where, name) if exists else Feature(where, name, "unsupported", _ABSENT, "all")
