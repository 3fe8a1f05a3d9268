package io.lockstep.gatewayegress.conformance;

import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Drives a session one request at a time. Its clock advances in fixed steps, so that recorded traffic reproduces a run exactly. */
final class Probe implements VenueWire.Listener {
    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a venue may take to reflect a change in its events and lists. */
    static final long SETTLE_NS = 10 * SECOND_NS;

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long TIMEOUT_NS = 20 * SECOND_NS;

    interface Condition {
        boolean holds() throws CheckEnded;
    }

    final ProtocolSession session;
    final StreamedEvents events = new StreamedEvents();

    private final Environment environment;
    private long nowNs;
    private long deadlineNs;
    private boolean isInterruptible;
    private boolean dropsMessages;
    private boolean isCutDue;

    Probe(TestPlan plan, VenueAdapter adapter, VenueKey key, Environment environment, WireJournal journal) {
        this.environment = environment;
        nowNs = plan.startNs();
        final SessionSettings settings = new SessionSettings(
                plan.shard().venue(), plan.cell(), SETTLE_NS, SECOND_NS / 2, true, plan.isTestnet());
        session = adapter.openSession(settings, key, _ -> environment.open(this), journal, events);
        session.shards(List.of(plan.shard()));
    }

    long nowNs() {
        return nowNs;
    }

    /** Starts a phase whose waits fail after this long. */
    void limit(long durationNs, boolean interruptible) {
        deadlineNs = nowNs + durationNs;
        isInterruptible = interruptible;
        dropsMessages = false;
    }

    private void step() throws CheckEnded {
        if (isInterruptible && environment.isInterrupted()) {
            throw CheckEnded.failed("interrupted");
        }
        if (nowNs >= deadlineNs) {
            throw CheckEnded.failed("the time limit was reached");
        }
        nowNs += STEP_NS;
        if (isCutDue) {
            isCutDue = false;
            dropsMessages = false;
            session.onClosed(nowNs, Channel.ORDERS);
        }
        environment.advanceTo(nowNs);
        session.onTimer(nowNs);
    }

    /** Returns whether the condition came true in time. */
    boolean await(long durationNs, Condition condition) throws CheckEnded {
        final long untilNs = nowNs + durationNs;
        do {
            step();
            if (condition.holds()) {
                return true;
            }
        } while (nowNs < untilNs);
        return false;
    }

    void pause(long durationNs) throws CheckEnded {
        await(durationNs, () -> false);
    }

    /** Waits for a condition that sends requests. */
    boolean eventually(Condition condition) throws CheckEnded {
        final long untilNs = nowNs + SETTLE_NS;
        while (!condition.holds()) {
            if (nowNs >= untilNs) {
                return false;
            }
            pause(RETRY_NS);
        }
        return true;
    }

    void awaitReady() throws CheckEnded {
        if (!await(TIMEOUT_NS, session::isReady)) {
            throw CheckEnded.failed(
                    "cannot open a session: " + session.figures(nowNs).condition());
        }
    }

    /** Sends a request, and again while the session reports that it sent nothing. */
    <T> VenueAnswer<T> ask(Consumer<Consumer<VenueAnswer<T>>> request) throws CheckEnded {
        final List<VenueAnswer<T>> answers = new ArrayList<>();
        final boolean wasSent = eventually(() -> {
            awaitReady();
            answers.clear();
            request.accept(answers::add);
            if (!await(TIMEOUT_NS, () -> !answers.isEmpty())) {
                throw CheckEnded.failed("a request got no response");
            }
            return !(answers.getFirst() instanceof VenueAnswer.Refused<T> refused
                    && VenueSession.isNotSent(refused.code()));
        });
        if (!wasSent) {
            throw CheckEnded.failed(describe(answers.getFirst()));
        }
        return answers.getFirst();
    }

    /** For a request without which a test cannot continue. */
    <T> T get(String what, Consumer<Consumer<VenueAnswer<T>>> request) throws CheckEnded {
        return value(what, ask(request));
    }

    static <T> T value(String what, VenueAnswer<T> answer) throws CheckEnded {
        if (answer instanceof VenueAnswer.Ok<T>(var value)) {
            return value;
        }
        throw CheckEnded.failed(what + ": " + describe(answer));
    }

    static String describe(VenueAnswer<?> answer) {
        return switch (answer) {
            case VenueAnswer.Ok<?> _ -> "accepted";
            case VenueAnswer.Refused<?> refused -> "rejected with " + refused.code() + " " + refused.message();
            case VenueAnswer.Unknown<?> unknown -> unknown.why();
        };
    }

    /** Loses all web socket messages from the venue until the next {@link #reconnect}. */
    void dropMessages() {
        dropsMessages = true;
    }

    void reconnect() throws CheckEnded {
        isCutDue = true;
        awaitReady();
    }

    @Override
    public void onOpened(long receivedNs, Channel channel) {
        session.onOpened(nowNs, channel);
    }

    @Override
    public void onClosed(long receivedNs, Channel channel) {
        session.onClosed(nowNs, channel);
    }

    @Override
    public void onFailed(long receivedNs, Channel channel, int status, String cause) {
        session.onFailed(nowNs, channel, status, cause);
    }

    @Override
    public void onPinged(long receivedNs, Channel channel) {
        session.onPinged(nowNs, channel);
    }

    @Override
    public void onText(long receivedNs, Channel channel, CharSequence text) {
        if (!dropsMessages) {
            session.onText(nowNs, channel, text);
        }
    }

    @Override
    public void onRest(long receivedNs, long requestId, VenueWire.RestAnswer answer) {
        session.onRest(nowNs, requestId, answer);
    }
}
