"""Signal columns, the look-ahead check, and warnings about likely mistakes."""

import io
import re
import struct
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

import lockstep
from candles import random_candles
from lockstep import Bot, BotWarning, LookAheadError
from lockstep.bridge import protocol
from lockstep.bridge.protocol import Channel, text, words
from lockstep.runtime import order_plan
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog
from lockstep.signals.extras import extra_columns
from manual import python_blocks

pytestmark = pytest.mark.filterwarnings("error::lockstep.BotWarning")
HOUR_NS = 3_600 * 10**9


def play(cls, is_live=False, hours=720):
    """Stands in for a host whose bot stays flat, and returns the responses to the bars."""
    values = (100 * random_candles(0, hours)).round().astype(int).to_numpy().tolist()
    bars = [words(hour * HOUR_NS, *row) for hour, row in enumerate(values, 1)]
    requests = [b"" if is_live else words(protocol.ALL_BARS, 0, 0) + b"".join(bars)]
    requests += [words(protocol.OPEN, 1) + 3 * text("BTCUSDT") + words(-2, 1_000, 1, 1, 1, 0, 0, protocol.START, 0, 0)]
    for hour, bar in enumerate(bars, 1):
        closed = words(protocol.BARS_CLOSED, hour * HOUR_NS)
        requests.append(words(protocol.BAR, 0, 0, hour >= cls.warmup) + bar + closed)
    requests.append(b"" if is_live else words(protocol.END))
    frames, responses = b"".join(struct.pack("<ii", len(each), 0) + each for each in requests), []
    with pytest.raises(protocol.Closed):
        Session(Spec(cls), Channel(io.BytesIO(frames), responses.append), Watchdog()).run()
    return responses[2:-1]


def bot_with(column, **members):
    def signals(self, frame):
        return frame.assign(x=column, enter_long=frame.close > 1.01 * frame.open)

    return type("Example", (Bot,), {"timeframe": "1h", "warmup": 60, "signals": signals, **members})


FUTURE = [
    lambda f: f.close.shift(-1),
    lambda f: f.close.shift(-1) > 1.014 * f.close,
    lambda f: f.close.rolling(5, center=True, min_periods=1).mean(),
    lambda f: f.close > f.close.mean(),
    lambda f: f.close.mask((f.index.day == 20) & (f.index.hour == 7)).bfill(),
    lambda f: f.close.resample("1D").last().reindex(f.index, method="ffill"),
]


@pytest.mark.parametrize("column", FUTURE)
def test_look_ahead_is_named(column):
    reads = {"on_bar": lambda self, bar: bar["x"]}
    with pytest.raises(LookAheadError, match="future:\n  'x' of BTCUSDT [^\n]*\nUse only"):
        play(bot_with(column, **reads))
    with pytest.warns(BotWarning, match="look-ahead"):
        play(bot_with(column, allow_look_ahead=True, **reads))
    with pytest.warns(BotWarning, match="changed no decision"):
        play(bot_with(column))


CORRECT = [
    lambda f: f.close.rolling(50).mean(),
    lambda f: f.close.ewm(span=12).mean() - f.close.ewm(span=26).mean(),
    lambda f: f.close.diff().clip(lower=0).ewm(com=13).mean() / f.close.diff().abs().ewm(com=13).mean(),
    lambda f: (f.close - f.close.rolling(20).mean()) / f.close.rolling(20).std(),
    lambda f: (f.close > f.high.rolling(20).max().shift()).shift(),
    lambda f: (f.close * f.volume).groupby(f.index.date).cumsum() / f.volume.groupby(f.index.date).cumsum(),
    lambda f: f.close.resample("1D").last().shift().reindex(f.index, method="ffill"),
    lambda f: f.close.rolling(30).corr(f.open),
    lambda f: f.close.where(f.index.hour == 0).ffill(),
    lambda f: np.where(f.close > f.open, "up", None),
]


@pytest.mark.parametrize("column", CORRECT)
def test_correct_indicators_pass(column):
    assert any(b"enter_long" in each for each in play(bot_with(column)))


