"""A Freqtrade strategy that is pushed to a running demo."""

import os
import re
import signal
import zipfile
from pathlib import Path

import pytest

from demo_cell.dry_run import DryRun
from demo_cell.running_demo import background, wait_for
from lockstep import Client

# It enters once, and only another process closes the trade.
STRATEGY = """
import os
from freqtrade.strategy import IStrategy, Trade

class Once(IStrategy):
    timeframe = "1s"
    stoploss = -0.2

    def populate_entry_trend(self, frame, metadata):
        return frame.assign(enter_long=1, enter_tag="always")

    def confirm_trade_entry(self, **kwargs):
        return not Trade.get_trades_proxy(is_open=False)

    def custom_exit(self, trade, **kwargs):
        pids = trade.get_custom_data("pids", [])
        trade.set_custom_data("pids", [*pids, os.getpid()][:3] if trade.amount else [])
        if len(pids) == 3:
            print(f"{trade.enter_tag} in {pids[0]}")
            return pids[0] != os.getpid()
"""
BETWEEN_CLOSES = """
from freqtrade.strategy import IStrategy

class Between(IStrategy):
    timeframe = "6s"
    callback_timeframe = "2s"
    stoploss = -0.2

    def populate_entry_trend(self, frame, metadata):
        print("analysed", metadata["pair"], int(frame.date.iloc[-1].timestamp()))
        return frame.assign(enter_long=1)

    def custom_exit(self, pair, current_time, current_rate, **kwargs):
        last = self.dp.get_analyzed_dataframe(pair, self.timeframe)[0].iloc[-1]
        print("called at age", (current_time - last.date).seconds, "with the close:", current_rate == last.close)
"""
CONFIG = '{"stake_amount": 100, "exchange": {"pair_whitelist": ["BTC/USDT"], "secret": "s3cr3t"}}'


@pytest.mark.slow
@pytest.mark.long
def test_a_trade_survives_a_crash(demo, engine, monkeypatch):
    Path("Once.py").write_text(STRATEGY)
    Path("config.json").write_text(CONFIG)
    key = demo.new_key("freqtrade-user", "read,push,strategies")
    monkeypatch.setenv("LOCKSTEP_URL", demo.url)
    monkeypatch.setenv("LOCKSTEP_API_KEY", key)
    client = Client(demo.url, key, timeout=120)

    def sides():
        return sorted({(each["side"].lower(), each["order"]) for each in client.fills(strategy="once")})

    runner = [str(engine.launcher), "bot", "runner", f"--config={demo.directory / 'runner.conf'}"]
    with background(runner, Path("runner.log"), {**os.environ, "LOCKSTEP_API_KEY": demo.new_key("once", "run")}):
        wait_for(lambda: client.runners() and client.strategies())  # the demo has configured its cell
        engine.run("bot", "push", "Once.py", "--freqtrade-config=config.json", "--set=maxSignalAgeNs=60s")
        engine.run("bot", "start", "once", "--wait")
        holder = wait_for(lambda: re.search(r"always in (\d+)", str(client.bot_logs("once", limit=1000))))
        os.kill(int(holder[1]), signal.SIGKILL)
        wait_for(lambda: len(sides()) > 1)
        engine.run("bot", "stop", "once", "--wait")

    assert [side for side, _ in sides()] == ["buy", "sell"]
    packages = map(zipfile.ZipFile, demo.directory.glob("node-0/bot-packages/*.zip"))
    content = b"".join(package.read(name) for package in packages for name in package.namelist())
    assert b"stake_amount" in content and b"s3cr3t" not in content


@pytest.mark.slow
@pytest.mark.long
def test_callbacks_run_between_the_closes_without_a_new_analysis(engine):
    Path("Between.py").write_text(BETWEEN_CLOSES)
    Path("config.json").write_text(CONFIG)
    cell = DryRun(engine, "Between.py", "", "--freqtrade-config=config.json")
    expected = {("6", "True"), ("8", "False"), ("10", "False")}

    def calls():
        return set(cell.printed(r"called at age (\d+) with the close: (\w+)"))

    with cell.running():
        wait_for(lambda: calls() >= expected, 600, 1)
        cell.await_more("analysed")

    analysed = cell.printed(r"analysed (\S+ \d+)")
    assert len(analysed) == len(set(analysed)) and ("6", "False") not in calls()
