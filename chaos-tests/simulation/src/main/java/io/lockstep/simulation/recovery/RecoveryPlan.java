package io.lockstep.simulation.recovery;

import io.lockstep.simulation.positions.Action;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VenueRules;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** The choices that a seed makes before its recovery world starts. A trace can replace the actions with fewer. */
public record RecoveryPlan(
        int snapshotEntries, VenueRules rules, SplittableRandom losses, int busyShard, List<Action> actions) {
    /** A restore can lose a transfer, which is then a ledger difference, and it reuses the positions that quarantines refer to. */
    private static final Set<Action.Kind> EXCLUDED = EnumSet.of(
            Action.Kind.WITHDRAWAL, Action.Kind.LIQUIDATION, Action.Kind.QUARANTINE, Action.Kind.FAILOVER_AT_CANCEL);

    private static final long SCRIPT_MS = 120_000;

    public static RecoveryPlan draw(SplittableRandom random) {
        final int snapshotEntries = random.nextBoolean() ? 500 : Integer.MAX_VALUE;
        final VenueRules rules = VenueRules.random(random);
        final SplittableRandom losses = random.split();
        final int busyShard = random.nextInt(TradedWorld.SHARDS);
        return new RecoveryPlan(
                snapshotEntries,
                rules,
                losses,
                busyShard,
                Action.script(random.split(), SCRIPT_MS, busyShard, EXCLUDED));
    }
}
