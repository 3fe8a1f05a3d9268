"""Every command acts on its own folder's cell, beside a second cell. Needs Linux."""

import json
import os
import pty
import re
import signal
import subprocess
from collections.abc import Iterator
from contextlib import AbstractContextManager
from pathlib import Path

import pytest

from demo_cell.running_demo import background, reserve_ports, wait_for
from manual import ROOT

pytestmark = pytest.mark.long

LAUNCHER = str(ROOT / "lockstep")
TIMEOUT_SECONDS = 300
BOT = """
from lockstep import Bot

class Hold(Bot):
    symbols = ["BTCUSDT"]
    timeframe = "5s"

    def on_start(self):
        print("on_start was called")

    def on_bar(self, bar):
        if not self.position(bar.symbol).quantity:
            self.target_weight(bar.symbol, 0.5)
"""
# Each succeeds in the folder of a running cell, and fails in a folder that only has the same ports.
COMMANDS = (
    *("status", "doctor", "sign-in", "top --once", "account check", "venue-simulator deposit 5 USDT"),
    *("command show", "command checkpoint", "apply"),
    *("bot list", "bot logs hold", "pnl", "report", "certify"),
    *("archive why last fill", "archive verify", "archive wire", "archive log --type FillApplied"),
    *("bot stop hold", "halt", "close --shard 0", "kill", "resume --yes"),
)
# Each fails in that folder too. In the cell's own, it would run on, or stop or change the cell.
OTHER_COMMANDS = (
    *("shadow hold hold.py", "bot push hold.py", "bot run hold.py --offline", "strategy stop hold", "upgrade"),
    *("process stop member-0", "process restart gateway-1", "replace --id 0", "rejoin", "shrink", "risk status"),
)


class Folder:
    def __init__(self, name: str) -> None:
        self.path = Path(name).absolute()
        self.path.mkdir()
        self.file = self.path / "lockstep.conf"
        (self.path / "hold.py").write_text(BOT)

    def run(self, arguments: str, succeeds: bool = True) -> str:
        words = [LAUNCHER, *arguments.split()]
        done = subprocess.run(words, cwd=self.path, input=b"", capture_output=True, timeout=TIMEOUT_SECONDS)
        output = (done.stdout + done.stderr).decode()
        print(f"{self.path.name}$ lockstep {arguments}\n{output[:2000]}")
        assert (done.returncode == 0) == succeeds
        return output

    def start(self, arguments: str) -> AbstractContextManager[subprocess.Popen[bytes]]:
        words = ["env", "-C", str(self.path), LAUNCHER, *arguments.split()]
        return background(words, self.path.with_suffix(".log"), dict(os.environ))

    def await_output(self, text: str) -> None:
        wait_for(lambda: text in self.path.with_suffix(".log").read_text(), TIMEOUT_SECONDS, 0.2)

    def edit(self, pattern: str, replacement: str) -> None:
        self.file.write_text(re.sub(pattern, replacement, self.file.read_text(), count=1))

    def files(self) -> set[str]:
        return {str(each.relative_to(self.path)) for each in self.path.rglob("*") if each.is_file()}


@pytest.fixture
def folder(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Folder]:
    request.getfixturevalue("engine")
    monkeypatch.setenv("XDG_STATE_HOME", str(Path("state").absolute()))
    monkeypatch.delenv("SUDO_USER", raising=False)
    yield Folder("my cell")
    for log in Path().glob("*.log"):
        print(log.read_text()[-3000:])


def await_fill(venue: Path) -> None:
    ledger = venue / "venue-ledger.jsonl"
    wait_for(lambda: ledger.exists() and '"fact":"fill"' in ledger.read_text(), TIMEOUT_SECONDS, 0.5)


def test_commands_stay_in_their_folder(folder: Folder) -> None:
    other, base = Folder("other"), reserve_ports()
    shift = reserve_ports() - base
    for each in (folder, other):
        each.run(f"init --bot hold.py --synthetic --base-port={base}")
    with folder.start("up"):
        await_fill(folder.path / "data/paper/venue")
        assert str(folder.file) in other.run("up", succeeds=False)
        for command in (*COMMANDS, *OTHER_COMMANDS):
            assert not re.search("hold can trade|Exception|restarting", other.run(command, succeeds=False))
        for command in ("logs", "down", "reset --yes"):
            assert "hold" not in other.run(command)
        assert not list(folder.path.rglob("kill.d/*"))
        assert not json.loads(folder.run("status --json"))["restrictions"]

        with folder.start("shadow hold hold.py --offline"):
            folder.await_output("reading the log")
        output = {command: folder.run(command) for command in COMMANDS}
        assert "1 strategies" in output["apply"] and "warning" not in output["apply"]
        assert "unlimited" in output["command show"] and "on_start was called" in output["bot logs hold"]
        folder.file.write_text("{")
        folder.run("kill")

        other.file.write_text(re.sub(r"(?<=0\.1:)\d+", lambda port: str(int(port[0]) + shift), other.file.read_text()))
        with other.start("up"):
            await_fill(other.path / "data/paper/venue")
            assert "RUNNING" in other.run("bot list")


