package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.WideUnits;
import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FillIdsReportEncoder;
import io.lockstep.codecs.log.FundingReportEncoder;
import io.lockstep.codecs.log.GateClosedEncoder;
import io.lockstep.codecs.log.HoldingsSampledEncoder;
import io.lockstep.codecs.log.LedgerQueryEncoder;
import io.lockstep.codecs.log.LeverageReportEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MarginMode;
import io.lockstep.codecs.log.MarginReportEncoder;
import io.lockstep.codecs.log.PositionReportEncoder;
import io.lockstep.codecs.log.PositionsQueryEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SpotFundsReportEncoder;
import io.lockstep.codecs.log.TransferReportEncoder;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the venue said, into the log, under the lease that is held. Without one nothing is told: whoever gets it asks for
 * all of it. Reports wait while there is no room; none is ever dropped.
 */
final class ReportWriter {
    /** In a report that is not of a trade. */
    private static final VenueTrade NO_TRADE = new VenueTrade("", 0, 0, Side.BUY, 0, 0, 0, "", true, 0);

    private static final Logger LOG = LoggerFactory.getLogger(ReportWriter.class);

    private final int accountId;
    private final LogWriter writer;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final ExecutionReportEncoder encoder = new ExecutionReportEncoder();
    private final FundingReportEncoder funding = new FundingReportEncoder();
    private final TransferReportEncoder transfer = new TransferReportEncoder();
    private final GateClosedEncoder gateClosed = new GateClosedEncoder();
    private final BalanceReportEncoder balance = new BalanceReportEncoder();
    private final PositionReportEncoder position = new PositionReportEncoder();
    private final HoldingsSampledEncoder sampled = new HoldingsSampledEncoder();
    private boolean hasLease;
    private long epoch;
    private long executions;
    private long comparedNs;
    private long ledgerQuerySequence;
    private Runnable onFirstComparison = () -> {};

    ReportWriter(int accountId, LogWriter writer) {
        this.accountId = accountId;
        this.writer = writer;
    }

    void onLease(long newEpoch) {
        hasLease = true;
        epoch = newEpoch;
        comparedNs = 0;
    }

    void onLeaseLost() {
        hasLease = false;
    }

    /** Anything but a trade. */
    void report(AttemptId id, ExecutionKind kind, long venueOrderId, int venueCode) {
        add(under -> write(under, id, kind, venueOrderId, venueCode, NO_TRADE));
    }

    /** The venue has completed the attempt with this quantity: the engine ends the attempt if it ordered more. */
    void finalQuantity(AttemptId id, long venueOrderId, long quantityLots) {
        final VenueTrade quantity = new VenueTrade("", 0, 0, Side.BUY, 0, quantityLots, 0, "", true, 0);
        add(under -> write(under, id, ExecutionKind.ACCEPTED, venueOrderId, 0, quantity));
    }

    /** Reports an open order that the engine does not manage, a backstop with its terms. Returns false without a lease. */
    boolean unmanaged(AttemptId id, VenueShard shard, VenueOrder order) {
        final VenueOrder.Stop stop = order.stop();
        final VenueTrade terms = stop == null || !id.isStop() ? NO_TRADE : terms(shard, stop, 0);
        final AttemptId unknown = new AttemptId(id.shardId(), id.orderId(), 0, id.ownerId());
        add(under -> write(under, unknown, ExecutionKind.ACCEPTED, order.venueOrderId(), 0, terms));
        return hasLease;
    }

    /** Reports the quantity that a backstop has left without protection. Returns false if there is none. */
    boolean endedBackstop(AttemptId id, VenueShard shard, VenueOrder.Stop stop, long closedLots) {
        final VenueTrade terms = terms(shard, stop, closedLots);
        final AttemptId unknown = new AttemptId(id.shardId(), id.orderId(), 0, id.ownerId());
        if (terms.quantityLots() > 0) {
            add(under -> write(under, unknown, ExecutionKind.EXPIRED, 0, 0, terms));
        }
        return terms.quantityLots() > 0;
    }

