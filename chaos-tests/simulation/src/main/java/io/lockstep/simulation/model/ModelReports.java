package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What gateways report of orders, and what the venue booked and holds. */
final class ModelReports {
    private static final int REMEMBERED = 512;

    private final ModelWorld world;
    private final ModelWorker worker;
    private final ModelChanges changes;
    private final ModelStrategies strategies;
    private final ModelReconciliation reconciliation;

    ModelReports(
            ModelWorld world,
            ModelWorker worker,
            ModelChanges changes,
            ModelStrategies strategies,
            ModelReconciliation reconciliation) {
        this.reconciliation = reconciliation;
        this.strategies = strategies;
        this.world = world;
        this.worker = worker;
        this.changes = changes;
    }

    RejectReason report(int session, Input.Report report) {
        final ModelShard shard = world.shards.get(report.shard());
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        final boolean isClaim = switch (report.kind()) {
            case NOT_SENT, IN_DOUBT, ABSENT, CANCEL_REJECTED -> true;
            default -> false;
        };
        if (isClaim && !shard.account.isHeldBy(session, report.epoch())) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        return report.kind() == ExecutionKind.FILL ? fill(shard, report) : answer(shard, report);
    }

    private RejectReason answer(ModelShard shard, Input.Report report) {
        final ModelOrder order = world.order(report.order());
        if (report.attempt() == 0 && report.kind() == ExecutionKind.ACCEPTED && report.venueOrder() > 0) {
            return RejectReason.NONE; // said, and nothing else
        }
        if (order == null || order.shard != shard || report.attempt() == 0) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (report.attempt() != order.attempt) {
            return RejectReason.OUT_OF_SEQUENCE;
        }
        final boolean completedWithLess =
                report.kind() == ExecutionKind.ACCEPTED && report.lots() > 0 && order.attemptLots > report.lots();
        final ExecutionKind kind = completedWithLess ? ExecutionKind.EXPIRED : report.kind();
        final OrderState next = AttemptLife.next(order.attemptState, kind, order.attemptLots, order.attemptFilled);
        if (next == null) {
            return RejectReason.IMPOSSIBLE_TRANSITION;
        }
        order.venueOrder = report.venueOrder() == 0 ? order.venueOrder : report.venueOrder();
        order.venueCode = report.venueCode() == 0 ? order.venueCode : report.venueCode();
        worker.enter(order, next, kind);
        return RejectReason.NONE;
    }

