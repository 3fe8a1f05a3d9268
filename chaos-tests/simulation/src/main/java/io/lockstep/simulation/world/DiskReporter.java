package io.lockstep.simulation.world;

import io.lockstep.codecs.log.DiskReportEncoder;
import io.lockstep.statemachine.engine.risk.DiskSpace;

/**
 * Says for the first member how much room is on its disk: until the log knows it. Of other members the log has not heard, so this one
 * is the majority.
 */
final class DiskReporter {
    private static final int MEMBER = 0;

    private final ModelledCluster cluster;
    private final MemberVoice voice;
    private DiskSpace space = DiskSpace.ENOUGH;
    private DiskSpace wasKnown = DiskSpace.ENOUGH;

    DiskReporter(ModelledCluster cluster, VirtualTime time) {
        this.cluster = cluster;
        voice = new MemberVoice(cluster, time, MEMBER);
    }

    void disk(DiskSpace newSpace) {
        space = newSpace;
        voice.hurry();
    }

    void poll() {
        voice.poll();
        final DiskSpace known = cluster.engine().disks().of(MEMBER);
        if (known != DiskSpace.ENOUGH && wasKnown == DiskSpace.ENOUGH) {
            cluster.observer().onMark(Mark.DISKS_FULL);
        }
        wasKnown = known;
        if (known != space && voice.isDue()) {
            voice.say(voice.begin(new DiskReportEncoder()).memberId(MEMBER).space((short) space.ordinal()));
        }
    }
}