    private static VenueTrade terms(VenueShard shard, VenueOrder.Stop stop, long closedLots) {
        final long ticks = Decimals.parse(stop.triggerPrice(), shard.priceExponent());
        final long lots = Decimals.parse(stop.quantity(), shard.quantityExponent());
        return ticks > 0 && lots > closedLots
                ? new VenueTrade("", 0, 0, stop.side(), ticks, lots - closedLots, 0, "", true, 0)
                : NO_TRADE;
    }

    void trade(AttemptId id, VenueTrade trade) {
        if (!trade.isRepresentable()) {
            LOG.error(
                    "shard {} cannot book trade {}: its price or quantity is finer than the log can count",
                    id.shardId(),
                    trade.tradeId());
        }
        final int code = trade.isRepresentable() && trade.lotFraction() == 0 ? 0 : ExecutionReport.UNREPRESENTABLE;
        add(under -> write(under, id, ExecutionKind.FILL, trade.venueOrderId(), code, trade));
        final VenueTrade.OriginalIds ids = trade.originalIds();
        if (ids != null) {
            add(_ -> writer.commit(writer.begin(new FillIdsReportEncoder())
                    .tradeId(trade.tradeId())
                    .venueTradeId(ids.trade())
                    .venueOrderId(ids.order())));
        }
    }

    void funding(int shardId, VenueFunding booked) {
        add(under -> writer.commit(writer.begin(funding)
                .shardId(shardId)
                .epoch(under)
                .transactionId(booked.transactionId())
                .amountUnits(booked.amountUnits())
                .venueTimeNs(booked.venueTimeNs())));
    }

    void transfer(VenueTransfer booked) {
        add(under -> writer.commit(writer.begin(transfer)
                .accountId(accountId)
                .epoch(under)
                .transactionId(booked.transactionId())
                .amountUnits(booked.amountUnits())
                .venueTimeNs(booked.venueTimeNs())
                .asset(booked.asset())));
    }

    /** @param uncertainBookings this many of the latest bookings may be missing from the holdings */
    void sample(List<HoldingsReporter.Held> holdings, long uncertainBookings, long venueTimeNs) {
        add(under -> {
            final HoldingsSampledEncoder.HoldingsEncoder group = writer.begin(sampled)
                    .accountId(accountId)
                    .epoch(under)
                    .uncertainBookings(uncertainBookings)
                    .venueTimeNs(venueTimeNs)
                    .holdingsCount(holdings.size());
            for (final HoldingsReporter.Held held : holdings) {
                group.next()
                        .shardId(held.shardId())
                        .amount(WideUnits.low(held.amount()))
                        .wraps(WideUnits.wraps(held.amount()))
                        .asset(held.asset());
            }
            writer.commit(sampled);
        });
    }

    void margin(int shardId, VenueMargin margin) {
        add(under -> {
            final MarginReportEncoder report = writer.begin(new MarginReportEncoder())
                    .shardId(shardId)
                    .epoch(under)
                    .marginMode(margin.isIsolated() ? MarginMode.ISOLATED : MarginMode.CROSS)
                    .leverage(margin.leverage())
                    .floorsInLots((short) (margin.floorsInLots() ? 1 : 0));
            final MarginReportEncoder.BracketsEncoder brackets =
                    report.bracketsCount(margin.brackets().size());
            for (VenueMargin.Bracket bracket : margin.brackets()) {
                brackets.next()
                        .floor(bracket.floor())
                        .maintenancePpm(bracket.maintenancePpm())
                        .deductionUnits(bracket.deductionUnits());
            }
            writer.commit(report);
        });
    }

    void leverage(int shardId, long requestId, int code) {
        add(under -> writer.commit(writer.begin(new LeverageReportEncoder())
                .shardId(shardId)
                .epoch(under)
                .requestId(requestId)
                .venueCode(code)));
    }

    boolean holds(long leaseEpoch) {
        return hasLease && epoch == leaseEpoch;
    }

