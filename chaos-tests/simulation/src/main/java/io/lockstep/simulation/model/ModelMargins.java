package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.PPM;
import static io.lockstep.simulation.model.Amounts.known;
import static io.lockstep.simulation.model.Amounts.sum;
import static io.lockstep.simulation.model.Amounts.whole;
import static java.util.Objects.requireNonNull;

import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.MarginMode;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Margin in an account's settlement asset, of the shards that were told how they are margined. Initial margin is worth over
 * leverage. A position is liquidated where what stands behind it, with its profit, comes to what its tier wants: worth x
 * rate - deduction. Null is not known.
 */
public final class ModelMargins {
    /** Of a position that cannot be liquidated. */
    static final BigInteger ENDLESS = whole(Long.MAX_VALUE);

    private final ModelWorld world;

    ModelMargins(ModelWorld world) {
        this.world = world;
    }

    private List<ModelShard> beside(ModelShard of) {
        return world.shards.values().stream()
                .filter(shard -> shard.leverage > 0
                        && shard.account == of.account
                        && shard.instrument.settleAsset().equals(of.instrument.settleAsset()))
                .toList();
    }

    /** Whether the wallet was reported, and no derivative that draws on it lacks its leverage. */
    boolean isKnown(ModelShard of) {
        final String asset = of.instrument.settleAsset();
        return world.ledger.isOpened(of.account.id, asset)
                && world.shards.values().stream()
                        .filter(shard -> shard.account == of.account
                                && shard.instrument.settleAsset().equals(asset))
                        .filter(shard -> shard == of || (!shard.instrument.isSpot() && !isIdle(shard)))
                        .allMatch(shard -> shard.leverage > 0);
    }

    private boolean isIdle(ModelShard shard) {
        return world.position(shard).signum() == 0
                && world.working(shard, Side.BUY) == 0
                && world.working(shard, Side.SELL) == 0;
    }

    private static Input.Tier tier(ModelShard shard, BigInteger units, BigInteger worth) {
        final Input.MarginReport reported = shard.reported;
        if (reported == null) {
            return shard.instrument.tier(worth);
        }
        final BigInteger size =
                reported.floorsInLots() ? units.abs().divide(shard.instrument.units(BigInteger.ONE)) : worth;
        return reported.tiers().stream()
                .filter(tier -> whole(tier.floor()).compareTo(size) <= 0)
                .toList()
                .getLast();
    }

    private BigInteger wallet(ModelShard of) {
        return world.ledger.balance(LedgerKind.WALLET, of.account.id, of.instrument.settleAsset());
    }

    /** The wallet and what all positions beside each other would make of it. */
    public @Nullable BigInteger equity(ModelShard of) {
        BigInteger equity = wallet(of);
        for (ModelShard shard : beside(of)) {
            equity = sum(equity, world.values.unrealised(shard));
        }
        return equity;
    }

    /** Of the worse side of each, with its working orders, and some lots more on one of them. */
    public @Nullable BigInteger initial(ModelShard of, Side side, long more) {
        BigInteger margin = BigInteger.ZERO;
        for (ModelShard shard : beside(of)) {
            final BigInteger up = worthWith(shard, Side.BUY, shard == of && side == Side.BUY ? more : 0);
            final BigInteger down = worthWith(shard, Side.SELL, shard == of && side == Side.SELL ? more : 0);
            margin =
                    sum(margin, up == null || down == null ? null : up.max(down).divide(whole(shard.leverage)));
        }
        return margin;
    }

    private @Nullable BigInteger worthWith(ModelShard shard, Side side, long more) {
        final BigInteger working = whole(world.working(shard, side)).add(whole(more));
        final BigInteger lots = world.positionLots(shard).add(whole(side.sign()).multiply(working));
        return worth(shard, shard.instrument.units(lots));
    }

    private @Nullable BigInteger worth(ModelShard shard, BigInteger units) {
        return worth(shard, units, shard.instrument.valuationTicks(world.nowNs));
    }

