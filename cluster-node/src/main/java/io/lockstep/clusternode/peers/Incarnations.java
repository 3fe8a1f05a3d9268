package io.lockstep.clusternode.peers;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.ForcedLog;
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
 * number may run. Copies of a directory lack the file, and get a new number at their first start.
 */
public final class Incarnations {
    public static final String FILE_NAME = "incarnations";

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

    /** For a member that is not running: the reason why it must not start, if a peer that responds has one. */
    public static Optional<String> refusal(NodeConfig config) {
        final List<Long> own = new Incarnations(config.id(), config.dataDir()).numbers;
        return own.isEmpty()
                ? Optional.empty()
                : PeerMonitor.profiles(config).values().stream()
                        .filter(peer -> peer.cellIdentity() == config.cellIdentity())
                        .flatMap(peer -> refusal(config.id(), own, peer).stream())
                        .findFirst();
    }

    static Optional<String> refusal(int id, List<Long> own, Profile peer) {
        final long latest = at(peer.incarnations(), id);
        if (latest <= at(own, id) || Math.max(id, peer.id()) >= peer.members().size()) {
            return Optional.empty();
        }
        return Optional.of(
                "member " + id + " (" + peer.members().get(id) + ") was replaced on "
                        + Instant.ofEpochMilli(latest) + ", as member " + peer.id() + " ("
                        + peer.members().get(peer.id())
                        + ") reports, and this machine has its previous data. Two copies of a member must not vote."
                        + " Turn this machine off, and keep the others running: ops/runbooks/lost-machine.md#the-old-machine-returns");
    }

    /** Empty until {@link #begin}, unless the file is intact. */
    List<Long> numbers() {
        return numbers;
    }

    /** Numbers a log that has no number, by the time. A member that creates its log has 0, so an unmounted volume replaces nothing. */
    void begin(int members, boolean hasLog, Collection<Profile> peers) {
        if (numbers.isEmpty()) {
            final long known = peers.stream()
                    .mapToLong(peer -> at(peer.incarnations(), id))
                    .max()
                    .orElse(0);
            final List<Long> first = new ArrayList<>(Collections.nCopies(members, 0L));
            first.set(id, hasLog ? Math.max(System.currentTimeMillis(), known + 1) : 0);
            numbers = List.copyOf(first);
        }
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
