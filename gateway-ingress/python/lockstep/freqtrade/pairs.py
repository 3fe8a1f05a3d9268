"""Converts between Freqtrade's pairs and Lockstep's symbols, and selects those to trade."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from lockstep.instrument import Instrument

_QUOTES = "USDT|USDC|FDUSD|BUSD|TUSD|USD|EUR|BTC|ETH|BNB"


def is_pattern(pair: str) -> bool:
    return not re.fullmatch(r"\w+/\w+(:\w+)?", pair)


def symbol_of(pair: str, is_futures: bool) -> str:
    return pair.partition(":")[0].replace("/", "") + (".usdm" if is_futures or ":" in pair else ".spot")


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
    return list(dict.fromkeys(pair for pattern in patterns for pair in allowed if matches(pair, [pattern])))
