package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.Decimals;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** At a graceful shutdown, cancels one account's orders, and lists those that remain at the venue. Backstops stay. */
public final class AccountShutdown {
    private final int cell;
    private final Map<Integer, VenueShard> shards;
    private final KnownOrders orders;
    private final KillSwitch killSwitch;
    private final Cancels cancels;
    private final UncoveredPositions uncovered;

    public AccountShutdown(AccountGateway gateway) {
        final AccountParts parts = gateway.parts();
        cell = parts.cell();
        shards = parts.shards();
        orders = parts.orders();
        killSwitch = parts.killSwitch();
        cancels = parts.cancels();
        uncovered = parts.uncovered();
    }

    /** From now on the account sends no order, and each poll works on cancelling the open ones. */
    public void cancelOrders() {
        killSwitch.stopAll();
    }

    /** Reports the orders that were held back meanwhile as not sent, so that they do not end up in doubt. */
    public void finish() {
        killSwitch.dropHeldBack();
    }

    /** Apart from backstops. */
    public boolean hasOpenOrders() {
        return !orders.atVenue().stream().allMatch(AttemptId::isStop);
    }

    /** Whether the venue has yet to confirm the placement or cancellation of a backstop. */
    public boolean isMovingBackstop() {
        return cancels.isCancellingBackstop()
                || orders.atVenue().stream().anyMatch(id -> id.isStop() && orders.isOnTheWay(id));
    }

    /** Cancels no further backstop, because no time is left to place its successor. */
    public void keepBackstops() {
        cancels.keepBackstops();
    }

    public void queryPositions() {
        uncovered.query();
    }

    /** The positions that lack their backstop; empty if the engine has not responded to the latest query. */
    public Optional<List<String>> uncoveredPositions() {
        return uncovered
                .response()
                .map(positions -> positions.stream().map(this::describe).toList());
    }

    private String describe(OwnedPosition position) {
        final VenueShard shard = Objects.requireNonNull(shards.get(position.shardId()));
        final int ownerId = position.strategyId();
        final String text = Decimals.plain(position.lots(), shard.quantityExponent()) + " " + shard.symbol() + " of "
                + (ownerId == SyntheticOrder.NO_STRATEGY ? "the operator" : "strategy " + ownerId);
        if (cancels.hasKeptBackstop(shard.shardId(), ownerId)) {
            return text + " (its previous backstop stays)";
        }
        final long coveredLots = position.backstop().lots();
        return coveredLots == 0
                ? text
                : text + " (" + Decimals.plain(coveredLots, shard.quantityExponent()) + " is covered)";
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
