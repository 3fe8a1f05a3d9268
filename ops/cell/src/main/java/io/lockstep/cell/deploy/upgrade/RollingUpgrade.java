package io.lockstep.cell.deploy.upgrade;

import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Restarts followers, then the leader, then gateways, then the other processes, one at a time. A member is stopped only while all other
 * members have the committed log, so the cell keeps its majority, and any of them can succeed the leader.
 */
final class RollingUpgrade {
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

    RollingUpgrade(Platform platform, Duration timeout, Duration pollInterval, Consumer<String> progress)
            throws IOException {
        this.platform = platform;
        this.timeout = timeout;
        this.pollInterval = pollInterval;
        this.progress = progress;
        units = platform.units();
    }

    /** The order of restarts, if no role changes meanwhile. */
    List<Platform.Unit> plan() throws IOException {
        return inOrder(units.stream().filter(Platform.Unit::isOutdated).toList());
    }

    /** @return the number of restarted processes */
    int run() throws IOException {
        final List<Platform.Unit> remaining = new ArrayList<>(plan());
        final int count = remaining.size();
        while (!remaining.isEmpty()) {
            final Platform.Unit next = inOrder(remaining).getFirst();
            switch (next.group()) {
                case MEMBER -> restartMember(next);
                case GATEWAY -> restartGateway(next);
                case OTHER -> restart(next, "");
            }
            remaining.remove(next);
        }
        return count;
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
            case OTHER -> 0;
        };
    }

    private void restartMember(Platform.Unit unit) throws IOException {
        final List<Platform.Unit> members = group(Platform.Group.MEMBER);
        final List<Platform.Unit> others =
                members.stream().filter(member -> !member.equals(unit)).toList();
        awaitCaughtUp(others, unit.name() + " was not restarted");
        final boolean isLeader =
                leader().filter(leader -> leader.getKey().equals(unit)).isPresent();
        restart(unit, isLeader ? ", the leader: the other members have the whole log, and one of them takes over" : "");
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

    private void restartGateway(Platform.Unit unit) throws IOException {
        final List<Platform.Unit> gateways = group(Platform.Group.GATEWAY);
        final Set<Integer> traded = tradedAccounts(gateways);
        restart(unit, tradedAccounts(List.of(unit)).isEmpty() ? ", a standby" : ", which trades");
        await(unit.name() + " was restarted", () -> {
            final Set<Integer> idle = new TreeSet<>(traded);
            idle.removeAll(tradedAccounts(gateways));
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

    private Set<Integer> tradedAccounts(List<Platform.Unit> gateways) throws IOException {
        final Set<Integer> accounts = new TreeSet<>();
        for (final Platform.Unit gateway : gateways) {
            platform.status(gateway).flatMap(json -> StatusJson.read(json, GatewayStatus.class)).stream()
                    .flatMap(status ->
                            Objects.requireNonNullElse(status.accounts(), List.<GatewayStatus.Account>of()).stream())
                    .filter(GatewayStatus.Account::trading)
                    .forEach(account -> accounts.add(account.id()));
        }
        return accounts;
    }
}
