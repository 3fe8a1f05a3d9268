"""Runs backtests and parameter searches."""

from __future__ import annotations

import contextlib
import html
import json
import pickle
import tempfile
import warnings
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pandas as pd

from lockstep import engine
from lockstep.amounts import Amount, Number
from lockstep.bot import Bot
from lockstep.errors import BacktestWarning
from lockstep.research.frames import (
    Capital,
    PathLike,
    Rate,
    Time,
    by_exchange,
    option_text,
    options_of,
    parameter_text,
    rate_text,
    typed,
    write_candles,
)
from lockstep.research.serving import BotServer
from lockstep.runtime.child import EXTRAS_VARIABLE
from lockstep.runtime.spec import Spec
from lockstep.signals.extras import extra_columns

Candles = pd.DataFrame | Mapping[str, pd.DataFrame] | None

_TIMES = ("time", "entry", "exit")
_AMOUNTS = (
    "quantity price entryPrice exitPrice profit fees fee unrealised realised position open funding turnover"
    " winRate profitFactor expectancy buyAndHoldPart value weight returnPart leverage coins totalQuantity"
)
_INTEGERS = ("orderId", "trades", "won")
_TEXTS = ["entryReason", "exitReason", "entryTag", "exitTag"]
# The apostrophe that keeps a spreadsheet from reading a text as a formula or a number.
_CSV_GUARD = r"^'(?=[\t\r\n]|\s*[-+=@]|[0-9.]+(?:[eE][-+]?[0-9]+)?$)"


@dataclass(frozen=True, repr=False)
class BacktestResult:
    """The tables of the backtest's report, with the same column names."""

    summary: pd.Series[Any]
    """Profit, drawdown, Sharpe ratio and the other figures of `--json`."""
    trades: pd.DataFrame
    fills: pd.DataFrame
    equity: pd.DataFrame
    """The columns profit and equity, indexed by time: a row for each candle, or each second of tick data."""
    days: pd.DataFrame
    instruments: pd.DataFrame
    notes: list[str]
    """Assumptions, warnings, and reasons for missing trades."""
    log: list[str]
    positions: pd.DataFrame = field(default_factory=pd.DataFrame)
    """The quantity, value and weight of each open position at each time of `equity`."""
    warnings: list[str] = field(default_factory=list)
    """Halts, liquidations, missed targets and missing data."""

    def __repr__(self) -> str:
        figures = ", ".join(f"{name}={self.summary[name]}" for name in ("profit", "drawdown", "trades", "fills"))
        return "".join(f"Warning: {each}\n" for each in self.warnings) + f"BacktestResult({figures})"

    def _repr_html_(self) -> str:
        warned = "".join(f"<p><b>Warning:</b> {html.escape(each)}</p>" for each in self.warnings)
        figures = self.summary[["profit", "profitPart", "drawdownPart", "sharpe", "trades", "fills"]]
        return warned + figures.to_frame().T.to_html(index=False) + self.instruments.to_html(index=False)


def backtest(
    bot: type[Bot] | PathLike,
    candles: Candles = None,
    *,
    source: PathLike | Sequence[PathLike] | None = None,
    symbols: str | Sequence[str] | None = None,
    params: Mapping[str, Number] | None = None,
    start: Time = None,
    end: Time = None,
    capital: Capital = None,
    fees: Rate = None,
    slippage: Rate = None,
    market: str = "spot",
    report: PathLike | None = None,
    freqtrade_config: PathLike | None = None,
    options: Sequence[str] = (),
    exact: bool = False,
) -> BacktestResult:
    """Backtests a bot class, a Python file, a strategy jar or an included strategy.

    The data is `candles` (a DataFrame, or a dict of them by symbol, traded as `market`), the files of `source`, or
    else the history cache. `options` are further options of `lockstep backtest`. `exact` gives decimals, not floats.
    `capital`, `fees` and `slippage` can be dicts by exchange.
    """
    values = {name: parameter_text(value) for name, value in (params or {}).items()}
    for name, text in values.items():
        if "," in text or ".." in text:
            raise ValueError(
                f"the parameter {name} must have one value, but is {text}: use lockstep.search for several"
            )
    with tempfile.TemporaryDirectory(prefix="lockstep-") as folder:
        files = Path(report or Path(folder, "report"))
        arguments = [*backtest_arguments(source, symbols, values, start, end, capital, fees, slippage, files), *options]
        arguments += options_of({"freqtrade-config": freqtrade_config})
        result = _run(bot, candles, market, arguments, exact)

        def table(name: str) -> pd.DataFrame:
            frame = pd.read_csv(files / f"{name}.csv", dtype=object, keep_default_na=False)
            for column in frame.columns.intersection(_TEXTS):
                frame[column] = frame[column].str.replace(_CSV_GUARD, "", regex=True)
            return typed(frame, exact, (*_TIMES, "day"), _AMOUNTS.split(), _INTEGERS)

        equity = table("profit").set_index("time")
        equity["equity"] = equity["profit"] + result["capital"]
        return BacktestResult(
            summary=pd.Series({name: each for name, each in result.items() if not isinstance(each, (list, dict))}),
            trades=table("trades"),
            fills=table("fills"),
            equity=equity,
            days=table("days").set_index("day"),
            instruments=table("instruments"),
            notes=result["notes"] + result["whyNot"],
            log=result["log"],
            positions=table("positions"),
            warnings=result["warnings"],
        )


