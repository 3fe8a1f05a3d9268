package io.lockstep.archivetools.verify;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Replay;
import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.log.DelegatingListener;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.log.MemberLog;
import io.lockstep.codecs.log.LogLossReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.StateReportDecoder;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** One member's log, replayed from its disk: the hash at every checkpoint, and what the members had reported live. */
public final class MemberReplay {
    /** What a member said, live, that its hash was. */
    public record LiveReport(int memberId, long position, long hash) {}

    private final int memberId;
    private final MemberLog log;
    private final Set<Integer> knownMembers = new TreeSet<>();
    private final Set<Integer> membersOfTerm = new TreeSet<>();
    private final TreeMap<Long, Long> terms = new TreeMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StateReportDecoder report = new StateReportDecoder();
    private Checkpoints checkpoints = new Checkpoints();
    private long replayedTo;
    private long inputs;
    private long hash;
    private @Nullable DamagedLogException nonsense;

    MemberReplay(int memberId, MemberLog log) {
        this.memberId = memberId;
        this.log = log;
    }

    /** Replays the log up to a position, from its front; forgets what it came to before. */
    void replay(long untilPosition) throws IOException {
        checkpoints = new Checkpoints();
        knownMembers.clear();
        membersOfTerm.clear();
        terms.clear();
        nonsense = null;
        final Replay replay = new Replay(
                new KeptStrategies(directory()),
                (session, buffer, offset, length) -> {},
                (position, timeNs, checkpointHash) -> checkpoints.add(position, checkpointHash));
        replayedTo = Math.min(untilPosition, log.endPosition());
        if (replayedTo > 0) {
            try {
                final Path archive = directory().resolve("archive");
                LogReader.behind(History.loadStart(archive, replay), archive, false)
                        .read(replayedTo, new LogFrames(new Collector(replay)));
            } catch (DamagedLogException e) {
                nonsense = e;
            } catch (MissingStrategyError e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        inputs = replay.host().inputCount();
        hash = replay.host().hash();
    }

    /** Takes what the log tells of members and terms. */
    private final class Collector extends DelegatingListener {
        private final EngineHost host;

        private Collector(Replay replay) {
            super(replay);
            host = replay.host();
        }

        @Override
        public void onMessage(long position, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
            if (length >= MessageHeaderDecoder.ENCODED_LENGTH + StateReportDecoder.newestLevelEncodingOffset()) {
                header.wrap(buffer, offset);
                if (header.templateId() == StateReportDecoder.TEMPLATE_ID
                        && header.schemaId() == StateReportDecoder.SCHEMA_ID
                        && host.state().sessions().role(sessionId) == Role.MEMBER) {
                    report.wrapAndApplyHeader(buffer, offset, header);
                    knownMembers.add(report.memberId());
                    membersOfTerm.add(report.memberId());
                    checkpoints.add(new LiveReport(report.memberId(), report.position(), report.hash()));
                }
            }
            if (length >= MessageHeaderDecoder.ENCODED_LENGTH
                    && header.wrap(buffer, offset).templateId() == LogLossReportDecoder.TEMPLATE_ID
                    && host.state().sessions().role(sessionId) == Role.MEMBER) {
                knownMembers.retainAll(membersOfTerm); // a cell that has shrunk starts with this report
            }
            super.onMessage(position, timeNs, sessionId, buffer, offset, length);
        }

        @Override
        public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId, int newestLevel) {
            knownMembers.add(leaderMemberId);
            membersOfTerm.clear();
            membersOfTerm.add(leaderMemberId);
            terms.putIfAbsent(termId, host.position());
            super.onNewTerm(position, timeNs, termId, leaderMemberId, newestLevel);
        }
    }

    public int memberId() {
        return memberId;
    }

    public Path directory() {
        return log.directory();
    }

    /** Whether its process lives, and so may write the log while it is read. */
    public boolean isRunning() {
        return log.isRunning();
    }

    /** Behind the last good frame; of a member that runs, behind the last one that was looked at. */
    public long endPosition() {
        return log.endPosition();
    }

    /** What was committed of it. */
    public long replayedTo() {
        return replayedTo;
    }

    public long inputs() {
        return inputs;
    }

    /** At the position up to which it was replayed. */
    public long hash() {
        return hash;
    }

    /** By position; of a long log not all of them. */
    Map<Long, Checkpoints.Checkpoint> checkpoints() {
        return checkpoints.all();
    }

    /** Of these checkpoints, in their order. */
    public List<LiveReport> reports() {
        return checkpoints().values().stream()
                .flatMap(checkpoint -> checkpoint.reports().stream())
                .toList();
    }

    /** The members that the log knows of: that led, or said what their hash was. */
    Set<Integer> knownMembers() {
        return knownMembers;
    }

    /** The last term of the log; -1 where it has none. */
    long lastTerm() {
        return terms.isEmpty() ? -1 : terms.lastKey();
    }

    /** Behind the last input before the first term that is newer than another; the end of all where there is none. */
    long beginOfTermAfter(long termId) {
        final Map.Entry<Long, Long> newer = terms.higherEntry(termId);
        return newer == null ? Long.MAX_VALUE : newer.getValue();
    }

    /** Whether it is damaged at its very end only. */
    boolean isTorn() {
        return log.isTorn();
    }

    /** Null where the log is whole. */
    public @Nullable DamagedLogException damage() {
        final DamagedLogException damage = log.damage();
        return damage != null || isRunning() ? damage : nonsense;
    }
}
