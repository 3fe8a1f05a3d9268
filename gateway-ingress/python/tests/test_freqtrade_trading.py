"""Freqtrade strategies in the engine. Each pair plays one scenario, so that a few backtests cover many."""

import json
import re
import shlex
from pathlib import Path

import pandas as pd
import pytest

import lockstep
from candles import random_candles
from manual import ROOT, python_blocks

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::lockstep.BacktestWarning")]
START = pd.Timestamp("2024-01-01", tz="UTC")
HEAD = """
from freqtrade.strategy import IStrategy, informative, stoploss_from_absolute

class Mine(IStrategy):
    timeframe = "1h"
    stoploss = -0.1
"""


def backtest(body, closes, market="spot", **config):
    """Returns each coin's fills as (candle, signed quantity, price), and the result."""
    frames = {}
    for coin, values in closes.items():
        close = pd.Series([*values, *[values[-1] + 0.001] * (12 - len(values))], pd.date_range(START, None, 12, "1h"))
        ends = pd.DataFrame({"open": close.shift().bfill(), "close": close})
        frames[f"{coin}USDT"] = ends.assign(high=ends.max(axis=1), low=ends.min(axis=1), volume=9999.001)
    Path("Mine.py").write_text(HEAD + body)
    Path("config.json").write_text(json.dumps({"stake_amount": 1000, "fee": 0, **config}))
    result = lockstep.backtest("Mine.py", frames, market=market, freqtrade_config="config.json")
    fills = {}
    for each in result.fills.itertuples():
        quantity = round(each.quantity if each.side == "buy" else -each.quantity, 1)
        fills.setdefault(each.symbol.split("USDT")[0], []).append((each.time.hour, quantity, round(each.price, 1)))
    return fills, result


def test_exits_and_callbacks_of_version_2(engine):
    body = """
    minimal_roi = {"0": 0.2, "210": 0.02}
    trailing_stop = trailing_only_offset_is_reached = use_custom_stoploss = True
    trailing_stop_positive, trailing_stop_positive_offset = 0.05, 0.08
    protections = [{"method": "CooldownPeriod", "stop_duration_candles": 3}]

    def populate_buy_trend(self, frame, metadata):
        frame.loc[(frame.index == 0) | (frame.close < 85), ["buy", "buy_tag"]] = (1, "first")
        return frame

    def populate_sell_trend(self, frame, metadata):
        return frame.assign(sell=frame.close == 99)

    def custom_stake_amount(self, pair, proposed_stake, **kwargs):
        return proposed_stake / 2 if pair == "OWN/USDT" else proposed_stake

    def confirm_trade_entry(self, pair, **kwargs):
        return pair != "NO/USDT"

    def custom_stoploss(self, pair, current_rate, **kwargs):
        return {97: stoploss_from_absolute(96, current_rate)}.get(current_rate, 0.5)

    def custom_sell(self, pair, trade, **kwargs):
        from freqtrade.persistence import Trade
        last = self.dp.get_analyzed_dataframe(pair, self.timeframe)[0].iloc[-1]
        return last["close"] == 98 and trade in Trade.get_open_trades() and f"after_{trade.buy_tag}"
"""
    closes = {
        "NO": [100],
        "RALLY": [100, 130],
        "AGE": [100, 101, 101, 101, 103],
        "STOP": [100, 80],
        "TRAIL": [100, 110, 101],
        "SIGNAL": [100, 101, 99],
        "OWN": [100, 101, 98],
        "MOVED": [100, 97, 101, 92],
        "FULL": [100],
    }
    exchange = {"pair_whitelist": [f"{coin}/USDT" for coin in closes]}

    fills, result = backtest(body, closes, exchange=exchange, max_open_trades=7, dry_run_wallet=50_000)

    entry = (1, 10, 100)
    assert fills == {
        "RALLY": [entry, (1, -10, 108.2)],
        "AGE": [entry, (5, -10, 103)],
        "STOP": [entry, (1, -10, 90), (6, 12.5, 80)],
        "TRAIL": [entry, (2, -10, 104.5)],
        "SIGNAL": [entry, (3, -10, 99)],
        "OWN": [(1, 5, 100), (3, -5, 98)],
        "MOVED": [entry, (3, -10, 96)],
    }
    assert result.summary["capital"] == 50_000 and result.trades.exitReason.str.contains("after_first").sum() == 1


