package io.lockstep.simulation;

import io.lockstep.simulation.world.MemberFaults;
import io.lockstep.simulation.world.Network;
import io.lockstep.simulation.world.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * The sequence of Aeron's #2147, which chance hardly ever makes. A leader is cut off, and writes what reaches nobody. When another one
 * leads, it comes back: the new leader hears of nobody else, and the two others can elect one of themselves.
 */
final class OldTail {
    private record Way(Node from, Node to) {}

    private final Network network;
    private final MemberFaults members;
    private final List<Way> cuts = new ArrayList<>();
    private final int old;
    private boolean isAway = true;

    /** Cuts the leader off. */
    OldTail(Network network, MemberFaults members) {
        this.network = network;
        this.members = members;
        old = members.leaderOrAny();
        cutBetween(old, (old + 1) % Node.MEMBERS);
        cutBetween(old, (old + 2) % Node.MEMBERS);
    }

    /** Time has passed. */
    void poll() {
        final int leader = members.leader().orElse(old);
        if (isAway && leader != old) {
            end();
            members.kill(old);
            members.start(old);
            cut(leader, old);
            cutBetween(leader, third(leader));
        }
    }

    private int third(int leader) {
        final int next = (old + 1) % Node.MEMBERS;
        return next == leader ? (old + 2) % Node.MEMBERS : next;
    }

    /** All hear each other again. */
    void end() {
        isAway = false;
        cuts.forEach(way -> network.heal(way.from, way.to));
        cuts.clear();
    }

    private void cutBetween(int one, int other) {
        cut(one, other);
        cut(other, one);
    }

    private void cut(int from, int to) {
        final Way way = new Way(Node.member(from), Node.member(to));
        network.cut(way.from, way.to);
        cuts.add(way);
    }
}
