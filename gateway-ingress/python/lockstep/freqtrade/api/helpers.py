"""Time frames, stop distances and informative candles."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from enum import Enum
from typing import Any, NamedTuple

import pandas as pd

from lockstep.events import EPOCH

__all__ = [
    "CandleType",
    "RunMode",
    "date_minus_candles",
    "informative",
    "merge_informative_pair",
    "stoploss_from_absolute",
    "stoploss_from_open",
    "timeframe_to_minutes",
    "timeframe_to_msecs",
    "timeframe_to_next_date",
    "timeframe_to_prev_date",
    "timeframe_to_seconds",
]

# The time frames that a bot can have.
TIMEFRAME = re.compile(r"[1-9][0-9]*[smhd]")
_SECONDS = {"s": 1, "m": 60, "h": 3_600, "d": 86_400, "w": 604_800, "M": 2_592_000}


class RunMode(str, Enum):
    BACKTEST = "backtest"
    DRY_RUN = "dry_run"
    HYPEROPT = "hyperopt"
    LIVE = "live"
    PLOT = "plot"


class CandleType(str, Enum):
    FUNDING_RATE = "funding_rate"
    FUTURES = "futures"
    MARK = "mark"
    SPOT = "spot"


def timeframe_to_seconds(timeframe: str) -> int:
    if not re.fullmatch(r"[1-9][0-9]*[smhdwM]", str(timeframe)):
        raise ValueError(f"a time frame must be a text such as '5m' or '1h', but is {timeframe!r}")
    return int(timeframe[:-1]) * _SECONDS[timeframe[-1]]


def timeframe_to_minutes(timeframe: str) -> int:
    return timeframe_to_seconds(timeframe) // 60


def timeframe_to_msecs(timeframe: str) -> int:
    return 1_000 * timeframe_to_seconds(timeframe)


def as_utc(time: datetime) -> datetime:
    return time.astimezone(timezone.utc) if time.tzinfo else time.replace(tzinfo=timezone.utc)


def date_minus_candles(timeframe: str, candle_count: int, date: datetime | None = None) -> datetime:
    length = timedelta(seconds=timeframe_to_seconds(timeframe))
    return EPOCH + ((as_utc(date or datetime.now(timezone.utc)) - EPOCH) // length - candle_count) * length


def timeframe_to_prev_date(timeframe: str, date: datetime | None = None) -> datetime:
    return date_minus_candles(timeframe, 0, date)


def timeframe_to_next_date(timeframe: str, date: datetime | None = None) -> datetime:
    return date_minus_candles(timeframe, -1, date)


def stoploss_from_absolute(stop_rate: float, current_rate: float, is_short: bool = False, leverage: float = 1) -> float:
    gap = stop_rate - current_rate if is_short else current_rate - stop_rate
    return leverage * min(max(gap / current_rate, 0.0), 1.0) if current_rate else 1.0


def stoploss_from_open(
    open_relative_stop: float, current_profit: float, is_short: bool = False, leverage: float = 1
) -> float:
    scale = (-1 if is_short else 1) / leverage
    return stoploss_from_absolute(1 + scale * open_relative_stop, 1 + scale * current_profit, is_short, leverage)


def merge_informative_pair(
    dataframe: pd.DataFrame,
    informative: pd.DataFrame,
    timeframe: str,
    timeframe_inf: str,
    ffill: bool = True,
    append_timeframe: bool = True,
    date_column: str = "date",
    suffix: str | None = None,
) -> pd.DataFrame:
    """Adds each informative candle to the row that closes with it."""
    delay = timedelta(seconds=timeframe_to_seconds(timeframe_inf) - timeframe_to_seconds(timeframe))
    if delay < timedelta(0):
        raise ValueError(f"the informative time frame must be at least {timeframe}, but is {timeframe_inf}")
    if suffix and append_timeframe:
        raise ValueError("suffix needs append_timeframe=False")
    rows = pd.Series(pd.Index(informative[date_column] + delay).get_indexer(pd.Index(dataframe["date"])))
    added = informative.reset_index(drop=True).reindex(rows.cummax() if ffill else rows)
    added.index = rows.index
    if suffix or append_timeframe:
        added.columns = pd.Index([f"{name}_{suffix or timeframe_inf}" for name in added.columns])
    return dataframe.reset_index(drop=True).join(added, lsuffix="_x", rsuffix="_y")


class Informative(NamedTuple):
    """Decorates a method that adds indicators to the candles of another pair or time frame."""

    timeframe: str
    asset: str = ""
    fmt: str | Callable[..., str] | None = None
    candle_type: str | None = None
    ffill: bool = True

    def __call__(self, method: Any) -> Any:
        method.informatives = [*getattr(method, "informatives", []), self]
        return method

    def pair(self, own: str, stake: str) -> str:
        asset = self.asset.format(stake=stake, stake_currency=stake, **_currencies(own)).upper() or own
        return asset if "/" in asset else f"{asset}/{own.partition('/')[2]}"

    def column(self, pair: str, name: str) -> str:
        pattern = self.fmt or ("{base}_{quote}_" if self.asset else "") + "{column}_{timeframe}"
        render = pattern.format if isinstance(pattern, str) else pattern
        return render(column=name, asset=pair, timeframe=self.timeframe, **_currencies(pair))


informative = Informative


def _currencies(pair: str) -> dict[str, str]:
    base, quote = re.split("[/:]", pair)[:2]
    return {"BASE": base, "base": base.lower(), "QUOTE": quote, "quote": quote.lower()}
