package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgeLeg;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.portfolio.PortfolioHedges;
import io.lockstep.strategyapi.Hedge;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Implements the API's {@link Hedge} on the position that an instrument is a leg of. */
final class HostedHedge implements Hedge {
    private final HostedPortfolio portfolio;
    private final HostedInstrument instrument;
    private final boolean isSkipped;

    /** @param isSkipped for the result of a skipped request, whose settings must not reach another position on that leg */
    HostedHedge(HostedPortfolio portfolio, HostedInstrument instrument, boolean isSkipped) {
        this.portfolio = portfolio;
        this.instrument = instrument;
        this.isSkipped = isSkipped;
    }

    private @Nullable HedgedPosition position() {
        portfolio.requireCallback("hedge");
        return isSkipped ? null : instrument.leg().hedge();
    }

    /** Null if a new version has removed it. */
    private @Nullable HostedInstrument of(HedgeLeg leg) {
        return leg.shard().owners().find(instrument.leg().strategyId()) == null ? null : portfolio.of(leg.shard());
    }

    @Override
    public @Nullable HostedInstrument first() {
        final HedgedPosition position = position();
        return position == null ? null : of(position.first());
    }

    @Override
    public @Nullable HostedInstrument second() {
        final HedgedPosition position = position();
        return position == null ? null : of(position.second());
    }

    @Override
    public double target() {
        final HostedInstrument first = first();
        final HedgedPosition position = position();
        return position == null || first == null ? 0 : first.scale().quantity(position.targetLots());
    }

    @Override
    public double imbalance() {
        final HedgedPosition position = position();
        return position == null ? 0 : Scale.money(PortfolioHedges.imbalanceUnits(position));
    }

    @Override
    public boolean isFlat() {
        final HedgedPosition position = position();
        return position == null || position.isFlat();
    }

    @Override
    public boolean isPaused() {
        final HedgedPosition position = position();
        return position != null && position.isPaused();
    }

    @Override
    public String obstacle() {
        final HedgedPosition position = position();
        return position == null || position.obstacle() == RejectReason.NONE
                ? ""
                : position.obstacle().name();
    }

    @Override
    public Hedge tolerance(double quantity) {
        instrument.require(
                "tolerance", "quantity", quantity, 0, instrument.scale().maxQuantity());
        final HostedInstrument first = first();
        return first == null
                ? this
                : set(HedgeSetting.TOLERANCE_LOTS, first.scale().lots(quantity));
    }

    @Override
    public Hedge slices(int count) {
        return set(HedgeSetting.SLICES, count);
    }

    @Override
    public Hedge sliceInterval(Duration duration) {
        return set(HedgeSetting.SLICE_INTERVAL_NS, TradeValues.nanos("sliceInterval", duration));
    }

    @Override
    public Hedge makerFor(Duration duration) {
        return set(HedgeSetting.MAKER_FOR_NS, TradeValues.nanos("makerFor", duration));
    }

    @Override
    public Hedge reprice(Duration duration) {
        return set(HedgeSetting.REPRICE_NS, TradeValues.nanos("reprice", duration));
    }

    @Override
    public Hedge slippage(double fraction) {
        return set(HedgeSetting.SLIPPAGE_PPM, ppm("slippage", fraction, 0.1));
    }

    @Override
    public Hedge retry(Duration duration) {
        return set(HedgeSetting.RETRY_NS, TradeValues.nanos("retry", duration));
    }

    @Override
    public Hedge chase(Duration duration) {
        return set(HedgeSetting.CHASE_NS, TradeValues.nanos("chase", duration));
    }

    @Override
    public Hedge giveUp(Duration duration) {
        return set(HedgeSetting.GIVE_UP_NS, TradeValues.nanos("giveUp", duration));
    }

    @Override
    public Hedge cooldown(Duration duration) {
        return set(HedgeSetting.COOLDOWN_NS, TradeValues.nanos("cooldown", duration));
    }

    @Override
    public Hedge pauseAt(double fraction) {
        return set(HedgeSetting.PAUSE_AT_PPM, ppm("pauseAt", fraction, 1));
    }

    @Override
    public Hedge leaveAt(double fraction) {
        return set(HedgeSetting.LEAVE_AT_PPM, ppm("leaveAt", fraction, 1));
    }

    private long ppm(String method, double fraction, double max) {
        instrument.require(method, "fraction", fraction, 0, max);
        return Math.round(fraction * Money.PPM);
    }

    private Hedge set(HedgeSetting setting, long value) {
        final HedgedPosition position = position();
        if (position != null) {
            position.set(setting, value);
        }
        return this;
    }
}