def test_shorts_with_leverage_and_an_informative_pair(engine):
    body = """
    can_short = True
    minimal_roi = {"0": 0.2}

    @informative("2h", "BTC/{stake}")
    def leader(self, frame, metadata):
        return frame.assign(falls=frame.close < frame.open)

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_short=frame["btc_usdt_falls_2h"].eq(True).cumsum() == 1, enter_long=frame.close == 98)

    def populate_exit_trend(self, frame, metadata):
        return frame.assign(exit_short=frame.close == 98)

    def leverage(self, **kwargs):
        return 2
"""
    ends = {"WIN": 80, "LOSE": 120, "TURN": 98}
    closes = {"BTC": [100, 100, 90], **{coin: [*4 * [100], end] for coin, end in ends.items()}}
    exchange = {"pair_whitelist": [f"{coin}/USDT:USDT" for coin in ends]}

    fills, _ = backtest(body, closes, "usdm", exchange=exchange, trading_mode="futures", fee=0.005)

    entry = (4, -20, 100)
    assert fills == {
        "WIN": [entry, (4, 20, 89.1)],
        "LOSE": [entry, (4, 20, 105)],
        "TURN": [entry, (5, 20, 98), (5, 20.4, 98)],
    }


def test_an_entry_tag_is_not_cut_silently(engine):
    body = """
    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.index == 0, enter_tag="x" * 65)

    def populate_exit_trend(self, frame, metadata):
        return frame
"""
    _, result = backtest(body, {"TAG": [100, 100.1]})

    assert list(result.trades.entryTag) == ["x" * 64]
    assert sum("is cut to 64 bytes" in each for each in result.warnings) == 1


def test_a_trade_grows_and_shrinks(engine):
    body = """
    position_adjustment_enable = use_custom_roi = True
    max_entry_position_adjustment = 1

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.index == 0, enter_tag="first")

    def adjust_trade_position(self, trade, current_rate, current_profit, **kwargs):
        if current_profit < -0.02:
            return trade.select_filled_orders(trade.entry_side)[0].cost * current_rate / 100, "dip"
        return {104: -trade.stake_amount / 2, 103: (-trade.stake_amount, "all"), 102: -1e9}.get(current_rate)

    def order_filled(self, pair, trade, order, **kwargs):
        trade.set_custom_data("goal", 0.1 if pair == "ROI/USDT" else None)
        if not trade.is_open:
            tags = ",".join(each.ft_order_tag or "-" for each in trade.orders)
            with open("closed.txt", "a") as file:
                print(pair, tags, round(trade.realized_profit), round(trade.get_total_closed_profit()), file=file)

    def custom_roi(self, trade, **kwargs):
        return trade.get_custom_data("goal")
"""
    closes = {"STOP": [100, 96, 92, 80], "HALF": [100, 96, 102, 104, 103], "ROI": [100, 96, 96, 96, 96, 96, 120]}
    fills, result = backtest(body, closes)

    entries = [(1, 10, 100), (2, 10, 96)]
    assert fills == {
        "STOP": [*entries, (3, -20, 90)],
        "HALF": [*entries, (4, -10, 104), (5, -10, 103)],
        "ROI": [*entries, (6, -20, 107.8)],
    }
    assert Path("closed.txt").read_text().splitlines() == [
        "STOP/USDT first,dip,stop_loss -160 -160",
        "HALF/USDT first,dip,-,all 110 -50",
        "ROI/USDT first,dip,roi 196 146",
    ]


