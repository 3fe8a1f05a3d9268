package io.lockstep.edge.api;

import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.json.Endpoint;
import io.lockstep.commands.json.InPath;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.edge.bots.ListedRunners;
import io.lockstep.edge.bots.Runners;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.RequestBody;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.HostPort;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.strategy.Strategies;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Binds HTTP requests to operator commands. Placing an order, which reports more, is in {@link OrderRoutes}. */
public final class CommandRoutes {
    private final CommandDesk desk;
    private final OrderRoutes orders;
    private final HaltRoutes halts;
    private final BotRoutes bots;
    private final RunnerRoutes runners;
    private final ShadowRoutes shadows = new ShadowRoutes();

    public CommandRoutes(
            Conventions conventions,
            Replica replica,
            CellHistory history,
            Desk desk,
            Supplier<List<HostPort>> gateways,
            ListedRunners listed) {
        final CommandValidator validator = new CommandValidator(
                new EngineQueries(replica::ask, desk::readersBelow), conventions, ProcessClock::epochNs);
        this.desk = new CommandDesk(desk, history.outcomes(), validator, replica);
        orders = new OrderRoutes(
                replica, new OrderPreview(replica, history.feeRates()), validator, this.desk, conventions.isStrict());
        halts = new HaltRoutes(replica, validator, this.desk, gateways, conventions.isStrict());
        final Runners connected = new Runners(System::nanoTime);
        bots = new BotRoutes(replica, desk, this.desk, connected, listed);
        runners = new RunnerRoutes(replica, desk, connected, listed);
    }

    public CommandDesk desk() {
        return desk;
    }

    public List<Route> routes() {
        return Stream.of(
                        orders.routes(),
                        halts.routes(),
                        commands(OperatorCommand.class).map(this::bind).toList(),
                        List.of(desk.outcome()),
                        bots.routes(),
                        runners.routes(),
                        shadows.routes())
                .flatMap(List::stream)
                .toList();
    }

    private static Stream<Class<? extends Record>> commands(Class<?> type) {
        if (type.isSealed()) {
            return Stream.of(type.getPermittedSubclasses()).flatMap(CommandRoutes::commands);
        }
        return type.isAnnotationPresent(Endpoint.class) ? Stream.of(type.asSubclass(Record.class)) : Stream.empty();
    }

    private Route bind(Class<? extends Record> type) {
        final Endpoint endpoint = type.getAnnotation(Endpoint.class);
        final Route.Builder route = new Route.Builder(endpoint.method(), endpoint.path(), endpoint.summary());
        final List<RecordComponent> components = List.of(type.getRecordComponents());
        if (components.stream().anyMatch(each -> !each.isAnnotationPresent(InPath.class))) {
            route.body(type);
        }
        return route.requires(Scope.valueOf(endpoint.right())).command(call -> {
            // A path with a malformed ID names nothing, which is a 404 and not an invalid field.
            components.stream()
                    .filter(each -> each.getType() == long.class)
                    .forEach(each -> call.number(each.getName()));
            final Record command = RequestBody.parse(call.request().body()).as(type, call.pathParameters());
            if (command instanceof DefineStrategy define) {
                requireIncluded(define);
            }
            return desk.execute(call, (OperatorCommand) command);
        });
    }

    /** A member stops at the definition of a strategy whose jar it lacks. Only the command line checks each member's jars. */
    private static void requireIncluded(DefineStrategy define) {
        if (Strategies.isOfJar(define.kind())) {
            throw Problem.invalid(
                    "kind",
                    "must be an included strategy, but \"" + define.kind() + "\" is in a jar",
                    "Use lockstep command define-strategy, which checks that every member has the jar.");
        }
    }
}
