package io.lockstep.benchmarks.age;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.ClusterAction;
import io.aeron.cluster.codecs.ClusterActionRequestEncoder;
import io.aeron.cluster.codecs.ClusterTimeUnit;
import io.aeron.cluster.codecs.ConsensusModuleEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionCloseEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionOpenEventEncoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerEncoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.FrameDescriptor;
import io.lockstep.archivetools.history.Replay;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.SnapshotWriter;
import io.lockstep.testkit.InputLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Writes a member's log, snapshots and Raft state as Aeron Cluster would, in virtual time, and applies the log to an engine. */
final class VirtualMember implements InputLog, AutoCloseable {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int INPUT = AeronCluster.SESSION_HEADER_LENGTH;
    private static final int SNAPSHOT_TERM_LENGTH = 1 << 20;
    private static final List<Role> ROLES = List.of(Role.OPERATOR, Role.FEED, Role.GATEWAY);
    /** Sources that a deployment does not use. */
    private static final int FIRST_SOURCE = 150;
    /** A recording id that the archive never has, as after a snapshot's removal. */
    private static final long FIRST_REMOVED_ID = 1L << 40;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4_096]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final io.aeron.cluster.codecs.MessageHeaderEncoder clusterHeader =
            new io.aeron.cluster.codecs.MessageHeaderEncoder();
    private final SessionMessageHeaderEncoder sessionHeader = new SessionMessageHeaderEncoder();
    private final OriginEncoder origin = new OriginEncoder();
    private final long[] sequences = new long[ROLES.size()];
    private final List<Role> sessions = new ArrayList<>();
    private final DataDirectory data;
    private final Recorder recorder;
    private final Recorder.Stream log;
    private final RecordingLog raft;
    private final Replay replay;
    private final LogFrames frames;
    private long removedId = FIRST_REMOVED_ID;
    private long timeNs;

    VirtualMember(NodeConfig config, long startNs, OutputSink outputs) throws IOException {
        timeNs = startNs;
        data = new DataDirectory(config.dataDir());
        recorder = new Recorder(config, data.archive());
        log = recorder.new Stream(SegmentFiles.LOG_STREAM, config.logTermLength());
        raft = new RecordingLog(Files.createDirectories(data.cluster().toPath()).toFile(), true);
        replay = new Replay(outputs, (_, _, _) -> {});
        frames = new LogFrames(replay);
        raft.appendTerm(log.id(), 0, 0, timeNs);
        append(new NewLeadershipTermEventEncoder()
                .wrapAndApplyHeader(cleared(), 0, clusterHeader)
                .timestamp(timeNs)
                .timeUnit(ClusterTimeUnit.NANOS)
                .appVersion(Levels.NEWEST | CellIdentity.FOLLOWS_FIRST_TERM)
                .limit());
        ROLES.forEach(role -> open(role, config.cellIdentity()));
    }

    private void open(Role role, long cellIdentity) {
        final byte[] principal = CellIdentity.appendTo(principal(role), cellIdentity);
        sessions.add(role);
        append(new SessionOpenEventEncoder()
                .wrapAndApplyHeader(cleared(), 0, clusterHeader)
                .clusterSessionId(session(role))
                .timestamp(timeNs)
                .responseChannel("")
                .putEncodedPrincipal(principal, 0, principal.length)
                .limit());
        sendUnsequenced(
                role,
                begin(role, new SourceHelloEncoder())
                        .sourceId(FIRST_SOURCE + session(role))
                        .writerId(1));
    }

    private static byte[] principal(Role role) {
        return (role + ":bench").getBytes(StandardCharsets.US_ASCII);
    }

    private static int session(Role role) {
        return ROLES.indexOf(role) + 1;
    }

    /** Fields that are not set are 0. */
    private UnsafeBuffer cleared() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        return buffer;
    }

    private long append(int length) {
        final long position = log.add(buffer, 0, length);
        frames.onFrame(position, FrameDescriptor.UNFRAGMENTED, buffer, 0, length);
        return position;
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(Role role, E encoder) {
        header.wrap(buffer, INPUT)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        encoder.wrap(buffer, INPUT + HEADER);
        buffer.setMemory(INPUT + HEADER, encoder.sbeBlockLength(), (byte) 0);
        return encoder;
    }

    @Override
    public void send(Role role, MessageEncoderFlyweight encoder) {
        origin.wrap(buffer, INPUT + HEADER)
                .sourceId(FIRST_SOURCE + session(role))
                .sequence(++sequences[session(role) - 1]);
        sendUnsequenced(role, encoder);
    }

    void sendUnsequenced(Role role, MessageEncoderFlyweight encoder) {
        sessionHeader
                .wrapAndApplyHeader(buffer, 0, clusterHeader)
                .clusterSessionId(session(role))
                .timestamp(timeNs);
        append(INPUT + HEADER + encoder.encodedLength());
    }

    /** Each input is applied when it is sent. */
    @Override
    public void settle() {}

    @Override
    public long timeNs() {
        return timeNs;
    }

    void setTimeNs(long newTimeNs) {
        timeNs = newTimeNs;
    }

    EngineHost host() {
        return replay.host();
    }

    void closeSessions() {
        for (final Role role : sessions) {
            append(new SessionCloseEventEncoder()
                    .wrapAndApplyHeader(cleared(), 0, clusterHeader)
                    .clusterSessionId(session(role))
                    .timestamp(timeNs)
                    .closeReason(CloseReason.CLIENT_ACTION)
                    .limit());
        }
        sessions.clear();
    }

    /**
     * A member can start only from a snapshot that is taken after {@link #closeSessions}.
     *
     * @param isKept false leaves only what remains of a snapshot that thinning has removed
     */
    void snapshot(boolean isKept) {
        final long position = append(new ClusterActionRequestEncoder()
                .wrapAndApplyHeader(cleared(), 0, clusterHeader)
                .timestamp(timeNs)
                .action(ClusterAction.SNAPSHOT)
                .limit());
        raft.appendSnapshot(isKept ? engineSnapshot(position) : removedId++, 0, 0, position, timeNs, 0);
        raft.appendSnapshot(
                isKept ? consensusSnapshot(position) : removedId++,
                0,
                0,
                position,
                timeNs,
                ConsensusModule.Configuration.SERVICE_ID);
    }

    private long engineSnapshot(long position) {
        final long type = ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID;
        try (Recorder.Stream out = recorder
        .new Stream(ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT, SNAPSHOT_TERM_LENGTH)) {
            add(out, marker(type, position, SnapshotMark.BEGIN));
            for (final Role role : sessions) {
                add(
                        out,
                        new ClientSessionEncoder()
                                .wrapAndApplyHeader(cleared(), 0, clusterHeader)
                                .clusterSessionId(session(role))
                                .responseChannel("")
                                .putEncodedPrincipal(principal(role), 0, principal(role).length)
                                .limit());
            }
            add(out, marker(type, position, SnapshotMark.END));
            SnapshotWriter.write(host(), false, out::add);
            return out.id();
        }
    }

    private long consensusSnapshot(long position) {
        final long type = ConsensusModule.Configuration.SNAPSHOT_TYPE_ID;
        try (Recorder.Stream out =
                recorder.new Stream(ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT, SNAPSHOT_TERM_LENGTH)) {
            add(out, marker(type, position, SnapshotMark.BEGIN));
            add(
                    out,
                    new ConsensusModuleEncoder()
                            .wrapAndApplyHeader(cleared(), 0, clusterHeader)
                            .nextSessionId(ROLES.size() + 1L)
                            .nextServiceSessionId(Long.MIN_VALUE + 1)
                            .logServiceSessionId(Long.MIN_VALUE)
                            .limit());
            add(out, marker(type, position, SnapshotMark.END));
            return out.id();
        }
    }

    private int marker(long type, long position, SnapshotMark mark) {
        return new SnapshotMarkerEncoder()
                .wrapAndApplyHeader(cleared(), 0, clusterHeader)
                .typeId(type)
                .logPosition(position)
                .mark(mark)
                .timeUnit(ClusterTimeUnit.NANOS)
                .appVersion(Levels.NEWEST)
                .limit();
    }

    private void add(Recorder.Stream out, int length) {
        out.add(buffer, 0, length);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(log, raft, recorder, data);
    }
}
