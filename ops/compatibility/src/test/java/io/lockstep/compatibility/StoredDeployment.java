package io.lockstep.compatibility;

import com.typesafe.config.ConfigUtil;
import io.lockstep.archivetools.history.Replay;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.VenueAccess;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.cell.deploy.status.StatusMain;
import io.lockstep.cell.deploy.trading.Trading;
import io.lockstep.cell.deploy.up.Launcher;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.python.Python;
import io.lockstep.services.Await;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.arbitrage.PairStrategy;
import io.lockstep.strategies.KeptStrategies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import picocli.CommandLine;

/** Runs a stored cell under {@code up}, with its own deployment file, free ports and new secrets. Its bots run only if Python is installed. */
final class StoredDeployment implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("127(\\.\\d+){3}:\\d+");

    private final boolean runsBots = System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable("pandas");
    private final Path data;
    private final Path file;
    private final ChildProcess up;

    /** @param data the release's unpacked cell */
    StoredDeployment(Path release, Path data) throws IOException {
        this.data = data;
        final Path home = data.resolveSibling(data.getFileName() + "-deployment");
        PathUtils.copyDirectory(release.resolve("deployment"), home);
        PathUtils.copyDirectory(release.resolve("strategies"), home);
        file = home.resolve("lockstep.conf");
        // The checks of up resolve the venue's key from the current directory.
        Files.writeString(file, withFreePorts(file).replace("\"keys/", "\"" + home + "/keys/") + overrides());
        InitMain.createSecrets(Firm.load(file), home.resolve("secrets"), List.of("operator", "operator-2"));
        VenueAccess.in(home.resolve("keys"), VenueRegistry.DEFAULT);
        if (runsBots) {
            Trading.load(file).createBotSecrets();
        }
        // Without the launcher script, a bot would not find the package lockstep.
        final Path python = Path.of(System.getProperty("lockstep.root", "../.."), "gateway-ingress/python");
        final List<String> command = new ArrayList<>(List.of("env", "PYTHONPATH=" + python.toAbsolutePath()));
        command.addAll(Launcher.lockstep(List.of("up", "--config=" + file)));
        up = new ChildProcess("up", home, command);
    }

    /** The cells of earlier releases have the demo's shards, and trade on with its settings. */
    static boolean isIn(Path release) {
        return Files.exists(release.resolve("deployment/derived.conf"));
    }

    /** Moves every process to 127.0.0.1, the only loopback address that all systems have. */
    private static String withFreePorts(Path file) throws IOException {
        final Map<String, String> moved = new HashMap<>();
        int port = FreePorts.findForCells(1);
        for (final DeployedProcess process : Deployment.load(file).processes()) {
            moved.put(process.address().toString(), "127.0.0.1:" + port);
            port += process.ports().getLast() - process.address().port() + 1;
        }
        return ADDRESS.matcher(Files.readString(file)).replaceAll(old -> moved.getOrDefault(old.group(), old.group()));
    }

    /** The servers that connectors wrote to no longer exist. */
    private String overrides() {
        return "\ndeployment { connectors = [], data-dir = " + ConfigUtil.quoteString(data.toString()) + " }\n"
                + (runsBots ? "runner.environment = [PYTHONPATH]\n" : "deployment { runners = null, runners = {} }\n");
    }

    void start() throws IOException {
        up.start();
        status();
    }

    /** Waits until the cell is ready. */
    private Map<String, String> status() {
        return JsonFields.of(Programs.run(StatusMain.class, 0, "--config", file, "--json", "--wait=4m"))
                .values();
    }

    String command(String... arguments) {
        return Programs.run(
                CommandMain.class,
                0,
                Stream.concat(Stream.of("--config=" + file), Stream.of(arguments))
                        .toArray());
    }

    /** Waits until every strategy can trade, or without Python at least one. */
    void awaitStrategies() throws Exception {
        final List<String> wanted = runsBots ? List.of("YES") : List.of("YES", "PARTLY");
        Await.until("the strategies", () -> wanted.contains(status().getOrDefault("headline.canTrade", "")));
    }

    /** Read from the log, so the cell need not run. */
    private EngineState state() throws IOException {
        final Path archive = data.resolve("node-0/archive");
        final Replay replay = new Replay(KeptStrategies.besideArchive(archive), (_, _, _, _) -> {}, (_, _, _) -> {});
        new LogReader(archive, true).read(Long.MAX_VALUE, new LogFrames(replay));
        return replay.host().state();
    }

    List<OwnedPosition> positionsWithStops() throws IOException {
        return Stream.of(new Protection(state()).positions())
                .filter(position -> position.state() == StopState.ARMED)
                .toList();
    }

    long venueFills() throws IOException {
        return VenueLedgerFile.readAllExchanges(CellReport.ledgerIn(data)).stream()
                .filter(VenueLedgerFile.Line::isFill)
                .count();
    }

    /**
     * Closes both legs of each included pair in one command. A kill stops hedging, and {@link #flatten} closes one shard after
     * another, so it can leave a pair unhedged with no order in flight, which the cell's report forbids.
     */
    void exitPairs() throws Exception {
        for (final String name : openPairs()) {
            command("exit", name, "--force");
        }
        Await.until("flat pairs", () -> openPairs().isEmpty());
    }

    private List<String> openPairs() throws IOException {
        final EngineState state = state();
        final List<String> names = new ArrayList<>();
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && PairStrategy.isKind(slot.kind())) {
                final HedgedPosition hedge = slot.context().shard().owners().hedge(id);
                if (hedge != null && !hedge.isFlat()) {
                    names.add(slot.name());
                }
            }
        }
        return names;
    }

    /** Judges by the state, because the command also fails for a market maker's position below the venue's minimum. */
    void flatten() throws Exception {
        new CommandLine(new CommandMain()).execute("--config=" + file, "kill", "--flatten");
        Await.until(
                "the end of all orders and stops",
                () -> status().entrySet().stream()
                                .filter(field -> field.getKey().endsWith(".status.openOrders"))
                                .map(Map.Entry::getValue)
                                .distinct()
                                .toList()
                                .equals(List.of("0"))
                        && positionsWithStops().isEmpty());
    }

    @Override
    public void close() throws IOException {
        if (up.isAlive()) {
            final List<ProcessHandle> processes = up.children().stream()
                    .flatMap(child -> Stream.concat(Stream.of(child), child.descendants()))
                    .toList();
            up.stop();
            processes.forEach(ProcessHandle::destroyForcibly);
        }
        if (Files.exists(Path.of(up.log()))) {
            System.out.println(Files.readString(Path.of(up.log())));
        }
    }
}
