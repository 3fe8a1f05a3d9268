"""Trades a combination on each pair, as a Freqtrade strategy.

`order_types` applies to all pairs, so a limit beyond the other side of the book stands for a market order.
"""

import json
from pathlib import Path
from types import SimpleNamespace

from freqtrade.strategy import IStrategy

RULES = {
    f"{symbol.removesuffix('USDT')}/USDT:USDT": SimpleNamespace(**fields)
    for symbol, fields in json.loads(Path(__file__).with_name("rules.json").read_text()).items()
}
SHARED = next(iter(RULES.values()))
MARKETABLE = -0.01


def phase(time):
    return time.timestamp() // SHARED.bar_seconds % 4


def limit_price(rate, side, distance):
    return rate * (1 - side * (MARKETABLE if distance is None else distance))


class Generated(IStrategy):
    timeframe = f"{SHARED.bar_seconds // 60}m"
    can_short = position_adjustment_enable = use_custom_stoploss = use_custom_roi = True
    stake_amount = SHARED.stake / SHARED.leverage
    stoploss = -0.5 * SHARED.leverage
    minimal_roi = {}
    trailing_stop = SHARED.trailing > 0
    trailing_stop_positive = SHARED.trailing * SHARED.leverage
    trailing_stop_positive_offset = SHARED.activation * SHARED.leverage
    trailing_only_offset_is_reached = SHARED.activation > 0
    unfilledtimeout = {
        "entry": SHARED.timeout_seconds,
        "exit": SHARED.timeout_seconds,
        "unit": "seconds",
        "exit_timeout_count": int(SHARED.then_market),
    }

    def populate_entry_trend(self, frame, metadata):
        frame["enter_long" if RULES[metadata["pair"]].side > 0 else "enter_short"] = frame["date"].map(phase) == 3
        return frame

    def leverage(self, **kwargs):
        return SHARED.leverage

    def custom_entry_price(self, pair, trade, proposed_rate, **kwargs):
        rule = RULES[pair]
        return limit_price(proposed_rate, rule.side, rule.addition_limit if trade else rule.entry_limit)

    def custom_exit_price(self, pair, current_time, proposed_rate, **kwargs):
        rule = RULES[pair]
        return limit_price(proposed_rate, -rule.side, None if phase(current_time) == 3 else rule.exit_limit)

    def adjust_trade_position(self, trade, current_time, **kwargs):
        rule = RULES[trade.pair]
        if phase(current_time) == 1 and rule.addition:
            return rule.addition * trade.stake_amount
        return -rule.exit * trade.stake_amount if phase(current_time) == rule.exit_phase and rule.exit < 1 else None

    def custom_exit(self, pair, current_time, **kwargs):
        return phase(current_time) == 3 or (phase(current_time) == RULES[pair].exit_phase and RULES[pair].exit == 1)

    def adjust_order_price(self, pair, trade, current_time, proposed_rate, current_order_rate, is_entry, **kwargs):
        if not RULES[pair].reprices:
            return current_order_rate
        if is_entry:
            return self.custom_entry_price(pair, trade if trade.amount else None, proposed_rate)
        return self.custom_exit_price(pair, current_time, proposed_rate)

    def check_entry_timeout(self, current_time, **kwargs):
        return phase(current_time) == 3

    def check_exit_timeout(self, current_time, **kwargs):
        return phase(current_time) == 3

    def custom_stoploss(self, pair, trade, current_rate, after_fill, **kwargs):
        rule = RULES[pair]
        if not (after_fill and rule.stop):
            return None
        return (trade.open_rate * (1 - rule.side * rule.stop) / current_rate - 1) * trade.leverage

    def custom_roi(self, pair, trade, **kwargs):
        return RULES[pair].target * trade.leverage or None
