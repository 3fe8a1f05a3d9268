"""Dry runs whose pairs change."""

import json
import os
import re
import shutil
import signal
from pathlib import Path

import pytest

from conftest import Engine
from demo_cell.dry_run import DATA, DryRun, Ledger
from demo_cell.running_demo import wait_for

pytestmark = [pytest.mark.slow, pytest.mark.long]

ROTATION = """
import os
from lockstep import Bot, PairList

class Rotation(Bot):
    pair_list = PairList("spot USDT; include SOL/.* XRP/.* ADA/.*; spread <= 5%; shuffle; first 1; every 10s")
    timeframe = "2s"
    order_book_depth = 3

    def __init__(self):
        print("constructed")
        self.bars = 0

    def on_bars(self, timeframe):
        self.bars += 1
        print("bar", self.bars, "depth", len(self.order_book("BTCUSDT").bids))
        for symbol in self.symbols:
            if os.path.exists("EXIT"):
                self.close(symbol)
            elif not self.position(symbol):
                self.target_weight(symbol, 0.05)
"""
HOLD = """
from freqtrade.strategy import IStrategy

class Hold(IStrategy):
    timeframe = "2s"
    stoploss = -0.5

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=1)
"""
CONFIG = {
    "stake_amount": 100,
    "exchange": {"pair_blacklist": ["(BTC|SOL|XRP|ADA)/.*"]},
    "pairlists": [{"method": "VolumePairList", "number_assets": 1}],
}
# Each trade of these two buys for 100 USDT twice, sells half, and ends. The file PAUSE keeps it open.
LADDER = """
import os
from lockstep import Bot, Limit, PairList

class Ladder(Bot):
    pair_list = PairList("spot USDT; include SOL/.* XRP/.*; shuffle; first 1; every 10s")
    timeframe = "2s"

    def __init__(self):
        print("ladder has the pid", os.getpid(), "under", os.getppid())

    def on_bar(self, bar):
        symbol, position = bar.symbol, self.position(bar.symbol)
        if position.has_target or (position and os.path.exists("PAUSE")):
            return
        below, above = (Limit(bar.close * each, "3s", then_market=True) for each in (0.995, 1.005))
        if not position:
            if symbol in self.selected_symbols():
                self.target_position(symbol, 100 / bar.close, limit=below)
                self.stop_loss(symbol, bar.close * 0.9)
        elif position.exits:
            print("ladder ends a trade")
            self.close(symbol, limit=above)
        elif position.entries == 1:
            self.resize(symbol, position.quantity * 2, limit=above)
        else:
            self.resize(symbol, position.quantity / 2)
"""
SCALE = """
import os
from freqtrade.strategy import IStrategy

class Scale(IStrategy):
    timeframe = "2s"
    stoploss = -0.1
    position_adjustment_enable = True
    unfilledtimeout = {"entry": 30, "exit": 3, "unit": "seconds", "exit_timeout_count": 1}

    def bot_start(self):
        print("scale has the pid", os.getpid(), "under", os.getppid())

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=1)

    def custom_entry_price(self, proposed_rate, **_):
        return proposed_rate * 0.995

    def adjust_entry_price(self, proposed_rate, **_):
        return proposed_rate * 1.005

    def custom_exit_price(self, proposed_rate, exit_tag, **_):
        return proposed_rate * (1.005 if exit_tag == "done" else 0.995)

    def adjust_trade_position(self, trade, **_):
        if not trade.nr_of_successful_exits and not os.path.exists("PAUSE"):
            return 100 if trade.nr_of_successful_entries == 1 else -trade.stake_amount / 2

    def custom_exit(self, trade, **_):
        if trade.nr_of_successful_exits and not os.path.exists("PAUSE"):
            print("scale ends a trade of", *(order.side for order in trade.select_filled_orders()))
            return "done"
"""
SCALE_CONFIG = {
    "stake_amount": 100,
    "exchange": {"pair_whitelist": ["ETH/USDT", "ADA/USDT"]},
    "pairlists": [
        {"method": "StaticPairList", "refresh_period": 10},
        {"method": "ShuffleFilter"},
        {"method": "OffsetFilter", "number_assets": 1},
    ],
}
SECOND_BOT = "trading.strategies.%s { bot = %s, freqtrade-config = config.json, parameters.capital = 1000 }\n"


def write_bot(name: str, code: str) -> None:
    for marker in ("EXIT", "PAUSE"):
        code = code.replace(marker, str(Path(marker.lower()).resolve()))
    Path(name).write_text(code)


def test_pairs_are_added_held_and_released(engine: Engine) -> None:
    write_bot("rotation.py", ROTATION)
    write_bot("Hold.py", HOLD)
    Path("config.json").write_text(json.dumps(CONFIG))
    cell = DryRun(engine, "rotation.py", SECOND_BOT % ("hold", "Hold.py"))
    printed = cell.printed

    def bought(bot: str) -> set[str]:
        return set(printed(rf"{bot}: fill of order \d+: BUY \S+ (\w+)"))

    with cell.running():
        wait_for(lambda: len(bought("rotation")) > 1 and printed("kept until their trades end") and bought("hold"), 600)
        assert "BTCUSDT" not in bought("rotation") and bought("hold") == {"ETHUSDT"}
        assert "0 change(s)" in engine.run("apply", "--dry-run").stdout

        Path("exit").touch()
        selected = DATA / "selected-pairs.conf"
        wait_for(lambda: "released = true" in selected.read_text() and printed("unsubscribed from"), 300)
        wait_for(lambda: printed(r"removed: [\s\S]*new: [\s\S]*bar \d"), 300)
        status = engine.run("status", "--wait=60s").stdout

    bars = [int(each) for each in printed(r"bar (\d+) depth")]
    assert len(printed("constructed")) == 1 and bars == list(range(1, len(bars) + 1)), status
    assert printed(r"bar \d+ depth 3") and len(printed("rotation: running as strategy")) == 1


