"""Installs the wheels into new environments. LOCKSTEP_TEST_WHEEL selects a wheel of ./lockstep package."""

import json
import os
import shutil
import subprocess
import sys
import venv
from pathlib import Path

import numpy
import pytest

import lockstep
from candles import write_folder
from conftest import Engine
from manual import ROOT, python_blocks

pytestmark = pytest.mark.slow

# Like ops/package/build, except that the runtime only starts the JDK, because jlink takes too long for a test.
STAGE = r"""
set -eu
is_package= home=$PWD
. ops/launcher/jvm.sh
. ops/package/libraries.sh
mkdir -p "$1"/{bin,ops,runtime/bin}
stage_libraries "$1/lib" cell
cp lockstep "$1/bin"
cp -r ops/launcher ops/config "$1/ops"
cp "$commands" "$1/ops/launcher"
printf '#!/bin/sh\nexec "%s" "$@"\n' "$2" >"$1/runtime/bin/java"
chmod +x "$1/runtime/bin/java"
"""


def run(*command: object, **options: object) -> str:
    process = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=300, **options)
    assert process.returncode == 0, process.stdout + process.stderr
    return process.stdout


def build(*installation: Path) -> Path:
    pytest.importorskip("tomllib")
    return Path(run(sys.executable, ROOT / "ops/package/build_wheel.py", ".", *installation).strip())


def install(wheel: Path) -> Path:
    """Returns the programs of an environment with only the wheel and NumPy."""
    pytest.importorskip("pip")
    venv.create("clean", symlinks=True)
    programs = Path("clean/bin").absolute()
    pip = [sys.executable, "-m", "pip", "--python", programs / "python"]
    run(*pip, "install", "--no-index", "--no-deps", "--no-compile", wheel)
    for folder in Path(numpy.__file__).parents[1].glob("numpy*"):
        (next(Path("clean").glob("lib/*/site-packages")) / folder.name).symlink_to(folder)
    return programs


def path_without_java(programs: Path) -> str:
    Path("tools").mkdir()
    for name in ("bash", "readlink", "dirname", "sed", "awk", "sort", "cmp", "locale"):
        Path("tools", name).symlink_to(shutil.which(name) or name)
    return f"{programs}:{Path('tools').absolute()}"


def test_the_engine_wheel_backtests_without_java_on_the_path(engine: Engine, tmp_path: Path) -> None:
    if "LOCKSTEP_TEST_WHEEL" in os.environ:
        wheel = ROOT / os.environ["LOCKSTEP_TEST_WHEEL"]
    else:
        if sys.platform != "linux" or "JAVA_HOME" not in os.environ:
            pytest.skip("needs Linux and JAVA_HOME")
        run("bash", "-c", STAGE, "stage", tmp_path / "staged", Path(os.environ["JAVA_HOME"], "bin/java"), cwd=ROOT)
        wheel = build(tmp_path / "staged")
    programs = install(wheel)
    candles = ROOT.parent / "shared" / "data" / "candles"
    if not candles.is_dir():
        write_folder(candles := Path("candles"))
    Path("cross.py").write_text(python_blocks("strategies/python.md")[0])

    command = ["lockstep", "backtest", "--bot", "cross.py", "--source", candles, "--json"]
    result = json.loads(run(*command, env={"PATH": path_without_java(programs)}))

    assert result["trades"] > 2
    assert result["version"] == f"Lockstep {lockstep.__version__}"


def test_the_pure_wheel_is_typed_and_names_what_it_lacks(engine: Engine) -> None:
    wheel = build()
    programs = install(wheel)
    environment = {"PATH": str(programs)}

    command = subprocess.run(["lockstep", "demo"], env=environment, capture_output=True, text=True, timeout=60)
    script = [programs / "python", "-c", "from lockstep import *; history('BTCUSDT')"]
    research = subprocess.run(script, env=environment, capture_output=True, text=True, timeout=60)

    assert wheel.name == f"lockstep-{lockstep.__version__}-py3-none-any.whl"
    assert list(Path("clean").glob("lib/*/site-packages/lockstep/py.typed"))
    assert command.returncode == 2 and "set LOCKSTEP_HOME" in command.stderr
    assert "lockstep.history returns DataFrames and needs pandas" in research.stderr
