"""Generated strategies that test the candle model against the ticks behind the candles."""