def test_limit_orders_with_prices_and_timeouts(engine):
    body = """
    unfilledtimeout = {"entry": 180, "exit": 60, "exit_timeout_count": 2}

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.index == 0)

    def populate_exit_trend(self, frame, metadata):
        return frame.assign(exit_long=frame.close.between(105, 106))

    def custom_entry_price(self, pair, proposed_rate, **kwargs):
        return 50 if pair == "FAR/USDT" else proposed_rate - 1

    def custom_exit_price(self, proposed_rate, **kwargs):
        return proposed_rate + 1

    def adjust_entry_price(self, pair, current_order_rate, proposed_rate, **kwargs):
        return {"MOVED/USDT": proposed_rate, "DROPPED/USDT": None}.get(pair, current_order_rate)

    def check_entry_timeout(self, pair, order, **kwargs):
        return pair == "CHECKED/USDT" and order.safe_remaining > 0
"""
    closes = {
        "TOUCH": [100, 99, 100, 100, 95],
        "FAR": [100, 97, 80],
        "MOVED": [100, 101, 100],
        "DROPPED": [100, 100, 95],
        "CHECKED": [100, 100, 95],
        "SOLD": [100, 98, 105, 107],
        "FORCED": [100, 98, 105, 105, 104],
    }
    fills, result = backtest(body, closes)

    assert fills == {
        "FAR": [(1, 10.2, 98), (2, -10.2, 88.2)],
        "MOVED": [(2, 10.1, 101)],
        "SOLD": [(1, 10.1, 99), (3, -10.1, 106)],
        "FORCED": [(1, 10.1, 99), (5, -10.1, 104)],
    }


def test_confirm_trade_exit_delays_a_target_but_not_a_stop(engine):
    body = """
    minimal_roi = {"0": 0.02}

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.index == 0)

    def confirm_trade_exit(self, exit_reason, current_time, **kwargs):
        return exit_reason == "roi" and current_time.hour >= 4

    def custom_exit(self, **kwargs):
        return 1 / 0
"""
    tight = {"trailing_stop": True, "trailing_stop_positive": 0.01, "trailing_stop_positive_offset": 0.5}

    fills, result = backtest(body, {"UP": [100, 105], "DOWN": [100, 80]}, stake_amount="unlimited", **tight)

    assert fills == {"UP": [(1, 49.5, 100), (4, -49.5, 105)], "DOWN": [(1, 49.5, 100), (1, -49.5, 90)]}
    assert sum("Mine.py:17: custom_exit raised ZeroDivisionError" in each for each in result.warnings) == 1


@pytest.mark.parametrize(
    "entry, message",
    [
        ("frame['next'].isna()", "Mine.py:4: look-ahead.*\n  'dataframe.enter_long' of UPUSDT"),
        ("1", "Mine.py:18: look-ahead: custom_exit reads the candle of 2024-01-01 02:00"),
    ],
)
def test_look_ahead(engine, entry, message):
    body = f"""
    stored = {{}}

    def populate_indicators(self, frame, metadata):
        self.stored[metadata["pair"]] = frame.set_index("date")
        return frame.assign(next=frame.close.shift(-1))

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long={entry})

    def custom_exit(self, pair, current_time, current_rate, **kwargs):
        return self.stored[pair].loc[current_time].close < current_rate
"""
    with pytest.raises(lockstep.LockstepError, match=message):
        backtest(body, {"UP": range(100, 111)})


def test_a_spot_pair_in_other_data_names_the_remedy(engine):
    with pytest.raises(Exception, match=r"unknown symbol AUSDT\.spot: .* add --market spot"):
        backtest("", {"A": [100]}, market="usdm", trading_mode="spot", exchange={"pair_whitelist": ["A/USDT"]})


