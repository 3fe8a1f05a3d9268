package io.lockstep.archivetools.state;

import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.codecs.ClientOrderId;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.OutboxEntry;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns the engine's state into a tree: what is asked for first comes first. */
public final class StateView {
    private final Playhead at;
    private final EngineState state;
    private final Names names;
    private final long nowNs;

    private StateView(Playhead at) {
        this.at = at;
        state = at.state();
        names = at.names();
        nowNs = state.clock().nowNs();
    }

    /** All that the engine knows where it stands. */
    public static Part of(Playhead at) {
        return new StateView(at).all();
    }

    private Part all() {
        return Part.of("state")
                .with("position", at.position())
                .with("time", time(nowNs))
                .with("inputs", at.host().inputCount())
                .with("level", state.levels().current())
                .with("hash", String.format("%016x", at.host().hash()))
                .with(orders())
                .with(positions())
                .with(ledger())
                .with(new RiskView(state, names).all())
                .with(new MarketView(state, names).all())
                .with(leases())
                .with(timers())
                .with(new StrategyView(state, names).all());
    }

    static String time(long timeNs) {
        return Instant.ofEpochSecond(0, timeNs).toString();
    }

    /** Those that are there, in the order of their numbers. */
    static <T> void each(Slots<T> slots, Consumer<T> consumer) {
        for (int id = 0; id < slots.end(); id++) {
            final T thing = slots.find(id);
            if (thing != null) {
                consumer.accept(thing);
            }
        }
    }

    private Part orders() {
        final Part orders = Part.of("orders");
        addOrders(orders, state.orders().firstOpen());
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            addOrders(orders, shard == null ? null : shard.backstops().first());
        }
        return orders;
    }

    private void addOrders(Part orders, @Nullable SyntheticOrder first) {
        for (SyntheticOrder order = first; order != null; order = state.orders().after(order)) {
            final int shardId = order.shard().shardId();
            final boolean isSent = order.attempt().number() > 0;
            orders.with(Part.of(Long.toString(order.orderId()))
                    .with("shard", names.shard(shardId))
                    .with("side", order.side().name())
                    .with("quantity", names.quantity(shardId, order.quantityLots()))
                    .with("price", order.priceTicks() == 0 ? null : names.price(shardId, order.priceTicks()))
                    .with("type", order.terms().type().name())
                    .with("filled", names.quantity(shardId, order.filledLots()))
                    .with("state", order.state().name())
                    .with("by", owner(order.strategyId()))
                    .with(
                            "attempt",
                            isSent ? ClientOrderId.attemptName(order.attempt().number()) : null)
                    .with("attemptState", isSent ? order.attempt().state().name() : null)
                    .with(
                            "goal",
                            order.goal() == SyntheticOrder.Goal.FILL
                                    ? null
                                    : order.goal().name()));
        }
    }

    private String owner(int strategyId) {
        return strategyId == SyntheticOrder.NO_STRATEGY ? "operator" : names.strategy(strategyId);
    }

    private Part positions() {
        final Part positions = Part.of("positions");
        each(state.shards(), shard -> positions.with(position(shard)));
        return positions;
    }

    private Part position(Shard shard) {
        final int shardId = shard.shardId();
        final var position = shard.position();
        final long ticks = shard.book().reportedTicks();
        final boolean isValued = position.units() != 0 && ticks > 0;
        return Part.of(names.shard(shardId))
                .with("quantity", names.position(shardId, position.units()))
                .with("cost", units(position.costUnits()))
                .with("open", isValued ? units(position.unrealisedUnits(shard.instrument(), ticks)) : null)
                .with("realised", units(position.realisedUnits()))
                .with("fees", units(ThirdAssetFees.allInSettlement(state, shard)))
                .with(
                        "unpricedFees",
                        ThirdAssetFees.unpriced(state, shard).isEmpty()
                                ? null
                                : ThirdAssetFees.unpricedText(state, shard))
                .with("funding", position.fundingUnits() == 0 ? null : units(position.fundingUnits()))
                .with("asset", shard.instrument().settleAsset())
                .with("inDoubt", shard.inDoubt() == 0 ? null : shard.inDoubt());
    }

    static String units(long units) {
        return UnitWords.plain(units, -8);
    }

    private Part ledger() {
        final Part ledger = Part.of("ledger");
        for (int i = 0; i < state.ledger().size(); i++) {
            final LedgerAccount account = state.ledger().get(i);
            final boolean isOfAccount = switch (account.kind()) {
                case WALLET, CAPITAL, ADJUSTMENTS -> true;
                default -> false;
            };
            final String owner = isOfAccount ? "account " + account.ownerId() : names.shard(account.ownerId());
            ledger.with(Part.of(account.kind() + " " + owner + " " + names.asset(account.assetId()))
                    .with("balance", Names.balance(account)));
        }
        return ledger;
    }

    private Part leases() {
        final Part leases = Part.of("leases");
        each(state.accounts(), account -> leases.with(lease(account)));
        return leases;
    }

    private Part lease(Account account) {
        final Part lease = Part.of("account " + account.accountId())
                .with("holder", account.isLeased() ? "gateway " + account.holderGatewayId() : "nobody")
                .with("epoch", account.epoch())
                .with("expires", account.isLeased() ? time(account.expiresNs()) : null)
                .with("outbox", account.lastSequence())
                .with("unsettled", account.unsettled());
        for (OutboxEntry entry = account.firstUnsettled(); entry != null; entry = entry.next()) {
            lease.with(Part.of("outbox " + entry.sequence())
                    .with("asks", entry.kind().name())
                    .with("attempt", entry.order().orderId() + "/EA-" + entry.attempt())
                    .with("epoch", entry.epoch())
                    .with("deadline", entry.deadlineNs() == 0 ? null : time(entry.deadlineNs())));
        }
        return lease;
    }

    private Part timers() {
        final Part timers = Part.of("timers");
        Arrays.stream(state.timers().ids())
                .boxed()
                .sorted(Comparator.comparingLong((Long id) -> state.timers().deadlineNs(id))
                        .thenComparingLong(id -> id))
                .forEach(id -> {
                    final TimerKind kind = state.timers().kind(id);
                    timers.with(Part.of("timer " + id)
                            .with("kind", kind.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                            .with("due", time(state.timers().deadlineNs(id)))
                            .with("of", timerOwner(kind, state.timers().subject(id))));
                });
        return timers;
    }

    private @Nullable String timerOwner(TimerKind kind, long subject) {
        return switch (kind) {
            case LEASE_EXPIRY -> "account " + subject;
            case STRATEGY -> names.strategy((int) (subject >>> 48));
            case ORDER_EXPIRY, ORDER_SLICE -> "order " + subject;
            case BACKSTOP_REVIEW -> names.shard((int) subject);
            case CHANGE_EXPIRY -> "change " + subject;
            case RISK_REVIEW, HALT_END, HEDGE_REVIEW -> null;
        };
    }
}
