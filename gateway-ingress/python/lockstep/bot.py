"""The base class of bots."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any, TypeVar, cast

from lockstep.amounts import Amount, Number
from lockstep.bars import History
from lockstep.bridge.context import Context
from lockstep.bridge.intents import Reasons
from lockstep.events import Bar, Fill, Order, OrderBook, Position, Quote, Rejection, Timer, Trade, time_of
from lockstep.hedging import HedgedPosition, HedgeSettings
from lockstep.instrument import Instrument
from lockstep.limit import Limit
from lockstep.pair_list import PairList
from lockstep.timers import duration_ns, next_scheduled_ns
from lockstep.trade_rules import Duration, TradeRules, period_ns

if TYPE_CHECKING:
    import pandas as pd

T = TypeVar("T")


class Bot:
    """A trading strategy. The same class runs in backtests, on paper and live.

    Override the callbacks that you need. Orders are sent when the callback returns, and pass the engine's risk checks.
    Quantities are rounded toward zero to the lot size. `because` records named values or a text with an order, for the
    backtest's report and `archive why`.
    """

    symbols: Sequence[str] = ()
    """Such as "BTCUSDT" or "BTCUSDT.usdm". If it is empty, the bot trades all instruments, and finds them here."""
    pair_list: PairList | None = None
    """Instead of `symbols`, a rule that selects them again and again."""
    timeframe: str | Sequence[str] = ()
    """The length of the bars, such as "1h", or several lengths."""
    warmup: int | Mapping[str, int] = 0
    """The number of closed bars that an instrument needs before it is traded, or one number for each time frame."""
    max_history: int = 500
    """The number of bars that `history` can return, if that is more than `warmup`."""
    order_book_depth: int = 0
    """The price levels that `order_book` returns for each side."""
    timeout: float = 10
    """The seconds after which a callback counts as an endless loop."""
    requires: str | None = None
    """The oldest version of Lockstep that can run the bot."""
    allow_look_ahead: bool = False
    """Whether a signal column that depends on the future is only a warning."""
    trade_rules: TradeRules | None = None
    """A limit on open positions, a cooldown and profit targets by age. They are read at each start."""
    state: dict[str, Any]
    """Saved with each decision, and restored after a restart. Other attributes are lost."""

    _lockstep: Context
    # For the bot that runs a Freqtrade strategy.
    _backtest_capital = _backtest_fees = ""
    _freqtrade_settings: Sequence[str] = ()
    _freqtrade_dry_run = False
    _symbols_location = ""
    _lockstep_adapter: Any = None
    _first_sampled_row = 0
    _may_need_full_windows = False
    _has_detail_bars = False  # whether the shortest time frame is only for callbacks
    _rows_per_timeout = float("inf")
    _warmup_name = "warmup"

    def signals(self, frame: pd.DataFrame) -> pd.DataFrame | None:
        """Adds columns to one instrument's candles of the shortest time frame, which are indexed by open time.

        Callbacks read them as `bar["name"]`. Columns such as enter_long, exit_long, weight and stop_loss trade at
        the candle's close.
        """
        return frame

    def candles(self, symbol: str | None = None, timeframe: str | None = None) -> pd.DataFrame:
        """Within `signals`, returns the candles of another of the bot's instruments or time frames."""
        return cast("pd.DataFrame", self._lockstep.candles(symbol, timeframe))

    def align(self, values: T, timeframe: str) -> T:
        """Within `signals`, gives each row the latest closed row of a Series or DataFrame in another time frame."""
        return cast(T, self._lockstep.align(values, timeframe))

    def on_start(self) -> None:
        """Called when the bot is started and at least one instrument is warm, but not again after a crash."""

    def on_bar(self, bar: Bar) -> None:
        """Called for each warm instrument when its bar closes. Longer time frames come first."""

    def on_bars(self, timeframe: str) -> None:
        """Called once for each period, after `on_bar` for all instruments."""

    def on_quote(self, quote: Quote) -> None:
        """Called when the best bid or ask changes. A backtest on candles calls it at each close."""

    def on_trade(self, trade: Trade) -> None:
        """Called for each public trade. A backtest on candles calls it at each close, with the candle's volume."""

    def on_order(self, order: Order) -> None:
        """Called when one of the bot's orders changes."""

    def on_fill(self, fill: Fill) -> None:
        """Called for each full or partial fill. The position already includes it."""

    def on_rejected(self, rejection: Rejection) -> None:
        """Called when the engine rejects an order."""

    def on_timer(self, timer: Timer) -> None:
        """Called when a timer of `set_timer` or `schedule` expires."""

    @property
    def now(self) -> datetime:
        """The time of the current event, in UTC. Use it instead of the system clock."""
        return time_of(self._lockstep.now_ns)

    def history(self, symbol: str, bars: int | None = None, timeframe: str | None = None) -> History:
        """Returns the latest closed bars, or fewer if not that many exist. The default time frame is the shortest."""
        market = self._lockstep.market
        buffer = market.main.get(symbol) if timeframe is None and type(symbol) is str else None
        return (buffer or market.buffer(symbol, timeframe)).latest(bars)

    def is_warm(self, symbol: str) -> bool:
        """Returns whether the instrument has its warm-up bars. Until then it is not bought or shorted."""
        return self._lockstep.market.is_warm(symbol)

    def instrument(self, symbol: str) -> Instrument:
        """Returns the tick size, lot size and minimums."""
        return self._lockstep.market.instrument(symbol)

    def price(self, symbol: str) -> Amount | None:
        """Returns the last trade price, kept between the best bid and ask; None without market data."""
        return self._lockstep.portfolio().price(self.instrument(symbol))

    def quote(self, symbol: str) -> Quote:
        """Returns the best bid and ask."""
        return self._lockstep.portfolio().quote(self.instrument(symbol), self.now)

    def order_book(self, symbol: str) -> OrderBook:
        """Returns up to `order_book_depth` bids and asks."""
        if not self.order_book_depth:
            raise RuntimeError("the bot receives no depth: add order_book_depth = 20 to the class")
        return self._lockstep.portfolio().order_book(self.instrument(symbol), self.now)

    def selected_symbols(self) -> list[str]:
        """Returns the symbols that the pair list has selected, by rank. Only these can get a new trade."""
        instruments = self._lockstep.market.instruments
        return [instruments[leg].symbol for leg in self._lockstep.portfolio().selected_legs()]

    def funding_rate(self, symbol: str) -> Amount:
        """Returns the fraction of its value that a long position pays at the next funding time; 0 on spot."""
        return self._lockstep.portfolio().funding_rate(self.instrument(symbol))

    def funding_interval(self, symbol: str) -> timedelta:
        """Returns the period of `funding_rate`: 8 hours if the venue states none, and zero on spot."""
        return self._lockstep.portfolio().funding_interval(self.instrument(symbol))

    def next_funding_time(self, symbol: str) -> datetime | None:
        """Returns when funding is paid next; None on spot, and until a rate has arrived."""
        return self._lockstep.portfolio().next_funding_time(self.instrument(symbol))

    def hedged_position(self, symbol: str) -> HedgedPosition | None:
        """Returns the hedged position of which this is either leg, without the requests of the current callback."""
        return self._lockstep.portfolio().hedged_position(self.instrument(symbol), self._lockstep.market.instruments)

    def position(self, symbol: str) -> Position:
        """Returns the bot's own position. Orders of the current callback are not part of it."""
        context = self._lockstep
        instrument = context.market.by_symbol.get(symbol) if type(symbol) is str else None
        return context.portfolio().position(instrument or self.instrument(symbol))

    def open_positions(self) -> int:
        """Counts the instruments with a position or a pending entry, after the targets of the current callback."""
        return self._lockstep.portfolio().open_positions(self._lockstep.intents.invested)

    @property
    def equity(self) -> Amount | None:
        """Cash plus the value of the bot's positions; None until the venue has reported the balances."""
        return self._lockstep.portfolio().equity()

    @property
    def cash(self) -> Amount | None:
        """The money that is free for new positions; None until the venue has reported the balances."""
        return self._lockstep.portfolio().cash()

    def target_position(
        self,
        symbol: str,
        quantity: Number,
        *,
        because: Reasons = None,
        tag: str | None = None,
        limit: Limit | None = None,
    ) -> None:
        """Trades until the position has this size; negative is short. Cancels earlier limit orders.

        It trades at market, unless it has a `limit`. The closing part of a reversal always does.
        """
        self._lockstep.intents.tag(symbol, tag)
        self._lockstep.intents.target_position(symbol, quantity, because)
        if limit is not None:
            self._lockstep.intents.limit_target(symbol, limit)

    def target_weight(
        self,
        symbol: str,
        weight: Number,
        *,
        because: Reasons = None,
        tag: str | None = None,
        limit: Limit | None = None,
    ) -> None:
        """Like `target_position`, for a fraction of equity. Each call rebalances."""
        self._lockstep.intents.tag(symbol, tag)
        self._lockstep.intents.target_weight(symbol, weight, because)
        if limit is not None:
            self._lockstep.intents.limit_target(symbol, limit)

    def target_hedged(
        self,
        first: str,
        second: str,
        quantity: Number,
        *,
        because: Reasons = None,
        settings: HedgeSettings | None = None,
    ) -> None:
        """Moves `first` to this position in slices, and hedges each on `second`, another market of the same coin.

        The engine keeps it hedged, also while the bot is down. It adopts what both hold, and 0 closes both.
        """
        self._lockstep.intents.target_hedged(first, second, quantity, because)
        self._lockstep.intents.hedge_settings(first, second, settings)

    def hedge_fills(self, first: str, second: str, *, settings: HedgeSettings | None = None) -> None:
        """Hedges the position in `first`, and each further fill, on `second`, until `target_hedged` is called.

        Orders that could not be hedged are rejected or cancelled.
        """
        self._lockstep.intents.hedge_fills(first, second)
        self._lockstep.intents.hedge_settings(first, second, settings)

    def close(self, symbol: str, *, fraction: Number = 1, because: Reasons = None, limit: Limit | None = None) -> None:
        """Cancels the limit orders, and closes the position, or a fraction of it. Exits follow its size."""
        self._lockstep.intents.close(symbol, fraction, because)
        if limit is not None:
            self._lockstep.intents.limit_target(symbol, limit)

    def resize(self, symbol: str, quantity: Number, *, because: Reasons = None, limit: Limit | None = None) -> None:
        """Grows or shrinks the open trade to this size. It does nothing if that trade has ended, or is being closed."""
        self._lockstep.intents.resize(symbol, quantity, because)
        if limit is not None:
            self._lockstep.intents.limit_target(symbol, limit)

    def reprice(self, symbol: str, price: Number) -> None:
        """Moves the order of a target's `Limit`, if it is still open. Its timeout stays.

        The price "bid" or "ask" is the best one when the decision reaches the engine.
        """
        self._lockstep.intents.reprice(symbol, price)

    def set_leverage(self, symbol: str, leverage: int, *, isolated: bool) -> None:
        """Sets a derivative's leverage and margin mode at the exchange. Entries wait for its confirmation."""
        self._lockstep.intents.set_leverage(symbol, leverage, isolated)

    def pause_entries(self, symbol: str | None, duration: Duration) -> None:
        """Skips the orders that would open a position in one instrument, or in all. Replaces an earlier pause."""
        for each in self._lockstep.market.by_symbol if symbol is None else [symbol]:
            self._lockstep.intents.pause_entries(each, period_ns("duration", duration))

    def stop_loss(self, symbol: str, price: Number | None) -> None:
        """Sets or moves the stop of the position, or of the entry that is being made. None or 0 removes it."""
        self._lockstep.intents.exit_price(symbol, "stop_loss", price)

    def take_profit(self, symbol: str, price: Number | None) -> None:
        """Sets or moves the take-profit. None or 0 removes it."""
        self._lockstep.intents.exit_price(symbol, "take_profit", price)

    def trailing_stop(self, symbol: str, distance: Number | None, *, activation: Number | None = None) -> None:
        """Sets the trailing stop's distance from the best price, as a fraction up to 0.5. None or 0 removes it.

        With an `activation` price, it works only once the market has reached that price.
        """
        self._lockstep.intents.trailing_stop(symbol, distance)
        self._lockstep.intents.trailing_activation(symbol, activation)

    def buy_limit(
        self, symbol: str, quantity: Number, price: Number, *, because: Reasons = None, tag: str | None = None
    ) -> int:
        """Places a limit order, with the price rounded down. Returns its key."""
        self._lockstep.intents.tag(symbol, tag)
        return self._lockstep.intents.limit(symbol, "buy", quantity, price, because)

    def sell_limit(
        self, symbol: str, quantity: Number, price: Number, *, because: Reasons = None, tag: str | None = None
    ) -> int:
        """Places a limit order, with the price rounded up. Returns its key. On spot it is reduced to the position."""
        self._lockstep.intents.tag(symbol, tag)
        return self._lockstep.intents.limit(symbol, "sell", quantity, price, because)

    def cancel(self, key: int) -> None:
        """Cancels a limit order, if it is still open."""
        self._lockstep.intents.cancel(key)

    def cancel_orders(self, symbol: str) -> None:
        """Cancels the limit orders that were placed before this call, including that of a target. The exits stay."""
        self._lockstep.intents.cancel_all(symbol)

    def because(self, reasons: Reasons, symbol: str | None = None) -> None:
        """Records named values without an order, so that the report can explain why the bot did not trade."""
        self._lockstep.intents.explain(-1 if symbol is None else self.instrument(symbol).leg, reasons)

    def log(self, message: object, symbol: str | None = None) -> None:
        """Records a line of text for the report and `archive why`."""
        self.because(str(message), symbol)

    def set_timer(
        self, name: str, *, after: str | timedelta | None = None, every: str | timedelta | None = None
    ) -> None:
        """Calls `on_timer` once `after` a duration such as "30s", and then `every` interval. Replaces a namesake."""
        if after is None and every is None:
            raise TypeError(f"set_timer({name!r}) needs after= or every=, such as every='5m'")
        interval_ns = None if every is None else duration_ns("every", every)
        delay_ns = interval_ns if after is None and interval_ns else duration_ns("after", after)
        self._lockstep.timers().set(name, self._lockstep.now_ns + delay_ns, interval_ns)

    def schedule(self, name: str, when: str) -> None:
        """Calls `on_timer` by the calendar: "daily 00:00 UTC", "MON-FRI 09:30 America/New_York", "day 1 08:00 UTC"."""
        self._lockstep.timers().set(name, next_scheduled_ns(when, self._lockstep.now_ns), when)

    def cancel_timer(self, name: str) -> None:
        """Cancels a timer or schedule, if it exists."""
        self._lockstep.timers().by_name.pop(name, None)
