package io.lockstep.edge.api;

import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.CancelAllEncoder;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.edge.desk.Command;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Section;
import io.lockstep.edge.view.Units;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Routes that control trading states, limits and strategies. Each responds when the log has recorded the outcome. */
public final class Writes {

    private final Replica replica;
    private final Targets targets;

    private final CommandDesk desk;

    public Writes(Replica replica, CellHistory history, Desk desk) {
        this.replica = replica;
        targets = new Targets(replica);

        this.desk = new CommandDesk(desk, history.outcomes());
    }

    public List<Route> routes() {
        return List.of(
                desk.outcome(),
                Route.post("/v1/cancellations", "Cancel all open orders")
                        .requires(Scope.TRADE)
                        .body(CommandBodies.CancelAll.class)
                        .command(this::cancelAll),
                Route.post("/v1/halts", "Halt trading")
                        .requires(Scope.HALT)
                        .body(CommandBodies.HaltTrading.class)
                        .command(this::halt),
                Route.put("/v1/trading-states", "Halt, restrict or resume trading")
                        .requires(Scope.RISK)
                        .body(CommandBodies.SetTradingState.class)
                        .command(this::trading),
                Route.put("/v1/limits", "Set or remove a risk limit")
                        .requires(Scope.RISK)
                        .body(CommandBodies.SetLimit.class)
                        .command(this::limit),
                Route.put("/v1/changes/{change}", "Approve or reject a pending change")
                        .requires(Scope.RISK)
                        .body(CommandBodies.DecideChange.class)
                        .command(this::decide),
                Route.post("/v1/strategies/{strategy}/commands", "Start, pause or stop a strategy")
                        .requires(Scope.STRATEGIES)
                        .body(CommandBodies.ControlStrategy.class)
                        .command(this::tell),
                Route.put("/v1/strategies/{strategy}/parameters/{parameter}", "Set a strategy parameter")
                        .requires(Scope.STRATEGIES)
                        .body(CommandBodies.SetParameter.class)
                        .command(this::set));
    }

    private Reply<CommandResult> cancelAll(Call call) {
        final Fields fields = call.body();
        final Targets.Target target = targets.scope(fields);
        fields.end();
        return desk.carryOut(
                call,
                Command.urgent(writer -> writer.begin(new CancelAllEncoder())
                        .scopeKind(target.scope())
                        .scopeId(target.id())
                        .target(target.digest())));
    }

    private Reply<CommandResult> trading(Call call) {
        final Set<TradingState> states = EnumSet.of(TradingState.ACTIVE, TradingState.REDUCING, TradingState.HALTED);
        final Fields fields = call.body();
        final TradingState state = fields.choiceOf("state", TradingState.class, states);
        return trading(call, fields, state);
    }

    private Reply<CommandResult> halt(Call call) {
        return trading(call, call.body(), TradingState.HALTED);
    }

    private Reply<CommandResult> trading(Call call, Fields fields, TradingState state) {
        final Targets.Target target = targets.scope(fields);
        fields.end();
        final Command command = writer -> writer.begin(new TradingStateSetEncoder())
                .state(state)
                .scopeKind(target.scope())
                .scopeId(target.id())
                .target(target.digest());
        return desk.carryOut(call, state == TradingState.HALTED ? Command.urgent(command) : command);
    }

    private Reply<CommandResult> limit(Call call) {
        final Fields fields = call.body();
        final Targets.Target target = targets.scope(fields);
        final RiskLimit limit = fields.choiceOf("limit", RiskLimit.class, EnumSet.allOf(RiskLimit.class));
        final boolean isRemoved = fields.flag("remove");
        final Unit unit = replica.ask(host -> Units.of(limit, target.instrument(), host.state()));
        final long value = isRemoved ? RiskLimit.NONE : fields.value("value", limit.name(), unit, 0, Long.MAX_VALUE);
        fields.end();
        if (!limit.permits(value)) {
            throw Problem.invalid(
                    "value",
                    "is too large for " + limit + ": " + unit.format(value),
                    "Counts per window can be at most 10000. Use remove to lift a limit.");
        }
        final Receipt receipt =
                isRemoved ? Receipt.EMPTY : Receipt.of(limit.name(), unit, fields.scalar("value"), value);
        if (target.scope() == io.lockstep.codecs.log.Scope.SHARD && limit.compareTo(RiskLimit.PLACE_WITHIN_NS) <= 0) {
            return shardLimit(call, target, limit, value, receipt);
        }
        return desk.carryOut(
                call,
                writer -> writer.begin(new RiskLimitSetEncoder())
                        .limitKind(io.lockstep.codecs.log.RiskLimit.valueOf(limit.name()))
                        .value(value)
                        .scopeKind(target.scope())
                        .scopeId(target.id())
                        .target(target.digest()),
                receipt);
    }

