"""Converts between DataFrames and the engine's options and tables."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import TypeAlias

import numpy as np
import pandas as pd

from lockstep.amounts import Amount, Number, exact
from lockstep.bridge.names import parse
from lockstep.signals.extras import exchanges_of

Time: TypeAlias = str | date | None
PathLike: TypeAlias = str | os.PathLike[str]
Rate: TypeAlias = str | float | Mapping[str, str | float] | None
Capital: TypeAlias = Number | Mapping[str, Number] | None


def option_text(value: object) -> str:
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, (float, Decimal)):
        return format(exact("a value", value), "f")
    return os.fspath(value) if isinstance(value, os.PathLike) else str(value)


def parameter_text(value: object) -> str:
    """Rounds a float to a parameter's 8 decimal places. One that would become 0 is left for the engine to reject."""
    return option_text((round(float(value), 8) or float(value)) if isinstance(value, (float, np.floating)) else value)


def by_exchange(value: object) -> object:
    """Turns a dict by exchange into the option's form EXCHANGE=VALUE."""
    if isinstance(value, Mapping):
        return ";".join(f"{name}={option_text(each)}" for name, each in value.items()) or None
    return value


def rate_text(name: str, rate: Rate) -> object:
    """A number is a fraction of the traded value."""
    if isinstance(rate, Mapping):
        return by_exchange({exchange: rate_text(name, each) for exchange, each in rate.items()})
    if rate is None or isinstance(rate, str):
        return rate
    if not abs(rate) < 0.02:
        raise ValueError(
            f"{name} must be a fraction below 0.02, such as 0.001, or a text such as '0.1%', but is {rate}"
        )
    return f"{round(rate * 1_000_000)}ppm"


def options_of(values: Mapping[str, object]) -> list[str]:
    """Returns --name=value for each value that is not None."""
    return [f"--{name}={option_text(value)}" for name, value in values.items() if value is not None]


def typed(
    frame: pd.DataFrame, is_exact: bool, times: Iterable[str], amounts: Iterable[str], integers: Iterable[str] = ()
) -> pd.DataFrame:
    """Converts those of the named columns that a table of texts has. An empty text is a missing value."""
    for name in frame.columns.intersection(list(times)):
        frame[name] = pd.to_datetime(list(frame[name]), utc=True, format="ISO8601").as_unit("ns")
    for name in frame.columns.intersection(list(amounts)):
        kind = Amount if is_exact else float
        values = [None if value in ("", None) else kind(value) for value in frame[name]]
        frame[name] = pd.Series(values, index=frame.index, dtype=object if is_exact else float)
    for name in frame.columns.intersection(list(integers)):
        frame[name] = pd.array([None if value in ("", None) else int(value) for value in frame[name]], dtype="Int64")
    return frame


def write_candles(candles: pd.DataFrame | Mapping[str, pd.DataFrame], market: str, folder: Path) -> None:
    """Writes CSV files, whose columns and times the engine then recognises and validates as in any file."""
    if not isinstance(candles, (pd.DataFrame, Mapping)):
        raise TypeError(f"candles must be a DataFrame or a dict of them by symbol, but is {type(candles).__name__}")
    if market not in ("spot", "usdm"):
        raise ValueError(f"market must be 'spot' or 'usdm', but is {market!r}")
    frames = {"": candles} if isinstance(candles, pd.DataFrame) else candles
    exchanges = exchanges_of(frames)
    for number, (symbol, frame) in enumerate(frames.items()):
        if not isinstance(frame, pd.DataFrame) or frame.empty:
            raise ValueError(f"the candles{' of ' + symbol if symbol else ''} must be a DataFrame with rows")
        typed_name = parse(symbol)
        name = typed_name.spelling
        suffix = {"derivative": "usdm", "spot": "spot"}.get(typed_name.market, market)
        if exchange := exchanges.get(symbol):
            frame = frame.assign(exchange=exchange)
        if isinstance(frame.index, pd.MultiIndex):
            frame = frame.reset_index()
        if isinstance(frame.index, pd.DatetimeIndex):
            frame = frame.rename_axis("time")
        file = folder / str(number) / suffix / "candles.csv"
        file.parent.mkdir(parents=True)
        (frame.assign(symbol=name) if name else frame).to_csv(file, index=frame.index.name is not None)
