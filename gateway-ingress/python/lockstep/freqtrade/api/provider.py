"""The data that a strategy reads through `self.dp` and `self.wallets`."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from typing import Any

import pandas as pd

from lockstep.bot import Bot
from lockstep.errors import warn
from lockstep.freqtrade import pairs
from lockstep.freqtrade.api.helpers import TIMEFRAME, RunMode, timeframe_to_seconds
from lockstep.freqtrade.api.partial import Partial, Unsupported, unsupported
from lockstep.freqtrade.api.trades import Book, Trade
from lockstep.freqtrade.resampling import resample
from lockstep.signals.columns import SignalColumns

__all__ = ["DataProvider", "Wallets"]


def depth_ratio(config: dict[str, Any]) -> float:
    """The least ratio of an entry's own side of the order book to the other; 0 if that is not checked."""
    check = config.get("entry_pricing", config.get("bid_strategy", {})).get("check_depth_of_market", {})
    return float(check.get("bids_to_ask_delta", 0)) if check.get("enabled") else 0.0


class DataProvider(Partial):
    def __init__(
        self,
        bot: Bot,
        config: dict[str, Any],
        symbols: dict[str, str],
        closed_rows: Callable[[str], pd.DataFrame] = lambda pair: pd.DataFrame(),
    ) -> None:
        """`symbols` are keyed by pair."""
        self._bot = bot
        self._config = config
        self._symbols = symbols
        self._closed_rows = closed_rows
        self.calculating: Bot | None = None
        """The instance whose `signals` is running, which alone has the right candles."""
        self.columns: SignalColumns | None = None
        """Has the candles of a backtest, whose bot skips bars."""
        self.is_muted = False
        self.selection: list[str] | None = None
        """The pairs that a pair list has selected."""
        self._warnings: set[str] = set()

    @property
    def runmode(self) -> RunMode:
        return RunMode(self._config["runmode"])

    @property
    def _is_analysing_history(self) -> bool:
        return self.calculating is not None and self.runmode is RunMode.BACKTEST

    def current_whitelist(self) -> list[str]:
        """The populate methods of a backtest run once for the whole period, and get all candidates."""
        is_current = self.selection is not None and not self._is_analysing_history
        return list(self.selection or () if is_current else self._config["exchange"]["pair_whitelist"])

    @property
    def available_pairs(self) -> list[tuple[str, str]]:
        return [(pair, timeframe) for pair in self._symbols for timeframe in self._bot.timeframe]

    def _symbol(self, pair: str, candle_type: str = "") -> str:
        pair = pairs.of_candles(pair, candle_type, self._config.get("trading_mode"))
        symbol = self._symbols.get(pair)
        if symbol is None:
            raise Unsupported(f"the bot has no data for {pair}: add it to informative_pairs and to the market data")
        return symbol

    def get_pair_dataframe(self, pair: str, timeframe: str | None = None, candle_type: str = "") -> pd.DataFrame:
        if candle_type not in pairs.CANDLE_TYPES:
            unsupported(f"candle type {candle_type}")
        if timeframe and timeframe not in self._bot.timeframe:
            frame = self._undeclared_candles(pair, timeframe, candle_type)
        else:
            frame = self._candles(self._symbol(pair, candle_type), timeframe)
        return frame.reset_index(names="date")

    ohlcv = historic_ohlcv = get_pair_dataframe

    def _candles(self, symbol: str, timeframe: str | None) -> pd.DataFrame:
        if self.calculating:
            frame = self.calculating.candles(symbol, timeframe)
            frame.attrs = {}  # pandas would copy them in each operation
            return frame
        if self.columns:
            buffer, now_ns = self.columns.market.buffer(symbol, timeframe), int(Book.current.now.timestamp()) * 10**9
            return self.columns.known(buffer, now_ns, is_window=True)
        history = self._bot.history(symbol, timeframe=timeframe)
        return history.to_pandas().set_axis(pd.DatetimeIndex(history.open_time, tz="UTC"))

    def _undeclared_candles(self, pair: str, timeframe: str, candle_type: str) -> pd.DataFrame:
        """Freqtrade's backtest reads them from its data folder, and its live bot lacks them."""
        own = self._config["timeframe"]
        own_ns = timeframe_to_seconds(own) * 10**9
        length_ns = timeframe_to_seconds(timeframe) * 10**9 if TIMEFRAME.fullmatch(timeframe) else 0
        if self.runmode is not RunMode.BACKTEST or not length_ns or length_ns % own_ns:
            raise Unsupported(
                f"the bot has no {timeframe} candles: an informative time frame must be in informative_pairs,"
                f" in minutes, hours or days, and at least {own}"
            )
        symbol = self._symbol(pair, candle_type)
        self._warn_once(
            f"the strategy reads {timeframe} candles that are not in informative_pairs. This backtest builds them from"
            f" its {own} candles, but a live bot will not have them: add them to informative_pairs"
        )
        frame = self._candles(symbol, None)
        if self.columns and len(frame):  # the window of a live bot would give too few of the longer candles
            earlier = self.columns.known(
                self.columns.market.buffer(symbol, None), frame.index[0].value, is_window=False
            )
            frame = pd.concat([earlier, frame])
        return resample(frame, own_ns, length_ns)

    def _warn_once(self, message: str) -> None:
        if message not in self._warnings:
            self._warnings.add(message)
            warn(message)

    def get_analyzed_dataframe(self, pair: str, timeframe: str) -> tuple[pd.DataFrame, datetime]:
        is_available = not self.calculating and timeframe == self._config["timeframe"]
        return self._closed_rows(pair) if is_available else pd.DataFrame(), Book.current.now

    def ticker(self, pair: str) -> dict[str, Any]:
        book = self.orderbook(pair, 1)
        last = book["bids"][0][0] if self._is_analysing_history else float(self._bot.price(self._symbol(pair)) or 0)
        return {"symbol": pair, "bid": book["bids"][0][0], "ask": book["asks"][0][0], "last": last, "close": last}

    def orderbook(self, pair: str, maximum: int) -> dict[str, list[list[float]]]:
        if maximum > max(1, self._bot.order_book_depth):
            unsupported(f"an order book of {maximum} levels, unless the call has that number as a literal")
        if self._is_analysing_history:
            return self._book_of_last_candle(pair)
        if maximum > 1:
            book = self._bot.order_book(self._symbol(pair))
            sides = {"bids": book.bids, "asks": book.asks}
            return {name: [list(map(float, level)) for level in each[:maximum]] for name, each in sides.items()}
        quote = self._bot.quote(self._symbol(pair))
        return {
            "bids": [[float(quote.bid or 0), float(quote.bid_quantity)]],
            "asks": [[float(quote.ask or 0), float(quote.ask_quantity)]],
        }

    def _book_of_last_candle(self, pair: str) -> dict[str, list[list[float]]]:
        """The look-ahead check moves the last candle, and so finds an earlier signal that depends on this book."""
        self._warn_once(
            "candles contain no order book, so the populate methods get one level at the last close."
            " Conditions on depth or spread can be tested only in a dry run"
        )
        last = self.get_pair_dataframe(pair, self._config["timeframe"]).iloc[-1]
        return {side: [[float(last["close"]), float(last["volume"])]] for side in ("bids", "asks")}

    def _has_depth(self, pair: str, is_short: bool) -> bool:
        """As in Freqtrade, a backtest does not check the depth."""
        if not (ratio := depth_ratio(self._config)) or self.runmode is RunMode.BACKTEST:
            return True
        book = self._bot.order_book(self._symbol(pair))
        bids, asks = (sum(float(quantity) for _, quantity in side) for side in (book.bids, book.asks))
        return asks >= ratio * bids if is_short else bids >= ratio * asks

    def send_msg(self, message: str, *, always_send: bool = False) -> None:
        if self.runmode is not RunMode.BACKTEST and not self.is_muted:
            self._bot.log(message)


