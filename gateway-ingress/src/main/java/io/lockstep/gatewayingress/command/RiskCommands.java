package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.LimitNames;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.MoveFunds;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetMargin;
import io.lockstep.commands.SetMarginBrackets;
import io.lockstep.commands.SetReportingAsset;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.SetTradingState;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.TreeSet;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The subcommands for trading states, limits, margin terms and four-eyes approval. */
@SuppressWarnings("NullAway.Init")
final class RiskCommands {
    private RiskCommands() {}

    @Command(
            name = "kill",
            description =
                    "The kill switch: cancels open orders, rejects new ones, and suspends stops. Backstops stay at the venue."
                            + " Names the gateways that it cannot reach.")
    static final class Halt extends Subcommand {
        @ArgGroup
        ScopeOptions scope = new ScopeOptions();

        @Option(
                names = "--flatten",
                description =
                        "Also close all positions at market, even on stale prices. Exits with 1 if one stays open.")
        boolean flatten;

        @Override
        public Integer call() {
            if (flatten && scope.strategy != null) {
                throw usageError(
                        "--flatten closes whole shards, so it cannot be combined with --strategy. Use: lockstep strategy exit "
                                + scope.strategy + " --force");
            }
            final HaltTrading halt = new HaltTrading(scope.shard, scope.account, scope.strategy, flatten);
            return parent.dispatchKill(
                    Routing.of(halt),
                    call -> new Kill(call.config(), parent.connector(), call.out(), call.err())
                            .withDeployment(call.cell().deploymentFile())
                            .withCell(parent.cellFile(call.cell()))
                            .run(halt));
        }
    }

    @Command(
            name = "halt",
            description = "Cancels open entries and rejects new ones, while stops and other exits keep working."
                    + " Needs no approval, and lasts until resume. It does not lift a kill, which suspends stops.")
    static final class EntryHalt extends Subcommand {
        @ArgGroup
        ScopeOptions scope = new ScopeOptions();

        @Override
        public Integer call() {
            final HaltEntries halt = new HaltEntries(scope.shard, scope.account, scope.strategy);
            return parent.runUrgent(Routing.of(halt), commands -> RiskReport.halt(commands, halt));
        }
    }

    @Command(name = "reduce", description = "Reduce-only mode: accepts only orders that reduce a position.")
    static final class Reduce extends Subcommand.Binding {
        @ArgGroup
        ScopeOptions scope = new ScopeOptions();

        @Override
        OperatorCommand bind() {
            return new SetTradingState(TradingState.REDUCING, scope.shard, scope.account, scope.strategy);
        }
    }

    @Command(
            name = "resume",
            description =
                    "Ends a halt, a kill or reduce-only mode in one scope, after four-eyes approval. In single-operator mode you confirm it yourself. Lists the scopes that stay halted, and unprotected positions.")
    static class Resume extends Subcommand {
        @ArgGroup
        ScopeOptions scope = new ScopeOptions();

        @Override
        public Integer call() {
            final SetTradingState resume =
                    new SetTradingState(TradingState.ACTIVE, scope.shard, scope.account, scope.strategy);
            return parent.run(Routing.of(resume), commands -> RiskReport.resume(commands, resume));
        }
    }

    @Command(name = "unkill", description = "The same as resume.")
    static final class Unkill extends Resume {}

    @Command(
            name = "limit",
            description =
                    "Sets a risk limit of everything, an account, a strategy or a shard. Loosening one needs four-eyes"
                            + " approval. A limit that cannot be evaluated is rejected. See ops/docs/trading/risk.md.")
    static final class OneLimit extends Subcommand.Binding {
        @Parameters(
                index = "0",
                paramLabel = "LIMIT",
                description =
                        "Such as daily-loss, drawdown, close-on-loss, max-exposure, open-orders, or for a shard max-position."
                                + " Constants such as DAILY_LOSS_UNITS work too. All limits: ops/docs/trading/risk.md.",
                converter = LimitConverter.class)
        io.lockstep.codecs.log.RiskLimit limit;

        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                description =
                        "Depending on the limit: an amount (500 or 500USDT), a quantity (0.1BTC), a duration (500ms;"
                                + " nanoseconds without a unit), a ratio (50%%), or a whole number. The word none removes the limit.")
        String value;

        @ArgGroup
        ScopeOptions scope = new ScopeOptions();

