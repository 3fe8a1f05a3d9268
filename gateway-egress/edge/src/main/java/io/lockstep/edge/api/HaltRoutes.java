package io.lockstep.edge.api;

import io.lockstep.commands.CancelAll;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.ScopedCommand;
import io.lockstep.commands.SetTradingState;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.session.Flatten;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.ShardPosition;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Accounts;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.HostPort;
import io.lockstep.process.status.FlatConfirmation;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Halts and cancellations of a scope. Their responses list the positions that stay open. */
final class HaltRoutes {
    private static final long FLATTEN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CONFIRMATION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(8);

    private final Replica replica;
    private final EngineQueries cell;
    private final CommandValidator validator;
    private final CommandDesk desk;
    private final Supplier<List<HostPort>> gateways;
    private final boolean isStrict;

    HaltRoutes(
            Replica replica,
            CommandValidator validator,
            CommandDesk desk,
            Supplier<List<HostPort>> gateways,
            boolean isStrict) {
        this.isStrict = isStrict;
        this.gateways = gateways;
        this.replica = replica;
        this.validator = validator;
        this.desk = desk;
        cell = new EngineQueries(replica::ask);
    }

    List<Route> routes() {
        return List.of(
                Route.post("/v1/cancellations", "Cancel all open orders")
                        .requires(Scope.TRADE)
                        .body(CancelAll.class)
                        .command(this::cancel),
                Route.post(
                                "/v1/halts",
                                "Halt trading. In strict mode stops keep working; otherwise, and with flatten, it is a kill")
                        .requires(Scope.HALT)
                        .body(HaltTrading.class)
                        .command(this::halt),
                Route.post("/v1/kills", "Kill switch: halt trading, and suspend stops")
                        .requires(Scope.HALT)
                        .body(HaltTrading.class)
                        .command(this::kill));
    }

    private Reply<CommandResult> cancel(Call call) {
        final CancelAll cancel = call.body(CancelAll.class);
        return withPositions(call, desk.execute(call, cancel), cancel, "");
    }

    /** Sets REDUCING, because an operator's HALTED would suspend the stops. */
    private Reply<CommandResult> halt(Call call) {
        final HaltTrading halt = call.body(HaltTrading.class);
        if (!isStrict || halt.flatten() || cell.directory().level() < Behaviour.VISIBLE_PROTECTION.level()) {
            return kill(call);
        }
        final Reply<CommandResult> reply = desk.execute(
                call, new SetTradingState(TradingState.REDUCING, halt.shard(), halt.account(), halt.strategy()));
        if (reply.body().outcome() == CommandResult.Outcome.UNKNOWN) {
            return reply;
        }
        final Person person = call.caller().person();
        final Long change = reply.body().change();
        if (change != null && !reply.headers().containsKey(CommandDesk.REPLAYED)) {
            // The scope is already halted, so the engine has taken this as a request to loosen that.
            desk.send(person, new DecideChange(change, DecideChange.Decision.DROP));
        }
        // Also for a repeated request, because the first one may have ended before this step.
        final CommandResult result =
                desk.send(person, new CancelAll(halt.shard(), halt.account(), halt.strategy(), true));
        final int status = result.outcome() == CommandResult.Outcome.DONE ? 200 : 202;
        return withPositions(
                call,
                new Reply<>(status, result, reply.headers()),
                halt,
                change == null ? "" : "Trading was already halted. After a kill, stops stay suspended.");
    }

    private Reply<CommandResult> kill(Call call) {
        final HaltTrading halt = call.body(HaltTrading.class);
        if (halt.flatten()) {
            AccessControl.check(call.request(), call.caller(), Scope.TRADE);
        }
        final Reply<CommandResult> reply = desk.execute(call, halt);
        if (!halt.flatten() || reply.body().outcome() != CommandResult.Outcome.DONE) {
            return withPositions(call, reply, halt, "");
        }
        // Trading may have resumed since the first request, so a repeated one closes nothing.
        return withPositions(
                call,
                reply,
                halt,
                reply.headers().containsKey(CommandDesk.REPLAYED)
                        ? "A repeated request closes no position. If any is open, use a new Idempotency-Key."
                        : flatten(call, halt));
    }

    /** Returns a warning if positions stay open. */
    private String flatten(Call call, HaltTrading halt) {
        try {
            final List<String> failures =
                    Flatten.run(shards(halt), cell::isFlat, close -> close(call, close), FLATTEN_TIMEOUT_NS);
            return failures.isEmpty() ? confirm(halt) : notClosed(failures);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String confirm(HaltTrading halt) {
        final List<Directory.Shard> shards = shards(halt);
        final FlatConfirmation venues = FlatConfirmation.query(
                gateways.get(),
                shards.stream().map(Directory.Shard::accountId).distinct().toList(),
                id -> halt.shard() == null || id == shards.getFirst().id(),
                CONFIRMATION_TIMEOUT_NS);
        return venues.failures().isEmpty() ? venues.warning() : notClosed(venues.failures());
    }

    private static String notClosed(List<String> failures) {
        return "NOT CLOSED, although trading is halted: " + String.join("; ", failures);
    }

    private void close(Call call, ClosePosition close) throws IOException {
        try {
            desk.send(call.caller().person(), close);
        } catch (Problem rejection) {
            throw new IOException(close.shard() + ": " + rejection.getMessage(), rejection);
        }
    }

    private List<Directory.Shard> shards(ScopedCommand command) {
        return cell.directory().shardsOf(validator.target(command));
    }

    private Reply<CommandResult> withPositions(
            Call call, Reply<CommandResult> reply, ScopedCommand command, String warning) {
        if (reply.body().outcome() != CommandResult.Outcome.DONE) {
            return reply;
        }
        try {
            return new Reply<>(
                    reply.status(),
                    reply.body()
                            .withPositions(
                                    call.caller().may(Scope.READ) ? openPositions(command) : null,
                                    replica.isBehind()
                                            ? (warning + " " + CommandDesk.BEHIND_WARNING).strip()
                                            : warning),
                    reply.headers());
        } catch (Problem _) {
            return reply; // the command holds, even if the replica cannot be read
        }
    }

    private List<ShardPosition> openPositions(ScopedCommand command) {
        final List<String> names =
                shards(command).stream().map(Directory.Shard::name).toList();
        final Directory.Strategy named = command.strategy() == null
                ? null
                : cell.directory().findStrategy(validator.target(command).id());
        final String strategy = named == null ? "" : named.name();
        return replica.ask(host -> Accounts.positions(host.state())).stream()
                .filter(position -> position.owners().stream()
                        .anyMatch(owner -> names.contains(position.shard())
                                || owner.owner().equals(strategy)))
                .toList();
    }
}
