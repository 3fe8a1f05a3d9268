"""The bot that runs a strategy."""

from __future__ import annotations

import math
import warnings
from datetime import datetime, timedelta
from typing import ClassVar

import pandas as pd

from lockstep.bot import Bot
from lockstep.errors import DefinitionError, warn
from lockstep.events import EPOCH, Bar, Fill, Rejection, time_of
from lockstep.freqtrade import imports, pair_lists, pairs
from lockstep.freqtrade.analysis import DECISIONS, WINDOW, Analysis
from lockstep.freqtrade.api import refusals
from lockstep.freqtrade.api.helpers import RunMode
from lockstep.freqtrade.api.partial import Unsupported
from lockstep.freqtrade.api.provider import DataProvider, Wallets
from lockstep.freqtrade.api.strategy import IStrategy
from lockstep.freqtrade.api.trades import Book
from lockstep.freqtrade.backtest_analyses import BacktestAnalyses
from lockstep.freqtrade.callbacks import Callbacks
from lockstep.freqtrade.definition import Definition
from lockstep.freqtrade.differences import report_differences
from lockstep.freqtrade.entry_schedule import EntrySchedule
from lockstep.freqtrade.features import Feature, require_support
from lockstep.freqtrade.stop_edits import StopEdits, trailing_settings
from lockstep.freqtrade.trader import Trader
from lockstep.signals.adapter import Adapter
from lockstep.signals.chart import Line
from lockstep.signals.columns import SignalColumns
from lockstep.timers import NEVER
from lockstep.trade_rules import TradeRules

_STATE_KEY = "freqtrade/1"
_TRAILING_KEY = "freqtrade/trailing"
# The look-ahead check compares the signals of all pairs, and the indicators of this many.
_DETAILED_PAIRS = 3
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
    # A backtest analyses its whole period in one call.
    _rows_per_timeout = WINDOW
    # For the look-ahead check. Many strategies fail on a few rows of any time frame, which a live bot seldom has.
    _first_sampled_row = 500
    _may_need_full_windows = True
    _warmup_name = "startup_candle_count"

    def __init__(self) -> None:
        imports.install()
        warnings.simplefilter("ignore", pd.errors.PerformanceWarning)  # otherwise one for each column and call
        self._lockstep_adapter = self._run = _Run(self)
        self._lockstep.intents.checks_exits = False

    def on_start(self) -> None:
        self._run.on_start()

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


