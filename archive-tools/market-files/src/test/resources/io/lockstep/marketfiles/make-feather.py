"""Writes the Feather files in this folder with pyarrow, the library that Freqtrade and pandas use.
FeatherTest has their values."""

import datetime
import decimal

import pyarrow as pa
import pyarrow.feather as feather

# More than one LZ4 block (64 KiB) in each column, and more than one record batch.
ROWS = 9000
candles = pa.table(
    {
        "date": pa.array([(1704067200 + 60 * i) * 10**9 for i in range(ROWS)], pa.timestamp("ns", "UTC")),
        "open": [(1412 + i % 7) / 1e8 for i in range(ROWS)],
        "high": [(1500 + i % 11) / 1e8 for i in range(ROWS)],
        "low": [(1400 - i % 5) / 1e8 for i in range(ROWS)],
        "close": [(1420 + i % 3) / 1e8 for i in range(ROWS)],
        "volume": [15274305779676.0 + i % 13 for i in range(ROWS)],
    }
)
feather.write_feather(candles, "SHIB_USDT-1m.feather", compression="lz4", chunksize=8500)

trades = pa.table(
    {
        "timestamp": pa.array([datetime.datetime(2024, 1, 1, 1, 0, s) for s in range(3)], pa.timestamp("ms")),
        "symbol": pa.array(["XRP/ETH"] * 3, pa.string_view()),
        "note": pa.array(["short", 'longer than a view, with "quotes"\nand a line break', None], pa.string_view()),
        "id": pa.array([4448304093.0, 4448304094.0, None]),
        "type": pa.nulls(3),
        "side": pa.array(["sell", "buy", None]).dictionary_encode(),
        "price": pa.array([decimal.Decimal("0.00141342")] * 3, pa.decimal128(18, 8)),
        "amount": pa.array([0.1, 2, 3], pa.float32()),
        "best": [True, False, None],
        "count": pa.array([1, 200, 3], pa.uint8()),
        "venue": pa.array(["a", "b", "c"], pa.large_string()),
    }
)
for compression in "uncompressed", "zstd", "lz4":
    feather.write_feather(trades, f"trades-{compression}.feather", compression=compression)
