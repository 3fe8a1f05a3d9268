package io.lockstep.backtest.cell;

import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.LeaseGrantedDecoder;
import io.lockstep.codecs.outbox.LeaseLeverageDecoder;
import io.lockstep.codecs.outbox.LeaseShardDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.gatewayegress.account.AccountGateway;
import io.lockstep.gatewayegress.account.AccountSettings;
import io.lockstep.gatewayegress.account.GatewayStatistics;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.SentAttempts;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.risk.GateLimits;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.listing.Market;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The order gateway's core for one account, between the engine's outbox and the paper venue. It is the only one and never
 * dies, so its lease has no end.
 */
final class PaperGateway {
    /** An event in the session's inbox that reports to the engine itself. */
    @FunctionalInterface
    interface DirectEvent extends Runnable {}

    static final int CELL = 1;

    /** A gateway reacts to requests and events at once. Polling only serves its timers, of which this is the shortest. */
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** After this long without input, all its retries and comparisons are over and it is no longer polled. */
    private static final long BUSY_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int GATEWAY = 1;
    private static final int FIRST_SOURCE = 10;
    private static final int WINDOW = 1 << 20;

    private static final GateLimits LIMITS =
            new GateLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE, UsdmSettings.LEVERAGE_MAX);

    private final int accountId;
    private final VirtualLog log;
    private final DeferredOrders deferred;
    private final Consumer<PlaceRequest> sender;
    private final MarginMonitor margins;
    private final LogWriter writer;
    private final LogWriter.Ingress ingress;
    private final AssetRiskGate gate;
    private final AccountGateway gateway;
    private final PaperSession session;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final CancelAttemptDecoder cancel = new CancelAttemptDecoder();
    private final List<VenueShard> shards = new ArrayList<>();
    private int shardsToCome;
    private long epoch;
    private boolean hasWork;
    private long nextPollNs = Long.MAX_VALUE;
    private long busyUntilNs;

    PaperGateway(
            int accountId,
            Market market,
            VirtualLog log,
            PaperVenue venue,
            DeferredOrders deferred,
            DirectOrders direct,
            MarginMonitor margins) {
        sender = request -> direct.send(request, this);
        this.deferred = deferred;
        this.margins = margins;
        this.accountId = accountId;
        this.log = log;
        writer = new LogWriter(FIRST_SOURCE + accountId, 1, WINDOW);
        ingress = log.openGateway(this::onMessage);
        gate = new AssetRiskGate(KillFiles.none(accountId), LIMITS);
        session = new PaperSession(venue, market, CELL, "account-" + accountId);
        gateway = new AccountGateway(
                accountId,
                GATEWAY,
                new AccountSettings(CELL, 0, 0, 0, false),
                SentAttempts.NONE,
                gate,
                writer,
                new GatewayStatistics(),
                session::open);
    }

    /** Why it sends nothing any more; null where it does. */
    @Nullable
    String closedBecause() {
        return gate.closedBecause();
    }

    @Nullable
    String lastShortfall() {
        return gate.lastShortfall();
    }

    int accountId() {
        return accountId;
    }

    PaperSession session() {
        return session;
    }

    /** Takes the account, whose shards the engine must know by now. */
    void start() {
        writer.onSessionOpened(log.nowNs());
        work();
        writer.commit(
                writer.begin(new LeaseRequestEncoder()).accountId(accountId).gatewayId(GATEWAY));
        work();
        if (!gateway.isTrading()) {
            throw new IllegalStateException("the gateway of account " + accountId + " did not become ready");
        }
        final var account = log.state().accounts().get(accountId);
        log.state().timers().cancel(account.expiryTimerId());
    }

    /** Processes what the venue and the engine have sent. */
    void workIfNeeded() {
        for (Runnable event = session.inbox().poll();
                event != null;
                event = session.inbox().poll()) {
            if (event instanceof DirectEvent) {
                flush(); // the gateway's reports of earlier events come first
            } else {
                hasWork = true;
            }
            event.run();
        }
        flush();
        if (log.nowNs() >= nextPollNs) {
            work();
        }
    }

    private void flush() {
        if (hasWork) {
            busyUntilNs = log.nowNs() + BUSY_NS;
            work();
        }
    }

    /** Does all that can be done now. */
    private void work() {
        hasWork = false;
        final long nowNs = log.nowNs();
        nextPollNs = nowNs < busyUntilNs ? nowNs + POLL_NS : Long.MAX_VALUE;
        gateway.poll(nowNs);
        while (writer.poll(nowNs, ingress) > 0) {
            log.deliver();
            gateway.poll(nowNs);
        }
    }

    private void onMessage(DirectBuffer buffer, int offset, int length) {
        final long nowNs = log.nowNs();
        if (writer.onMessage(nowNs, buffer, offset)) {
            return;
        }
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case PlaceOrderDecoder.TEMPLATE_ID -> {
                if (place.wrapAndApplyHeader(buffer, offset, header).accountId() == accountId) {
                    deferred.send(PlaceRequest.of(place), sender);
                }
            }
            case CancelAttemptDecoder.TEMPLATE_ID -> {
                if (cancel.wrapAndApplyHeader(buffer, offset, header).accountId() == accountId) {
                    onCancel(cancel);
                }
            }
            case LeaseGrantedDecoder.TEMPLATE_ID -> {
                final var granted = new LeaseGrantedDecoder().wrapAndApplyHeader(buffer, offset, header);
                if (granted.accountId() == accountId) {
                    epoch = granted.epoch();
                    shardsToCome = granted.shardCount();
                }
            }
            case LeaseShardDecoder.TEMPLATE_ID -> {
                final var shard = new LeaseShardDecoder().wrapAndApplyHeader(buffer, offset, header);
                if (shard.accountId() == accountId) {
                    onShard(VenueShard.of(shard));
                }
            }
            case LeaseLeverageDecoder.TEMPLATE_ID ->
                hasWork |= gateway.extras().onMessage(nowNs, header, buffer, offset);
            default -> {} // a lease that has no end needs no more
        }
    }

    /** An idle gateway is not polled, so it first reads the balances that its risk gate compares with. */
    void send(PlaceRequest request) {
        hasWork = true;
        margins.revalue();
        gateway.poll(log.nowNs());
        session.reportDirectFills();
        gateway.onPlace(log.nowNs(), request);
    }

    private void onCancel(CancelAttemptDecoder request) {
        final SyntheticOrder order = log.state().orders().find(request.orderId());
        if (order == null
                || order.attempt().number() != request.attempt()
                || order.attempt().state().isFinal()) {
            return; // it ended with the reports that followed its acceptance
        }
        final AttemptId id = new AttemptId(request.shardId(), request.orderId(), request.attempt());
        deferred.cancel(id, () -> {
            hasWork = true;
            gateway.poll(log.nowNs()); // the request is signed with the time of the latest poll
            gateway.onCancel(id);
        });
    }

    private void onShard(VenueShard shard) {
        shards.add(shard);
        if (shards.size() == shardsToCome) {
            gateway.onLease(epoch, List.copyOf(shards), List.of());
        }
    }
}
