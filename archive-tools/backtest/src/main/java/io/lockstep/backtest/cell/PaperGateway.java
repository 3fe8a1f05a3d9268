package io.lockstep.backtest.cell;

import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.LeaseGrantedDecoder;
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
import io.lockstep.venue.exchange.Market;
import io.lockstep.venue.exchange.PaperVenue;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The order gateway's core for one account, between the engine's outbox and the paper venue. It is the only one and never
 * dies, so its lease has no end.
 */
final class PaperGateway {
    static final int CELL = 1;

    private static final int GATEWAY = 1;
    private static final int FIRST_SOURCE = 10;
    private static final int WINDOW = 1 << 20;
    private static final int MAX_LEVERAGE = 20;
    private static final GateLimits LIMITS =
            new GateLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE, MAX_LEVERAGE);

    private final int accountId;
    private final VirtualLog log;
    private final DeferredOrders deferred;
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
    private boolean isTold;

    PaperGateway(
            int accountId,
            Market market,
            VirtualLog log,
            PaperVenue venue,
            DeferredOrders deferred,
            MarginMonitor margins) {
        this.deferred = deferred;
        this.margins = margins;
        this.accountId = accountId;
        this.log = log;
        writer = new LogWriter(FIRST_SOURCE + accountId, 1, WINDOW);
        ingress = log.open("GATEWAY:gateway-" + accountId, this::onMessage);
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
            throw new IllegalStateException("the gateway of account " + accountId + " does not begin to trade");
        }
        final var account = log.state().accounts().get(accountId);
        log.state().timers().cancel(account.expiryTimerId());
    }

    /** Whether the engine has told it something since it last worked, to which it may have an answer. */
    boolean isTold() {
        return isTold;
    }

    /** Does all that can be done now. */
    void work() {
        isTold = false;
        final long nowNs = log.nowNs();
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
        isTold = true;
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case PlaceOrderDecoder.TEMPLATE_ID ->
                deferred.send(PlaceRequest.of(place.wrapAndApplyHeader(buffer, offset, header)), this::send);
            case CancelAttemptDecoder.TEMPLATE_ID -> {
                cancel.wrapAndApplyHeader(buffer, offset, header);
                gateway.poll(nowNs); // the request is signed with the time of the latest poll
                gateway.onCancel(new AttemptId(cancel.shardId(), cancel.orderId(), cancel.attempt()));
            }
            case LeaseGrantedDecoder.TEMPLATE_ID -> {
                final var granted = new LeaseGrantedDecoder().wrapAndApplyHeader(buffer, offset, header);
                epoch = granted.epoch();
                shardsToCome = granted.shardCount();
            }
            case LeaseShardDecoder.TEMPLATE_ID ->
                onShard(VenueShard.of(new LeaseShardDecoder().wrapAndApplyHeader(buffer, offset, header)));
            default -> {} // a lease that has no end needs no more
        }
    }

    /** On candles the gateway is not polled regularly, so it first reads the balances that its risk gate compares with. */
    private void send(PlaceRequest request) {
        isTold = true;
        margins.revalue();
        gateway.poll(log.nowNs());
        gateway.onPlace(log.nowNs(), request);
    }

    private void onShard(VenueShard shard) {
        shards.add(shard);
        if (shards.size() == shardsToCome) {
            gateway.onLease(epoch, List.copyOf(shards), List.of());
        }
    }
}