    /** Holdings of this time are reported next. It counts once all earlier reports have been written. */
    void onCompared(long timeNs) {
        add(under -> {
            if (under == epoch) {
                final boolean isFirst = comparedNs == 0;
                comparedNs = timeNs;
                if (isFirst && hasLease) {
                    onFirstComparison.run();
                }
            }
        });
    }

    /** @param action may write one message, which precedes a lease's first holdings: no log has opening balances without their time */
    void onFirstComparison(Runnable action) {
        onFirstComparison = action;
    }

    long comparedNs() {
        return comparedNs;
    }

    void spotFunds(int shardId, long takerFeePpm, long lockedUnits, boolean isSettled) {
        add(under -> writer.commit(writer.begin(new SpotFundsReportEncoder())
                .shardId(shardId)
                .epoch(under)
                .takerFeePpm(takerFeePpm)
                .lockedUnits(lockedUnits)
                .isSettled((short) (isSettled ? 1 : 0))));
    }

    /** The number of execution reports written so far. */
    long executions() {
        return executions;
    }

    void queryPositions() {
        add(_ -> writer.commit(writer.begin(new PositionsQueryEncoder())));
    }

    void queryLedger() {
        ledgerQuerySequence = Long.MAX_VALUE;
        add(_ -> {
            writer.commit(writer.begin(new LedgerQueryEncoder()));
            ledgerQuerySequence = writer.lastSequence();
        });
    }

    /** Whether the latest query's response has arrived, or never will because the query was rejected or the response was lost. */
    boolean isLedgerQueryDone() {
        return writer.acknowledged() >= ledgerQuerySequence;
    }

    /** Nothing is sent any more. */
    void gateClosed() {
        add(under -> writer.commit(writer.begin(gateClosed).accountId(accountId).epoch(under)));
    }

    void balance(String asset, long walletUnits, long venueTimeNs) {
        add(under -> writer.commit(writer.begin(balance)
                .accountId(accountId)
                .epoch(under)
                .walletUnits(walletUnits)
                .isSettled((short) 1)
                .venueTimeNs(venueTimeNs)
                .asset(asset)));
    }

    void position(int shardId, long positionLots, long venueTimeNs) {
        add(under -> writer.commit(writer.begin(position)
                .shardId(shardId)
                .epoch(under)
                .positionLots(positionLots)
                .isSettled((short) 1)
                .venueTimeNs(venueTimeNs)));
    }

    /** @param report to be written when there is room, under the lease of now */
    private void add(LongConsumer report) {
        if (!hasLease) {
            return;
        }
        final long under = epoch;
        if (waiting.isEmpty() && writer.hasRoom(1)) {
            report.accept(under);
        } else {
            waiting.add(() -> report.accept(under));
            poll();
        }
    }

    /**
     * Writes what there is room for.
     *
     * @return number of reports written
     */
    int poll() {
        int written = 0;
        while (!waiting.isEmpty() && writer.hasRoom(1)) {
            waiting.remove().run();
            written++;
        }
        return written;
    }

    private void write(
            long under, AttemptId id, ExecutionKind kind, long venueOrderId, int venueCode, VenueTrade trade) {
        executions++;
        writer.commit(writer.begin(encoder)
                .shardId(id.shardId())
                .attempt(id.attempt())
                .ownerTag(OwnerTags.forReport(id.ownerId()))
                .kind(kind)
                .side(trade.side())
                .liquidity(trade.isMaker() ? Liquidity.MAKER : Liquidity.TAKER)
                .epoch(under)
                .orderId(id.orderId())
                .venueOrderId(venueOrderId)
                .tradeId(trade.tradeId())
                .priceTicks(trade.priceTicks())
                .quantityLots(trade.quantityLots())
                .lotFraction(trade.lotFraction())
                .feeUnits(trade.feeUnits())
                .venueTimeNs(trade.venueTimeNs())
                .venueCode(venueCode)
                .fillOrigin(trade.origin())
                .feeAsset(trade.feeAsset()));
    }
}
