package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** At a graceful shutdown, cancels one account's orders, and lists those that remain at the venue. Backstops stay. */
public final class AccountShutdown {
    private final int cell;
    private final Map<Integer, VenueShard> shards;
    private final KnownOrders orders;
    private final KillSwitch killSwitch;

    public AccountShutdown(AccountGateway gateway) {
        final AccountParts parts = gateway.parts();
        cell = parts.cell();
        shards = parts.shards();
        orders = parts.orders();
        killSwitch = parts.killSwitch();
    }

    /** From now on the account sends no order, and each poll works on cancelling the open ones. */
    public void cancelOrders() {
        killSwitch.stopAll();
    }

    /** Reports the orders that were held back meanwhile as not sent, so that they do not end up in doubt. */
    public void finish() {
        killSwitch.dropHeldBack();
    }

    public boolean hasOpenOrders() {
        return !orders.atVenue().stream().allMatch(id -> id.isStop() && !orders.isOnTheWay(id));
    }

    /** The orders that may be open at the venue, with the symbol and client order id by which the venue lists them. */
    public List<String> openOrders() {
        return orders.atVenue().stream()
                .filter(id -> !id.isStop())
                .sorted(Comparator.comparingLong(AttemptId::orderId))
                .map(this::describe)
                .toList();
    }

    private String describe(AttemptId id) {
        final VenueShard shard = shards.get(id.shardId());
        return "order " + id.orderId() + " on " + (shard == null ? "shard " + id.shardId() : shard.symbol())
                + ", client order id " + id.clientOrderId(cell)
                + (orders.onBook().contains(id) ? "" : " (not confirmed by the venue)");
    }
}
