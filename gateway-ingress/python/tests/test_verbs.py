"""A dry run's second day: at a terminal, in the background, with a crashing bot, and starting over."""

import json
import os
import pty
import re
import select
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.request import urlopen

import pytest

from conftest import Engine
from demo_cell.running_demo import reserve_ports, wait_for
from manual import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.long]

TIMEOUT_SECONDS = 150


class Terminal:
    def __init__(self, process: subprocess.Popen[bytes], device: int) -> None:
        self.process, self.device, self.text = process, device, ""

    def expect(self, text: str) -> None:
        def is_shown() -> bool:
            with suppress(OSError):
                if select.select([self.device], [], [], 0)[0]:
                    self.text += os.read(self.device, 1 << 16).decode(errors="replace")
            return text in self.text

        wait_for(is_shown, TIMEOUT_SECONDS)


@contextmanager
def terminal(engine: Engine, *arguments: str) -> Iterator[Terminal]:
    ours, theirs = pty.openpty()
    with subprocess.Popen([engine.launcher, *arguments], stdin=theirs, stdout=theirs, stderr=theirs) as process:
        opened = Terminal(process, ours)
        try:
            yield opened
        finally:
            process.terminate()
            print(opened.text)
    os.close(ours)
    os.close(theirs)


def sign_in(output: str) -> str:
    url, token = re.findall(r"(http://\S+)/#welcome=(\w+)", output)[0]
    with urlopen(f"{url}/v1/session", json.dumps({"link": token}).encode(), TIMEOUT_SECONDS) as response:
        return str(json.load(response)["person"])


@pytest.fixture
def bot(engine: Engine) -> Iterator[Path]:
    file = Path("rotation.py")
    file.write_text((ROOT / "ops/examples/rotation.py").read_text())
    engine.run("init", f"--bot={file}", "--exchange=binance", "--synthetic", f"--base-port={reserve_ports()}")
    yield file
    engine.run("down")


def test_the_second_day(engine: Engine, bot: Path) -> None:
    with terminal(engine, "up") as up:
        up.expect("rotation: filled BUY")
        up.expect("rotation can trade")
        with terminal(engine, "down") as down:
            down.expect("[y/N]")
            os.write(down.device, b"n\n")
            down.expect("nothing was stopped")
        up.process.terminate()  # like Ctrl-C, whose signal is ignored if the tests run in the background
        up.expect("This suspends stops")
    assert "INFO" not in up.text

    detached = engine.run("up", "--detach").stdout
    assert "rotation can trade" in detached and "filled" not in detached
    assert "already running" in engine.run("up", "-d").stdout
    assert sign_in(up.text) == sign_in(engine.run("sign-in").stdout) == "operator"
    assert sign_in(engine.run("edge", "--link=admin").stdout) == "admin"
    bot.write_text(bot.read_text().replace("self.rotate()", "self.rotat()", 1))  # on_start runs only in a new cell
    with terminal(engine, "logs", "-f", "rotation") as logs:
        assert "WARN" not in engine.run("apply", "--yes").stderr
        logs.expect("in epoch 3")
    assert "is stopped" in engine.run("down").stdout
    assert re.findall(".* (?:WARN|ERROR) .*", engine.run("logs", "-n", "1000").stdout) == []

    engine.run("reset", "--yes")
    with terminal(engine, "up") as up:
        up.expect("in on_start")
        up.expect("self.rotat()")
        assert "position:" not in up.text
        engine.run("reset", "--yes")
        up.process.wait(TIMEOUT_SECONDS)
