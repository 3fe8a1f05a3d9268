package io.lockstep.benchmarks.connect;

import io.lockstep.benchmarks.cluster.BenchCluster;
import io.lockstep.benchmarks.cluster.ClusterLog;
import io.lockstep.benchmarks.workload.AcceptingVenue;
import io.lockstep.benchmarks.workload.EngineSetup;
import io.lockstep.benchmarks.workload.RandomWalkMarket;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.wire.OutputSink;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/** Writes orders into a cluster's log. Each is accepted and filled, so that it yields the usual order and ledger events. */
public final class OrderFlow implements OutputSink, AutoCloseable {
    /** From the command and its decision to the fill, posting, position and balances. */
    static final int EVENTS_PER_ORDER = 15;

    private static final int INSTRUMENTS = 4;
    private static final int MAX_OPEN_ORDERS = 32;
    private static final long UPKEEP_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long FEE_UNITS = 1_234;

    private record Placed(long orderId, int shard, Side side, long priceTicks, long quantityLots) {}

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final AcceptingVenue reports = new AcceptingVenue();
    private final RandomWalkMarket market = new RandomWalkMarket(INSTRUMENTS);
    private final Queue<Placed> placed = new ArrayDeque<>();
    private final ClusterLog log;
    private final EngineSetup setup;
    private int sent;
    private int filled;
    private long upkeepNs;

    public OrderFlow(BenchCluster cluster, String aeronDirectory) throws IOException {
        log = new ClusterLog(cluster, aeronDirectory, this);
        setup = new EngineSetup(log);
        setup.open(INSTRUMENTS);
        refreshQuotes();
        log.settle();
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (header.wrap(buffer, offset).templateId() == PlaceOrderDecoder.TEMPLATE_ID) {
            place.wrapAndApplyHeader(buffer, offset, header);
            placed.add(new Placed(
                    place.orderId(),
                    place.shardId(),
                    Side.valueOf(place.side().name()),
                    place.priceTicks(),
                    place.quantityLots()));
        }
    }

    /** Returns when all orders are filled. */
    public void trade(int orders, double perSecond) throws IOException {
        final int first = sent;
        final long startNs = System.nanoTime();
        long progressNs = startNs;
        while (filled < first + orders) {
            final double due = Math.min(orders, (System.nanoTime() - startNs) / 1e9 * perSecond);
            while (sent - first < due && sent - filled < MAX_OPEN_ORDERS) {
                setup.restingOrder(sent / 2 % INSTRUMENTS, sent % 2);
                sent++;
            }
            while (!placed.isEmpty()) {
                fill(placed.remove());
                progressNs = System.nanoTime();
            }
            log.requireNothingRejected();
            if (System.nanoTime() - progressNs > STALL_NS) {
                throw new IOException("the cluster has placed no order for 30 s");
            } else if (poll() == 0) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
        log.settle();
    }

    /** Keeps the sessions, leases and quotes alive. */
    public int poll() {
        if (System.nanoTime() - upkeepNs > UPKEEP_NS) {
            setup.renew();
            refreshQuotes();
        }
        return log.poll();
    }

    private void refreshQuotes() {
        upkeepNs = System.nanoTime();
        for (int i = 0; i < INSTRUMENTS; i++) {
            log.send(Role.FEED, market.quote(log.begin(Role.FEED, new BestQuoteEncoder()), log.timeNs()));
        }
    }

    private void fill(Placed order) {
        log.send(
                Role.GATEWAY,
                reports.begin(log, order.orderId(), 1, order.shard()).kind(ExecutionKind.ACCEPTED));
        log.send(
                Role.GATEWAY,
                reports.begin(log, order.orderId(), 1, order.shard())
                        .kind(ExecutionKind.FILL)
                        .side(order.side())
                        .tradeId(order.orderId())
                        .priceTicks(order.priceTicks())
                        .quantityLots(order.quantityLots())
                        .feeUnits(FEE_UNITS)
                        .feeAsset("USDT"));
        filled++;
    }

    @Override
    public void close() {
        log.close();
    }
}
