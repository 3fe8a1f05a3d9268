package io.lockstep.simulation.world;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.Levels;
import java.util.concurrent.TimeUnit;

/**
 * What a world is like, apart from what goes wrong in it.
 *
 * @param tickNs time goes on by so much at once
 * @param gateways how many there are for each account, 1 or 2
 * @param actsPerSecond what the operator does
 * @param quoteNs between two best quotes
 * @param weightPerMinute, ordersPerTenSeconds the venue's limits
 * @param firstLevel the newest behaviour level that the members' build knows in the beginning
 * @param hasPositions whether strategies and stops trade with small wallets, in place of plain orders
 */
public record WorldSettings(
        ClusterSettings cluster,
        long tickNs,
        int gateways,
        int actsPerSecond,
        long quoteNs,
        int weightPerMinute,
        int ordersPerTenSeconds,
        int firstLevel,
        boolean hasPositions,
        Exchange exchange,
        VenueRules rules) {
    /** A world of plain orders. */
    public WorldSettings(
            ClusterSettings cluster,
            long tickNs,
            int gateways,
            int actsPerSecond,
            long quoteNs,
            int weightPerMinute,
            int ordersPerTenSeconds,
            int firstLevel) {
        this(
                cluster,
                tickNs,
                gateways,
                actsPerSecond,
                quoteNs,
                weightPerMinute,
                ordersPerTenSeconds,
                firstLevel,
                false,
                VenueRegistry.DEFAULT,
                VenueRules.PLAIN);
    }

    /** The same cluster and gateways as a position world. */
    public WorldSettings withPositions() {
        return withPositions(VenueRules.PLAIN);
    }

    public WorldSettings withPositions(VenueRules newRules) {
        return new WorldSettings(
                cluster,
                (newRules.hasPrograms() ? 25 : 10) * VirtualTime.MS,
                gateways,
                0,
                50 * VirtualTime.MS,
                6_000,
                100,
                Levels.NEWEST,
                true,
                exchange,
                newRules);
    }

    /** The same world with another exchange's sessions and protocol. */
    public WorldSettings at(Exchange other) {
        return new WorldSettings(
                cluster,
                tickNs,
                gateways,
                actsPerSecond,
                quoteNs,
                weightPerMinute,
                ordersPerTenSeconds,
                firstLevel,
                hasPositions,
                other,
                rules);
    }

    public WorldSettings withFirstLevel(int level) {
        return new WorldSettings(
                cluster,
                tickNs,
                gateways,
                actsPerSecond,
                quoteNs,
                weightPerMinute,
                ordersPerTenSeconds,
                level,
                hasPositions,
                exchange,
                rules);
    }

    public WorldSettings withFeeCoin() {
        return withPositions(rules.withFeeCoin()).withFirstLevel(firstLevel);
    }

    /** Whether there is a newer build than the one it begins with. */
    public boolean isUpgradable() {
        return firstLevel < Levels.NEWEST;
    }

    /** Its ticks are longer, so its cluster takes more entries in each, and commits as fast as in other position worlds. */
    public WorldSettings withPrograms(long seed) {
        final ClusterSettings faster = new ClusterSettings(
                cluster.electionNs(),
                cluster.sessionNs(),
                Math.min(2, cluster.forcedOneIn()),
                Math.max(32, cluster.entriesPerPoll()),
                cluster.snapshotEntries(),
                cluster.messagesOnTheWay(),
                cluster.egressLostOneIn(),
                cluster.refusedOneIn());
        return new WorldSettings(faster, 0, gateways, 0, 0, 0, 0, 0)
                .at(exchange)
                .withPositions(rules.withPrograms(seed))
                .withFirstLevel(firstLevel);
    }

    public Markets markets() {
        return Markets.of(exchange, rules, hasPositions);
    }

    /** A quarter of the worlds with programs pass midnight UTC, when daily limits begin again. */
    public long startNs() {
        final long dayNs = TimeUnit.DAYS.toNanos(1);
        return Math.floorMod(rules.programSeed(), 8) == 1
                ? Math.ceilDiv(VirtualTime.START_NS, dayNs) * dayNs - 25 * VirtualTime.SECOND
                : VirtualTime.START_NS;
    }
}
