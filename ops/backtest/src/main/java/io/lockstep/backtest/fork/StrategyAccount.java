package io.lockstep.backtest.fork;

import io.lockstep.archivetools.metrics.Latest;
import io.lockstep.archivetools.metrics.Series;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.StrategyChanged;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one strategy's PnL from the moment it is attached to an engine, in the same way for a live and a simulated one. It can be
 * attached to another replica after a restore.
 */
public final class StrategyAccount implements EventListener {
    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(1);

    /** The strategy's part of one shard. */
    public static final class Holding {
        private final String name;
        private Shard shard;
        private long units;
        private long midTicks;

        // The engine's figures at the last update.
        private long engineUnits;
        private long enginePaidUnits;
        private long engineFeesUnits;
        private long engineFundingUnits;
        private long ownFundingUnits;

        private Instant latestTrade = Instant.MIN;

        /** A restored cell books the trades up to this time again. */
        private Instant countedUntil = Instant.MIN;

        private Holding(String name, Shard shard, long ownFundingUnits) {
            this.ownFundingUnits = ownFundingUnits;
            this.name = name;
            this.shard = shard;
            engineFundingUnits = shard.position().fundingUnits();
        }

        public String name() {
            return name;
        }

        public Instrument instrument() {
            return shard.instrument();
        }

        public long units() {
            return units;
        }

        /** The last known mid price. */
        private long midTicks() {
            midTicks = shard.book().twiceMidTicks() > 0 ? shard.book().twiceMidTicks() / 2 : midTicks;
            return midTicks;
        }

        public long valueUnits() {
            return units == 0 ? 0 : instrument().valueUnits(midTicks(), units);
        }
    }

    private final String name;
    private final Consumer<Execution> executions;
    private final Map<Integer, Holding> holdings = new TreeMap<>();
    private final Latest<AttemptSent> sent = new Latest<>();
    private final Series curve = new Series();
    private ThirdAssetFees thirdAssetFees = new ThirdAssetFees();
    private @Nullable EngineState state;
    private @Nullable Fill pendingFill;
    private long cashUnits;
    private long feesUnits;
    private long fundingUnits;
    private long peakUnits;
    private long maxDrawdownUnits;
    private long fills;
    private long rejections;
    private long sampledNs;

    public StrategyAccount(String name, Consumer<Execution> executions) {
        this.name = name;
        this.executions = executions;
    }

    @Override
    public Set<EventKind> kinds() {
        return EnumSet.of(
                EventKind.FILL,
                EventKind.POSITION_UPDATED,
                EventKind.ATTEMPT_SENT,
                EventKind.ATTEMPT_UPDATED,
                EventKind.ORDER_REJECTED,
                EventKind.STRATEGY_CHANGED);
    }

    @Override
    public void onStart(EventContext context) {
        state = context.state();
        thirdAssetFees = new ThirdAssetFees();
        holdings.values().forEach(each -> each.countedUntil = each.latestTrade);
        attachShards();
        sample(context.state().clock().nowNs());
    }

    private @Nullable LiveStrategy strategy() {
        return LiveStrategy.find(Objects.requireNonNull(state), name);
    }

    private void attachShards() {
        final LiveStrategy strategy = strategy();
        if (strategy != null) {
            for (final Shard shard : strategy.shards()) {
                final Holding holding = holdings.computeIfAbsent(
                        shard.shardId(),
                        id -> new Holding(new Names(strategy.state()).shard(id), shard, strategy.fundingUnits(shard)));
                holding.shard = shard;
                update(strategy, holding, null);
            }
        }
    }

    @Override
    public void onEvent(Event event) {
        switch (event) {
            case Fill fill -> pendingFill = fill;
            case PositionUpdated position -> {
                final Holding holding = holdings.get(position.shard().id());
                final LiveStrategy strategy = holding == null ? null : strategy();
                if (holding != null && strategy != null) {
                    update(strategy, holding, pendingFill);
                }
                pendingFill = null;
            }
            case AttemptSent attempt
            when isOwn(attempt.strategy()) && attempt.attempt() != Attempt.BACKSTOP ->
                sent.put(attempt.orderId(), attempt);
            case AttemptUpdated attempt
            when attempt.state() == OrderState.REJECTED && sent.get(attempt.orderId()) != null -> {
                rejections++;
                sent.remove(attempt.orderId());
            }
            case OrderRejected rejected when isOwn(rejected.strategy()) -> rejections++;
            case StrategyChanged changed when isOwn(changed.strategy()) && pendingFill == null -> attachShards();
            default -> {}
        }
    }

    private boolean isOwn(@Nullable StrategyRef strategy) {
        return strategy != null && strategy.name().equals(name);
    }

