"""Turns a loss class of Freqtrade's hyperopt into an objective."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pandas as pd

from lockstep.errors import LockstepError

_COLUMNS = {
    "symbol": "pair",
    "returnPart": "profit_ratio",
    "profit": "profit_abs",
    "entry": "open_date",
    "exit": "close_date",
    "entryPrice": "open_rate",
    "exitPrice": "close_rate",
    "quantity": "amount",
    "entryTag": "enter_tag",
    "exitTag": "exit_reason",
}


def objective_of(loss: Any) -> Callable[..., float]:
    def objective(trades: pd.DataFrame, days: pd.Series[float]) -> float:
        results = trades.rename(columns=_COLUMNS).assign(
            trade_duration=(trades["exit"] - trades["entry"]).dt.total_seconds() // 60,
            stake_amount=trades["quantity"] * trades["entryPrice"] / trades["leverage"],
            is_short=trades["side"] == "short",
            is_open=False,
        )
        capital, (first, last) = trades.attrs["capital"], pd.to_datetime(days.index[[0, -1]], utc=True)
        profit, wins = float(trades["profit"].sum()), int((trades["profit"] > 0).sum())
        figures = {"profit_total_abs": profit, "profit_total": profit / capital, "total_trades": len(trades)}
        try:
            return -float(
                loss.hyperopt_loss_function(
                    results=results,
                    trade_count=len(results),
                    min_date=first.to_pydatetime(),
                    max_date=(last + pd.Timedelta(days=1)).to_pydatetime(),
                    config={"dry_run_wallet": capital},
                    processed={},
                    backtest_stats=figures | {"wins": wins, "losses": len(trades) - wins, "starting_balance": capital},
                    starting_balance=capital,
                )
            )
        except KeyError as error:
            raise LockstepError(
                f"{loss.__name__} reads {error}, which Lockstep does not provide: calculate it from results"
            ) from error

    return objective
