"""Reads the history cache and a cell's log."""

from __future__ import annotations

import io
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Literal

import pandas as pd

from lockstep import engine
from lockstep.research.frames import PathLike, Time, options_of, typed

_LOG_TABLES = ("orders", "fills", "positions", "ledger", "decisions")
_LOG_AMOUNTS = "quantity price filled fee amount cost realised fees funding bid bidQuantity ask askQuantity"
_LOG_INTEGERS = "position order trade reference attempt attempts"


class Tables(dict[str, pd.DataFrame]):
    """DataFrames by name, which are also attributes."""

    def __getattr__(self, name: str) -> pd.DataFrame:
        if name not in self:
            raise AttributeError(f"no table {name!r}: there are {', '.join(self)}")
        return self[name]


def history(
    symbol: str,
    interval: str = "1h",
    start: Time = None,
    end: Time = None,
    *,
    kind: Literal["candles", "trades", "funding"] = "candles",
    venue: str | None = None,
    download: bool = False,
    cache: PathLike | None = None,
    exact: bool = False,
) -> pd.DataFrame:
    """Returns a series of the history cache, indexed by time in UTC; a candle has its open time.

    `end` is exclusive. `download` first fetches what the cache lacks from `venue`. `exact` gives decimals, not floats.
    """
    options = options_of({"symbol": symbol, "kind": kind, "venue": venue, "from": start, "to": end, "cache": cache})
    options += options_of({"interval": interval if kind == "candles" else None})
    if download:
        if venue is None or start is None:
            raise ValueError("download=True needs venue and start, such as venue='binance', start='2024-01-01'")
        engine.run(["data", "download", *options])
    frame = _texts(io.StringIO(engine.run(["data", "export", *options])))
    amounts = ("open", "high", "low", "close", "volume", "price", "quantity", "rate")
    return typed(frame, exact, ["time"], amounts, ["id"]).set_index("time")


def read(
    data_dir: PathLike,
    tables: Sequence[str] = _LOG_TABLES,
    start: Time = None,
    end: Time = None,
    *,
    exact: bool = False,
) -> Tables:
    """Replays a cell's log, and returns the tables of `archive export`. The cell may be running.

    `start` and `end` select whole days. The table "market" is left out by default, because it is large.
    """
    names = [tables] if isinstance(tables, str) else list(tables)
    result = Tables()
    with tempfile.TemporaryDirectory(prefix="lockstep-") as folder:
        options = {"data-dir": data_dir, "what": ",".join(names), "from": start, "to": end, "out": folder}
        engine.run(["archive", "export", *options_of(options)])
        for name in names:
            days = [_texts(file) for file in sorted(Path(folder, name.lower()).glob("*/*.csv"))]
            frame = pd.concat(days, ignore_index=True) if days else pd.DataFrame(columns=["time", "position"])
            result[name] = typed(frame, exact, ["time"], _LOG_AMOUNTS.split(), _LOG_INTEGERS.split())
    return result


def _texts(file: Path | io.StringIO) -> pd.DataFrame:
    return pd.read_csv(file, dtype=object, keep_default_na=False)
