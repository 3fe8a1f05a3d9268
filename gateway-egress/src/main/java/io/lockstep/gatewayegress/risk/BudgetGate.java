package io.lockstep.gatewayegress.risk;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.gatewayegress.outbox.AccountBudget;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's own check of the firm's budget. It uses the venue's balances and positions and the orders that it has sent, and none of
 * the engine's. It sees one account and only the assets whose price the budget states, so the engine's check is the exact one.
 */
public final class BudgetGate {
    /** Covers the price moves since the grant. */
    private static final double TOLERANCE = 1.05;

    private static final double ONE = VenueSession.ONE;

    private static final class OpenOrder {
        private final Side side;
        private long lots;

        private OpenOrder(PlaceRequest request) {
            side = request.side();
            lots = request.quantityLots();
        }
    }

    private static final class Holding {
        private final Map<AttemptId, OpenOrder> orders = new HashMap<>();
        private VenueShard shard;
        private double quantityPerLot;
        private long lots;

        private Holding(VenueShard shard) {
            this.shard = shard;
        }

        private long openLots(Side side) {
            long sum = 0;
            for (final OpenOrder order : orders.values()) {
                sum += order.side == side ? order.lots : 0;
            }
            return sum;
        }
    }

    private final Map<Integer, Holding> holdings = new HashMap<>();
    private final Map<String, Double> wallets = new HashMap<>();
    private AccountBudget budget = AccountBudget.NOT_REQUIRED;
    private Predicate<AttemptId> isAtVenue = _ -> true;

    /** @param newIsAtVenue whether an order that was sent can still trade */
    public void onBudget(AccountBudget newBudget, Predicate<AttemptId> newIsAtVenue) {
        budget = newBudget;
        isAtVenue = newIsAtVenue;
        forgetEndedOrders();
    }

    private void forgetEndedOrders() {
        holdings.values().forEach(holding -> holding.orders.keySet().removeIf(isAtVenue.negate()));
    }

    private Holding holding(VenueShard shard) {
        Holding holding = holdings.get(shard.shardId());
        if (holding == null) {
            holding = new Holding(shard);
            holdings.put(shard.shardId(), holding);
        }
        holding.shard = shard;
        return holding;
    }

    void onContract(VenueShard shard, long units) {
        holding(shard).quantityPerLot = Math.pow(10, shard.quantityExponent()) * (units / ONE);
    }

    void onPosition(VenueShard shard, long lots) {
        holding(shard).lots = lots == Decimals.INVALID ? 0 : lots;
    }

    void onBalance(VenueBalance balance) {
        wallets.put(balance.asset(), balance.walletUnits() / ONE);
    }

    void onSent(PlaceRequest request, VenueShard shard) {
        if (!budget.lines().isEmpty()) {
            holding(shard).orders.put(request.id(), new OpenOrder(request));
        }
    }

    public void onFill(AttemptId id, long lots) {
        final Holding holding = holdings.get(id.shardId());
        final OpenOrder order = holding == null ? null : holding.orders.get(id);
        if (order != null) {
            order.lots = Math.max(0, order.lots - lots);
        }
    }

    /** @return why an order that adds risk must not leave; null if it may */
    @Nullable
    String refusal(long nowNs, PlaceRequest request, VenueShard shard) {
        if (nowNs >= budget.expiresNs()) {
            return "the budget from the firm's risk service has expired, or does not include this account";
        }
        for (int i = 0; i < budget.lines().size(); i++) {
            final AccountBudget.Line line = budget.lines().get(i);
            if (line.covers(shard) && exceeds(line, request, shard)) {
                forgetEndedOrders();
                if (exceeds(line, request, shard)) {
                    return "the account's exposure to %s would be %.2f, above the cell's budget of %.2f"
                            .formatted(line.name(), exposure(line, request, shard), line.max());
                }
            }
        }
        return null;
    }

    private boolean exceeds(AccountBudget.Line line, PlaceRequest request, VenueShard shard) {
        return exposure(line, request, shard) > line.max() * TOLERANCE;
    }

    private double exposure(AccountBudget.Line line, PlaceRequest request, VenueShard on) {
        final Set<String> countedWallets = new HashSet<>();
        double sum = 0;
        for (final Holding holding : holdings.values()) {
            final VenueShard shard = holding.shard;
            if (!line.covers(shard) || !shard.settleAsset().equals(shard.quoteAsset())) {
                continue; // the quantity of an inverse contract is not in the base asset
            }
            final long more = shard.shardId() == on.shardId() ? request.quantityLots() : 0;
            final long buys = holding.openLots(Side.BUY) + (request.side() == Side.BUY ? more : 0);
            final long sells = holding.openLots(Side.SELL) + (request.side() == Side.SELL ? more : 0);
            final long lots = shard.isSpot() ? buys : Math.max(holding.lots + buys, sells - holding.lots);
            final double held = shard.isSpot() && countedWallets.add(shard.baseAsset())
                    ? wallets.getOrDefault(shard.baseAsset(), 0.0)
                    : 0;
            sum += (held + lots * holding.quantityPerLot) * budget.price(shard.baseAsset());
        }
        return sum;
    }
}
