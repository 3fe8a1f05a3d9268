package io.lockstep.connect;

import io.lockstep.connect.kafka.KafkaSink;
import io.lockstep.connect.notify.ConnectorWatch;
import io.lockstep.connect.notify.NotifyConnector;
import io.lockstep.connect.orders.OrderConnector;
import io.lockstep.connect.postgres.PostgresSink;
import io.lockstep.connect.redis.RedisSink;
import io.lockstep.connect.runtime.CellLog;
import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.connect.traces.TraceSink;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.status.StatusServer;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** The enabled connectors, each on its own thread, and the status server. */
public final class ConnectProcess implements WorkLoop.Worker {
    /** The body of {@code /status}. */
    public record Status(boolean healthy, List<ConnectorStatus> connectors) {}

    private final Duration maxLag;
    private final CellLog log;
    private final StatusServer statusServer;
    private final List<ConnectorThread> threads = new CopyOnWriteArrayList<>();

    /** @param rebuild whether the PostgreSQL connector discards its rows and starts from the beginning of the log */
    public ConnectProcess(ConnectConfig config, boolean rebuild) throws IOException {
        this(config, rebuild, false);
    }

    /** @param resetOrderCursor whether Kafka orders discard their log cursor */
    ConnectProcess(ConnectConfig config, boolean rebuild, boolean resetOrderCursor) throws IOException {
        maxLag = config.maxLag();
        log = new CellLog(config.log());
        try {
            final List<Connector> connectors = connectors(config, rebuild, resetOrderCursor);
            final CollectorRegistry metrics = new CollectorRegistry();
            metrics.register(new ConnectMetrics(() -> status().connectors()));
            statusServer = new StatusServer(
                    config.httpHost(), config.httpPort(), metrics, this::status, () -> status().healthy());
            if (config.notifications() != null) {
                final NotifyConnector notifier = new NotifyConnector(
                        config.notifications(),
                        log,
                        new ConnectorWatch(() -> status().connectors(), maxLag),
                        config.deployment());
                notifier.serve(statusServer, metrics);
                connectors.add(notifier);
            }
            connectors.forEach(connector -> threads.add(new ConnectorThread(connector)));
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    private List<Connector> connectors(ConnectConfig config, boolean rebuild, boolean resetOrderCursor)
            throws IOException {
        final List<Connector> connectors = new ArrayList<>();
        if (config.kafkaEvents() != null) {
            connectors.add(KafkaSink.connector(config.kafkaEvents(), log));
        }
        if (config.kafkaOrders() != null) {
            connectors.add(OrderConnector.of(config.kafkaOrders(), log, resetOrderCursor));
        }
        if (config.postgres() != null) {
            connectors.add(PostgresSink.connector(config.postgres(), log, rebuild));
        }
        if (config.redis() != null) {
            connectors.add(RedisSink.connector(config.redis(), log));
        }
        if (config.traces() != null) {
            connectors.add(TraceSink.connector(config.traces(), log));
        }
        return connectors;
    }

    public Status status() {
        final List<ConnectorStatus> connectors =
                threads.stream().map(ConnectorThread::status).toList();
        return new Status(
                !connectors.isEmpty() && connectors.stream().allMatch(each -> each.isHealthy(maxLag.toMillis())),
                connectors);
    }

    @Override
    public int poll() {
        for (final ConnectorThread thread : threads) {
            if (!thread.isAlive()) {
                throw new IllegalStateException(
                        "the thread of the connector " + thread.status().name() + " has died");
            }
        }
        return 0;
    }

    @Override
    public IdleStrategy idle() {
        return new SleepingMillisIdleStrategy(100);
    }

    @Override
    public void close() {
        threads.forEach(ConnectorThread::stop);
        threads.forEach(ConnectorThread::close);
        CloseHelper.quietCloseAll(statusServer, log);
    }
}
