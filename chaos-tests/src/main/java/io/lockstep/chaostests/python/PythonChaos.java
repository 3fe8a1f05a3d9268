package io.lockstep.chaostests.python;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellFiles;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.Harness;
import io.lockstep.cell.OwnStrategies;
import io.lockstep.cell.PythonService;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.python.Python;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A demo's cell with one instrument and its Python services, and the checks that both scenarios end with. */
final class PythonChaos implements AutoCloseable {

    private static final int LOT_EXPONENT = -5;
    private static final long VERIFY_MINUTES = 5;

    private final ScenarioRunner run;
    private final Cell cell;
    private final TradingCell trading;
    private final List<PythonService> services = new ArrayList<>();
    private final List<String> output = new ArrayList<>();

    PythonChaos(ScenarioRunner run, @Nullable OwnStrategies own) throws IOException {
        if (!Python.isAvailable()) {
            throw new IOException(
                    "this scenario needs Python 3.10 or newer with NumPy: install it, or set LOCKSTEP_PYTHON");
        }
        this.run = run;
        final Path directory = run.directory();
        final CellConfig standard = CellFiles.load(null, directory);
        final CellConfig.Limits limits = Harness.LOCAL.pairLimits(Harness.wallet(List.of()));
        final CellConfig config = new CellConfig(
                List.of(standard.instruments().getFirst()), List.of(new CellConfig.Shard(0, 0, 0, limits)), List.of());
        cell = new Cell(
                directory,
                new Cell.Plan(
                        new Cell.Market("synthetic", "1", run.seed()),
                        CellFiles.save(config, directory),
                        own,
                        1,
                        1,
                        List.of(),
                        List.of(),
                        Harness.LOCAL));
        trading = new TradingCell(cell, run::report, false);
        run.started();
    }

    static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(PythonChaos.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Receives the output of the services. */
    void onOutput(String line) {
        output.add(line);
        if (!line.contains(": fill of order")) {
            run.report(line);
        }
    }

    boolean hasOutput(String text) {
        return output.stream().anyMatch(line -> line.contains(text));
    }

    TradingCell trading() {
        return trading;
    }

    PythonService.Target target() {
        return PythonService.Target.of(cell);
    }

    PythonService add(PythonService service) {
        services.add(service);
        return service;
    }

    /** Restarts the services meanwhile. */
    void await(String what, TradingCell.Condition condition) throws IOException {
        trading.await(what, () -> {
            for (final PythonService service : services) {
                service.poll();
                if (service.hasFailed()) {
                    throw new IOException(service.process().name() + " has failed: see "
                            + service.process().log());
                }
            }
            return condition.holds();
        });
    }

    /** The ordered lots of each order that has traded, by the venue's own ledger. */
    List<Long> tradedOrders() throws IOException {
        final Map<Long, Long> ordered = new HashMap<>();
        final Map<Long, Long> traded = new LinkedHashMap<>();
        final String text = Files.readString(cell.ledger());
        for (final String row :
                text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            final VenueLedgerFile.Line line = VenueLedgerFile.parse(row);
            if (line.isOrder()) {
                ordered.put(line.orderId(), line.quantity(LOT_EXPONENT));
            } else if (line.isFill()) {
                traded.put(line.orderId(), ordered.getOrDefault(line.orderId(), 0L));
            }
        }
        return List.copyOf(traded.values());
    }

    /** Stops everything, compares the venue's ledger with the log, and runs {@code archive verify} where it cannot find Python. */
    void finish() throws IOException {
        services.forEach(PythonService::close);
        services.clear();
        final CellReport report = trading.finish();
        run.audit(report.audit().venueOrders(), report.isGood(), report.summary());
        final Path log = cell.logs().resolve("verify.log");
        final ProcessBuilder verify = new ProcessBuilder(ChildProcess.command(
                        "-Xmx512m",
                        ArchiveMain.class.getName(),
                        List.of("verify", "--data-dir", cell.directory().toString())))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        verify.environment().clear();
        verify.environment().put("PATH", cell.logs().toString());
        final Process process = verify.start();
        final int exitCode = process.onExit()
                .thenApply(Process::exitValue)
                .completeOnTimeout(-1, VERIFY_MINUTES, TimeUnit.MINUTES)
                .join();
        process.destroyForcibly();
        run.report("archive verify, without Python: " + Files.readString(log).strip());
        if (exitCode != 0) {
            run.violation("archive verify ended with exit code " + exitCode + ": see " + log);
        }
    }

    @Override
    public void close() {
        services.forEach(PythonService::close);
        trading.close();
    }
}
