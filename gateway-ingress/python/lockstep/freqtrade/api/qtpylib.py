"""The common indicators of `qtpylib`. Some differ from their textbook form, so that the values equal Freqtrade's."""

from __future__ import annotations

from typing import Any, TypeAlias

import numpy as np
import pandas as pd
from numpy.lib.stride_tricks import sliding_window_view

# Strategies pass Series, arrays and constants alike.
_Values: TypeAlias = Any


def crossed(series1: _Values, series2: _Values, direction: str | None = None) -> _Values:
    sides = np.sign(np.asarray(series1, float) - np.asarray(series2, float))
    arrives = np.isin(sides, {"above": [1], "below": [-1], None: [1, -1]}[direction])
    return pd.Series(arrives & (abs(np.diff(sides, prepend=np.nan)) > 0), getattr(series1, "index", None))


def crossed_above(series1: _Values, series2: _Values) -> _Values:
    return crossed(series1, series2, "above")


def crossed_below(series1: _Values, series2: _Values) -> _Values:
    return crossed(series1, series2, "below")


def typical_price(bars: pd.DataFrame) -> _Values:
    return (bars.high + bars.low + bars.close) / 3


def mid_price(bars: pd.DataFrame) -> _Values:
    return (bars.high + bars.low) / 2


def heikinashi(bars: pd.DataFrame) -> pd.DataFrame:
    opens, highs, lows, closes = (bars[name].to_numpy() for name in ("open", "high", "low", "close"))
    close = (opens + highs + lows + closes) / 4
    earlier = pd.Series(np.concatenate([(opens + closes)[:1] / 2, close[:-1]]))
    first = earlier.ewm(alpha=0.5, adjust=False).mean().to_numpy()
    high, low = np.maximum(highs, first), np.minimum(lows, first)
    return pd.DataFrame({"open": first, "high": high, "low": low, "close": close}, bars.index)


def rolling_mean(series: _Values, window: int = 200, min_periods: int | None = None) -> _Values:
    values = pd.Series(series)
    means = values.rolling(window, min_periods).mean()
    if min_periods in (None, window) and len(values) >= window:
        # A running sum rounds differently, which matters where a price equals its average.
        means.iloc[window - 1 :] = sliding_window_view(values.to_numpy(float), window).mean(axis=1)
    return means


def rolling_std(series: _Values, window: int = 200, min_periods: int | None = None) -> _Values:
    return pd.Series(series).rolling(window, min_periods).std()


def rolling_min(series: _Values, window: int = 14, min_periods: int | None = None) -> _Values:
    return pd.Series(series).rolling(window, min_periods).min()


def rolling_max(series: _Values, window: int = 14, min_periods: int | None = None) -> _Values:
    return pd.Series(series).rolling(window, min_periods).max()


def wma(series: _Values, window: float = 200, min_periods: int | None = None) -> _Values:
    """The weights are exponential."""
    return pd.Series(series).ewm(span=window, min_periods=int(window) if min_periods is None else min_periods).mean()


def hma(series: _Values, window: int = 200, min_periods: int | None = None) -> _Values:
    needed = window if min_periods is None else min_periods
    return wma(2 * wma(series, window / 2, needed) - wma(series, window, needed), window**0.5, needed)


sma, rolling_weighted_mean, hull_moving_average = rolling_mean, wma, hma


def rolling_vwap(bars: pd.DataFrame, window: int = 200, min_periods: int | None = None) -> _Values:
    volume = rolling_mean(bars.volume, window, min_periods)
    return (rolling_mean(typical_price(bars) * bars.volume, window, min_periods) / volume.where(volume > 0)).ffill()


def _bands(mid: _Values, width: _Values) -> pd.DataFrame:
    return pd.DataFrame({"upper": mid + width, "mid": mid, "lower": mid - width})


def bollinger_bands(series: _Values, window: int = 20, stds: float = 2) -> pd.DataFrame:
    return _bands(sma(series, window, 1), stds * rolling_std(series, window, 1))


def weighted_bollinger_bands(series: _Values, window: int = 20, stds: float = 2) -> pd.DataFrame:
    return _bands(wma(series, window), stds * rolling_std(series, window))


def keltner_channel(bars: pd.DataFrame, window: int = 14, atrs: float = 2) -> pd.DataFrame:
    return _bands(sma(typical_price(bars), window), atrs * atr(bars, window))


def true_range(bars: pd.DataFrame) -> _Values:
    return np.fmax(bars.high, bars.close.shift()) - np.fmin(bars.low, bars.close.shift())


def atr(bars: pd.DataFrame, window: int = 14, exp: bool = False) -> _Values:
    return (wma if exp else sma)(true_range(bars), window)


def chopiness(bars: pd.DataFrame, window: int = 14) -> _Values:
    extent = rolling_max(bars.high, window) - rolling_min(bars.low, window)
    return 100 * np.log(window * atr(bars, window) / extent) / np.log(window)


def awesome_oscillator(df: pd.DataFrame, weighted: bool = False, fast: int = 5, slow: int = 34) -> _Values:
    window = mid_price(df).ewm if weighted else mid_price(df).rolling
    return window(fast).mean() - window(slow).mean()


def macd(series: _Values, fast: int = 3, slow: int = 10, smooth: int = 16) -> pd.DataFrame:
    line = wma(series, fast) - wma(series, slow)
    return pd.DataFrame({"macd": line, "signal": wma(line, smooth), "histogram": line - wma(line, smooth)})


def stoch(df: pd.DataFrame, window: int = 14, d: int = 3, k: int = 3, fast: bool = False) -> pd.DataFrame:
    lowest = rolling_min(df.low, window)
    raw = 100 * (df.close - lowest) / (rolling_max(df.high, window) - lowest)
    line = raw if fast else sma(raw, k)
    return pd.DataFrame({"k": line, "d": sma(line, d)}).add_prefix("fast_" if fast else "slow_")


def rsi(series: _Values, window: int = 14) -> _Values:
    """Wilder's. Freqtrade fills the first rows from later candles, so it differs until the average has settled."""
    change = pd.Series(series).diff()
    gain, move = (each.ewm(alpha=1 / window, min_periods=window).mean() for each in (change.clip(0), change.abs()))
    return 100 * gain / move


def returns(series: _Values) -> _Values:
    return series / series.shift().replace(0, np.nan) - 1


def log_returns(series: _Values) -> _Values:
    return np.log1p(returns(series))


def roc(series: _Values, window: int = 14) -> _Values:
    return series.diff(window) / series.shift(window)


def zscore(bars: pd.DataFrame, window: int = 20, stds: float = 1, col: str = "close") -> _Values:
    return (bars[col] - sma(bars[col], window)) / (stds * rolling_std(bars[col], window))
