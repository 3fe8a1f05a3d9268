package io.lockstep.edge.bots;

import io.lockstep.codecs.Principals;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The runners of the deployment file. They work without an edge, so the edge queries their status ports when a client needs them. */
public final class ListedRunners implements AutoCloseable {
    private static final long MAX_AGE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The part of a runner's {@code /status} that the edge needs. */
    record Status(@Nullable List<RunnerReport.Bot> bots) {}

    private final List<DeployedProcess> listed;
    private final PrincipalsSource principals;
    private final StatusClient http = new StatusClient(Duration.ofSeconds(2));
    private final Runners reports = new Runners(System::nanoTime);
    private long refreshedNs = System.nanoTime() - MAX_AGE_NS;

    public ListedRunners(List<DeployedProcess> listed, PrincipalsSource principals) {
        this.listed = listed;
        this.principals = principals;
    }

    /** Waits for the runners, so it must not be called within a query of the replica. */
    public synchronized void refresh() {
        if (System.nanoTime() - refreshedNs >= MAX_AGE_NS) {
            StatusClient.concurrently(
                    listed,
                    runner -> http.status(runner.status(), Status.class)
                            .map(Status::bots)
                            .map(bots -> reports.accept(
                                    new RunnerReport(runner.name(), "", bots),
                                    runner.status().toString(),
                                    Set.of())));
            refreshedNs = System.nanoTime();
        }
    }

    boolean isEmpty() {
        return listed.isEmpty();
    }

    /** Of those that have responded lately, by name. */
    Map<String, String> addresses() {
        return reports.addresses();
    }

    /** Combines the copies of a bot, of which one trades and the others stand by; null if no runner responds. */
    RunnerReport.@Nullable Bot status(String bot, int currentVersion) {
        final List<RunnerReport.Bot> copies = addresses().keySet().stream()
                .map(runner -> reports.status(runner, bot))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingInt(copy -> rank(copy, currentVersion)))
                .toList();
        return copies.isEmpty()
                ? null
                : new RunnerReport.Bot(
                        bot,
                        copies.getFirst().state(),
                        copies.getFirst().version(),
                        copies.stream().mapToInt(RunnerReport.Bot::restarts).sum(),
                        copies.stream()
                                .map(RunnerReport.Bot::failure)
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElse(null),
                        List.of());
    }

    /** A copy of another version comes first, because it may be the one that trades. */
    private static int rank(RunnerReport.Bot copy, int currentVersion) {
        if (copy.version() != null && copy.version() != currentVersion) {
            return 0;
        }
        return switch (copy.state()) {
            case RUNNING -> 1;
            case BACKOFF -> 2;
            case STARTING, STOPPING -> 3;
            case STOPPED, NO_RUNNER -> 4;
        };
    }

    /**
     * The last lines of all copies after a time, oldest first.
     *
     * @throws IOException if the edge does not have the bot's principal
     */
    public List<BotLogLine> log(String bot, long afterMicros, int limit) throws IOException {
        refresh();
        final List<DeployedProcess> responding = listed.stream()
                .filter(runner -> addresses().containsKey(runner.name()))
                .toList();
        if (responding.isEmpty()) {
            return List.of();
        }
        final Principals.Principal principal = principals.read().find("bot-" + bot);
        if (principal == null) {
            throw new IOException("the edge needs the principal bot-" + bot + " to read this bot's output");
        }
        final List<BotLogLine> lines = StatusClient.concurrently(
                        responding,
                        runner -> read(
                                runner, BotLogEndpoint.request(runner.status(), bot, principal, afterMicros, limit)))
                .stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(BotLogLine::timeMicros))
                .toList();
        return lines.subList(Math.max(0, lines.size() - limit), lines.size());
    }

    /** Empty for a runner that has just ended, or is of an older release. */
    private List<BotLogLine> read(DeployedProcess runner, HttpRequest request) {
        final String prefix = listed.size() > 1 ? runner.name() + " | " : "";
        try {
            return StatusJson.read(
                            http.send(request, HttpResponse.BodyHandlers.ofString())
                                    .body(),
                            BotLogEndpoint.Lines.class)
                    .map(BotLogEndpoint.Lines::lines)
                    .orElse(List.of())
                    .stream()
                    .map(line -> new BotLogLine(line.timeMicros(), prefix + line.text()))
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
