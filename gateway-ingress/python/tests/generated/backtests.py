"""Backtests combinations through their API, one on each symbol, and labels the fills."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import zipfile
from dataclasses import dataclass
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


@dataclass(frozen=True)
class Outcome:
    """The result of one combination. `worst` and `best` are the ends of its printed range."""

    fills: pd.DataFrame
    worst: float
    best: float


def rule(combination: Combination, unit: float) -> dict[str, Any]:
    """What the strategies read: distances are fractions of the price, and times are seconds."""
    distances = {name: getattr(combination, name) for name in _DISTANCES}
    of_bots = {
        **{name: round(getattr(combination, name) * unit, 6) for name in ("timer_stop", "timer_trailing", "basis")},
        **{name: getattr(combination, name) for name in ("own_hedge", "slices", "maker_seconds")},
        "timer_seconds": round(combination.timer * combination.candle_seconds),
    }
    return {
        **{name: getattr(combination, name) for name in _COPIED},
        **{name: value and round(value * unit, 6) for name, value in distances.items()},
        "stake": _STAKE,
        "bar_seconds": combination.bar_seconds,
        "timeout_seconds": round(combination.timeout * combination.candle_seconds),
        "exit_phase": combination.exit_phase,
        **(of_bots if combination.api == "python" else {}),
    }


def backtest(combinations: list[Combination], unit: float, *sources: list[Path]) -> list[list[pd.DataFrame]]:
    """Each source has a file for each combination. Returns the fills for each source and combination."""
    runs = outcomes(combinations, unit, *({"": files} for files in sources))
    return [[each.fills for each in run] for run in runs]


def outcomes(combinations: list[Combination], unit: float, *sources: dict[str, list[Path]]) -> list[list[Outcome]]:
    """Each source has, by exchange, a file for each combination."""
    symbols = [f"C{number}XUSDT" for number in range(len(combinations))]
    rules = {symbol: rule(each, unit) for symbol, each in zip(symbols, combinations, strict=True)}
    with tempfile.TemporaryDirectory() as name:
        folder, results = Path(name), []
        strategy = _write_strategy(combinations[0], rules, folder)
        for number, source in enumerate(sources):
            for exchange, files in source.items():
                data = folder / str(number) / exchange / "usdm"
                data.mkdir(parents=True)
                for symbol, file in zip(symbols, files, strict=True):
                    (data / f"{symbol}.csv").symlink_to(file)
            options = [f"--source={folder / str(number)}", "--fees=0bp", "--capital=1000000", "--json"]
            result = json.loads(engine.run(["backtest", *strategy, *options]))
            fills = _fills(result, has_roles=len(source) == 1)
            results.append([_outcome(symbol, fills, result) for symbol in symbols])
    return results


def _outcome(symbol: str, fills: pd.DataFrame, result: dict[str, Any]) -> Outcome:
    ranges = [each for each in result["profitRanges"] if symbol in re.split("[: ]", each["name"])]
    worst, best = (sum(float(each[end]) for each in ranges) for end in ("profitWorst", "profitBest"))
    return Outcome(fills[fills.symbol == symbol], worst, best)


def _write_strategy(first: Combination, rules: dict[str, dict[str, Any]], folder: Path) -> list[str]:
    """Returns the options that select it."""
    if first.api == "java":
        return [f"--strategy={_build_jar(rules, folder)}"]
    (folder / "rules.json").write_text(json.dumps(rules))
    if first.api == "python":
        return [f"--bot={shutil.copy(_HERE / ('pair_bot.py' if first.noise else 'python_bot.py'), folder)}"]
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
    subprocess.run([javac(), *options, _HERE / "Generated.java", folder / "Rules.java"], check=True, timeout=180)
    with zipfile.ZipFile(folder / "generated.jar", "w") as jar:
        for file in folder.glob("*.class"):
            jar.write(file, file.name)
    return folder / "generated.jar"


@cache
def javac() -> Path:
    """That of the JDK which the launcher finds."""
    environment = os.environ | {"LOCKSTEP_JAVA_OPTIONS": "-XshowSettings:properties -version"}
    process = subprocess.run([engine.launcher(), "--version"], env=environment, capture_output=True, text=True)
    return Path(re.findall(r"java\.home = (.*)", process.stderr)[0], "bin", "javac")


def _fills(result: dict[str, Any], *, has_roles: bool) -> pd.DataFrame:
    """The quantity is negative for a sale. The role is entry, addition, partial exit, or exit with its reason."""
    assert not result["halted"], result["warnings"]
    assert result["fillList"], result["warnings"] + result["whyNot"]
    fills, trades = pd.DataFrame(result["fillList"]), pd.DataFrame(result["tradeList"])
    trades = trades[trades.exitType != "open"]
    assert len(fills) == result["fills"], "the result does not list all fills"
    fills = fills.astype(dict.fromkeys(["quantity", "price", "position", "realised"], float))
    fills["time"] = pd.to_datetime(fills.time, utc=True, format="ISO8601")
    fills["quantity"] *= np.where(fills.side == "buy", 1, -1)
    if not has_roles:
        return fills
    assert len(trades) == result["trades"], "the result does not list all trades"
    conditions = [fills.position == fills.quantity, fills.position * fills.quantity > 0]
    fills["role"] = np.select(conditions, ["entry", "addition"], "partial exit")
    for symbol, reasons in trades.groupby("symbol").exitType:
        fills.loc[(fills.symbol == symbol) & (fills.position == 0), "role"] = ("exit by " + reasons).to_numpy()
    return fills
