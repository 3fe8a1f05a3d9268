package io.lockstep.bots.runner;

import io.lockstep.bots.supervisor.EdgeClient;
import io.lockstep.edge.bots.BotInfo;
import io.lockstep.edge.bots.BotLogEndpoint;
import io.lockstep.edge.bots.RunnerReport;
import io.lockstep.process.Transition;
import io.lockstep.process.WaitLog;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import io.lockstep.process.status.StatusServer;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.GaugeMetricFamily;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runner process: one thread supervises the bots, and another reports to the edge, so that a slow edge delays no restart. */
final class Runner implements WorkLoop.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(Runner.class);
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_MILLIS = 200;

    /** The bots start as soon as there is a leader. */
    private static final long FIRST_REPORT_NS = TimeUnit.MILLISECONDS.toNanos(150);

    /** @param problem why the last report failed; empty if it succeeded */
    record Status(String name, String problem, List<RunnerReport.Bot> bots) {}

    private final String name;
    private final String instance = UUID.randomUUID().toString();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final AssignmentSource source;
    private final String sourceName;
    private final Supervisor supervisor;
    private final Thread reporter;
    private final WaitLog failures = new WaitLog(LOG);
    private volatile String problem;
    private volatile boolean isReporting = true;

    /** @throws IOException if the settings are unusable */
    Runner(RunnerConfig config) throws IOException {
        name = config.name();
        sourceName = config.isListed() ? "the leader" : "the edge";
        problem = "no response from " + sourceName + " yet";
        try {
            source = config.isListed()
                    ? new MemberAssignments(config.cluster(), config.principals(), line -> LOG.info("{}", line))
                    : new AssignmentSource.FromEdge(new EdgeClient(
                            config.edgeUrl(), config.apiKey(), new Route(Trust.of(config.caFile()), null)));
            final BotLauncher launcher = new BotLauncher(config, source);
            final FileChannel lock = own(FileChannel.open(
                    Files.createDirectories(config.dataDir()).resolve("lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE));
            if (lock.tryLock() == null) {
                throw new IOException(
                        "another runner uses " + config.dataDir() + ": give each runner its own data-dir");
            }
            launcher.killOrphans();
            supervisor = new Supervisor(launcher::launch, launcher::folder);
            final CollectorRegistry metrics = new CollectorRegistry();
            metrics.register(new Metrics());
            final StatusServer server = own(new StatusServer(
                    config.httpHost(),
                    config.httpPort(),
                    metrics,
                    () -> new Status(name, problem, supervisor.states()),
                    () -> problem.isEmpty()));
            server.warnOf(this::warnings);
            if (config.isListed()) {
                server.route(BotLogEndpoint.ROUTE, new BotLogEndpoint(config.principals(), supervisor::log));
            }
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(resources);
            throw e;
        }
        reporter = Thread.ofPlatform().daemon().name("reporter").start(this::reportUntilClosed);
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.add(resource);
        return resource;
    }

    private String warnings() {
        return problem
                + supervisor.failing().stream()
                        .map(bot ->
                                "\n" + bot.name() + " failed (" + bot.failure() + "): see lockstep logs " + bot.name())
                        .collect(Collectors.joining());
    }

    private void reportUntilClosed() {
        while (isReporting) {
            report();
            LockSupport.parkNanos(!problem.isEmpty() && Transition.isStarting() ? FIRST_REPORT_NS : REPORT_NS);
        }
        report(); // the bots' last lines
    }

    private void report() {
        final List<RunnerReport.Bot> bots = supervisor.report();
        try {
            supervisor.onResponse(bots, source.exchange(new RunnerReport(name, instance, bots)));
            if (!problem.isEmpty()) {
                LOG.info("the runner {} is connected to {}", name, sourceName);
            }
            problem = "";
            failures.onSuccess();
        } catch (IOException | RuntimeException e) {
            if (e instanceof EdgeClient.ProblemException refusal
                    && refusal.status() == HttpURLConnection.HTTP_CONFLICT) {
                supervisor.onReplaced();
            }
            final boolean isExpected = Transition.isUnderWay();
            failures.onFailure(
                    isExpected
                            ? "waiting for " + sourceName
                            : "cannot report to " + sourceName + ", retrying every second: " + e.getMessage(),
                    isExpected);
            problem = String.valueOf(e.getMessage());
        }
    }

    @Override
    public int poll() {
        supervisor.poll(System.nanoTime());
        return 0;
    }

    @Override
    public IdleStrategy idle() {
        return new SleepingMillisIdleStrategy(POLL_MILLIS);
    }

    /** Stops the bots. Their desired state is unchanged, so they start again with the runner. */
    @Override
    public void close() {
        supervisor.shutDown();
        final long untilNs = System.nanoTime() + SupervisedBot.STOP_TIMEOUT_NS + 2 * REPORT_NS;
        final IdleStrategy idle = idle();
        while (!supervisor.isIdle() && System.nanoTime() - untilNs < 0) {
            idle.idle(poll());
        }
        isReporting = false;
        LockSupport.unpark(reporter);
        CloseHelper.quietClose(() -> reporter.join(Duration.ofNanos(2 * REPORT_NS)));
        CloseHelper.quietCloseAll(resources);
    }

    private final class Metrics extends Collector {
        @Override
        public List<MetricFamilySamples> collect() {
            final GaugeMetricFamily up = new GaugeMetricFamily(
                    "lockstep_runner_bot_up", "1 while an assigned bot has a process", List.of("bot"));
            final GaugeMetricFamily restarts = new GaugeMetricFamily(
                    "lockstep_runner_bot_restarts",
                    "Failures since the bot was started or changed its version",
                    List.of("bot"));
            for (final RunnerReport.Bot bot : supervisor.states()) {
                if (bot.state() != BotInfo.State.STOPPED) {
                    up.addMetric(List.of(bot.name()), bot.state() == BotInfo.State.RUNNING ? 1 : 0);
                    restarts.addMetric(List.of(bot.name()), bot.restarts());
                }
            }
            return List.of(
                    up,
                    restarts,
                    new GaugeMetricFamily(
                            "lockstep_runner_edge_up",
                            "1 if the edge accepted the last report",
                            problem.isEmpty() ? 1 : 0));
        }
    }
}
