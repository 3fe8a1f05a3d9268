"""Calls the on_bar of a bot in a plain loop, and prints the bars per second. Orders only set a flag."""

import sys
import time
from types import SimpleNamespace

import numpy as np
from cross import Cross
from entries import Callbacks


class Window:
    __slots__ = ("close",)


class Stub:
    fast = 10
    slow = 50

    def __init__(self, closes: np.ndarray) -> None:
        self.closes = closes
        self.end = 0
        self.window = Window()
        self.is_long = False

    def history(self, symbol: str, bars: int) -> Window:
        self.window.close = self.closes[self.end - bars : self.end]
        return self.window

    def position(self, symbol: str) -> bool:
        return self.is_long

    def target_weight(self, symbol: str, weight: float, because: object = None) -> None:
        self.is_long = True

    def close(self, symbol: str) -> None:
        self.is_long = False


def main() -> None:
    closes = np.loadtxt(sys.argv[1], delimiter=",", skiprows=1, usecols=4)
    bars = [SimpleNamespace(symbol="BTCUSDT", close=close) for close in closes[Stub.slow - 1 :].tolist()]
    stub, on_bar = Stub(closes), {"Cross": Cross, "Callbacks": Callbacks}[sys.argv[2]].on_bar
    began = time.perf_counter()
    for stub.end, bar in enumerate(bars, Stub.slow):
        on_bar(stub, bar)
    print(len(bars) / (time.perf_counter() - began))
