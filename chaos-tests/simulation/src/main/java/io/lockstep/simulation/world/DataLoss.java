package io.lockstep.simulation.world;

import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import java.io.IOException;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The faults that lose committed log entries or journalled sends. */
public final class DataLoss {
    private final World world;
    private final SplittableRandom random;
    private @Nullable MemberVoice reporter;

    public DataLoss(World world, SplittableRandom random) {
        this.world = world;
        this.random = random;
        // Without a journal, only the bookmark distinguishes outside trades from those before the cell existed.
        world.processes().forEach(ModelledProcess::useBookmarks);
    }

    /** Restarts every process, with at most so many entries of the log. */
    public void restore(int maxEntries, boolean losesJournals) throws IOException {
        final ModelledCluster cluster = world.cluster();
        final int kept = Math.min(maxEntries, cluster.shortestLog());
        cluster.agreed().truncate(kept);
        for (final ModelledMember member : cluster.members()) {
            member.kill();
            member.disk().truncate(kept);
            cluster.start(member.id());
        }
        world.clients().forEach(ModelledClient::restart);
        for (final ModelledProcess gateway : world.processes()) {
            if (losesJournals) {
                gateway.cutPower(Long.MAX_VALUE);
            }
            gateway.dieForEver();
        }
        reporter = new MemberVoice(cluster, world.time(), 0);
    }

    /** Whether the leader has yet to report a loss. Until then it admits no gateway, like a real member. */
    public boolean isUnreported() {
        return reporter != null;
    }

    public void onApplied(LogEntry entry) {
        if (reporter != null
                && entry.kind() == LogEntry.Kind.MESSAGE
                && new MessageHeaderDecoder().wrap(entry.bytes(), 0).templateId() == LogLossReportEncoder.TEMPLATE_ID) {
            reporter = null;
            world.processes().forEach(ModelledProcess::startNow);
        }
    }

    public void poll() {
        if (reporter != null) {
            reporter.poll();
            if (reporter.isDue()) {
                reporter.say(reporter.begin(new LogLossReportEncoder()).memberId(0));
            }
        }
    }

    /** Each gateway's journal loses its last one to three records, the first of them possibly in part. */
    public void cutGatewayPower() throws IOException {
        for (final ModelledProcess gateway : world.processes()) {
            gateway.cutPower(random.nextLong(1, 72));
        }
    }
}
