"""Converts between Freqtrade's pairs and Lockstep's symbols, and selects those to trade."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from lockstep.instrument import Instrument

CANDLE_TYPES = (None, "", "spot", "futures")
_QUOTES = "USDT|USDC|FDUSD|BUSD|TUSD|USD|EUR|BTC|ETH|BNB"


def is_pattern(pair: str) -> bool:
    return not re.fullmatch(r"\w+/\w+(:\w+)?", pair)


def in_market(pair: str, market: str | None) -> str:
    """Older futures strategies omit the settlement currency."""
    if market == "futures" and ":" not in pair:
        return f"{pair}:{pair.partition('/')[2]}"
    return pair


def of_candles(pair: str, candle_type: str | None, mode: str | None) -> str:
    """The pair that has the requested candles. Their type takes precedence over the trading mode."""
    return pair.partition(":")[0] if candle_type == "spot" else in_market(pair, candle_type or mode)


def symbol_of(pair: str) -> str:
    return pair.partition(":")[0].replace("/", "") + (".usdm" if ":" in pair else ".spot")


def pair_of(instrument: Instrument, stake: str) -> str:
    name = re.sub(r"[.#].*|-SWAP|[-/_]", "", instrument.symbol.upper())
    match = re.fullmatch(f"(.+)({re.escape(stake)})", name) or re.fullmatch(f"(.+?)({_QUOTES})", name)
    base, quote = match.groups() if match else (name, stake)
    return f"{base}/{quote}:{quote}" if instrument.can_short else f"{base}/{quote}"


def matches(pair: str, patterns: Iterable[str]) -> bool:
    return any(re.fullmatch(each, name, re.I) for each in patterns for name in (pair, pair.partition(":")[0]))


def whitelist(config: dict[str, Any], pairs: Iterable[str]) -> list[str]:
    """The pairs to trade, in the order in which they get a free slot."""
    exchange = config["exchange"]
    quoted = [pair for pair in pairs if matches(pair, [f".*/{config['stake_currency']}"])]
    allowed = [pair for pair in quoted if not matches(pair, exchange.get("pair_blacklist", []))]
    patterns = exchange.get("pair_whitelist") or [".*"]
    names = [(name, pair) for pair in allowed for name in (pair, pair.partition(":")[0])]
    compiled = (re.compile(each, re.I) for each in patterns)
    return list(dict.fromkeys(pair for pattern in compiled for name, pair in names if pattern.fullmatch(name)))
