package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.hooks.Signal;
import io.lockstep.edge.hooks.SignalValidator;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.Result;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Replica;
import io.lockstep.statemachine.engine.RejectReason;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Receives signals, and lists them with their results. The secret is in the URL, so that even a malformed body is attributed to its hook. */
public final class SignalRoutes {
    static final String PATH = "/v1/hooks/{hook}/signals";

    /** TradingView cancels a request after 3 s. */
    private static final long REPLY_MILLIS = 2_000;

    /** Longer than the edge tries to send a command, so that the list has the final result. */
    private static final int OUTCOME_SECONDS = 15;

    /** Signals share a queue with their user's commands. */
    private static final int MAX_IN_FLIGHT = 256;

    private static final int MAX_LISTED_BODY = 300;
    private static final int USUAL_ROWS = 100;
    private static final int MAX_ROWS = 1_000;
    private static final String ACCEPTED = "ACCEPTED";
    private static final String UNKNOWN = "UNKNOWN";

    record SignalResult(
            @Doc("ACCEPTED, or UNKNOWN if the cell has not responded within 2 s")
            String result) {}

    record ReceivedSignal(
            Instant time,
            String hook,
            @Doc("Client address") String from,
            @Doc("Its first 300 characters") String body,

            @Doc("ACCEPTED, UNKNOWN, the engine's reason for a rejection, or the type of another error")
            String result,

            @Doc("The cause and its remedy") @Nullable String detail) {}

    private final Replica replica;
    private final CommandDesk desk;
    private final HookRoutes hooks;
    private final Audit audit;
    private final Audit received;
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

    /** @param file for the list of signals; null keeps it in memory */
    public SignalRoutes(Replica replica, CommandDesk desk, HookRoutes hooks, Audit audit, @Nullable Path file) {
        this.replica = replica;
        this.desk = desk;
        this.hooks = hooks;
        this.audit = audit;
        received = new Audit(file);
    }

    public List<Route> routes() {
        return List.of(
                Route.post(PATH, "Send a signal to a hook")
                        .query(new QueryParameter("secret", String.class, "The hook's secret"))
                        .body(Signal.class)
                        .replies(SignalResult.class, this::receive, 200, 202),
                Route.get("/v1/signals", "List the latest signals and their results, newest first")
                        .requires(Scope.READ)
                        .query(QueryParameter.LIMIT)
                        .returns(new TypeReference<Result<List<ReceivedSignal>>>() {}, this::list));
    }

    private Result<List<ReceivedSignal>> list(Call call) {
        return new Result<>(received.entries(call.limit(USUAL_ROWS, MAX_ROWS)).stream()
                .map(each -> new ReceivedSignal(
                        each.time(), each.who(), each.from(), each.what(), each.result(), each.details()))
                .toList());
    }

    private static String secret(Call call) {
        return Objects.requireNonNullElse(call.parameter("secret"), "");
    }

    private Reply<SignalResult> receive(Call call) {
        final Person person = hooks.authenticate(call.path("hook"), secret(call));
        if (person == null) {
            final String detail = "the hook's secret is missing, wrong or revoked";
            audit.addStranger(call.request().from(), "POST " + call.request().path(), detail);
            throw new Problem(ProblemType.NOT_SIGNED_IN, detail).withRemedy("Create a new URL on the Webhooks page.");
        }
        try {
            final String result = CompletableFuture.supplyAsync(
                            () -> sendAndRecord(call, person), Thread::startVirtualThread)
                    .completeOnTimeout(UNKNOWN, REPLY_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            if (result.equals(UNKNOWN)
                    && Boolean.TRUE.equals(call.body(Signal.class).retry())) {
                throw new Problem(
                                ProblemType.NOT_READY,
                                "the cell has not responded within 2 s, so the result is unknown")
                        .withRemedy("Repeat the signal. It is never applied twice.");
            }
            return Reply.of(result.equals(ACCEPTED) ? 200 : 202, new SignalResult(result));
        } catch (CompletionException e) {
            throw e.getCause() instanceof Problem problem ? problem : e;
        }
    }

    private String sendAndRecord(Call call, Person person) {
        try {
            return send(call, person).outcome() == CommandResult.Outcome.DONE
                    ? record(call, ACCEPTED, "")
                    : record(call, UNKNOWN, "the cell did not respond. Check the hook's position.");
        } catch (Problem e) {
            final RejectReason reason = e.reason();
            record(call, reason == null ? e.type().name() : reason.name(), e.getMessage() + ". " + e.remedy());
            throw e;
        }
    }

    private CommandResult send(Call call, Person person) {
        if (!person.scopes().contains(Scope.TRADE)) {
            throw new Problem(
                    ProblemType.NOT_ALLOWED, "the user who created the secret no longer has the right \"trade\"");
        }
        final Signal signal = call.body(Signal.class);
        if (replica.isBehind() && !SignalValidator.isClose(signal)) {
            throw Replica.notCurrent(); // a stop's distance would refer to an old price
        } else if (!inFlight.tryAcquire()) {
            throw new Problem(ProblemType.NOT_READY, MAX_IN_FLIGHT + " signals are already waiting for the cell");
        }
        try {
            return desk.send(
                    person,
                    replica.ask(host -> SignalValidator.validate(
                            host.state(), HookRoutes.find(host.state(), call.path("hook")), signal)),
                    OUTCOME_SECONDS);
        } finally {
            inFlight.release();
        }
    }

    private String record(Call call, String result, String detail) {
        final String body = new String(call.request().body(), StandardCharsets.UTF_8).replace(secret(call), "SECRET");
        received.add(
                call.path("hook"),
                call.request().from(),
                body.substring(0, Math.min(body.length(), MAX_LISTED_BODY)),
                result,
                detail.replace(secret(call), "SECRET"));
        return result;
    }
}
