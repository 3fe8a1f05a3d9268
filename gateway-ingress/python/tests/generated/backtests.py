"""Backtests combinations through their API, one on each symbol, and labels the fills."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import zipfile
from functools import cache
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from generated.combinations import Combination
from lockstep import engine
from manual import ROOT

# A JSON result lists this many trades. A report has all, but on ticks it also writes each position at each second.
MAX_TRADES = 5_000
_STAKE = 1_000
_HERE = Path(__file__).parent
_COPIED = ("side", "leverage", "addition", "exit", "then_market", "reprices", "follows_average")
_DISTANCES = ("entry_limit", "addition_limit", "exit_limit", "stop", "target", "trailing", "activation")


def rule(combination: Combination, unit: float) -> dict[str, Any]:
    """What the strategies read: distances are fractions of the price, and times are seconds."""
    distances = {name: getattr(combination, name) for name in _DISTANCES}
    return {
        **{name: getattr(combination, name) for name in _COPIED},
        **{name: value and round(value * unit, 6) for name, value in distances.items()},
        "stake": _STAKE,
        "bar_seconds": combination.bar_seconds,
        "timeout_seconds": round(combination.timeout * combination.candle_seconds),
        "exit_phase": combination.exit_phase,
    }


def backtest(combinations: list[Combination], unit: float, *sources: list[Path]) -> list[list[pd.DataFrame]]:
    """Each source has a file for each combination. Returns the fills for each source and combination."""
    symbols = [f"C{number}XUSDT" for number in range(len(combinations))]
    rules = {symbol: rule(each, unit) for symbol, each in zip(symbols, combinations, strict=True)}
    with tempfile.TemporaryDirectory() as name:
        folder, results = Path(name), []
        strategy = _write_strategy(combinations[0].api, rules, folder)
        for number, files in enumerate(sources):
            data = folder / str(number) / "usdm"
            data.mkdir(parents=True)
            for symbol, file in zip(symbols, files, strict=True):
                (data / f"{symbol}.csv").symlink_to(file)
            options = [f"--source={data}", "--fees=0bp", "--capital=1000000", "--json"]
            fills = _fills(json.loads(engine.run(["backtest", *strategy, *options])))
            results.append([fills[fills.symbol == symbol] for symbol in symbols])
    return results


def _write_strategy(api: str, rules: dict[str, dict[str, Any]], folder: Path) -> list[str]:
    """Returns the options that select it."""
    if api == "java":
        return [f"--strategy={_build_jar(rules, folder)}"]
    (folder / "rules.json").write_text(json.dumps(rules))
    if api == "python":
        return [f"--bot={shutil.copy(_HERE / 'python_bot.py', folder)}"]
    margin = "isolated" if any(each["leverage"] > 1 for each in rules.values()) else "cross"
    config = folder / "config.json"
    config.write_text(json.dumps({"trading_mode": "futures", "margin_mode": margin, "fee": 0, "max_open_trades": -1}))
    return [f"--bot={shutil.copy(_HERE / 'freqtrade_strategy.py', folder)}", f"--freqtrade-config={config}"]


def _build_jar(rules: dict[str, dict[str, Any]], folder: Path) -> Path:
    """Compiles directly, because `strategy build` would run Maven."""
    arguments = {symbol: json.dumps([*each.values()])[1:-1] for symbol, each in rules.items()}
    cases = "".join(f'case "{symbol}" -> new Generated.Rule({each});' for symbol, each in arguments.items())
    body = f"return switch (symbol) {{ {cases.replace('null', 'Double.NaN')} default -> null; }};"
    (folder / "Rules.java").write_text(f"final class Rules {{ static Generated.Rule of(String symbol) {{ {body} }} }}")
    options = ["-J-XX:TieredStopAtLevel=1", "-cp", ROOT / "state-machine/strategy-api/target/classes", "-d", folder]
    subprocess.run([_javac(), *options, _HERE / "Generated.java", folder / "Rules.java"], check=True, timeout=180)
    with zipfile.ZipFile(folder / "generated.jar", "w") as jar:
        for file in folder.glob("*.class"):
            jar.write(file, file.name)
    return folder / "generated.jar"


@cache
def _javac() -> Path:
    """That of the JDK which the launcher finds."""
    environment = os.environ | {"LOCKSTEP_JAVA_OPTIONS": "-XshowSettings:properties -version"}
    process = subprocess.run([engine.launcher(), "--version"], env=environment, capture_output=True, text=True)
    return Path(re.findall(r"java\.home = (.*)", process.stderr)[0], "bin", "javac")


def _fills(result: dict[str, Any]) -> pd.DataFrame:
    """The quantity is negative for a sale. The role is entry, addition, partial exit, or exit with its reason."""
    assert not result["halted"], result["warnings"]
    assert result["fillList"], result["warnings"] + result["whyNot"]
    fills, trades = pd.DataFrame(result["fillList"]), pd.DataFrame(result["tradeList"])
    trades = trades[trades.exitType != "open"]
    assert (len(fills), len(trades)) == (result["fills"], result["trades"]), "the result does not list everything"
    fills = fills.astype(dict.fromkeys(["quantity", "price", "position", "realised"], float))
    fills["time"] = pd.to_datetime(fills.time, utc=True, format="ISO8601")
    fills["quantity"] *= np.where(fills.side == "buy", 1, -1)
    conditions = [fills.position == fills.quantity, fills.position * fills.quantity > 0]
    fills["role"] = np.select(conditions, ["entry", "addition"], "partial exit")
    for symbol, reasons in trades.groupby("symbol").exitType:
        fills.loc[(fills.symbol == symbol) & (fills.position == 0), "role"] = ("exit by " + reasons).to_numpy()
    return fills
