package io.lockstep.cell.firm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ProcessGroup;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.deploy.FirmTemplate;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.cell.deploy.Layout;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.codecs.FreePorts;
import io.lockstep.firmrisk.RiskConfig;
import io.lockstep.firmrisk.RiskStatusCommand;
import io.lockstep.firmrisk.budget.FirmStatus;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The deployment that {@code init --cells} writes, with every process as a child of this one. Used by one thread. */
public final class LocalFirm implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path file;
    private final Firm firm;
    private final Consumer<String> events;
    private final Map<String, CellProcess> processes = new LinkedHashMap<>();
    private final ProcessGroup group;

    /**
     * Writes the files; nothing runs yet.
     *
     * @param hosts the loopback address of each cell, which are named cell-1, cell-2, …
     * @param settings lines that are appended to the deployment file
     */
    public LocalFirm(Path directory, List<String> hosts, List<String> settings, Consumer<String> events)
            throws IOException {
        this.events = events;
        file = Files.createDirectories(directory).toAbsolutePath().resolve("lockstep.conf");
        final int basePort = FreePorts.findForCells(hosts.size());
        final SequencedMap<String, Layout> cells = new LinkedHashMap<>();
        hosts.forEach(host -> cells.put(
                "cell-" + (cells.size() + 1), new Layout(List.of(host), basePort + cells.size() * Layout.PORTS)));
        Files.writeString(file, new FirmTemplate("demo", cells, ".", "").text() + String.join("\n", settings) + "\n");
        firm = Firm.load(file);
        InitMain.createSecrets(firm, file.resolveSibling("secrets"), List.of("operator", "operator-2"));
        group = new ProcessGroup(new ThisMachine(Files.createDirectories(file.resolveSibling("logs")), basePort));
        for (final Deployment cell : firm.cells()) {
            for (final DeployedProcess process : cell.processes()) {
                processes.put(cell.qualifiedName(process), group.add(cell, process));
            }
        }
    }

    /** Starts everything, and the strategies only once every cell needs a budget. */
    public void start() throws IOException {
        events.accept(
                "starting " + firm.cells().size() + " cells, the risk service with its standby, and the dashboard …");
        for (final CellProcess process : processes.values()) {
            process.start();
        }
        await("the first budgets", () -> {
            for (final CellProcess process : processes.values()) {
                if (!process.isAlive()) {
                    throw new IOException(process.name() + " did not start: see " + process.log());
                }
            }
            return risk().filter(status -> status.cells().stream().allMatch(FirmStatus.Cell::budgetValid))
                    .isPresent();
        });
        events.accept("applying each cell's shards, risk limits and strategies …");
        command("apply", "--start");
    }

    public Path file() {
        return file;
    }

    public List<Deployment> cells() {
        return firm.cells();
    }

    /** @param name such as {@code risk-1} or {@code cell-2-member-0} */
    public CellProcess process(String name) {
        return Objects.requireNonNull(processes.get(name), name);
    }

    /** Empty if no risk service responds. */
    public Optional<FirmStatus> risk() {
        return RiskStatusCommand.query(firm.home().all(ProcessKind.RISK));
    }

    /** A field of a process's {@code /status}; a missing node if it does not respond. */
    public static JsonNode status(Deployment cell, DeployedProcess process, String field) {
        try (ProcessProbe client = new ProcessProbe(cell)) {
            return new ObjectMapper()
                    .readTree(client.body(process, "/status").orElse("{}"))
                    .path(field);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    public static long ordersSent(Deployment cell) {
        return status(cell, cell.all(ProcessKind.GATEWAY).getFirst(), "ordersSent")
                .asLong();
    }

    /**
     * Runs {@code ./lockstep command} on the deployment file.
     *
     * @return its output
     * @throws IOException with its output, if it fails
     */
    public String command(String... arguments) throws IOException {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output, true);
        final String[] all = Stream.concat(
                        Stream.of("--config", file.toString(), "--set", "timeout=60s"), Stream.of(arguments))
                .toArray(String[]::new);
        if (new CommandLine(new CommandMain())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setOut(writer)
                        .setErr(writer)
                        .execute(all)
                != 0) {
            throw new IOException(output.toString().strip());
        }
        return output.toString();
    }

    public void await(String what, TradingCell.Condition condition) throws IOException {
        final long untilNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() > untilNs) {
                throw new IOException(what + ": timed out after 3 minutes. The processes' logs are in "
                        + file.resolveSibling("logs"));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
        }
    }

    /** Halts all cells, waits for their orders to end, stops everything, and audits what is left. */
    public FirmReport finish() throws IOException {
        events.accept("halting all cells …");
        command("kill");
        for (final Deployment cell : firm.cells()) {
            await(
                    "the end of all orders of " + cell.name(),
                    () -> cell.all(ProcessKind.MEMBER).stream()
                            .allMatch(
                                    member -> status(cell, member, "openOrders").asInt(-1) == 0));
        }
        command("checkpoint");
        group.stop();
        events.accept("reading the venues' ledgers and the members' archives …");
        return FirmReport.of(
                firm.cells(), RiskConfig.load(file, List.of("id=1")).policy());
    }

    @Override
    public void close() {
        group.close();
    }
}
