package io.lockstep.chaostests.connect;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ThisMachine;
import io.lockstep.connect.ConnectMain;
import io.lockstep.connect.ConnectProcess;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.events.EventJson;
import io.lockstep.process.status.StatusClient;
import io.lockstep.services.Server;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** One {@code ./lockstep connect} process. */
final class ConnectInstance implements AutoCloseable {
    private static final ObjectMapper JSON = EventJson.newMapper();

    private final StatusClient http = new StatusClient(Duration.ofSeconds(30));
    private final int port = Server.freePort();
    private final CellProcess process;
    private final Thread shutdownHook;

    /** @param settings each {@code path=value} */
    ConnectInstance(String name, Cell cell, List<String> settings) throws IOException {
        final Stream<String> own = Stream.of("data-dir=" + cell.directory().resolve(name), "http-port=" + port);

        final List<String> arguments = Stream.concat(own, settings.stream())
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
        process = new ThisMachine(cell.logs(), 0).process(name, ConnectMain.class.getName(), "-Xmx256m", arguments);
        shutdownHook = new Thread(process::kill);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        process.start();
    }

    CellProcess process() {
        return process;
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    List<ConnectorStatus> active() {
        return status().stream()
                .filter(connector -> connector.state() == ConnectorStatus.Phase.ACTIVE)
                .toList();
    }

    /** Empty if the instance does not respond. */
    List<ConnectorStatus> status() {
        try {
            return JSON.readValue(get("/status"), ConnectProcess.Status.class).connectors();
        } catch (IOException e) {
            return List.of();
        }
    }

    String get(String path) throws IOException {
        return get(address().resolve(path));
    }

    String get(URI page) throws IOException {
        return http.send("GET", page).body();
    }

    @Override
    public void close() {
        process.stop();
        http.close();
        CloseHelper.quietClose(() -> Runtime.getRuntime().removeShutdownHook(shutdownHook));
    }
}
