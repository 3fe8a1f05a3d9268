package io.lockstep.venue.exchange.order;

import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;

/**
 * Trading fees in parts per million of the notional, in the quote asset. A negative fee is a rebate.
 *
 * @param isSpotBuyFeeInBase whether a spot buy pays its fee in the asset bought instead
 * @param slippagePpm how much worse than the displayed price a taker's fill is
 */
public record Fees(
        long spotMakerPpm,
        long spotTakerPpm,
        long usdmMakerPpm,
        long usdmTakerPpm,
        boolean isSpotBuyFeeInBase,
        long slippagePpm) {
    public static final long MAX_SLIPPAGE_PPM = 100_000;

    private static final long PPM = 1_000_000;

    public Fees {
        requireRatio(spotMakerPpm);
        requireRatio(spotTakerPpm);
        requireRatio(usdmMakerPpm);
        requireRatio(usdmTakerPpm);
        if (slippagePpm < 0 || slippagePpm > MAX_SLIPPAGE_PPM) {
            throw new IllegalArgumentException(
                    "slippage-ppm must be 0 to " + MAX_SLIPPAGE_PPM + ", but is " + slippagePpm);
        }
    }

    /** Without slippage. */
    public Fees(
            long spotMakerPpm, long spotTakerPpm, long usdmMakerPpm, long usdmTakerPpm, boolean isSpotBuyFeeInBase) {
        this(spotMakerPpm, spotTakerPpm, usdmMakerPpm, usdmTakerPpm, isSpotBuyFeeInBase, 0);
    }

    /** With all fees in the quote asset. */
    public Fees(long spotMakerPpm, long spotTakerPpm, long usdmMakerPpm, long usdmTakerPpm) {
        this(spotMakerPpm, spotTakerPpm, usdmMakerPpm, usdmTakerPpm, false);
    }

    public Fees withSlippage(long ppm) {
        return new Fees(spotMakerPpm, spotTakerPpm, usdmMakerPpm, usdmTakerPpm, isSpotBuyFeeInBase, ppm);
    }

    public boolean isInBase(Market market, OrderSide side) {
        return isSpotBuyFeeInBase && market == Market.SPOT && side == OrderSide.BUY;
    }

    private static void requireRatio(long ppm) {
        if (Math.abs(ppm) > PPM) {
            throw new IllegalArgumentException(
                    "a fee of " + ppm + " ppm exceeds the order's notional: the maximum is 1000000");
        }
    }

    public long makerPpm(Market market) {
        return market == Market.SPOT ? spotMakerPpm : usdmMakerPpm;
    }

    public long takerPpm(Market market) {
        return market == Market.SPOT ? spotTakerPpm : usdmTakerPpm;
    }

    /** In the unit of {@code notionalUnits}, rounded toward zero. */
    public long feeUnits(Market market, boolean isMaker, long notionalUnits) {
        final long ppm = isMaker ? makerPpm(market) : takerPpm(market);
        return notionalUnits / PPM * ppm + notionalUnits % PPM * ppm / PPM;
    }

    /** Unrounded, as OKX and Bybit charge a fee in the asset bought. */
    public BigDecimal exactSpotFee(boolean isMaker, long units) {
        return BigDecimal.valueOf(units)
                .multiply(BigDecimal.valueOf(isMaker ? spotMakerPpm : spotTakerPpm, PaperTrade.MICRO_DECIMALS));
    }
}
