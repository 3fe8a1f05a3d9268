package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.statemachine.engine.ledger.LedgerKind;
import java.math.BigInteger;

/** Which of a spot wallet's coins belong to a position, and how much of a position is in the suspense account. Amounts are signed units. */
final class ModelCoins {
    private final ModelWorld world;

    ModelCoins(ModelWorld world) {
        this.world = world;
    }

    boolean isKnown(ModelShard shard) {
        return world.ledger.isOpened(shard.account.id, shard.instrument.quantityAsset());
    }

    private BigInteger owned(ModelShard shard) {
        return world.position(shard).max(BigInteger.ZERO);
    }

    /** Negative if the wallet has fewer coins than its positions. */
    private BigInteger unowned(ModelShard shard) {
        final String coin = shard.instrument.quantityAsset();
        return world.shards.values().stream()
                .filter(each -> each.account == shard.account
                        && each.instrument.isSpot()
                        && each.instrument.quantityAsset().equals(coin))
                .map(this::owned)
                .reduce(
                        world.ledger
                                .balance(LedgerKind.WALLET, shard.account.id, coin)
                                .max(BigInteger.ZERO),
                        BigInteger::subtract);
    }

    /** The part of a sale that exceeds the position. */
    BigInteger beyondPosition(ModelShard shard, BigInteger sold) {
        return sold.subtract(owned(shard)).max(BigInteger.ZERO);
    }

    /** The part of an outside sale that reduces no position. */
    BigInteger soldFromWallet(ModelShard shard, BigInteger sold) {
        if (!isKnown(shard)) {
            return sold.subtract(shard.suspense.max(BigInteger.ZERO)).max(BigInteger.ZERO);
        }
        return sold.subtract(shard.suspense.max(BigInteger.ZERO))
                .min(unowned(shard))
                .max(beyondPosition(shard, sold));
    }

    /** What must leave the position because the wallet lacks it. */
    BigInteger missing(ModelShard shard) {
        return isKnown(shard) ? unowned(shard).negate().max(BigInteger.ZERO).min(owned(shard)) : BigInteger.ZERO;
    }

    /**
     * Divides a change of the position between the operator and the suspense account.
     *
     * @param isSuspenseFirst whether it reduces the suspense account before the operator's position
     * @param opensSuspense whether what it opens goes to the suspense account
     */
    void divide(ModelShard shard, BigInteger before, boolean isSuspenseFirst, boolean opensSuspense) {
        final BigInteger change = world.position(shard).subtract(before);
        final BigInteger first = isSuspenseFirst ? closing(change, shard.suspense) : BigInteger.ZERO;
        final BigInteger own = closing(change.subtract(first), before.subtract(shard.suspense));
        final BigInteger rest = change.subtract(own);
        if (opensSuspense && !rest.equals(closing(rest, shard.suspense))) {
            shard.lastOrderBeforeSuspense = world.lastOrderId();
        }
        shard.suspense = shard.suspense.add(opensSuspense ? rest : closing(rest, shard.suspense));
    }

    private static BigInteger closing(BigInteger change, BigInteger held) {
        return change.signum() == held.signum()
                ? BigInteger.ZERO
                : change.abs().min(held.abs()).multiply(whole(change.signum()));
    }
}
