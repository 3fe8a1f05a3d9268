package io.lockstep.edge.bots;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The latest report of each connected runner, and the latest log lines of each bot. Runners send both again after a restart of the edge. */
public final class Runners {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private record Connection(RunnerReport report, String address, long atNs) {}

    private final LongSupplier clock;
    private final Map<String, Connection> connections = new TreeMap<>();
    private final Map<String, NavigableMap<Long, BotLogLine>> logs = new HashMap<>();

    /** @param clock in nanoseconds */
    public Runners(LongSupplier clock) {
        this.clock = clock;
    }

    private Map<String, Connection> connected() {
        connections.values().removeIf(each -> clock.getAsLong() - each.atNs() > TIMEOUT_NS);
        return connections;
    }

    /**
     * @param deployed the names of all bots; logs of others are dropped
     * @return false if another process is connected under this runner's name
     */
    public synchronized boolean accept(RunnerReport report, String address, Set<String> deployed) {
        final Connection known = connected().get(report.runner());
        if (known != null && !known.report().instance().equals(report.instance())) {
            return false;
        }
        connections.put(report.runner(), new Connection(report, address, clock.getAsLong()));
        for (final RunnerReport.Bot bot : report.bots()) {
            final NavigableMap<Long, BotLogLine> log = logs.computeIfAbsent(bot.name(), _ -> new TreeMap<>());
            bot.log().forEach(line -> log.put(line.timeMicros(), line));
            while (log.size() > BotLogLine.KEPT) {
                log.pollFirstEntry();
            }
        }
        logs.keySet().retainAll(deployed);
        return true;
    }

    /** The address of each connected runner, sorted by name. */
    public synchronized Map<String, String> addresses() {
        final Map<String, String> addresses = new TreeMap<>();
        connected().forEach((name, connection) -> addresses.put(name, connection.address()));
        return addresses;
    }

    /** A bot as its runner reported it; null if the runner is not connected. */
    public synchronized RunnerReport.@Nullable Bot status(String runner, String bot) {
        final Connection connection = connected().get(runner);
        return connection == null
                ? null
                : connection.report().bots().stream()
                        .filter(each -> each.name().equals(bot))
                        .findFirst()
                        .orElse(new RunnerReport.Bot(bot, BotInfo.State.STOPPED, null, 0, null, List.of()));
    }

    /** The last lines after a time, oldest first. */
    public synchronized List<BotLogLine> log(String bot, long afterMicros, int limit) {
        return logs.getOrDefault(bot, new TreeMap<>()).tailMap(afterMicros, false).descendingMap().values().stream()
                .limit(limit)
                .toList()
                .reversed();
    }
}
