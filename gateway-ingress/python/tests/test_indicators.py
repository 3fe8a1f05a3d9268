"""The table of TA-Lib's values against which the Java indicators are tested."""

import numpy as np
import pandas as pd
import pytest

from lockstep import indicators as ind
from manual import ROOT

TABLE = ROOT / "state-machine/strategy-api/src/test/resources/io/lockstep/strategyapi/indicators/expected.csv"


@pytest.mark.parametrize("rows", [120, 9, 1, 0])
def test_the_values_are_those_of_the_engine(rows):
    table = pd.read_csv(TABLE).set_axis(pd.date_range("2024-01-01", periods=120, freq="1h", tz="UTC"))[:rows]
    close, other = table.close, table.other
    results = {
        "sma ema wma": [ind.sma(close, 10), ind.ema(close, 10), ind.wma(close, 10)],
        "rsi smaOfRsi atr": [ind.rsi(close, 6), ind.sma(ind.rsi(close, 6), 5), ind.atr(table)],
        "donchianUpper donchian donchianLower": ind.donchian(table),
        "adx plusDi minusDi": ind.adx(table, 7),
        "zScore correlation": [ind.z_score(close, 20), ind.correlation(close, other, 20)],
        "trend trendSlope trendIntercept": ind.regression(close, 14)[:3],
        "beta": [ind.regression(close / close.shift(), 20, other / other.shift()).slope],
        "macd macdSignal macdHistogram": ind.macd(close),
        "bollingerUpper bollinger bollingerLower": ind.bollinger(close, 20, 2.5),
        "stochastic stochasticSignal": ind.stochastic(table, 9, 3, 4),
        "vwap dailyVwap": [ind.vwap(table, 10), ind.daily_vwap(table)],
        "residualZScore": [ind.regression(np.log(close), 20, np.log(other)).z_score],
    }
    actual = {name: line for names, lines in results.items() for name, line in zip(names.split(), lines, strict=True)}

    pd.testing.assert_frame_equal(pd.DataFrame(actual), table.iloc[:, 5:], check_like=True, rtol=1e-9, atol=1e-9)


def test_arrays_crossings_and_invalid_arguments():
    assert list(ind.crossed_above(np.array([np.nan, 3, 2, 3, 4]), 2)) == [False, False, False, True, False]
    assert list(ind.crossed_below([3, 1, 0], [2, 2, 2])) == [False, True, False]
    assert ind.sma([1, np.nan, 3], 2)[-1] == 2
    with pytest.raises(ValueError, match="positive int, but is 0"):
        ind.rsi([1, 2], 0)
    with pytest.raises(TypeError, match="one column"):
        ind.ema(pd.DataFrame({"close": [1.0]}), 5)
