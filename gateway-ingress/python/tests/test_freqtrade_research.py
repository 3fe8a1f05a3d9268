"""Freqtrade strategies on five-minute candles in an ordinary data folder."""

import json
import re
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

import lockstep
from candles import fair_walk, resampled

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("engine"), pytest.mark.filterwarnings("ignore::UserWarning")]
HEAD = """
import random
from freqtrade.strategy import IStrategy, informative

class Mine(IStrategy):
    timeframe = "5m"
    stoploss = -0.004
    minimal_roi = {"0": 0.003, "20": 0.001}
    stored = {}

    def allows(self, f):
        return True

    def populate_entry_trend(self, f, metadata):
        move = f.close.pct_change()
        return f.assign(enter_long=(move < -0.0015) & self.allows(f), enter_short=move > 0.002, enter_tag="move")

    def populate_exit_trend(self, f, metadata):
        return f.assign(exit_long=f.close.pct_change() > 0.002)
"""


def write(name: str, candles: pd.DataFrame) -> None:
    file = Path("data", f"{name}.json")
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(json.dumps([[time.value // 10**6, *values] for time, *values in candles.itertuples()]))


def backtest(body: str, **config: object) -> lockstep.BacktestResult:
    Path("Mine.py").write_text(HEAD + body)
    Path("config.json").write_text(json.dumps({"stake_amount": 1000, "fee": 0, **config}))
    return lockstep.backtest("Mine.py", source="data", freqtrade_config="config.json", report="report")


def test_the_right_files_of_a_folder() -> None:
    candles = fair_walk(1, 900)
    write("binance/futures/A_USDT_USDT-5m-futures", candles * 3)
    write("bybit/futures/A_USDT_USDT-5m-futures", candles[606:])
    write("bybit/futures/A_USDT_USDT-1h-futures", resampled(candles, "1h"))
    write("bybit/futures/A_USDT_USDT-1d-futures", resampled(candles, "1D"))
    write("bybit/A_USDT-1h", resampled(candles, "1h") * 2)
    body = """
    plot_config = {"main_plot": {"mean_1h": {}}, "subplots": {"Spot": {"spot_close": {}, "absent": {}}}}

    @informative("1h")
    @informative("1h", fmt="spot_{column}", candle_type="spot")
    def hours(self, f, metadata):
        return f.assign(mean=f.open.rolling(40).mean())

    def allows(self, f):
        return (f.spot_mean / f.mean_1h - 2).abs() < 1e-9

    def confirm_trade_entry(self, pair, **kwargs):
        return len(self.dp.get_pair_dataframe(pair, "1h")) > 50 and self.wallets.get_total_stake_amount() < 11_000
"""
    exchange = {"name": "bybit", "pair_whitelist": ["A/USDT:USDT", "B/USDT:USDT"]}

    result = backtest(body, exchange=exchange, trading_mode="futures")

    assert len(result.trades) > 5 and result.trades.entryPrice.max() < 400 and result.summary["capital"] == 10_000
    assert any(each.endswith("have no data: B/USDT:USDT") for each in result.warnings)
    [chart] = json.loads(re.findall('id="chart-data">(.*?)</script>', Path("report/report.html").read_text())[0])
    assert [(each["name"], each["pane"]) for each in chart["indicators"]] == [("mean_1h", ""), ("spot_close", "Spot")]
    assert chart["indicators"][1]["values"][-1] == pytest.approx(2 * candles.close.iloc[-1])
    with pytest.raises(lockstep.LockstepError, match="A_USDT_USDT from both binance and bybit"):
        backtest("")


def test_leverage_liquidation_and_results_by_condition() -> None:
    candles = fair_walk(2, 600)
    candles.iloc[1::7, 2] -= 9
    write("futures/A_USDT_USDT-5m-futures", candles)
    body = """
    can_short = True
    stoploss = -49.9
    minimal_roi = {"0": 0.1}

    def leverage(self, side, **kwargs):
        return 50 if side == "long" else 200

    def custom_exit(self, current_profit, **kwargs):
        return current_profit < -0.1 and "cut, 10"
"""
    result = backtest(body, trading_mode="futures", margin_mode="isolated", stake_amount=100)

    trades = result.trades[result.trades.exitType != "open"]
    assert set(zip(trades.side, trades.leverage, strict=True)) == {("long", 50), ("short", 125)}
    assert any("from 1 to 125, but is 200" in each for each in result.warnings)
    assert not any("takes a price" in each for each in result.warnings)
    assert {"roi", "cut, 10", "liquidation"} <= set(trades.exitTag) and set(trades.entryTag) == {"move"}
    liquidated = trades[trades.exitTag == "liquidation"]
    assert len(liquidated) > 3 and np.allclose(liquidated.returnPart, -1, atol=0.01)
    for file, column in (("exit-tags", "exitTag"), ("entry-tags", "entryTag"), ("sides", "side")):
        expected = trades.groupby(column).agg({"profit": "sum", "returnPart": "mean"}).sort_values("profit")
        assert np.allclose(pd.read_csv(f"report/{file}.csv")[["profit", "returnPart"]], expected)


def test_a_losing_isolated_trade_can_add_the_whole_free_balance() -> None:
    prices = np.array([100.0] * 5 + [93.0] * 5)
    candles = fair_walk(0, len(prices)).assign(open=prices, high=prices, low=prices, close=prices, volume=1e6)
    write("futures/A_USDT_USDT-5m-futures", candles)
    body = """
    stoploss = -5
    minimal_roi = {"0": 5}
    position_adjustment_enable = True
    max_entry_position_adjustment = 1

    def populate_entry_trend(self, f, metadata):
        return f.assign(enter_long=f.index == 1)

    def leverage(self, **kwargs):
        return 10

    def adjust_trade_position(self, current_profit, **kwargs):
        return 900 if current_profit < -0.5 else None
"""
    result = backtest(body, trading_mode="futures", margin_mode="isolated", stake_amount=600, dry_run_wallet=1000)

    assert list(result.fills.side) == ["buy", "buy"]
    assert list(result.fills.quantity) == [60, 41]  # 390 USDT are free


@pytest.mark.long
def test_the_profit_for_an_adjustment_includes_funding() -> None:
    candles = fair_walk(0, 200).assign(open=100.0, high=100.0, low=100.0, close=100.0, volume=1e6)
    write("futures/A_USDT_USDT-5m-futures", candles)
    write("futures/A_USDT_USDT-8h-funding_rate", (candles[::96] * 0).assign(open=-0.01))
    body = """
    minimal_roi = {"0": 5}
    position_adjustment_enable = True

    def populate_entry_trend(self, f, metadata):
        return f.assign(enter_long=f.index == 1)

    def adjust_trade_position(self, trade, current_profit, **kwargs):
        return -trade.stake_amount if 0.009 < current_profit < 0.011 else None
"""
    assert list(backtest(body, trading_mode="futures").fills.side) == ["buy", "sell"]


def test_setting_leverage_at_the_venue_changes_no_trade() -> None:
    write("futures/A_USDT_USDT-5m-futures", fair_walk(0, 300))
    body = """
    can_short = True

    def leverage(self, side, **kwargs):
        return 2 if side == "long" else 3
"""
    unset, applied = (
        backtest(body, trading_mode="futures", margin_mode="isolated", stake_amount=100, set_leverage=each).trades
        for each in (False, True)
    )

    assert set(applied.leverage) == {2, 3}
    pd.testing.assert_frame_equal(unset, applied)


@pytest.mark.parametrize(
    "name", ["futures/{}_USDT_USDT-5m-futures", pytest.param("{}_USDT-5m", marks=pytest.mark.long)]
)
def test_callbacks_that_agree_change_no_trade(name: str) -> None:
    """With callbacks, the bot also skips no candle."""
    for seed, coin in enumerate("ABC"):
        write(name.format(coin), fair_walk(seed, 700)[50 * seed :])
    plain = f"""
    can_short = {"futures" in name}
    trailing_stop = trailing_only_offset_is_reached = True
    trailing_stop_positive, trailing_stop_positive_offset = 0.001, 0.002
"""
    callbacks = """
    def bot_loop_start(self, **kwargs):
        pass

    def confirm_trade_exit(self, trade, exit_reason, **kwargs):
        is_first = trade.id not in self.stored
        self.stored[trade.id] = True
        return is_first
"""
    without, confirmed = (backtest(each, max_open_trades=2).trades for each in (plain, plain + callbacks))

    assert set(without.exitTag) >= {"roi", "stop_loss", "trailing_stop_loss"}
    assert set(without.exitType[without.exitTag == "trailing_stop_loss"]) == {"trailing_stop"}
    names = ["symbol", "entryPrice", "exitPrice", "exitTag"]
    pd.testing.assert_frame_equal(without[names], confirmed[names], atol=0.011)


def with_filter(condition: str) -> str:
    return f"""
    def allows(self, f):
        return {condition}
"""


def with_callback(statement: str, condition: str) -> str:
    return f"""
    def populate_indicators(self, f, metadata):
        {statement}
        return f

    def confirm_trade_entry(self, pair, rate, **kwargs):
        f = self.dp.get_analyzed_dataframe(pair, "5m")[0]
        return {condition}
"""


PLANTED = [
    with_callback("self.stored[metadata['pair']] = f.close.iloc[-1]", "rate < self.stored[pair]"),
    with_callback("Mine.mean = f.close.mean()", "rate < self.mean"),
    with_callback("f['next'] = f.close.shift(-1)", "f['next'].iloc[-1] > rate"),
    with_filter("f.close.shift(-1) > f.close"),
    with_filter("~(f.close.shift(-12) < 0.9 * f.close)"),
    with_filter("f.close < f.close.rolling(9, center=True, min_periods=1).mean()"),
    with_filter("f.close < f.close.quantile(0.7)"),
    with_filter("f.close < self.stored.setdefault('mean', f.close.mean())"),
    with_filter("f.groupby(f.date.dt.date).close.transform('last') > 0.9 * f.close"),
    with_filter("f.close.where(f.date.dt.minute == 55).bfill() > f.close"),
    with_filter("f.high[::-1].cummax()[::-1] > 1.01 * f.close"),
    with_filter("(f.date < '2024-01-24') | (f.volume.shift(-3) == f.volume)"),
    with_filter("f.merge(self.dp.ohlcv('A/USDT', '1h'), 'left', 'date').close_y.ffill() > f.close"),
]
CORRECT = [
    with_callback("f['pivot'] = f.low.rolling(5, center=True).min()", "f['pivot'].shift(2).iloc[-1] < rate"),
    with_callback("self.stored[metadata['pair']] = f", "self.stored[pair].close.iloc[-9:].mean() > 1.001 * rate"),
    with_callback("self.last = f.close.iloc[-1]", "random.random() < 0.5"),
]


def first_and_long(bodies: list[str]) -> list[object]:
    return [pytest.param(each, id=str(at), marks=[pytest.mark.long] if at else []) for at, each in enumerate(bodies)]


@pytest.mark.parametrize("body", first_and_long(PLANTED))
def test_planted_look_ahead_fails(body: str) -> None:
    write("A_USDT-5m", fair_walk(3, 8_640))

    with pytest.raises(
        lockstep.LockstepError, match="decisions depend on the future:\n.*(enter_long|confirm_trade_entry)"
    ):
        backtest(body)


@pytest.mark.parametrize("body", first_and_long(CORRECT))
def test_later_values_that_change_no_decision_pass(body: str) -> None:
    write("A_USDT-5m", fair_walk(3, 2_000))

    result = backtest(body)

    assert len(result.trades) > 5
    assert any("changed no decision" in each for each in result.warnings) == ("pivot" in body)


def test_undeclared_candles_trade_like_declared_ones() -> None:
    write("A_USDT-5m", fair_walk(3, 2_000))
    body = """
    def allows(self, f):
        from freqtrade.strategy import merge_informative_pair
        hours = self.dp.get_pair_dataframe("A/USDT", "1h")
        hours["rises"] = hours.close > hours.high.rolling(100, min_periods=1).median()
        return merge_informative_pair(f, hours, "5m", "1h").rises_1h.eq(True)

    def confirm_trade_entry(self, pair, current_time, **kwargs):
        last = self.dp.get_pair_dataframe(pair, "1h").iloc[-1]
        assert 3600 <= (current_time - last.date).total_seconds() < 7200
        return last.close > last.open
"""
    declared = backtest(body + "\n    def informative_pairs(self): return [('A/USDT', '1h')]")

    undeclared = backtest(body)

    assert len(declared.fills) > 5 and undeclared.fills.equals(declared.fills)
    [warning] = set(undeclared.warnings) - set(declared.warnings)
    assert "1h candles that are not in informative_pairs" in warning


def test_a_whitelist_without_data_is_named() -> None:
    write("A_USDT-5m", fair_walk(3, 20))

    with pytest.raises(lockstep.LockstepError, match=r"config\.json: pair_whitelist: unknown symbol BUSDT\.spot"):
        backtest("", exchange={"pair_whitelist": ["B/USDT"]})


def test_indicators_that_need_many_informative_candles_are_no_look_ahead() -> None:
    write("A_USDT-5m", fair_walk(3, 2_000))
    body = """
    @informative("1h")
    def hours(self, f, metadata):
        short, long = (f.close.expanding().mean() if len(f) > count else None for count in (50, 160))
        return f.assign(is_low=f.close < short * 2, mean=long).astype({"mean": float})

    def allows(self, f):
        return (f.is_low_1h == True) | (f.mean_1h < 0)
"""

    result = backtest(body)

    warnings = "\n".join(result.warnings)
    assert len(result.trades) > 5 and "skipped samples" in warnings
    assert "'dataframe.mean_1h'" in warnings and "later bars" not in warnings


@pytest.mark.long
def test_a_strategy_without_signals_is_told_so() -> None:
    write("A_USDT-5m", fair_walk(3, 20))

    backtest(with_filter("False"))

    output = Path("report/result.json").read_text()
    assert "gives no entry signal" in output and "self.because" not in output


@pytest.mark.long
def test_600_pairs() -> None:
    candles, coins = fair_walk(3, 60), [f"C{number}X" for number in range(600)]
    for coin in coins:
        write(f"{coin}_USDT-5m", candles)

    result = backtest("", stake_amount=10, exchange={"pair_whitelist": [f"{coin}/USDT" for coin in coins]})

    assert result.trades.symbol.nunique() == len(coins)
