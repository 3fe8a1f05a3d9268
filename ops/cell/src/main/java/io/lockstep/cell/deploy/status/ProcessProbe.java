package io.lockstep.cell.deploy.status;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import io.lockstep.edge.Edge;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.PortConflict;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.redundancy.ProcessReport;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.process.status.ClockOffset;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.headline.TradingStatus;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the status ports of a deployment's processes. */
public final class ProcessProbe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int OK = 200;

    private final Deployment deployment;
    private final StatusClient http = new StatusClient(TIMEOUT);

    public ProcessProbe(Deployment deployment) {
        this.deployment = deployment;
    }

    /** Empty if the process does not respond. */
    public Optional<HttpResponse<String>> request(DeployedProcess process, String path) {
        return http.tryGet(process.status(), path);
    }

    /** Empty unless the response has status 200. */
    public Optional<String> body(DeployedProcess process, String path) {
        return http.page(process.status(), path);
    }

    /** Empty for the edge, and for a process that is down or runs an older release. */
    public Optional<ProcessInfo> info(DeployedProcess process) {
        return process.kind() == ProcessKind.EDGE
                ? Optional.empty()
                : body(process, ProcessInfo.ROUTE).flatMap(json -> StatusJson.read(json, ProcessInfo.class));
    }

    /** Empty if the process does not respond. */
    public Optional<ClockOffset> clock(DeployedProcess process) {
        return ClockOffset.measure(http, process.status());
    }

    /** @param rows in the order of the deployment's processes */
    Redundancy redundancy(List<CellStatus.Row> rows) {
        return Redundancy.of(
                forAll(process -> {
                    final CellStatus.Row row = rows.get(deployment.processes().indexOf(process));
                    return ProcessReport.complete(process, row.state() == Health.State.READY, row.status(), http);
                }),
                http);
    }

    /** A process is down if another cell responds in its place. */
    public Health health(DeployedProcess process) {
        final Health health = healthAtPort(process);
        return health.state() == Health.State.DOWN
                ? health
                : PortConflict.at(deployment, process, http)
                        .map(conflict -> new Health(
                                Health.State.DOWN,
                                List.of("its port is used by "
                                        + conflict.other().describe())))
                        .orElse(health);
    }

    private Health healthAtPort(DeployedProcess process) {
        if (process.kind() == ProcessKind.EDGE) {
            return edgeHealth(process);
        }
        return request(process, "/health")
                .map(response -> new Health(
                        response.statusCode() == OK ? Health.State.READY : Health.State.NOT_READY,
                        response.body().lines().skip(1).toList()))
                .orElseGet(() -> new Health(Health.State.DOWN, List.of()));
    }

    /** An edge of an older release has no health check, and the certificate of one with TLS may not be trusted here. */
    private Health edgeHealth(DeployedProcess edge) {
        final Health listening = new Health(edgeState(edge), List.of());
        return !edge.isLocal() || hasEdgeCertificate()
                ? listening
                : http.tryGet(new HostPort("127.0.0.1", edge.address().port()), "/health")
                        .filter(response -> response.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE)
                        .map(response -> new Health(
                                Health.State.NOT_READY,
                                response.body().lines().skip(1).toList()))
                        .orElse(listening);
    }

    /** The edge has no status port, and without TLS it listens only on its own machine. */
    private Health.State edgeState(DeployedProcess edge) {
        if (accepts(edge.host(), edge.address().port())
                || (edge.isLocal() && accepts("127.0.0.1", edge.address().port()))) {
            return Health.State.READY;
        }
        return edge.isLocal() || hasEdgeCertificate() ? Health.State.DOWN : Health.State.UNKNOWN;
    }

    private boolean hasEdgeCertificate() {
        final Config file = SettingsFile.read(deployment.file()).content();
        return file.root().get("edge") instanceof ConfigObject edge && edge.containsKey("certificate");
    }

    private static boolean accepts(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) TIMEOUT.toMillis());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Empty if the member does not respond. The metrics stand in for a status that its release lacks, or that this one cannot read. */
    public Optional<TradingStatus> trading(DeployedProcess member) {
        return request(member, TradingStatus.ROUTE)
                .filter(response -> response.statusCode() != HttpURLConnection.HTTP_UNAVAILABLE)
                .flatMap(response -> StatusJson.read(response.body(), TradingStatus.class)
                        .or(() -> body(member, "/metrics").map(LegacyMetrics::parse)));
    }

    /** Whether an edge listens, but has not read the log to its end. False if that cannot be checked from here. */
    boolean isEdgeBehind(DeployedProcess edge) {
        return edge.isLocal()
                && !hasEdgeCertificate()
                && accepts("127.0.0.1", edge.address().port())
                && http.tryGet(new HostPort("127.0.0.1", edge.address().port()), Edge.CURRENT_ROUTE)
                        .map(response -> response.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE)
                        .orElse(true);
    }

    /** Applies a query to all processes concurrently, so that unreachable ones cost one timeout together. */
    public <T> List<T> forAll(Function<DeployedProcess, T> query) {
        return StatusClient.concurrently(deployment.processes(), query);
    }

    @Override
    public void close() {
        http.close();
    }
}
