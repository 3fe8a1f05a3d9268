package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.log.LeaseReleaseEncoder;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.OutboxResumeEncoder;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.LeaseBudgetDecoder;
import io.lockstep.codecs.outbox.LeaseGrantedDecoder;
import io.lockstep.codecs.outbox.LeaseOrderDecoder;
import io.lockstep.codecs.outbox.LeaseOrderIdsDecoder;
import io.lockstep.codecs.outbox.LeaseRefusedDecoder;
import io.lockstep.codecs.outbox.LeaseRenewedDecoder;
import io.lockstep.codecs.outbox.LeaseShardDecoder;
import io.lockstep.codecs.outbox.MarginMode;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.RenewalRequestedDecoder;
import io.lockstep.codecs.outbox.ResolveOrderDecoder;
import io.lockstep.gatewayegress.discovery.Election;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.wire.ShardMarginModes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * One account's outbox, as its gateway reads it: asks for the lease where it may, keeps it, gives it back where another
 * is elected, takes entries in their order and each once, and asks again for what was missed. No socket, thread or clock
 * inside.
 */
public final class OutboxReader {
    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RENEW_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RESUME_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A lease that could not be renewed for so long is not used any more, whatever the engine thinks. */
    private static final long UNRENEWED_NS = TimeUnit.SECONDS.toNanos(4);

    /** A standby's interval while the holder may have failed: after a leader change, or after it has missed a renewal. */
    private static final long QUICK_ASK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** After this long without a renewal, an unknown order at the venue may be a successor's. */
    private static final long EXCLUSIVE_NS = Leases.MIN_SILENCE_NS - RENEW_NS;

    private static final long NONE = 0;

    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final LeaseRenewedDecoder renewed = new LeaseRenewedDecoder();
    private final RenewalRequestedDecoder renewalRequested = new RenewalRequestedDecoder();
    private final int accountId;
    private final int gatewayId;
    private final VenueEnvironment environment;
    private final Election election;
    private final LogWriter writer;
    private final OutboxListener listener;
    private final LeaseRequestEncoder leaseRequest = new LeaseRequestEncoder();
    private final LeaseRenewEncoder leaseRenew = new LeaseRenewEncoder();
    private final LeaseReleaseEncoder leaseRelease = new LeaseReleaseEncoder();
    private final OutboxResumeEncoder outboxResume = new OutboxResumeEncoder();

    private final Map<Integer, VenueShard> shards = new LinkedHashMap<>();
    private final List<AttemptId> onBook = new ArrayList<>();
    private int shardsToCome;
    private long ordersToCome;
    private long epoch = NONE;
    private boolean held;
    private boolean isHeldByAnother;
    private long taken;
    private long askedNs;
    private long asked;
    private long quickUntilNs;
    private long holderExpiresNs;
    private long holderSeenNs;
    private long renewAskedNs;
    private long renewedNs;
    private long resumeAskedNs;
    private long resumes;

    public OutboxReader(
            int accountId,
            int gatewayId,
            VenueEnvironment environment,
            Election election,
            LogWriter writer,
            OutboxListener listener) {
        this.environment = environment;
        this.accountId = accountId;
        this.gatewayId = gatewayId;
        this.election = election;
        this.writer = writer;
        this.listener = listener;
    }

    /** Of the present lease; 0 is none. */
    public long epoch() {
        return held ? epoch : NONE;
    }

    /** Whether the latest response to a lease request was that another gateway has the lease. */
    public boolean isHeldByAnother() {
        return isHeldByAnother;
    }

    public int accountId() {
        return accountId;
    }

    /** How often entries had to be asked for again. */
    public long resumes() {
        return resumes;
    }

    /** Asks, renews, gives up, as it is time. */
    public void onTimer(long nowNs) {
        if (held && listener.history().isUnreported()) {
            if (nowNs - renewedNs > EXCLUSIVE_NS) {
                listener.history().discardFindings(); // the next lease finds a lost order again
            }
            end();
        }
        if (!writer.isConnected() || !writer.hasRoom(2)) {
            loseUnrenewed(nowNs);
            return;
        }
        if (!held) {
            final long intervalNs = isHeldByAnother && nowNs < quickUntilNs ? QUICK_ASK_NS : ASK_NS;
            // A question that has not come through is sent again by the writer; each that does is granted anew.
            if (election.mayAsk() && nowNs - askedNs > intervalNs && writer.acknowledged() >= asked) {
                askedNs = nowNs;
                writer.begin(leaseRequest)
                        .accountId(accountId)
                        .gatewayId(gatewayId)
                        .supportsOwnerTags((short) 1)
                        .environment(environment);
                listener.history().describe(leaseRequest);
                listener.extras().describe(leaseRequest);
                asked = writer.commit(leaseRequest);
            }
            return;
        }
        if (election.mustYield()) {
            release();
            return;
        }
        if (listener.extras().pollStatus(nowNs) || nowNs - renewAskedNs > RENEW_NS) {
            renewAskedNs = nowNs;
            renew();
        }
        loseUnrenewed(nowNs);
    }

