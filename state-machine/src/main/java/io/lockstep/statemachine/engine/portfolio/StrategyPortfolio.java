package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.EngineCandle;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

/** The legs, bars and persistent state of one portfolio strategy. Bars are built from its definition on, even while it is stopped. */
public final class StrategyPortfolio {
    public static final int MAX_LEGS = 200;
    public static final int MAX_PERIODS = 8;

    private final int strategyId;
    private final EngineClock clock;
    private final SyntheticOrders orders;
    private final PortfolioAgenda agenda;
    private final PortfolioListener listener;
    private final StateBlocks blocks = new StateBlocks();
    private final StateBlocks tradeBlocks = new StateBlocks();
    private final TradeRules rules;
    private final PortfolioLeg[] legs;
    private final PortfolioFunds funds;

    /** A bit for each leg with a change, a target, a close-out or a retry. It is derived: after a restart, all are set. */
    private final long[] busy;

    private BarPeriod[] periods = new BarPeriod[0];
    private boolean needsWork;

    /** @throws IllegalArgumentException if the shards cannot form a portfolio */
    public StrategyPortfolio(
            int strategyId,
            Slots<Shard> shards,
            Parameter capital,
            Levels levels,
            EngineClock clock,
            SyntheticOrders orders,
            PortfolioAgenda agenda,
            PortfolioListener listener) {
        this.strategyId = strategyId;
        this.clock = clock;
        this.orders = orders;
        this.agenda = agenda;
        this.listener = listener;
        legs = new PortfolioLeg[shards.end()];
        final StateBlocks laterBlocks = new StateBlocks();
        for (int i = 0; i < legs.length; i++) {
            requireCompatible(shards.get(i).instrument(), shards.get(0).instrument());
            legs[i] = new PortfolioLeg(this, i, shards.get(i), blocks, laterBlocks);
        }
        rules = new TradeRules(legs, levels, tradeBlocks);
        tradeBlocks.append(laterBlocks);
        funds = new PortfolioFunds(this, capital);
        busy = new long[Math.ceilDiv(legs.length, Long.SIZE)];
        for (PortfolioLeg leg : legs) {
            setBusy(leg, true);
        }
    }

    private static void requireCompatible(Instrument instrument, Instrument first) {
        if (instrument.kind().isInverse()) {
            throw new IllegalArgumentException(instrument.symbol()
                    + " is an inverse contract, but a portfolio trades only spot and linear contracts: leave it out");
        }
        if (instrument.settleAssetId() != first.settleAssetId()) {
            throw new IllegalArgumentException("the instruments of a portfolio must settle in one asset, but "
                    + first.symbol() + " settles in " + first.settleAsset() + " and " + instrument.symbol() + " in "
                    + instrument.settleAsset() + ": leave one of them out");
        }
    }

    /** Declares a time frame. */
    public BarPeriod addPeriod(long lengthNs, int warmup) {
        if (periods.length == MAX_PERIODS) {
            throw new IllegalArgumentException("a strategy can have at most " + MAX_PERIODS + " time frames");
        }
        final BarPeriod added = new BarPeriod(blocks, lengthNs, warmup, clock.nowNs());
        final BarPeriod[] sorted = new BarPeriod[periods.length + 1];
        int at = 0;
        while (at < periods.length && periods[at].lengthNs() > lengthNs) {
            at++;
        }
        System.arraycopy(periods, 0, sorted, 0, at);
        System.arraycopy(periods, at, sorted, at + 1, periods.length - at);
        sorted[at] = added;
        periods = sorted;
        return added;
    }

    /** To be called once, after the last declaration. */
    public void allocateBars() {
        for (BarPeriod period : periods) {
            period.allocate(blocks, legs);
        }
    }

    /** Whether every leg of the previous version that still has a position or an open order is also a leg of this one. */
    public boolean canReplace(StrategyPortfolio previous) {
        for (PortfolioLeg old : previous.legs) {
            if (indexOf(old.shard()) < 0 && PairSelection.isInUse(old)) {
                return false;
            }
        }
        return true;
    }

    private int indexOf(Shard shard) {
        for (PortfolioLeg leg : legs) {
            if (leg.shard() == shard) {
                return leg.index();
            }
        }
        return -1;
    }