@pytest.mark.parametrize("rests", [False, True])
def test_bots_scale_trades_through_kills_of_themselves_the_gateway_and_the_leader(engine: Engine, rests: bool) -> None:
    write_bot("ladder.py", LADDER)
    write_bot("Scale.py", SCALE)
    Path("config.json").write_text(json.dumps(SCALE_CONFIG))
    cell = DryRun(
        engine, "ladder.py", SECOND_BOT % ("scale", "Scale.py") + rests * "cell.resting-entries = true", members=3
    )

    def trade_until_an_entry_is_open() -> None:
        cell.await_more("ladder: fill .* BUY", "scale: fill .* BUY", "; new: ")
        cell.await_more("ladder ends a trade", "scale ends a trade")
        if rests:
            wait_for(lambda: Ledger().resting("LIMIT"), 120, 0.3)
        else:
            cell.await_more("waits in the engine for its price: BUY")

    with cell.running():
        trade_until_an_entry_is_open()
        for process in (r"(\d+) under", r"\d+ under (\d+)"):  # Python, and then its host
            for bot in ("ladder", "scale"):
                os.kill(int(cell.printed(f"{bot} has the pid {process}")[-1]), signal.SIGKILL)
            trade_until_an_entry_is_open()
        cell.await_more("unsubscribed from")  # the next lease then meets a retired shard with recent fills
        cell.kill("gateway-1")
        leader = wait_for(lambda: cell.status().get("leader"))
        trade_until_an_entry_is_open()
        cell.kill(leader)
        trade_until_an_entry_is_open()

        Path("pause").touch()
        wait_for(lambda: len(Ledger().resting("STOP")) == 4 and Ledger().is_protected(), 600, 1)
        status = cell.status()

    ledger, starts = Ledger(), cell.printed(r"has the pid (\d+)")
    assert not ledger.repeated and ledger.is_protected() and not ledger.resting("LIMIT")
    assert rests == any(each["type"] == "LIMIT" and each["timeInForce"] != "IOC" for each in ledger.orders.values())
    assert ledger.largest_value < 250, "an entry or an adjustment was repeated under another id"
    assert set(cell.printed("scale ends a trade of (.*)")) == {"buy buy sell"}
    assert not cell.printed("outside the cell")
    assert len(starts) == len(set(starts)), "a change of pairs has constructed a strategy again"
    assert [each["backstopState"] for each in status["positions"]] == 4 * ["CONFIRMED"]
    assert not [each for each in status["restrictions"] if "HALTED" in each]


@pytest.mark.parametrize(("loses_selections", "has_backstops"), [(False, True), (True, True), (True, False)])
def test_restored_cell_protects_pairs_that_were_selected_after_the_backup(
    engine: Engine, loses_selections: bool, has_backstops: bool
) -> None:
    Path("pause").touch()
    write_bot("ladder.py", LADDER.replace("SOL/.* XRP/.*; shuffle; first 1", "ADA/.*"))
    # The paper venue stands for an exchange, whose symbols do not depend on the cell's files.
    symbols = [f"spot:{each}USDT" for each in ("BTC", "ADA", "SOL", "XRP")]
    cell = DryRun(engine, "ladder.py", f"deployment.compact = false\nvenue.symbols = {json.dumps(symbols)}")

    if not has_backstops:
        Path("lockstep.conf").write_text(re.sub(r"(?m)^cell\.backstop.*", "", Path("lockstep.conf").read_text()))

    def protected() -> set[str]:
        """Without backstops, a lost stop can only be reported."""
        positions = [each for each in cell.status()["positions"] if each["owner"] == "ladder"]
        if has_backstops:
            positions = [each for each in positions if "stop" in each and each["backstopState"] == "CONFIRMED"]
        return {each["shard"][:3] for each in positions}

    with cell.running():
        cell.await_more("ladder: fill")
        engine.run("backup", "--from", DATA / "node-0", "--to", "backup")
        write_bot("ladder.py", LADDER.replace("; shuffle; first 1", ""))
        engine.run("apply")
        wait_for(lambda: protected() == {"ADA", "SOL", "XRP"}, 600, 5)
        before = Ledger()

        processes = ["feed-1", "gateway-1", "member-0"]
        for process in processes:
            engine.run("process", "stop", process)
        shutil.rmtree(DATA / "node-0")
        if loses_selections:
            (DATA / "selected-pairs.conf").unlink()
        engine.run("backup", "--from", "backup", "--to", DATA / "node-0")
        for process in reversed(processes):
            engine.run("process", "start", process)

        wait_for(lambda: cell.printed("recovered the pairs") and protected() == {"ADA", "SOL", "XRP"}, 400, 5)
        assert Ledger().held == before.held and Ledger().is_protected() == has_backstops
        engine.run("command", "--yes", "unkill")
        Path("pause").unlink()
        cell.await_more("fill .* SELL .* SOL", "fill .* SELL .* XRP", "the pair list selects")
        assert not [each for each in cell.status()["restrictions"] if "HALTED" in each]