    /** Renews the lease before that is due, if this gateway has it. */
    public void renewNow() {
        if (held && writer.isConnected() && writer.hasRoom(2)) {
            renew();
        }
    }

    private void renew() {
        final List<Integer> killed = listener.killedShards();
        final LeaseRenewEncoder.KillFilesEncoder files = writer.begin(leaseRenew)
                .accountId(accountId)
                .supportsOwnerTags((short) 1)
                .environment(environment)
                .epoch(epoch)
                .acknowledgedSequence(taken)
                .killFilesCount(killed.size());
        for (int i = 0; i < killed.size(); i++) {
            files.next().shardId(killed.get(i));
        }
        listener.extras().describe(leaseRenew);
        writer.commit(leaseRenew);
    }

    /** Another session: whatever lease the old one had has ended, or ends now. */
    public void onSessionOpened(long nowNs) {
        lose();
        askedNs = nowNs - ASK_NS - 1;
    }

    /** The engine withholds new orders until the holder renews, or a standby takes over. */
    public void onNewLeader(long nowNs) {
        renewAskedNs = nowNs - RENEW_NS - 1;
        quickUntilNs = nowNs + Leases.MIN_SILENCE_NS;
    }

    /** Gives the lease back, in good order. */
    public void release() {
        if (held && writer.hasRoom(1)) {
            listener.onRelease();
            writer.commit(writer.begin(leaseRelease).accountId(accountId).epoch(epoch));
        }
        lose();
    }

