"""A batch of bars must give a bot the same view as the same records one at a time."""

import io
import random
import struct

import pytest

from lockstep import Bar, Bot
from lockstep.bridge import protocol
from lockstep.bridge.protocol import Channel, text, words
from lockstep.runtime.session import Session
from lockstep.runtime.spec import Spec
from lockstep.runtime.watchdog import Watchdog

HOUR_NS = 3_600 * 10**9
PRICE_EXPONENTS = {"BTCUSDT": -2, "BTCIDR": 3, "SHIBUSDT": -8}


def step(hour: int, rng: random.Random) -> bytes:
    """The last instrument is warm later than the others, and some steps ask for a checkpoint."""
    bars = (
        words(protocol.BAR, 0, leg, leg < 2 or hour > 700, hour * HOUR_NS, *(rng.randrange(1, 10**12) for _ in "ohlcv"))
        for leg in range(len(PRICE_EXPONENTS))
    )
    checkpoint = words(protocol.CHECKPOINT) if hour % 900 == 0 else b""
    return b"".join(bars) + words(protocol.BARS_CLOSED, hour * HOUR_NS + 5_000) + checkpoint


def observe(requests: list[bytes]) -> list[object]:
    seen: list[object] = []

    class Observer(Bot):
        timeframe = "1h"
        max_history = 3

        def on_bar(self, bar: Bar) -> None:
            seen.append((self.now, repr(bar), float(bar.close) == self.history(bar.symbol).close[-1]))

        def on_bars(self, timeframe: str) -> None:
            for symbol in self.symbols:
                past = self.history(symbol)
                seen.append([each.tolist() for each in (past.time, past.open, past.high, past.low, past.volume)])

    legs = b"".join(3 * text(name) + words(tick, 1_000, 1, 1, 1, 0, 0) for name, tick in PRICE_EXPONENTS.items())
    opening = words(protocol.OPEN, len(PRICE_EXPONENTS)) + legs + words(protocol.START, 0, False)
    frames = b"".join(struct.pack("<ii", len(each), 0) + each for each in [opening, *requests])
    with pytest.raises(protocol.Closed):
        Session(Spec(Observer), Channel(io.BytesIO(frames), lambda _: None), Watchdog()).run()
    return seen


def test_a_batch_equals_its_steps() -> None:
    rng = random.Random(1)
    steps = [step(hour, rng) for hour in range(1, 2_200)]
    batches = [
        words(protocol.READ_AHEAD) + b"".join(each + words(protocol.STEP) for each in steps[first : first + 256])
        for first in range(0, len(steps), 256)
    ]

    one_by_one = observe(steps)

    assert observe(batches) == one_by_one
    assert {each[2] for each in one_by_one if isinstance(each, tuple)} == {True}