        @Override
        OperatorCommand bind() {
            final RiskLimit known = RiskLimit.valueOf(limit.name());
            final boolean remove = value.equals("none") || value.equals("-1");
            return new SetLimit(known, remove ? null : value, remove, scope.shard, scope.account, scope.strategy);
        }
    }

    @Command(
            name = "shard-limits",
            description =
                    "Sets the eight limits without which a shard cannot trade, as cell.conf does. Loosening needs four-eyes approval.")
    static final class ShardLimits extends Subcommand.Binding {
        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        String shard;

        @Option(
                names = "--max-order",
                required = true,
                paramLabel = "QUANTITY",
                description = "Largest quantity of an order.")
        String maxOrder;

        @Option(
                names = "--max-order-notional",
                required = true,
                paramLabel = "AMOUNT",
                description = "Largest value of an order, in the quote asset.")
        String maxOrderNotional;

        @Option(
                names = "--price-collar",
                required = true,
                paramLabel = "RATIO",
                description = "How much worse than the mid price a price may be, such as 1%%.")
        String priceCollar;

        @Option(
                names = "--max-position",
                required = true,
                paramLabel = "QUANTITY",
                description = "Largest position, including open orders.")
        String maxPosition;

        @Option(
                names = "--max-orders",
                required = true,
                paramLabel = "N",
                description = "Most orders sent within --window.")
        String maxOrders;

        @Option(names = "--window", required = true, paramLabel = "DURATION", description = "For example 1s.")
        String window;

        @Option(
                names = "--stale-after",
                required = true,
                paramLabel = "DURATION",
                description = "Orders are rejected if the market data is older than this.")
        String staleAfter;

        @Option(
                names = "--place-within",
                required = true,
                paramLabel = "DURATION",
                description = "An order must reach the venue within this time.")
        String placeWithin;

        @Override
        OperatorCommand bind() {
            return new SetShardLimits(
                    shard,
                    maxOrder,
                    maxOrderNotional,
                    priceCollar,
                    maxPosition,
                    maxOrders,
                    window,
                    staleAfter,
                    placeWithin);
        }
    }

    @Command(
            name = "move-funds",
            description =
                    "Moves allocated funds (the limit funds) from one scope to another of the same kind. Needs no approval.")
    static final class Funds extends Subcommand.Binding {
        @Parameters(
                index = "0",
                paramLabel = "AMOUNT",
                description = "In the reporting asset, or else the settlement asset.")
        String amount;

        @Option(
                names = "--from",
                required = true,
                paramLabel = "NAME",
                description = "The scope that gives the funds, by name or number.")
        String from;

        @Option(names = "--to", required = true, paramLabel = "NAME", description = "The scope that receives them.")
        String to;

        @Option(
                names = "--between",
                paramLabel = "KIND",
                description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
        MoveFunds.ScopeKind between = MoveFunds.ScopeKind.STRATEGY;

        @Override
        OperatorCommand bind() {
            return new MoveFunds(between, from, to, amount);
        }
    }

    @Command(
            name = "margin",
            description =
                    "Sets the margin mode and leverage that risk checks assume until a gateway reports the venue's. Changes nothing at the venue.")
    static final class Margin extends Subcommand.Binding {
        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        String shard;

        @Parameters(index = "0", paramLabel = "MODE", description = "${COMPLETION-CANDIDATES}")
        MarginMode mode;

        @Parameters(index = "1", paramLabel = "LEVERAGE", description = "From 1 to 1000.")
        String leverage;

        @Override
        OperatorCommand bind() {
            return new SetMargin(shard, mode, leverage);
        }
    }

    @Command(
            name = "margin-brackets",
            description =
                    "Sets the maintenance margin brackets that risk checks assume until a gateway reports the venue's.")
    static final class Brackets extends Subcommand.Binding {
        @Option(
                names = "--instrument",
                required = true,
                paramLabel = "N",
                description = "The instrument's number in cell.conf.")
        String instrument;

        @Parameters(
                index = "0",
                paramLabel = "BRACKETS",
                description = "FLOOR:RATE[:DEDUCTION] for each bracket, as in 0:0.4%%,50000:0.5%%:50.")
        String brackets;

        @Override
        OperatorCommand bind() {
            return new SetMarginBrackets(instrument, brackets);
        }
    }

    @Command(
            name = "approve",
            description = "Approves a change that another operator requested, or in single-operator mode your own.")
    static final class Approve extends Subcommand {
        @Parameters(index = "0", paramLabel = "CHANGE", description = "Its number.")
        long change;

        @Override
        public Integer call() {
            return parent.run(
                    Routing.ONE_CELL,
                    commands -> commands.execute(new DecideChange(change, DecideChange.Decision.APPROVE))
                            + RiskReport.query(commands, RiskReport::remaining));
        }
    }

    @Command(
            name = "reporting-asset",
            description =
                    "Sets the asset in which limits on exposure, funds and loss are measured, so that they can span shards that settle in different assets.")
    static final class ReportingAsset extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "ASSET", description = "The settlement asset of a shard, such as USDT.")
        String asset;

        @Override
        OperatorCommand bind() {
            return new SetReportingAsset(asset);
        }
    }

    @Command(name = "drop", description = "Drops a change that is pending approval.")
    static final class Drop extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "CHANGE", description = "Its number.")
        long change;

        @Override
        OperatorCommand bind() {
            return new DecideChange(change, DecideChange.Decision.DROP);
        }
    }

    static final class LimitConverter implements ITypeConverter<io.lockstep.codecs.log.RiskLimit> {
        @Override
        public io.lockstep.codecs.log.RiskLimit convert(String text) {
            return LimitNames.parse(text)
                    .map(io.lockstep.codecs.log.RiskLimit::valueOf)
                    .orElseThrow(() -> new TypeConversionException(
                            text + " is not a limit. Use one of " + new TreeSet<>(LimitNames.ALL.values())));
        }
    }
}
