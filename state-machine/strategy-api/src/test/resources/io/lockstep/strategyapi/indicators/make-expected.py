"""Writes expected.csv for IndicatorsTest: seeded hourly bars, and TA-Lib's values for them. Needs ta-lib and numpy."""

import random
from pathlib import Path

import numpy as np
import talib
from numpy.typing import NDArray

Column = NDArray[np.float64]
BARS = 120


def bars() -> dict[str, Column]:
    """A random walk with a flat start, a gap, and a flat stretch without volume."""
    rng = random.Random(45)
    rows: list[list[float]] = []
    close, other = 100.0, 40000.0
    for i in range(BARS):
        if i < 8 or 70 <= i < 82:
            rows.append([close, close, close, 0.0, other])
            continue
        first = close * (0.9 if i == 50 else 1)
        move = rng.gauss(0, 0.02)
        close = round(first * (1 + move), 2)
        other = round(other * (1 + 0.6 * move + rng.gauss(0, 0.01)), 1)
        high = round(max(first, close) + rng.random(), 2)
        low = round(min(first, close) - rng.random(), 2)
        rows.append([high, low, close, round(rng.uniform(1, 900), 3), other])
    return dict(zip(["high", "low", "close", "volume", "other"], np.array(rows).T.copy(), strict=False))


def expected(data: dict[str, Column]) -> dict[str, Column]:
    high, low, close, volume, other = data.values()
    amount = volume * talib.TYPPRICE(high, low, close)
    out = {
        "sma": talib.SMA(close, 10),
        "ema": talib.EMA(close, 10),
        "wma": talib.WMA(close, 10),
        "rsi": talib.RSI(close, 6),
        "smaOfRsi": talib.SMA(talib.RSI(close, 6), 5),
        "atr": talib.ATR(high, low, close, 14),
        "donchianUpper": talib.MAX(high, 20),
        "donchianLower": talib.MIN(low, 20),
        "donchian": talib.MIDPRICE(high, low, 20),
        "adx": talib.ADX(high, low, close, 7),
        "plusDi": talib.PLUS_DI(high, low, close, 7),
        "minusDi": talib.MINUS_DI(high, low, close, 7),
        "zScore": (close - talib.SMA(close, 20)) / talib.STDDEV(close, 20),
        "correlation": talib.CORREL(close, other, 20),
        "trend": talib.LINEARREG(close, 14),
        "trendSlope": talib.LINEARREG_SLOPE(close, 14),
        "trendIntercept": talib.LINEARREG_INTERCEPT(close, 14),
        "beta": talib.BETA(other, close, 20),
    }
    out["macd"], out["macdSignal"], out["macdHistogram"] = talib.MACD(close, 12, 26, 9)
    out["bollingerUpper"], out["bollinger"], out["bollingerLower"] = talib.BBANDS(close, 20, 2.5, 2.5)
    out["stochastic"], out["stochasticSignal"] = talib.STOCH(high, low, close, 9, 3, 0, 4, 0)
    # TA-Lib has no VWAP and no residuals; these are computed from their definitions.
    out["vwap"], out["dailyVwap"], out["residualZScore"] = (np.full(BARS, np.nan) for _ in range(3))
    for i in range(BARS):
        for name, first in ("vwap", i - 9), ("dailyVwap", i - i % 24):
            if first >= 0 and volume[first : i + 1].sum() > 0:
                out[name][i] = amount[first : i + 1].sum() / volume[first : i + 1].sum()
        if i >= 19:
            x, y = np.log(other[i - 19 : i + 1]), np.log(close[i - 19 : i + 1])
            residuals = y - np.polyval(np.polyfit(x, y, 1), x)
            out["residualZScore"][i] = residuals[-1] / residuals.std()
    return out


def main() -> None:
    columns = bars()
    columns |= expected(columns)
    rows = [",".join(f"{column[i]:.12g}" for column in columns.values()) for i in range(BARS)]
    text = "\n".join([",".join(columns), *rows]).replace("nan", "NaN")
    Path(__file__).with_name("expected.csv").write_text(text + "\n")


if __name__ == "__main__":
    main()
