"""Programs and bots that were written against a release keep working."""

import importlib
import inspect
import json
import os
import subprocess
from pathlib import Path

import pytest

import lockstep
from candles import write_folder
from lockstep.freqtrade.imports import INDICATORS, NAMES
from manual import ROOT

RELEASED = ROOT / "ops/compatibility/src/test/resources/released/python.txt"
NEEDS = " needs "
# The engine creates the objects of the other classes.
CREATED_BY_USERS = ("Client", "Param", "Parameter", "Limit", "TradeRules")


def describe_parameters(name, function):
    parameters = [each for each in inspect.signature(function).parameters.values() if each.name != "self"]
    for position, each in enumerate(parameters):
        if each.kind in (each.VAR_POSITIONAL, each.VAR_KEYWORD):
            yield f"{name} is {each.kind.description}"
            continue
        yield f"{name} takes {each.name}" + ("" if each.kind is each.KEYWORD_ONLY else f" at {position}")
        if each.default is each.empty:
            yield name + NEEDS + each.name


def describe(name, value):
    yield name
    if inspect.isfunction(value) or inspect.ismethod(value):
        yield from describe_parameters(name, value)
    elif inspect.ismodule(value):
        for member, each in vars(value).items():
            if not member.startswith("_") and getattr(each, "__module__", "") == value.__name__:
                yield from describe(f"{name}.{member}", each)
    elif inspect.isclass(value):
        if name.endswith(CREATED_BY_USERS):
            yield from describe_parameters(name, value.__init__)
        own = [base for base in value.__mro__ if base.__module__.startswith("lockstep")]
        for member in {member for base in own for member in (*vars(base), *inspect.get_annotations(base))}:
            if not member.startswith("_"):
                yield from describe(f"{name}.{member}", getattr(value, member, None))


def test_the_api_only_grows():
    modules = map(importlib.import_module, ["lockstep", "lockstep.client"])
    public = {name: getattr(module, name) for module in modules for name in module.__all__}
    public |= {f"freqtrade.{name}": value for name, value in NAMES.items()}
    public |= {f"qtpylib.{name}": value for name, value in INDICATORS.items()}
    today = {item for name, value in public.items() for item in describe(name, value)}
    heading, versions, *released = RELEASED.read_text().splitlines()
    assert [item for item in released if NEEDS not in item and item not in today] == []
    assert [item for item in today.difference(released) if NEEDS in item and item.split(NEEDS)[0] in released] == []
    if "LOCKSTEP_REWRITE" in os.environ:
        if lockstep.__version__ not in versions.split():
            versions += f" {lockstep.__version__}"
        RELEASED.write_text("\n".join([heading, versions, *sorted(today.union(released)), ""]))


@pytest.mark.slow
def test_a_released_bot_trades(engine):
    bot = ROOT / "ops/compatibility/src/test/stored/c04bf2de/strategies/keeper.py"
    rows = [f"2024-01-01T00:00:{second:02}Z,40000,40010,39990,40000,100" for second in range(30)]
    Path("BTCUSDT-1s.csv").write_text("\n".join(["time,open,high,low,close,volume", *rows]))
    result = json.loads(engine.run("backtest", "--json", "--bot", bot, "--source", "BTCUSDT-1s.csv").stdout)
    assert result["fills"] == 1


@pytest.mark.slow
@pytest.mark.long
def test_the_installed_package_of_a_release_gives_the_same_fills(engine, monkeypatch):
    """Needs the repository's history."""
    archive = Path("released.zip").resolve()
    subprocess.run(
        ["git", "archive", "-o", archive, "c04bf2de:gateway-ingress/python", "lockstep"], cwd=ROOT, check=True
    )
    write_folder(Path("candles"))
    Path("flip.py").write_text("""
import lockstep
print(lockstep.__file__)
class Flip(lockstep.Bot):
    timeframe = "1h"
    hour = lockstep.Param(5)
    def on_bar(self, bar):
        if bar.time.hour == self.hour:
            self.target_weight(bar.symbol, 0 if self.position(bar.symbol) else 0.3, because={"equity": self.equity})
""")
    command = ["backtest", "--json", "--bot=flip.py", "--source=candles"]
    current = engine.run(*command)
    monkeypatch.setenv("PYTHONPATH", str(archive))

    released = engine.run(*command)

    assert "released.zip" in released.stderr
    assert json.loads(released.stdout)["fillList"] == json.loads(current.stdout)["fillList"]