    /** What a shard must have is set together: the others stay as they are. */
    private Reply<CommandResult> shardLimit(
            Call call, Targets.Target target, RiskLimit changed, long value, Receipt receipt) {
        final Map<RiskLimit, Long> all = replica.ask(host -> {
            final RiskScope shard = host.state().shards().get(target.id()).scope();
            final Map<RiskLimit, Long> values = new EnumMap<>(RiskLimit.class);
            EnumSet.range(RiskLimit.MAX_ORDER_LOTS, RiskLimit.PLACE_WITHIN_NS)
                    .forEach(limit -> values.put(limit, shard.limits().of(limit)));
            return values;
        });
        all.put(changed, value);
        final ToLongFunction<RiskLimit> of = limit -> all.getOrDefault(limit, RiskLimit.NONE);
        return desk.carryOut(
                call,
                writer -> writer.begin(new RiskLimitsSetEncoder())
                        .shardId(target.id())
                        .maxOrderLots(of.applyAsLong(RiskLimit.MAX_ORDER_LOTS))
                        .maxOrderNotionalUnits(of.applyAsLong(RiskLimit.MAX_ORDER_NOTIONAL_UNITS))
                        .priceCollarPpm(of.applyAsLong(RiskLimit.PRICE_COLLAR_PPM))
                        .maxPositionLots(of.applyAsLong(RiskLimit.MAX_POSITION_LOTS))
                        .maxOrdersPerWindow(of.applyAsLong(RiskLimit.ORDERS_PER_WINDOW))
                        .windowNs(of.applyAsLong(RiskLimit.WINDOW_NS))
                        .staleAfterNs(of.applyAsLong(RiskLimit.STALE_AFTER_NS))
                        .placeWithinNs(of.applyAsLong(RiskLimit.PLACE_WITHIN_NS))
                        .target(target.digest()),
                receipt);
    }

    private Reply<CommandResult> decide(Call call) {
        final long changeId = call.number("change");
        final Fields fields = call.body();
        final String decision = fields.text("decision");
        fields.end();
        if (!List.of("approve", "drop").contains(decision)) {
            throw Problem.invalid(
                    "decision",
                    "must be approve or drop, but is \"" + decision + '"',
                    "Send approve to apply the change, or drop to reject it.");
        }
        return desk.carryOut(
                call,
                writer -> writer.begin(new ChangeDecidedEncoder())
                        .changeId(changeId)
                        .approved((short) (decision.equals("approve") ? 1 : 0)));
    }

    private Reply<CommandResult> tell(Call call) {
        final StrategySlot strategy = targets.strategy(call.path("strategy"));
        final Set<StrategyAction> actions = EnumSet.range(StrategyAction.START, StrategyAction.FORCE_EXIT);
        final Fields fields = call.body();
        final StrategyAction action = fields.choiceOf("action", StrategyAction.class, actions);
        fields.end();
        return desk.carryOut(
                call,
                writer -> writer.begin(new StrategyCommandEncoder())
                        .strategyId(strategy.strategyId())
                        .action(action)
                        .target(TargetDigest.strategy(strategy.name())));
    }

    private Reply<CommandResult> set(Call call) {
        final StrategySlot strategy = targets.strategy(call.path("strategy"));
        final Parameter parameter = parameter(strategy, call.path("parameter"));
        final Unit unit = Units.of(parameter, strategy.context().shard().instrument());
        final Fields fields = call.body();
        final long value = fields.value("value", parameter.name(), unit, Long.MIN_VALUE, Long.MAX_VALUE);
        fields.end();
        final Receipt receipt = Receipt.of(parameter.name(), unit, fields.scalar("value"), value);
        final String range = parameter.name() + " must be between " + unit.format(parameter.min()) + " and "
                + unit.format(parameter.max()) + ", but is " + receipt.value();
        return desk.carryOut(
                call,
                writer -> writer.begin(new StrategyParameterSetEncoder())
                        .strategyId(strategy.strategyId())
                        .value(value)
                        .parameter(parameter.name())
                        .target(TargetDigest.strategy(strategy.name())),
                new Receipt(
                        receipt.value(),
                        receipt.warning(),
                        reason -> reason == RejectReason.INVALID_VALUE ? range : ""));
    }

    private static Parameter parameter(StrategySlot strategy, String name) {
        final List<Parameter> all = Section.all(strategy.context().parameters());
        return all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Problem.refused(
                        RejectReason.UNKNOWN_PARAMETER,
                        strategy.name() + " has "
                                + all.stream().map(Parameter::name).toList()));
    }
}
