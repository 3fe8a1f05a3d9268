"""The base class of strategies, with the defaults of their settings."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pandas as pd

from lockstep.freqtrade.api.trades import Locking, Trade

__all__ = ["IStrategy"]


class IStrategy(Locking):
    # A configuration file can override each annotated attribute.
    timeframe: str = ""
    callback_timeframe: str = ""
    startup_candle_count: int = 0
    max_open_trades: float = -1
    minimal_roi: dict[int, float] = {}
    stoploss: float = 0
    trailing_stop: bool = False
    trailing_stop_positive: float | None = None
    trailing_stop_positive_offset: float = 0
    trailing_only_offset_is_reached: bool = False
    use_custom_stoploss: bool = False
    use_custom_roi: bool = False
    use_exit_signal: bool = True
    exit_profit_only: bool = False
    exit_profit_offset: float = 0
    ignore_roi_if_entry_signal: bool = False
    position_adjustment_enable: bool = False
    max_entry_position_adjustment: int = -1
    process_only_new_candles: bool = True
    order_types: dict[str, Any] = {}
    unfilledtimeout: dict[str, Any] = {}
    limit_orders: bool = False
    protections: list[dict[str, Any]] = []
    stake_currency: str = "USDT"
    stake_amount: float | str = "unlimited"
    allow_look_ahead: bool = False

    INTERFACE_VERSION = 3
    can_short = False

    def __init__(self, config: dict[str, Any]) -> None:
        self.config = config
        self.dp: Any = None
        self.wallets: Any = None

    def get_strategy_name(self) -> str:
        return type(self).__name__

    def informative_pairs(self) -> list[tuple[str, ...]]:
        return []

    def populate_indicators(self, dataframe: pd.DataFrame, metadata: dict[str, str]) -> pd.DataFrame:
        return dataframe

    populate_buy_trend = populate_sell_trend = populate_indicators

    def populate_entry_trend(self, dataframe: pd.DataFrame, metadata: dict[str, str]) -> pd.DataFrame:
        return self.populate_buy_trend(dataframe, metadata)

    def populate_exit_trend(self, dataframe: pd.DataFrame, metadata: dict[str, str]) -> pd.DataFrame:
        return self.populate_sell_trend(dataframe, metadata)

    def min_roi_reached_entry(self, trade_dur: float) -> tuple[int | None, float | None]:
        """Returns the step of `minimal_roi` for an age in minutes."""
        return max((step for step in self.minimal_roi.items() if step[0] <= trade_dur), default=(None, None))

    def min_roi_reached(self, trade: Trade, current_profit: float, current_time: datetime) -> bool:
        target = self.min_roi_reached_entry((current_time.timestamp() - trade.opened) // 60)[1]
        return target is not None and current_profit > target

    def _no_opinion(self, *arguments: object, **options: object) -> None:
        """For a subclass that calls `super()`."""

    def _confirm(self, *arguments: object, **options: object) -> bool:
        return True

    def _keep_price(self, *arguments: Any, **options: Any) -> Any:
        return options["current_order_rate"] if "current_order_rate" in options else arguments[5]

    bot_start = bot_loop_start = custom_stoploss = custom_exit = custom_sell = version = _no_opinion
    adjust_trade_position = order_filled = custom_roi = custom_entry_price = custom_exit_price = _no_opinion
    check_entry_timeout = check_exit_timeout = check_buy_timeout = check_sell_timeout = _no_opinion
    adjust_entry_price = adjust_exit_price = adjust_order_price = _keep_price
    confirm_trade_entry = confirm_trade_exit = _confirm