    private @Nullable BigInteger lastWorth(ModelShard shard, BigInteger units) {
        return worth(shard, units, shard.instrument.lastTicks(world.nowNs));
    }

    private static @Nullable BigInteger worth(ModelShard shard, BigInteger units, long ticks) {
        if (units.signum() == 0) {
            return BigInteger.ZERO;
        }
        final BigInteger value = ticks == 0 || !Amounts.fits(units) ? null : shard.instrument.value(ticks, units);
        return value == null ? null : known(value.abs());
    }

    /** What a position is worth, without sign. */
    public @Nullable BigInteger worth(ModelShard shard) {
        return worth(shard, world.position(shard));
    }

    /** How far the price may go before the venue liquidates, over the price, in parts per million. */
    public @Nullable BigInteger liquidationDistance(ModelShard shard) {
        if (world.position(shard).signum() == 0 || shard.leverage == 0) {
            return ENDLESS;
        }
        return distance(shard, world.position(shard), world.cost(shard), behind(shard, world.cost(shard), false));
    }

    /** The same once the working orders of a side, and some lots more, have filled at the mark price. */
    @Nullable
    BigInteger liquidationDistanceAfter(ModelShard shard, Side side, long more) {
        final long mark = shard.instrument.valuationTicks(world.nowNs);
        final BigInteger added = shard.instrument.units(
                whole(world.working(shard, side)).add(whole(more)).multiply(whole(side.sign())));
        final BigInteger units = world.position(shard).add(added);
        if (mark == 0 || !Amounts.fits(added) || !Amounts.fits(units)) {
            return null;
        }
        final boolean flips = world.position(shard).signum() == -side.sign();
        final BigInteger cost = flips && shard.marginMode == MarginMode.ISOLATED
                ? known(shard.instrument.value(mark, units))
                : sum(world.cost(shard), known(shard.instrument.value(mark, added)));
        return cost == null || behind(shard, cost, false) == null ? null : nearestDistance(shard, units, cost);
    }

    /** The distance that the guard of hedged positions and the margin warning use. */
    public BigInteger knownDistance(ModelShard shard) {
        final BigInteger distance = world.position(shard).signum() == 0 || !isKnown(shard)
                ? null
                : nearestDistance(shard, world.position(shard), world.cost(shard));
        return distance == null ? ENDLESS : distance;
    }

    /** The smaller of a position's own distance, and the move of all coins at which its account fails. */
    private @Nullable BigInteger nearestDistance(ModelShard shard, BigInteger units, BigInteger cost) {
        final BigInteger behind = behind(shard, cost, true);
        final BigInteger own = distance(shard, units, cost, behind);
        if (own == null || behind == null || shard.marginMode != MarginMode.CROSS) {
            return own;
        }
        final BigInteger others = beside(shard).stream()
                .filter(each -> each != shard && each.marginMode == MarginMode.CROSS)
                .filter(each -> each.instrument.isInverse() == shard.instrument.isInverse())
                .map(each -> netValue(each, world.position(each)))
                .reduce(BigInteger.ZERO, BigInteger::add);
        final boolean isAsset = units.signum() > 0 != shard.instrument.isInverse();
        if (others.signum() != (isAsset ? 1 : -1)) {
            return own;
        }
        final BigInteger exposed = others.add(netValue(shard, units)).abs();
        final BigInteger spare = behind.add(netValue(shard, units))
                .subtract(cost)
                .add(whole(
                        tier(shard, units, requireNonNull(worth(shard, units))).deduction()));
        if (spare.signum() <= 0) {
            return BigInteger.ZERO;
        }
        final BigInteger valueThere = isAsset ? exposed.subtract(spare) : exposed.add(spare);
        return valueThere.signum() <= 0
                ? own
                : own.min(spare.multiply(PPM).divide(shard.instrument.isInverse() ? valueThere : exposed));
    }

