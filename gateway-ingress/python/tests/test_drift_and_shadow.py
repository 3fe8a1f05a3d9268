"""`./lockstep report drift` and `./lockstep shadow`, on a one-member cell with a jar and a pushed bot."""

from __future__ import annotations

import json
import os
import re
import shutil
import signal
import subprocess
import time
import urllib.request
import zipfile
from collections.abc import Iterator
from contextlib import ExitStack
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from demo_cell.running_demo import Demo, background, reserve_ports, wait_for
from manual import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.long]

BOT = """\
import os

from lockstep import Bot, Param


class Swing(Bot):
    symbols = ["BTCUSDT.usdm"]
    timeframe = "3s"
    size = Param(0.5)
    floods = Param(False)

    def __init__(self):
        with open("pid", "w") as file:
            file.write(str(os.getpid()))

    def on_bar(self, bar):
        bars = self.state["bars"] = self.state.get("bars", 0) + 1
        self.target_position(bar.symbol, self.size * (bars % 2))
        for _ in range(50 * self.floods):
            self.buy_limit(bar.symbol, "0.017", bar.close * 1.001)
        if self.floods and os.path.exists("crash"):
            os._exit(9)
"""

JAR = """\
import io.lockstep.strategyapi.*;

public final class Turn implements PortfolioStrategy {
    public Turn(Portfolio portfolio) {
        portfolio.timeframe("3s", 1);
    }

    @Override
    public void onBar(Bars bars) {
        bars.instrument().targetPosition(bars.closeTime().getEpochSecond() % 2 * SIZE);
    }
}
"""

CELL = """
deployment.members = ["127.0.0.1:BASE"]
venue { speed = "0.2", slippage-ppm = 1000, fees-ppm.usdm-taker = 700 }
node.session-timeout = 10s
cell {
  btc { stale-after = 20s, place-within = 5s }
  instruments = [{ id = 0, venue = BINANCE_USDM, symbol = BTCUSDT }, { id = 1, venue = BINANCE_USDM, symbol = ETHUSDT }]
  shards = [
    { id = 3, account = 1, instrument = 0, limits = ${cell.btc} }
    { id = 5, account = 1, instrument = 1, limits = ${cell.btc} }
  ]
  strategies = [{ id = 1, name = turn, kind = turn, shards = [5], parameters = {}, start = true }]
}
"""


def build_jar(size: str, jar: str) -> None:
    """Compiles directly, because `strategy build` would run Maven on the whole project."""
    javac = Path(os.environ["JAVA_HOME"], "bin/javac") if "JAVA_HOME" in os.environ else "javac"
    Path("Turn.java").write_text(JAR.replace("SIZE", size))
    api = ROOT / "state-machine/strategy-api/target/classes"
    subprocess.run([javac, "-cp", api, "Turn.java"], check=True, timeout=120)
    with zipfile.ZipFile(jar, "w") as archive:
        archive.write("Turn.class")


