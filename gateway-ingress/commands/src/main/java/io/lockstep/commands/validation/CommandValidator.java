package io.lockstep.commands.validation;

import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.HaltEntriesEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.commands.AcceptBalances;
import io.lockstep.commands.AdoptHolding;
import io.lockstep.commands.AmendOrder;
import io.lockstep.commands.AssignPosition;
import io.lockstep.commands.CancelAll;
import io.lockstep.commands.CancelOrder;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.CorrectLedger;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.MoveFunds;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.RaiseCapacity;
import io.lockstep.commands.RaiseLevel;
import io.lockstep.commands.RequestCheckpoint;
import io.lockstep.commands.Retire;
import io.lockstep.commands.ScopedCommand;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetMargin;
import io.lockstep.commands.SetMarginBrackets;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.SetReportingAsset;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.SetStop;
import io.lockstep.commands.SetTolerance;
import io.lockstep.commands.SetTradingState;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Turns a command into log inputs, or rejects it with an explanation. Risk checks, roles and four-eyes approval are left to the
 * engine. Thread-safe if its queries are.
 */
public final class CommandValidator {
    private final CellQueries cell;
    private final Conventions conventions;
    private final LongSupplier epochNs;

    /** @param epochNs the clock from which orders expire */
    public CommandValidator(CellQueries cell, Conventions conventions, LongSupplier epochNs) {
        this.cell = cell;
        this.conventions = conventions;
        this.epochNs = epochNs;
    }

    /** @throws InvalidCommandException if the command must not be sent */
    public ValidCommand validate(OperatorCommand command) {
        final Arguments arguments = new Arguments(conventions);
        final OrderValidator orders = new OrderValidator(cell, arguments);
        final LimitValidator limits = new LimitValidator(cell, arguments);
        final StrategyValidator strategies = new StrategyValidator(cell, arguments);
        final LedgerValidator ledger = new LedgerValidator(cell, arguments);
        final SetupValidator setup = new SetupValidator(cell, arguments);
        final ValidCommand valid = switch (command) {
            case PlaceOrder order -> orders.place(order, epochNs.getAsLong());
            case AmendOrder amend -> orders.amend(amend);
            case CancelOrder cancel -> OrderValidator.cancel(cancel);
            case CancelAll cancel -> orders.cancelAll(cancel);
            case ClosePosition close -> orders.close(close);
            case CloseTrade close -> new TradeValidator(cell, arguments).close(close);
            case SetStop set -> new TradeValidator(cell, arguments).setStop(set);
            case HaltEntries halt -> haltEntries(arguments.target(halt, cell));
            case HaltTrading halt -> halt(halt, arguments);
            case SetTradingState set -> tradingState(arguments.target(set, cell), set.state());
            case DecideChange decide -> decide(decide);
            case SetLimit set -> limits.limit(set);
            case SetShardLimits set -> limits.shardLimits(set);
            case MoveFunds move -> limits.moveFunds(move);
            case SetReportingAsset set -> limits.reportingAsset(set);
            case DefineStrategy define -> strategies.define(define);
            case ControlStrategy control -> strategies.control(control);
            case AssignPosition assign -> strategies.assign(assign);
            case SetParameter set -> strategies.parameter(set);
            case CorrectLedger correct -> ledger.correct(correct);
            case SetTolerance set -> ledger.tolerance(set);
            case DefineShard define -> setup.defineShard(define);
            case SetLeverage set -> new VenueValidator(cell, arguments).leverage(set);
            case AcceptBalances accept -> new VenueValidator(cell, arguments).accept(accept);
            case AdoptHolding adopt -> new VenueValidator(cell, arguments).adopt(adopt);
            case Retire retire -> new RetirementValidator(cell, arguments).retire(retire);
            case SetMargin set -> setup.margin(set);
            case SetMarginBrackets set -> setup.marginBrackets(set);
            case RaiseCapacity raise -> setup.capacity(raise);
            case RaiseLevel raise -> setup.level(raise);
            case RequestCheckpoint _ ->
                ValidCommand.of(CommandEncoder.checkpoint(), "checkpoint", "every member reports its state hash");
        };
        return valid.withWarnings(arguments.warnings());
    }

