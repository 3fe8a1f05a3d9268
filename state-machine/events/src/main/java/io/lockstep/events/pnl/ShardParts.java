package io.lockstep.events.pnl;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A shard's position between two bookings, divided among its owners: strategies, and {@link #SHARED}. It defines each owner's
 * PnL for statements, SQL and the dashboard, and needs no history.
 */
public final class ShardParts {
    /** The operator, with the suspense account. Below behaviour level 9, tick strategies share this part. */
    public static final int SHARED = SyntheticOrder.NO_STRATEGY;

    private record Part(@Nullable OwnPosition source, long units, long costUnits, long netUnits, long feesUnits) {
        static final Part FLAT = new Part(null, 0, 0, 0, 0);
    }

    private final Shard shard;

    private final Pnl ledger;
    private final long units;
    private final long costUnits;
    private final Map<Integer, Part> strategies = new TreeMap<>();

    /** By owner, see {@link Owner#bookedFundingUnits}. It is empty before the first booking. */
    private final Map<Integer, Long> funding = new TreeMap<>();

    /** The owners with a position; the shared part is last. */
    private final List<Integer> holders = new ArrayList<>();

    private ShardParts(Shard shard, Pnl ledger, long units, long costUnits) {
        this.shard = shard;

        this.ledger = ledger;
        this.units = units;
        this.costUnits = costUnits;
    }

    /** The shard before its first booking. */
    public static ShardParts empty(Shard shard) {
        return new ShardParts(shard, Pnl.ZERO, 0, 0);
    }

    public static ShardParts of(Shard shard) {
        final Position whole = shard.position();
        final ShardParts parts = new ShardParts(
                shard,
                new Pnl(whole.realisedUnits(), 0, whole.feesUnits(), whole.fundingUnits()),
                whole.units(),
                whole.costUnits());
        parts.funding.put(SHARED, shard.owners().operator().bookedFundingUnits());
        for (Owner owner = shard.owners().operator().next(); owner != null; owner = owner.next()) {
            parts.funding.put(owner.id(), owner.bookedFundingUnits());
            final OwnPosition own = ownPosition(shard, owner.id());
            if (own != null) {
                parts.strategies.put(
                        owner.id(),
                        new Part(own, own.units(), own.costUnits(), owner.realisedUnits(), own.bookedFeesUnits()));
            }
        }
        Stream.concat(parts.strategies.keySet().stream(), Stream.of(SHARED))
                .filter(id -> parts.units(id) != 0)
                .forEach(parts.holders::add);
        return parts;
    }

    /** A strategy's position; null if it trades the shared part instead. */
    public static @Nullable OwnPosition ownPosition(Shard shard, int strategyId) {
        return shard.owners().areSeparate() || shard.owners().find(strategyId) != null
                ? shard.owners().get(strategyId).position()
                : null;
    }

    /** The ids of the owners with a position; {@link #SHARED} is last. */
    public List<Integer> holders() {
        return List.copyOf(holders);
    }

    /** The shard's realised PnL, fees and funding. */
    public Pnl ledger() {
        return ledger;
    }

    public long units(int ownerId) {
        return ownerId == SHARED
                ? units - strategies.values().stream().mapToLong(Part::units).sum()
                : part(ownerId).units;
    }

    private Part part(int ownerId) {
        return strategies.getOrDefault(ownerId, Part.FLAT);
    }

    /** The cost that the ledger's average leaves beyond the strategies' own. The last holder carries it, so a flat owner has none. */
    private long extraCost(int ownerId) {
        return units(ownerId) != 0 && ownerId == holders.getLast()
                ? costUnits
                        - strategies.values().stream()
                                .mapToLong(Part::costUnits)
                                .sum()
                : 0;
    }

    public long sharedCostUnits() {
        return extraCost(SHARED);
    }

    /** The unrealised PnL of each holder at the current mid price. The sum is the shard's. */
    public Map<Integer, Long> unrealised() {
        final Map<Integer, Long> values = new TreeMap<>();

        long rest = Pnl.unrealisedUnits(shard, units, costUnits);
        for (final int id : holders) {
            final long value =
                    id == holders.getLast() ? rest : Pnl.unrealisedUnits(shard, part(id).units, part(id).costUnits);
            values.put(id, value);
            rest -= value;
        }
        return values;
    }

