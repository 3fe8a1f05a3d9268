"""The tags and quantities of a backtest's trades."""

import html
import json
from pathlib import Path

import pytest

import lockstep
from candles import random_candles, write_folder
from conftest import Engine

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::lockstep.BacktestWarning")]
TAGS = ["below EMA 50", "below EMA 200", "late, in profit", 'a "b" <i>c</i> ', "-DI cross", "007", "größer 1.5e3"]
BOT = f"""
from lockstep import Bot

TAGS = {TAGS!r}

class Tags(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "1h"

    def on_bar(self, bar):
        count = self.state.get("exits", 0)
        if self.position(bar.symbol):
            self.close(bar.symbol, because=TAGS[count] if count < len(TAGS) else {{"RSI 14, fast": bar.close}})
            self.state["exits"] = count + 1
        elif count < len(TAGS) + 2:
            self.target_weight(bar.symbol, 0.1, tag=TAGS[count % len(TAGS)])
"""
EXIT_TAGS = [*TAGS, "RSI 14, fast", "RSI 14, fast"]


def test_tags_stay_whole_in_every_output(engine: Engine) -> None:
    Path("tags.py").write_text(BOT, encoding="utf-8")
    write_folder(Path("candles"))

    engine.run("backtest", "--bot", "tags.py", "--source", "candles", "--report", "result")
    trades = lockstep.backtest("tags.py", source="candles").trades

    assert (list(trades.entryTag), list(trades.exitTag)) == (TAGS + TAGS[:2], EXIT_TAGS)
    result = json.loads(Path("result/result.json").read_bytes())
    assert [each["exitTag"] for each in result["tradeList"]] == EXIT_TAGS
    assert {each["entryTag"] for each in result["entryTags"]} == set(TAGS)
    page = Path("result/report.html").read_text(encoding="utf-8")
    assert "<i>c" not in page and all(tag in html.unescape(page) for tag in TAGS)


def test_the_total_quantity_multiplies_out_to_the_profit(engine: Engine) -> None:
    sizes = iter([0.03, 0.01, 0.02, 0])

    class Scale(lockstep.Bot):
        timeframe = "1h"

        def on_bar(self, bar: lockstep.Bar) -> None:
            self.target_position(bar.symbol, next(sizes, 0))

    trades = lockstep.backtest(Scale, {"BTCUSDT": random_candles(1)}).trades

    trade = trades.iloc[0]
    assert (trades.columns[-1], trade.quantity, trade.totalQuantity) == ("totalQuantity", 0.03, 0.04)
    assert trade.totalQuantity * (trade.exitPrice - trade.entryPrice) == pytest.approx(
        trade.profit + trade.fees, abs=1e-4
    )
