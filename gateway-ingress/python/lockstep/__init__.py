"""Trading bots, model signals and research for the Lockstep trading engine."""

import importlib
from typing import TYPE_CHECKING

from lockstep import indicators
from lockstep.amounts import Amount
from lockstep.bars import History
from lockstep.bot import Bot
from lockstep.errors import BacktestWarning, BotWarning, LockstepError, LookAheadError
from lockstep.events import Bar, Fill, FilledOrder, Order, OrderBook, Position, Quote, Rejection, Timer, Trade
from lockstep.hedging import HedgedPosition, HedgeSettings
from lockstep.instrument import Instrument
from lockstep.limit import Limit
from lockstep.pair_list import PairList
from lockstep.params import Param
from lockstep.trade_rules import TradeRules
from lockstep.version import __version__

if TYPE_CHECKING:
    from lockstep.client import AsyncClient, Client
    from lockstep.research.backtests import BacktestResult, backtest, search
    from lockstep.research.data import history, read
    from lockstep.research.optimization import optimize
    from lockstep.research.walk_forward import OptimizeResult

__all__ = [
    "Amount",
    "AsyncClient",
    "BacktestResult",
    "BacktestWarning",
    "Bar",
    "Bot",
    "BotWarning",
    "Client",
    "Fill",
    "FilledOrder",
    "HedgeSettings",
    "HedgedPosition",
    "History",
    "Instrument",
    "Limit",
    "LockstepError",
    "LookAheadError",
    "OptimizeResult",
    "Order",
    "OrderBook",
    "PairList",
    "Param",
    "Position",
    "Quote",
    "Rejection",
    "Timer",
    "Trade",
    "TradeRules",
    "__version__",
    "backtest",
    "history",
    "indicators",
    "optimize",
    "read",
    "search",
]

# Imported on first use, so that a bot starts quickly and does not need pandas.
_LAZY = {
    "AsyncClient": "lockstep.client",
    "BacktestResult": "lockstep.research.backtests",
    "Client": "lockstep.client",
    "OptimizeResult": "lockstep.research.walk_forward",
    "backtest": "lockstep.research.backtests",
    "history": "lockstep.research.data",
    "optimize": "lockstep.research.optimization",
    "read": "lockstep.research.data",
    "search": "lockstep.research.backtests",
}

if not TYPE_CHECKING:

    def __getattr__(name: str) -> object:
        if name not in _LAZY:
            raise AttributeError(f"module 'lockstep' has no attribute {name!r}")
        try:
            return getattr(importlib.import_module(_LAZY[name]), name)
        except ModuleNotFoundError as error:
            if error.name != "pandas":
                raise
            return _needs_pandas(name)

    def _needs_pandas(name: str) -> object:
        """Fails only when it is called, so that `from lockstep import *` works without pandas."""

        def fail(*arguments: object, **options: object) -> None:
            raise ImportError(f"lockstep.{name} returns DataFrames and needs pandas: run 'pip install pandas'")

        return fail
