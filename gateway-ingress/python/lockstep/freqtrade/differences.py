"""Warns of the differences from Freqtrade that can change the trades of a run. `bot check` lists all of them."""

from __future__ import annotations

from collections.abc import Iterable

from lockstep.errors import warn
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.features import LIMIT_SETTINGS
from lockstep.freqtrade.orders import declared_order_type


def report_differences(names: Iterable[str], strategy: IStrategy, *, has_callbacks: bool, is_live: bool) -> None:
    matters = _in_any_run(strategy) | (_live(strategy) if is_live else _in_backtest(strategy, has_callbacks))
    if found := [name for name in names if matters.get(name, True)]:
        warn(f"these work differently than in Freqtrade: {', '.join(found)}. 'lockstep bot check' explains each")


def _in_any_run(strategy: IStrategy) -> dict[str, object]:
    """Like the two functions below, it maps a name to whether it matters. One that is absent always does."""
    return {
        **dict.fromkeys(("exchange", "dry_run", "dp.send_msg", "FullTradesFilter"), False),
        **dict.fromkeys(("custom_exit", "custom_sell"), strategy.use_exit_signal),
        "liquidation_buffer": strategy.config["trading_mode"] == "futures",
    }


def _in_backtest(strategy: IStrategy, has_callbacks: bool) -> dict[str, object]:
    """Freqtrade's backtest also fills an order at once, and runs its loop once for each candle."""
    only_live = (
        *LIMIT_SETTINGS,
        *("order_time_in_force", "cancel_open_orders_on_exit", "ignore_buying_expired_candle_after", "initial_state"),
        *("bot_loop_start", "process_only_new_candles", "leverage", "margin_mode", "PerformanceFilter"),
    )
    detail = strategy.config.get("timeframe_detail")
    return {
        **dict.fromkeys(only_live, False),
        "timeframe_detail": has_callbacks and detail and detail != strategy.callback_timeframe,
        "qtpylib.rsi": not strategy.startup_candle_count,
    }


def _live(strategy: IStrategy) -> dict[str, object]:
    def setting(name: str) -> object:
        return strategy.config.get(name, getattr(strategy, name, None))

    only_in_backtests = (
        *("trailing_stop", "timeframe_detail", "dp.orderbook", "qtpylib.rsi", "SpreadFilter"),
        *("datetime.now", "datetime.utcnow", "arrow.utcnow"),
    )
    wants_limits = any(declared_order_type(strategy, kind) == "limit" for kind in ("entry", "exit"))
    is_futures = strategy.config["trading_mode"] == "futures"
    times = setting("order_time_in_force")
    return {
        **dict.fromkeys(only_in_backtests, False),
        **dict.fromkeys(LIMIT_SETTINGS, wants_limits and not strategy.limit_orders),
        **dict.fromkeys(("leverage", "margin_mode"), is_futures and strategy.config.get("set_leverage") is not True),
        "order_time_in_force": isinstance(times, dict) and any(str(each).upper() != "GTC" for each in times.values()),
        "cancel_open_orders_on_exit": setting("cancel_open_orders_on_exit") and wants_limits and strategy.limit_orders,
        "ignore_buying_expired_candle_after": setting("ignore_buying_expired_candle_after"),
        "initial_state": setting("initial_state") != "running",
    }
