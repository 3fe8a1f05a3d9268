package io.lockstep.firmrisk;

import io.aeron.driver.MediaDriver;
import io.lockstep.firmrisk.budget.BudgetKeeper;
import io.lockstep.firmrisk.budget.FirmStatus;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.Pulse;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.deployment.FirmLimits;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.process.status.StatusServer;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of the risk service, and the thread that drives its decisions. */
final class RiskService implements WorkLoop.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(RiskService.class);
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final int rank;
    private final LimitsEndpoint limits;
    private final RuntimeDirectory runtime;
    private final MediaDriver driver;
    private final Map<String, CellConnection> cells = new TreeMap<>();
    private final List<VenueReader> readers = new ArrayList<>();
    private final Pulse pulse = new Pulse();
    private BudgetKeeper keeper;
    private @Nullable StatusServer server;
    private volatile FirmStatus status;
    private long statusNs = System.nanoTime();

    RiskService(RiskConfig config, LimitsEndpoint limits) throws IOException {
        this.limits = limits;
        rank = config.id() - 1;
        keeper = new BudgetKeeper(config.policy(), rank, new SecureRandom().nextInt(), statusNs);
        status = keeper.status(statusNs);
        runtime = new RuntimeDirectory("risk-" + config.id());
        driver = EmbeddedDriver.launchCalm(runtime);
        try {
            for (final RiskConfig.Cell cell : config.cells()) {
                cells.put(cell.name(), new CellConnection(cell, config.policy(), runtime, driver.aeronDirectoryName()));
                cell.venues()
                        .accounts()
                        .forEach(account ->
                                readers.add(new VenueReader(cell.venues(), account, config.venueInterval())));
            }
            final CollectorRegistry registry = new CollectorRegistry();
            registry.register(new RiskMetrics(() -> status));
            server = new StatusServer(config.httpHost(), config.httpPort(), registry, () -> status, this::isHealthy);
            server.route(FirmLimits.ROUTE, limits);
            server.warnOf(() -> String.join("\n", status.warnings()));
            server.livesWhile(pulse::isFelt);
            LOG.info(
                    "risk service {} started, status at http://{}:{}/status",
                    config.id(),
                    config.httpHost(),
                    server.port());
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private boolean isHealthy() {
        return status.cells().stream().allMatch(FirmStatus.Cell::budgetValid);
    }

    @Override
    public int poll() {
        final long nowNs = System.nanoTime();
        if (!limits.policy().equals(keeper.policy())) {
            // As after a restart, a new keeper takes over under a higher epoch, before the budgets expire.
            keeper = new BudgetKeeper(limits.policy(), rank, new SecureRandom().nextInt(), nowNs);
        }
        readers.forEach(reader -> reader.poll(keeper, nowNs));
        final int work = cells.values().stream()
                .mapToInt(cell -> cell.poll(keeper, nowNs))
                .sum();
        keeper.poll(
                nowNs,
                (cell, previousSerial, grant) ->
                        Objects.requireNonNull(cells.get(cell)).send(previousSerial, grant));
        if (nowNs - statusNs > STATUS_NS) {
            statusNs = nowNs;
            pulse.beat(ProcessClock.epochNs());
            publish(keeper.status(nowNs));
        }
        return work;
    }

    private void publish(FirmStatus next) {
        if (next.active() != status.active()) {
            LOG.info(
                    next.active()
                            ? "active: this process grants the budgets"
                            : "standing by: another process grants the budgets");
        }
        next.warnings().stream()
                .filter(warning -> !status.warnings().contains(warning))
                .forEach(LOG::warn);
        status = next;
    }

    @Override
    public IdleStrategy idle() {
        return new SleepingMillisIdleStrategy(10);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(readers);
        CloseHelper.quietCloseAll(cells.values());
        CloseHelper.quietCloseAll(server, driver, runtime);
    }
}
