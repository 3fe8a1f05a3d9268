package io.lockstep.chaostests.members;

import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterClock;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.driver.MediaDriver;
import io.lockstep.clusternode.Member;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeEnvironment;
import io.lockstep.clusternode.NodeState;
import io.lockstep.clusternode.ReplaceMain;
import io.lockstep.process.driver.PacketCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** A member as it runs in production, in surroundings that do as they are told. Used by one thread. */
final class MemberUnderTest implements NodeEnvironment, AutoCloseable {
    private final List<String> settings;
    private final NodeConfig config;
    private final FaultyNetwork network;
    private final Witness witness;
    private final Errors errors;
    private boolean isCrashing;
    private final SettableClock clock = new SettableClock();
    private final WatchedEngine.EngineThread engineThread = new WatchedEngine.EngineThread();
    private final OlderAeron olderAeron = new OlderAeron();
    private @Nullable Member member;

    MemberUnderTest(List<String> settings, FaultyNetwork network, Witness witness, Errors errors) {
        this.settings = settings;
        config = NodeConfig.load(null, settings);
        this.network = network;
        this.witness = witness;
        this.errors = errors;
    }

    int id() {
        return config.id();
    }

    NodeConfig config() {
        return config;
    }

    SettableClock settableClock() {
        return clock;
    }

    WatchedEngine.EngineThread engineThread() {
        return engineThread;
    }

    OlderAeron olderAeron() {
        return olderAeron;
    }

    Path directory() {
        return config.dataDir();
    }

    void start() throws IOException {
        if (member == null) {
            member = new Member(config, this);
        }
    }

    /** How a command has ended, and all that it printed. */
    record Answer(int exitCode, String text) {}

    /** Those that {@code replace} and {@code backup} need as well. */
    List<String> settings() {
        return List.of(
                "members="
                        + config.members().addresses().stream()
                                .map(address -> "\"" + address + '"')
                                .toList(),
                "principals=" + config.principals());
    }

    /** {@code ./lockstep replace}, with its settings. */
    Answer replace(String... options) {
        final List<String> all = new ArrayList<>(List.of("--id=" + id(), "--data-dir=" + directory()));
        settings().forEach(setting -> all.add("--set=" + setting));
        all.addAll(List.of(options));
        final StringWriter text = new StringWriter();
        final int exitCode = new CommandLine(new ReplaceMain())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(all.toArray(String[]::new));
        return new Answer(exitCode, text.toString());
    }

    boolean hasSeenAllOthers() {
        try {
            final long seen = Long.parseLong(
                    Files.readString(directory().resolve("members-seen")).strip());
            return Long.bitCount(seen | 1L << id()) >= MemberCluster.MEMBERS;
        } catch (IOException e) {
            return false;
        }
    }

    /** Restarts it with other settings. */
    void startWith(String... settings) throws IOException {
        stop();
        final List<String> all = new ArrayList<>(this.settings);
        all.addAll(List.of(settings));
        member = new Member(NodeConfig.load(null, all), this);
    }

    boolean isUp() {
        return member != null;
    }

    /** In good order: the others are told. */
    void stop() {
        engineThread.release();
        CloseHelper.quietClose(member);
        member = null;
    }

    /**
     * As kill -9 does: it falls silent without a word to the others, and leaves its files as they were at that moment. They
     * are put aside before its parts are closed, for these would write a good end.
     */
    void kill() throws IOException {
        if (member == null) {
            return;
        }
        network.isolate(id());
        final Path left = directory().resolveSibling(directory().getFileName() + "-left");
        FrozenCopy.of(directory(), left);
        isCrashing = true;
        stop();
        isCrashing = false;
        IoUtil.delete(directory().toFile(), false);
        Files.move(left, directory());
        network.heal(id());
    }

    @Override
    public boolean handsOver() {
        return !isCrashing;
    }

    private Member running() {
        if (member == null) {
            throw new IllegalStateException("member " + id() + " is down");
        }
        return member;
    }

    NodeState state() {
        return running().state();
    }

    /** Whether its watchdog, or a part of it, has stopped it: a process would end now. */
    boolean hasStoppedItself() {
        try {
            return member != null && member.awaitStop(0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    boolean isInElection() {
        return !isIn(ElectionState.CLOSED);
    }

    boolean isIn(ElectionState state) {
        return running().counter(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID) == state.code();
    }

    boolean isIn(ConsensusModule.State state) {
        return running().counter(AeronCounters.CLUSTER_CONSENSUS_MODULE_STATE_TYPE_ID) == state.code();
    }

    private List<ElectionState> election() {
        return Arrays.stream(ElectionState.values()).filter(this::isIn).toList();
    }

    boolean leads() {
        return isUp() && state().role() == Cluster.Role.LEADER && !isInElection();
    }

    long term() {
        return running().counter(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID);
    }

    long replays() {
        return running().counter(AeronCounters.ARCHIVE_REPLAY_SESSION_COUNT_TYPE_ID);
    }

    long snapshotPosition() {
        return running().snapshotPosition();
    }

    long commitPosition() {
        return running().counter(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID);
    }

    /** Position of the first file of its log that is still on its disk. */
    long logBegin() {
        return running().logBegin();
    }

    long compressedEnd() {
        return running().compressedEnd();
    }

    /** How much of its log is on its disk. While it takes no snapshot this is all that it records. */
    long recordedPosition() {
        return running().counter(AeronCounters.ARCHIVE_RECORDING_POSITION_TYPE_ID);
    }

    /** Log positions of its complete snapshots. */
    List<Long> recordedSnapshots() {
        try (RecordingLog log = new RecordingLog(directory().resolve("cluster").toFile(), false)) {
            return log.entries().stream()
                    .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == 0)
                    .map(entry -> entry.logPosition)
                    .toList();
        }
    }

    @Override
    public MediaDriver.Context network(MediaDriver.Context driver, PacketCheck check) {
        return network.connect(driver, olderAeron.around(check), id());
    }

    @Override
    public ClusterClock clock() {
        return clock;
    }

    @Override
    public ClusteredService around(ClusteredService engine, NodeState state) {
        return new WatchedEngine(id(), engine, state, engineThread, witness);
    }

    @Override
    public void onError(Throwable error) {
        errors.add(id(), error);
        NodeEnvironment.super.onError(error);
    }

    @Override
    public String toString() {
        if (!isUp()) {
            return "member " + id() + " down";
        }
        return "member " + id() + " in term " + term() + " at " + state().position() + ", election " + election();
    }

    @Override
    public void close() {
        stop();
    }
}