def search(
    bot: type[Bot] | PathLike,
    candles: Candles = None,
    *,
    params: Mapping[str, Iterable[Number] | Number],
    source: PathLike | Sequence[PathLike] | None = None,
    symbols: str | Sequence[str] | None = None,
    start: Time = None,
    end: Time = None,
    capital: Capital = None,
    fees: Rate = None,
    slippage: Rate = None,
    market: str = "spot",
    report: PathLike | None = None,
    freqtrade_config: PathLike | None = None,
    options: Sequence[str] = (),
) -> pd.DataFrame:
    """Backtests all combinations of the values in `params`, and returns a row for each, the best first.

    The frame's `attrs` have the estimates walkForwardProfit, walkForwardParams, deflatedSharpe and sharpeOfLuck.
    """
    values = {
        name: ",".join(
            map(parameter_text, each if isinstance(each, Iterable) and not isinstance(each, str) else [each])
        )
        for name, each in params.items()
    }
    if not any("," in text or ".." in text for text in values.values()):
        raise ValueError(f"params must give several values for a parameter, such as range(10, 50, 10), but is {values}")
    arguments = [*backtest_arguments(source, symbols, values, start, end, capital, fees, slippage, report), *options]
    arguments += options_of({"freqtrade-config": freqtrade_config})
    result = _run(bot, candles, market, arguments, is_exact=False)
    frame = pd.DataFrame([{**trial.pop("parameters"), **trial} for trial in result["trials"]])
    frame.attrs = {
        "walkForwardProfit": result["forward"]["profit"],
        "walkForwardParams": result["forward"]["chosen"],
        "deflatedSharpe": result["betterThanLuck"],
        "sharpeOfLuck": result["sharpeOfLuck"],
    }
    for name in frame.columns.intersection(list(values)):
        with contextlib.suppress(ValueError):  # a value with a unit, such as 5%, stays a text
            frame[name] = pd.to_numeric(frame[name])
    return frame


def backtest_arguments(
    source: PathLike | Sequence[PathLike] | None,
    symbols: str | Sequence[str] | None,
    values: Mapping[str, str],
    start: Time,
    end: Time,
    capital: Capital,
    fees: Rate,
    slippage: Rate,
    report: PathLike | None,
) -> list[str]:
    sources = source if isinstance(source, Sequence) and not isinstance(source, str) else [source]
    names = symbols if symbols is None or isinstance(symbols, str) else ",".join(symbols)
    return [
        *(option for each in sources for option in options_of({"source": each})),
        *(f"--set={name}={text}" for name, text in values.items()),
        *options_of({"symbol": names, "from": start, "to": end, "capital": by_exchange(capital), "report": report}),
        *options_of({"fees": rate_text("fees", fees), "slippage": rate_text("slippage", slippage)}),
    ]


def _run(bot: type[Bot] | PathLike, candles: Candles, market: str, arguments: list[str], is_exact: bool) -> Any:
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="lockstep-")))
        if candles is not None:
            write_candles(candles, market, folder / "candles")
            arguments = [*arguments, f"--source={folder / 'candles'}"]
        extras = {} if candles is None else extra_columns(candles)
        (folder / "extras").write_bytes(pickle.dumps(extras))
        variables = {EXTRAS_VARIABLE: str(folder / "extras")}
        server = None
        if isinstance(bot, type) and issubclass(bot, Bot):
            server = stack.enter_context(contextlib.closing(BotServer(Spec(bot, extras), folder)))
            choice = f"--bot={server.address}"
        elif isinstance(bot, str) or hasattr(bot, "__fspath__"):
            name = option_text(bot)
            choice = f"--bot={name}" if name.endswith(".py") or ".py:" in name else f"--strategy={name}"
        else:
            raise TypeError(f"bot must be a subclass of Bot or the path of a file, but is {bot!r:.60}")
        command = ["backtest", choice, "--json", *arguments]
        output = engine.run(command, success=(0, 1), meanwhile=server.serve if server else None, variables=variables)
    shown = server.warnings if server else []
    result = json.loads(output, parse_float=Amount if is_exact else float)
    for warning in result["warnings"]:
        if not warning.endswith(tuple(shown)):
            warnings.warn(warning, BacktestWarning, stacklevel=3)
    return result
