package io.lockstep.simulation.hedge;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.simulation.month.StrictExchange;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;

/** A world's initial settings, derived from its seed. Units are 10^-8 of the coin. */
record HedgePlan(
        Owner owner,
        LegRules first,
        LegRules second,
        int slices,
        long makerForNs,
        long giveUpNs,
        long cooldownNs,
        long toleranceLots) {
    static final String COIN = "XAA";

    enum Owner {
        MANUAL,
        /** {@code spot-perp} or {@code perp-perp}. */
        CARRY,
        /** A tick strategy that quotes the first leg, and has its fills hedged. */
        QUOTER,
        PORTFOLIO
    }

    /**
     * @param multiple the coins in one of the base asset, as in 1000SHIB
     * @param contractExponent a contract is 10 to this power of the base asset
     * @param leverage of isolated margin; 0 for cross margin and spot
     * @param hasMaker whether the included market maker quotes it in the same account
     */
    record LegRules(
            Venue market,
            int multiple,
            int contractExponent,
            long stepUnits,
            long minUsdt,
            boolean isFeeInBase,
            int leverage,
            boolean hasMaker) {
        static LegRules draw(
                SplittableRandom random, String exchange, boolean isSpot, boolean hasMaker, boolean mayScale) {
            final Venue market =
                    TradedWorld.markets(VenueRegistry.named(exchange)).get(isSpot ? 0 : 1);
            return new LegRules(
                    market,
                    random.nextInt(5) == 0 && mayScale && !isSpot ? 1_000 : 1,
                    market == Venue.OKX_SWAP ? -random.nextInt(3) : 0,
                    pick(random, 1, 1, 10, 25, 100) * StrictExchange.COIN / 1_000,
                    pick(random, 0, 5, 20, 100),
                    random.nextBoolean(),
                    isSpot || hasMaker ? 0 : pick(random, 0, 3, 5, 8),
                    hasMaker);
        }

        boolean isSpot() {
            return VenueRegistry.isSpot(market);
        }

        String baseAsset() {
            return multiple == 1 ? COIN : multiple + COIN;
        }

        /** As the exchange lists it: in 10^-8 of the base asset. */
        FeedInstrument listed(int id) {
            final long contractUnits = BigDecimal.valueOf(StrictExchange.COIN)
                    .scaleByPowerOfTen(contractExponent)
                    .longValueExact();
            return new FeedInstrument(
                    id,
                    market,
                    isSpot() ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                    baseAsset() + "USDT",
                    baseAsset(),
                    "USDT",
                    -2,
                    -8,
                    multiple,
                    stepUnits / multiple,
                    stepUnits / multiple,
                    1_000 * StrictExchange.COIN / multiple,
                    minUsdt * StrictExchange.COIN,
                    new FeedTerms(
                            InstrumentStatus.TRADING,
                            "USDT",
                            0,
                            contractUnits,
                            0,
                            0,
                            0,
                            0,
                            isSpot() ? 0 : FeedTerms.EIGHT_HOURS_NS,
                            0));
        }
    }

    /** @param isSupervised whether the behaviour level has hedged positions; otherwise only the included pairs run */
    static HedgePlan draw(SplittableRandom random, boolean isSupervised) {
        final List<String> names = VenueRegistry.names();
        final int first = random.nextInt(names.size());
        final int second = (first + random.nextInt(1, names.size())) % names.size();
        final Owner owner = Owner.values()[random.nextInt(isSupervised ? Owner.values().length : 2)];
        final int spotLeg = pick(random, 0, 0, owner == Owner.CARRY ? 0 : 1, -1, -1);
        final int makerLeg = pick(random, 0, 1, 1, -1, -1);
        return new HedgePlan(
                owner,
                LegRules.draw(random, names.get(first), spotLeg == 0, makerLeg == 0, isSupervised),
                LegRules.draw(random, names.get(second), spotLeg == 1, makerLeg == 1, isSupervised),
                pick(random, 1, 2, 4),
                pick(random, 0, 1, 5) * VirtualTime.SECOND,
                pick(random, 2, 5) * VirtualTime.SECOND,
                pick(random, 2, 4, 10) * VirtualTime.SECOND,
                owner == Owner.QUOTER || owner == Owner.PORTFOLIO ? pick(random, 0, 0, 150) : 0);
    }

    static int pick(SplittableRandom random, int... values) {
        return values[random.nextInt(values.length)];
    }
}