    private void update(LiveStrategy strategy, Holding holding, @Nullable Fill fill) {
        final Shard shard = holding.shard;
        final long units = strategy.units(shard) - holding.engineUnits;
        final long fee = shard.position().feesUnits()
                - holding.engineFeesUnits
                + thirdAssetFees.takeNew(strategy.state(), shard).getOrDefault(strategy.asset(), 0L);
        final long paid = shard.position().costUnits() - shard.position().realisedUnits() - holding.enginePaidUnits;
        bookFunding(holding, strategy.fundingUnits(shard));
        holding.enginePaidUnits += paid;
        holding.engineUnits += units;
        holding.engineFeesUnits = shard.position().feesUnits();
        final boolean isOtherTickStrategy = fill != null
                && fill.strategy() != null
                && !isOwn(fill.strategy())
                && strategy.slot().portfolio() == null
                && !shard.owners().areSeparate();
        if (units == 0 || isOtherTickStrategy) {
            return;
        }
        if (fill != null && isNew(holding, fill)) {
            book(holding, execution(holding, fill, units, paid, fee));
            fills++;
        } else {
            final long nowNs = strategy.state().clock().nowNs();
            final long ticks = holding.midTicks();
            book(
                    holding,
                    new Execution(
                            Execution.Kind.TRANSFER,
                            shard.shardId(),
                            0,
                            nowNs,
                            nowNs,
                            0,
                            ticks,
                            ticks,
                            units,
                            shard.instrument().valueUnits(ticks, units),
                            0));
        }
    }

    private static boolean isNew(Holding holding, Fill fill) {
        final Instant time = Objects.requireNonNullElse(fill.venueTime(), fill.time());
        holding.latestTrade = time.isAfter(holding.latestTrade) ? time : holding.latestTrade;
        return time.isAfter(holding.countedUntil);
    }

    /** Below behaviour level 11, the engine keeps no funding figure for a portfolio, so the shard's is shared in proportion. */
    private void bookFunding(Holding holding, long ownUnits) {
        final Position position = holding.shard.position();
        final long paid = position.fundingUnits() - holding.engineFundingUnits;
        holding.engineFundingUnits += paid;
        final long ownPaid = ownUnits - holding.ownFundingUnits;
        holding.ownFundingUnits = ownUnits;
        if (holding.shard.owners().funding().isByTime()) {
            fundingUnits += ownPaid;
        } else if (paid != 0 && position.units() != 0) {
            fundingUnits += Money.multiplyDivide(
                    paid, Long.signum(position.units()) * holding.units, Math.abs(position.units()));
        } else if (holding.latestTrade.isAfter(Instant.MIN)) {
            fundingUnits += paid; // the position was closed before the payment was booked
        }
    }

    private Execution execution(Holding holding, Fill fill, long units, long paid, long fee) {
        final Instrument instrument = holding.instrument();
        final AttemptSent attempt = sent.get(fill.orderId());
        final long ticks = EngineUnits.ticks(instrument, fill.price());
        final boolean isOwn = isOwn(fill.strategy());
        final Execution.Kind ownKind =
                fill.liquidity() == Liquidity.MAKER ? Execution.Kind.MAKER : Execution.Kind.TAKER;
        // An operator's close of a portfolio's trade is sent in the strategy's name.
        final SyntheticOrder order = Objects.requireNonNull(state).orders().find(fill.orderId());
        final boolean isManual =
                order != null && ExitRules.isOperatorClose(order.shard(), order.strategyId(), order.terms());
        return new Execution(
                isOwn && !isManual ? ownKind : Execution.Kind.EXTERNAL,
                fill.shard().id(),
                fill.orderId(),
                attempt == null ? fill.timeNs() : attempt.timeNs(),
                fill.timeNs(),
                attempt == null ? 0 : EngineUnits.ticks(instrument, attempt.price()),
                ticks,
                holding.midTicks(),
                units,
                isOwn ? paid : instrument.valueUnits(ticks, units),
                isOwn
                        ? fee
                        : Money.multiplyDivide(
                                fee, Math.abs(units), Math.max(Math.abs(units), EngineUnits.units(fill.quantity()))));
    }

    private void book(Holding holding, Execution execution) {
        holding.units += execution.units();
        cashUnits -= execution.valueUnits();
        feesUnits += execution.feeUnits();
        executions.accept(execution);
    }

    @Override
    public void onEntryStart(long position, long timeNs) {
        if (timeNs - sampledNs >= SAMPLE_NS) {
            sample(timeNs);
        }
    }

    /** Adds the present PnL to the curve. */
    public void sample(long timeNs) {
        final long pnl = pnlUnits();
        sampledNs = Math.max(sampledNs, timeNs);
        curve.add(sampledNs, (double) pnl);
        peakUnits = Math.max(peakUnits, pnl);
        maxDrawdownUnits = Math.max(maxDrawdownUnits, peakUnits - pnl);
    }

    /** Net PnL after fees and funding, with open positions at the mid price. */
    public long pnlUnits() {
        return cashUnits
                - feesUnits
                + fundingUnits
                + holdings.values().stream().mapToLong(Holding::valueUnits).sum();
    }

    /** Values the open positions at another account's prices from now on, so that equal positions have equal values. */
    public void usePricesOf(StrategyAccount other) {
        holdings.forEach((id, holding) -> {
            holding.shard = other.holding(id).shard;
            holding.midTicks = other.holding(id).midTicks();
        });
    }

    /** The holdings by shard id. */
    public Map<Integer, Holding> holdings() {
        return holdings;
    }

    public Holding holding(int shardId) {
        return Objects.requireNonNull(holdings.get(shardId));
    }

    public Series curve() {
        return curve;
    }

    public long feesUnits() {
        return feesUnits;
    }

    public long fundingUnits() {
        return fundingUnits;
    }

    public long maxDrawdownUnits() {
        return maxDrawdownUnits;
    }

    public long fills() {
        return fills;
    }

    public long rejections() {
        return rejections;
    }
}
