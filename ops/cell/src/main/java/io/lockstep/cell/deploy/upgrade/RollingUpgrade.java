package io.lockstep.cell.deploy.upgrade;

import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restarts followers, then the leader, then gateways, then feeds and the other processes, one at a time. A member is stopped only while all other
 * members have the committed log, so the cell keeps its majority, and any of them can succeed the leader.
 */
public final class RollingUpgrade {
    private static final String SYNCED = "SYNCED";

    /** The part of a feed's {@code /status} that matters here. */
    record FeedBooks(List<Book> books, @Nullable List<Missing> unserved) {
        record Book(String phase) {}

        record Missing(int instrument) {}

        /** A feed opens its exchanges one by one, so the instruments without a book count too. */
        List<String> phases() {
            return Stream.concat(
                            books.stream().map(Book::phase),
                            unserved == null
                                    ? Stream.empty()
                                    : unserved.stream().map(_ -> "UNSERVED"))
                    .toList();
        }
    }

    @FunctionalInterface
    private interface Obstacle {
        /** Empty if there is none. */
        Optional<String> find() throws IOException;
    }

    private final Platform platform;
    private final Duration timeout;
    private final Duration pollInterval;
    private final Consumer<String> progress;
    private final List<Platform.Unit> units;

    public RollingUpgrade(Platform platform, Duration timeout, Duration pollInterval, Consumer<String> progress)
            throws IOException {
        this.platform = platform;
        this.timeout = timeout;
        this.pollInterval = pollInterval;
        this.progress = progress;
        units = platform.units();
    }

    /** The order of restarts, if no role changes meanwhile. */
    public List<Platform.Unit> plan() throws IOException {
        return inOrder(units.stream().filter(Platform.Unit::isOutdated).toList());
    }

    /** @return the number of restarted processes */
    public int run() throws IOException {
        final List<Platform.Unit> outdated = plan();
        restartAll(outdated);
        return outdated.size();
    }

    public void restartAll(List<Platform.Unit> outdated) throws IOException {
        final List<Platform.Unit> remaining = new ArrayList<>(outdated);
        final Set<Integer> traded = tradedAccounts(group(Platform.Group.GATEWAY));
        while (!remaining.isEmpty()) {
            final Platform.Unit next = inOrder(remaining).getFirst();
            switch (next.group()) {
                case MEMBER -> restartMember(next);
                case GATEWAY ->
                    restart(next, tradedAccounts(List.of(next)).isEmpty() ? ", a standby" : ", which trades");
                case FEED -> restartFeed(next);
                case OTHER -> restart(next, "");
            }
            awaitTrading(traded, next.name() + " was restarted");
            remaining.remove(next);
        }
    }

    private List<Platform.Unit> inOrder(List<Platform.Unit> outdated) throws IOException {
        final Map<Platform.Unit, Integer> importance = new HashMap<>();
        for (final Platform.Unit unit : outdated) {
            importance.put(unit, importance(unit));
        }
        return outdated.stream()
                .sorted(Comparator.comparing(Platform.Unit::group)
                        .thenComparing(unit -> importance.getOrDefault(unit, 0)))
                .toList();
    }

    /** A member that is down goes first, which also lets a rollback replace it. */
    private int importance(Platform.Unit unit) throws IOException {
        return switch (unit.group()) {
            case MEMBER ->
                member(unit)
                        .map(status -> List.of(MemberStatus.Role.FOLLOWER, MemberStatus.Role.LEADER)
                                        .indexOf(status.role())
                                + 1)
                        .orElse(0);
            case GATEWAY -> tradedAccounts(List.of(unit)).size();
            case FEED, OTHER -> 0;
        };
    }

    private void restartMember(Platform.Unit unit) throws IOException {
        final List<Platform.Unit> members = group(Platform.Group.MEMBER);
        final List<Platform.Unit> others =
                members.stream().filter(member -> !member.equals(unit)).toList();
        awaitCaughtUp(others, unit.name() + " was not restarted");
        final boolean isLeader =
                leader().filter(leader -> leader.getKey().equals(unit)).isPresent();
        restart(
                unit,
                isLeader && !others.isEmpty()
                        ? ", the leader: the other members have the whole log, and one of them takes over"
                        : "");
        awaitCaughtUp(members, unit.name() + " was restarted");
        if (isLeader) {
            leader().ifPresent(leader -> progress.accept(leader.getKey().name() + " leads"));
        }
    }

