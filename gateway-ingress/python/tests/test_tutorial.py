"""Follows the README and the tutorial, and backtests the examples. LOCKSTEP_REWRITE=1 renews the report's picture."""

import json
import os
import re
import shlex
import subprocess
from pathlib import Path

import lockstep_wheels as wheels
import pytest

from conftest import Engine
from demo_cell.running_demo import wait_for
from manual import ROOT, python_blocks
from manual_shell import ManualShell, Step, steps
from user_environment import UserEnvironment

EXAMPLES = ROOT / "ops/examples"
TUTORIAL = ROOT / "ops/docs/start/tutorial.md"
GO_LIVE_ANSWERS = "key\nsecret\n\nn\ny\ny\n"


@pytest.fixture
def wheel_user(engine: Engine, user: UserEnvironment) -> UserEnvironment:
    engine.run("package", "--directory", "installation")
    user.pip("install", "--no-compile", next(wheels.release(user.home, Path("installation"))))
    user.variables["LOCKSTEP_NO_BUILD"] = "1"
    return user


def renew_picture(report: Path) -> None:
    picture = ROOT / "ops/docs/images/tutorial-report.webp"
    options = ["--headless", "--no-sandbox", "--hide-scrollbars", "--window-size=1280,860", f"--screenshot={picture}"]
    subprocess.run(["chromium", *options, report.as_uri()], check=True, capture_output=True, timeout=180)


def test_the_tutorial_shows_the_example() -> None:
    assert python_blocks("start/tutorial.md") == [(EXAMPLES / "rotation.py").read_text()]


@pytest.mark.slow
def test_every_example_trades_and_is_labelled_synthetic(engine: Engine) -> None:
    Path("ops").symlink_to(ROOT / "ops")
    sample, *backtests = (shlex.split(step.command)[1:] for step in steps(EXAMPLES / "README.md"))
    engine.run(*sample, "--days=60")

    results = [json.loads(engine.run(*backtest, "--json").stdout) for backtest in backtests]

    assert len(results) == len({*EXAMPLES.rglob("*.py")} - {EXAMPLES / "funding.py"})  # test_hedging.py runs that
    assert all(result["trades"] > 2 and "synthetic" in result["warnings"][0] for result in results)


@pytest.mark.slow
@pytest.mark.long
def test_the_tutorial(wheel_user: UserEnvironment) -> None:
    (wheel_user.home / "rotation.py").write_text(python_blocks("start/tutorial.md")[0])
    ledger = wheel_user.home / "stand-in/venue-ledger.jsonl"
    with ManualShell(wheel_user) as shell:
        shell.callback(wheel_user.run, "lockstep", "down")
        has_live_prices = False
        for step in steps(TUTORIAL):
            has_live_prices |= step.command.startswith("lockstep up")
            shell.run(step, GO_LIVE_ANSWERS, has_exact_numbers=not has_live_prices)

        wait_for(lambda: re.search(r'"side":"SELL","type":"MARKET"', ledger.read_text()))
    if "LOCKSTEP_REWRITE" in os.environ:
        renew_picture(wheel_user.home / "result/report.html")


@pytest.mark.slow
@pytest.mark.long
def test_the_readme(engine: Engine, wheel_user: UserEnvironment) -> None:
    """test_packages.py runs its pip command. The wheel has no simulator, so that runs in the clone."""
    with ManualShell(wheel_user) as shell:
        for step in steps(ROOT / "README.md"):
            program, *arguments = shlex.split(step.command)
            if program in ("export", "pip") or arguments[0] == "test":
                continue
            if arguments[0] == "simulate":
                engine.run(*arguments)
            elif arguments == ["demo"]:
                shell.run(Step("lockstep demo --for 5s --data-dir data/demo", "nothing lost"))
            elif arguments == ["up"]:
                shell.run(Step(step.command, "running as"))
                shell.stop("up")  # the reader's Ctrl-C
            else:
                shell.run(step)
