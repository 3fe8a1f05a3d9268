package io.lockstep.edge;

import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.TransferReportEncoder;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.LeaseGrantedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.process.log.LogWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/** A gateway and its venue in one: takes each order, and fills it in parts when the market comes to its price. */
final class PlayVenue {
    private static final int SOURCE = 2;
    private static final long RENEW_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long EXPIRED_NS = TimeUnit.SECONDS.toNanos(4);

    private static final class Resting {
        private final int accountId;
        private final int shardId;
        private final long orderId;
        private final int attempt;
        private final Side side;
        private final boolean isAtMarket;
        private final boolean isImmediate;
        private final long priceTicks;
        private long leftLots;

        private Resting(PlaceOrderDecoder m) {
            accountId = m.accountId();
            shardId = m.shardId();
            orderId = m.orderId();
            attempt = m.attempt();
            side = Side.valueOf(m.side().name());
            isAtMarket = m.orderType() == OrderType.MARKET;
            isImmediate = isAtMarket || !m.timeInForce().name().equals("GTC");
            priceTicks = m.priceTicks();
            leftLots = m.quantityLots();
        }
    }

    private final PlayCell cell;
    private final Random random;
    private final LogWriter writer = new LogWriter(SOURCE, 1, 1 << 18);
    private final LogWriter.Ingress ingress;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Integer, Long> epochs = new TreeMap<>();
    private final Map<Integer, long[]> quotes = new HashMap<>();
    private final List<Resting> resting = new ArrayList<>();
    private final List<Runnable> due = new ArrayList<>();
    private long trades;
    private long renewedNs;

    PlayVenue(PlayCell cell, Random random) {
        this.cell = cell;
        this.random = random;
        ingress = cell.open("GATEWAY:gateway-1", this::onMessage);
        writer.onSessionOpened(cell.nowNs());
        cell.send(writer, ingress);
    }

    void lease() {
        renewedNs = cell.nowNs();
        for (int accountId = 0; accountId < 2; accountId++) {
            writer.commit(writer.begin(new LeaseRequestEncoder())
                    .accountId(accountId)
                    .gatewayId(1)
                    .environment(VenueEnvironment.PAPER));
        }
        cell.send(writer, ingress);
    }

    /** Lets the lease of an account expire. */
    void abandon(int accountId) {
        epochs.remove(accountId);
    }

    /** Reports a wallet of the spot account. */
    void balance(String asset, long walletUnits) {
        writer.commit(writer.begin(new BalanceReportEncoder())
                .accountId(0)
                .epoch(epochs.getOrDefault(0, 0L))
                .walletUnits(walletUnits)
                .isSettled((short) 1)
                .asset(asset));
        cell.send(writer, ingress);
    }

    /** Reports a purchase on shard 0 by an order that is not the cell's, with its fee in any asset. */
    void foreignFill(long feeUnits, String feeAsset) {
        writer.commit(writer.begin(new ExecutionReportEncoder())
                .shardId(0)
                .attempt(0)
                .kind(ExecutionKind.FILL)
                .side(Side.BUY)
                .liquidity(Liquidity.TAKER)
                .orderId(0)
                .tradeId(++trades)
                .priceTicks(1)
                .quantityLots(1)
                .feeUnits(feeUnits)
                .fillOrigin(FillOrigin.ORDER)
                .feeAsset(feeAsset));
        cell.send(writer, ingress);
    }

    /** Reports a sale on shard 0 at the bid price, made in the exchange's app. */
    void outsideSale(long lots) {
        writer.commit(writer.begin(new ExecutionReportEncoder())
                .kind(ExecutionKind.FILL)
                .side(Side.SELL)
                .liquidity(Liquidity.TAKER)
                .tradeId(++trades)
                .priceTicks(Objects.requireNonNull(quotes.get(0))[0])
                .quantityLots(lots)
                .feeUnits(1_000_000)
                .fillOrigin(FillOrigin.ORDER));
        cell.send(writer, ingress);
    }

    void withdraw(String asset, long units) {
        writer.commit(writer.begin(new TransferReportEncoder())
                .accountId(0)
                .epoch(epochs.getOrDefault(0, 0L))
                .transactionId(++trades)
                .amountUnits(-units)
                .venueTimeNs(cell.nowNs())
                .asset(asset));
        cell.send(writer, ingress);
    }