    /**
     * Divides one booking's realised PnL and fees among those who hold a position before or after it, and its funding as the engine has.
     *
     * @param convertedFeeUnits the value of its fee in a third asset
     */
    public Map<Integer, Pnl> settledSince(ShardParts before, long convertedFeeUnits) {
        final List<Integer> owners = Stream.concat(before.holders.stream(), holders.stream())
                .distinct()
                .sorted(Comparator.comparing(id -> id == SHARED))
                .toList();
        final Map<Integer, Pnl> settled = new TreeMap<>();
        final Pnl whole = ledger.minus(before.ledger).plus(new Pnl(0, 0, convertedFeeUnits, 0));
        long tradedUnits = owners.stream()
                .mapToLong(id -> Math.abs(units(id) - before.units(id)))
                .sum();
        Pnl rest = whole;
        for (final int id : funding.keySet()) {
            final Pnl own = new Pnl(0, 0, 0, fundingUnits(before, id));
            if (!own.equals(Pnl.ZERO)) {
                settled.put(id, own);
                rest = rest.minus(own);
            }
        }
        for (final int id : owners) {
            final long ownUnits = Math.abs(units(id) - before.units(id));
            final long feeUnits = units == before.units
                    ? bookedFees(before, id) // an assignment
                    : ownUnits == 0 ? 0 : Money.multiplyDivide(rest.feesUnits(), ownUnits, tradedUnits);
            final Pnl own = id == owners.getLast()
                    ? rest
                    : new Pnl(grossUnits(before, id) + extraCost(id) - before.extraCost(id), 0, feeUnits, 0);
            settled.merge(id, own, Pnl::plus);
            rest = rest.minus(own);
            tradedUnits -= ownUnits;
        }
        return settled;
    }

    /** The value at which a booking has changed an owner's position; 0 if it is unknown. */
    public long tradedValueUnits(ShardParts before, int ownerId) {
        if (ownerId == SHARED
                && shard.owners().areSeparate()
                && units(SHARED) - before.units(SHARED) == units - before.units) {
            return costUnits - before.costUnits - ledger.minus(before.ledger).realisedUnits();
        }
        return part(ownerId).costUnits - before.part(ownerId).costUnits - grossUnits(before, ownerId);
    }

    /** The PnL that a booking has realised for a strategy at its own cost, before fees and funding. */
    public long grossUnits(ShardParts before, int ownerId) {
        return before.part(ownerId).units == 0 || !strategies.containsKey(ownerId)
                ? 0
                : part(ownerId).netUnits
                        - before.part(ownerId).netUnits
                        + bookedFees(before, ownerId)
                        - fundingUnits(before, ownerId);
    }

    /** The funding that a booking has given an owner, who may have closed its position since the funding time. */
    public long fundingUnits(ShardParts before, int ownerId) {
        return before.funding.isEmpty()
                ? 0
                : funding.getOrDefault(ownerId, 0L) - before.funding.getOrDefault(ownerId, 0L);
    }

    /** A new version of a strategy counts its fees from zero. */
    private long bookedFees(ShardParts before, int ownerId) {
        final Part was = before.part(ownerId);
        return part(ownerId).feesUnits - (was.source == part(ownerId).source ? was.feesUnits : 0);
    }

    /**
     * The name under which the shared part counts from this booking on; null if it stays the same.
     *
     * @param order the order that was filled, if the log has it
     */
    public @Nullable String newSharedTrader(ShardParts before, @Nullable SyntheticOrder order, Names names) {
        if (units(SHARED) == before.units(SHARED)) {
            return null;
        } else if (shard.owners().areSeparate()) {
            return order != null || before.units(SHARED) == 0 ? PnlKey.MANUAL : null;
        } else if (order == null) {
            return shard.owners().unowned().exists() && before.units(SHARED) == 0 ? PnlKey.MANUAL : null;
        } else if (order.strategyId() == SyntheticOrder.NO_STRATEGY) {
            return PnlKey.MANUAL;
        }
        return strategies.containsKey(order.strategyId()) ? null : names.strategy(order.strategyId());
    }
}
