package io.lockstep.clusternode.peers;

import io.lockstep.clusternode.Node;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeState;
import io.lockstep.clusternode.access.PrincipalsFile;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.config.MemberAddresses;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.Transition;
import io.lockstep.process.log.CellPin;
import io.lockstep.process.log.DifferentCellException;
import io.lockstep.process.redundancy.Takeover;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares a member with its peers before it can vote, and then every second. */
public final class PeerMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);
    private static final long FIRST_JOINING_WARNING_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long JOINING_WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long PEER_POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long ALL_MEMBERS = -1;

    /** Twice the disk space for an election, so that the log can grow afterwards. */
    private static final long MIN_FREE_BYTES = 2 * Node.LEAST_SPACE;

    private final NodeConfig config;
    private final NodeState state;
    private final PrincipalsFile principals;
    private final DataDirectory data;
    private final CellPin pin;
    private final boolean createsCell;
    private final Path membersSeenFile;
    private final Incarnations incarnations;
    private final @Nullable ProfilePort port;
    private final ErrorLines errors =
            new ErrorLines(line -> LOG.warn("cannot compare with the other members: {}", line));
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("peer-watch").factory());

    private volatile boolean hasLog;
    private volatile long membersSeen;
    private volatile long latestSnapshot;
    private volatile LongSupplier ownSnapshot = () -> 0;
    private volatile List<String> differences = List.of();
    private volatile List<Integer> missedChecks = List.of();
    private volatile boolean lacksSecret;
    private long joiningWarningNs = System.nanoTime() + FIRST_JOINING_WARNING_NS;

    /** @throws IOException if the member must not start */
    public PeerMonitor(NodeConfig config, NodeState state, PrincipalsFile principals, DataDirectory data)
            throws IOException {
        this.config = config;
        this.state = state;
        this.principals = principals;
        this.data = data;
        hasLog = isLogPresent();
        pin = CellPin.storedIn(data.path(), config.cellIdentity());
        createsCell = !hasLog && pin.identity() != CellIdentity.NONE;
        if (createsCell) {
            requireCreationAllowed();
        }
        membersSeenFile = data.path().resolve("members-seen");
        membersSeen = readMembersSeen();
        incarnations = new Incarnations(config.id(), data.path());
        final Map<Integer, Profile> peers = profiles(config);
        incarnations.begin(config.members().count(), hasLog, peers.values());
        requireAdmission(compare(peers));
        recordIncarnations(peers);
        if (!hasLog) {
            ForcedLog.write(membersSeenFile, Long.toString(membersSeen));
        }
        port = openPort();
    }

    private void requireCreationAllowed() throws EmptyMemberException {
        final Instant deadline = config.createBefore();
        final String identity = CellIdentity.format(pin.identity());
        if (deadline == null || Files.exists(data.path().resolve(CellPin.FILE_NAME))) {
            throw new EmptyMemberException(
                    Comparison.emptyDirectory(config.id(), "cell-identity names the existing cell " + identity));
        }
        if (Instant.now().isAfter(deadline)) {
            throw new EmptyMemberException(Comparison.emptyDirectory(
                            config.id(), "the cell " + identity + " could be created only before " + deadline)
                    + ". If the cell has never run, set create-before to a future time");
        }
    }

    private void requireAdmission(Comparison comparison) throws IOException {
        final String refusal = comparison.refusal(false).orElse(null);
        if (refusal != null) {
            throw comparison.hasLostItsLog() ? new EmptyMemberException(refusal) : new IOException(refusal);
        }
    }

    /** A member that is down may hold the log of this very cell, which an empty majority must not create again. */
    public void awaitAllPeers(BooleanSupplier isStopping) throws IOException {
        long warningNs = System.nanoTime() + FIRST_JOINING_WARNING_NS;
        while (createsCell) {
            final Comparison comparison = compare(profiles(config));
            requireAdmission(comparison);
            if (comparison.silent().isEmpty()) {
                return;
            }
            if (isStopping.getAsBoolean()) {
                throw new IOException("stopped while waiting for the members " + comparison.silent());
            }
            if (System.nanoTime() - warningNs > 0) {
                warningNs = System.nanoTime() + JOINING_WARNING_INTERVAL_NS;
                LOG.atLevel(Transition.level(Transition.isStarting()))
                        .log(
                                "a new cell is created only when all members run, and {} do not respond. Start them, or check that the firewall allows UDP",
                                comparison.silent());
            }
            LockSupport.parkNanos(PEER_POLL_NS);
        }
    }

    /** Whether this member has started on an empty directory, to create the cell with the configured identity. */
    public boolean createsCell() {
        return createsCell;
    }

    /** A log without this file was copied, or written by an older build: its cell is established. */
    private long readMembersSeen() throws IOException {
        final String text = Files.exists(membersSeenFile)
                ? Files.readString(membersSeenFile, StandardCharsets.ISO_8859_1).strip()
                : "";
        if (text.matches("-?[0-9]{1,18}")) {
            return Long.parseLong(text);
        }
        return hasLog ? ALL_MEMBERS : 0;
    }

    private boolean isLogPresent() throws IOException {
        return !Recording.all(data.archive()).isEmpty();
    }

    private @Nullable ProfilePort openPort() throws IOException {
        try {
            return new ProfilePort(address(config, config.id()), this::profile);
        } catch (SocketException e) {
            LOG.warn(
                    "other members cannot compare their settings with this one: cannot open UDP port {}: {}",
                    address(config, config.id()),
                    e.getMessage());
            return null;
        }
    }

    private static InetSocketAddress address(NodeConfig config, int id) {
        final MemberAddresses.Address member = config.members().get(id);
        return new InetSocketAddress(member.host(), member.profilePort());
    }

    private Profile profile() {
        return new Profile(
                config.id(),
                pin.identity(),
                hasLog,
                membersSeen,
                config.durability().name().toLowerCase(Locale.ROOT),
                config.members().addresses().stream()
                        .map(MemberAddresses.Address::toString)
                        .toList(),
                principals.current().all().stream()
                        .map(Principals.Principal::fingerprint)
                        .toList(),
                ownSnapshot.getAsLong(),
                incarnations.numbers());
    }

    static Map<Integer, Profile> profiles(NodeConfig config) {
        final Map<Integer, Profile> peers = new TreeMap<>();
        for (int id = 0; id < config.members().count(); id++) {
            final Profile peer = id == config.id() ? null : ProfilePort.request(address(config, id));
            if (peer != null) {
                peers.put(id, peer);
            }
        }
        return peers;
    }

    private Comparison compare(Map<Integer, Profile> peers) throws IOException {
        hasLog = hasLog || isLogPresent(); // after the requests: a peer may have seen a log that began meanwhile
        final Comparison comparison = new Comparison(profile(), principals.current(), peers);
        latestSnapshot = comparison.latestSnapshot();
        return comparison;
    }

    /** Log position of the latest snapshot among the peers at the last comparison; 0 if there is none. */
    public long latestSnapshot() {
        return latestSnapshot;
    }

    /** Sets the source of the snapshot position that this member reports to its peers. */
    public void reportSnapshot(LongSupplier position) {
        ownSnapshot = position;
    }

    /** @param stop called after the reason was logged */
    public void start(BooleanSupplier isJoined, Runnable stop) {
        final Runnable check = () -> {
            try {
                final String refusal = check(isJoined.getAsBoolean());
                if (refusal != null) {
                    LOG.error("this member is stopping: {}", refusal);
                    stop.run();
                    thread.shutdown();
                }
            } catch (IOException | RuntimeException e) {
                errors.onError(e);
            }
        };
        final var _ = thread.scheduleWithFixedDelay(check, 0, 1, TimeUnit.SECONDS);
    }

    /** Returns the reason to stop, or null. */
    private @Nullable String check(boolean isJoined) throws IOException {
        try {
            if (state.cellIdentity() != CellIdentity.NONE) {
                pin.check(state.cellIdentity());
            }
        } catch (DifferentCellException e) {
            return e.getMessage();
        }
        final Comparison comparison = compare(profiles(config));
        final String refusal = comparison.refusal(isJoined).orElse(null);
        if (refusal == null) {
            warn(comparison, isJoined);
            lacksSecret = comparison.lacksSecret();
            countMissedChecks(comparison);
            recordIncarnations(comparison.peers());
            recordMembersSeen(comparison);
        }
        return refusal;
    }

    private void countMissedChecks(Comparison comparison) {
        final List<Integer> before = missedChecks;
        missedChecks = IntStream.range(0, config.members().count())
                .mapToObj(id -> id == config.id() || comparison.peers().containsKey(id)
                        ? 0
                        : before.isEmpty() ? 1 : before.get(id) + 1)
                .toList();
    }

    /** The faults that prevent this member from voting or leading. */
    public Takeover takeover(long freeBytes) {
        final List<Takeover.Fault> faults = new ArrayList<>();
        if (freeBytes < MIN_FREE_BYTES) {
            faults.add(new Takeover.Fault(
                    "has " + (freeBytes >> 20) + " MB of free disk space, but needs " + (MIN_FREE_BYTES >> 20)
                            + " MB to survive an election",
                    "Free space on the disk of " + data.path().toAbsolutePath() + "."));
        }
        if (lacksSecret) {
            faults.add(new Takeover.Fault(
                    "lacks a secret that the other members accept",
                    "Copy the principals file from another member's machine; the member reloads it within a second."));
        }
        return new Takeover(faults, missedChecks);
    }

    private void warn(Comparison comparison, boolean isJoined) {
        final List<String> found = comparison.differences();
        found.stream()
                .filter(difference -> !differences.contains(difference))
                .forEach(difference -> LOG.warn("members differ: {}", difference));
        differences = found;
        if (isJoined) {
            joiningWarningNs = System.nanoTime() + FIRST_JOINING_WARNING_NS;
        } else if (System.nanoTime() - joiningWarningNs > 0 && !Transition.isUnderWay()) {
            joiningWarningNs = System.nanoTime() + JOINING_WARNING_INTERVAL_NS;
            LOG.warn("this member is still JOINING: {}", comparison.likelyCause());
        }
    }

    private void recordIncarnations(Map<Integer, Profile> peers) {
        try {
            if (config.members().count() > 1) {
                incarnations.record(profile(), peers.values());
            }
        } catch (IOException e) { // a member must also start on a full disk
            errors.onError(e);
        }
    }

    private void recordMembersSeen(Comparison comparison) throws IOException {
        long seen = membersSeen;
        for (Profile peer : comparison.peers().values()) {
            seen |= peer.hasLog() ? 1L << peer.id() : 0;
        }
        if (seen != membersSeen) {
            membersSeen = seen;
            ForcedLog.write(membersSeenFile, Long.toString(seen));
        }
    }

    /** Current differences from the peers' settings. */
    public List<String> differences() {
        return differences;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        CloseHelper.quietClose(port);
        CloseHelper.quietClose(() -> thread.awaitTermination(2, TimeUnit.SECONDS));
    }
}