    /** Makes this the owner of its shards, and takes over the positions, exits, bars and matching state of a previous version. */
    public void install(@Nullable StrategyPortfolio previous) {
        if (previous != null) {
            for (PortfolioLeg old : previous.legs) {
                if (indexOf(old.shard()) < 0) {
                    previous.listener.onRemoved(old);
                    final HedgedPosition hedge = old.hedge();
                    if (hedge != null) {
                        hedge.markChanged();
                    }
                }
            }
            blocks.inherit(previous.blocks);
            tradeBlocks.inherit(previous.tradeBlocks);
            for (BarPeriod period : periods) {
                inheritBars(period, previous);
            }
            for (PortfolioLeg old : previous.legs) {
                if (indexOf(old.shard()) < 0) {
                    rules.onRemoved(old, previous.rules);
                }
            }
            previous.uninstall();
        }
        for (PortfolioLeg leg : legs) {
            leg.shard().owners().put(strategyId, leg);
        }
        agenda.expect(0);
    }

    /** Leaves its shards. What was too small to be sold stays its own, as for a tick strategy. */
    public void retire() {
        for (PortfolioLeg leg : legs) {
            rules.onRemoved(leg, rules);
        }
        uninstall();
    }

    private void uninstall() {
        for (PortfolioLeg leg : legs) {
            leg.shard().owners().remove(strategyId);
        }
    }

    private void inheritBars(BarPeriod period, StrategyPortfolio previous) {
        final BarPeriod old = previous.findPeriod(period.lengthNs());
        period.fitHead();
        for (PortfolioLeg leg : legs) {
            final PortfolioLeg oldLeg = leg.shard().owners().find(strategyId);
            if (old != null && oldLeg != null) {
                period.series(leg).inherit(old.series(oldLeg));
            }
        }
    }

    private @Nullable BarPeriod findPeriod(long lengthNs) {
        for (BarPeriod period : periods) {
            if (period.lengthNs() == lengthNs) {
                return period;
            }
        }
        return null;
    }

    public void onTrade(Shard shard, long priceTicks, long lots) {
        addToBars(shard, priceTicks, priceTicks, priceTicks, priceTicks, lots);
    }

    /** Mid prices stand in for trades until the first trade arrives. */
    public void onQuote(Shard shard) {
        final long midTicks = shard.book().twiceMidTicks() / 2;
        if (shard.book().lastTradeTicks() == 0 && midTicks > 0) {
            onTrade(shard, midTicks, 0);
        }
        final PortfolioLeg leg = shard.owners().find(strategyId);
        if (leg != null && (leg.hasClosableRemainder() || TargetLimits.isDue(leg))) {
            leg.markChanged();
        }
    }

    /** @return the length of a bar that cannot be built from such candles; 0 if there is none */
    public long onCandle(Shard shard, EngineCandle candle) {
        for (BarPeriod period : periods) {
            if (period.lengthNs() != candle.lengthNs() && period.lengthNs() % candle.lengthNs() != 0) {
                return period.lengthNs();
            }
        }
        addToBars(shard, candle.open(), candle.high(), candle.low(), candle.close(), candle.volumeLots());
        return 0;
    }

    private void addToBars(Shard shard, long open, long high, long low, long close, long lots) {
        final PortfolioLeg leg = shard.owners().find(strategyId);
        for (int i = 0; leg != null && i < periods.length; i++) {
            periods[i].series(leg).add(open, high, low, close, lots);
        }
    }

    public RejectReason onHistory(Shard shard, HistoryBars history) {
        final PortfolioLeg leg = shard.owners().find(strategyId);
        final BarPeriod period = findPeriod(history.lengthNs());
        if (leg == null || period == null) {
            return leg == null ? RejectReason.UNKNOWN_SHARD : RejectReason.INVALID_VALUE;
        }
        final RejectReason reason = period.series(leg).insert(history);
        if (reason == RejectReason.NONE) {
            period.revise();
        }
        return reason;
    }

    /** Runs the retries, bars and schedules that were due by a time. Later ones may be overdue as well. */
    public void advance(long dueNs, boolean isActive) {
        for (PortfolioLeg leg = nextBusy(null); leg != null; leg = nextBusy(leg)) {
            LegTimers.wakeIfDue(leg, dueNs);
        }
        int closed = 0;
        for (int i = 0; i < periods.length; i++) {
            closed |= periods[i].dueNs() <= dueNs ? 1 << i : 0;
        }
        if (closed != 0) {
            closeBars(closed, isActive);
        }
        if (isActive && listener.nextScheduleNs() <= dueNs) {
            listener.onSchedule();
        }
    }

