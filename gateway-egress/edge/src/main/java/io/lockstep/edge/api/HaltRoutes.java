package io.lockstep.edge.api;

import io.lockstep.commands.CancelAll;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.ScopedCommand;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.session.Flatten;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.ShardPosition;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Accounts;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.HostPort;
import io.lockstep.process.status.FlatConfirmation;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.risk.RiskScope;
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
                Route.post("/v1/entry-halts", "Halt entries: cancel open ones and reject new ones. Stops keep working")
                        .requires(Scope.HALT)
                        .body(HaltEntries.class)
                        .command(call -> haltEntries(call, call.body(HaltEntries.class))),
                Route.post("/v1/kills", "Kill switch: halt trading, and suspend stops")
                        .requires(Scope.HALT)
                        .body(HaltTrading.class)
                        .command(this::kill));
    }

    private Reply<CommandResult> cancel(Call call) {
        final CancelAll cancel = call.body(CancelAll.class);
        return withPositions(call, desk.execute(call, cancel), cancel, "");
    }

    private Reply<CommandResult> halt(Call call) {
        final HaltTrading halt = call.body(HaltTrading.class);
        if (!isStrict || halt.flatten() || cell.directory().level() < Behaviour.VISIBLE_PROTECTION.level()) {
            return kill(call);
        }
        return haltEntries(call, new HaltEntries(halt.shard(), halt.account(), halt.strategy()));
    }

    private Reply<CommandResult> haltEntries(Call call, HaltEntries halt) {
        final Reply<CommandResult> reply = desk.halt(call, halt);
        return withPositions(
                call,
                reply,
                halt,
                isHalted(halt) ? "Trading was already halted. After a kill, stops stay suspended." : "");
    }

    private boolean isHalted(ScopedCommand command) {
        try {
            final Target target = Problem.unlessInvalid(() -> validator.target(command));
            return !replica.isBehind()
                    && replica.ask(host -> {
                        final RiskScope scope = host.state().scopes().find(target.scope(), target.id());
                        return scope != null && scope.state() == TradingState.HALTED;
                    });
        } catch (Problem _) {
            return false; // the command holds, even if the replica cannot be read
        }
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
