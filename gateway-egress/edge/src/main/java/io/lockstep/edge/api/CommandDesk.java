package io.lockstep.edge.api;

import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.input.LogInput;
import io.lockstep.commands.session.HaltSteps;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Outcomes;
import io.lockstep.edge.view.Outcomes.Outcome;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.WriterId;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Submits commands to the cell, at most once for each Idempotency-Key, and responds with the outcome that the log records. */
public final class CommandDesk {
    private static final int TIMEOUT_SECONDS = 5;
    private static final int MAX_KEY_LENGTH = 100;
    static final String REPLAYED = "Idempotent-Replayed";
    private static final String SHARED_KEY_WARNING =
            "This is the outcome of a command that was sent before the edge was upgraded, when"
                    + " all API keys of a user shared their Idempotency-Keys. Nothing was sent now.";
    private static final String OPEN_POSITION_WARNING =
            "This is the outcome of the first order of an earlier request, and the position is still open. If it stays open, close it with a new Idempotency-Key.";

    static final String BEHIND_WARNING =
            "The edge is behind the cell's log, so positions that it does not show may be open. Check them with lockstep command show.";

    private final Replica replica;
    private final Desk desk;
    private final Outcomes outcomes;
    private final CommandValidator validator;

    CommandDesk(Desk desk, Outcomes outcomes, CommandValidator validator, Replica replica) {
        this.replica = replica;
        this.validator = validator;
        this.desk = desk;
        this.outcomes = outcomes;
    }

    Route outcome() {
        return Route.get("/v1/outcomes/{key}", "Get the outcome of your command with this Idempotency-Key")
                .requires(Scope.READ)
                .command(this::lookUp);
    }

    Reply<CommandResult> execute(Call call, OperatorCommand command) {
        return execute(call, command, Receipt::of);
    }

    Reply<CommandResult> execute(Call call, OperatorCommand command, Function<ValidCommand, Receipt> receipts) {
        return execute(call, () -> validator.validate(command), receipts, command instanceof ClosePosition);
    }

    /** For a command that only the API has. The validation may run again for a repeated request. */
    Reply<CommandResult> execute(Call call, Supplier<ValidCommand> validation) {
        return execute(call, validation, Receipt::of, false);
    }

    private Reply<CommandResult> execute(
            Call call,
            Supplier<ValidCommand> validation,
            Function<ValidCommand, Receipt> receipts,
            boolean closesPosition) {
        final Person person = call.caller().person();
        final String principal = principal(person);
        final String key = key(call);
        // Read before the lookups, because the history may arrive in between.
        final boolean mayBeOlder = outcomes.lacksOlder()
                && call.request().commandKey() != null
                && !call.request().isNewKey();
        // Older builds derived the ID from the user alone. A retry across an upgrade must not execute twice.
        final long sharedId = CommandKeys.writerId(person.name(), key, call.request());
        if (outcomes.writerOfKey(-1L, sharedId) != null) {
            return replay(
                    outcomes.of(sharedId),
                    key,
                    replayReceipt(validation, receipts, closesPosition).withWarning(SHARED_KEY_WARNING));
        }
        final long writerId = CommandKeys.writerId(CommandKeys.client(call), key, call.request());
        final Long known = writerOf(CommandKeys.client(call), key);
        if (known != null && known == writerId && outcomes.of(writerId).isDone()) {
            return replay(outcomes.of(writerId), key, replayReceipt(validation, receipts, closesPosition));
        }
        // An invalid command does not use up its key.
        final ValidCommand valid =
                mayBeOlder && known == null ? requireRepeatable(validation, key) : validate(validation);
        final Receipt usual = Problem.unlessInvalid(() -> receipts.apply(valid));
        final Receipt receipt = closesPosition && replica.isBehind() ? usual.withWarning(BEHIND_WARNING) : usual;
        if (known != null && known != writerId) {
            throw new Problem(
                    ProblemType.KEY_REUSED, "the Idempotency-Key \"" + key + "\" was used for a different request");
        }
        final Future<Outcome> outcome = outcomes.of(writerId);
        desk.submit(principal, writerId, valid.inputs().getFirst(), valid.isUrgent());
        final Reply<CommandResult> first = await(outcome, key, TIMEOUT_SECONDS, receipt);
        if (valid.inputs().size() == 1 || first.body().outcome() != CommandResult.Outcome.DONE) {
            return first;
        }
        // Only the first input carries the key. A concurrent retry leaves the others to the request that used the key
        // first.
        return known == null
                ? sendRemaining(principal, key, valid, outcome, receipt)
                : replay(outcome, key, receipt.withWarning(OPEN_POSITION_WARNING));
    }

