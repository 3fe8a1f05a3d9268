package io.lockstep.gatewayingress.command;

import io.lockstep.commands.DefineShard;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.RaiseCapacity;
import io.lockstep.commands.RequestCheckpoint;
import io.lockstep.commands.Retire;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that set up, inspect and maintain a cell. */
@SuppressWarnings("NullAway.Init")
final class CellCommands {
    private CellCommands() {}

    @Command(
            name = "retire",
            description =
                    "Retires a shard or a strategy that has no position or order. This frees its capacity and keeps its history. A new definition revives it.",
            footer = {"", "Example: retire --strategy my-trend"})
    static final class RetireScope extends Subcommand.Binding {
        @Option(
                names = "--shard",
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        @Nullable
        String shard;

        @Option(names = "--strategy", paramLabel = "STRATEGY", description = "The strategy, by name or number.")
        @Nullable
        String strategy;

        @Override
        OperatorCommand bind() {
            return new Retire(shard, strategy);
        }
    }

    @Command(
            name = "apply",
            description =
                    "Applies your edits of lockstep.conf and of its strategies to the running cell: pairs, limits, parameters and code. Starts new strategies. Prints each change, and each edit that cannot take effect.")
    static final class Apply extends Subcommand {
        @Option(names = "--prune", description = "Also stop the strategies that the file no longer lists.")
        boolean prune;

        @Option(
                names = "--keep-removed",
                description = "Leave them running. This is the default, unless the setting require-choices is on.")
        boolean keepsRemoved;

        @Option(
                names = "--if-new",
                description = "Do nothing if the cell already has shards, unless its first apply was interrupted.")
        boolean ifNew;

        @Option(
                names = "--dry-run",
                description = "Print the changes, and apply nothing. New versions of jars are not listed.")
        boolean isDryRun;

        @Option(names = "--start", description = "Also start the stopped strategies that have start = true.")
        boolean startsStopped;

        @Option(
                names = "--cache",
                paramLabel = "DIR",
                description =
                        "The history cache that warms up portfolio strategies (default: the environment variable LOCKSTEP_HISTORY, or data/history).")
        @Nullable
        Path cache;

        @Option(names = "--download", description = "First download the warm-up history that the cache lacks.")
        boolean download;

        @Option(
                names = "--history-config",
                paramLabel = "FILE",
                description = "The settings that differ from ops/config/history.conf.")
        @Nullable
        Path historyConfig;

        private volatile @Nullable Path deploymentFile;

        private HistorySource history(@Nullable Path deployment) {
            final Optional<HistorySource.Provider> provider =
                    ServiceLoader.load(HistorySource.Provider.class).findFirst();
            if (provider.isEmpty() && (download || cache != null || historyConfig != null)) {
                throw new IllegalArgumentException(
                        "--cache, --download and --history-config need the history module, which this installation lacks");
            }
            return provider.map(each -> each.open(
                            cache,
                            historyConfig,
                            deployment,
                            download,
                            text -> spec.commandLine().getErr().println("lockstep command: warning: " + text)))
                    .orElse(HistorySource.NONE);
        }

        @Override
        public Integer call() {
            if (prune && keepsRemoved) {
                throw usageError("--prune and --keep-removed exclude each other. Use one.");
            }
            final int exitCode =
                    parent.dispatch(parent.hasCellFile() ? Routing.ONE_CELL : Routing.ALL_CELLS, this::apply);
            final Path file = deploymentFile;
            return file == null || ifNew || exitCode == 2
                    ? exitCode
                    : Math.max(
                            exitCode,
                            new FirmApply(
                                            file,
                                            isDryRun,
                                            spec.commandLine().getOut(),
                                            spec.commandLine().getErr())
                                    .run());
        }

