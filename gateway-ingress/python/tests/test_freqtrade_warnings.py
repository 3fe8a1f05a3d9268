"""What a run reports about a Freqtrade strategy. The tests stand in for the host."""

import io
import json
import struct
import sys
import warnings
from pathlib import Path

import pandas as pd
import pytest

from candles import random_candles, resampled
from lockstep.bridge import protocol
from lockstep.bridge.protocol import Channel, text, words
from lockstep.freqtrade.resampling import resample
from lockstep.runtime.loading import load_bot
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog

HEAD = """import contextlib, copy, warnings
from freqtrade.strategy import IStrategy, Trade, Absent
class Mine(IStrategy):
    timeframe = "1h"
    stoploss = -0.1
"""
CATCHING = """
    def populate_indicators(self, frame, metadata):
        with contextlib.suppress(Exception):
            {}
        return frame
"""
HOUR_NS = 3_600 * 10**9
IN_BOTH_MODES = pytest.mark.parametrize("is_live", [False, True])


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))
    monkeypatch.setattr(sys, "meta_path", list(sys.meta_path))


def reported(body: str, is_live: bool, **config: object) -> list[str]:
    """Plays two bars. Returns the warnings of a backtest's result, or those that a live bot prints."""
    Path("Mine.py").write_text(HEAD + body)
    Path("config.json").write_text(json.dumps(config))
    bars = [words(hour * HOUR_NS, 99, 99, 99, 99, 9) for hour in (1, 2)]
    requests = [b"" if is_live else words(protocol.ALL_BARS, 0, 0) + b"".join(bars)]
    requests += [words(protocol.OPEN, 1) + 3 * text("AUSDT") + words(-2, 1_000, 1, 1, 1, 0, 0, protocol.START, 0, 0)]
    for hour, bar in enumerate(bars if is_live else (), 1):
        requests.append(words(protocol.BAR, 0, 0, 1) + bar + words(protocol.BARS_CLOSED, hour * HOUR_NS))
    stream = io.BytesIO(b"".join(struct.pack("<ii", len(each), 0) + each for each in requests))
    with warnings.catch_warnings(record=True) as printed, pytest.raises(protocol.Closed):
        warnings.simplefilter("always")
        session = Session(Spec(load_bot("Mine.py", "config.json")), Channel(stream, lambda _: None), Watchdog())
        session.run()
    return [str(each.message) for each in printed] if is_live else session.warnings


@IN_BOTH_MODES
@pytest.mark.parametrize(
    "statement, message",
    [
        ("self.dp.get_pair_dataframe('A/USDT', '5m')", "the bot has no 5m candles"),
        ("self.dp.get_pair_dataframe('A/USDT', '1w')", "the bot has no 1w candles"),
        ("self.dp.get_pair_dataframe('B/USDT')", "the bot has no data for B/USDT"),
        ("self.dp.get_pair_dataframe('A/USDT', '1h', 'mark')", "candle type mark"),
        ("getattr(self.dp, 'orderbook')('A/USDT', 5)", "an order book of 5 levels"),
        ("getattr(self.dp, 'market', None)", "DataProvider.market"),
        ("[Trade][0].total_volume()", "Trade.total_volume"),
        ("[Absent][0]()", "Freqtrade's Absent"),
        ("warnings.simplefilter('ignore'); self.dp.ohlcv('B/USDT')", "no data for B/USDT"),
    ],
)
def test_a_caught_error_is_reported_once_with_its_line(statement: str, message: str, is_live: bool) -> None:
    [warning] = reported(CATCHING.format(statement), is_live)

    assert warning.startswith("Mine.py:9: ") and message in warning


@IN_BOTH_MODES
def test_errors_are_reported_from_loading_the_constructor_and_threads(is_live: bool) -> None:
    body = """
    with contextlib.suppress(Exception): Absent.early
    def __init__(self, config):
        with contextlib.suppress(Exception): Absent.constructed
    def bot_start(self):
        from concurrent.futures import ThreadPoolExecutor
        with ThreadPoolExecutor() as pool: pool.submit(self.dp.ohlcv, "B/USDT")
"""
    early, constructed, threaded = reported(body, is_live)

    assert "Absent.early" in early and "Absent.constructed" in constructed and "no data for B/USDT" in threaded


def test_a_loop_gives_only_its_first_errors() -> None:
    assert len(reported(CATCHING.format("[hasattr(self.dp, f'a{n}') for n in range(99)]"), False)) == 5


@pytest.mark.parametrize(
    "statement",
    [
        "copy.deepcopy(Trade())",
        "import pandas; pandas.api.types.is_file_like(Trade())",
        "trade = Trade(); trade.own = getattr(trade, 'own', 0)",
    ],
)
def test_probes_of_libraries_and_own_attributes_are_not_reported(statement: str) -> None:
    assert reported(CATCHING.format(statement), False) == []


def test_only_a_backtest_has_undeclared_candles() -> None:
    body = CATCHING.format("self.dp.get_pair_dataframe('A/USDT', '4h')")

    [tested], [live] = reported(body, False), reported(body, True)

    assert "4h candles" in tested and "a live bot will not have them: add them to informative_pairs" in tested
    assert "no 4h candles: an informative time frame must be in informative_pairs" in live


@pytest.mark.parametrize("start, end", [(0, 12), (1, 12), (0, 11), (3, 9), (1, 3), (0, 0)])
def test_only_complete_candles_are_built(start: int, end: int) -> None:
    hours = random_candles(0, 12)

    built = resample(hours[start:end], HOUR_NS, 4 * HOUR_NS)

    expected = resampled(hours, "4h")[-(-start // 4) : end // 4]
    pd.testing.assert_frame_equal(built, expected, check_names=False, check_freq=False)


COMMON = {
    "dry_run": True,
    "exchange": {"name": "binance"},
    "unfilledtimeout": {"entry": 10},
    "entry_pricing": {"price_side": "same"},
    "order_time_in_force": {"entry": "gtc", "exit": "GTC"},
    "cancel_open_orders_on_exit": False,
    "initial_state": "running",
    "margin_mode": "isolated",
    "liquidation_buffer": 0.05,
    "timeframe_detail": "5m",
}
AT_MARKET = {"order_types": {"entry": "market", "exit": "market"}}


@pytest.mark.parametrize(
    "line, config, in_backtest, live",
    [
        ("", COMMON, "", "unfilledtimeout, entry_pricing"),
        ("", COMMON | AT_MARKET, "", ""),
        ("", COMMON | {"limit_orders": True}, "", ""),
        ("trailing_stop = True", {}, "trailing_stop", ""),
        ("def bot_loop_start(self, **_): self.dp.send_msg('')", {}, "", "bot_loop_start"),
        ("def custom_exit(self, **_): ...", {"timeframe_detail": "5m"}, "custom_exit, timeframe_detail", "custom_exit"),
        ("def custom_exit(self, **_): ...", {"use_exit_signal": False}, "", ""),
        (
            "order_time_in_force = {'entry': 'IOC'}",
            {"initial_state": "stopped"},
            "",
            "order_time_in_force, initial_state",
        ),
        ("from freqtrade.strategy import IntParameter as P; close = P(1, 2, default=1, space='buy')", {}, "", ""),
    ],
)
def test_only_differences_that_matter_are_reported(
    line: str, config: dict[str, object], in_backtest: str, live: str
) -> None:
    for is_live, names in ((False, in_backtest), (True, live)):
        expected = f"these work differently than in Freqtrade: {names}. 'lockstep bot check' explains each"
        assert reported(f"    {line}\n", is_live, **config) == [expected] * bool(names)
