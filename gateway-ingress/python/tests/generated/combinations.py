"""Draws combinations of orders from seeds."""

import json
import random
from dataclasses import asdict, dataclass, replace

import pandas as pd

APIS = ("python", "freqtrade", "java")
TIME_FRAMES = (("5m", "5m"), ("1h", "1h"), ("15m", "30m"))
# This many consecutive seeds have the same shared fields, so that they run in one backtest.
BLOCK = 16
_SHARED = ("api", "candles", "candle", "bar", "noise")
_SHARED_IN_FREQTRADE = ("leverage", "timeout", "then_market", "trailing", "activation")


@dataclass(frozen=True)
class Combination:
    """A strategy that repeats a cycle of four bars, and its market. Each default is the simplest value.

    At the closes of a cycle, it enters, adds, exits, and closes the rest at market. Without an addition, the exit comes
    one bar earlier. Distances are in standard deviations of a candle. A limit is a distance from the best price of
    the order's side; None is a market order. An exit with the distance 0 is not set.
    """

    seed: int = 0
    """The seed that it was drawn from, which also selects the walk."""
    candles: int = 1_000
    api: str = "python"
    candle: str = "5m"
    bar: str = "5m"
    side: int = 1
    leverage: int = 1
    """Above 1, the margin is isolated."""
    entry_limit: float | None = None
    addition: float = 0
    """A multiple of the position."""
    addition_limit: float | None = None
    exit: float = 0
    """A fraction of the position."""
    exit_limit: float | None = None
    timeout: float = 0
    """Of limit orders, in candles; 0 is until the end of the cycle."""
    then_market: bool = False
    """In Freqtrade, this applies only to an exit of the whole position."""
    reprices: bool = False
    stop: float = 0
    target: float = 0
    trailing: float = 0
    activation: float = 0
    follows_average: bool = False
    """Whether each entry fill sets the exits again from the average price. In Freqtrade, it always does."""
    timer: float = 0
    """In candles after the entry: a timer of a Python bot then sets or moves the stop. 0 is no timer."""
    timer_stop: float = 0
    """That stop's distance from the entry price, on the side of a profit. 0 is break-even."""
    timer_trailing: float = 0
    """The timer sets a trailing stop with this distance instead."""
    noise: float = 0
    """Above 0, two exchanges have the coin, and the first and last trade of each candle are off by this much. The
    strategy then buys the cheaper and sells the other at each close, and only the following fields apply."""
    basis: float = 0
    """The least difference between the two closes at which it trades."""
    own_hedge: bool = False
    """Whether it sets a target for each leg, instead of a hedged position."""
    slices: int = 1
    maker_seconds: int = 0

    @property
    def walk(self) -> int:
        return self.seed // BLOCK

    @property
    def candle_seconds(self) -> int:
        return int(pd.Timedelta(self.candle).total_seconds())

    @property
    def bar_seconds(self) -> int:
        return int(pd.Timedelta(self.bar).total_seconds())

    @property
    def cycle_seconds(self) -> int:
        return 4 * self.bar_seconds

    @property
    def exit_phase(self) -> int:
        """The bars between the entry and the exit."""
        return 2 if self.addition else 1

    def shared(self) -> tuple[object, ...]:
        """The values that must be equal for all combinations of one backtest."""
        return self.walk, *(getattr(self, name) for name in _shared_fields(self.api))

    def features(self) -> dict[str, object]:
        """The fields that differ from their defaults."""
        return {name: value for name, value in asdict(self).items() if value != getattr(Combination, name)}

    def __str__(self) -> str:
        return json.dumps(self.features())


def _shared_fields(api: str) -> tuple[str, ...]:
    return _SHARED + _SHARED_IN_FREQTRADE if api == "freqtrade" else _SHARED


def generate(seed: int) -> Combination:
    """Of five blocks, one has timers and one has pairs. The others take turns with the APIs and time frames."""
    block = seed // BLOCK
    api, (candle, bar) = APIS[block % 3], TIME_FRAMES[(block + block // 3) % 3]
    if block % 5 == 3:
        return replace(_draw_timer(random.Random(seed)), seed=seed, candle=candle, bar=bar)
    if block % 5 == 4:
        return replace(_draw_pair(random.Random(seed)), seed=seed, candle=candle, bar=bar, noise=(0.5, 1)[block % 2])
    common = replace(_draw(random.Random(f"block {block}")), api=api, candle=candle, bar=bar)
    shared = {name: getattr(common, name) for name in _shared_fields(api)}
    own = _draw(random.Random(seed))
    return replace(own, seed=seed, follows_average=own.follows_average or api == "freqtrade", **shared)


def _draw(source: random.Random) -> Combination:
    pick = source.choice
    addition, fraction, trailing = pick([0, 0, 1, 4, 4]), pick([0, 0, 0.5, 1]), pick([0, 0, 0, 0.2, 0.5, 1, 1.5])
    timeout = pick([0, 0, 1 / 6, 0.5, 1, 1.5, 2.5])
    return Combination(
        side=pick([1, -1]),
        leverage=pick([1, 1, 10, 125]),
        entry_limit=pick([None, None, None, 0, 0.5, 1]),
        addition=addition,
        addition_limit=pick([None, 0, 0.5, 1]) if addition else None,
        exit=fraction,
        exit_limit=pick([None, 0, 0.5, 1]) if fraction else None,
        timeout=timeout,
        then_market=bool(timeout) and pick([False, False, True]),
        reprices=pick([False, False, True]),
        stop=pick([0, 0, 0, 0.5, 1, 2]),
        target=pick([0, 0, 0, 0.5, 1, 2]),
        trailing=trailing,
        activation=pick([0, 0.3, 0.5, 1]) if trailing else 0,
        follows_average=pick([False, True, True]),
    )


def _draw_timer(source: random.Random) -> Combination:
    """Half of them have no other order, because the range of a limit order would hide a missing range of the stop."""
    pick = source.choice
    return replace(
        pick([_draw(source), Combination(side=pick([1, -1]))]),
        timer=pick([0.25, 0.5, 1.5]),
        timer_stop=pick([-1, -0.5, -0.1, 0, 0.1]),
        timer_trailing=pick([0, 0, 0, 0.5]),
    )


def _draw_pair(source: random.Random) -> Combination:
    pick = source.choice
    return Combination(
        candles=200,
        basis=pick([0, 0.5]),
        own_hedge=pick([False, False, True]),
        slices=pick([1, 4]),
        maker_seconds=pick([0, 5]),
    )


def without(combination: Combination, feature: str) -> Combination:
    """Resets a field to its default. A bar must stay a whole number of candles, so both are reset together."""
    names = ("candle", "bar") if feature in ("candle", "bar") else (feature,)
    return replace(combination, **{name: getattr(Combination, name) for name in names})
