package io.lockstep.gatewayegress.risk;

import io.lockstep.codecs.ShardName;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.process.CellOrigin;
import io.lockstep.process.GatewayAnnouncement;
import io.lockstep.process.RuntimeDirectory;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that stop an account's orders while they exist. The kill file is a person's, who makes and removes it, and stops
 * everything. Beside it, in a directory of its name with {@code .d} behind it, {@code ./lockstep command kill} puts one for
 * what it was asked to stop: {@code everything}, {@code account-0}, {@code shard-3} or {@code shard-BTCUSDT.spot#0}. It removes
 * it when the log has the halt.
 */
public final class KillFiles {
    /** In the directory of the commands. */
    private static final String EVERYTHING = "everything";

    /** No file in a directory has this name. */
    private static final String BY_HAND = "";

    /** Omitting the options would allocate an array at every check. */
    private static final LinkOption[] FOLLOW_LINKS = {};

    private final Path killFile;
    private final Path ofCommands;
    private final int accountId;
    private final Map<String, Long> lastSeenNs = new HashMap<>();
    private final Predicate<Path> exists;
    private boolean isKilledByHand;
    private Set<String> killedByCommand = Set.of();

    public KillFiles(Path killFile, int accountId) {
        this(killFile, accountId, path -> Files.exists(path, FOLLOW_LINKS));
    }

    /** @param exists replaces the file system in a simulation */
    public KillFiles(Path killFile, int accountId, Predicate<Path> exists) {
        this.exists = exists;
        this.killFile = killFile;
        ofCommands = ofCommands(killFile);
        this.accountId = accountId;
    }

    /** There are none, and none is looked for: of a gateway that nobody can reach. */
    public static KillFiles none(int accountId) {
        return new KillFiles(Path.of("kill"), accountId, _ -> false);
    }

    /**
     * Tells the launcher where a gateway is stopped, and which cluster it belongs to: {@code ./lockstep command kill} looks for
     * that before it starts a JVM.
     *
     * @param runtime the gateway's runtime directory, which no other user can read, and which goes with the gateway
     */
    public static void announce(
            RuntimeDirectory runtime, List<String> members, Path killFile, String principal, CellOrigin cell)
            throws IOException {
        new GatewayAnnouncement(members, ofCommands(killFile), principal, cell).write(runtime.path());
    }

    private static Path ofCommands(Path killFile) {
        return killFile.resolveSibling(killFile.getFileName() + ".d");
    }

    /**
     * Looks which files there are.
     *
     * @return whether there is any
     */
    public boolean look(long nowNs) {
        lookForKillFile(nowNs);
        killedByCommand = list();
        if (!killedByCommand.isEmpty()) {
            killedByCommand.forEach(name -> lastSeenNs.put(name, nowNs));
        }
        return isKilledByHand || !killedByCommand.isEmpty();
    }

    private void lookForKillFile(long nowNs) {
        isKilledByHand = exists.test(killFile);
        if (isKilledByHand) {
            lastSeenNs.put(BY_HAND, nowNs);
        }
    }

    private Set<String> list() {
        if (!exists.test(ofCommands)) {
            return Set.of();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(ofCommands)) {
            final Set<String> names = new HashSet<>();
            files.forEach(file -> names.add(file.getFileName().toString().toLowerCase(Locale.ROOT)));
            return names;
        } catch (IOException | DirectoryIteratorException e) {
            return killedByCommand; // as far as is known
        }
    }

    /** Whether the kill file was there at the last look. */
    boolean isKilledByHand() {
        return isKilledByHand;
    }

    /** Whether a shard's orders were stopped at the last look. */
    public boolean isStopped(VenueShard shard) {
        return isKilledByHand || isStoppedByCommand(shard);
    }

    /** Whether they were, and not by hand. */
    public boolean isStoppedByCommand(VenueShard shard) {
        return !isKilledByHand
                && !killedByCommand.isEmpty()
                && stopping(shard).stream().anyMatch(killedByCommand::contains);
    }

    /**
     * Looks for the kill file once more before an order leaves. One that the engine wanted while it was stopped does not leave
     * later either: it may have been on its way here when the halt came into the log.
     *
     * @return why it must not leave; null where it may
     */
    @Nullable
    String refusal(long nowNs, PlaceRequest request, VenueShard shard) {
        lookForKillFile(nowNs);
        if (lastSeenNs.isEmpty()) {
            return null;
        }
        for (final String name : stopping(shard)) {
            if (isThere(name)) {
                return "the kill file " + path(name) + " exists";
            }
            if (request.committedTimeNs() < lastSeenNs.getOrDefault(name, Long.MIN_VALUE)) {
                return "it was ordered while the kill file " + path(name) + " existed";
            }
        }
        return null;
    }

    /** The kill files that existed at the last look, including those for other accounts. */
    public List<Path> existing() {
        final Stream<String> byHand = isKilledByHand ? Stream.of(BY_HAND) : Stream.empty();
        return Stream.concat(byHand, killedByCommand.stream().sorted())
                .map(this::path)
                .toList();
    }

    /** Whether one of them stopped the whole account. */
    public boolean isAccountStopped() {
        return isKilledByHand || isThere(EVERYTHING) || isThere("account-" + accountId);
    }

    /** Names of files that stop a shard, in lower case. */
    private List<String> stopping(VenueShard shard) {
        final String name = ShardName.of(shard.venue(), shard.symbol(), shard.positionSide(), accountId);
        return List.of(
                BY_HAND,
                EVERYTHING,
                "account-" + accountId,
                "shard-" + shard.shardId(),
                "shard-" + name.toLowerCase(Locale.ROOT));
    }

    private boolean isThere(String name) {
        return name.equals(BY_HAND) ? isKilledByHand : killedByCommand.contains(name);
    }

    private Path path(String name) {
        return name.equals(BY_HAND) ? killFile : ofCommands.resolve(name);
    }
}
