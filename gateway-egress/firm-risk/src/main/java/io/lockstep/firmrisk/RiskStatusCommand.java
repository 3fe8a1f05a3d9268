package io.lockstep.firmrisk;

import com.typesafe.config.ConfigException;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.TextTable;
import io.lockstep.codecs.Release;
import io.lockstep.firmrisk.budget.FirmStatus;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.status.StatusClient;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep risk status}. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Shows the firm's limits, their use, and each cell's budget.",
        footer = {
            "",
            "Exit codes: 0 every cell has a valid budget, 1 one has not or no risk service responds, 2 invalid options or settings."
        })
@SuppressWarnings("NullAway.Init")
public final class RiskStatusCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Option(names = "--config", paramLabel = "FILE", description = "The deployment file (default: lockstep.conf).")
    private @Nullable Path file;

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJson;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        final List<DeployedProcess> services;
        try {
            services = services();
        } catch (ConfigException | IllegalArgumentException e) {
            spec.commandLine().getErr().println("lockstep risk status: " + e.getMessage());
            return 2;
        }
        final FirmStatus status = query(services).orElse(null);
        if (status == null) {
            spec.commandLine()
                    .getErr()
                    .println("lockstep risk status: no risk service responds at "
                            + services.stream().map(DeployedProcess::status).toList()
                            + ". Once their budgets expire, the cells only reduce positions");
            return 1;
        } else if (isJson) {
            print(JsonOutput.of(status));
        } else {
            printTables(status);
        }
        return status.cells().stream().allMatch(FirmStatus.Cell::budgetValid) ? 0 : 1;
    }

    private List<DeployedProcess> services() {
        final Path found = Project.settingsFile(file);
        final List<DeployedProcess> services = found == null
                ? List.of()
                : Firm.load(FirmFile.withoutCell(found)).home().all(ProcessKind.RISK);
        if (services.isEmpty()) {
            throw new IllegalArgumentException(
                    "name a deployment file with entries in deployment.risk, with --config FILE or LOCKSTEP_CONFIG");
        }
        Project.find(found).ifPresent(Project::requireOwnPorts);
        return services;
    }

    /** The status of the active service, or else of a standby. */
    public static Optional<FirmStatus> query(List<DeployedProcess> services) {
        try (StatusClient http = new StatusClient(TIMEOUT)) {
            return services.stream()
                    .flatMap(service -> http.status(service.status(), FirmStatus.class).stream())
                    .max(Comparator.comparing(FirmStatus::active));
        }
    }

    private void printTables(FirmStatus status) {
        final List<List<String>> limits =
                new ArrayList<>(List.of(List.of("IN " + status.currency(), "LIMIT", "USED", "UNMANAGED", "GRANTED")));
        status.limits()
                .forEach(limit -> limits.add(List.of(
                        limit.name(),
                        rounded(limit.limit()),
                        rounded(limit.used()),
                        rounded(limit.unmanaged()),
                        rounded(limit.granted()))));
        TextTable.write(limits, 1, this::print);
        print("");
        final List<List<String>> cells = new ArrayList<>(List.of(List.of("CELL", "BUDGET", "ACCOUNTS")));
        status.cells()
                .forEach(cell -> cells.add(List.of(
                        cell.name(),
                        !cell.reachable() ? "unknown" : cell.budgetValid() ? "valid" : "EXPIRED",
                        cell.accounts().stream().map(String::valueOf).collect(Collectors.joining(", ")))));
        TextTable.write(cells, 3, this::print);
        if (!status.active()) {
            print("warning: only a standby responds");
        }
        status.warnings().forEach(warning -> print("warning: " + warning));
    }

    private static String rounded(String amount) {
        return new BigDecimal(amount).setScale(2, RoundingMode.HALF_UP).toPlainString();
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