    /** Waits until these members have applied what the leader has committed now. */
    private void awaitCaughtUp(List<Platform.Unit> members, String outcome) throws IOException {
        final AtomicLong committed = new AtomicLong(-1);
        await(outcome, () -> {
            final MemberStatus leader = leader().map(Map.Entry::getValue).orElse(null);
            if (leader == null) {
                return members.isEmpty() ? Optional.empty() : Optional.of("the cell has no leader");
            }
            committed.compareAndSet(-1, leader.commitPosition());
            for (final Platform.Unit member : members) {
                final MemberStatus status = member(member).orElse(null);
                if (status == null) {
                    return Optional.of(member.name() + " does not respond");
                }
                if (status.role() == MemberStatus.Role.JOINING
                        || status.failed()
                        || status.leadershipTerm() != leader.leadershipTerm()
                        || status.position() < committed.get()) {
                    return Optional.of(member.name() + " has not caught up: it is " + status.role() + " at position "
                            + status.position() + " of " + committed.get());
                }
            }
            return Optional.empty();
        });
    }

    /** A feed is ready before its books are, and the next feed must not stop until then. */
    private void restartFeed(Platform.Unit unit) throws IOException {
        final int synced = Collections.frequency(bookPhases(unit), SYNCED);
        restart(unit, "");
        await(unit.name() + " was restarted", () -> {
            final List<String> phases = bookPhases(unit);
            final int now = Collections.frequency(phases, SYNCED);
            return now >= synced || (now > 0 && now == phases.size())
                    ? Optional.empty()
                    : Optional.of("it has " + now + " books in sync instead of " + synced);
        });
    }

    private List<String> bookPhases(Platform.Unit feed) throws IOException {
        return platform.status(feed)
                .flatMap(json -> StatusJson.read(json, FeedBooks.class))
                .map(FeedBooks::phases)
                .orElse(List.of());
    }

    /** Waits until these accounts are traded again, except those that new settings have removed from every gateway. */
    private void awaitTrading(Set<Integer> traded, String outcome) throws IOException {
        await(outcome, () -> {
            final Set<Integer> idle = new TreeSet<>(traded);
            final Set<Integer> configured = new TreeSet<>();
            for (final Platform.Unit gateway : group(Platform.Group.GATEWAY)) {
                final List<GatewayStatus.Account> accounts = accounts(gateway);
                configured.addAll(
                        accounts.isEmpty()
                                ? traded
                                : accounts.stream()
                                        .map(GatewayStatus.Account::id)
                                        .toList());
                accounts.stream().filter(GatewayStatus.Account::trading).forEach(account -> idle.remove(account.id()));
            }
            idle.retainAll(configured);
            return idle.isEmpty() ? Optional.empty() : Optional.of("no gateway trades the accounts " + idle);
        });
    }

    private void restart(Platform.Unit unit, String remark) throws IOException {
        progress.accept("restarting " + unit.name() + remark);
        platform.restart(unit);
        await(
                unit.name() + " was restarted",
                () -> platform.isBack(unit) ? Optional.empty() : Optional.of("it is not ready"));
    }

    private void await(String outcome, Obstacle obstacle) throws IOException {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        for (Optional<String> found = obstacle.find(); found.isPresent(); found = obstacle.find()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("the upgrade has stopped: " + outcome + ", and after " + timeout.toSeconds()
                        + " s " + found.get()
                        + ". Check the logs, correct the cause or roll back, and run the upgrade again");
            }
            LockSupport.parkNanos(pollInterval.toNanos());
        }
    }

    private List<Platform.Unit> group(Platform.Group group) {
        return units.stream().filter(unit -> unit.group() == group).toList();
    }

    private Optional<MemberStatus> member(Platform.Unit unit) throws IOException {
        return platform.status(unit).flatMap(json -> StatusJson.read(json, MemberStatus.class));
    }

    private Optional<Map.Entry<Platform.Unit, MemberStatus>> leader() throws IOException {
        final Map<Platform.Unit, MemberStatus> leaders = new HashMap<>();
        for (final Platform.Unit unit : group(Platform.Group.MEMBER)) {
            member(unit)
                    .filter(status -> status.role() == MemberStatus.Role.LEADER)
                    .ifPresent(status -> leaders.put(unit, status));
        }
        return leaders.entrySet().stream()
                .max(Comparator.comparingLong(leader -> leader.getValue().leadershipTerm()));
    }

    /** Empty while the gateway is down or starting. */
    private List<GatewayStatus.Account> accounts(Platform.Unit gateway) throws IOException {
        return platform.status(gateway)
                .flatMap(json -> StatusJson.read(json, GatewayStatus.class))
                .map(GatewayStatus::accounts)
                .orElse(List.of());
    }

    private Set<Integer> tradedAccounts(List<Platform.Unit> gateways) throws IOException {
        final Set<Integer> accounts = new TreeSet<>();
        for (final Platform.Unit gateway : gateways) {
            accounts(gateway).stream()
                    .filter(GatewayStatus.Account::trading)
                    .forEach(account -> accounts.add(account.id()));
        }
        return accounts;
    }
}
