"""Loading a Freqtrade strategy, its configuration and its helpers, without the engine."""

import json
import random
import sys
from datetime import datetime, timedelta, timezone
from pathlib import Path
from types import ModuleType
from unittest.mock import MagicMock

import numpy as np
import pandas as pd
import pytest

from candles import random_candles
from lockstep.errors import DefinitionError
from lockstep.freqtrade import protections
from lockstep.freqtrade.api import helpers, qtpylib
from lockstep.freqtrade.api.order import Order
from lockstep.freqtrade.api.trades import MAX_CLOSED_TRADES, Book, PairLocks, Trade
from lockstep.freqtrade.config import read_config, read_json
from lockstep.freqtrade.source import Source
from lockstep.freqtrade.trader import Trader
from lockstep.runtime import check
from lockstep.runtime.checkpoint import Checkpoint
from lockstep.runtime.loading import load_bot
from lockstep.runtime.spec import Spec

HEAD = "from freqtrade.strategy import *\nclass Mine(IStrategy):\n    timeframe = '1h'\n    stoploss = -0.1\n"
HOUR = timedelta(hours=1)
START = datetime(2024, 1, 1, tzinfo=timezone.utc)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))


def write(*lines, **config):
    """The first of the lines is line 5."""
    Path("Mine.py").write_text(HEAD + "".join(f"    {line}\n" for line in lines))
    Path("config.json").write_text(json.dumps(config))
    return "Mine.py", "config.json"


def test_an_installed_freqtrade_is_not_disturbed(monkeypatch):
    installed, finders = ModuleType("freqtrade"), list(sys.meta_path)
    monkeypatch.setitem(sys.modules, "freqtrade", installed)
    Path("native.py").write_text("import freqtrade, lockstep\nclass Native(lockstep.Bot):\n    library = freqtrade")

    assert load_bot(*write("from freqtrade.optimize.space import Integer")).__name__ == "Mine"

    assert load_bot("native.py").library is installed
    assert "freqtrade.strategy" not in sys.modules and sys.meta_path == finders


def test_settings_and_parameters_have_freqtrades_precedence():
    files = write(
        "buy_params = {'buy_b': 2, 'buy_c': 2, 'buy_fixed': 2}",
        "buy_a = buy_b = buy_c = IntParameter(0, 2, default=1)",
        "buy_fixed = IntParameter(0, 2, default=1, load=False)",
        "close = CategoricalParameter([(1, 2), None], default=(1, 2), space='sell')",
        "use_sell_signal = False",
        stoploss=-0.3,
    )
    saved = {"buy": {"buy_c": 3}, "stoploss": {"stoploss": -0.2}, "roi": {"10": 0.5}}
    Path("Mine.json").write_text(json.dumps({"strategy_name": "Mine", "params": saved}))

    bot = load_bot(*files)

    defaults = {name: each.default for name, each in Spec(bot).params.items()}
    assert defaults.pop("limit_orders") is False
    assert defaults == {"buy_a": 1, "buy_b": 2, "buy_c": 3, "buy_fixed": 1, "close_5": "(1;2)", "stoploss": -0.3}
    strategy = bot.definition.create(helpers.RunMode.LIVE, {"close": "None", "stoploss": -0.4})
    assert (strategy.close.value, strategy.stoploss) == (None, -0.4)
    assert strategy.minimal_roi == {10: 0.5} and not strategy.use_exit_signal


def test_informative_pairs_are_declared():
    exchange = {"pair_whitelist": ["ETH/USDT:USDT", "BNB/USDT:USDT"], "pair_blacklist": ["BNB/.*"]}
    lines = ("startup_candle_count = 30", "@informative('1d', 'BTC/{stake}')", "def daily(self, frame, metadata): ...")

    bot = load_bot(*write(*lines, exchange=exchange, trading_mode="futures"))

    assert (bot.symbols, bot.warmup) == (["ETHUSDT.usdm", "BTCUSDT.usdm"], {"1d": 1, "1h": 31})


