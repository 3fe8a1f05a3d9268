package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Release;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.TradingState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep command}: one command of an operator, through the log. */
@Command(
        name = "lockstep command",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Sends a command to a running cell and waits until it was carried out or rejected.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {LedgerCommand.class, CorrectCommand.class, ToleranceCommand.class},
        footer = {
            "",
            "Exit codes: 0 carried out, 1 rejected or no answer, 2 wrong settings.",
            "All settings with their defaults: ops/config/operator.conf, ops/config/cell.conf"
        })
public final class CommandMain {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A file with the settings that differ from ops/config/operator.conf.")
    private @Nullable Path config;

    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description = "For apply: what differs from ops/config/cell.conf. Other commands ask the cell itself.")
    private @Nullable Path cell;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Changes one setting of operator.conf; may be repeated.")
    private List<String> settings = new ArrayList<>();

    public static void main(String[] args) {
        System.exit(new CommandLine(new CommandMain())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    /** Does something with the commands, and says what. */
    @FunctionalInterface
    interface Action {
        String run(OperatorDesk desk, Commands commands) throws IOException;
    }

    private int withConfig(ToIntFunction<OperatorConfig> command) {
        final OperatorConfig operatorConfig;
        try {
            operatorConfig = OperatorConfig.load(config, settings);
        } catch (RuntimeException e) {
            System.err.println("lockstep command: " + e.getMessage());
            return 2;
        }
        return command.applyAsInt(operatorConfig);
    }

    int run(Action action) {
        return withConfig(operatorConfig -> run(operatorConfig, action));
    }

    private static int run(OperatorConfig operatorConfig, Action action) {
        try (OperatorDesk desk = new OperatorDesk(operatorConfig)) {
            final Commands commands = new Commands(desk, operatorConfig.timeoutNs());
            try {
                System.out.println(action.run(desk, commands));
            } finally {
                commands.warnings().forEach(warning -> System.err.println("lockstep command: warning: " + warning));
            }
            return 0;
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("lockstep command: " + e.getMessage());
            return 1;
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "apply",
            description = "Applies cell.conf: defines its shards, limits and strategies, and starts the strategies.")
    int apply(
            @Option(names = "--prune", description = "Also stop the strategies that the file no longer lists.")
                    boolean prune) {
        final CellConfig cellConfig;
        try {
            cellConfig = CellConfig.load(cell, List.of());
        } catch (RuntimeException e) {
            System.err.println("lockstep command: " + e.getMessage());
            return 2;
        }
        return run((desk, commands) -> new CellApply(desk, cellConfig, commands.patienceNs()).apply(prune));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "strategy",
            description = "Starts, stops, pauses or resumes a strategy.")
    int strategy(
            @Parameters(paramLabel = "ACTION", description = "${COMPLETION-CANDIDATES}") SupervisorAction action,
            @Parameters(paramLabel = "STRATEGY", description = "Name or number.") String strategy) {
        return run((desk, commands) ->
                commands.tell(strategy, StrategyAction.valueOf(action.name().toUpperCase(Locale.ROOT))));
    }

    /** What a supervisor can tell a strategy. */
    enum SupervisorAction {
        START,
        STOP,
        PAUSE,
        RESUME
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "exit",
            description = "Makes a strategy close its positions and stop. One that cannot close them is only stopped.")
    int exit(
            @Parameters(paramLabel = "STRATEGY", description = "Name or number.") String strategy,
            @Option(names = "--force", description = "Close at once, with market orders.") boolean force) {
        return run((desk, commands) ->
                commands.tell(strategy, force ? StrategyAction.FORCE_EXIT : StrategyAction.GRACEFUL_EXIT));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "set",
            description = "Changes a strategy's parameter.")
    int set(
            @Parameters(paramLabel = "STRATEGY", description = "Name or number.") String strategy,
            @Parameters(paramLabel = "PARAMETER", description = "For example halfSpreadPpm.") String parameter,
            @Parameters(
                            paramLabel = "VALUE",
                            description =
                                    "With its unit: 0.01BTC, 500ms, 0.05%% or 5bp. Without one, …Lots is in the base asset,"
                                            + " …Ns in nanoseconds and …Ppm in parts per million.")
                    String value) {
        return run((desk, commands) -> commands.set(strategy, parameter, value));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "kill",
            description =
                    "The kill switch: cancels all open orders, rejects new ones, and names the gateways that it cannot reach.")
    int kill(@ArgGroup @Nullable TradingScope scope) {
        return withConfig(operatorConfig -> new Kill(operatorConfig, System.out, System.err).run(scope));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "reduce",
            description = "Reduce-only mode: accepts only orders that reduce a position.")
    int reduce(@ArgGroup @Nullable TradingScope scope) {
        return run((desk, commands) -> commands.trading(TradingState.REDUCING, TradingScope.target(scope, commands)));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "unkill",
            description = "Resumes trading in one scope, after four-eyes approval. Lists the scopes that stay halted.")
    int unkill(@ArgGroup @Nullable TradingScope scope) {
        return run((desk, commands) -> RiskReport.unkill(desk, commands, TradingScope.target(scope, commands)));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "limit",
            description =
                    "Sets a risk limit of everything, an account, a strategy or a shard. Loosening one needs a second"
                            + " person. A limit that cannot be evaluated is rejected. See ops/docs/risk.md.")
    int limit(
            @Parameters(
                            paramLabel = "LIMIT",
                            description = {
                                "GROSS_EXPOSURE_UNITS, NET_EXPOSURE_UNITS, OPEN_ORDERS, CANCELS_PER_WINDOW,"
                                        + " EXECUTIONS_PER_WINDOW, DUPLICATE_WINDOW_NS, DAILY_LOSS_UNITS, DRAWDOWN_UNITS,"
                                        + " MARGIN_USE_PPM, LIQUIDATION_DISTANCE_PPM, FUNDS_UNITS.",
                                "Of an account also DIFFERENCE_UNITS. Of all but a shard also ORDERS_PER_WINDOW and"
                                        + " WINDOW_NS: a shard has its own from cell.conf."
                            })
                    RiskLimit limit,
            @Parameters(
                            paramLabel = "VALUE",
                            description =
                                    "An amount for …_UNITS (500), a duration for …_NS (500ms; nanoseconds without a unit), a ratio"
                                            + " for …_PPM (50%%), otherwise a whole number. The word none removes the limit.")
                    String value,
            @ArgGroup @Nullable TradingScope scope) {
        return run((desk, commands) ->
                commands.limit(limit, value.equals("none") ? null : value, TradingScope.target(scope, commands)));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "approve",
            description = "Approves a change that another person requested.")
    int approve(@Parameters(paramLabel = "CHANGE", description = "Its number.") long change) {
        return run((desk, commands) ->
                commands.decide(change, true) + RiskReport.query(desk, commands, RiskReport::remaining));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "drop",
            description = "Drops a change that is waiting for a second person.")
    int drop(@Parameters(paramLabel = "CHANGE", description = "Its number.") long change) {
        return run((desk, commands) -> commands.decide(change, false));
    }

    /** One of them; without any it is everything. */
    static final class TradingScope {
        @Option(
                names = "--shard",
                paramLabel = "SHARD",
                description = "Only this shard, by its name (BTCUSDT.spot#0) or number.")
        @Nullable
        String shard;

        @Option(names = "--account", paramLabel = "N", description = "Only this account, by its number in cell.conf.")
        @Nullable
        Integer account;

        @Option(
                names = "--strategy",
                paramLabel = "STRATEGY",
                description = "Only this strategy, by its name or number.")
        @Nullable
        String strategy;

        static Directory.Target target(@Nullable TradingScope scope, Commands commands) throws IOException {
            if (scope == null) {
                return Directory.Target.EVERYTHING;
            } else if (scope.account != null) {
                return Directory.Target.account(scope.account);
            }
            return scope.shard != null
                    ? commands.directory().targetShard(scope.shard)
                    : commands.directory().targetStrategy(String.valueOf(scope.strategy));
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "submit",
            description =
                    "Submits an order, subject to the risk checks. Without --price and --type it is a market order.")
    int submit(
            @Option(
                            names = "--shard",
                            required = true,
                            paramLabel = "SHARD",
                            description = "The shard, by name (BTCUSDT.spot#0) or number.")
                    String shard,
            @Parameters(paramLabel = "SIDE", description = "${COMPLETION-CANDIDATES}") BuyOrSell side,
            @Parameters(
                            paramLabel = "QUANTITY",
                            description = "In the base asset, or in contracts for OKX derivatives.")
                    String quantity,
            @Mixin OrderOptions options) {
        options.check();
        return run((desk, commands) -> commands.submit(shard, Side.valueOf(side.name()), quantity, options));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "amend",
            description = "Amends an open order. An order at the venue is cancelled and replaced.")
    int amend(
            @Parameters(paramLabel = "ORDER", description = "Its number.") long order,
            @Option(
                            names = "--shard",
                            required = true,
                            paramLabel = "SHARD",
                            description = "The order's shard, by name or number.")
                    String shard,
            @Option(names = "--price", paramLabel = "PRICE", description = "In the quote asset.") @Nullable
                    String price,
            @Option(
                            names = "--quantity",
                            paramLabel = "QUANTITY",
                            description = "In the base asset, including what was filled.")
                    @Nullable
                    String quantity,
            @Option(
                            names = "--trigger",
                            paramLabel = "PRICE",
                            description = "New trigger price of a stop or take-profit order.")
                    @Nullable
                    String trigger) {
        return run((desk, commands) -> commands.amend(order, shard, price, quantity, trigger));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "cancel-all",
            description = "Cancels all open orders, or those of one account, shard or strategy.")
    int cancelAll(@ArgGroup @Nullable TradingScope scope) {
        return run((desk, commands) -> commands.cancelAll(TradingScope.target(scope, commands)));
    }

    /** What an order does. */
    enum BuyOrSell {
        BUY,
        SELL
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "cancel",
            description = "Cancels an order.")
    int cancel(@Parameters(paramLabel = "ORDER", description = "Its number.") long order) {
        return run((desk, commands) -> commands.cancel(order));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "checkpoint",
            description = "Makes every member report the hash of its state.")
    int checkpoint() {
        return run((desk, commands) -> commands.checkpoint());
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "show",
            description = "Lists shards, strategies, halts, limits and pending approvals, or a strategy's parameters.")
    int show(
            @Parameters(arity = "0..1", paramLabel = "STRATEGY", description = "Show this strategy's parameters.")
                    @Nullable
                    String strategy) {
        return run((desk, commands) -> new CellText(commands).of(strategy)
                + (strategy == null ? RiskReport.query(desk, commands, RiskReport::all) : ""));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "upgrade",
            description = {
                "Raises the behaviour level, which enables the engine changes of a newer build.",
                "Until then, a cell created by an older build keeps that build's behaviour. The level cannot"
                        + " be lowered. The levels are listed in ops/docs/reference.md."
            })
    int upgrade(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "LEVEL",
                            description = "Target level (default: the highest that every member supports).")
                    @Nullable
                    Integer level) {
        return run((desk, commands) -> commands.upgrade(level));
    }

    @Command(
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            name = "snapshot",
            description = "Makes every member take a snapshot, and waits until each has it.")
    int snapshot() {
        return run((desk, commands) -> {
            desk.takeSnapshot();
            return "every member has taken a snapshot";
        });
    }
}
