package io.lockstep.venue.exchange.service;

import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.request.AccountKeys;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.exchange.request.Operation;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.ReceiveWindow;

/** Validates a request on arrival, executes it after the entry latency, and delivers its response after the response latency. */
public final class RequestPipeline {
    /** What a request does in the matching engine. */
    public interface Step {
        Outcome run(ReceiveWindow window) throws Refusal;
    }

    private final VenueTime time;
    private final Latency latency;
    private final OrderTable table;
    private final OrderRecorder recorder;
    private final Scheduler schedule = new Scheduler();
    private boolean ignoresDeadlines;
    private AccountKeys keys = AccountKeys.NONE;

    public RequestPipeline(VenueTime time, Latency latency, OrderTable table, OrderRecorder recorder) {
        this.time = time;
        this.latency = latency;
        this.table = table;
        this.recorder = recorder;
    }

    public void keys(AccountKeys newKeys) {
        keys = newKeys;
    }

    public void ignoreDeadlines() {
        ignoresDeadlines = true;
    }

    public boolean ignoresDeadlines() {
        return ignoresDeadlines;
    }

    public AccountKeys keys() {
        return keys;
    }

    /** A request that is looked at when it arrives, and does what it does when it is matched. */
    public void ask(Caller caller, Operation operation, Parameters parameters, Outcome.Answer answer, Step step) {
        try {
            final ReceiveWindow window = admit(caller, operation, parameters);
            enter(caller, answer, () -> step.run(window));
        } catch (Refusal refusal) {
            answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
    }

    public ReceiveWindow admit(Caller caller, Operation operation, Parameters parameters) throws Refusal {
        keys.requireSigned(caller);
        if (schedule.size() >= VenueLimits.WAITING_REQUESTS) {
            throw new Refusal(VenueError.SERVER_BUSY);
        }
        parameters.requireKnown(operation, caller.market());
        final ReceiveWindow window =
                ignoresDeadlines ? new ReceiveWindow(time.epochNs(), Long.MAX_VALUE) : ReceiveWindow.parse(parameters);
        window.checkOnArrival(time.epochNs());
        return window;
    }

    public PaperAccount account(Caller caller) throws Refusal {
        final PaperAccount account = table.openAccount(caller.apiKey());
        if (account == null) {
            throw new Refusal(VenueError.API_KEY_REFUSED);
        }
        return account;
    }

    /** What can be refused at its end. */
    public interface Action {
        Outcome run() throws Refusal;
    }

    public void enter(Caller caller, Outcome.Answer answer, Action action) {
        schedule.at(latency.entryAt(caller.lane(), time.monotonicNs()), () -> {
            Outcome outcome;
            try {
                outcome = action.run();
            } catch (Refusal refusal) {
                outcome = new Outcome.Refused(refusal.error());
            }
            answer(caller.lane(), answer, outcome);
            recorder.commit();
        });
    }

    public void onArrival(Lane lane, Runnable action) {
        schedule.at(latency.entryAt(lane, time.monotonicNs()), action);
    }

    /** An answer, too, is only scheduled here: what it tells is in the ledger before it leaves. */
    public void answer(Lane lane, Outcome.Answer answer, Outcome outcome) {
        deliver(lane, answer.prepare(outcome));
    }

    /** Runs something on its way to a connection when the response latency is over. */
    public void deliver(Lane lane, Runnable delivery) {
        schedule.at(latency.responseAt(lane, time.monotonicNs()), delivery);
    }

    /** Runs something so much later. */
    public void later(long delayNs, Runnable action) {
        schedule.at(time.monotonicNs() + delayNs, action);
    }

    /** What was said may be told from here on. */
    public void commit() {
        recorder.commit();
    }

    public void run() {
        schedule.run(time.monotonicNs());
    }

    public long nextDeadlineNs() {
        return schedule.nextNs();
    }
}
