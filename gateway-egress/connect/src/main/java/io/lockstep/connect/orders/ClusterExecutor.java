package io.lockstep.connect.orders;

import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.input.LogInput;
import io.lockstep.commands.session.CommandSender;
import io.lockstep.commands.session.Gate;
import io.lockstep.commands.session.SendResult;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.connect.runtime.CellLog;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.connect.runtime.StreamWatchdog;
import io.lockstep.events.Cursor;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Sends intents to the cluster, and takes each result from the log. A command enters the log with a digest of its intent's id, and is
 * sent only when all earlier commands of the source have been read and none has that digest. If two processes race, the engine accepts
 * one command for each sequence number, and the loser checks again.
 */
final class ClusterExecutor implements IntentExecutor {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final LogInput NEVER_SENT = _ -> {
        throw new IllegalStateException("a barrier sends no command");
    };

    private final CommandSender sender;
    private final CommandHistory history;
    private final EventStream stream;
    private final CommandValidator validator;
    private volatile @Nullable Exception streamFailure;

    /** Returns when the log has been read up to the present. */
    ClusterExecutor(OrderSettings settings, CellLog log, StreamStart start) throws IOException {
        sender = log.sender(settings.principal(), settings.sourceId());
        history = new CommandHistory(settings.sourceId(), start);
        final LiveEventStream live = log.openLive(start, "kafka-orders");
        stream = log.withArchive(live, start);
        validator = new CommandValidator(new EngineQueries(live::ask), Conventions.JSON, ProcessClock::epochNs);
        Thread.ofPlatform().daemon().name("command-history").start(this::follow);
        try {
            barrier();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void follow() {
        try {
            stream.run(history);
        } catch (IOException | RuntimeException e) {
            streamFailure = e;
        }
    }

    @Override
    public IntentResult execute(Intent intent) throws IOException {
        final long writerId = intent.writerId();
        while (history.find(writerId) == null) {
            final Instant now = EpochNanos.toInstant(ProcessClock.epochNs());
            if (!now.isBefore(intent.expiresAt())) {
                return IntentResult.expired(intent, history.progress().cell(), now);
            }
            final long deadlineNs = System.nanoTime()
                    + Math.min(
                            TIMEOUT_NS,
                            Duration.between(now, intent.expiresAt()).toNanos());
            try {
                send(writerId, validator.validate(intent.command()).input(), deadlineNs);
            } catch (InvalidCommandException e) {
                return IntentResult.rejected(intent, e, history.progress().cell(), now);
            }
        }
        return IntentResult.of(intent, Objects.requireNonNull(history.find(writerId)));
    }

    /** When this returns, the history has the command, or this attempt can no longer reach the log. */
    private void send(long writerId, LogInput input, long deadlineNs) throws IOException {
        final SendResult result = sender.send(writerId, input, deadlineNs, lastSequence -> {
            if (history.progress().lastSequence() < lastSequence) {
                return Gate.Decision.WAIT;
            }
            return history.find(writerId) == null ? Gate.Decision.SEND : Gate.Decision.SKIP;
        });
        if (result instanceof SendResult.Answered) {
            awaitLog(() -> history.find(writerId) != null);
        } else if (!(result instanceof SendResult.Skipped)) {
            barrier();
        }
    }

    /** Takes the source over from all earlier sessions, and waits until the history has seen that happen. */
    private void barrier() throws IOException {
        final long marker = RANDOM.nextLong();
        final SendResult result =
                sender.send(marker, NEVER_SENT, System.nanoTime() + TIMEOUT_NS, _ -> Gate.Decision.SKIP);
        requireStream();
        if (!(result instanceof SendResult.Skipped)) {
            throw new IOException(
                    "the cluster did not respond within 15 s: check that it has a leader, and the settings"
                            + " members, egress-host and kafka.orders.principal");
        }
        awaitLog(() -> history.progress().writerId() == marker);
    }

    /** The timeout restarts while the stream replays entries older than this call, which can take long after an outage. */
    private void awaitLog(BooleanSupplier condition) throws IOException {
        final long calledNs = ProcessClock.epochNs();
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        long position = history.progress().position();
        while (!condition.getAsBoolean()) {
            requireStream();
            final CommandHistory.Progress progress = history.progress();
            if (progress.position() > position && progress.timeNs() < calledNs) {
                position = progress.position();
                deadlineNs = System.nanoTime() + TIMEOUT_NS;
            } else if (System.nanoTime() - deadlineNs > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new IOException(
                        "a command that the cluster acknowledged did not appear in the log within 15 s: check"
                                + " that no other process uses kafka.orders.source-id, and the members' setting max-readers");
            }
            sender.poll();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private void requireStream() throws IOException {
        final Exception failure = streamFailure;
        if (failure != null) {
            throw new IOException("cannot read the log", failure);
        }
        StreamWatchdog.requireProgress(stream);
    }

    @Override
    public StoredCursor checkpoint(LongPredicate isReported) throws IOException {
        requireStream();
        return history.checkpoint(isReported);
    }

    @Override
    public void acknowledge(StoredCursor stored) {
        stream.acknowledge(new Cursor(stored.position(), stored.index()));
    }

    @Override
    public long logTimeNs() {
        return history.progress().timeNs();
    }

    @Override
    public void poll() {
        sender.poll();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(sender, stream);
    }
}
