"""The engine's indicators for whole columns, with the same values as its Java classes.

`values` is an array or a Series. `bars` is the frame of `signals`, or a `History`. Results have one value for each
row, NaN until enough rows exist, and are Series if the input is one. Rows whose input is NaN are skipped.
"""

from __future__ import annotations

import numbers
from collections.abc import Callable
from itertools import accumulate
from typing import Any, NamedTuple, TypeAlias

import numpy as np
from numpy.lib.stride_tricks import sliding_window_view
from numpy.typing import NDArray

_Floats: TypeAlias = NDArray[np.float64]

# Bounds the temporary arrays of long windows.
_CHUNK_VALUES = 1 << 18


class Bands(NamedTuple):
    upper: Any
    middle: Any
    lower: Any


class Macd(NamedTuple):
    macd: Any
    signal: Any
    histogram: Any


class Stochastic(NamedTuple):
    k: Any
    d: Any


class Adx(NamedTuple):
    adx: Any
    plus_di: Any
    minus_di: Any


class Regression(NamedTuple):
    fitted: Any
    slope: Any
    intercept: Any
    z_score: Any


def sma(values: Any, length: int) -> Any:
    return _rolling(lambda windows: windows.mean(1), length, values)


def wma(values: Any, length: int) -> Any:
    return _rolling(lambda windows: np.average(windows, 1, np.arange(1, length + 1)), length, values)


def ema(values: Any, length: int) -> Any:
    return _smoothed(values, length, 2 / (_checked(length) + 1))


def rsi(values: Any, length: int = 14) -> Any:
    change = _skipping(np.diff, 2, values)
    return 100 * _ratio(_wilder(np.maximum(change, 0), length), _wilder(abs(change), length))


def atr(bars: Any, length: int = 14) -> Any:
    return _wilder(_true_range(bars), length)


def macd(values: Any, fast: int = 12, slow: int = 26, signal: int = 9) -> Macd:
    fast, slow = sorted(map(_checked, (fast, slow)))
    # As in TA-Lib, the shorter average starts late, so that both have their first value in the same row.
    line = _skipping(lambda known: ema(known[slow - fast :], fast), slow - fast + 1, values) - ema(values, slow)
    average = ema(line, signal)
    return Macd(line + 0 * average, average, line - average)


def bollinger(values: Any, length: int = 20, deviations: float = 2) -> Bands:
    middle, width = sma(values, length), deviations * np.sqrt(_covariance(values, values, length))
    return Bands(middle + width, middle, middle - width)


def donchian(bars: Any, length: int = 20) -> Bands:
    """The channel includes the latest bar."""
    upper = _rolling(lambda windows: windows.max(1), length, bars.high)
    lower = _rolling(lambda windows: windows.min(1), length, bars.low)
    return Bands(upper, (upper + lower) / 2, lower)


def stochastic(bars: Any, length: int = 14, k: int = 3, d: int = 3) -> Stochastic:
    upper, _, lower = donchian(bars, length)
    line = sma(100 * _ratio(bars.close - lower, upper - lower), k)
    average = sma(line, d)
    return Stochastic(line + 0 * average, average)


def adx(bars: Any, length: int = 14) -> Adx:
    def total(moves: Any) -> Any:
        """Wilder's sum starts with one move fewer than the length, and is first reported a row later."""
        return _skipping(lambda known: _wilder(np.append(0, known), length)[length:], length, moves)

    up, down = _skipping(np.diff, 2, bars.high), -_skipping(np.diff, 2, bars.low)
    ups, downs = total(up * (up > np.maximum(down, 0))), total(down * (down > np.maximum(up, 0)))
    ranges = total(_true_range(bars))
    strength = _wilder(100 * _ratio(abs(ups - downs), ups + downs), length)
    return Adx(strength, 100 * _ratio(ups, ranges), 100 * _ratio(downs, ranges))


def vwap(bars: Any, length: int) -> Any:
    return _ratio(sma(_turnover(bars), length), sma(bars.volume, length), np.nan)


def daily_vwap(bars: Any) -> Any:
    """Since midnight UTC."""
    days = (bars.index.values if hasattr(bars, "iloc") else bars.open_time).astype("datetime64[D]")
    starts = np.flatnonzero(days[1:] != days[:-1]) + 1
    turnover, volume = (
        np.concatenate([day.cumsum() for day in np.split(np.asarray(each, float), starts)])
        for each in (_turnover(bars), bars.volume)
    )
    return _like(bars.close, _ratio(turnover, volume, np.nan))