class Wallets(Partial):
    """Open trades count at their cost. The stake of a trade that is exiting is free."""

    def __init__(self, bot: Bot, config: dict[str, Any], symbols: dict[str, str]) -> None:
        self._bot = bot
        self._config = config
        self._symbols = symbols

    def _balance(self) -> float:
        held = (self._symbols[pair] for pair, trade in Book.current.open.items() if not trade.exit_reason)
        return float(self._bot.equity or 0) - sum(float(self._bot.position(each).unrealised_pnl) for each in held)

    def get_total_stake_amount(self) -> float:
        if "available_capital" in self._config:
            return min(self._balance(), float(self._config["available_capital"]) + Book.current.profit)
        return self._balance() * float(self._config["tradable_balance_ratio"])

    def get_available_stake_amount(self) -> float:
        return max(0.0, self.get_total_stake_amount() - Trade.total_open_trades_stakes())

    def get_free(self, currency: str) -> float:
        if currency == self._config["stake_currency"]:
            return self._balance() - Trade.total_open_trades_stakes()
        return sum(trade.amount for pair, trade in Book.current.open.items() if pair.startswith(f"{currency}/"))

    def get_used(self, currency: str) -> float:
        is_margin = currency == self._config["stake_currency"] and self._config["trading_mode"] == "futures"
        return Trade.total_open_trades_stakes() if is_margin else 0.0

    def get_total(self, currency: str) -> float:
        return self.get_free(currency) + self.get_used(currency)