def test_apply_names_the_edits_without_effect(folder: Folder) -> None:
    folder.run(f"init --bot hold.py --synthetic --base-port={reserve_ports()}")
    with folder.start("up"):
        await_fill(folder.path / "data/paper/venue")
        (folder.path / "hold.py").write_text(BOT.replace("was called", "ran again"))
        folder.edit("daily-loss = .*", 'backstop = "3%"')
        folder.edit("full-recording = false", "full-recording = TRUE")
        output = folder.run("apply")
        for text in ("backstop = 3%", "daily-loss is not in the file", "changes in feed", "a call of on_start"):
            assert text in output
        folder.run("bot stop hold --wait")
        folder.run("bot start hold --wait")
        wait_for(lambda: "on_start ran again" in folder.run("bot logs hold"), 60, 2)


def test_up_finishes_an_interrupted_first_apply(folder: Folder) -> None:
    folder.run(f"init --strategy momentum --pairs BTC/USDT --synthetic --base-port={reserve_ports()}")
    # The cell rejects this quantity after the strategy is defined, and before it is started.
    folder.edit("parameters = {", 'parameters = { quantityLots = "0.000000001",')
    with folder.start("up"):
        folder.await_output("must be a multiple")
    folder.edit("0.000000001", "0.001")
    with folder.start("up"):
        folder.await_output("1 of them started now")
    assert not list(folder.path.rglob("first-apply"))


def test_init_at_a_terminal_avoids_a_stopped_cell(folder: Folder) -> None:
    both = (folder, Folder("other"))
    controller, terminal = pty.openpty()
    with open(controller), open(terminal):
        for each in both:
            subprocess.run([LAUNCHER, "init"], cwd=each.path, stdin=terminal, stdout=terminal, timeout=60, check=True)
    first, second = (set(re.findall(r"127.0.0.1:\d+", each.file.read_text())) for each in both)
    assert first and first.isdisjoint(second)


def test_go_live_keeps_sizes_and_secrets(folder: Folder) -> None:
    base, exchange = reserve_ports(), Folder("exchange")
    with exchange.start(f"venue-simulator --port {base + 180} --set http-port={base + 181} --data-dir ."):
        folder.run(f"init --bot hold.py --synthetic --base-port={base}")
        folder.edit(r"\Z", f'runner.offline = true\nnetwork.servers.binance.testnet = "http://127.0.0.1:{base + 180}"')
        exchange.await_output("paper venue started")
        before = folder.files()
        words = [LAUNCHER, "go-live", "--testnet"]
        with subprocess.Popen(words, cwd=folder.path, stdin=subprocess.PIPE, bufsize=0) as interrupted:
            assert interrupted.stdin
            interrupted.stdin.write(b"key\nsecret\n\n")
            wait_for((folder.path / "secrets/testnet/account-0.key").exists, TIMEOUT_SECONDS, 0.1)
            interrupted.send_signal(signal.SIGTERM)
            interrupted.wait(60)
        assert folder.files() == before

        subprocess.run(words, cwd=folder.path, input=b"key\nsecret\n\nn\ny\ny\n", timeout=TIMEOUT_SECONDS, check=True)
        with folder.start("up"):
            await_fill(exchange.path)
    facts = map(json.loads, (exchange.path / "venue-ledger.jsonl").read_text().splitlines())
    bought = sum(float(each["quantity"]) * float(each["price"]) for each in facts if each["fact"] == "fill")
    assert bought == pytest.approx(500, rel=0.05)
    subprocess.run(["git", "init", "-q"], cwd=folder.path, timeout=60, check=True)
    staged = subprocess.check_output(["git", "add", "-n", "."], cwd=folder.path, timeout=60, text=True)
    assert "hold.py" in staged and "secrets" not in staged and "data/" not in staged