    /**
     * Executes a command without an Idempotency-Key. The caller checks the user's rights.
     *
     * @throws Problem if it is invalid or rejected
     */
    public CommandResult send(Person person, OperatorCommand command) {
        return send(person, validate(() -> validator.validate(command)), TIMEOUT_SECONDS);
    }

    Reply<CommandResult> halt(Call call, HaltEntries halt) {
        return halt(call.caller().person(), halt, first -> execute(call, first));
    }

    /** Unlike {@link #send(Person, OperatorCommand)}, this also halts an older cell. */
    public CommandResult halt(Person person, HaltEntries halt) {
        return halt(person, halt, first -> Reply.of(200, send(person, first))).body();
    }

    private Reply<CommandResult> halt(
            Person person, HaltEntries halt, Function<OperatorCommand, Reply<CommandResult>> sender) {
        final HaltSteps steps =
                new HaltSteps(halt, replica.ask(host -> host.state().levels().current()));
        final Reply<CommandResult> first = sender.apply(steps.first());
        CommandResult result = first.body();
        if (result.outcome() == CommandResult.Outcome.UNKNOWN) {
            return first;
        }
        // Also for a repeated request, because the first one may have ended before these steps.
        for (final OperatorCommand step :
                steps.remaining(first.headers().containsKey(REPLAYED) ? null : result.change())) {
            result = send(person, step);
        }
        return new Reply<>(result.outcome() == CommandResult.Outcome.DONE ? 200 : 202, result, first.headers());
    }

    /** A command that is invalid now may also have been executed before. */
    private ValidCommand requireRepeatable(Supplier<ValidCommand> validation, String key) {
        final ValidCommand valid;
        try {
            valid = validate(validation);
        } catch (Problem _) {
            throw historyNotLoaded(key);
        }
        if (!valid.isUrgent()) {
            throw historyNotLoaded(key);
        }
        return valid;
    }

    private static Problem historyNotLoaded(String key) {
        return new Problem(
                        ProblemType.NOT_READY,
                        "the edge is loading its history, and cannot check yet whether the Idempotency-Key \"" + key
                                + "\" was used")
                .withRemedy("Try again later. For a key that was never sent before, add the header " + Request.NEW_KEY
                        + ": true.")
                .withHeader("Retry-After", "5");
    }

    /** An old state cannot show that a command is invalid. */
    private ValidCommand validate(Supplier<ValidCommand> validation) {
        try {
            return Problem.unlessInvalid(validation);
        } catch (Problem e) {
            throw e.type() != ProblemType.MISSING_FIELD && replica.isBehind() ? Replica.notCurrent() : e;
        }
    }

    /** Returns the outcome of the last input. */
    CommandResult send(Person person, ValidCommand valid, int timeoutSeconds) {
        final List<CommandResult> results = new ArrayList<>();
        for (final LogInput input : valid.inputs()) {
            final long writerId = WriterId.draw();
            final Future<Outcome> outcome = outcomes.of(writerId);
            desk.submit(principal(person), writerId, input, valid.isUrgent());
            results.add(await(outcome, "", timeoutSeconds, Receipt.of(valid)).body());
        }
        return results.getLast();
    }

    private Reply<CommandResult> sendRemaining(
            String principal, String key, ValidCommand valid, Future<Outcome> first, Receipt receipt) {
        for (int sent = 1; sent < valid.inputs().size(); sent++) {
            final long writerId = WriterId.draw();
            final Future<Outcome> outcome = outcomes.of(writerId);
            final String partial = valid.partial(sent);
            desk.submit(principal, writerId, valid.inputs().get(sent), false);
            final Receipt interrupted = new Receipt("", "", _ -> partial, valid.remedies());
            if (await(outcome, key, TIMEOUT_SECONDS, interrupted).body().outcome() != CommandResult.Outcome.DONE) {
                return await(
                        first, key, 0, receipt.withWarning("An order timed out. " + partial + " Check the position."));
            }
        }
        return await(first, key, 0, receipt);
    }

    /** The command may have made itself invalid, for example by closing its position. Its first outcome still applies. */
    private static Receipt replayReceipt(
            Supplier<ValidCommand> validation, Function<ValidCommand, Receipt> receipts, boolean closesPosition) {
        try {
            final Receipt receipt = receipts.apply(validation.get());
            return closesPosition ? receipt.withWarning(OPEN_POSITION_WARNING) : receipt;
        } catch (InvalidCommandException | Problem _) {
            return Receipt.EMPTY;
        }
    }

