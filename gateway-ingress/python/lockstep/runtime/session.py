"""Runs one bot: applies the host's requests, calls the callbacks, and responds with their intents."""

from __future__ import annotations

import copy
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NoReturn

import numpy as np
from numpy.typing import NDArray

from lockstep.bot import Bot
from lockstep.bridge import protocol
from lockstep.bridge.intents import Intents
from lockstep.bridge.market import Leg, Market
from lockstep.bridge.portfolio import Portfolio, known_price, quote_of
from lockstep.bridge.protocol import Channel, read_text, text, words
from lockstep.errors import DefinitionError, collect_warnings
from lockstep.events import Bar, Cause, Fill, Order, Rejection, Side, Trade, time_of
from lockstep.runtime.bar_runs import stage_bar_run
from lockstep.runtime.checkpoint import Checkpoint
from lockstep.runtime.loading import locate
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog
from lockstep.timers import NEVER, Timers
from lockstep.trade_rules import TradeRules

if TYPE_CHECKING:
    from lockstep.runtime.signal_runner import SignalRunner

_SIDES: tuple[Side, ...] = ("buy", "sell")
_CAUSES: tuple[Cause, ...] = ("target", "limit", "stop_loss", "take_profit", "trailing_stop")
_STEP = words(protocol.STEP)
_RULES = 7


