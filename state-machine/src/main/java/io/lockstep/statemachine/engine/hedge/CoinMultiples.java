package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.market.Instrument;

/** Reads base assets such as 1000SHIB. It repeats the tools' {@code Coin}, because a replay must not change when that learns a new spelling. */
public final class CoinMultiples {
    private CoinMultiples() {}

    public static String coin(String asset) {
        if (asset.matches("10{3,9}\\p{L}.*")) {
            return asset.replaceFirst("10+", "");
        } else if (asset.matches("\\p{L}{2,}10{3,9}")) {
            return asset.substring(0, asset.indexOf('1'));
        }
        return asset.matches("1M\\p{L}{3,}") ? asset.substring(2) : asset;
    }

    /** The number of coins in one of the asset. */
    public static long multiple(String asset) {
        final String coin = coin(asset);
        final String factor = asset.endsWith(coin)
                ? asset.substring(0, asset.length() - coin.length())
                : asset.substring(coin.length());
        return factor.isEmpty() ? 1 : factor.equals("1M") ? 1_000_000 : Long.parseLong(factor);
    }

    /** How many of an instrument's base asset make one of the larger of the two. */
    public static long divisor(Instrument of, Instrument other) {
        return Math.max(1, multiple(other.baseAsset()) / multiple(of.baseAsset()));
    }
}