    private void closeBars(int closed, boolean isActive) {
        if (isActive) {
            listener.beforeBars();
        }
        for (int i = 0; i < periods.length; i++) {
            if ((closed & (1 << i)) != 0) {
                periods[i].close(clock.nowNs());
                if (!isActive) {
                    periods[i].revise();
                }
            }
        }
        if (isActive) {
            listener.onBars(closed);
        }
    }

    /** Announces a time of {@link PortfolioListener#nextScheduleNs} that was set outside {@link #advance}. */
    public void expect(long dueNs) {
        agenda.expect(dueNs);
    }

    /** When the strategy's own next timer is due. */
    public long nextScheduleNs() {
        return listener.nextScheduleNs();
    }

    /** When {@link #advance} is needed next. */
    public long nextDueNs(boolean isActive) {
        long nextNs = isActive ? listener.nextScheduleNs() : Long.MAX_VALUE;
        for (BarPeriod period : periods) {
            nextNs = Math.min(nextNs, period.dueNs());
        }
        for (PortfolioLeg leg = nextBusy(null); leg != null; leg = nextBusy(leg)) {
            nextNs = Math.min(nextNs, LegTimers.nextNs(leg));
        }
        return nextNs;
    }

    /** Closes all positions on an operator's request. The rebalancer then stops the strategy. */
    public void closeAll() {
        for (PortfolioLeg leg : legs) {
            if (!leg.shard().owners().isLeftAsHedge(strategyId)) {
                leg.close(false);
            }
        }
    }

    /** The strategy was stopped, paused or faulted: its targets lapse, but its exits and an operator's close go on working. */
    public void onInactive() {
        for (PortfolioLeg leg : legs) {
            if (!CloseOuts.isLasting(leg)) {
                leg.target().drop();
            }
            if (leg.target().isForcedOut() && !leg.shard().owners().areSeparate()) {
                leg.target().setCloseOut(Target.CloseOut.NONE);
            }
            leg.markChanged();
        }
    }

    /** The first leg after another one, or after null, that may have work. Most legs of a large portfolio have none. */
    @Nullable
    PortfolioLeg nextBusy(@Nullable PortfolioLeg after) {
        int from = after == null ? 0 : after.index() + 1;
        while (from < legs.length) {
            final long rest = busy[from / Long.SIZE] >>> (from % Long.SIZE);
            if (rest != 0) {
                return legs[from + Long.numberOfTrailingZeros(rest)];
            }
            from += Long.SIZE - from % Long.SIZE;
        }
        return null;
    }

    boolean isBusy(PortfolioLeg leg) {
        return (busy[leg.index() / Long.SIZE] & 1L << (leg.index() % Long.SIZE)) != 0;
    }

    private void setBusy(PortfolioLeg leg, boolean isBusy) {
        final int word = leg.index() / Long.SIZE;
        final long bit = 1L << (leg.index() % Long.SIZE);
        busy[word] = isBusy ? busy[word] | bit : busy[word] & ~bit;
    }

    /** Ends a leg's part in a pass of the rebalancer. */
    void endPass(PortfolioLeg leg) {
        final Target target = leg.target();
        leg.isInPass = false;
        final boolean isBusy = leg.needsWork
                || target.isPending()
                || target.isClosingOut()
                || target.retryNs() != 0
                || leg.trade().dueNs() != 0
                || leg.exits().retryNs() != 0;
        setBusy(leg, isBusy);
    }

    void markChanged(PortfolioLeg leg) {
        setBusy(leg, true);
        needsWork = true;
        agenda.markWork();
    }

    /** Returns whether a leg has changed since the last call. */
    boolean takeWork() {
        final boolean hadWork = needsWork;
        needsWork = false;
        return hadWork;
    }

    /** Not to be changed. */
    public PortfolioLeg[] legs() {
        return legs;
    }

    /** The longest first. Not to be changed. */
    public BarPeriod[] periods() {
        return periods;
    }

    public PortfolioFunds funds() {
        return funds;
    }

    public StateBlocks blocks() {
        return blocks;
    }

    /** The state of trade management. A snapshot leaves out the blocks that are all zero, as they are at earlier behaviour levels. */
    public StateBlocks tradeBlocks() {
        return tradeBlocks;
    }

    /** The time to compare with that of a sender. */
    public long wallNs() {
        return clock.wallNs();
    }

    public TradeRules rules() {
        return rules;
    }

    public int strategyId() {
        return strategyId;
    }

    long nowNs() {
        return clock.nowNs();
    }

    SyntheticOrders orders() {
        return orders;
    }

    PortfolioAgenda agenda() {
        return agenda;
    }
}