    /** Validates an order as {@link #validate} does, and returns its terms for a preview. */
    public ValidOrder order(PlaceOrder order) {
        return new OrderBuilder(order, new Arguments(conventions)).build(cell, epochNs.getAsLong());
    }

    /** The reduce-only market orders that would close a position now; none if it is flat. */
    public List<ValidOrder> closingOrders(ClosePosition close) {
        return new OrderValidator(cell, new Arguments(conventions)).closingOrders(ClosedShard.of(cell, close.shard()));
    }

    /** The scope that a command applies to. */
    public Target target(ScopedCommand command) {
        return new Arguments(conventions).target(command, cell);
    }

    /**
     * Applies the checks that need no cell, so that a usage error is reported before connecting.
     *
     * @throws InvalidCommandException if fields of the order contradict each other
     */
    public static void checkUsage(PlaceOrder order, Conventions conventions) {
        new OrderBuilder(order, new Arguments(conventions)).checkUsage();
    }

    private ValidCommand haltEntries(Target target) {
        final int level = cell.directory().level();
        if (level < Behaviour.ATOMIC_HALT.level()) {
            throw InvalidCommandException.rejected(
                    RejectReason.LEVEL_UNKNOWN,
                    "nothing was halted, because behaviour level " + level + " has no halt that keeps stops",
                    "Use lockstep kill or lockstep command reduce now, and run lockstep command upgrade later.");
        }
        final LogInput input = writer -> writer.begin(new HaltEntriesEncoder())
                .scopeKind(CommandEncoder.wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
        return ValidCommand.of(
                        input,
                        "halt of " + target.name(),
                        target.name() + ": new entries are rejected, and open ones are being cancelled")
                .urgent();
    }

    private ValidCommand halt(HaltTrading halt, Arguments arguments) {
        if (halt.flatten() && halt.strategy() != null) {
            throw arguments.invalid(
                    "flatten",
                    "closes whole shards, so it cannot be combined with strategy",
                    "Force the strategy to exit.");
        }
        return tradingState(arguments.target(halt, cell), TradingState.HALTED);
    }

    private static ValidCommand tradingState(Target target, TradingState state) {
        final ValidCommand valid = ValidCommand.of(
                encodeTradingState(target, state),
                "trading state " + state + " for " + target.name(),
                target.name() + ": trading is " + state);
        return state == TradingState.HALTED ? valid.urgent() : valid;
    }

    private static ValidCommand decide(DecideChange decide) {
        final boolean isApproved = decide.decision() == DecideChange.Decision.APPROVE;
        return ValidCommand.of(
                encodeDecideChange(decide.change(), isApproved),
                (isApproved ? "approval of change " : "dropping change ") + decide.change(),
                "change " + decide.change() + ": " + (isApproved ? "approved and applied" : "dropped"));
    }

    /** A line for each limit that the command would change, with both values. */
    public List<String> changes(SetShardLimits command) {
        return new LimitValidator(cell, new Arguments(conventions)).changes(command);
    }

    public List<String> changes(SetLimit command) {
        return new LimitValidator(cell, new Arguments(conventions)).changes(command);
    }

    private static LogInput encodeTradingState(Target target, TradingState state) {
        return writer -> writer.begin(new TradingStateSetEncoder())
                .state(CommandEncoder.wire(io.lockstep.codecs.log.TradingState.class, state))
                .scopeKind(CommandEncoder.wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }

    private static LogInput encodeDecideChange(long changeId, boolean isApproved) {
        return writer ->
                writer.begin(new ChangeDecidedEncoder()).changeId(changeId).approved((short) (isApproved ? 1 : 0));
    }
}
