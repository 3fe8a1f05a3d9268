package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Release;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.deployment.RunningDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep command}: binds a command line to an operator command, and sends it through the log. */
@Command(
        name = "lockstep command",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Sends a command to a running cell and waits until it is executed or rejected.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Exit codes: 0 executed, 1 rejected, pending approval or no response, 2 invalid arguments or settings.",
            "All settings with their defaults: ops/config/operator.conf, ops/config/cell.conf"
        })
public final class CommandMain {
    /** Opens an operator's session. */
    @FunctionalInterface
    public interface Connector {
        Desk connect(OperatorConfig config) throws IOException;
    }

    /** Runs commands, and returns the text to print. */
    @FunctionalInterface
    interface Action {
        String run(Commands commands) throws IOException;
    }

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "The deployment file (default: lockstep.conf), or a file with the settings that differ from ops/config/operator.conf.")
    private @Nullable Path config;

    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description =
                    "For apply: a file with the settings that differ from ops/config/cell.conf (default: the deployment file). Other commands query the cell.")
    private @Nullable Path cell;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Changes one setting of operator.conf; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--cell-name",
            paramLabel = "NAME",
            description =
                    "One of the deployment file's several cells; otherwise a cell to find at ZooKeeper ($LOCKSTEP_ZOOKEEPER).")
    private @Nullable String cellName;

    @Option(
            names = "--firm",
            paramLabel = "NAME",
            description =
                    "Find all cells of this deployment at ZooKeeper, and route the command by its account, shard or strategy.")
    private @Nullable String firm;

    @Option(names = "--yes", scope = CommandLine.ScopeType.INHERIT, description = "Confirm without asking.")
    private boolean isConfirmed;

    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private final Connector connector;
    private final List<Path> runtimeParents;

    /** Connects to the cluster that the settings name. */
    public CommandMain() {
        this(OperatorDesk::new);
    }

    public CommandMain(Connector connector) {
        this(connector, List.of());
    }

    /** @param runtimeParents where {@code halt}, {@code kill} and {@code close} look for running deployments */
    public CommandMain(Connector connector, List<Path> runtimeParents) {
        this.connector = connector;
        this.runtimeParents = runtimeParents;
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new CommandMain(OperatorDesk::new, RuntimeDirectory.parents()))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Nullable
    Path cellFile(Recipient recipient) {
        return cell == null ? recipient.deploymentFile() : cell;
    }

    boolean hasCellFile() {
        return cell != null;
    }

    Connector connector() {
        return connector;
    }

    /** Prints an error, and returns the exit code. */
    int fail(int exitCode, Exception error) {
        spec.commandLine().getErr().println("lockstep command: " + error.getMessage());
        return exitCode;
    }

    int dispatch(Routing routing, Dispatch.Task task) {
        return dispatch(() -> Recipient.find(Project.settingsFile(config), settings, cellName, routing), task);
    }

    private int dispatch(Supplier<List<Recipient>> recipients, Dispatch.Task task) {
        if ("".equals(cellName) || "".equals(firm)) { // an undefined shell variable must not select the default cell
            return fail(
                    2,
                    new IllegalArgumentException(("".equals(firm) ? "--firm" : "--cell-name") + " must not be empty"));
        } else if (firm != null) {
            settings.add("firm=" + firm);
        }
        final List<Recipient> cells;
        try {
            cells = recipients.get();
        } catch (RuntimeException e) {
            return fail(2, e);
        }
        return Dispatch.run(
                cells, task, spec.commandLine().getOut(), spec.commandLine().getErr());
    }

    private EmergencyRecipients emergencyRecipients() {
        return new EmergencyRecipients(
                RunningDeployment.find(runtimeParents),
                settings,
                cellName,
                spec.commandLine().getErr());
    }

    int close(OperatorCommand close) {
        return runUrgent(Routing.of(close), commands -> commands.execute(close));
    }

    int runUrgent(Routing routing, Action action) {
        return dispatch(() -> emergencyRecipients().find(config, routing), call -> run(call, action));
    }

    int dispatchKill(Routing routing, Dispatch.Task task) {
        final EmergencyRecipients recipients = emergencyRecipients();
        final int exitCode = dispatch(() -> recipients.find(config, routing), task);
        if (exitCode != 0) {
            recipients.explainFailedKill(exitCode);
        }
        return exitCode;
    }

    int run(Routing routing, Action action) {
        return dispatch(routing, call -> run(call, action));
    }

    int run(Dispatch.Call call, Action action) {
        try {
            final Commands commands = new Commands(
                    connector.connect(call.config()),
                    call.config().timeoutNs(),
                    Confirmation.atTerminal(isConfirmed),
                    call.isStrict());
            try {
                final String summary = action.run(commands);
                call.out().println(commands.names().in(summary));
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException(commands.names().in(String.valueOf(e.getMessage())), e);
            } finally {
                commands.warnings().stream()
                        .map(commands.names()::in)
                        .forEach(warning -> call.err().println("lockstep command: warning: " + warning));
                commands.desk().close();
            }
            return 0;
        } catch (IOException | IllegalArgumentException e) {
            return call.fail(1, e);
        }
    }

    /** Every class with {@code @Command} in one of these groups is a subcommand. */
    @Spec
    void addSubcommands(CommandSpec own) {
        spec = own;
        for (final Class<?> group : List.of(
                CellCommands.class,
                StrategyCommands.class,
                OrderCommands.class,
                RiskCommands.class,
                VenueCommands.class,
                LedgerCommands.class)) {
            Stream.of(group.getDeclaredClasses())
                    .filter(type -> type.isAnnotationPresent(Command.class))
                    .map(CommandLine::new)
                    .sorted(Comparator.comparing(CommandLine::getCommandName))
                    .forEach(command -> own.addSubcommand(command.getCommandName(), command));
        }
    }
}
