"""A bot names the instruments of several exchanges."""

import pytest

from lockstep.bridge.market import Leg, Market

PERPETUALS = ["BTCUSDT.usdm#1", "BTC-USDT-SWAP.okx#3", "BTCUSDT.linear#5"]


def market(symbols: list[str], shards: list[str]) -> Market:
    legs = [Leg([each.rpartition(".")[0], each.partition("#")[0], each], [-1, 1, 1, 1, 1, 0, 1]) for each in shards]
    return Market(symbols, [], legs, has_detail_bars=False)


@pytest.mark.parametrize(
    ("name", "leg"),
    [("btcusdt.usdm", 0), ("okx:BTC/USDT:USDT", 1), ("BTC-USDT-SWAP", 1), ("bybit:BTCUSDT", 2), ("BTCUSDT#5", 2)],
)
def test_a_name_selects_its_exchange(name: str, leg: int) -> None:
    assert market([], PERPETUALS).instrument(name).leg == leg


def test_an_ambiguous_name_lists_the_declared_symbols() -> None:
    symbols = ["binance:BTCUSDT", "okx:BTC/USDT:USDT", "BTCUSDT.linear"]
    with pytest.raises(ValueError, match="use one of " + ", ".join(symbols)):
        market(symbols, PERPETUALS).instrument("BTC/USDT:USDT")


def test_released_names_stay() -> None:
    assert list(market([], ["BTCUSDT.usdm#1", "BTCUSDT.spot#0"]).by_symbol) == ["BTCUSDT.usdm", "BTCUSDT"]
    assert list(market(["BTCUSDT.usdm"], ["BTC-USDT-SWAP.okx#1"]).by_symbol) == ["BTC-USDT-SWAP"]
    assert list(market([], ["BRK.B.spot#0"]).by_symbol) == ["BRK.B"]