    private RejectReason fill(ModelShard shard, Input.Report fill) {
        if (fill.venueCode() == ExecutionReport.UNREPRESENTABLE) {
            if (shard.trades.contains(fill.trade())) {
                return RejectReason.DUPLICATE_FILL;
            }
            rememberTrade(shard, fill.trade());
            changes.halt(shard);
            return RejectReason.CAPACITY;
        }
        if (fill.price() <= 0 || fill.lots() <= 0 || fill.trade() == 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (shard.trades.contains(fill.trade())) {
            return RejectReason.DUPLICATE_FILL;
        }
        final ModelOrder found = world.order(fill.order());
        final ModelOrder order = orderOf(world, shard, fill);
        final Side side = order == null ? fill.side() : order.leg.side();
        final String feeAsset = fill.feeAsset().isEmpty() ? shard.instrument.settleAsset() : fill.feeAsset();
        world.values.assets.add(feeAsset);

        final boolean isCountable =
                order == null || Amounts.fits(whole(order.filled()).add(whole(fill.lots())));
        if (!isCountable || !world.trades.book(shard, order, side, fill, feeAsset)) {
            changes.halt(shard);
            return RejectReason.CAPACITY;
        }
        rememberTrade(shard, fill.trade());

        reconciliation.onFill(shard, side, fill);
        if (order != null) {
            countExecution(order);
            apply(order, fill);
        }
        if (fill.origin() == FillOrigin.LIQUIDATION || fill.origin() == FillOrigin.DELEVERAGING) {
            changes.halt(shard);
        }

        if (order == null
                && found != null
                && found.id <= world.lostOrderIds
                && found.shard == shard
                && found.attempt == fill.attempt()
                && !found.attemptState.isFinal()) {
            worker.enter(found, OrderState.EXPIRED, ExecutionKind.EXPIRED); // a lost order has its id at the venue
        }
        return RejectReason.NONE;
    }

    /** Null if the fill is of no attempt that the log knows. */
    static @Nullable ModelOrder orderOf(ModelWorld world, ModelShard shard, Input.Report fill) {
        final ModelOrder found = world.order(fill.order());
        return found != null
                        && found.shard == shard
                        && fill.attempt() > 0
                        && fill.attempt() <= found.attempt
                        && (found.id > world.lostOrderIds || found.leg.side() == fill.side())
                ? found
                : null;
    }

    private void countExecution(ModelOrder order) {
        final RiskLimit rate = RiskLimit.EXECUTIONS_PER_WINDOW;
        for (ModelScope scope : world.scopesOf(order.shard, order.strategy)) {
            if (!scope.permits(rate, world.nowNs) && scope.state != TradingState.HALTED) {
                changes.halt(scope);
            }
            scope.count(rate, world.nowNs);
        }
    }

    private void apply(ModelOrder order, Input.Report fill) {
        order.fills.add(fill.lots());
        strategies.onFill(order, fill.lots());
        worker.tellListOfFill(order, fill.lots());
        if (fill.attempt() < order.attempt) {
            worker.goOn(order);
            return;
        }
        order.attemptFilled = Math.addExact(order.attemptFilled, fill.lots());
        final OrderState next =
                AttemptLife.next(order.attemptState, ExecutionKind.FILL, order.attemptLots, order.attemptFilled);
        if (next == null) {
            throw new IllegalStateException("the model's state table must allow a fill in every order state");
        }
        worker.enter(order, next, ExecutionKind.FILL);
    }

    /** The engine may forget an unordered id only if no gateway reports it again, so the model keeps them all. */
    private static void rememberTrade(ModelShard shard, long id) {
        if (shard.instrument.rules.venue().hasTextIds()) {
            shard.trades.add(id);
        } else {
            remember(shard.trades, id);
        }
    }

    private static void remember(Set<Long> seen, long id) {
        seen.add(id);
        if (seen.size() > REMEMBERED) {
            final Iterator<Long> oldest = seen.iterator();
            oldest.next();
            oldest.remove();
        }
    }

    RejectReason funding(Input.Funding funding) {
        final ModelShard shard = world.shards.get(funding.shard());
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        final String settle = shard.instrument.settleAsset();
        final ModelShard funded = funded(shard, funding.amount(), funding.venueNs());
        final RejectReason reason = book(
                shard.account,
                funding.transaction(),
                funding.amount(),
                funding.venueNs(),
                new LedgerKey(LedgerKind.FUNDING, funded.id, settle),
                settle);
        if (reason == RejectReason.NONE && !shard.instrument.isSpot()) {
            funded.funding.onPayment(world, funding.venueNs(), funding.amount());
            return reason;
        }
        for (ModelProber strategy : world.strategies.values()) {
            if (reason == RejectReason.NONE
                    && strategy.shard == funded
                    && world.position(funded).signum() != 0) {
                strategy.realised = strategy.realised.add(strategy.units()
                        .multiply(Amounts.whole(funding.amount()))
                        .divide(world.position(funded)));
            }
        }
        return reason;
    }

    /** In hedge mode, funding belongs to the open side; if both or neither are open, to the one that the rate makes pay or receive it. */
    private ModelShard funded(ModelShard named, long amount, long timeNs) {
        final int sign = (amount < 0) == (named.funding.ratePpb(timeNs) >= 0) ? 1 : -1;
        final boolean wasFlat = named.funding.paidSide(timeNs) == 0;
        final List<ModelShard> sides = world.shards.values().stream()
                .filter(each -> named.side != PositionSide.NET
                        && each.account == named.account
                        && each.instrument == named.instrument)
                .toList();
        return sides.stream()
                .filter(each -> each.funding.paidSide(timeNs) != 0)
                .filter(each -> wasFlat || each.funding.paidSide(timeNs) == sign)
                .findFirst()
                .or(() -> sides.stream()
                        .filter(each -> wasFlat && each.side == (sign > 0 ? PositionSide.LONG : PositionSide.SHORT))
                        .findFirst())
                .orElse(named);
    }

    RejectReason transfer(int session, Input.Transfer transfer) {
        final ModelAccount account = world.accounts.get(transfer.account());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (account.isLeased() && !account.isHeldBy(session, transfer.epoch())) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        final LedgerKey capital = new LedgerKey(LedgerKind.CAPITAL, account.id, transfer.asset());
        return book(account, transfer.transaction(), transfer.amount(), transfer.venueNs(), capital, transfer.asset());
    }

    private RejectReason book(
            ModelAccount account, long transaction, long amount, long venueNs, LedgerKey from, String asset) {
        if (transaction <= 0 || amount == 0 || amount == Long.MIN_VALUE) {
            return RejectReason.INVALID_VALUE;
        }
        if (account.transactions.contains(transaction)) {
            return RejectReason.DUPLICATE_BOOKING;
        }
        final LedgerKey wallet = new LedgerKey(LedgerKind.WALLET, account.id, asset);
        if (!world.ledger.move(from, wallet, whole(amount)).post()) {
            world.shards.values().stream()
                    .filter(shard -> shard.account == account)
                    .forEach(changes::halt);
            return RejectReason.CAPACITY;
        }
        remember(account.transactions, transaction);
        reconciliation.onBooking(account.id, venueNs);
        return RejectReason.NONE;
    }
}
