package io.lockstep.simulation.world;

import io.lockstep.codecs.log.StateReportEncoder;

/** Says for a member which behaviour levels its build knows: while it runs, until the log knows it. */
final class LevelReporter {
    private final ModelledCluster cluster;
    private final VirtualTime time;
    private final ModelledMember member;
    private final MemberVoice voice;

    LevelReporter(ModelledCluster cluster, VirtualTime time, ModelledMember member) {
        this.cluster = cluster;
        this.time = time;
        this.member = member;
        voice = new MemberVoice(cluster, time, member.id());
    }

    void poll() {
        if (!member.isAwake(time.nowNs())) {
            return;
        }
        voice.poll();
        if (voice.isDue() && cluster.engine().levels().known(member.id()) != member.newestLevel()) {
            voice.say(voice.begin(new StateReportEncoder())
                    .memberId(member.id())
                    .position(0) // of no checkpoint: hashes are compared by the simulation itself
                    .hash(0)
                    .newestLevel(member.newestLevel()));
        }
    }
}