        private int apply(Dispatch.Call call) {
            final CellConfig cell;
            final HistorySource history;
            final ListedStrategies listed;
            try {
                deploymentFile = call.cell().deploymentFile();
                cell = CellConfig.load(parent.cellFile(call.cell()), List.of());
                if (Deployment.isStrict(deploymentFile)) {
                    StrictChecks.require(cell);
                }
                listed = ListedStrategies.in(parent.cellFile(call.cell()));
                download |= listed != null && listed.downloadsHistory();
                final HistorySource cached = history(call.cell().deploymentFile());
                history = listed == null ? cached : listed.history(cached, call.out()::println);
            } catch (IOException | RuntimeException e) {
                return call.fail(2, e);
            }
            return parent.run(
                    call,
                    commands -> ifNew
                                    && !commands.directory().shards().isEmpty()
                                    && !firstApply(call, commands).isUnfinished()
                            ? "the cell already has shards: nothing was applied"
                            : apply(
                                    call,
                                    commands,
                                    listed == null
                                            ? new ListedStrategies.OnlyCell(cell)
                                            : listed.plan(
                                                    commands, call.config(), prune, startsStopped, call.out()::println),
                                    history));
        }

        private FirstApply firstApply(Dispatch.Call call, Commands commands) throws IOException {
            final Path file = call.cell().deploymentFile();
            final FirstApply first = file == null ? FirstApply.NONE : FirstApply.of(Deployment.load(file));
            if (!isDryRun && !parent.hasCellFile()) {
                first.update(commands.directory());
            }
            return first;
        }

        private String apply(Dispatch.Call call, Commands commands, ListedStrategies.Plan listed, HistorySource history)
                throws IOException {

            final CellConfig cell = listed.cell();
            final Path file = parent.hasCellFile() ? null : call.cell().deploymentFile();
            if (file != null) {
                CellValues.require(cell, file);
            } else if (Deployment.isStrict(call.cell().deploymentFile())) {
                StrictChecks.require(cell);
            }

            if (!prune && !keepsRemoved && call.requiresChoices()) {
                new RemovedStrategies(commands.directory(), cell).requireNone();
            }

            final List<String> plan = new CellChanges(commands, cell).plan(prune, startsStopped);
            listed.changes().stream().map(commands.names()::in).forEach(plan::add);
            preview(call, plan, listed, file);
            if (isDryRun) {
                warn(call, Coverage::gaps);
                if (file != null) {
                    listed.unsupported(Deployment.load(file)).forEach(call.out()::println);
                }
                return "dry run: " + plan.size() + " change(s), nothing was applied";
            } else if (!ifNew
                    && !plan.isEmpty()
                    && (!(listed instanceof ListedStrategies.OnlyCell) || commands.hasSingleOperator())
                    && commands.ask("Apply these changes?") == Confirmation.Answer.NO) {
                throw new IOException("the changes were not confirmed: nothing was applied");
            }
            listed.prepare();
            warn(call, Coverage::gaps);
            // A feed has only just learned of a derived pair, and the paper venue must reopen for it.
            final long timeoutNs = commands.timeoutNs() * (listed instanceof ListedStrategies.OnlyCell ? 1 : 3);
            try {
                final String summary = new CellApply(commands, listed.cell(), timeoutNs, history)
                        .recordingIn(firstApply(call, commands))
                        .skipping(() -> refused(call, cell))
                        .withBots(listed.bots(), listed::startedBots)
                        .afterShards(listed::afterShards)
                        .afterStrategies(listed::finish)
                        .parametersFrom(listed::parameters)
                        .apply(prune, startsStopped);
                if (!(listed instanceof ListedStrategies.OnlyCell)) {
                    final CellConfig applied = listed.cell();
                    commands.query(queries -> UnappliedEdits.deletedLines(queries, applied))
                            .forEach(line -> call.out().println("warning: " + line));
                }
                return summary;
            } catch (IOException e) {
                warn(call, deployment -> UnservedInstruments.query(deployment).lines());
                throw e;
            } finally {
                if (file != null) { // also after a failure, because some changes may have taken effect
                    new AppliedDeployment(Deployment.load(file), call.config()).store(call.out()::println);
                }
            }
        }

        private void preview(Dispatch.Call call, List<String> plan, ListedStrategies.Plan listed, @Nullable Path file)
                throws IOException {
            plan.forEach(line -> call.out().println("to change: " + line));
            listed.notes().forEach(line -> call.out().println("note: " + line));
            if (file != null && !ifNew) {
                UnappliedEdits.of(Deployment.load(file))
                        .forEach(line -> call.out().println("warning: " + line));
                new AppliedDeployment(Deployment.load(file), call.config())
                        .conflict()
                        .ifPresent(line -> call.out().println("warning: " + line));
            }
            call.out().flush();
        }

