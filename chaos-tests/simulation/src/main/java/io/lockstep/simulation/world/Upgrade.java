package io.lockstep.simulation.world;

import io.lockstep.codecs.log.LevelRaisedEncoder;
import io.lockstep.statemachine.engine.Levels;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A cell whose members begin with an older build, and the operator who changes them one by one, sets them back, and asks for a higher
 * behaviour level, often too early. An older build is this one, saying that it knows fewer levels.
 */
public final class Upgrade {
    private final ModelledCluster cluster;
    private final ModelledClient desk;
    private final int firstLevel;
    private final List<LevelReporter> reporters = new ArrayList<>();
    private final Set<Integer> setBack = new HashSet<>();
    private int level;

    /** @param desk from which nothing else is said */
    Upgrade(ModelledCluster cluster, VirtualTime time, ModelledClient desk, int firstLevel) {
        this.cluster = cluster;
        this.desk = desk;
        this.firstLevel = firstLevel;
        level = firstLevel;
        for (final ModelledMember member : cluster.members()) {
            member.install(firstLevel);
            reporters.add(new LevelReporter(cluster, time, member));
        }
    }

    /** Time has passed. */
    void poll() {
        desk.poll();
        reporters.forEach(LevelReporter::poll);
        if (levels().current() > level) {
            level = levels().current();
            if (cluster.engine().orders().openCount() > 0) {
                cluster.observer().onMark(Mark.RAISED_WITH_OPEN_ORDERS);
            }
        }
    }

    private Levels levels() {
        return cluster.engine().levels();
    }

    /** Whether the log has heard of each member, and the operator can speak. */
    boolean isReady() {
        return desk.writer().isStarted()
                && cluster.members().stream().allMatch(member -> levels().known(member.id()) > 0);
    }

    /** A member that is down has the new build from its next start on. */
    public void renew(int member) {
        cluster.members().get(member).install(Levels.NEWEST);
        setBack.remove(member);
    }

    /** It has the old one again, unless the level has been raised, or may be any moment. */
    public void setBack(int member) {
        final ModelledMember of = cluster.members().get(member);
        final boolean isAnswered = desk.writer().acknowledged() == desk.writer().lastSequence();
        if (of.newestLevel() > firstLevel && isAnswered && level == firstLevel) {
            of.install(firstLevel);
            setBack.add(member);
            cluster.observer().onMark(Mark.MEMBER_SET_BACK);
        }
    }

    /**
     * Asks for a level, whether the members know it or not: the engine must refuse. Only beside a member that was set back the
     * operator does not ask, since the log may still take it for a new one.
     *
     * @param isByOne the next level; otherwise the newest
     */
    public void raise(boolean isByOne) {
        if (setBack.isEmpty() && level < Levels.NEWEST) {
            if (cluster.members().stream().anyMatch(member -> member.newestLevel() < Levels.NEWEST)) {
                cluster.observer().onMark(Mark.RAISE_ASKED_TOO_EARLY);
            }
            desk.say(desk.begin(new LevelRaisedEncoder()).level(isByOne ? level + 1 : Levels.NEWEST));
        }
    }
}
