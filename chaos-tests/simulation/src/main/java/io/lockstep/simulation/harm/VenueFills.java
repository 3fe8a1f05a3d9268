package io.lockstep.simulation.harm;

import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.venue.TextIds;
import io.lockstep.simulation.world.FeeCoin;
import io.lockstep.simulation.world.Markets;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.World;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.PaperTrade;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** The fills in the venues' ledgers, by their ids in the log. */
public final class VenueFills {
    /**
     * @param feeUnits in USDT
     * @param leverage the account's setting at that moment
     */
    public record Fill(long timeNs, long priceTicks, long units, long feeUnits, String feeAsset, int leverage) {
        /** The fee of a part of the quantity. */
        long feeOf(long partUnits) {
            return Math.round((double) feeUnits * ((double) partUnits / (double) units));
        }
    }

    /** A fill that the cell has not booked yet. The lots of a sale are negative. */
    record Unbooked(int shardId, long timeNs, long priceTicks, long lots) {}

    private record Key(int exchangeIndex, long tradeId) {}

    private record Payment(int instrumentId, long timeNs) {}

    private final Markets markets;
    private final Set<Payment> payments = new HashSet<>();
    private final Map<Key, Fill> fills = new HashMap<>();
    private final IdentityHashMap<Fill, Unbooked> unbooked = new IdentityHashMap<>();
    private final Map<ModelledVenue, Long> clockErrorsNs = new HashMap<>();

    public VenueFills(World world) {
        markets = world.markets();
        for (ModelledVenue venue : world.venues()) {
            final LongConsumer onTime = timeNs ->
                    clockErrorsNs.merge(venue, Math.abs(timeNs - world.time().nowNs()), Math::max);
            venue.exchange().funding().listen((_, income, _) -> {
                onTime.accept(income.timeNs());
                payments.add(
                        new Payment(Objects.requireNonNull(income.listing()).instrumentId(), income.timeNs()));
            });
            venue.exchange().listen(execution -> {
                final PaperTrade trade = execution.trade();
                final Listing listing = execution.order().listing();
                if (trade != null) {
                    onTime.accept(trade.timeNs());
                    add(
                            listing.instrumentId(),
                            trade,
                            venue.exchange()
                                    .account(execution.order().account())
                                    .settings()
                                    .leverage(listing));
                }
            });
        }
    }

    private void add(int shardId, PaperTrade trade, int leverage) {
        final TradedMarket market = markets.get(shardId);
        final long feeUnits = switch (trade.feeAsset()) {
            case "USDT" -> trade.feeUnits();
            case FeeCoin.ASSET -> trade.feeUnits() * FeeCoin.PRICE_USDT;
            default -> market.valueOfUnits(trade.priceTicks(), trade.feeUnits());
        };
        final Fill fill = new Fill(
                trade.timeNs(),
                trade.priceTicks(),
                trade.quantityLots() * market.unitsPerLot(),
                feeUnits,
                trade.feeAsset(),
                leverage);
        final long lots = trade.side() == OrderSide.BUY ? trade.quantityLots() : -trade.quantityLots();
        unbooked.put(fill, new Unbooked(shardId, trade.timeNs(), trade.priceTicks(), lots));
        final byte[] name = Long.toString(trade.tradeId()).getBytes(StandardCharsets.US_ASCII);
        // OKX negates the id of a liquidation, and Bybit has text ids.
        LongStream.of(
                        trade.tradeId(),
                        -trade.tradeId(),
                        TextIds.number(UUID.nameUUIDFromBytes(name).toString()))
                .forEach(id -> fills.put(new Key(market.exchangeIndex(), id), fill));
    }

    /** The largest error of a venue's clock at a fill or a funding payment. Its times then need not show the order of events. */
    long clockErrorNs(ModelledVenue venue) {
        return clockErrorsNs.getOrDefault(venue, 0L);
    }

    /** False if the account had no position at that funding time. */
    boolean hasFunding(int instrumentId, long timeNs) {
        return payments.contains(new Payment(instrumentId, timeNs));
    }

    void onBooked(FillAppliedDecoder applied) {
        unbooked.remove(fills.get(new Key(markets.get(applied.shardId()).exchangeIndex(), applied.tradeId())));
    }

    /** The newest first. */
    List<Unbooked> unbooked(int shardId) {
        return unbooked.values().stream()
                .filter(each -> each.shardId == shardId)
                .sorted(Comparator.comparingLong(Unbooked::timeNs)
                        .thenComparingLong(Unbooked::priceTicks)
                        .thenComparingLong(Unbooked::lots)
                        .reversed())
                .toList();
    }

    public Fill of(FillAppliedDecoder applied) {
        return Objects.requireNonNull(
                fills.get(new Key(markets.get(applied.shardId()).exchangeIndex(), applied.tradeId())),
                "the venue's ledger lacks a fill of the log");
    }
}
