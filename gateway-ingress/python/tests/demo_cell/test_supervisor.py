"""`./lockstep bot` and a runner, against a running demo."""

from __future__ import annotations

import os
import re
import signal
import subprocess
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from demo_cell.running_demo import Demo, background, wait_for
from lockstep import Client

pytestmark = pytest.mark.slow

HOLDER = """\
import os

from helper import QUANTITY
from lockstep import Bot, Param


class Holder(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "1s"
    number = Param(1)

    def on_bar(self, bar):
        if self.number == 2:
            raise RuntimeError("broken version")
        print(f"pid {os.getpid()} secrets {[name for name in os.environ if 'KEY' in name]}")
        if not self.position(bar.symbol).quantity:
            self.target_position(bar.symbol, QUANTITY)
"""

IDLE = """\
from lockstep import Bot


class Late(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "1s"

    def on_bar(self, bar):
        pass
"""


def test_a_bot_is_pushed_restarted_rolled_back_and_stopped(demo: Demo, engine: Any, tmp_path: Path) -> None:
    operator = demo.new_key("bot-operator", "read,strategies")
    developer = demo.new_key("bot-developer", "read,push")
    client = Client(demo.url, operator, timeout=120)

    def bot(key: str, *arguments: str, exit_code: int = 0) -> str:
        environment = {**os.environ, "LOCKSTEP_URL": demo.url, "LOCKSTEP_API_KEY": key}
        command = [str(engine.launcher), "bot", *arguments]
        result = subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=200, check=False
        )
        assert result.returncode == exit_code, result.stdout + result.stderr + log()
        return result.stdout + result.stderr

    def log() -> str:
        return "\n".join(line["text"] for each in client.bots() for line in client.bot_logs(each["name"], limit=1000))

    def states() -> list[tuple[str, str, str | None]]:
        return [(each["name"], each["state"], each.get("strategyState")) for each in client.bots()]

    def pids() -> list[str]:
        """The processes that have run the first version, in order."""
        return list(dict.fromkeys(re.findall(r"pid (\d+) secrets \[\]", log())))

    environment = {**os.environ, "LOCKSTEP_API_KEY": demo.new_key("runner", "run"), "VENUE_KEY": "secret"}
    runner = [str(engine.launcher), "bot", "runner", f"--config={demo.directory / 'runner.conf'}"]
    with background(runner, tmp_path / "runner.log", environment):
        bot("", "new", "holder")
        assert 'needs the right "push"' in bot(operator, "push", "holder", exit_code=1)
        (tmp_path / "holder/bot.py").write_text(HOLDER)
        assert "bot.py:3" in bot(developer, "push", "holder", exit_code=1)
        (tmp_path / "holder/helper.py").write_text('QUANTITY = "0.001"\n')
        assert "version 1, stopped" in bot(developer, "push", "holder")
        assert len(list(demo.directory.glob("node-*/bot-packages/*.zip"))) == 3

        wait_for(client.runners)
        assert "holder is RUNNING" in bot(operator, "start", "holder", "--wait")
        wait_for(lambda: client.fills(strategy="holder"))
        killed = wait_for(pids)[-1]
        os.kill(int(killed), signal.SIGKILL)
        wait_for(lambda: pids()[-1] != killed)
        assert "[runner] failed: exit code 4; restarting in 1 s" in log()

        bot(developer, "push", "holder", "--param", "number=2")
        wait_for(lambda: "broken version" in log())
        before = pids()
        assert "version 1, started on runner demo" in bot(operator, "rollback", "holder")
        wait_for(lambda: pids() != before and client.bots()[0]["state"] == "RUNNING")
        assert re.search(r"holder +RUNNING +RUNNING +demo +1 ", bot(operator, "list", "holder"))

        assert "holder is STOPPED" in bot(operator, "stop", "holder", "--wait")
        assert client.bots()[0]["strategyState"] == "PAUSED"
        assert "bot.py:14" in bot(operator, "logs", "holder")
        assert sum(fill["quantity"] for fill in client.fills(strategy="holder")) == Decimal("0.001")

        # The engine rejects this timeout, so the first process ends after its claim, and before the strategy's start.
        (tmp_path / "late.py").write_text(IDLE)
        bot(developer, "push", "late.py", "--param", "heartbeatTimeoutNs=1s")
        bot(operator, "start", "late")
        wait_for(lambda: ("late", "BACKOFF", "STOPPED") in states())
        bot(developer, "push", "late.py", "--param", "heartbeatTimeoutNs=30s")
        wait_for(lambda: ("late", "RUNNING", "RUNNING") in states())
        bot(operator, "stop", "late", "--wait")