@pytest.mark.parametrize(
    ("members", "message"),
    [
        ({"column": lambda f: f.volume.cumsum()}, "longer warm-up: 'x'.*live bot's 500 bars"),
        ({"column": lambda f: f.close.rolling(99).mean()}, "longer warm-up: 'x'.*at bar 99"),
        ({"on_filled": lambda self, fill: None}, "did you mean on_fill"),
        ({"warm_up": 5, "stoploss": -0.1}, "has no effect"),
        ({"stop_loss": 0.02}, "hides the method of Bot.*call self.stop_loss"),
        ({"stop_loss": lambda self, *_: 58_000}, "hides the method of Bot"),
        ({"take_profit": 0.05}, "call self.take_profit"),
        ({"trailing_stop": True}, "call self.trailing_stop"),
        ({"signals": lambda self, f: f.assign(weight=0.5, stop=1)}, "did you mean stop_loss"),
        ({"on_bar": lambda self, bar: self.stop_loss(bar.symbol, 0.05)}, "takes a price, not a fraction"),
        ({"on_bar": lambda self, bar: self.target_weight(bar.symbol, 50)}, "add up to 50"),
    ],
)
def test_a_likely_mistake_gets_a_warning(members, message):
    with pytest.warns(BotWarning, match=message):
        play(bot_with(**{"column": 1, **members}))


def test_signals_cannot_read_the_portfolio_or_drop_rows():
    with pytest.raises(RuntimeError, match="signals can use only"):
        play(bot_with(1, signals=lambda self, f: self.position("BTCUSDT")))
    with pytest.raises(ValueError, match="same rows"):
        play(bot_with(1, signals=lambda self, f: f.iloc[1:]))


def test_a_helper_named_signals_is_left_alone():
    assert not Spec(bot_with(1, on_bar=lambda self, bar: self.signals(bar))).has_columns


def test_the_live_window_gives_the_same_decisions():
    def on_bar(self, bar):
        self.because({"x": bar["x"], "sum": self.history(bar.symbol, 3)["x"].sum()})

    cls = bot_with(lambda f: f.high.rolling(20).max(), on_bar=on_bar, max_history=60)

    assert play(cls, is_live=True, hours=250) == play(cls, hours=250)


@pytest.mark.slow
def test_columns_trade_like_callbacks(engine):
    class Callbacks(Bot):
        timeframe = ["1h", "1d"]
        warmup = {"1h": 50, "1d": 3}

        def on_bar(self, bar):
            if bar.timeframe == "1h":
                assert bar["hour"] == bar.open_time.hour
                if bar.close < self.history(bar.symbol, 50).close.mean():
                    self.close(bar.symbol)
                elif bar.close > self.history(bar.symbol, 3, "1d").close.mean() and not self.position(bar.symbol):
                    self.target_weight(bar.symbol, 0.3)
                    self.stop_loss(bar.symbol, bar.close * 0.99)

    data = {"BTCUSDT": random_candles(0), "ETHUSDT": random_candles(1)[200:]}
    data = {symbol: frame.assign(hour=frame.index.hour) for symbol, frame in data.items()}
    source = python_blocks("strategies/python-signals.md")[0]
    Path("trend.py").write_text(source)
    Path("cheat.py").write_text(source.replace("= 0.3", "= frame.hour.shift(-1) / 100"))

    columns, callbacks = (lockstep.backtest(bot, data, start="2024-01-06") for bot in ("trend.py", Callbacks))

    assert len(columns.trades) > 10
    names = ["time", "side", "price", "quantity"]
    pd.testing.assert_frame_equal(columns.fills[names], callbacks.fills[names])
    with pytest.raises(lockstep.LockstepError, match=r"cheat.py:\d+: look-ahead.*\n  'weight'"):
        lockstep.backtest("cheat.py", data)


@pytest.mark.slow
def test_trials_take_any_float_and_share_no_class_attribute(engine):
    class Once(Bot):
        timeframe = "1h"
        weight = lockstep.Param(0.5)
        seen = {"symbols": []}
        count = 0

        def on_bar(self, bar):
            if not self.seen["symbols"] and not Once.count:
                self.target_weight(bar.symbol, self.weight)
            self.seen["symbols"].append(bar.symbol)
            Once.count += 1

    trials = lockstep.search(Once, {"BTCUSDT": random_candles(0, 9)}, params={"weight": np.linspace(0.1, 0.5, 4)})

    assert list(trials.fills) == [1, 1, 1, 1]


