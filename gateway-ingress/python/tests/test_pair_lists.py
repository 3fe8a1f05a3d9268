"""Pair lists and order books in backtests, and the translation of Freqtrade's pair lists."""

import io
import json
import struct
import sys
from pathlib import Path

import pandas as pd
import pytest

import lockstep
from candles import random_candles
from lockstep.bridge import protocol
from lockstep.bridge.protocol import Channel, Closed, text, words
from lockstep.errors import DefinitionError
from lockstep.runtime.loading import load_bot
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog
from manual import python_blocks

pytestmark = pytest.mark.filterwarnings("ignore::lockstep.BacktestWarning", "ignore::lockstep.BotWarning")
STRATEGY = """
from freqtrade.strategy import IStrategy, informative

class Mine(IStrategy):
    timeframe = "1h"
    stoploss = -0.5

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=1)

    def custom_exit(self, pair, trade, current_time, **_):
        return current_time.hour == 6 and f"listed {' '.join(self.dp.current_whitelist())}"
"""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "meta_path", list(sys.meta_path))


def market():
    """A leads for two days. B's volume jumps in the candle that closes on day 3 at 02:00. C is listed on day 2."""
    a, b, c = (random_candles(seed, 120) for seed in range(3))
    b["volume"] = b.volume.where(b.index < "2024-01-03 01:00", 1e6) / 2
    return {"AUSDT": a, "BUSDT": b, "CUSDT": c.assign(volume=1e9)[30:60]}


def write(more="", **config):
    Path("Mine.py").write_text(STRATEGY + more)
    Path("config.json").write_text(json.dumps({"stake_amount": 1000, **config}))
    return "Mine.py", "config.json"


def times(fills):
    return [(each.symbol[0], each.side, f"{each.time:%d %H}") for each in fills.itertuples()]


@pytest.mark.slow
def test_a_backtest_selects_from_closed_candles_and_keeps_a_dropped_trade(engine):
    seen = {}

    class All(lockstep.Bot):
        pair_list = lockstep.PairList("spot USDT; age >= 3d; spread <= 0.1%; top 1 by volume; every 1h")
        timeframe = "1h"
        order_book_depth = 5

        def on_bar(self, bar):
            seen[f"{bar.time:%d %H}"] = self.selected_symbols(), self.order_book(bar.symbol), bar.close
            if bar.time.day == 4 and bar.symbol == "AUSDT":
                self.close(bar.symbol)
            elif not self.position(bar.symbol):
                self.target_weight(bar.symbol, 0.1)

    result = lockstep.backtest(All, market())

    assert times(result.fills) == [("A", "buy", "01 01"), ("B", "buy", "03 02"), ("A", "sell", "04 00")]
    assert (seen["03 01"][0], seen["03 02"][0]) == (["AUSDT"], ["BUSDT"])
    _, book, close = seen["01 05"]
    assert [price for price, _ in book.bids] == [close] and book.asks[0][0] > close
    warnings = "\n".join(result.warnings)
    assert "among the 3 pairs of the data, of which 1 ended early" in warnings
    assert "were not applied: spread <= 0.1%" in warnings


@pytest.mark.slow
def test_a_freqtrade_strategy_follows_its_volume_list(engine):
    lists = [{"method": "VolumePairList", "number_assets": 1, "refresh_period": 3600}, {"method": "ShuffleFilter"}]
    file, config = write(pairlists=lists, exchange={"pair_whitelist": ["A/USDT"], "pair_blacklist": ["C/.*"]})

    trades = lockstep.backtest(file, market(), freqtrade_config=config).trades.sort_values("entry")

    assert "".join(trades.symbol.str[0]) == "AAABBBB"
    assert trades.entry.iloc[3].floor("s") == pd.Timestamp("2024-01-03 02:00", tz="UTC")
    assert list(trades.exitTag[:3]) == ["listed A/USDT", "listed A/USDT", "listed B/USDT"]


@pytest.mark.slow
@pytest.mark.long
def test_the_bot_of_the_manual(engine):
    Path("leaders.py").write_text(python_blocks("strategies/pair-lists.md")[0])

    assert set(lockstep.backtest("leaders.py", market()).fills.symbol) == {"AUSDT", "BUSDT"}


