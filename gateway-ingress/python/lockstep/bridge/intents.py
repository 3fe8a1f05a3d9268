"""Validates a bot's requests, and encodes them as the records of a response."""

from __future__ import annotations

import numbers
import struct
from collections import deque
from collections.abc import Callable, Mapping
from decimal import Decimal
from functools import lru_cache
from typing import TypeAlias

import numpy as np

from lockstep.amounts import Amount, Number, exact
from lockstep.bridge import protocol
from lockstep.bridge.market import Market
from lockstep.bridge.mistakes import Mistakes
from lockstep.bridge.protocol import text, words
from lockstep.events import Side
from lockstep.hedging import HedgeSettings
from lockstep.instrument import Instrument
from lockstep.limit import Limit
from lockstep.trade_rules import TradeRules

Reasons: TypeAlias = Mapping[str, object] | str | None

MAX_RESPONSE_BYTES = 16 << 20
MAX_TEXT_LENGTH = 1000

# In the order of ExitKind.
EXIT_KINDS = ("stop_loss", "trailing_stop", "take_profit")
_TARGET = struct.Struct("<qqq").pack
_FLAT = words(0)
_BECAUSE = struct.Struct("<qqd").pack
_COMMON_NUMBERS = (Amount, float, np.float64, int)
_MAX_TRADES = 10_000
_MAX_CACHED_NAMES = 1000


def tag_records(leg: int, tag: str) -> bytes:
    """A log line, which shows the tag in reports, and the tag's words."""
    if not isinstance(tag, str) or len(encoded := tag.encode()) > 8 * protocol.TAG_WORDS:
        raise ValueError(f"tag must be a string of up to {8 * protocol.TAG_WORDS} bytes, but is {tag!r:.100}")
    parts = enumerate(struct.iter_unpack("<q", encoded + bytes(-len(encoded) % 8)))
    requests = (words(protocol.MANAGE, leg, protocol.TAG, word, index) for index, (word,) in parts)
    return words(protocol.LOG, leg) + text(f"tag {tag}") + b"".join(requests)