@pytest.mark.slow
def test_columns_short_and_reverse(engine):
    class Scripted(Bot):
        timeframe = "1h"

        def signals(self, frame):
            hours = {"enter_short": [1, 2, 7, 8], "enter_long": [4, 7], "exit_long": [3, 6], "exit_short": [5, 9]}
            return frame.assign(weight=0.5, **{name: frame.index.hour.isin(each) for name, each in hours.items()})

    fills = lockstep.backtest(Scripted, {"BTCUSDT": random_candles(0, 12)}, market="usdm").fills

    assert list(fills.time.dt.hour) == [2, 5, 5, 7, 9, 10]
    assert list(fills.side) == ["sell", "buy", "buy", "sell", "sell", "buy"]


@pytest.mark.slow
@pytest.mark.parametrize("has_entries", [True, False])
def test_planned_orders_equal_those_of_each_bar(engine, has_entries, monkeypatch):
    class Planned(Bot):
        timeframe = "1h"

        def signals(self, frame):
            draws = iter(np.random.default_rng(1).random((len(frame), 12)).T)
            for name in ["exit_long", "exit_short", *has_entries * ["enter_long", "enter_short"]]:
                frame[name] = next(draws) < 0.2
            values = {
                "weight": next(draws) / 2 - (0 if has_entries else 0.25),
                "stop_loss": frame.close * 0.995,
                "take_profit": frame.close * 1.005,
                "trailing_stop": 0.0040005,
                "trailing_activation": frame.close * 1.001,
                "exit_fraction": 0.5,
                "enter_tag": "hour " + frame.index.hour.astype(str),
            }
            for name, value in values.items():
                frame[name] = pd.Series(value, frame.index).where(next(draws) < 0.6)

    def backtest():
        with pytest.warns(UserWarning):  # about the gap, the funding, and columns that depend on the row's number
            data = {"BTCUSDT": candles.drop(candles.index[90:95]), "ETHUSDT": candles[50:]}
            return lockstep.backtest(Planned, data, market="usdm", options=["--warm-up=1d"]).fills

    candles = random_candles(0, 400)
    with monkeypatch.context() as patch:
        patch.delattr("lockstep.runtime.column_orders.trade")
        planned = backtest()
    monkeypatch.setattr("lockstep.runtime.order_plan.encode", lambda buffer, actions: b"")

    assert len(planned) > 150
    pd.testing.assert_frame_equal(planned, backtest())


def test_planned_prices_are_rounded_like_single_ones():
    instrument = lockstep.Instrument(0, "BTCUSDT", [-2, 1_000, 1, 1, 1, 0, 0])
    prices = np.outer(random_candles(0).close, [0.5, 0.95, 0.5 - 4e-16, 0.5 - 2e-15]).ravel()

    assert list(order_plan._ticks(instrument, prices)) == [instrument.ticks(each, "nearest") for each in prices]


def test_further_columns_survive_untidy_frames():
    frame = random_candles(0, 3).assign(x=[1, 2, 3])
    both = pd.concat({"BTC/USDT": frame, "ETH/USDT": frame[::-1].assign(x=[6, 5, 4])}, names=["symbol"])

    assert {key: list(each.x) for key, each in extra_columns(both).items()} == {
        "BTCUSDT": [1, 2, 3],
        "ETHUSDT": [4, 5, 6],
    }
    for times in (frame.index.asi8 // 10**6, frame.index.tz_convert("Asia/Tokyo").astype(str)):
        assert list(extra_columns(frame.reset_index().assign(time=times))[""].index) == list(frame.index)
    with pytest.warns(BotWarning, match="3 rows repeat a time"):
        assert list(extra_columns(pd.concat([frame, frame.assign(x=9)]))[""].x) == [1, 2, 3]
    with pytest.warns(BotWarning, match="columns x are not passed"):
        assert not extra_columns(frame.reset_index().assign(time="1/2/24"))


@pytest.mark.slow
def test_a_real_backtest_reports_exactly_the_columns_that_look_ahead(engine):
    columns = {
        f"{kind}{at}": each for kind, group in (("bad", FUTURE), ("ok", CORRECT)) for at, each in enumerate(group)
    }
    cls = bot_with(1, allow_look_ahead=True, signals=lambda self, f: f.assign(**columns, weight=0.5))

    with pytest.warns(BotWarning) as issued:
        result = lockstep.backtest(cls, {"BTCUSDT": random_candles(0)}, report="report")

    assert len(issued) == len(result.warnings) == 1
    assert sorted(re.findall(r"'(\w+)' of", result.warnings[0])) == list(columns)[: len(FUTURE)]
    assert all("bad0" in Path("report", name).read_text() for name in ("result.json", "report.html"))
    assert result._repr_html_().startswith("<p><b>Warning")
