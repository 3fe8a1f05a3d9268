package io.lockstep.clusternode.peers;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.CellIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The latest known incarnation number of each member. Two data directories under one id could vote twice, so only the one with the highest
 * number may run. A copy gets a new number at its first start. Data from before release 0.7.0 gets one below that of every copy.
 */
public final class Incarnations {
    public static final String FILE_NAME = "incarnations";

    /**
     * Data from before release 0.7.0 is numbered by the seconds from its first start until this time, in 2286. So of two such directories,
     * the one that returns later has the lower number. A copy's number is a time in milliseconds, which is higher.
     */
    private static final long LEGACY_LIMIT = 10_000_000_000L;

    private final int id;
    private final Path file;
    private List<Long> stored;
    private volatile List<Long> numbers;

    Incarnations(int id, Path dataDir) {
        this.id = id;
        file = dataDir.resolve(FILE_NAME);
        stored = read();
        numbers = stored;
    }

    /** Makes a directory supersede all earlier data of the member that starts on it. */
    public static void markAsCopy(Path dataDir) throws IOException {
        ForcedLog.write(dataDir.resolve(FILE_NAME), "");
    }

    /** For a member that is not running: the reason why it must not start, if a peer that responds has one. */
    public static Optional<String> refusal(NodeConfig config) throws IOException {
        if (Recording.all(config.dataDir().resolve("archive").toFile()).isEmpty()) {
            return Optional.empty();
        }
        final Collection<Profile> peers = PeerMonitor.profiles(config).values();
        final Incarnations own = new Incarnations(config.id(), config.dataDir());
        own.begin(config.members().count(), true, peers);
        return peers.stream()
                .filter(peer -> peer.cellIdentity() == config.cellIdentity())
                .flatMap(peer -> refusal(config.id(), own.numbers, peer).stream())
                .findFirst();
    }

    static Optional<String> refusal(int id, List<Long> own, Profile peer) {
        final long latest = at(peer.incarnations(), id);
        if (latest <= at(own, id) || Math.max(id, peer.id()) >= peer.members().size()) {
            return Optional.empty();
        }
        return Optional.of(
                "member " + id + " (" + peer.members().get(id) + ") was replaced"
                        + (latest > LEGACY_LIMIT ? " on " + Instant.ofEpochMilli(latest) : "") + ", as member "
                        + peer.id() + " ("
                        + peer.members().get(peer.id())
                        + ") reports, and this machine has its previous data. Two copies of a member must not vote."
                        + " Turn this machine off, and keep the others running: ops/runbooks/lost-machine.md#the-old-machine-returns");
    }

    /** Empty until {@link #begin}, unless the file is intact. */
    List<Long> numbers() {
        return numbers;
    }

    /** Numbers a log that has no number, by the time. A member that creates its log has 0, so an unmounted volume replaces nothing. */
    void begin(int members, boolean hasLog, Collection<Profile> peers) throws IOException {
        if (numbers.isEmpty()) {
            final long known = peers.stream()
                    .mapToLong(peer -> at(peer.incarnations(), id))
                    .max()
                    .orElse(0);
            final List<Long> first = new ArrayList<>(Collections.nCopies(members, 0L));
            if (hasLog) {
                final long nowMs = System.currentTimeMillis();
                first.set(id, isLegacy() ? LEGACY_LIMIT - nowMs / 1_000 : Math.max(nowMs, known + 1));
            }
            numbers = List.copyOf(first);
        }
    }

    /** A damaged file counts as a copy's, so that damage does not lock a member out. */
    private boolean isLegacy() throws IOException {
        return Files.notExists(file) && !new LogEndMarkers(file.resolveSibling("")).isBackup();
    }

    /** Stores the numbers, raised to those that the peers of this cell report for other members. */
    void record(Profile own, Collection<Profile> peers) throws IOException {
        final List<Long> merged = new ArrayList<>();
        for (int member = 0; member < own.members().size(); member++) {
            long latest = at(numbers, member);
            for (final Profile peer : peers) {
                if (member != id && isSameCell(own, peer)) {
                    latest = Math.max(latest, at(peer.incarnations(), member));
                }
            }
            merged.add(latest);
        }
        numbers = List.copyOf(merged);
        if (own.hasLog() && !merged.equals(stored)) {
            ForcedLog.write(file, line(merged));
            stored = merged;
        }
    }

    static boolean isSameCell(Profile own, Profile peer) {
        return own.cellIdentity() != CellIdentity.NONE && own.cellIdentity() == peer.cellIdentity();
    }

    private static long at(List<Long> numbers, int member) {
        return member < numbers.size() ? numbers.get(member) : 0;
    }

    static String format(List<Long> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    static List<Long> parse(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(" ", -1)).map(Long::valueOf).toList();
    }

    /** The checksum covers the id, so the file of another member is void, like a damaged one. */
    private String line(List<Long> values) {
        final CRC32C checksum = new CRC32C();
        checksum.update((id + " " + format(values)).getBytes(StandardCharsets.US_ASCII));
        return format(values) + " " + checksum.getValue();
    }

    private List<Long> read() {
        try {
            final String text = Files.readString(file).strip();
            final List<Long> values = parse(text.substring(0, Math.max(0, text.lastIndexOf(' '))));
            return line(values).equals(text) ? values : List.of();
        } catch (IOException | NumberFormatException _) {
            return List.of();
        }
    }
}
