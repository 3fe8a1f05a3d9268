package io.lockstep.simulation.harm;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.risk.Margins;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures how long each harm has lasted. Its only excuse is a {@link Notice} that names a true cause. */
final class Deadlines {
    /** Covers a few round trips, and a price of each kind. */
    private static final long CALM_NS = 4 * VirtualTime.SECOND;

    /** Covers a lease, stale prices, and two comparisons of the open orders, which find a lost fill. */
    private static final long TROUBLED_NS = 25 * VirtualTime.SECOND;

    /** @param progress its deadline begins again whenever this changes */
    record Harm(Checker checker, Owner position, String what, long progress) {}

    private record Age(long ns, boolean wasTroubled) {}

    private final Evidence evidence;
    private final Causes causes;
    private Map<Harm, Age> ages = new HashMap<>();
    private Map<Harm, Age> earlier = new HashMap<>();
    private List<Notice> alerts = List.of();
    private long elapsedNs;
    private boolean isWaiting;

    Deadlines(Evidence evidence, Causes causes) {
        this.evidence = evidence;
        this.causes = causes;
    }

    /** A harm that is not reported again before the next review has ended. An alert without a true cause is a harm too. */
    void beginReview(EngineState state, long sinceNs) {
        earlier = ages;
        ages = new HashMap<>();
        elapsedNs = sinceNs;
        isWaiting = false;
        final Map<Boolean, List<Notice>> byTruth =
                Notice.alerts(state).stream().collect(Collectors.partitioningBy(each -> causes.isTrue(each, state)));
        alerts = byTruth.getOrDefault(true, List.of());
        for (Notice each : byTruth.getOrDefault(false, List.of())) {
            report(
                    new Harm(
                            Checker.ALERTED,
                            each.position(),
                            "is reported as " + each.kind() + " for " + each.cause() + ", which is not the cause",
                            0),
                    0,
                    Set.of(),
                    state);
        }
    }

    /**
     * @param allowedNs what the owner's own settings add to the deadline
     * @param excuses the kinds of notice that tell the user of this harm
     */
    void report(Harm harm, long allowedNs, Set<Notice.Kind> excuses, EngineState state) {
        final List<Owner> trade = harm.position.trade(state);
        final boolean isTroubled = trade.stream().anyMatch(causes::isTroubled);
        if (isTold(trade, excuses, state)) {
            isWaiting |= isTroubled;
            return;
        }
        isWaiting = true;
        final Age before = earlier.getOrDefault(harm, new Age(0, false));
        final Age age = new Age(before.ns + elapsedNs, before.wasTroubled || isTroubled);
        ages.put(harm, age);
        if (harm.checker == Checker.HEDGED) {
            evidence.hedgeResults().onUnreported(age.ns);
        }
        if (age.ns > allowedNs + (age.wasTroubled ? TROUBLED_NS : CALM_NS)) {
            trade.forEach(each -> evidence.observer().onNote(describe(each, state)));
            evidence.fail(
                    harm.checker,
                    harm.position + " " + harm.what + (excuses.isEmpty() ? "" : ", and no alert names a true cause"));
        }
    }

    private String describe(Owner owner, EngineState state) {
        final HedgedPosition hedge = owner.hedge(state);
        final TradedMarket market = evidence.market(owner);
        return owner + " holds " + evidence.lots(owner) + " lots, at a minimum order of " + evidence.minLots(owner)
                + "; the cell's distance to liquidation " + new Margins(state).knownDistancePpm(owner.shard(state))
                + " ppm; free at the venue " + evidence.world().venue(market).freeUnits(market) + " units"
                + (hedge == null
                        ? ""
                        : "; hedged target " + hedge.targetLots() + ", " + hedge.phase() + ", obstacle "
                                + hedge.obstacle() + ", settings "
                                + Stream.of(HedgeSetting.values())
                                        .map(each -> each.parameterName() + " " + hedge.get(each))
                                        .toList())
                + "; orders "
                + owner.orders(state)
                        .map(each -> each.orderId() + " " + each.role() + " " + each.side() + " " + each.leavesLots()
                                + " " + each.state())
                        .toList();
    }

    private boolean isTold(List<Owner> trade, Set<Notice.Kind> excuses, EngineState state) {
        return alerts.stream().anyMatch(each -> excuses.contains(each.kind()) && trade.contains(each.position()))
                || (excuses.contains(Notice.Kind.OBSTACLE)
                        && trade.stream()
                                .flatMap(each -> Notice.obstacles(each, state))
                                .anyMatch(each -> causes.isTrue(each, state)));
    }

    /** Whether a harm is waiting for its deadline, or for the end of a fault. */
    boolean isWaiting() {
        return isWaiting;
    }
}