class Deployment:
    def __init__(self, engine: Any, processes: ExitStack) -> None:
        self.run = engine.run
        self.launcher = engine.launcher
        self.processes = processes
        self.base = reserve_ports()
        self.run("init", f"--base-port={self.base}")
        with Path("lockstep.conf").open("a") as file:
            file.write(CELL.replace("BASE", str(self.base)))
        Path("swing.py").write_text(BOT)
        Path("data/strategies").mkdir(parents=True)
        build_jar("0.02", "data/strategies/turn.jar")
        build_jar("0.03", "turn-2.jar")
        self.start("up", "up")
        roles = "trader,risk,operator,developer,runner"
        self.sign_in("admin").signed_in("POST", "people", name="quant", roles=roles, principal="operator")
        self.user = self.sign_in("quant")
        self.edge = f"--edge={self.user.url}"
        for name, rights in (("runner", "read,run"), ("deploy", "read,push,strategies")):
            Path(f"{name}.key").touch(0o600)
            Path(f"{name}.key").write_text(self.user.new_key(name, rights))
        self.run("status", "--wait=100s")

    def start(self, name: str, *arguments: str) -> Any:
        command = [str(self.launcher), *arguments]
        return self.processes.enter_context(background(command, Path(f"{name}.log"), dict(os.environ)))

    def sign_in(self, person: str) -> Demo:
        link = rf"{person}\b.*(http://\S+)/#welcome=(\S+)\s"
        url, token = wait_for(lambda: re.search(link, Path("up.log").read_text())).groups()
        browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
        user = Demo(Path("data"), url, browser)
        user.signed_in("POST", "session", link=token)
        return user

    def start_bot(self) -> None:
        settings = ["name=box", f"edge-url={self.user.url}", "api-key=file:runner.key", "beside-gateway=true"]
        settings += ["offline=true", "http-port=0", "principals=secrets/operator", "strict=false"]
        settings.append(f'members=["127.0.0.1:{self.base}"]')
        self.start("runner", "bot", "runner", *(f"--set={each}" for each in settings))
        self.run("bot", "push", "swing.py", "--param=size=0.01", self.edge, "--key-file=deploy.key")
        self.user.signed_in("POST", "bots/swing/start", runner="box")

    def start_shadow(self, name: str, *arguments: str) -> Any:
        process = self.start(name, "shadow", *arguments, f"--name={name}", self.edge, "--key-file=runner.key")
        wait_for(lambda: process.poll() is not None or self.shadow(name))
        assert process.poll() is None, Path(f"{name}.log").read_text()
        return process

    def shadow(self, name: str) -> Any:
        """Empty while the edge is down, or has no report."""
        try:
            return next((each for each in self.user.signed_in("GET", "shadows")["data"] if each["name"] == name), {})
        except OSError:
            return {}

    def await_fills(self, side: str, name: str = "larger") -> None:
        """Waits for a round trip."""
        before = wait_for(lambda: self.shadow(name))[side]["fills"]
        wait_for(lambda: (report := self.shadow(name)) and report[side]["fills"] >= before + 2, 60)

    def await_event(self, text: str) -> None:
        for name in ("larger", "jar"):
            wait_for(lambda name=name: text in str(self.shadow(name).get("events")), 90)
            self.await_fills("shadow", name)

    def reject_orders(self, ppm: int) -> None:
        self.user.browser.open(f"http://127.0.0.1:{self.base + 102}/admin/faults?overloaded-1008={ppm}", b"", 60)

    def drift(self, strategy: str, *options: str) -> Any:
        report = json.loads(self.run("report", "drift", strategy, "--json", *options).stdout, parse_float=Decimal)
        assert sum(report["parts"].values()) == report["live"]["pnl"] - report["backtest"]["pnl"]
        return report


@pytest.fixture
def cell(engine: Any) -> Iterator[Deployment]:
    with ExitStack() as processes:
        cell = Deployment(engine, processes)
        cell.start_bot()
        wait_for(lambda: "fill of order" in str(cell.user.signed_in("GET", "bots/swing/logs")))
        cell.start_shadow("larger", "swing", "swing.py", "--param=size=0.02", "--offline")
        yield cell


def test_a_shadow_that_floods_and_crashes_changes_no_live_order(cell: Deployment) -> None:
    shadow = ["shadow", "swing", "swing.py", cell.edge]
    assert "exactly the rights read and run" in cell.run(*shadow, "--key-file=deploy.key", exit_code=2).stderr
    assert "READER" in cell.run(*shadow, "--key-file=runner.key", "--set=principal=operator", exit_code=2).stderr
    flood = cell.start_shadow("flood", "swing", "swing.py", "--param=floods=true", "--param=size=0", "--offline")
    wait_for(lambda: cell.shadow("flood")["shadow"]["rejections"] > 20, 30)
    Path("crash").touch()
    assert flood.wait(60) == 1
    assert "exited with code 9" in cell.shadow("flood")["failure"]
    cell.await_fills("live")

    placed = [json.loads(line) for line in Path("data/venue/venue-ledger.jsonl").read_text().splitlines()]
    sizes = {(each["symbol"], float(each["quantity"])) for each in placed if "timeInForce" in each}
    assert sizes == {("BTCUSDT", 0.01), ("ETHUSDT", 0.02)}
    assert cell.shadow("larger")["live"]["rejections"] == 0