    /** @return whether the message was for this account */
    public boolean onMessage(long nowNs, MessageHeaderDecoder header, DirectBuffer buffer, int offset) {
        return switch (header.templateId()) {
            case PlaceOrderDecoder.TEMPLATE_ID -> onPlace(nowNs, place.wrapAndApplyHeader(buffer, offset, header));
            case CancelAttemptDecoder.TEMPLATE_ID ->
                onCancel(nowNs, new CancelAttemptDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ResolveOrderDecoder.TEMPLATE_ID ->
                onResolve(nowNs, new ResolveOrderDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LeaseGrantedDecoder.TEMPLATE_ID ->
                onGranted(nowNs, new LeaseGrantedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LeaseOrderIdsDecoder.TEMPLATE_ID ->
                onOrderIds(new LeaseOrderIdsDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LeaseBudgetDecoder.TEMPLATE_ID ->
                onBudget(new LeaseBudgetDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LeaseShardDecoder.TEMPLATE_ID ->
                onShard(nowNs, new LeaseShardDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LeaseOrderDecoder.TEMPLATE_ID ->
                onOrder(nowNs, new LeaseOrderDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LeaseRenewedDecoder.TEMPLATE_ID ->
                onRenewed(nowNs, renewed.wrapAndApplyHeader(buffer, offset, header));
            case RenewalRequestedDecoder.TEMPLATE_ID ->
                onRenewalRequested(renewalRequested.wrapAndApplyHeader(buffer, offset, header));
            case LeaseRefusedDecoder.TEMPLATE_ID ->
                onRefused(nowNs, new LeaseRefusedDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> listener.extras().onMessage(nowNs, header, buffer, offset);
        };
    }

    private boolean onGranted(long nowNs, LeaseGrantedDecoder message) {
        if (message.accountId() != accountId) {
            return false;
        }
        lose();
        epoch = message.epoch();
        isHeldByAnother = false;
        taken = 0;
        shards.clear();
        onBook.clear();
        listener.onGranted(message.expiresNs() - Leases.DURATION_NS);
        shardsToCome = message.shardCount();
        ordersToCome = message.orderCount();
        renewedNs = nowNs;
        beginIfComplete(nowNs);
        return true;
    }

    private boolean onBudget(LeaseBudgetDecoder message) {
        if (message.accountId() != accountId) {
            return false;
        }
        listener.onBudget(AccountBudget.of(message));
        return true;
    }

    private boolean onOrderIds(LeaseOrderIdsDecoder message) {
        if (message.accountId() == accountId) {
            listener.history().onOrderIds(message.epoch(), message.highestOrderId());
        }
        return message.accountId() == accountId;
    }

    private boolean onShard(long nowNs, LeaseShardDecoder message) {
        if (message.accountId() != accountId || message.epoch() != epoch) {
            return message.accountId() == accountId;
        }
        final VenueShard shard = VenueShard.of(message);
        final boolean isNew = shards.put(shard.shardId(), shard) == null;
        final MarginMode mode = ShardMarginModes.of(message);
        if (isNew && mode != MarginMode.NULL_VAL) { // a repetition may predate a change that this gateway has made
            listener.extras().onMarginMode(shard, mode == MarginMode.ISOLATED);
        }
        if (held) {
            listener.onShard(shard);
        } else {
            beginIfComplete(nowNs);
        }
        return true;
    }

    private boolean onOrder(long nowNs, LeaseOrderDecoder message) {
        if (message.accountId() != accountId || message.epoch() != epoch || held) {
            return message.accountId() == accountId;
        }
        onBook.add(new AttemptId(message.shardId(), message.orderId(), message.attempt(), OwnerTags.ofOutput(message)));
        beginIfComplete(nowNs);
        return true;
    }

    /** A grant of which a part got lost never completes: the lease is asked for again. */
    private void beginIfComplete(long nowNs) {
        if (shards.size() == shardsToCome && onBook.size() == ordersToCome) {
            held = true;
            renewAskedNs = nowNs;
            listener.extras().onLease(this::renew);
            listener.onLease(epoch, List.copyOf(shards.values()), List.copyOf(onBook));
        }
    }

    private boolean onRenewed(long nowNs, LeaseRenewedDecoder message) {
        if (message.accountId() == accountId && held && message.epoch() == epoch) {
            renewedNs = nowNs;
            if (message.lastSequence() > taken || message.shardCount() > shards.size()) {
                askToResume(nowNs);
            } else {
                listener.onOutboxComplete();
            }
        }
        return message.accountId() == accountId;
    }

    private boolean onRenewalRequested(RenewalRequestedDecoder message) {
        if (message.accountId() == accountId && message.epoch() == epoch) {
            renewNow();
        }
        return message.accountId() == accountId;
    }

    private boolean onRefused(long nowNs, LeaseRefusedDecoder message) {
        if (message.accountId() == accountId && message.epoch() != epoch) {
            lose();
            isHeldByAnother = message.holderGatewayId() != gatewayId && message.holderGatewayId() != Account.NO_GATEWAY;
            if (message.expiresNs() != holderExpiresNs) {
                holderExpiresNs = message.expiresNs();
                holderSeenNs = nowNs;
            } else if (nowNs - holderSeenNs > RENEW_NS + QUICK_ASK_NS) {
                quickUntilNs = Math.max(quickUntilNs, nowNs + ASK_NS);
            }
        }
        return message.accountId() == accountId;
    }

    private boolean onPlace(long nowNs, PlaceOrderDecoder m) {
        if (m.accountId() == accountId && take(nowNs, m.epoch(), m.sequence(), m.previousSequence())) {
            listener.onPlace(nowNs, PlaceRequest.of(m));
        }
        return m.accountId() == accountId;
    }

    private boolean onCancel(long nowNs, CancelAttemptDecoder m) {
        if (m.accountId() == accountId && take(nowNs, m.epoch(), m.sequence(), m.previousSequence())) {
            listener.onCancel(new AttemptId(m.shardId(), m.orderId(), m.attempt(), OwnerTags.ofOutput(m)));
        }
        return m.accountId() == accountId;
    }

    private boolean onResolve(long nowNs, ResolveOrderDecoder m) {
        if (m.accountId() == accountId && take(nowNs, m.epoch(), m.sequence(), m.previousSequence())) {
            listener.onResolve(new ResolveRequest(
                    new AttemptId(m.shardId(), m.orderId(), m.attempt(), OwnerTags.ofOutput(m)),
                    m.placedByGatewayId(),
                    m.placedEpoch(),
                    m.committedTimeNs(),
                    FutureAttempts.deadlineNs(nowNs, m.committedTimeNs(), m.deadlineNs())));
        }
        return m.accountId() == accountId;
    }

    /** Whether an entry is the next one: neither taken before, nor with one missing in front of it. */
    private boolean take(long nowNs, long entryEpoch, long sequence, long previousSequence) {
        if (!held || entryEpoch != epoch || sequence <= taken) {
            return false;
        }
        if (previousSequence > taken) {
            askToResume(nowNs);
            return false;
        }
        taken = sequence;
        return true;
    }

    private void askToResume(long nowNs) {
        if (nowNs - resumeAskedNs > RESUME_NS && writer.isConnected() && writer.hasRoom(1)) {
            resumeAskedNs = nowNs;
            resumes++;
            writer.commit(
                    writer.begin(outboxResume).accountId(accountId).epoch(epoch).acknowledgedSequence(taken));
        }
    }

    private void loseUnrenewed(long nowNs) {
        if (held && nowNs - renewedNs > UNRENEWED_NS) {
            lose();
        }
    }

    private void lose() {
        if (held) {
            listener.history().discardFindings();
        }
        end();
    }

    private void end() {
        if (held) {
            held = false;
            listener.onLeaseLost();
        }
        epoch = NONE;
    }
}