class _Run(Adapter):
    """The state of a running bot. It is a separate object, because each call of `signals` gets a copy of the bot."""

    decisions = DECISIONS

    def __init__(self, bot: FreqtradeBot) -> None:
        self.closed: list[Bar] = []
        self._bot = bot
        self._is_live = not bot._lockstep.is_backtest
        if self._is_live:
            require_support(bot.features, "live")
        self._length_ns = bot._lockstep.market.main_buffers[0].length_ns
        shortest = bot._lockstep.market.buffers[-1][0]
        self._step, self._step_ns = shortest.timeframe, shortest.length_ns
        candle, step = (timedelta(microseconds=each // 1000) for each in (self._length_ns, self._step_ns))
        self._book = Book.current = Book(candle, step)
        self._book.now = bot.now
        self._analyses: dict[str, Analysis] = {}
        self._has_started = False
        self._edits: StopEdits | None = None
        self._detailed: set[str] = set()
        self._entries = EntrySchedule({})
        self._signalled: list[str] = []
        self._closed_ns = 0
        refusals.report(bot.definition.source.assigned_attributes, is_live=self._is_live)
        self._strategy = strategy = self._create_strategy()
        self._configured_pairs = list(strategy.config["exchange"].get("pair_whitelist", []))
        self._symbols = symbols = dict[str, str]()
        self.on_symbols()
        different = [each.name for each in bot.features if each.status == "different"]
        different = [name for name in different if bot.param_names.get(name, name) == name]  # not only renamed
        report_differences(different, strategy, has_callbacks=bot.definition.has_callbacks, is_live=self._is_live)
        strategy.dp = DataProvider(bot, strategy.config, symbols, self._closed_rows)
        strategy.wallets = Wallets(bot, strategy.config, symbols)
        strategy.bot_start()
        self._callbacks = Callbacks(bot.definition, strategy, self._book)
        self._backtest = BacktestAnalyses(bot.definition, strategy, self._callbacks, self._analyses)
        self._trader = Trader(bot, strategy, self._callbacks, symbols, self._analyses)
        # A candle does not show whether its high came before or after a step of minimal_roi.
        resolution = timedelta(minutes=1) if self._is_live else self._book.step
        bot.trade_rules = TradeRules(
            max_open_positions=int(strategy.max_open_trades) if math.isfinite(strategy.max_open_trades) else None,
            profit_targets=self._trader.exits.profit_targets(resolution),
        )

    def _create_strategy(self) -> IStrategy:
        values = {name: getattr(self._bot, param) for name, param in self._bot.param_names.items()}
        return self._bot.definition.create(RunMode.LIVE if self._is_live else RunMode.BACKTEST, values)

    def on_symbols(self) -> None:
        """The dicts that the provider, the wallets and the trader share are changed in place."""
        market, stake = self._bot._lockstep.market, self._strategy.stake_currency
        self._buffers = market.main
        self._pairs = {each: pairs.pair_of(market.instrument(each), stake) for each in market.by_symbol}
        self._select_pairs()
        self._candidates = set(self._strategy.config["exchange"]["pair_whitelist"])
        for pair in self._symbols.keys() - self._pairs.values():
            del self._symbols[pair]
            self._analyses.pop(pair, None)
            self._book.open.pop(pair, None)
        self._symbols.update({pair: symbol for symbol, pair in self._pairs.items()})

    def _select_pairs(self) -> None:
        """Without a configured mode, the bot trades spot if it has spot instruments and no shorts."""
        config, can_short, locate = self._strategy.config, self._strategy.can_short, self._bot.definition.locate
        futures = [pair for pair in self._pairs.values() if ":" in pair]
        spot = [pair for pair in self._pairs.values() if ":" not in pair]
        if self._bot.pair_list:
            config["trading_mode"] = self._bot._freqtrade_settings[1]
        mode = config.setdefault("trading_mode", "futures" if futures and (can_short or not spot) else "spot")
        if can_short and mode == "spot":
            raise DefinitionError(
                f'{locate("can_short")}: can_short needs futures, but the market is spot: use "trading_mode": "futures"'
                " and data of perpetuals (--market linear reads any candles as such), or set can_short = False"
            )
        config.setdefault("fee", _FEES[mode])
        config["exchange"]["pair_whitelist"] = [] if pair_lists.scans_market(config) else self._configured_pairs
        listed = [pair for pair in config["exchange"].get("pair_whitelist", []) if not pairs.is_pattern(pair)]
        present = {pair.upper() for pair in self._pairs.values()}
        missing = [
            pair for pair in pairs.whitelist(config, listed) if pairs.in_market(pair, mode).upper() not in present
        ]
        config["exchange"]["pair_whitelist"] = pairs.whitelist(config, spot if mode == "spot" else futures)
        if self._bot.pair_list and self._is_live:
            return  # its pairs may not be selected yet
        if not config["exchange"]["pair_whitelist"]:
            raise DefinitionError(
                f"{locate('exchange')}: pair_whitelist selects no {mode} pair in {config['stake_currency']} among"
                f" {', '.join(self._pairs.values())}: check it, trading_mode and stake_currency"
            )
        # The host of a live bot has checked its declared symbols.
        if missing and not (self._is_live and type(self._bot).symbols):
            warn(f"these pairs of pair_whitelist are skipped, because they have no data: {', '.join(missing)}")

    def _follow_pair_list(self) -> None:
        if self._bot.pair_list:
            selected = (self._pairs[symbol] for symbol in self._bot.selected_symbols())
            self._strategy.dp.selection = [pair for pair in selected if pair in self._candidates]
            self._trader.read_whitelist()

    def _closed_rows(self, pair: str) -> pd.DataFrame:
        return self._analyses[pair].closed_rows() if pair in self._analyses else pd.DataFrame()

    def analyse(self, calculating: Bot, frame: pd.DataFrame) -> pd.DataFrame:
        pair, provider = self._pairs[frame.attrs["symbol"]], self._strategy.dp
        if self._is_live:
            self._follow_pair_list()
        is_listed = pair in (provider.current_whitelist() if self._is_live else self._candidates)
        if not is_listed and not (self._is_live and self._bot.position(frame.attrs["symbol"])):
            return frame
        if self._is_live:
            self._enter(self._bot.now)
        provider.calculating = calculating
        try:
            if self._is_live:
                self._analyses[pair] = analysis = Analysis(self._bot.definition, self._strategy, pair)
            else:
                analysis = self._backtest.analyse(pair)
        except Exception as error:
            rows, timeframe = min((len(calculating.candles(timeframe=each)), each) for each in self._bot.timeframe)
            is_fatal = not self._is_live or rows >= WINDOW or isinstance(error, (Unsupported, ImportError))
            if is_fatal and is_listed:
                raise
            warn(f"{pair} has no signals, because the strategy fails on {rows} candles of {timeframe}: {error!r}")
            self._analyses.pop(pair, None)
            return frame
        finally:
            provider.calculating = None
        if not self._is_live and len(self._detailed) < _DETAILED_PAIRS:
            self._detailed.add(pair)
        return pd.DataFrame(analysis.take_columns(has_inputs=pair in self._detailed), frame.index)

    def on_columns(self, columns: SignalColumns) -> None:
        self._strategy.dp.columns = columns
        signals = {}
        for symbol, pair in self._pairs.items():
            first = columns.first_warm_row(self._bot.instrument(symbol).leg)
            if (analysis := self._analyses.get(pair)) and first is not None:
                signals[pair] = analysis.close_ns[first:][analysis.entries[first:] != 0]
        self._entries = EntrySchedule(signals)

    def find_look_ahead(self, columns: SignalColumns, *, is_likely: bool) -> list[str]:
        buffers = {pair: self._buffers[symbol] for symbol, pair in self._pairs.items()}
        return self._backtest.find_look_ahead(columns, buffers, is_likely=is_likely)

    def lines(self, symbol: str) -> list[Line]:
        analysis = self._analyses.get(self._pairs[symbol])
        return analysis.lines() if analysis else []

    def on_start(self) -> None:
        self._entries.advance(self._bot._lockstep.now_ns - self._length_ns)
        if not self._is_live and self._entries.next_ns(()) == NEVER:
            self._bot.log("populate_entry_trend gives no entry signal in this period, or only beside an exit signal")

    def on_restored(self) -> None:
        if self._is_live:
            self._enter(self._bot.now)
            self._follow_pair_list()
            state = self._bot.state
            self._edits = self._edits or StopEdits(self._strategy, self._book, state.get(_TRAILING_KEY))
            for symbol, pair in self._pairs.items():
                if pair in self._book.open and self._bot.position(symbol):
                    self._edits.apply(self._trader.exits, symbol, self._book.open[pair])
            state[_TRAILING_KEY] = trailing_settings(self._strategy)
            self._save()

    def on_bars(self, timeframe: str) -> None:
        bars, self.closed = self.closed, []
        if timeframe != self._step:
            return
        close_ns = self._bot._lockstep.market.buffer(bars[0].symbol, timeframe).close_ns
        if self._is_live:
            self._trade(close_ns, [self._pairs[bar.symbol] for bar in bars], 1)
        else:
            self.on_close(close_ns)

    def on_close(self, close_ns: int) -> None:
        """A backtest calls the bot only at the closes at which it can act."""
        candles = (close_ns - self._closed_ns) // self._step_ns if self._closed_ns else 1
        self._closed_ns = close_ns
        due = [*self._signalled, *self._entries.advance(close_ns)]
        self._trade(close_ns, due, max(1, candles))
        if self._bot._has_detail_bars:  # a signal is valid until the strategy's next candle closes
            analyses = {pair: self._analyses[pair] for pair in due}
            self._signalled = [pair for pair, each in analyses.items() if each.entries[each.row]]
        due_ns = 0 if self._signalled or "bot_loop_start" in self._callbacks.defined else NEVER
        for pair, trade in self._book.open.items():
            if due_ns and pair in self._analyses:
                due_ns = min(due_ns, self._trader.exits.next_review_ns(trade, self._analyses[pair]))
        self._bot._lockstep.intents.skip_bars(
            min(due_ns, self._entries.next_ns(self._book.open)) if due_ns else close_ns
        )

    def _trade(self, close_ns: int, due: list[str], candles: int) -> None:
        self._enter(time_of(close_ns))
        self._follow_pair_list()
        if self._is_live or self._bot.open_positions() != len(self._book.open):
            self._trader.reconcile()
        due = due if self._is_live else [*due, *self._book.open]
        self._trader.on_candles({pair: self._analyses[pair] for pair in due if pair in self._analyses}, candles)
        self._save()

    def on_fill(self, fill: Fill) -> None:
        # A backtest dates a fill by its candle, on which the durations of protections depend.
        self._enter(fill.time if self._is_live else fill.time - (fill.time - EPOCH) % self._book.step)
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
