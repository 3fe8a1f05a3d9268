package io.lockstep.bots.runner;

import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.BotInfo;
import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.edge.bots.RunnerReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All bots of one runner. It keeps the last assignments while the edge is unreachable. */
final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** With the bots' states, a report stays below the edge's limit of 64 KB. */
    private static final int LOG_BYTES_PER_REPORT = 30_000;

    /** Marks the lines of a bot's log that the runner's own log has too. */
    static final String EVENT_PREFIX = "[runner] ";

    private record Entry(SupervisedBot bot, BotLog log) {}

    private final BiFunction<Assignments.Bot, BotLog, Child> launcher;
    private final Function<String, Path> folders;
    private final LinkedHashMap<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Assignments.Bot> assigned = new HashMap<>();
    /** For each bot, the time of the last line that the edge has. */
    private final Map<String, Long> sentMicros = new HashMap<>();

    private String edgeInstance = "";
    private boolean isShuttingDown;

    Supervisor(BiFunction<Assignments.Bot, BotLog, Child> launcher, Function<String, Path> folders) {
        this.launcher = launcher;
        this.folders = folders;
    }

    synchronized void poll(long nowNs) {
        assigned.keySet().forEach(name -> entries.computeIfAbsent(name, this::newEntry));
        entries.forEach((name, entry) -> entry.bot().poll(isShuttingDown ? null : assigned.get(name), nowNs));
    }

    private Entry newEntry(String name) {
        final BotLog log = new BotLog(folders.apply(name).resolve("bot.log"));
        return new Entry(
                new SupervisedBot(name, assignment -> launcher.apply(assignment, log), event -> {
                    LOG.info("{}: {}", name, event);
                    log.add(EVENT_PREFIX + event);
                }),
                log);
    }

    /** The bots' states without log lines. */
    synchronized List<RunnerReport.Bot> states() {
        return entries.values().stream()
                .map(entry -> entry.bot().report(List.of()))
                .toList();
    }

    synchronized List<RunnerReport.Bot> failing() {
        return entries.values().stream()
                .filter(entry -> entry.bot().isFailing())
                .map(entry -> entry.bot().report(List.of()))
                .toList();
    }

    /** The bots' states with new log lines. The bots take turns to go first, so that none can crowd out the others' lines. */
    synchronized List<RunnerReport.Bot> report() {
        final List<RunnerReport.Bot> bots = new ArrayList<>();
        int bytesLeft = LOG_BYTES_PER_REPORT;
        for (final Map.Entry<String, Entry> each : entries.entrySet()) {
            final List<BotLogLine> lines = bytesLeft <= 0
                    ? List.of()
                    : each.getValue().log().after(sentMicros.getOrDefault(each.getKey(), 0L), bytesLeft);
            bytesLeft -= lines.stream().mapToInt(BotLog::size).sum();
            final RunnerReport.Bot bot = each.getValue().bot().report(lines);
            if (bot.state() != BotInfo.State.STOPPED || !lines.isEmpty()) {
                bots.add(bot);
            }
        }
        if (!entries.isEmpty()) {
            entries.putLast(entries.firstEntry().getKey(), entries.firstEntry().getValue());
        }
        return bots;
    }

    /** A bot's lines after a time, oldest first. */
    synchronized List<BotLogLine> log(String bot, long afterMicros) {
        final Entry entry = entries.get(bot);
        return entry == null ? List.of() : entry.log().after(afterMicros, Integer.MAX_VALUE);
    }

    /** The edge has accepted this report. */
    synchronized void onResponse(List<RunnerReport.Bot> report, Assignments response) {
        if (!response.edgeInstance().equals(edgeInstance)) {
            edgeInstance = response.edgeInstance();
            sentMicros.clear();
        } else {
            report.stream()
                    .filter(bot -> !bot.log().isEmpty())
                    .forEach(bot ->
                            sentMicros.put(bot.name(), bot.log().getLast().timeMicros()));
        }
        assigned.clear();
        response.bots().forEach(bot -> assigned.put(bot.name(), bot));
    }

    /** Another process has taken this runner's name, and with it the bots. */
    synchronized void onReplaced() {
        assigned.clear();
    }

    synchronized void shutDown() {
        isShuttingDown = true;
    }

    synchronized boolean isIdle() {
        return entries.values().stream().allMatch(entry -> entry.bot().state() == BotInfo.State.STOPPED);
    }
}
