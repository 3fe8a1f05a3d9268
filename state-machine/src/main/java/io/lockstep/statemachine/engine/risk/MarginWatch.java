package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.sum.IncrementalSummation;

/**
 * Has a hedged position reviewed when other positions of its wallet bring it near liquidation. After an input it reads two cached sums
 * for each wallet, and looks at the legs only if the wallet is that near. What it decides follows from the engine's state alone.
 */
public final class MarginWatch {
    /** The hedged legs on one wallet. */
    private record Wallet(Shard shard, Slots<HedgedPosition> positions) {}

    private final Slots<Shard> shards;
    private final Hedges hedges;
    private final Margins margins;
    private final IncrementalSummation sums;

    private Slots<Wallet> wallets = new Slots<>();
    private long revision;
    private boolean skipsInput;

    public MarginWatch(Slots<Shard> shards, Hedges hedges, Margins margins, IncrementalSummation sums) {
        this.shards = shards;
        this.hedges = hedges;
        this.margins = margins;
        this.sums = sums;
    }

    /** For a price on the assumed path within a candle, at which no slice can trade. */
    public void skipInput() {
        skipsInput = true;
    }

    public void afterInput() {
        if (hedges.revision() != 0) {
            review();
        }
    }

    private void review() {
        if (revision != hedges.revision() + sums.revision()) {
            revision = hedges.revision() + sums.revision();
            findWallets();
        }
        for (int i = 0; i < wallets.end() && !skipsInput; i++) {
            review(wallets.get(i));
        }
        skipsInput = false;
    }

    private void review(Wallet wallet) {
        final long nearestPpm = margins.nearestCrossDistancePpm(wallet.shard);
        for (int i = 0; i < wallet.positions.end(); i++) {
            final HedgedPosition position = wallet.positions.get(i);
            final long leaveAtPpm = position.get(HedgeSetting.LEAVE_AT_PPM);
            if (nearestPpm < leaveAtPpm
                    && !position.isNearLiquidation()
                    && (margins.knownDistancePpm(position.first().shard()) < leaveAtPpm
                            || margins.knownDistancePpm(position.second().shard()) < leaveAtPpm)) {
                position.markChanged();
            }
        }
    }

    /** It allocates, but only after a hedged position or a shard was added or removed. */
    private void findWallets() {
        wallets = new Slots<>();
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            for (Owner owner = shard == null ? null : shard.owners().operator(); owner != null; owner = owner.next()) {
                final HedgedPosition position = owner.hedge();
                if (position != null && position.basis().isLinked() && sharesWallet(shards.get(id))) {
                    walletOf(shards.get(id)).positions.add(position);
                }
            }
        }
    }

    private boolean sharesWallet(Shard leg) {
        int derivatives = 0;
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && !shard.instrument().kind().isSpot()) {
                derivatives += Margins.walletKey(shard) == Margins.walletKey(leg) ? 1 : 0;
            }
        }
        return derivatives > 1 && !leg.instrument().kind().isSpot();
    }

    private Wallet walletOf(Shard leg) {
        for (int i = 0; i < wallets.end(); i++) {
            if (Margins.walletKey(wallets.get(i).shard) == Margins.walletKey(leg)) {
                return wallets.get(i);
            }
        }
        final Wallet wallet = new Wallet(leg, new Slots<>());
        wallets.add(wallet);
        return wallet;
    }
}