def z_score(values: Any, length: int) -> Any:
    return _ratio(values - sma(values, length), np.sqrt(_covariance(values, values, length)))


def correlation(x: Any, y: Any, length: int) -> Any:
    x, y = _paired(x, y)
    return _ratio(_covariance(x, y, length), np.sqrt(_covariance(x, x, length) * _covariance(y, y, length)))


def regression(y: Any, length: int, x: Any = None) -> Regression:
    """Fits y to x, or else to the row's number in the window. `z_score` is that of the latest residual."""
    is_trend = x is None
    x, y = _paired(np.isfinite(y).cumsum() if is_trend else x, y)
    covariance = _covariance(x, y, length)
    slope = _ratio(covariance, _covariance(x, x, length))
    fitted = sma(y, length) + slope * (x - sma(x, length))
    deviation = np.sqrt(np.maximum(_covariance(y, y, length) - slope * covariance, 0))
    return Regression(fitted, slope, fitted - slope * (length - 1 if is_trend else x), _ratio(y - fitted, deviation))


def crossed_above(line: Any, other: Any) -> Any:
    """True where a line has just risen above another line or a number."""
    gap = np.subtract(line, other)
    return (gap > 0) & (_previous(gap) <= 0)


def crossed_below(line: Any, other: Any) -> Any:
    return crossed_above(other, line)


def _checked(length: int) -> int:
    if not isinstance(length, numbers.Integral) or length < 1:
        raise ValueError(f"the length of an indicator must be a positive int, but is {length!r:.60}")
    return length


def _like(given: Any, result: _Floats) -> Any:
    return type(given)(result, index=given.index) if hasattr(given, "iloc") else result


def _skipping(calculate: Callable[..., Any], length: int, *inputs: Any) -> Any:
    """`calculate` gets the rows without NaN, and returns a value for each from the `length`th on."""
    arrays = [np.asarray(each, float) for each in inputs]
    if arrays[0].ndim != 1:
        raise TypeError(f"this indicator takes one column, such as frame.close, but got {type(inputs[0]).__name__}")
    rows = np.flatnonzero(np.isfinite(arrays).all(0))
    result = np.full(len(arrays[0]), np.nan)
    if len(rows) >= _checked(length):
        result[rows[length - 1 :]] = calculate(*(each[rows] for each in arrays))
    return _like(inputs[0], result)


def _rolling(reduce: Callable[..., Any], length: int, *inputs: Any) -> Any:
    def calculate(*known: _Floats) -> _Floats:
        chunks = 1 + len(known[0]) * length // _CHUNK_VALUES
        parts = (np.array_split(sliding_window_view(each, length), chunks) for each in known)
        return np.concatenate(list(map(reduce, *parts)))

    return _skipping(calculate, length, *inputs)


def _smoothed(values: Any, length: int, weight: float) -> Any:
    def calculate(known: _Floats) -> list[float]:
        seed = float(known[:length].mean())
        return list(accumulate(known[length:].tolist(), lambda old, new: old + (new - old) * weight, initial=seed))

    return _skipping(calculate, length, values)


def _wilder(values: Any, length: int) -> Any:
    return _smoothed(values, length, 1 / _checked(length))


def _covariance(x: Any, y: Any, length: int) -> Any:
    def reduce(xs: _Floats, ys: _Floats) -> Any:
        xs, ys = xs - xs[:, :1], ys - ys[:, :1]  # so that a flat window gives exactly 0
        return (xs * ys).mean(1) - xs.mean(1) * ys.mean(1)

    return _rolling(reduce, length, x, y)


def _paired(x: Any, y: Any) -> tuple[Any, Any]:
    """Each is NaN where the other is."""
    return x + np.multiply(y, 0), y + np.multiply(x, 0)


def _ratio(dividend: Any, divisor: Any, undefined: float = 0) -> Any:
    with np.errstate(all="ignore"):
        return _like(dividend, np.where(divisor == 0, undefined, dividend / divisor))


def _previous(values: Any) -> _Floats:
    return np.append(np.nan, values)[:-1]


def _true_range(bars: Any) -> Any:
    return np.maximum(bars.high, _previous(bars.close)) - np.minimum(bars.low, _previous(bars.close))


def _turnover(bars: Any) -> Any:
    return bars.volume * (bars.high + bars.low + bars.close) / 3
