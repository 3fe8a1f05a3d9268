package io.lockstep.backtest.run;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.venue.exchange.listing.Market;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The cell for {@code --strategy} without a cell file. Its risk limits are wide and only stop absurd orders. */
public final class PlainCell {
    /** In place of a number of legs: one strategy on all instruments. */
    public static final int PORTFOLIO = 0;

    private static final int MAX_LEGS = 1_000;
    private static final int NO_SHARD = 65_535;
    private static final long COLLAR_PPM = 50_000;
    private static final long MOST_ORDERS = 1_000;

    private PlainCell() {}

    /** One portfolio strategy on all instruments, in their order. */
    public static CellConfig portfolio(List<FeedInstrument> instruments, String kind, String name, long pauseNs) {
        if (instruments.size() > MAX_LEGS) {
            throw new IllegalArgumentException("a backtest can trade at most " + MAX_LEGS
                    + " instruments, but the data has " + instruments.size() + ": select some with --symbol");
        }
        return of(instruments, kind, name, PORTFOLIO, pauseNs);
    }

    /** A pair has spot as its first leg. */
    public static CellConfig of(
            List<FeedInstrument> instruments, String kind, String name, boolean isPair, long pauseNs) {
        final List<FeedInstrument> spotFirst = instruments.stream()
                .sorted(Comparator.comparing(each -> Market.of(each.venue()) != Market.SPOT))
                .toList();
        return of(isPair ? spotFirst : instruments, kind, name, isPair ? 2 : 1, pauseNs);
    }

    /**
     * @param kind the strategy's name in the engine
     * @param name its name in results
     * @param legs 1 for a copy of the strategy on each instrument, 2 for one strategy on the first two, or {@link #PORTFOLIO}
     * @param pauseNs the usual interval between market events; older prices count as stale
     */
    public static CellConfig of(List<FeedInstrument> instruments, String kind, String name, int legs, long pauseNs) {
        final boolean isPair = legs == 2;

        final List<CellConfig.Shard> shards = new ArrayList<>();
        final List<CellConfig.Strategy> strategies = new ArrayList<>();
        final List<Exchange> exchanges = instruments.stream()
                .map(each -> VenueRegistry.exchange(each.venue()))
                .distinct()
                .toList();
        for (final FeedInstrument each : instruments) {
            final int id = each.instrumentId();
            final int accountId = 2 * exchanges.indexOf(VenueRegistry.exchange(each.venue()))
                    + (VenueRegistry.isSpot(each.venue()) ? 0 : 1);
            shards.add(new CellConfig.Shard(id, accountId, id, limits(each, pauseNs)));
            if (legs == 1) {
                strategies.add(new CellConfig.Strategy(
                        id, instruments.size() == 1 ? name : name + "-" + id, kind, id, NO_SHARD, true, Map.of()));
            }
        }
        if (isPair) {
            final int first = instruments.get(0).instrumentId();
            final int other = instruments.get(1).instrumentId();
            strategies.add(new CellConfig.Strategy(0, name, kind, first, other, true, Map.of()));
        }
        if (legs == PORTFOLIO) {
            strategies.add(new CellConfig.Strategy(
                    0, name, kind, shards.stream().map(CellConfig.Shard::id).toList(), true, Map.of()));
        }
        return new CellConfig(
                instruments.stream()
                        .map(each -> new CellConfig.Instrument(each.instrumentId(), each.venue(), each.symbol()))
                        .toList(),
                shards,
                strategies);
    }

    /** A billion coins of an instrument that trades in whole coins can be worth only a few dollars. */
    public static CellConfig.Limits limits(FeedInstrument instrument, long pauseNs) {
        final long second = TimeUnit.SECONDS.toNanos(1);
        final String maxQuantity = instrument.quantityExponent() >= 0 ? "90000000000" : "1000000000";
        return new CellConfig.Limits(
                maxQuantity, "1000000000", COLLAR_PPM, maxQuantity, MOST_ORDERS, second, 3 * pauseNs, 10 * second);
    }
}