@pytest.mark.parametrize(
    "line, config, code, message",
    [
        ("trailing_stop = True", {}, 0, "different    Mine.py:5: trailing_stop"),
        ("plot_config = {}", {}, 0, "supported    Mine.py:5: plot_config"),
        ("def informative_pairs(self): return [('A/USDT', '8h', 'mark')]", {}, 0, "Mine.py:5: candle type mark"),
        (
            "from freqtrade.strategy import informative as i; f = i('8h', candle_type='funding_rate')(lambda: 0)",
            {},
            1,
            "candle type funding_rate",
        ),
        ("def adjust_trade_position(self, trade): trade.other", {}, 0, "Mine.py:5: adjust_trade_position: disabled"),
        ("def adjust_trade_position(self): ...", {"position_adjustment_enable": True}, 0, "Mine can run."),
        ("order_types = {'entry': 'limit'}", {}, 0, "limit_orders: off, so all orders are sent at market"),
        ("order_types = {'buy': 'market'}", {"limit_orders": True}, 0, "are market orders, and signal exits limit"),
        ("def custom_exit_price(self): ...", {}, 0, "limit_orders: on"),
        ("order_types = {'entry': 'Limit'}", {"limit_orders": True}, 1, 'must be "limit" or "market"'),
        ("", {"exit_pricing": {"price_side": "mid"}}, 2, "exit_pricing must be an object whose price_side"),
        ("unfilledtimeout = {'entry': '10m'}", {}, 2, "Mine.py:5: unfilledtimeout must be"),
        ("def __init__(self, config): (config['user_data_dir'] / 'a').touch()", {}, 0, "Mine can run."),
        ("def custom_exit(self, trade): trade.other", {}, 1, "unsupported  Mine.py:5: trade.other"),
        ("def custom_exit(self): Trade.get_trades()", {}, 1, "Mine cannot run live"),
        ("protections = [{'method': 'Other'}]", {}, 1, "unsupported  Mine.py:5: Other"),
        ("", {"pairlists": [{"method": "VolumePairList"}]}, 1, "unsupported  config.json: VolumePairList"),
        ("", {"exchange": {"pair_whitelist": ["ETH/BTC"]}}, 1, "ETH/BTC: its quote currency"),
        ("", {"max_open_trade": 3}, 0, "max_open_trade: ignored"),
        ("", {"stake_amount": 0}, 2, 'config.json: stake_amount must be positive or "unlimited", but is 0'),
        ("timeframe = ''", {}, 2, 'Mine.py:2: the strategy has no timeframe: add "timeframe"'),
        ("timeframe = '1h'", {"callback_timeframe": "7m"}, 2, "callback_timeframe must divide the timeframe 1h"),
        ("timeframe = '1h'", {"callback_timeframe": "60m"}, 0, "time frames  1h\n"),
        ("", {"callback_timeframe": 5}, 2, "config.json: callback_timeframe must be a time frame"),
        ("", {"timeframe_detail": "1m"}, 0, "timeframe_detail: ignored: set callback_timeframe"),
        ("minimal_roi = 0.1", {}, 2, "Mine.py:5: minimal_roi must be"),
        ("import talib", {}, 2, "-m pip install TA-Lib"),
        ("import rapidjson", {}, 2, "-m pip install python-rapidjson"),
        ("import telegram", {}, 2, "-m pip install python-telegram-bot"),
    ],
)
def test_check(line, config, code, message, monkeypatch, capsys):
    for module in ("talib", "rapidjson", "telegram"):
        monkeypatch.setitem(sys.modules, module, None)
    monkeypatch.setattr(sys, "argv", ["", "text", *write(line, **config)])

    assert check.main() == code
    assert message in "".join(capsys.readouterr())


def test_an_unsupported_feature_stops_the_run():
    with pytest.raises(DefinitionError, match="^Mine.py:5: should_exit is unsupported"):
        load_bot(*write("def should_exit(self): ..."))


def test_secrets_are_removed_from_all_files():
    secrets = {"exchange": {"name": "okx", "uid": "S"}, "telegram": {"chat_id": "S"}, "own": [{"api_key": "S", "n": 1}]}
    Path("private.json").write_text(json.dumps(secrets))
    write(add_config_files=["private.json"], db_url="S", exchange={"secret": "S", "pair_whitelist": []})

    config = read_config(Path("config.json"))

    assert config == {"exchange": {"name": "okx", "pair_whitelist": []}, "telegram": {}, "own": [{"n": 1}]}