def test_planted_faults_are_attributed(cell: Deployment) -> None:
    cell.reject_orders(1_000_000)
    wait_for(lambda: cell.shadow("larger")["live"]["rejections"], 30)
    cell.await_fills("shadow")
    cell.reject_orders(0)
    cell.await_fills("live")
    python = int(Path("data/runner/bots/swing/code/pid").read_text())
    os.kill(python, signal.SIGSTOP)
    wait_for(lambda: cell.shadow("larger")["live"].get("restriction") == "bot not responding", 30)
    cell.await_fills("shadow")
    os.kill(python, signal.SIGKILL)
    wait_for(lambda: not cell.shadow("larger")["live"].get("restriction"))
    cell.await_fills("live")

    between_bars = time.strftime("--to=%Y-%m-%dT%H:%M:%S", time.gmtime(time.time() // 3 * 3 - 2))
    bot = cell.drift("swing", between_bars, "--output=drift")
    jar = cell.drift("turn", between_bars)
    assert "bot not responding" in Path("drift/drift.html").read_text()
    for report, outages in ((bot, {("downtime", "bot not responding")}), (jar, set())):
        missed = {(each["cause"], each["detail"]) for each in report["trades"] if each["cause"] != "slippage"}
        assert missed == {("rejections", "venue error -1008"), *outages}
        assert report["parts"]["decisions"] == 0
        assert report["parts"]["slippage"] < report["parts"]["fees"] < 0
        assert float(report["suggestion"]["slippage"].removesuffix("bp")) == pytest.approx(10, abs=1)
        assert report["suggestion"]["fees"] == "7bp"
    realistic = cell.drift("swing", between_bars, *bot["suggestion"]["options"].split())
    assert abs(realistic["parts"]["slippage"]) < abs(bot["parts"]["slippage"]) / 10


def fees_of_turn() -> Decimal:
    """From the venue's ledger."""
    facts = map(json.loads, Path("data/venue/venue-ledger.jsonl").read_text().split("\n")[:-1])
    symbols, fees = {}, Decimal()
    for each in facts:
        if each["fact"] == "order":
            symbols[each["orderId"]] = each["symbol"]
        elif each["fact"] == "fill" and symbols[each["orderId"]] == "ETHUSDT":
            fees += Decimal(each["fee"])
    return fees


def test_shadows_outlast_a_halt_a_restart_and_a_restore(cell: Deployment) -> None:
    cell.start_shadow("jar", "turn", "turn-2.jar", "--offline")
    cell.run("backup", "--from=data/node-0", "--to=backup")
    cell.await_fills("live")
    cell.user.signed_in("POST", "kills")
    wait_for(lambda: cell.shadow("jar")["live"].get("restriction") == "trading halted", 30)
    cell.await_fills("shadow")
    before = cell.shadow("jar")
    earlier_fees = fees_of_turn() - Decimal(before["live"]["fees"])

    cell.run("process", "stop", "member-0")
    time.sleep(3)  # a shorter gap in the log is not reported, and a restart can be faster
    cell.run("process", "start", "member-0")
    cell.await_event("cell down")

    cell.run("process", "stop", "member-0")
    shutil.move("data/node-0", "lost")
    cell.run("backup", "--from=backup", "--to=data/node-0")
    cell.run("process", "start", "member-0")
    cell.await_event("The cell was restored")
    after = cell.shadow("jar")
    assert (after["state"], after["since"]) == ("RUNNING", before["since"])
    # The restored cell books the lost fills again, which must count once. Its halt lets the strategy close.
    wait_for(lambda: not cell.shadow("jar")["live"]["positions"])
    cell.await_fills("shadow", "jar")
    assert Decimal(cell.shadow("jar")["live"]["fees"]) == fees_of_turn() - earlier_fees

    cell.run("strategy", "deploy", "turn-2.jar", "--cell=lockstep.conf", "--offline")
    wait_for(lambda: cell.shadow("jar")["live"]["version"] == after["shadow"]["version"], 30)