@pytest.mark.parametrize(
    ("lists", "expected"),
    [
        ([{"method": "StaticPairList"}, {"method": "FullTradesFilter"}, {"method": "PriceFilter"}], ""),
        (
            [{"method": "StaticPairList"}, {"method": "OffsetFilter", "offset": 1, "number_assets": 2}],
            "include A/USDT; exclude BNB/.*; skip 1; first 2; watch BTC/USDT; every 1800s",
        ),
        (
            [
                {"method": "VolumePairList", "number_assets": 9, "lookback_days": 7, "refresh_period": 86400},
                {"method": "AgeFilter", "max_days_listed": 90},
                {"method": "PriceFilter", "low_price_ratio": 0.01, "min_price": 0.0000001},
                {"method": "RangeStabilityFilter", "lookback_days": 3, "refresh_period": 1440},
                {"method": "VolatilityFilter", "max_volatility": 0.5, "sort_direction": "asc"},
            ],
            "exclude BNB/.*; top 9 by volume 7d; age >= 10d; age <= 90d; price >= 1e-07; tick <= 0.01;"
            " range 3d >= 0.01; volatility 10d <= 0.5; bottom all by volatility 10d; watch BTC/USDT; every 86400s",
        ),
        (
            [
                {"method": "PercentChangePairList", "number_assets": 5, "min_value": -10}
                | {"lookback_timeframe": "15m", "lookback_period": 6},
                {"method": "StaticPairList"},
            ],
            "exclude BNB/.*; change 2h >= -10%; top 5 by change 2h; add A/USDT; exclude BNB/.*; watch BTC/USDT;"
            " every 1800s",
        ),
    ],
)
def test_freqtrades_lists_become_a_rule(lists, expected):
    informative = """
    @informative("4h")
    @informative("1d", "BTC/{stake}")
    def longer(self, frame, metadata):
        return frame
    """
    exchange = {"pair_whitelist": ["A/USDT"], "pair_blacklist": ["BNB/.*", "typo", ""]}

    bot = load_bot(*write(informative, pairlists=lists, exchange=exchange))

    assert Spec(bot).pair_list == (expected and f"spot USDT; {expected}")


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ({"method": "MarketCapPairList"}, "MarketCapPairList is unsupported: use one of VolumePairList"),
        ({"method": "VolumePairList"}, "it needs number_assets"),
        ({"method": "AgeFilter", "min_days_listed": "ten"}, "must be numbers"),
    ],
)
def test_a_list_that_cannot_be_translated_is_named(entry, message):
    with pytest.raises(DefinitionError, match=message):
        load_bot(*write(pairlists=[entry]))


def test_a_freqtrade_strategy_gets_the_depth_that_it_requests():
    call = "\n    def confirm_trade_entry(self, pair, **_):\n        return self.dp.orderbook(pair, {})\n"
    check = {"check_depth_of_market": {"enabled": True, "bids_to_ask_delta": 1}}

    depths = [load_bot(*write(call.format(each))).order_book_depth for each in (1, "maximum=15", "self.levels")]

    assert depths == [0, 15, 100]
    assert load_bot(*write(entry_pricing=check)).order_book_depth == 1000


def run_live(bot: type[lockstep.Bot]) -> None:
    """One bar of the pairs A, B and C, of which B is not selected. Then one of D and A."""
    hour_ns, frames = 3_600 * 10**9, []
    for hour, coins, ranks in ((1, "ABC", [2, 0, 1]), (2, "DA", [1, 0])):
        legs = b"".join(3 * text(f"{each}USDT") + words(-2, 1_000, 1, 1, 1, 0, 0) for each in coins)
        view = words(protocol.FUNDS, 10**12, 10**12, protocol.RANKS, 0, len(ranks), *ranks)
        bars = (words(protocol.BAR, 0, leg, 1, hour * hour_ns, 99, 99, 99, 99, 9) for leg in range(len(coins)))
        frames.append(
            words(protocol.OPEN, len(coins)) + legs + view + words(protocol.START, hour * hour_ns - 9, hour > 1)
        )
        frames.append(b"".join(bars) + words(protocol.BARS_CLOSED, hour * hour_ns, protocol.CHECKPOINT))
    stream = io.BytesIO(b"".join(struct.pack("<ii", len(each), 0) + each for each in frames))
    with pytest.raises(Closed):
        Session(Spec(bot), Channel(stream, lambda _: None), Watchdog()).run()


@pytest.mark.parametrize("first", [{"method": "VolumePairList", "number_assets": 2}, {"method": "StaticPairList"}])
def test_a_live_freqtrade_bot_continues_when_its_pairs_change(first: dict[str, object]) -> None:
    lock = """
    def bot_start(self):
        self.calls = 0

    def confirm_trade_entry(self, pair, current_time, **_):
        self.calls += 1
        self.seen.append((pair, self.is_pair_locked("Z/USDT"), self.calls))
        self.lock_pair("Z/USDT", current_time.replace(year=2000))
        return False
    """
    exchange = {"pair_whitelist": [f"{each}/USDT" for each in "ABCD"]}
    bot = load_bot(*write(lock, exchange=exchange, pairlists=[first, {"method": "ShuffleFilter"}]))
    bot.definition.cls.seen = seen = []

    run_live(bot)

    assert seen == [("C/USDT", False, 1), ("A/USDT", True, 2), ("D/USDT", True, 3)]


def test_a_bot_keeps_its_attributes_when_its_pairs_change() -> None:
    seen = []

    class Counting(lockstep.Bot):
        pair_list = lockstep.PairList("spot USDT")
        timeframe = "1h"

        def __init__(self) -> None:
            self.bars = 0
            seen.append((self.bars, *self.symbols))

        def on_bars(self, timeframe: str) -> None:
            self.bars += 1
            self.close(self.symbols[0])
            seen.append((self.bars, *self.symbols))

    run_live(Counting)

    assert seen == [(0,), (1, "AUSDT", "BUSDT", "CUSDT"), (2, "DUSDT", "AUSDT")]


def test_an_older_bot_keeps_its_own_attributes_of_the_new_names():
    class Old(lockstep.Bot):
        pair_list = ["BTCUSDT"]
        order_book_depth = lockstep.Param(5)

        def on_start(self): ...

    class Unwrapped(Old):
        pair_list = "spot USDT; top 5 by volume"

    assert (Spec(Old).pair_list, Spec(Old).depth) == ("", 0)
    with pytest.raises(DefinitionError, match="must be a PairList"):
        Spec(Unwrapped)
