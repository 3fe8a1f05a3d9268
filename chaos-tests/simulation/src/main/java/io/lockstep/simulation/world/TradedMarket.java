package io.lockstep.simulation.world;

import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.services.PlainInstrument;
import io.lockstep.venue.FrontEnd;
import java.math.BigDecimal;
import java.util.List;

/**
 * One instrument on one account. Its shard and its instrument have the same id. All markets of a coin have its lot and its tick.
 *
 * @param exchangeIndex 0 for the first exchange
 * @param multiple the coins in one of the base asset, as in 1000SHIB
 * @param contractExponent a contract is 10 to this power of the base asset
 */
public record TradedMarket(
        int id,
        int exchangeIndex,
        int accountId,
        Venue venue,
        Coin asset,
        long firstTicks,
        int multiple,
        int contractExponent,
        long stepLots,
        long minNotionalUnits) {
    private static final long MAX_LOTS = 1_000_000_000;

    public boolean isSpot() {
        return VenueRegistry.isSpot(venue);
    }

    public String coin() {
        return asset.name();
    }

    public String baseAsset() {
        return multiple == 1 ? coin() : multiple + coin();
    }

    /** In 10^-8 of the base asset. */
    public long unitsPerLot() {
        return Math.powExact(10L, baseExponent() + 8);
    }

    /** In 10^-8 USDT. */
    public long valueUnits(long ticks, long lots) {
        return valueOfUnits(ticks, lots * unitsPerLot());
    }

    /** In 10^-8 USDT. */
    public long valueOfUnits(long ticks, long units) {
        final long divisor = ticksPerUsdt();
        return units / divisor * ticks + units % divisor * ticks / divisor;
    }

    public long ticksPerUsdt() {
        return Math.powExact(10L, -asset.tickExponent());
    }

    /** As users write it. */
    public String price(long ticks) {
        return BigDecimal.valueOf(ticks, -asset.tickExponent()).toPlainString();
    }

    /** Rounds toward zero. */
    public long inSteps(long lots) {
        return lots - lots % stepLots;
    }

    /** The smallest order, with 5% for a changing price. */
    public long minLots(long ticks) {
        return inSteps(minNotionalUnits * 21 / 20 / valueUnits(ticks, 1)) + stepLots;
    }

    /** In the base asset. */
    public BigDecimal amount(long lots) {
        return BigDecimal.valueOf(lots, -baseExponent());
    }

    /** As users write it: in contracts, where the exchange counts those. */
    public String quantity(long lots) {
        return amount(lots).scaleByPowerOfTen(-contractExponent).toPlainString();
    }

    private int baseExponent() {
        return asset.lotExponent() - (multiple == 1 ? 0 : 3);
    }

    private long contractUnits() {
        return BigDecimal.valueOf(FeedTerms.AMOUNTS)
                .scaleByPowerOfTen(contractExponent)
                .longValueExact();
    }

    /** As the paper venue lists it. */
    FeedInstrument listed() {
        return new FeedInstrument(
                id,
                venue,
                kind(),
                baseAsset() + "USDT",
                baseAsset(),
                "USDT",
                asset.tickExponent(),
                baseExponent(),
                1,
                stepLots,
                stepLots,
                MAX_LOTS,
                minNotionalUnits,
                new FeedTerms(
                        InstrumentStatus.TRADING, "USDT", 0, contractUnits(), 0, 0, 0, 0, fundingIntervalNs(), 0));
    }

    /** As a feed defines it in the log. */
    public InstrumentDefinedEncoder define(InstrumentDefinedEncoder message) {
        return PlainInstrument.encode(message, id, baseAsset(), MAX_LOTS)
                .venue(venue)
                .kind(kind())
                .symbol(symbol())
                .priceExponent((byte) asset.tickExponent())
                .quantityExponent((byte) (baseExponent() - contractExponent))
                .contractUnits(contractUnits())
                .quantityStepLots(stepLots)
                .minQuantityLots(stepLots)
                .minNotionalUnits(minNotionalUnits)
                .fundingIntervalNs(fundingIntervalNs());
    }

    private InstrumentKind kind() {
        return isSpot() ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL;
    }

    private long fundingIntervalNs() {
        return isSpot() ? 0 : FeedTerms.EIGHT_HOURS_NS;
    }

    /** In the exchange's own spelling. */
    String symbol() {
        final String plain = baseAsset() + "USDT";
        return VenueRegistry.exchange(venue)
                .find(FrontEnd.class)
                .map(frontEnd -> frontEnd.parseSymbols(List.of(plain))
                        .get(isSpot() ? 0 : 1)
                        .symbol())
                .orElse(plain);
    }
}