def test_comments_and_trailing_commas_leave_texts_intact():
    rng, file = random.Random(0), Path("any.json")
    for _ in range(200):
        texts = ["".join(rng.choices('/*,]}"\\ \né', k=6)) for _ in range(3)]
        items = "".join(json.dumps(each) + rng.choice([",", ', // "x\n', '/* ",\n */,']) for each in texts)
        file.write_text(f'{{"texts": [{items}],}}')

        assert read_json(file) == {"texts": texts}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("{}" + " " * (4 << 20), "at most 4 MiB"),
        ('{"a":' * 65 + "1" + "}" * 65, "at most 64 levels"),
        ('{"a":' + "[" * 200_000 + "]" * 200_000 + "}", "at most 64 levels"),
        (json.dumps({"add_config_files": ["empty.json"] * 100}), "at most 100"),
        ("/* " * 1_000_000, "invalid JSON"),
        ('"' + '\\"' * 1_000_000, "invalid JSON"),
    ],
    ids=["size", "objects", "lists", "includes", "unclosed comments", "unclosed string"],
)
def test_an_oversized_configuration_is_refused_in_one_line(text, message):
    Path("empty.json").write_text("{}")
    Path("big.json").write_text(text)
    write(add_config_files=["big.json"])

    for name in ("big.json", "config.json"):
        with pytest.raises(DefinitionError, match=message) as refusal:
            read_config(Path(name))
        assert "\n" not in str(refusal.value)


def test_a_configuration_at_the_limits_is_read():
    text = '{"a":' * 64 + '"[[{{"' + "}" * 64
    Path("config.json").write_text(text.ljust(4 << 20))

    assert read_config(Path("config.json")) == json.loads(text)


def test_a_fuzzed_configuration_loads_or_is_named_without_its_secret():
    rng = random.Random(0)
    keys = "fee timeframe stoploss minimal_roi max_open_trades dry_run_wallet stake_currency pairlists protections"
    keys += " add_config_files entry_pricing startup_candle_count trailing_stop_positive_offset freqai"
    for key in keys.split():
        for value in (None, 0, -2, "", "x", [], [1], ["config.json"], {}, {"a": None}):
            files = write(exchange={"secret": "hidden"}, **{key: value})
            if rng.random() < 0.2:
                Path("config.json").write_text(Path("config.json").read_text()[: rng.randrange(50)])
            try:
                load_bot(*files)
            except DefinitionError as error:
                assert "config.json" in str(error) and "hidden" not in str(error)


def test_an_informative_candle_appears_when_it_has_closed():
    hours = pd.DataFrame({"date": pd.date_range(START, periods=9, freq="1h"), "n": range(9)})

    merged = helpers.merge_informative_pair(hours, hours[::4], "1h", "4h")

    assert merged.n_4h.fillna(-1).tolist() == [-1, -1, -1, 0, 0, 0, 0, 4, 4]


def test_indicators():
    line, candles = pd.Series([1, 2, 3, 3, 1, np.nan, 3]), random_candles(0, 30)
    smooth = qtpylib.heikinashi(candles)

    assert np.flatnonzero(qtpylib.crossed_above(line, 2)).tolist() == [2]
    assert np.flatnonzero(qtpylib.crossed(line.to_numpy(), 2)).tolist() == [2, 4]
    assert qtpylib.bollinger_bands(line, 5).iloc[2].to_dict() == {"upper": 4, "mid": 2, "lower": 0}
    assert np.allclose(smooth.open[1:], ((smooth.open + smooth.close) / 2)[:-1])
    assert qtpylib.atr(candles, 5).iloc[-1] == pytest.approx((candles.high - candles.low)[-5:].mean())
    assert helpers.stoploss_from_open(0.1, 0.2, is_short=True) == pytest.approx(0.9 / 0.8 - 1)


@pytest.mark.parametrize(
    "method, settings, locked",
    [
        ("CooldownPeriod", {}, "B"),
        ("StoplossGuard", {"trade_limit": 2}, "AB"),
        ("StoplossGuard", {"trade_limit": 3}, ""),
        ("StoplossGuard", {"trade_limit": 2, "only_per_pair": True}, ""),
        ("StoplossGuard", {"trade_limit": 2, "lookback_period_candles": 1}, ""),
        ("MaxDrawdown", {"max_allowed_drawdown": 0.19}, "AB"),
        ("MaxDrawdown", {"max_allowed_drawdown": 0.21}, ""),
        ("LowProfitPairs", {"required_profit": -0.05}, "B"),
    ],
)
def test_protections(method, settings, locked):
    book = Book.current = Book(HOUR)
    for hour, (pair, rate) in enumerate([("A", 130), ("A", 90), ("B", 90)]):
        book.now, book.open[pair] = START + hour * HOUR, Trade(pair=pair, open_rate=100, amount=1)
        book.close(book.open[pair], rate, "stop_loss")

    protections.apply({"method": method, "lookback_period": 600, "stop_duration_candles": 2, **settings}, book)

    book.now += 3 * HOUR
    assert "".join(pair for pair in "AB" if book.lock_of(pair, "long")) == locked
    book.now += HOUR
    assert not book.lock_of("B", "long")


