package io.lockstep.codecs.venue;

import io.lockstep.codecs.log.InstrumentDefinedDecoder;
import java.math.BigDecimal;

/**
 * The description of an instrument that files, logs, backtests and reports share.
 *
 * @param exchange in lower case; data files may name an unregistered exchange, or none (empty)
 * @param baseAsset as listed, such as 1000SHIB; a price is for one unit of it
 * @param contractSize what a quantity of 1 stands for, in the base asset; for inverse contracts, in the quote asset
 * @param fundingIntervalNs 0 if there is no funding, or the interval is unknown
 */
public record InstrumentSpec(
        String exchange,
        VenueMarket.Kind market,
        String symbol,
        String baseAsset,
        String quoteAsset,
        String settlementAsset,
        BigDecimal contractSize,
        long fundingIntervalNs) {
    private static final int UNIT_DECIMALS = 8;

    public InstrumentSpec {
        if (contractSize.signum() <= 0) {
            throw new IllegalArgumentException(
                    "the contract size of " + symbol + " must be positive, but is " + contractSize.toPlainString());
        }
        contractSize = contractSize.stripTrailingZeros();
    }

    /** @param contractUnits the contract size in 10^-8, as in the log */
    public static InstrumentSpec of(
            Enum<?> venue,
            String symbol,
            String baseAsset,
            String quoteAsset,
            String settlementAsset,
            long contractUnits,
            long fundingIntervalNs) {
        return new InstrumentSpec(
                VenueRegistry.exchange(venue).name(),
                VenueRegistry.market(venue).kind(),
                symbol,
                baseAsset,
                quoteAsset,
                settlementAsset,
                BigDecimal.valueOf(contractUnits, UNIT_DECIMALS),
                fundingIntervalNs);
    }

    public static InstrumentSpec of(InstrumentDefinedDecoder m) {
        return of(
                m.venue(),
                m.symbol(),
                m.baseAsset(),
                m.quoteAsset(),
                m.settleAsset(),
                m.contractUnits(),
                m.fundingIntervalNs());
    }

    public InstrumentName name() {
        return InstrumentName.of(exchange, market, symbol);
    }

    /** SHIB for both SHIB and 1000SHIB. */
    public String coin() {
        return Coin.of(baseAsset).name();
    }

    public boolean isInverse() {
        return market != VenueMarket.Kind.SPOT && settlementAsset.equals(baseAsset);
    }

    /** The contract size in 10^-8, as in the log. */
    public long contractUnits() {
        return contractSize.movePointRight(UNIT_DECIMALS).longValueExact();
    }

    /**
     * The coins in a quantity of 1: 0.01 for OKX's BTC-USDT-SWAP, and 1000 for 1000SHIBUSDT.
     *
     * @throws IllegalStateException for an inverse contract, whose amount of coins depends on the price
     */
    public BigDecimal coinsPerContract() {
        if (isInverse()) {
            throw new IllegalStateException(symbol + " is an inverse contract: its size is in " + quoteAsset);
        }
        return amount(BigDecimal.ONE);
    }

    /** Converts a quantity in the exchange's unit to an amount of {@link #amountAsset}. */
    public BigDecimal amount(BigDecimal quantity) {
        return quantityUnit().coins(quantity);
    }

    /** The coin; for an inverse contract, the quote asset. */
    public String amountAsset() {
        return quantityUnit().coin();
    }

    public QuantityUnit quantityUnit() {
        return new QuantityUnit(contractSize, isInverse() ? quoteAsset : baseAsset);
    }
}