    /** Reports a purchase on shard 1 at the ask price, by an order that the log has lost. */
    void lostFill(long lots) {
        writer.commit(writer.begin(new ExecutionReportEncoder())
                .shardId(1)
                .attempt(1)
                .kind(ExecutionKind.FILL)
                .side(Side.BUY)
                .liquidity(Liquidity.TAKER)
                .orderId(1_000_000)
                .tradeId(++trades)
                .priceTicks(Objects.requireNonNull(quotes.get(1))[1])
                .quantityLots(lots)
                .feeUnits(60_000_000)
                .fillOrigin(FillOrigin.ORDER)
                .feeAsset(""));
        cell.send(writer, ingress);
    }

    private void onMessage(DirectBuffer buffer, int offset) {
        if (writer.onMessage(cell.nowNs(), buffer, offset)) {
            return;
        }
        header.wrap(buffer, offset);
        if (header.templateId() == LeaseGrantedDecoder.TEMPLATE_ID) {
            final var m = new LeaseGrantedDecoder().wrapAndApplyHeader(buffer, offset, header);
            epochs.put(m.accountId(), m.epoch());
        } else if (header.templateId() == PlaceOrderDecoder.TEMPLATE_ID) {
            final Resting order = new Resting(new PlaceOrderDecoder().wrapAndApplyHeader(buffer, offset, header));
            due.add(() -> {
                resting.add(order);
                report(order, ExecutionKind.ACCEPTED, 0, 0);
            });
        } else if (header.templateId() == CancelAttemptDecoder.TEMPLATE_ID) {
            final var m = new CancelAttemptDecoder().wrapAndApplyHeader(buffer, offset, header);
            final long orderId = m.orderId();
            final int attempt = m.attempt();
            due.add(() -> cancel(orderId, attempt));
        }
    }

    private void cancel(long orderId, int attempt) {
        for (final Resting each : List.copyOf(resting)) {
            if (each.orderId == orderId && each.attempt == attempt) {
                resting.remove(each);
                report(each, ExecutionKind.CANCELLED, 0, 0);
            }
        }
    }

    void onQuote(int instrumentId, long bid, long ask) {
        quotes.put(instrumentId, new long[] {bid, ask});
    }

    /** Answers what was asked since the last time, and trades. */
    void tick() {
        final List<Runnable> now = List.copyOf(due);
        due.clear();
        now.forEach(Runnable::run);
        for (final Iterator<Resting> orders = List.copyOf(resting).iterator(); orders.hasNext(); ) {
            trade(orders.next());
        }
        if (cell.nowNs() - renewedNs > EXPIRED_NS) {
            lease(); // time stood still for a while, and the lease ended
        }
        if (cell.nowNs() - renewedNs > RENEW_NS) {
            renewedNs = cell.nowNs();
            epochs.forEach((accountId, epoch) -> writer.commit(writer.begin(new LeaseRenewEncoder())
                    .accountId(accountId)
                    .epoch(epoch)
                    .acknowledgedSequence(0)));
        }
        cell.send(writer, ingress);
    }

    private void trade(Resting order) {
        final long[] quote = quotes.get(order.shardId); // in cell.conf shards have their instruments' numbers
        if (quote == null) {
            return;
        }
        final long price = order.side == Side.BUY ? quote[1] : quote[0];
        final boolean isReached =
                order.isAtMarket || (order.side == Side.BUY ? price <= order.priceTicks : price >= order.priceTicks);
        if (isReached) {
            final long lots = order.leftLots > 2 && random.nextBoolean() ? order.leftLots / 2 : order.leftLots;
            order.leftLots -= lots;
            report(order, ExecutionKind.FILL, order.isImmediate ? price : order.priceTicks, lots);
        } else if (order.isImmediate) {
            report(order, ExecutionKind.EXPIRED, 0, 0);
            order.leftLots = 0;
        }
        if (order.leftLots == 0) {
            resting.remove(order);
        }
    }

    private void report(Resting order, ExecutionKind kind, long priceTicks, long lots) {
        final boolean isFill = kind == ExecutionKind.FILL;
        writer.commit(writer.begin(new ExecutionReportEncoder())
                .shardId(order.shardId)
                .attempt(order.attempt)
                .kind(kind)
                .side(order.side)
                .liquidity(order.isImmediate ? Liquidity.TAKER : Liquidity.MAKER)
                .epoch(epochs.getOrDefault(order.accountId, 0L))
                .orderId(order.orderId)
                .venueOrderId(order.orderId * 100 + order.attempt)
                .tradeId(isFill ? ++trades : 0)
                .priceTicks(priceTicks)
                .quantityLots(lots)
                .feeUnits(isFill ? 1_000_000 : 0)
                .venueTimeNs(cell.nowNs())
                .venueCode(0)
                .fillOrigin(FillOrigin.ORDER)
                .feeAsset(""));
    }
}
