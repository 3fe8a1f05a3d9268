package io.lockstep.connect.notify;

import com.sun.net.httpserver.HttpExchange;
import io.lockstep.connect.runtime.CellLog;
import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.ConnectorState;
import io.lockstep.events.Cursor;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.redundancy.Takeover;
import io.lockstep.process.status.StatusJson;
import io.lockstep.process.status.StatusServer;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The notifier. An instance is either active, or a standby that copies the active instance's state. */
public final class NotifyConnector implements Connector {
    static final String NAME = "notify";

    private static final String STATE_PATH = "/notify/state";
    private static final Duration ROUND = Duration.ofMillis(250);

    /** The parts that exist while this instance is active. */
    private record Active(Outbox outbox, AlertSource source, Senders senders) {}

    private final String instance = UUID.randomUUID().toString();
    private final NotifySettings settings;
    private final Function<Outbox, AlertSource> sources;
    private final StateFile file;
    private final Map<String, Takeover.Fault> channelFaults = new ConcurrentSkipListMap<>();
    private volatile NotifierState standbyState;
    private volatile @Nullable Active active;
    private volatile Instant lastRoundAt = now();

    /** @param deployment the file that lists the processes to watch; null if there is none */
    public NotifyConnector(NotifySettings settings, CellLog log, ConnectorWatch connectors, @Nullable Path deployment) {
        this(settings, outbox -> new LogAlertSource(log, settings, outbox, connectors, deployment));
    }

    NotifyConnector(NotifySettings settings, Function<Outbox, AlertSource> sources) {
        this.settings = settings;
        this.sources = sources;
        file = new StateFile(settings.stateFile());
        standbyState = file.load(now());
    }

    /** This clock does not step when the wall clock is set. */
    static Instant now() {
        return EpochNanos.toInstant(ProcessClock.epochNs());
    }

    /** Adds the routes for other instances and for the redundancy check, the channels' metrics, and their errors in {@code /health}. */
    public void serve(StatusServer server, CollectorRegistry metrics) {
        server.route(STATE_PATH, this::respond);
        server.show(
                Takeover.ROUTE, _ -> StatusJson.write(new Takeover(List.copyOf(channelFaults.values()), List.of())));
        server.warnOf(this::warnings);
        metrics.register(new NotifyMetrics(this::channels));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void run(ConnectorState status) throws InterruptedException {
        final Election election = new Election(settings.instances().size(), settings.takeoverAfter(), now());
        try (StatusPoller<Election.Report> peers =
                        new StatusPoller<>(settings.instances(), STATE_PATH, Election.Report.class);
                ChannelWatch _ = new ChannelWatch(settings.destinationsAndHeartbeat(), channelFaults)) {
            long reportedDeliveries = 0;
            while (status.isRunning()) {
                final Instant start = now();
                apply(election.decide(report(), peers.poll(), start));
                lastRoundAt = start;
                final Active current = active;
                if (current == null) {
                    status.onStandby();
                    reportedDeliveries = 0;
                } else {
                    reportedDeliveries = supervise(current, status, reportedDeliveries);
                }
                file.update(this::state, now());
                status.pause(ROUND);
            }
        } finally {
            deactivate();
            file.save(state());
        }
    }

    private void apply(Election.Decision decision) {
        if (!decision.active()) {
            deactivate();
            standbyState = decision.state();
        } else if (active == null) {
            final Outbox outbox = new Outbox(settings, decision.state());
            active = new Active(outbox, sources.apply(outbox), new Senders(settings, outbox, file, this::isResponsive));
        }
    }

    /** Returns the number of messages that were sent in this term. */
    private static long supervise(Active current, ConnectorState status, long reported) {
        if (!current.senders().areAlive()) {
            throw new IllegalStateException("the thread of a notification channel has died; the log has the cause");
        }
        current.outbox().checkCluster(now(), current.source().poll(now()));
        final MonitorState monitor = current.outbox().monitor();
        final Cursor cursor = monitor.cursor();
        if (cursor == null) {
            status.onElected();
            return reported;
        }
        final long sent = current.outbox().channels().stream()
                .mapToLong(ChannelStatus::sent)
                .sum();
        status.onProgress(cursor.position(), EpochNanos.of(monitor.time()), (int) (sent - reported));
        return sent;
    }

    private void deactivate() {
        final Active current = active;
        if (current != null) {
            CloseHelper.quietCloseAll(current.source(), current.senders());
            standbyState = current.outbox().state();
            active = null;
        }
    }

    /** After a longer pause, another instance may have taken over: nothing is sent until the next round has checked that. */
    private boolean isResponsive() {
        return now().isBefore(lastRoundAt.plus(settings.takeoverAfter()));
    }

    private NotifierState state() {
        final Active current = active;
        return current == null ? standbyState : current.outbox().state();
    }

    private Election.Report report() {
        return new Election.Report(instance, active != null, state());
    }

    /** An instance whose loop is stuck must look dead to the others. */
    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            final byte[] body = StateFile.JSON.writeValueAsBytes(report());
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(isResponsive() ? 200 : 503, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private List<ChannelStatus> channels() {
        final Active current = active;
        return current == null ? List.of() : current.outbox().channels();
    }

    private String warnings() {
        final Active current = active;
        return Stream.concat(
                        channels().stream()
                                .filter(channel -> !channel.error().isEmpty())
                                .map(channel -> "cannot send to " + channel.id() + ": " + channel.error()),
                        Stream.of(
                                file.error(),
                                current == null ? "" : current.senders().heartbeatError()))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
