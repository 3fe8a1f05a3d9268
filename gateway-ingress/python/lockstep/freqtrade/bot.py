"""The bot that runs a strategy."""

from __future__ import annotations

import math
import warnings
from datetime import datetime, timedelta
from typing import ClassVar

import pandas as pd

from lockstep.bot import Bot
from lockstep.errors import DefinitionError, warn
from lockstep.events import Bar, Fill, Rejection, time_of
from lockstep.freqtrade import imports, pairs
from lockstep.freqtrade.analysis import WINDOW, Analysis
from lockstep.freqtrade.api.helpers import RunMode
from lockstep.freqtrade.api.partial import Unsupported
from lockstep.freqtrade.api.provider import DataProvider, Wallets
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book
from lockstep.freqtrade.callbacks import Callbacks
from lockstep.freqtrade.definition import Definition
from lockstep.freqtrade.features import Feature, report_differences, require_support
from lockstep.freqtrade.trader import Trader
from lockstep.trade_rules import TradeRules

_STATE_KEY = "freqtrade/1"
# After a restart, the bot sees past positions, which lack the entries that it is sending late. By default, the engine
# applies none that is older than this.
_ENTRY_TIMEOUT_SECONDS = 60
# The taker fees that a backtest assumes.
_FEES = {"spot": 0.001, "futures": 0.0005}


class FreqtradeBot(Bot):
    """`declaration.declare` creates a subclass for each strategy."""

    definition: ClassVar[Definition]
    features: ClassVar[list[Feature]]
    param_names: ClassVar[dict[str, str]]
    """The name of the bot's `Param` for each of the strategy's parameters."""

    max_history = WINDOW
    timeout = 120
    # For the look-ahead check. Many strategies fail on a few rows, which a live bot never has, or are slow on many.
    _sampled_rows = range(500, WINDOW + 200)
    _warmup_name = "startup_candle_count"

    def __init__(self) -> None:
        imports.install()
        warnings.simplefilter("ignore", pd.errors.PerformanceWarning)  # otherwise one for each column and call
        self._run = _Run(self)

    def signals(self, frame: pd.DataFrame) -> pd.DataFrame:
        return self._run.analyse(self, frame)

    def on_bar(self, bar: Bar) -> None:
        self._run.closed.append(bar)

    def on_bars(self, timeframe: str) -> None:
        self._run.on_bars(timeframe)

    def on_fill(self, fill: Fill) -> None:
        self._run.on_fill(fill)

    def on_rejected(self, rejection: Rejection) -> None:
        self._run.on_rejected(rejection)