def test_the_manual(engine):
    Path("Breakout.py").write_text(*python_blocks("start/freqtrade.md"))
    Path("config.json").write_text('{"exchange": {"pair_whitelist": ["ETH/USDT"], "secret": "s3cr3t"}} // comment')
    Path("user_data/data/binance").mkdir(parents=True)
    for seed, coin in enumerate(["BTC", "ETH"]):
        rows = [[time.value // 10**6, *values] for time, *values in random_candles(seed).itertuples()]
        Path(f"user_data/data/binance/{coin}_USDT-1h.json").write_text(json.dumps(rows))
    commands = re.findall(r"^    lockstep (b.*)", (ROOT / "ops/docs/start/freqtrade.md").read_text(), re.M)

    checked, tested = (engine.run(*shlex.split(each)) for each in commands)
    options = {"source": "user_data/data", "freqtrade_config": "config.json", "progress": False}
    trials = lockstep.optimize("Breakout.py", trials=2, folds=1, **options).trials

    assert "Breakout can run." in checked.stdout and "s3cr3t" not in f"{checked}{tested}"
    trades = pd.read_csv("result/trades.csv")
    assert trades.symbol.str.startswith("ETH").all() and trades.entryReason.str.contains("average").all()
    assert len(trades) > 9 and trials.buy_length.nunique() == trials.profit.nunique() == 2


def test_callbacks_between_the_closes_get_the_shorter_candles(engine):
    body = """
    timeframe = "4h"
    position_adjustment_enable = use_custom_stoploss = True

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.index == 0)

    def adjust_trade_position(self, trade, current_rate, **kwargs):
        closes = self.dp.get_analyzed_dataframe(trade.pair, self.timeframe)[0].close.tolist()
        return -500 if current_rate == trade.max_rate == 104 and closes == [100] else None

    def custom_stoploss(self, current_rate, **kwargs):
        return stoploss_from_absolute(102, current_rate) if current_rate == 105 else None

    def custom_exit(self, current_rate, **kwargs):
        return current_rate == 97
"""
    later = {"HALF": [104, 107], "STOP": [101, 101, 105, 100], "OUT": [99, 99, 97, 99], "WAITS": [90, 90, 80]}
    closes = {coin: [100] * 4 + each for coin, each in (later | {"EXPIRES": []}).items()}
    config = {"exchange": {"pair_whitelist": [f"{coin}/USDT" for coin in closes]}, "max_open_trades": 3}

    fills, _ = backtest(body, closes, callback_timeframe="1h", **config)

    entry = (4, 10, 100)
    assert fills == {
        "HALF": [entry, (5, -5, 104)],
        "STOP": [entry, (7, -10, 102)],
        "OUT": [entry, (7, -10, 97)],
        "WAITS": [(7, 12.5, 80)],
    }


def test_a_limit_order_is_priced_from_the_quote_after_the_analysis(engine):
    body = """
    def bot_start(self):
        from types import SimpleNamespace
        import sys
        sys.modules["lockstep"].Bot.quote = lambda *_: SimpleNamespace(bid=98, ask=99)  # the market has risen

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.index == 0)

    def custom_entry_price(self, pair, proposed_rate, **kwargs):
        return 98.5 if pair == "OWN/USDT" else proposed_rate
"""
    closes = {"BOOK": [100, 99.9], "OWN": [100, 99.9]}
    exchange = {"pair_whitelist": [f"{coin}/USDT" for coin in closes]}

    fills, _ = backtest(body, closes, exchange=exchange, limit_orders=True, entry_pricing={"price_side": "other"})

    assert {coin: each[0][2] for coin, each in fills.items()} == {"BOOK": 100}


def test_an_order_is_repriced_from_the_quote_after_the_analysis(engine):
    body = """
    def bot_start(self):
        from types import SimpleNamespace
        import sys
        sys.modules["lockstep"].Bot.quote = lambda *_: SimpleNamespace(bid=98, ask=99)  # the market has risen

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=frame.index == 0)

    def custom_entry_price(self, **kwargs):
        return 98

    def adjust_entry_price(self, proposed_rate, **kwargs):
        return proposed_rate
"""
    fills, _ = backtest(body, {"UP": [100]}, entry_pricing={"price_side": "other"}, unfilledtimeout={"entry": 300})

    assert fills == {"UP": [(2, 10.2, 100)]}


BOOK_SIGNAL = """
    def populate_entry_trend(self, frame, metadata):
        book, ticker = self.dp.orderbook(metadata["pair"], 5), self.dp.ticker(metadata["pair"])
        return frame.assign(enter_long={})
"""


def test_populate_methods_get_one_level_of_the_book_with_a_warning(engine):
    body = BOOK_SIGNAL.format('frame.index == len(book["bids"])')
    fills, result = backtest(body, {"ONE": [100], "TWO": [100]})

    assert fills == {"ONE": [(2, 10, 100)], "TWO": [(2, 10, 100)]}
    assert sum("candles contain no order book" in each for each in result.warnings) == 1


@pytest.mark.parametrize("price", ['book["asks"][0][0]', 'ticker["last"]'])
def test_a_signal_from_the_last_book_is_look_ahead(engine, price):
    with pytest.raises(lockstep.LockstepError, match="enter_long.* bars after"):
        backtest(BOOK_SIGNAL.format(f"frame.close < {price}"), {"UP": list(range(100, 112))})