    private static String key(Call call) {
        final String given = call.request().commandKey();
        if (given != null && (given.isBlank() || given.length() > MAX_KEY_LENGTH)) {
            throw Problem.invalid(
                    "Idempotency-Key",
                    "must have 1 to " + MAX_KEY_LENGTH + " characters, but has "
                            + given.strip().length(),
                    "Use a UUID.");
        }
        return given == null ? UUID.randomUUID().toString() : given;
    }

    private @Nullable Long writerOf(String client, String key) {
        return outcomes.writerOfKey(CommandKeys.KEY_MASK, CommandKeys.keyPart(client, key));
    }

    /** The name under which the log records the user's commands. */
    String principal(Person person) {
        final String principal = person.principal();
        if (principal == null) {
            throw new Problem(ProblemType.NOT_ALLOWED, person.name() + " has no principal to send commands as")
                    .withRemedy("Ask an administrator to assign a principal on the Users page.");
        } else if (!desk.principals().contains(principal)) {
            throw new Problem(
                            ProblemType.NOT_ALLOWED,
                            person.name() + " sends commands as \"" + principal
                                    + "\", but the principals file had no such operator when the edge started")
                    .withRemedy("Add the operator to the principals file and restart the edge.");
        }
        return principal;
    }

    private Reply<CommandResult> lookUp(Call call) {
        final String key = call.path("key");
        final boolean mayBeOlder = outcomes.lacksOlder();
        final Long own = writerOf(CommandKeys.client(call), key);
        final Long writerId = own == null ? writerOf(call.caller().person().name(), key) : own;
        if (writerId == null && mayBeOlder) {
            throw historyNotLoaded(key);
        } else if (writerId == null) {
            throw new Problem(
                            ProblemType.NOT_FOUND,
                            "the edge has no record of a command with the Idempotency-Key \"" + key + '"')
                    .withRemedy(
                            "Use the API key that sent the command, or repeat the command with the same Idempotency-Key.");
        }
        return await(
                outcomes.of(writerId),
                key,
                0,
                own == null ? Receipt.EMPTY.withWarning(SHARED_KEY_WARNING) : Receipt.EMPTY);
    }

    private static Reply<CommandResult> replay(Future<Outcome> outcome, String key, Receipt receipt) {
        try {
            return await(outcome, key, 0, receipt).with(REPLAYED, "true");
        } catch (Problem rejection) {
            throw rejection.withHeader(REPLAYED, "true");
        }
    }

    private static Reply<CommandResult> await(Future<Outcome> outcome, String key, int seconds, Receipt receipt) {
        try {
            return answer(outcome.get(seconds, TimeUnit.SECONDS), receipt);
        } catch (TimeoutException e) {
            return Reply.of(
                    202,
                    new CommandResult(
                            CommandResult.Outcome.UNKNOWN,
                            null,
                            "The cell has not responded yet, so the command may or may not be executed. Repeat it with the"
                                    + " same Idempotency-Key: it is executed at most once.",
                            null,
                            null,
                            null,
                            null,
                            "/v1/outcomes/" + Route.part(key),
                            null));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem(ProblemType.NOT_READY, "the edge is shutting down")
                    .withRemedy("Repeat the command with the same Idempotency-Key after the edge has restarted.");
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "internal error: a command ended with an exception instead of an outcome", e);
        }
    }

    private static Reply<CommandResult> answer(Outcome outcome, Receipt receipt) {
        final boolean waits = outcome.reason() == RejectReason.SECOND_PERSON;
        if (outcome.reason() != RejectReason.NONE && !waits) {
            throw receipt.rejection(outcome.reason());
        }
        return Reply.of(
                waits ? 202 : 200,
                new CommandResult(
                        waits ? CommandResult.Outcome.WAITS : CommandResult.Outcome.DONE,
                        outcome.position() == 0 ? null : Long.toString(outcome.position()),
                        waits ? outcome.reason().meaning() : null,
                        waits ? outcome.changeId() : null,
                        outcome.orderId() == 0 ? null : outcome.orderId(),
                        receipt.value().isEmpty() ? null : receipt.value(),
                        receipt.warning().isEmpty() ? null : receipt.warning(),
                        null,
                        null));
    }
}
