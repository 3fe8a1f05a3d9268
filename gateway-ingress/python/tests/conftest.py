"""Fixtures. Tests of the engine use the jars of the last build, and never start one."""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from manual import ROOT
from user_environment import UserEnvironment, user_environment


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("fresh combinations of test_generated_strategies.py")
    group.addoption("--first-seed", type=int, help="default: from the clock")
    group.addoption("--seeds", type=int, default=500, help="the number of combinations (default: 500)")
    group.addoption("--combination", help="runs only this combination, as a failure prints it")
    group.addoption("--no-shrink", action="store_true", help="lists the failures without shrinking any")


class Engine:
    launcher = ROOT / "lockstep"

    def run(self, *arguments: object, exit_code: int = 0) -> subprocess.CompletedProcess[str]:
        command = [str(self.launcher), *map(str, arguments)]
        process = subprocess.run(command, capture_output=True, text=True, timeout=180)
        assert process.returncode == exit_code, process.stdout + process.stderr
        return process


@pytest.fixture
def engine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Engine:
    """Also changes to an empty folder."""
    if not list(ROOT.glob("ops/cell/target/cell-*.jar")):
        assert "LOCKSTEP_REQUIRE_SERVICES" not in os.environ, "the engine is not built"
        pytest.skip("the engine is not built: run ./lockstep build")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("LOCKSTEP_NO_BUILD", "1")
    monkeypatch.setenv("LOCKSTEP_PYTHON", sys.executable)
    monkeypatch.setenv("LOCKSTEP_JAVA_OPTIONS", "-Xmx512m -XX:TieredStopAtLevel=1")
    for name in ("LOCKSTEP_HOME", "LOCKSTEP_HISTORY"):
        monkeypatch.delenv(name, raising=False)
    return Engine()


@pytest.fixture
def user() -> Iterator[UserEnvironment]:
    with user_environment() as environment:
        yield environment


@pytest.fixture
def real_candles() -> Path:
    folder = Path(os.environ.get("LOCKSTEP_DATA", "")) / "candles"
    if not (os.environ.get("LOCKSTEP_DATA") and folder.is_dir()):
        pytest.skip("needs candles in LOCKSTEP_DATA")
    return folder.resolve()
