package io.lockstep.gatewayingress.feed.binance.synthetic;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * One exchange's fair prices: the common ones plus a premium. The premium of perpetuals swings far enough for a pair across two
 * exchanges to earn its fees in each cycle, which real markets rarely offer.
 */
final class ExchangePrices {
    private static final long PPM = 1_000_000;
    private static final long CYCLE_NS = TimeUnit.SECONDS.toNanos(150);
    private static final long MAX_PREMIUM_PPM = 2_000;

    /** The premium is a triangle wave of this height, cut off at the maximum. */
    private static final long WAVE_PPM = 3_000;

    private static final int SPOT_DIVISOR = 10;

    /** 0.3%, in the units of {@link FundingRates}. One such payment is enough for the forecast of {@code perp-perp}. */
    private static final int FUNDING_DIFFERENCE = 300_000;

    private final FairPrices common;
    private final List<String> extra;
    private final int number;

    /** 0, 1, -1, 2, -2 and so on, by the exchange's number. */
    private final int factor;

    /** The common numbers of this exchange's coins. Empty until the first event, because another thread may construct this object. */
    private int[] coins = {};

    private long originNs;
    private long premiumPpm;

    ExchangePrices(FairPrices common, int number, List<String> extra) {
        this.common = common;
        this.extra = extra;
        this.number = number;
        factor = number % 2 == 0 ? -number / 2 : (number + 1) / 2;
    }

    void advanceTo(long nowNs) {
        if (coins.length == 0) {
            coins = IntStream.concat(
                            IntStream.range(0, FairPrices.COINS), extra.stream().mapToInt(common::coin))
                    .toArray();
            originNs = nowNs - common.elapsedNs();
        }
        common.advanceTo(nowNs - originNs);
        final long fromPeakNs = Math.abs((common.elapsedNs() + CYCLE_NS / 4) % CYCLE_NS - CYCLE_NS / 2);
        premiumPpm =
                factor * Math.clamp(WAVE_PPM - 4 * WAVE_PPM * fromPeakNs / CYCLE_NS, -MAX_PREMIUM_PPM, MAX_PREMIUM_PPM);
    }

    long ticks(int coin, boolean isPerpetual, long baseTicks) {
        final long ticks = common.ticks(coins[coin], isPerpetual, baseTicks);
        return ticks + ticks * (isPerpetual ? premiumPpm : premiumPpm / SPOT_DIVISOR) / PPM;
    }

    int fundingDifference() {
        return number * FUNDING_DIFFERENCE;
    }
}
