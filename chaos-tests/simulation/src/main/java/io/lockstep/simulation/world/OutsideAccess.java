package io.lockstep.simulation.world;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Parameters;
import java.math.BigDecimal;
import java.util.List;

/** What the account's owner can do without the cell: use the exchange's app, and create the gateways' kill files. */
public record OutsideAccess(World world) {
    /** Sends a market order; a negative quantity sells. The venue may reject it. */
    public void trade(int shardId, long lots) {
        final TradedMarket market = world.markets().get(shardId);
        final Listing listing = listing(shardId);
        final Parameters order = new Parameters();
        try {
            order.put("symbol", listing.symbol());
            order.put("side", lots > 0 ? "BUY" : "SELL");
            order.put("type", "MARKET");
            order.put("quantity", market.amount(Math.abs(lots)).toPlainString());
            order.put("timestamp", Long.toString(venue(shardId).time().epochMs()));
            if (world.market().isHedged() && !market.isSpot()) {
                order.put("positionSide", world.market().instrument(shardId) == shardId ? "LONG" : "SHORT");
            }
        } catch (Refusal refusal) {
            throw new IllegalStateException("invalid parameters of an outside order", refusal);
        }
        venue(shardId)
                .orderRequests()
                .place(new Caller(new Lane(), listing.market(), apiKey(shardId)), order, _ -> () -> {});
    }

    /** Withdraws a spot shard's coins, as far as no order locks them. Returns the quantity. */
    public long withdraw(int shardId, long maxLots) {
        final PaperAccount account = venue(shardId).account(apiKey(shardId));
        final String coin = world.markets().get(shardId).coin();
        final long lots = Math.clamp(
                (account.balance(Market.SPOT, coin) - account.lockedUnits(coin)) / TradedWorld.UNITS_PER_LOT,
                0,
                maxLots);
        if (lots > 0) {
            venue(shardId)
                    .accounts()
                    .transfers()
                    .transfer(account.name(), Market.SPOT, coin, new BigDecimal(TradedWorld.quantity(-lots)), true);
        }
        return lots;
    }

    /** Cancels all orders and stops of a shard's instrument. */
    public void cancelAll(int shardId) {
        venue(shardId).algos().cancelAll(apiKey(shardId), listing(shardId));
        List.copyOf(venue(shardId)
                        .account(apiKey(shardId))
                        .holding(listing(shardId))
                        .open())
                .forEach(venue(shardId).unified()::cancel);
        venue(shardId).immediateOrders().settle();
    }

    public void setKillFiles(boolean exist) {
        world.processes().forEach(gateway -> gateway.setKillFile(exist));
    }

    private PaperVenue venue(int shardId) {
        return world.venue(world.markets().get(shardId)).exchange();
    }

    private Listing listing(int shardId) {
        final TradedMarket market = world.markets().get(world.market().instrument(shardId));
        return world.venue(market).listing(market);
    }

    private String apiKey(int shardId) {
        return TradedWorld.apiKey(listing(shardId).rules().venue());
    }
}
