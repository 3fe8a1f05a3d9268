"""A dry run from `init` and `up`, whose pairs change. A second paper venue stands in for the exchange."""

import json
import os
import re
import socket
from pathlib import Path

import pytest

from demo_cell.running_demo import background, wait_for

ROTATION = """
import os
from lockstep import Bot, PairList

class Rotation(Bot):
    pair_list = PairList("spot USDT; include SOL/.* XRP/.* ADA/.*; spread <= 5%; shuffle; first 1; every 10s")
    timeframe = "2s"
    order_book_depth = 3
    state = {"bars": 0}

    def __init__(self):
        print("constructed with", *self.symbols)

    def on_bars(self, timeframe):
        self.state["bars"] += 1
        print("bar", self.state["bars"], "depth", len(self.order_book("BTCUSDT").bids))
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


def free_ports() -> int:
    """The first of 50, below the ephemeral range."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return 22_000 + probe.getsockname()[1] % 160 * 50


@pytest.mark.slow
@pytest.mark.long
def test_pairs_are_added_held_and_released(engine):
    base, log = free_ports(), Path("up.log")
    Path("rotation.py").write_text(ROTATION.replace("EXIT", str(Path("exit").resolve())))
    Path("Hold.py").write_text(HOLD)
    Path("config.json").write_text(json.dumps(CONFIG))
    exchange = f"venue-simulator --port={base} --set=http-port={base + 1} --data-dir=exchange --speed=0.05"
    exchange += " --source=synthetic:SOLUSDT,XRPUSDT,ADAUSDT"
    engine.run(
        "init",
        "--bot=rotation.py",
        "--param=capital=5000",
        "--wallet=10000",
        f"--exchange=binance:http://127.0.0.1:{base}",
    )
    with Path("lockstep.conf").open("a") as file:
        file.write(f"""
            deployment {{
              members = ["127.0.0.1:{base + 10}"], paper-venue = "127.0.0.1:{base + 20}", edge = "127.0.0.1:{base + 30}"
              feeds.1 = "127.0.0.1:{base + 31}", gateways.1 = "127.0.0.1:{base + 32}"
              runners.1 = "127.0.0.1:{base + 33}"
            }}
            runner.offline = true
            trading.strategies.hold {{ bot = Hold.py, freqtrade-config = config.json, parameters.capital = 1000 }}
        """)

    def printed(pattern):
        return re.findall(pattern, log.read_text())

    def bought(bot):
        return set(printed(rf"{bot}: fill of order \d+: BUY \S+ (\w+)"))

    launcher, environment = str(engine.launcher), dict(os.environ)
    with (
        background([launcher, *exchange.split()], Path("x.log"), environment),
        background([launcher, "up"], log, environment),
    ):
        wait_for(lambda: len(bought("rotation")) > 1 and printed("kept until their trades end") and bought("hold"), 600)
        assert "BTCUSDT" not in bought("rotation") and bought("hold") == {"ETHUSDT"}
        assert "0 change(s)" in engine.run("apply", "--dry-run").stdout

        Path("exit").touch()
        selected = Path("data/paper/selected-pairs.conf")
        wait_for(lambda: "released = true" in selected.read_text() and printed("unsubscribed from"), 300)
        wait_for(lambda: printed(r"removed: [\s\S]*new: [\s\S]*constructed with"), 300)
        status = engine.run("status", "--wait=60s").stdout

    bars = [int(each) for each in printed(r"bar (\d+) depth")]
    assert len(printed("constructed with")) > 2 and bars == list(range(1, len(bars) + 1)), status
    assert printed(r"bar \d+ depth 3") and len(printed("rotation: running as strategy")) == 1