def test_a_full_book_survives_a_checkpoint():
    rng, book = random.Random(0), Book(HOUR)
    Book.current = book
    for number in range(MAX_CLOSED_TRADES + 50):
        pair, rate, book.now = f"COIN{number % 50}/USDT", round(rng.uniform(1, 999), 9), START + number * HOUR
        opened = int(book.now.timestamp()) - 300 * rng.randrange(99)
        trade = book.open[pair] = Trade(number, pair, False, "dip", 1, 0.001, round(1000 / rate, 6), rate, opened)
        trade.first_rate, trade.open_order = rate, Order(0, pair, "sell", "limit", "half", rate, 1)
        trade.set_orders([], 1, 0)
        trade.stop_loss, trade.initial_stop_loss, trade.requested_amount = rate * 0.93, rate * 0.9, 1000 / rate
        trade.set_custom_data("n", np.int64(number))
        if number < MAX_CLOSED_TRADES:
            book.close(trade, round(rate * rng.random(), 4), "roi")
    PairLocks.lock_pair("*", book.now + HOUR)
    restored = Book(HOUR)

    restored.restore(Checkpoint.decode(Checkpoint({"book": book.save()}, {}, 0).encode()).state["book"])

    assert repr((restored.open, restored.closed, restored.locks)) == repr((book.open, book.closed, book.locks))


@pytest.mark.parametrize(("reason", "filled", "entries"), [("HALTED", 0, 2), ("NO_GATEWAY", 0, 1), ("HALTED", 1, 1)])
def test_the_next_signal_repeats_an_entry_that_the_engine_gave_up(reason, filled, entries, monkeypatch):
    monkeypatch.setattr(Book, "current", Book(timedelta(seconds=5)), raising=False)
    monkeypatch.setattr("lockstep.freqtrade.trader.Exits", MagicMock())
    monkeypatch.setattr(Trader, "_size", lambda *_: None)
    bot, strategy, analyses = MagicMock(), MagicMock(), {"A/USDT": MagicMock(entries=np.ones(1), row=0)}
    strategy.max_open_trades, strategy.limit_orders = 1, False
    strategy.dp.current_whitelist.return_value = ["A/USDT"]
    trader = Trader(bot, strategy, MagicMock(), {"A/USDT": "AUSDT"}, analyses)
    trader.on_candles(analyses, 1)
    Book.current.open["A/USDT"].amount = filled
    trader.on_rejected("A/USDT", reason)
    trader.on_candles(analyses, 1)
    assert bot.target_position.call_count == entries


@pytest.mark.parametrize(
    ("reason", "has_target", "stays"),
    [("HALTED", False, False), ("STALE_SIGNAL", False, False), ("HALTED", True, True), ("NO_GATEWAY", False, True)],
)
def test_a_rejected_adjustment_ends_with_its_target(reason, has_target, stays, monkeypatch):
    monkeypatch.setattr(Book, "current", Book(timedelta(seconds=5)), raising=False)
    monkeypatch.setattr("lockstep.freqtrade.trader.Exits", MagicMock())
    bot, Book.current.now = MagicMock(), START
    bot._lockstep.is_backtest, bot.position.return_value.has_target = False, has_target
    trade = Book.current.open["A/USDT"] = Trade(1, "A/USDT", amount=1)
    trade.set_orders([], 1, 0)
    trade.open_order = Order(0, "A/USDT", "buy", "market", time=int(START.timestamp()))
    trader = Trader(bot, MagicMock(), MagicMock(), {"A/USDT": "AUSDT"}, {})

    trader.on_rejected("A/USDT", reason)
    trader.on_candles({}, 1)

    assert trade.has_open_orders == stays


@pytest.mark.parametrize("name", ["use_exit_signal", "trailing_stop", "exit_profit_only"])
def test_a_parameter_may_have_the_name_of_a_setting(name: str) -> None:
    bot = load_bot(*write(f"{name} = CategoricalParameter([True, False], default=True, space='sell')"))

    assert getattr(bot.definition.create(helpers.RunMode.BACKTEST, {name: False}), name).value is False


def test_the_class_or_the_configuration_can_raise_the_timeout() -> None:
    assert [load_bot(*write(f"timeout = {each}")).timeout for each in (600, 5, "'1h'")] == [600, 120, 120]
    assert load_bot(*write(timeout=900)).timeout == 900


def test_source_locates_the_outermost_definition():
    file = Path("nested.py")
    file.write_text("class A:\n    def f(self):\n        stoploss = 1\n    stoploss = 2\n")

    assert Source(file).locate("stoploss").endswith("nested.py:4")