        private Set<Integer> refused(Dispatch.Call call, CellConfig cell) {
            final Path file = call.cell().deploymentFile();
            return file == null || parent.hasCellFile()
                    ? Set.of()
                    : UnservedInstruments.query(Deployment.load(file))
                            .refused(cell.instruments())
                            .keySet();
        }

        private void warn(Dispatch.Call call, Function<Deployment, List<?>> check) {
            final Path file = call.cell().deploymentFile();
            if (file != null && !parent.hasCellFile()) {
                check.apply(Deployment.load(file)).forEach(gap -> call.out().println("warning: " + gap));
                call.out().flush();
            }
        }
    }

    @Command(
            name = "show",
            description =
                    "Lists shards, strategies, positions, halts, limits and pending approvals, or a strategy's parameters.")
    static final class Show extends Subcommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "STRATEGY",
                description = "Show this strategy's parameters.")
        @Nullable
        String strategy;

        @Override
        public Integer call() {
            return parent.run(
                    new Routing(null, null, strategy, true),
                    commands -> commands.query(cell -> CellText.of(cell, strategy))
                            + (strategy == null
                                    ? commands.query(PositionReport::section)
                                            + commands.query(MarginReport::section)
                                            + RiskReport.query(commands, RiskReport::all)
                                    : ""));
        }
    }

    @Command(
            name = "define-shard",
            description = "Defines a shard without cell.conf. It trades once shard-limits has set its limits.")
    static final class Shard extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "ID", description = "A number that no other shard has.")
        String id;

        @Option(names = "--account", required = true, paramLabel = "N", description = "The account's number.")
        String account;

        @Option(
                names = "--instrument",
                required = true,
                paramLabel = "N",
                description = "The instrument's number in cell.conf.")
        String instrument;

        @Option(
                names = "--position-side",
                paramLabel = "SIDE",
                description = "NET (default), or LONG or SHORT for an account in hedge mode.")
        @Nullable
        PositionSide positionSide;

        @Override
        OperatorCommand bind() {
            return new DefineShard(id, account, instrument, positionSide);
        }
    }

    @Command(name = "capacity", description = "Raises one of the engine's capacities. It can never be lowered again.")
    static final class Capacity extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "CAPACITY", description = "${COMPLETION-CANDIDATES}")
        Limit capacity;

        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                description = "The new size. Defaults and maximums: ops/docs/reference/reference.md.")
        String value;

        @Override
        OperatorCommand bind() {
            return new RaiseCapacity(capacity, value);
        }
    }

    @Command(
            name = "upgrade",
            description = {
                "Raises the behaviour level, which enables the engine changes of a newer build.",
                "Until then, a cell created by an older build keeps that build's behaviour. The level cannot be lowered. The levels are listed in ops/docs/reference/reference.md."
            })
    static final class Upgrade extends Subcommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "LEVEL",
                description = "Target level (default: the highest that every member supports).")
        @Nullable
        Integer level;

        @Override
        public Integer call() {
            return parent.run(Routing.ONE_CELL, commands -> commands.upgrade(level));
        }
    }

    @Command(name = "checkpoint", description = "Makes every member report the hash of its state.")
    static final class Checkpoint extends Subcommand.Binding {
        @Override
        OperatorCommand bind() {
            return new RequestCheckpoint();
        }
    }

    @Command(name = "snapshot", description = "Makes every member take a snapshot, and waits until each has it.")
    static final class Snapshot extends Subcommand {
        @Override
        public Integer call() {
            return parent.dispatch(Routing.ALL_CELLS, call -> {
                try (OperatorDesk desk = new OperatorDesk(call.config())) {
                    desk.takeSnapshot();
                    call.out().println("every member has taken a snapshot");
                    return 0;
                } catch (IOException | IllegalArgumentException e) {
                    return call.fail(1, e);
                }
            });
        }
    }
}
