package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AccountBudget;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.ResolveRequest;
import io.lockstep.gatewayegress.outbox.SentAttempts;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.risk.AssetRiskGate.Refusal;
import io.lockstep.gatewayegress.venue.UnreadableItem;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.io.IOException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends an attempt, once: past the gate, and written into the journal before. Each ends in one of four ways. */
final class Sender {
    interface Outcome {
        /** It leaves now; one of the others follows. */
        void onSend(AttemptId id, long quantityLots);

        /**
         * It never left this process.
         *
         * @param cause why not
         */
        void onNotSent(AttemptId id, NotSentCause cause);

        void onAccepted(AttemptId id, VenueOrder order);

        /** Nothing leaves from now on. */
        void onGateClosed();

        /** @param venueCode the venue's error code */
        void onRejected(AttemptId id, int venueCode);

        /** It may have reached the venue; until its receive window is over it may still do so. */
        void onInDoubt(AttemptId id, long deadlineNs);
    }

    private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

    private final VenueSession session;
    private final SentAttempts journal;
    private final AssetRiskGate gate;
    private final GatewayStatistics statistics;
    private final Outcome outcome;
    private final UnreadableItems unreadable;
    private final Refusals refusals = new Refusals();
    private boolean isClosedTold;

    Sender(
            VenueSession session,
            SentAttempts journal,
            AssetRiskGate gate,
            GatewayStatistics statistics,
            Outcome outcome,
            UnreadableItems unreadable) {
        this.unreadable = unreadable;
        this.session = session;
        this.journal = journal;
        this.gate = gate;
        this.statistics = statistics;
        this.outcome = outcome;
    }

    /** A new lease: who holds it has not been told yet that the gate is closed. */
    void onLease() {
        isClosedTold = false;
    }

    boolean isDiskNearlyFull() {
        return gate.isDiskNearlyFull();
    }

    Refusals refusals() {
        return refusals;
    }

    void onReconciled(long nowNs) {
        gate.onReconciled(nowNs);
    }

    void onBudget(AccountBudget budget, Predicate<AttemptId> isAtVenue) {
        gate.budget().onBudget(budget, isAtVenue);
    }

    void onTrade(AttemptId id, VenueShard shard, VenueTrade trade) {
        gate.budget().onFill(id, trade.quantityLots());
        gate.onTrade(shard, trade);
    }

    void send(long nowNs, PlaceRequest request, @Nullable VenueShard shard) {
        trySending(nowNs, request, shard);
        tellIfClosed();
    }

    /** Nothing leaves any more. */
    void stop(String why) {
        LOG.error("the pre-trade check has stopped all orders except closing ones: {}", gate.trip(why));
        tellIfClosed();
    }

    /** Under the current lease. */
    boolean hasReportedClosedGate() {
        return isClosedTold;
    }

    private void tellIfClosed() {
        if (gate.isClosed() && !isClosedTold) {
            outcome.onGateClosed();
        }
        isClosedTold = gate.isClosed();
    }

    private void trySending(long nowNs, PlaceRequest request, @Nullable VenueShard shard) {
        if (shard == null) {
            notSent(request, Refusal.of(NotSentCause.NOT_READY));
            return;
        }
        gate.onContract(shard, session.contractUnits(shard));
        final Refusal refusal = gate.refusal(nowNs, request, shard);
        if (refusal != null) {
            notSent(request, refusal);
            return;
        }
        final UnreadableItem item = unreadable.obstacle(shard);
        if (item != null && !gate.isExit(request, shard)) {
            notSent(request, new Refusal(NotSentCause.EXITS_ONLY, "the venue lists " + item));
            return;
        }
        refusals.at(nowNs);
        try {
            journal.beforeSend(request.id());
        } catch (IOException e) {
            notSent(request, gate.onJournalFailed(e));
            return;
        }
        gate.count(nowNs, request, shard);
        statistics.sent(request);
        outcome.onSend(request.id(), request.quantityLots());
        session.place(nowNs, request, shard, answer -> onAnswer(request, shard, answer));
    }

    private void notSent(PlaceRequest request, Refusal refusal) {
        // A line for each would take the rest of a full disk.
        if (refusal.cause() != NotSentCause.EXITS_ONLY || !isDiskNearlyFull()) {
            LOG.warn("{} not sent: {}", request.id(), refusal.text());
        }
        statistics.notSent();
        outcome.onNotSent(request.id(), refusal.cause());
    }

    private void onAnswer(PlaceRequest request, VenueShard shard, VenueAnswer<VenueOrder> answer) {
        final AttemptId id = request.id();
        switch (answer) {
            case VenueAnswer.Ok<VenueOrder>(var order) -> {
                refusals.setKeyRejection("");
                outcome.onAccepted(id, order);
            }
            case VenueAnswer.Refused<VenueOrder>(var code, var message) -> {
                if (VenueSession.isNotSent(code)) {
                    outcome.onNotSent(
                            id, code == VenueSession.NOT_CONNECTED ? NotSentCause.DISCONNECTED : NotSentCause.of(code));
                } else {
                    refusals.tell(id, code, message);
                    if (session.isKeyRejected(code)) {
                        refusals.setKeyRejection("the venue rejects the API key's orders: " + code + " " + message);
                    } else if (!request.postOnly()) {
                        refusals.suspect(shard);
                    }
                    outcome.onRejected(id, code);
                }
            }
            case VenueAnswer.Unknown<VenueOrder>(var why) -> {
                LOG.warn("{} is in doubt: {}", id, why);
                statistics.doubted();
                outcome.onInDoubt(id, request.deadlineNs());
            }
        }
    }

    void onGranted(long grantedNs) {
        journal.onLease(grantedNs);
    }

    /** For an attempt that was given to this gateway. */
    boolean provesNotSent(ResolveRequest request) {
        return journal.provesNotSent(request.id(), request.committedTimeNs());
    }
}
