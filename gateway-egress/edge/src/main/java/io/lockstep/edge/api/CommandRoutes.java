package io.lockstep.edge.api;

import io.lockstep.commands.AmendOrder;
import io.lockstep.commands.AssignPosition;
import io.lockstep.commands.CancelOrder;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.CorrectLedger;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.MoveFunds;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.RaiseCapacity;
import io.lockstep.commands.RaiseLevel;
import io.lockstep.commands.RequestCheckpoint;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetMargin;
import io.lockstep.commands.SetMarginBrackets;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.SetReportingAsset;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.SetTolerance;
import io.lockstep.commands.SetTradingState;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.edge.bots.Runners;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.RequestBody;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.strategy.Strategies;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;

/** Binds HTTP requests to operator commands. Placing an order, which reports more, is in {@link OrderRoutes}. */
public final class CommandRoutes {
    private final CommandDesk desk;
    private final OrderRoutes orders;
    private final HaltRoutes halts;
    private final BotRoutes bots;
    private final RunnerRoutes runners;

    public CommandRoutes(Replica replica, CellHistory history, Desk desk) {
        final CommandValidator validator =
                new CommandValidator(new EngineQueries(replica::ask), Conventions.JSON, ProcessClock::epochNs);
        this.desk = new CommandDesk(desk, history.outcomes(), validator);
        orders = new OrderRoutes(replica, new OrderPreview(replica, history.feeRates()), validator, this.desk);
        halts = new HaltRoutes(replica, validator, this.desk);
        final Runners connected = new Runners(System::nanoTime);
        bots = new BotRoutes(replica, desk, this.desk, connected);
        runners = new RunnerRoutes(replica, desk, connected);
    }

    public List<Route> routes() {
        return Stream.of(
                        orders.routes(),
                        trading(),
                        halts.routes(),
                        risk(),
                        configuration(),
                        List.of(desk.outcome()),
                        bots.routes(),
                        runners.routes())
                .flatMap(List::stream)
                .toList();
    }

    private List<Route> trading() {
        return List.of(
                bind(Route.patch("/v1/orders/{order}", "Amend an open order"), Scope.TRADE, AmendOrder.class),
                bind(Route.delete("/v1/orders/{order}", "Cancel an order"), Scope.TRADE, CancelOrder.class),
                bind(Route.post("/v1/closing-orders", "Close a position at market"), Scope.TRADE, ClosePosition.class),
                bind(Route.post("/v1/assignments", "Assign a recovered position"), Scope.TRADE, AssignPosition.class));
    }

    private List<Route> risk() {
        return List.of(
                bind(
                        Route.put("/v1/trading-states", "Halt, restrict or resume trading"),
                        Scope.RISK,
                        SetTradingState.class),
                bind(Route.put("/v1/limits", "Set or remove a risk limit"), Scope.RISK, SetLimit.class),
                bind(
                        Route.put("/v1/changes/{change}", "Approve or reject a pending change"),
                        Scope.RISK,
                        DecideChange.class),
                bind(Route.post("/v1/fund-transfers", "Move allocated funds"), Scope.RISK, MoveFunds.class),
                bind(Route.put("/v1/reporting-asset", "Set the reporting asset"), Scope.RISK, SetReportingAsset.class),
                bind(
                        Route.post("/v1/corrections", "Request a correction of the ledger"),
                        Scope.RISK,
                        CorrectLedger.class),
                bind(Route.put("/v1/tolerances", "Set a wallet's tolerance"), Scope.RISK, SetTolerance.class),
                bind(Route.post("/v1/shards", "Define a shard"), Scope.RISK, DefineShard.class),
                bind(
                        Route.put("/v1/shards/{shard}/limits", "Set a shard's mandatory limits"),
                        Scope.RISK,
                        SetShardLimits.class),
                bind(
                        Route.put("/v1/shards/{shard}/margin", "Set a shard's assumed leverage"),
                        Scope.RISK,
                        SetMargin.class),
                bind(
                        Route.put("/v1/instruments/{instrument}/margin-brackets", "Set assumed margin brackets"),
                        Scope.RISK,
                        SetMarginBrackets.class));
    }

    private List<Route> configuration() {
        return List.of(
                Route.post("/v1/strategies", "Define an included strategy")
                        .requires(Scope.STRATEGIES)
                        .body(DefineStrategy.class)
                        .command(this::defineStrategy),
                bind(
                        Route.post("/v1/strategies/{strategy}/commands", "Start, pause or stop a strategy"),
                        Scope.STRATEGIES,
                        ControlStrategy.class),
                bind(
                        Route.put("/v1/strategies/{strategy}/parameters/{parameter}", "Set a strategy parameter"),
                        Scope.STRATEGIES,
                        SetParameter.class),
                bind(Route.put("/v1/capacities", "Raise a capacity of the engine"), Scope.CLUSTER, RaiseCapacity.class),
                bind(Route.put("/v1/behaviour-level", "Raise the behaviour level"), Scope.CLUSTER, RaiseLevel.class),
                bind(
                        Route.post("/v1/checkpoints", "Make every member report its state hash"),
                        Scope.CLUSTER,
                        RequestCheckpoint.class));
    }

    private <C extends Record & OperatorCommand> Route bind(Route.Builder route, Scope right, Class<C> type) {
        final List<RecordComponent> components = List.of(type.getRecordComponents());
        if (components.stream().anyMatch(each -> !each.isAnnotationPresent(InPath.class))) {
            route.body(type);
        }
        return route.requires(right).command(call -> {
            // A path with a malformed ID names nothing, which is a 404 and not an invalid field.
            components.stream()
                    .filter(each -> each.getType() == long.class)
                    .forEach(each -> call.number(each.getName()));
            return desk.execute(call, RequestBody.parse(call.request().body()).as(type, call.pathParameters()));
        });
    }

    /** A member stops at the definition of a strategy whose jar it lacks. Only the command line checks each member's jars. */
    private Reply<CommandResult> defineStrategy(Call call) {
        final DefineStrategy define = call.body(DefineStrategy.class);
        if (Strategies.isOfJar(define.kind())) {
            throw Problem.invalid(
                    "kind",
                    "must be an included strategy, but \"" + define.kind() + "\" is in a jar",
                    "Use ./lockstep command define-strategy, which checks that every member has the jar.");
        }
        return desk.execute(call, define);
    }
}
