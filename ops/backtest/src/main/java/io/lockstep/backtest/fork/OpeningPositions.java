package io.lockstep.backtest.fork;

import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.commands.AssignPosition;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Gives a paper cell the balances and positions of a live strategy. Each position is traded at its entry price, so that the venue,
 * the gateway and the ledger all agree on it. The accounts start with the cost of these trades in addition.
 */
final class OpeningPositions implements PaperCell.Opening {
    /** @param lots 0 for a position below the venue's minimum order */
    private record Entry(Shard shard, long lots, long priceTicks) {}

    private final List<Entry> entries;
    private final PerExchange<Fees> fees;

    OpeningPositions(LiveStrategy live, List<Shard> shards, PerExchange<Fees> fees) {
        this.fees = fees;
        entries = shards.stream().map(shard -> entry(live, shard)).toList();
    }

    private static Entry entry(LiveStrategy live, Shard shard) {
        final Instrument instrument = shard.instrument();
        final long units = live.units(shard);
        final long lots =
                units / instrument.unitsPerLot() / instrument.quantityStepLots() * instrument.quantityStepLots();
        if (lots == 0 || Math.abs(lots) < instrument.minQuantityLots()) {
            return new Entry(shard, 0, 0);
        }
        final long step = instrument.priceStepTicks();
        final long ticks =
                Math.max(2, instrument.ticksOf(Math.abs(live.costUnits(shard)), Math.abs(units)) / step) * step;
        return new Entry(
                shard,
                instrument.notionalUnits(ticks, Math.abs(lots)) < instrument.minNotionalUnits() ? 0 : lots,
                ticks);
    }

    @Override
    public void prepare(int accountId, PaperAccount account, Listings listings) {
        final Map<String, Long> balances = new TreeMap<>();
        Market market = Market.SPOT;
        for (final Entry entry : entries) {
            if (entry.shard.account().accountId() != accountId) {
                continue;
            }
            final Instrument instrument = entry.shard.instrument();
            final long units = entry.lots * instrument.unitsPerLot();
            final long valueUnits = units == 0 ? 0 : instrument.valueUnits(entry.priceTicks, units);
            balances.putIfAbsent(
                    instrument.settleAsset(), entry.shard.accounts().walletUnits());
            if (instrument.kind().isSpot()) {
                balances.merge(instrument.settleAsset(), valueUnits, Long::sum);
                balances.put(instrument.baseAsset(), entry.shard.accounts().heldUnits() - units);
            } else {
                market = Market.USDM;
                setLeverage(
                        account,
                        Objects.requireNonNull(listings.find(market, instrument.symbol())),
                        entry.shard.leverage());
            }
            balances.merge(
                    instrument.settleAsset(),
                    fees.at(instrument.venue()).feeUnits(market, false, Math.abs(valueUnits)),
                    Long::sum);
        }
        for (final Map.Entry<String, Long> balance : balances.entrySet()) {
            account.book(new Fact.Transferred(
                    0, 0, account.name(), market, balance.getKey(), EngineUnits.money(balance.getValue()), false));
        }
    }

    private static void setLeverage(PaperAccount account, Listing listing, int leverage) {
        try {
            account.settings().setLeverage(listing, leverage);
        } catch (Refusal _) {
            // The default stays if the live leverage is unknown, or above the paper venue's maximum.
        }
    }

    /** Trades the positions, and assigns them to the strategy. The venue's latency must be suspended. */
    void trade(PaperCell cell, String strategy) throws IOException {
        for (final Entry entry : entries) {
            final Shard shard = cell.engine().shards().get(entry.shard.shardId());
            final long step = shard.instrument().quantityStepLots();
            final long orders =
                    Math.ceilDiv(Math.abs(entry.lots), shard.instrument().maxQuantityLots() / step * step);
            for (long left = orders; left > 0; left--) {
                trade(cell, shard, (entry.lots - shard.position().lots()) / step / left * step, entry.priceTicks);
            }
            if (shard.position().lots() != entry.lots) {
                throw new IOException("the paper venue rejects the live position in "
                        + shard.instrument().symbol()
                        + ", for example because its leverage is above 20: start at a time without it");
            }
            if (entry.lots != 0) {
                cell.commands()
                        .execute(new AssignPosition(String.valueOf(shard.shardId()), strategy, null, null, null));
            }
        }
    }

    private static void trade(PaperCell cell, Shard shard, long lots, long ticks) throws IOException {
        final Instrument instrument = shard.instrument();
        final int id = instrument.instrumentId();
        final long nowNs = cell.engine().clock().nowNs();
        final long bidTicks = lots > 0 ? ticks - instrument.priceStepTicks() : ticks;
        final long shownLots = Math.abs(shard.position().lots() + lots);
        cell.market().feedState(id, FeedState.SYNCED);
        if (!instrument.kind().isSpot()) {
            cell.market().mark(nowNs, id, ticks, ticks, 0, 0);
        }
        cell.market().bestQuote(nowNs, id, 0, bidTicks, shownLots, bidTicks + instrument.priceStepTicks(), shownLots);
        cell.commands()
                .execute(PlaceOrder.limit(
                        String.valueOf(shard.shardId()),
                        lots > 0 ? Side.BUY : Side.SELL,
                        EngineUnits.quantity(instrument, Math.abs(lots)).toPlainString(),
                        EngineUnits.price(instrument, ticks).toPlainString()));
        cell.advance(nowNs);
    }
}
