package io.lockstep.edge;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.process.HostPort;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.log.UsersCopy;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the users file to the members, and fetches it for an edge that has lost it. Sign-ins and revocations never wait for the members. */
final class UsersReplication implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UsersReplication.class);
    private static final long POLL_MS = 200;

    /** Without a change, this is how long a replaced member lacks its copy. */
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(10);

    @FunctionalInterface
    interface Members {
        /** Offers a copy to all members, and returns the latest one of each that responds. */
        List<UsersCopy> offer(UsersCopy copy) throws IOException;
    }

    private final Path file;
    private final int majority;
    private final Members members;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("users-copy").factory());
    private String offered = "";
    private long offeredNs;
    private boolean hasFailed;

    UsersReplication(Path file, int memberCount, Members members) {
        this.file = file;
        this.members = members;
        majority = memberCount / 2 + 1;
    }

    /** Null if the members share one machine, or the edge may not use them. */
    static @Nullable UsersReplication of(EdgeConfig config) throws IOException {
        final List<String> addresses = config.cluster().members();
        final Path file = Objects.requireNonNull(config.people());
        if (addresses.stream()
                        .map(each -> HostPort.parse("members", each).host())
                        .distinct()
                        .count()
                == 1) {
            return null;
        } else if (principal(config).isEmpty()) {
            LOG.warn("the edge has no member's secret, so the members keep no copy of its users: back up {}", file);
            return null;
        }
        return new UsersReplication(file, addresses.size(), copy -> offer(config, copy));
    }

    /** An operator's secret must not suffice: its holder could create the user who approves their changes. */
    private static Optional<Principals.Principal> principal(EdgeConfig config) throws IOException {
        return config.principals().read().all().stream()
                .filter(each -> each.role() == Role.MEMBER)
                .findFirst();
    }

    private static List<UsersCopy> offer(EdgeConfig config, UsersCopy copy) throws IOException {
        final ClusterAddress cluster = config.cluster();
        final Principals.Principal principal =
                principal(config).orElseThrow(() -> new IOException("the edge no longer has a member's secret"));
        return StatusClient.concurrently(List.copyOf(StatusPages.ask(cluster).keySet()), id -> {
                    try {
                        return Optional.of(UsersCopy.decode(MemberFiles.send(
                                cluster.status(id),
                                MemberFiles.EDGE_USERS,
                                cluster.cellIdentity(),
                                principal,
                                copy.encode())));
                    } catch (MemberFiles.OlderReleaseException _) {
                        return Optional.of(UsersCopy.NONE);
                    } catch (IOException e) {
                        LOG.info("cannot exchange the users with member {}: {}", id, e.getMessage());
                        return Optional.<UsersCopy>empty();
                    }
                })
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** @throws NotThereYetException without a majority, because new users would overwrite the members' copies */
    void restoreIfMissing() throws IOException {
        if (UsersCopy.isMissing(file)) {
            final UsersCopy latest = latest(members.offer(UsersCopy.NONE));
            latest.restoreTo(file);
            LOG.info(
                    latest.equals(UsersCopy.NONE)
                            ? "the members have no users for {} yet"
                            : "restored {} from the members",
                    file);
        }
    }

    void start() {
        final var _ = thread.scheduleWithFixedDelay(this::poll, 0, POLL_MS, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            final String text = Files.readString(file);
            if (!text.isEmpty() && (!text.equals(offered) || System.nanoTime() - offeredNs > REFRESH_NS)) {
                offered = text;
                offeredNs = System.nanoTime();
                replicate(text);
                hasFailed = false;
            }
        } catch (IOException | RuntimeException e) {
            if (!hasFailed) {
                LOG.warn("cannot copy the users to the members yet: {}", e.getMessage());
            }
            hasFailed = true;
        }
    }

    void replicate(String text) throws IOException {
        final List<UsersCopy> stored = members.offer(UsersCopy.NONE);
        final UsersCopy latest = latest(stored);
        if (!stored.stream().allMatch(copy -> copy.text().equals(text))) {
            // The time also outranks a copy that has reached only a member which is down now.
            final UsersCopy next = new UsersCopy(Math.max(latest.version() + 1, System.currentTimeMillis()), text);
            if (Collections.frequency(members.offer(next), next) < majority) {
                throw new IOException("fewer than " + majority + " members have stored them");
            }
        }
    }

    private UsersCopy latest(List<UsersCopy> copies) throws NotThereYetException {
        if (copies.size() < majority) {
            throw new NotThereYetException(
                    "a majority of the members must respond at their status ports, because they keep the users", null);
        }
        return Collections.max(copies, Comparator.comparingLong(UsersCopy::version));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