class Intents:
    def __init__(self, market: Market, response: bytearray, clock: Callable[[], int]) -> None:
        self.trades: deque[tuple[int, int]] = deque(maxlen=_MAX_TRADES)
        """The legs and times of the latest limit orders and changed targets."""
        self.invested: dict[int, bool] = {}
        """For each leg with a target that the view does not include yet, whether that is a position."""
        self._clock = clock
        self._targets: dict[int, bytes] = {}
        self._weights: dict[int, float] = {}
        self._weights_ns = 0
        self._mistakes = Mistakes(market)
        self.checks_exits = True
        """Whether an exit price that looks like a fraction gets a warning."""
        self.last_key = 0
        self._market = market
        self._response = response
        self._can_trade = False
        # Many bots repeat their targets on every bar.
        self._repeated_weight = lru_cache(maxsize=1024)(self._encode_weight)
        self._names: dict[str, bytes] = {}

    def enable(self) -> None:
        """Allows orders, once the bot has been constructed."""
        self._can_trade = True

    def moved_to(self, market: Market) -> Intents:
        """Returns the successor for a running bot whose legs have changed."""
        moved = Intents(market, self._response, self._clock)
        moved.checks_exits, moved.last_key = self.checks_exits, self.last_key
        moved.enable()
        return moved

    def _instrument(self, symbol: str) -> Instrument:
        if not self._can_trade:
            raise RuntimeError("__init__ cannot trade, because it runs again after each restart: use on_start")
        return self._market.instrument(symbol)

    def _add(self, record: bytes) -> None:
        if len(self._response) > MAX_RESPONSE_BYTES:
            raise RuntimeError("the callback has produced more than 16 MB of orders and logs: is it an endless loop?")
        self._response += record

    def target_position(self, symbol: str, quantity: Number, because: Reasons) -> None:
        instrument = self._instrument(symbol)
        lots = instrument.position_lots(quantity)
        self.explain(instrument.leg, because)
        self._add_target(instrument.leg, _TARGET(protocol.TARGET_LOTS, instrument.leg, lots))

    def target_weight(self, symbol: str, weight: Number, because: Reasons) -> None:
        is_plain = type(symbol) is str and type(weight) is float
        leg, record = self._repeated_weight(symbol, weight) if is_plain else self._encode_weight(symbol, weight)
        if because is not None:
            self.explain(leg, because)
        if self._add_target(leg, record):
            if self._weights_ns != self._clock():
                self._weights_ns = self._clock()
                self._weights.clear()
            self._weights[leg] = float(weight)
            self._mistakes.check_weights(self._weights)

    def _add_target(self, leg: int, record: bytes) -> bool:
        """Returns whether the target has changed."""
        self._add(record)
        self.invested[leg] = not record.endswith(_FLAT)
        if self._targets.get(leg) == record:
            return False
        self._targets[leg] = record
        self.trades.append((leg, self._clock()))
        return True

    def _encode_weight(self, symbol: str, weight: Number) -> tuple[int, bytes]:
        instrument = self._instrument(symbol)
        ppb = instrument.weight_ppb(weight)
        return instrument.leg, _TARGET(protocol.TARGET_WEIGHT if ppb else protocol.TARGET_LOTS, instrument.leg, ppb)

    def target_hedged(self, first: str, second: str, quantity: Number, because: Reasons) -> None:
        leading, hedging = self._instrument(first), self._instrument(second)
        lots = leading.position_lots(quantity)
        if lots > 0 and not hedging.can_short:
            raise ValueError(f"{second} cannot hedge a long position of {quantity}: spot cannot be sold short")
        self.explain(leading.leg, because)
        self._hedge(protocol.HEDGE_TARGET, first, second, lots)
        if lots:
            self.invested[leading.leg] = self.invested[hedging.leg] = True
            self.trades.append((leading.leg, self._clock()))

    def hedge_fills(self, first: str, second: str) -> None:
        self._hedge(protocol.HEDGE_FILLS, first, second, 0)

    def hedge_settings(self, first: str, second: str, settings: HedgeSettings | None) -> None:
        if settings is None:
            return
        if not isinstance(settings, HedgeSettings):
            raise TypeError(f"settings must have the form HedgeSettings(slices=2), but is {settings!r:.60}")
        tolerance = None if settings.tolerance is None else self._instrument(first).position_lots(settings.tolerance)
        for index, value in enumerate((tolerance, *settings.values)):
            if value is not None:
                self._hedge(protocol.HEDGE_SETTING, first, second, value, index)

    def _hedge(self, kind: int, first: str, second: str, value: int, setting: int = 0) -> None:
        legs = self._instrument(first).leg, self._instrument(second).leg
        if legs[0] == legs[1]:
            raise ValueError(f"{first} cannot hedge itself: choose another market of the same coin")
        self._add(words(protocol.HEDGE, kind, *legs, value, setting))

    def exit_price(self, symbol: str, kind: str, price: Number | None) -> None:
        instrument = self._instrument(symbol)
        ticks = self._exit_ticks(instrument, kind, price)
        self._add(words(protocol.EXIT, instrument.leg, EXIT_KINDS.index(kind), ticks))

    def _exit_ticks(self, instrument: Instrument, kind: str, price: Number | None) -> int:
        if price is None or exact("price", price) == 0:
            return 0
        ticks = max(1, instrument.ticks(price, "nearest"))
        if self.checks_exits:
            self._mistakes.check_exit(instrument, kind, float(price))
        return ticks

    def trailing_stop(self, symbol: str, distance: Number | None) -> None:
        instrument = self._instrument(symbol)
        fraction = Decimal(0) if distance is None else exact("distance", distance)
        if fraction and not Decimal("0.000001") <= fraction <= Decimal("0.5"):
            raise ValueError(f"distance must be a fraction from 0.000001 to 0.5 (0.02 is 2 %), but is {distance}")
        self._add(words(protocol.EXIT, instrument.leg, EXIT_KINDS.index("trailing_stop"), round(fraction * 10**6)))

    def trailing_activation(self, symbol: str, price: Number | None) -> None:
        instrument = self._instrument(symbol)
        if ticks := self._exit_ticks(instrument, "activation", price):
            self._manage(instrument.leg, protocol.TRAILING_ACTIVATION, ticks)

    def _manage(self, leg: int, request: int, value: int, key: int = 0) -> None:
        self._add(words(protocol.MANAGE, leg, request, value, key))

    def set_rules(self, rules: TradeRules) -> None:
        self._manage(0, protocol.CLEAR_RULES, 0)
        self._manage(0, protocol.COOLDOWN, rules.cooldown_ns)
        if rules.max_open_positions is not None:
            self._manage(0, protocol.MAX_POSITIONS, rules.max_open_positions)
        for age_ns, ppm in rules.ppm_by_age_ns.items():
            self._manage(0, protocol.PROFIT_TARGET, ppm, age_ns)

    def set_leverage(self, symbol: str, leverage: int, isolated: bool) -> None:
        if leverage not in range(1, 1001):
            raise ValueError(f"leverage must be a whole number from 1 to 1000, but is {leverage!r}")
        self._manage(self._instrument(symbol).leg, protocol.SET_LEVERAGE, int(leverage), int(bool(isolated)))

    def pause_entries(self, symbol: str, duration_ns: int) -> None:
        self._manage(self._instrument(symbol).leg, protocol.PAUSE_ENTRIES, duration_ns)

    def close(self, symbol: str, fraction: Number, because: Reasons) -> None:
        if fraction == 1:
            self.target_weight(symbol, 0.0, because)
            return
        leg, value = self._instrument(symbol).leg, exact("fraction", fraction)
        if not 0 <= value <= 1:
            raise ValueError(f"fraction must be from 0 to 1 (0.5 is half of the position), but is {fraction}")
        self.explain(leg, because)
        self._manage(leg, protocol.PARTIAL_EXIT, round(value * 10**6))

    def resize(self, symbol: str, quantity: Number, because: Reasons) -> None:
        instrument = self._instrument(symbol)
        lots = instrument.position_lots(quantity)
        self.explain(instrument.leg, because)
        self._manage(instrument.leg, protocol.RESIZE, lots)
        self.trades.append((instrument.leg, self._clock()))
        if not lots:
            self.invested[instrument.leg] = False

    def limit_target(self, symbol: str, limit: Limit) -> None:
        if not isinstance(limit, Limit):
            raise TypeError(f"limit must have the form Limit(price, '10m'), but is {limit!r:.60}")
        instrument = self._instrument(symbol)
        request = protocol.LIMIT_OR_MARKET if limit.then_market else protocol.LIMIT_OR_CANCEL
        self._manage(instrument.leg, request, max(1, instrument.ticks(limit.price, "nearest")), limit.timeout_ns)
        if self.invested.get(instrument.leg) is False:
            del self.invested[instrument.leg]  # the position stays until the order fills

    def reprice(self, symbol: str, price: Number) -> None:
        instrument = self._instrument(symbol)
        ticks = protocol.BEST_PRICES.get(price) or max(1, instrument.ticks(price, "nearest"))
        self._manage(instrument.leg, protocol.REPRICE, ticks)

    def tag(self, symbol: str, tag: str | None) -> None:
        if tag is not None and tag != "":
            self._add(tag_records(self._instrument(symbol).leg, tag))

    def leverage(self, symbol: str, leverage: float) -> None:
        self._add(words(protocol.LEVERAGE, self._instrument(symbol).leg, round(leverage * 10**6)))

    def exit_tag(self, symbol: str, tag: str) -> None:
        self._add(words(protocol.EXIT_TAG, self._instrument(symbol).leg) + text(tag[:MAX_TEXT_LENGTH]))

    def skip_bars(self, until_ns: int) -> None:
        self._add(words(protocol.SKIP_BARS, until_ns))

    def limit(self, symbol: str, side: Side, quantity: Number, price: Number, because: Reasons) -> int:
        instrument = self._instrument(symbol)
        if exact("quantity", quantity) <= 0:
            raise ValueError(f"the quantity of a limit order must be positive, but is {quantity}")
        lots = instrument.order_lots(quantity)
        ticks = instrument.ticks(price, "down" if side == "buy" else "up")
        self.explain(instrument.leg, because)
        self.last_key += 1
        self.trades.append((instrument.leg, self._clock()))
        self._add(words(protocol.LIMIT, instrument.leg, self.last_key, side == "sell", lots, ticks))
        return self.last_key

    def cancel(self, key: int) -> None:
        if isinstance(key, bool) or not isinstance(key, int) or not 0 < key <= self.last_key:
            raise ValueError(f"key must be a result of buy_limit or sell_limit, but is {key!r:.60}")
        self._add(words(protocol.CANCEL, key))

    def cancel_all(self, symbol: str) -> None:
        self._add(words(protocol.CANCEL_ALL, self._instrument(symbol).leg))

    def explain(self, leg: int, reasons: Reasons) -> None:
        """Numbers become signals, and everything else log lines."""
        if type(reasons) is dict or isinstance(reasons, Mapping):
            for name, value in reasons.items():
                if type(value) in _COMMON_NUMBERS or isinstance(value, (numbers.Real, Decimal)):
                    self._add(_BECAUSE(protocol.BECAUSE, leg, value) + (self._names.get(name) or self._name(name)))
                else:
                    self.explain(leg, f"{name} {value}")
        elif isinstance(reasons, str):
            self._add(words(protocol.LOG, leg) + text(reasons[:MAX_TEXT_LENGTH]))
        elif reasons is not None:
            raise TypeError(f"because must be a dict such as {{'rsi': 28}} or a string, but is {reasons!r:.60}")

    def _name(self, name: str) -> bytes:
        encoded = text(str(name)[:MAX_TEXT_LENGTH])
        if len(self._names) < _MAX_CACHED_NAMES:
            self._names[name] = encoded
        return encoded