    /** A priced position's value, negative if it is owed, less the part that its tier's rate keeps. */
    private BigInteger netValue(ModelShard shard, BigInteger units) {
        final BigInteger worth = requireNonNull(lastWorth(shard, units));
        final BigInteger whole = units.signum() > 0 != shard.instrument.isInverse() ? PPM : PPM.negate();
        return worth.multiply(whole.subtract(whole(tier(shard, units, worth).ratePpm())))
                .divide(PPM);
    }

    private @Nullable BigInteger distance(
            ModelShard shard, BigInteger units, BigInteger cost, @Nullable BigInteger behind) {
        final int sign = units.signum();
        final boolean isAsset = sign > 0 != shard.instrument.isInverse();
        final BigInteger worth = liquidationWorth(shard, units, cost, behind, isAsset);
        if (worth == null) {
            return null;
        }
        if (worth.signum() <= 0) {
            return isAsset ? ENDLESS : BigInteger.ZERO;
        }
        final BigInteger price = known(shard.instrument.ticksOf(worth, units.abs()));
        if (price == null) {
            return null;
        }
        final BigInteger mark = whole(shard.instrument.valuationTicks(world.nowNs));
        final BigInteger away = mark.subtract(price).multiply(whole(sign));
        return known(away.max(BigInteger.ZERO).multiply(PPM).divide(mark));
    }

    /**
     * What the position is worth where it is liquidated. One that is an asset, a linear long or an inverse short, loses as
     * it becomes worth less, and never where it may come to nothing; the others are owed, and lose as they grow.
     */
    private @Nullable BigInteger liquidationWorth(
            ModelShard shard, BigInteger units, BigInteger cost, @Nullable BigInteger behind, boolean isAsset) {
        final BigInteger worth = worth(shard, units);
        if (worth == null || behind == null) {
            return null;
        }
        final Input.Tier tier = tier(shard, units, worth);
        final BigInteger spare = known(behind.add(whole(tier.deduction())).subtract(cost));
        if (spare == null) {
            return null;
        }
        return isAsset
                ? known(spare.negate().multiply(PPM).divide(PPM.subtract(whole(tier.ratePpm()))))
                : spare.multiply(PPM).divide(PPM.add(whole(tier.ratePpm())));
    }

    /**
     * Of an isolated position its entry over its leverage; of a cross one the wallet and what the other ones can spare.
     *
     * @param isForGuard whether the margin of isolated positions is left out, and a position without prices counts at its last one
     */
    private @Nullable BigInteger behind(ModelShard of, BigInteger cost, boolean isForGuard) {
        if (of.marginMode == MarginMode.ISOLATED) {
            return cost.abs().divide(whole(of.leverage));
        }
        BigInteger behind = wallet(of);
        for (ModelShard shard : beside(of)) {
            if (shard != of && shard.marginMode == MarginMode.CROSS) {
                final BigInteger worth = isForGuard ? lastWorth(shard, world.position(shard)) : worth(shard);
                behind = sum(behind, world.values.unrealised(shard, isForGuard ? Values.LAST : Values.FRESH));
                behind = sum(behind, negated(maintenance(shard, worth)));
            } else if (shard != of && isForGuard) {
                behind = sum(
                        behind,
                        world.cost(shard).abs().divide(whole(shard.leverage)).negate());
            }
        }
        return behind;
    }

    /** What a position must keep. */
    public @Nullable BigInteger maintenance(ModelShard shard) {
        return maintenance(shard, worth(shard));
    }

    private @Nullable BigInteger maintenance(ModelShard shard, @Nullable BigInteger worth) {
        if (worth == null) {
            return null;
        }
        final Input.Tier tier = tier(shard, world.position(shard), worth);
        return Amounts.share(worth, tier.ratePpm())
                .subtract(whole(tier.deduction()))
                .max(BigInteger.ZERO);
    }

    private static @Nullable BigInteger negated(@Nullable BigInteger value) {
        return value == null ? null : value.negate();
    }
}