class Session:
    """Each handler takes a frame and the position after a record's type, and returns the position of the next."""

    market: Market
    intents: Intents

    def __init__(self, spec: Spec, channel: Channel, watchdog: Watchdog) -> None:
        self.now_ns = 0
        self.is_backtest = False
        self._spec = spec
        self._channel = channel
        self._watchdog = watchdog
        self._response = bytearray()
        self._bot: Bot = object.__new__(spec.cls)
        self._is_constructed = False
        self._portfolio = Portfolio(0)
        self._timers = Timers()
        self._wake_ns = NEVER
        self._restored = Checkpoint({}, {}, 0)
        self._saved = self._restored.encode()
        self._closed: list[list[Bar]] = [[] for _ in spec.timeframes]
        self._is_ahead = False
        self._is_pipelined = False
        self._is_view_due = False
        self._steps = 0
        self._has_old_rules = False
        self.warnings = collect_warnings()
        self._all_bars: dict[tuple[int, int], NDArray[np.int64]] = {}
        self._signals: SignalRunner | None = None
        self._has_bars_callback = "on_bars" in spec.callbacks
        self._handlers: dict[int, Callable[[list[int], int], int]] = {
            protocol.STEP: self._on_step,
            protocol.OPEN: self._on_open,
            protocol.RESTORE: self._on_restore,
            protocol.PARAM: self._on_param,
            protocol.FUNDS: lambda frame, at: self._portfolio.update(frame, at),
            protocol.HISTORY: self._on_history,
            protocol.BAR: self._on_bar,
            protocol.BARS_CLOSED: self._on_bars_closed,
            protocol.START: self._on_start,
            protocol.QUOTE: self._on_quote,
            protocol.TRADE: self._on_trade,
            protocol.ORDER: self._on_order,
            protocol.FILL: self._on_fill,
            protocol.REJECTED: self._on_rejected,
            protocol.TIME: self._on_time,
            protocol.CHECKPOINT: self._on_checkpoint,
            protocol.END: self._on_end,
            protocol.BAR_LENGTH: self._on_bar_length,
            protocol.OLD_RULES: self._on_old_rules,
            protocol.PLAN: self._on_plan,
            protocol.CLOSE: self._on_close,
            protocol.CHART: self._on_chart,
        }

    def run(self) -> None:
        """Responds to requests until the host closes the channel, which raises `Closed`."""
        while True:
            self._watchdog.is_busy = False
            frame = self._channel.receive()
            self._watchdog.is_busy = True
            if self._is_constructed:
                self.intents.invested.clear()
            self._is_pipelined = self._is_view_due = bool(frame) and frame[0] == protocol.PIPELINE
            self._apply(frame)
            if self._is_pipelined:
                continue
            if "on_timer" in self._spec.callbacks and self._timers.next_ns() != self._wake_ns:
                self._wake_ns = self._timers.next_ns()
                self._response += words(protocol.WAKE_AT, self._wake_ns)
            self._respond(protocol.OK)
            if self._signals and self._signals.is_check_due:
                self._watchdog.is_busy = True
                with self._watchdog.loading():
                    self._signals.check_early()

    def _apply(self, request: memoryview) -> None:
        if request and request[0] == protocol.ALL_BARS:
            self.is_backtest = True
            self._all_bars[request[1], request[2]] = np.asarray(request)[3:].reshape(-1, 6)
            return
        if request and request[0] in (protocol.READ_AHEAD, protocol.PIPELINE):
            request = request[self._on_read_ahead(request, 1) :]
        frame = request.tolist()
        handlers, at, end = self._handlers, 0, len(frame)
        while at < end:
            at = handlers[frame[at]](frame, at + 1)

    def _respond(self, status: int) -> None:
        self._watchdog.is_busy = False
        self._channel.send(status, self._response)
        self._response.clear()

    def portfolio(self) -> Portfolio:
        """A bot that runs ahead of a backtest's engine first waits until the engine has reached the current event."""
        if self._is_ahead:
            self._is_ahead = False
            self._response[:0] = words(self._steps)
            self._respond(protocol.NEEDS_VIEW)
            self._is_view_due = True
        if self._is_view_due:
            self._is_view_due = self._watchdog.is_busy = False
            self._portfolio.update(self._channel.receive().tolist(), 1)
            self._watchdog.is_busy = True
        return self._portfolio

    def timers(self) -> Timers:
        if "on_timer" not in self._spec.callbacks:
            raise RuntimeError("a timer needs a callback: define on_timer(self, timer)")
        return self._timers

    def candles(self, symbol: str | None, timeframe: str | None) -> NoReturn:
        raise RuntimeError("self.candles works only within signals: use self.history in a callback")

    def align(self, values: Any, timeframe: str) -> NoReturn:
        raise RuntimeError("self.align works only within signals")

    def _on_read_ahead(self, frame: memoryview, at: int) -> int:
        self._is_ahead = not self._is_pipelined
        self._steps = 0
        run = stage_bar_run(self.market, frame, at) if self._is_constructed else None
        if run is None:
            return at
        # The same as the records BAR, BARS_CLOSED and STEP, at half their cost.
        buffers, bot, watchdog = run.buffers, self._bot, self._watchdog
        for self.now_ns, close_ns, bars in run.steps:
            for buffer in buffers:
                buffer.size += 1
                buffer.close_ns = close_ns
            for bar in bars:
                watchdog.calls += 1
                bot.on_bar(bar)
            if self._has_bars_callback:
                self._enter(self.now_ns).on_bars(bars[0].timeframe)
            if not self._end_step():
                return len(frame)
        return run.end

    def _on_step(self, frame: list[int], at: int) -> int:
        return at if self._end_step() else len(frame)

    def _end_step(self) -> bool:
        """Returns False if the bot has just waited for the engine, which then sends the remaining steps again."""
        if self._is_pipelined:
            if self._is_view_due:
                self.portfolio()
            self._channel.send(protocol.OK, self._response)
            self._response.clear()
            self._is_view_due = True
        elif self._is_ahead:
            self._response += _STEP
            self._steps += 1
        else:
            return False
        self.intents.invested.clear()
        return True

    def _on_open(self, frame: list[int], at: int) -> int:
        """A pair list that has changed the legs repeats this record. The bot then continues on the new ones."""
        legs = []
        count, at = frame[at], at + 1
        for _ in range(count):
            names = []
            for _ in range(3):
                name, at = read_text(frame, at)
                names.append(name)
            legs.append(Leg(names, frame[at : at + _RULES]))
            at += _RULES
        self.market = Market(
            self._spec.symbols, self._spec.timeframes, legs, has_detail_bars=self._bot._has_detail_bars
        )
        self._portfolio = Portfolio(count)
        self._bot.symbols = list(self.market.by_symbol)
        if self._is_constructed:
            self.intents = self.intents.moved_to(self.market)
            if self._signals:
                self._signals.move_to(self.market)
            return at
        self.intents = Intents(self.market, self._response, lambda: self.now_ns)
        self._bot._lockstep = self
        self._bot.state = copy.deepcopy(getattr(self._spec.cls, "state", {}))
        vars(self._bot).update({name: each.value(each.scaled_default) for name, each in self._spec.params.items()})
        return at

    def _on_bar_length(self, frame: list[int], at: int) -> int:
        for buffer in self.market.buffers[-1]:
            buffer.length_ns = frame[at]
        return at + 1

    def _on_plan(self, frame: list[int], at: int) -> int:
        if self._signals:
            self._response += self._signals.plan(frame[at])
        return at + 1

    def _on_close(self, frame: list[int], at: int) -> int:
        if adapter := self._enter(frame[at])._lockstep_adapter:
            adapter.on_close(frame[at + 1])
        return at + 2

    def _on_chart(self, frame: list[int], at: int) -> int:
        self._response += self._signals.chart(frame[at], frame[at + 1]) if self._signals else words(0)
        return at + 2

    def _on_end(self, frame: list[int], at: int) -> int:
        if self._signals:
            with self._watchdog.loading():
                self._signals.check(list(self.intents.trades))
        warnings = [*self._spec.warnings, *self.warnings]
        self._response += words(len(warnings)) + b"".join(map(text, warnings))
        return at

    def _on_restore(self, frame: list[int], at: int) -> int:
        self._saved, at = read_text(frame, at)
        self._restored = Checkpoint.decode(self._saved)
        return at

    def _on_param(self, frame: list[int], at: int) -> int:
        name, param = list(self._spec.params.items())[frame[at]]
        setattr(self._bot, name, param.value(frame[at + 1]))
        return at + 2

    def _on_old_rules(self, frame: list[int], at: int) -> int:
        self._has_old_rules = True
        return at

    def _on_history(self, frame: list[int], at: int) -> int:
        period, leg, count = frame[at : at + 3]
        buffer = self.market.buffers[period][leg]
        buffer.clear()
        end = at + 3 + 6 * count
        for start in range(at + 3, end, 6):
            buffer.append(frame[start : start + 6])
        return end

    def _on_bar(self, frame: list[int], at: int) -> int:
        period = frame[at]
        buffer = self.market.buffers[period][frame[at + 1]]
        values = frame[at + 3 : at + 9]
        buffer.append(values)
        if frame[at + 2]:
            self._closed[period].append(Bar(buffer, values))
        return at + 9

    def _on_bars_closed(self, frame: list[int], at: int) -> int:
        self.now_ns = frame[at]
        if self._signals:
            self._signals.columns.update(keeps_current=self._bot._has_detail_bars)
            for bar in self._closed[self.market.main_period]:
                self._signals.trade(self.market.main[bar.symbol])
        for bars in self._closed:
            for bar in bars:
                self._watchdog.calls += 1
                self._bot.on_bar(bar)
            if self._has_bars_callback and bars:
                self._enter(frame[at]).on_bars(bars[0].timeframe)
            bars.clear()
        return at + 1

    def _enter(self, now_ns: int) -> Bot:
        self.now_ns = now_ns
        self._watchdog.calls += 1
        return self._bot

    def _on_start(self, frame: list[int], at: int) -> int:
        now_ns, is_resumed = frame[at : at + 2]
        if not self._is_constructed:
            self._is_constructed = True
            with self._watchdog.loading():
                self._construct(self._enter(now_ns))
                if self._spec.has_columns:
                    from lockstep.runtime.signal_runner import SignalRunner  # other bots do not need pandas

                    self._signals = SignalRunner(self._spec, self._bot, self.market, self._all_bars, self._watchdog)
            self._bot.state.update(self._restored.state)
            self._timers.by_name.update(self._restored.timers)
            self.intents.last_key = self._restored.last_key
            self.intents.enable()
        if self._signals:
            self._signals.columns.update(keeps_current=True)
        if not is_resumed:
            self._enter(now_ns).on_start()
        if adapter := self._enter(now_ns)._lockstep_adapter:
            adapter.on_restored()
        rules = self._bot.trade_rules
        if isinstance(rules, TradeRules) or self._has_old_rules:
            self.intents.set_rules(rules if isinstance(rules, TradeRules) else TradeRules())
        return at + 2

    def _construct(self, bot: Bot) -> None:
        """A constructor that relies on the symbols of a pair list would pass its backtest, and fail live."""
        if bot.pair_list:
            bot.symbols = []
        self._spec.cls.__init__(bot)
        if bot.pair_list:
            bot.symbols = list(self.market.by_symbol)

    def _on_quote(self, frame: list[int], at: int) -> int:
        now_ns, leg = frame[at : at + 2]
        self._enter(now_ns).on_quote(quote_of(self.market.instruments[leg], time_of(now_ns), frame[at + 2 : at + 6]))
        return at + 6

    def _on_trade(self, frame: list[int], at: int) -> int:
        now_ns, leg, side, ticks, lots = frame[at : at + 5]
        traded = self.market.instruments[leg]
        trade = Trade(traded.symbol, time_of(now_ns), _SIDES[side], traded.price(ticks), traded.quantity(lots))
        self._enter(now_ns).on_trade(trade)
        return at + 5

    def _on_order(self, frame: list[int], at: int) -> int:
        now_ns, leg, order_id, key, cause, side, is_open, lots, filled, ticks = frame[at : at + 10]
        state, at = read_text(frame, at + 10)
        traded = self.market.instruments[leg]
        order = Order(
            *(traded.symbol, time_of(now_ns), order_id, key or None, _CAUSES[cause], _SIDES[side]),
            state=state.lower(),
            is_open=bool(is_open),
            quantity=traded.quantity(lots),
            filled=traded.quantity(filled),
            price=known_price(traded, ticks),
        )
        self._enter(now_ns).on_order(order)
        return at

    def _on_fill(self, frame: list[int], at: int) -> int:
        now_ns, leg, order_id, key, cause, side, is_complete, lots, ticks = frame[at : at + 9]
        traded = self.market.instruments[leg]
        fill = Fill(
            *(traded.symbol, time_of(now_ns), order_id, key or None, _CAUSES[cause], _SIDES[side]),
            price=traded.price(ticks),
            quantity=traded.quantity(lots),
            is_complete=bool(is_complete),
        )
        self._enter(now_ns).on_fill(fill)
        return at + 9

    def _on_rejected(self, frame: list[int], at: int) -> int:
        now_ns, leg, key = frame[at : at + 3]
        reason, at = read_text(frame, at + 3)
        symbol = self.market.instruments[leg].symbol
        self._enter(now_ns).on_rejected(Rejection(symbol, time_of(now_ns), key or None, reason))
        return at

    def _on_time(self, frame: list[int], at: int) -> int:
        while timer := self._timers.take_due(frame[at]):
            self._enter(frame[at]).on_timer(timer)
        return at + 1

    def _on_checkpoint(self, frame: list[int], at: int) -> int:
        if not self._is_constructed:
            return at
        try:
            encoded = Checkpoint(self._bot.state, self._timers.by_name, self.intents.last_key).encode()
        except ValueError as error:
            raise DefinitionError(f"{locate(self._spec.cls, 'state')}: {error}") from None
        if encoded != self._saved:
            self._saved = encoded
            self._response += words(protocol.STATE) + text(encoded)
        return at