class _Run:
    """The state of a running bot. It is a separate object, because each call of `signals` gets a copy of the bot."""

    def __init__(self, bot: FreqtradeBot) -> None:
        self.closed: list[Bar] = []
        self._bot = bot
        self._is_live = not bot._lockstep.is_backtest
        if self._is_live:
            require_support(bot.features, "live")
        report_differences(bot.features, self._is_live)
        self._buffers = bot._lockstep.market.shortest
        self._book = Book.current = Book(timedelta(microseconds=self._buffers[bot.symbols[0]].length_ns // 1000))
        self._book.now = bot.now
        self._analyses: dict[str, Analysis] = {}
        self._has_started = False
        self._strategy = strategy = self._create_strategy()
        self._pairs = {each: pairs.pair_of(bot.instrument(each), strategy.stake_currency) for each in bot.symbols}
        self._select_pairs()
        symbols = {pair: symbol for symbol, pair in self._pairs.items()}
        strategy.dp = DataProvider(bot, strategy.config, symbols, self._closed_rows)
        strategy.wallets = Wallets(bot, strategy.config, symbols)
        strategy.bot_start()
        self._callbacks = Callbacks(bot.definition, strategy, self._book)
        self._trader = Trader(bot, strategy, self._callbacks, symbols, self._analyses)
        # A candle does not show whether its high came before or after a step of minimal_roi.
        resolution = timedelta(minutes=1) if self._is_live else self._book.candle
        bot.trade_rules = TradeRules(
            max_open_positions=int(strategy.max_open_trades) if math.isfinite(strategy.max_open_trades) else None,
            profit_targets=self._trader.exits.profit_targets(resolution),
        )

    def _create_strategy(self) -> IStrategy:
        values = {name: getattr(self._bot, param) for name, param in self._bot.param_names.items()}
        return self._bot.definition.create(RunMode.LIVE if self._is_live else RunMode.BACKTEST, values)

    def _select_pairs(self) -> None:
        """Without a configured mode, the bot trades spot if it has spot instruments and no shorts."""
        config, can_short, locate = self._strategy.config, self._strategy.can_short, self._bot.definition.locate
        futures = [pair for pair in self._pairs.values() if ":" in pair]
        spot = [pair for pair in self._pairs.values() if ":" not in pair]
        mode = config.setdefault("trading_mode", "futures" if futures and (can_short or not spot) else "spot")
        if can_short and mode == "spot":
            raise DefinitionError(
                f'{locate("can_short")}: can_short needs futures, but the market is spot: use "trading_mode": "futures"'
                " and data of perpetuals (--market linear reads any candles as such), or set can_short = False"
            )
        config.setdefault("fee", _FEES[mode])
        config["exchange"]["pair_whitelist"] = pairs.whitelist(config, spot if mode == "spot" else futures)
        if not config["exchange"]["pair_whitelist"]:
            raise DefinitionError(
                f"{locate('exchange')}: pair_whitelist selects no {mode} pair in {config['stake_currency']} among"
                f" {', '.join(self._pairs.values())}: check it, trading_mode and stake_currency"
            )

    def _closed_rows(self, pair: str) -> pd.DataFrame:
        return self._analyses[pair].closed_rows() if pair in self._analyses else pd.DataFrame()

    def analyse(self, calculating: Bot, frame: pd.DataFrame) -> pd.DataFrame:
        pair, provider = self._pairs[frame.attrs["symbol"]], self._strategy.dp
        if pair not in provider.current_whitelist():
            return frame
        if self._is_live:
            self._enter(self._bot.now)
        provider.calculating = calculating
        try:
            self._analyses[pair] = analysis = Analysis(self._bot.definition, self._strategy, pair)
        except Exception as error:
            if not self._is_live or len(frame) >= WINDOW or isinstance(error, (Unsupported, ImportError)):
                raise
            warn(f"{pair} has no signals, because the strategy fails on its first {len(frame)} candles: {error!r}")
            self._analyses.pop(pair, None)
            return frame
        finally:
            provider.calculating = None
        if self._is_live:
            analysis.row = len(frame) - 1
        return pd.DataFrame(analysis.columns(), frame.index)

    def on_bars(self, timeframe: str) -> None:
        bars, self.closed = self.closed, []
        if timeframe != self._strategy.timeframe:
            return
        buffer = self._buffers[bars[0].symbol]
        self._enter(time_of(buffer.close_ns))
        current = {pair: self._analyses[pair] for bar in bars if (pair := self._pairs[bar.symbol]) in self._analyses}
        for analysis in current.values():
            analysis.advance(buffer.close_ns - buffer.length_ns)
        if self._is_live or self._bot.open_positions() != len(self._book.open):
            self._trader.reconcile(_ENTRY_TIMEOUT_SECONDS if self._is_live else 0)
        self._trader.on_candles(current)
        self._save()

    def on_fill(self, fill: Fill) -> None:
        # A backtest dates a fill by its candle, on which the durations of protections depend.
        self._enter(fill.time if self._is_live else self._book.now)
        self._trader.on_fill(self._pairs[fill.symbol], fill)
        self._save()

    def on_rejected(self, rejection: Rejection) -> None:
        if self._is_live:  # a backtest finds a failed entry at the next close
            self._enter(rejection.time)
            self._trader.on_rejected(self._pairs[rejection.symbol], rejection.reason)
            self._save()

    def _enter(self, now: datetime) -> None:
        self._book.now = now
        if not self._has_started:
            self._has_started = True
            if _STATE_KEY in self._bot.state:
                self._book.restore(self._bot.state[_STATE_KEY])
            if not self._is_live and not self._bot.allow_look_ahead:
                self._callbacks.hide_future()

    def _save(self) -> None:
        if self._is_live:
            self._bot.state[_STATE_KEY] = self._book.save()
