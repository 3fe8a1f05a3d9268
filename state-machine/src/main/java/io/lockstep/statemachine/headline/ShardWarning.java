package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.LegPrices;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import io.lockstep.statemachine.engine.venue.SharedLeverage;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What needs attention on a shard, whether or not a strategy trades it. In the titles, {@code %s} is the shard. */
public enum ShardWarning {
    REMAINDER(
            "A part of the position on %s is below the venue's quantity step",
            "The cell closes that part after the rest, if the exchange accepts so small an order. No backstop covers it. If it stays, use close --owner, or the exchange's app."),
    DELISTING(
            "Trading in %s ends soon",
            "The venue then settles open positions. Close them earlier, and remove the instrument from its strategies."),
    UNREADABLE_RULES(
            "The trading rules of %s are unreadable",
            "Entries are rejected, and exits use the last rules. The feed's log has the reason."),
    CLOSED("The venue does not trade %s", "No stop can close its position until trading resumes."),
    LEVERAGE(
            "The leverage of %s is not the requested one",
            "Entries are rejected, and exits work. See ops/docs/trading/leverage.md."),
    INHERITED_LEVERAGE(
            "The strategies on %s may use another strategy's leverage",
            "Behaviour level 9 stored only the latest request. Stop and start each of these strategies, so that it requests its own leverage. Positions and stops stay."),
    LIQUIDATION(
            "A stop or backstop on %s lies beyond the liquidation price",
            "Move the stop nearer, lower the leverage, or reduce the position."),
    NEAR_LIQUIDATION(
            "The position on %s is near its liquidation price",
            "Deposit funds, or reduce the position. With isolated margin, a deposit counts only after you lower the leverage."),
    HEDGE_REST(
            "A hedged position has left a rest on %s that is below the venue's minimum order",
            "Another owner's opposite position prevents its close, which follows once that has ended. To remove it now, assign it to that owner."),
    DIFFERENT_ASSETS(
            "The legs of a hedged position on %s are probably different assets",
            "Their prices per coin differ by more than 25%, so the position cannot open or grow. Choose two markets of the same coin.");

    private static final long FUTURE_NOTICE_NS = TimeUnit.DAYS.toNanos(7);

    private final String title;
    private final String advice;

    ShardWarning(String title, String advice) {
        this.title = title;
        this.advice = advice;
    }

    public String title(String shard) {
        return title.replace("%s", shard);
    }

    public String advice() {
        return advice;
    }

    /** The markets and prices for {@link #DIFFERENT_ASSETS}, as a sentence. */
    public static String legPrices(EngineState state, Shard shard) {
        return withDifferentAssets(state, shard)
                .map(position -> LegPrices.describe(position) + ". ")
                .collect(Collectors.joining());
    }

    private static Stream<HedgedPosition> withDifferentAssets(EngineState state, Shard shard) {
        return hedges(shard)
                .filter(position -> position.first().shard() == shard
                        && !(position.isFlat() && isStopped(state.strategies().find(position.ownerId())))
                        && LegPrices.areFarApart(state, position));
    }

    private static boolean isStopped(@Nullable StrategySlot slot) {
        return slot == null || slot.isStopped();
    }

    private static Stream<HedgedPosition> hedges(Shard shard) {
        return Stream.iterate(shard.owners().operator(), Objects::nonNull, Owner::next)
                .flatMap(owner -> Stream.ofNullable(owner.hedge()));
    }

    /** Finds the warnings in one state of the engine. */
    public static final class Finder {
        private final EngineState state;
        private final long nowNs;
        private final Margins margins;
        private final Protection protection;

        public Finder(EngineState state) {
            this.state = state;
            nowNs = state.clock().nowNs();
            margins = new Margins(state);
            protection = new Protection(state);
        }

        public Stream<ShardWarning> of(Shard shard) {
            final MarginStatus margin = margins.status(shard);
            final LeverageRequest request = shard.leverageRequest();
            final long lots = shard.position().lots();
            return Stream.of(values())
                    .filter(warning -> !IdleShards.isDormant(shard)
                            && switch (warning) {
                                case REMAINDER -> hasRemainder(shard);
                                case HEDGE_REST -> hedges(shard).anyMatch(position -> hasRest(position, shard));
                                case DIFFERENT_ASSETS ->
                                    withDifferentAssets(state, shard).findAny().isPresent();
                                case DELISTING -> endsSoon(shard.instrument());
                                case UNREADABLE_RULES -> shard.instrument().hasUnreadableRules();
                                case CLOSED -> lots != 0 && shard.instrument().status() != InstrumentStatus.TRADING;
                                case LEVERAGE ->
                                    margin.differs() || (request.isPending() && nowNs > request.deadlineNs());
                                case INHERITED_LEVERAGE -> SharedLeverage.isUncertain(state.strategies(), shard);
                                case NEAR_LIQUIDATION -> margins.knownDistancePpm(shard) < MarginNeed.warningPpm(shard);
                                case LIQUIDATION ->
                                    margin.liquidationTicks() > 0
                                            && Stream.of(protection.positions(shard))
                                                    .anyMatch(each -> margin.preempts(each, lots));
                            });
        }

        /** While the position has a target, its next slice takes the rest along. */
        private static boolean hasRest(HedgedPosition position, Shard shard) {
            return position.isFlat()
                    && position.targetLots() == 0
                    && Stream.of(position.first(), position.second())
                            .anyMatch(leg -> leg.shard() == shard && leg.hasOffsetRest());
        }

        /** A perpetual has an expiry only once its delisting is announced. A dated future always has one. */
        private boolean endsSoon(Instrument instrument) {
            final long leftNs = instrument.expiryNs() - nowNs;
            return leftNs > 0
                    && instrument.expiryNs() != Instrument.UNREADABLE_RULES_NS
                    && (!instrument.kind().isDated() || leftNs < FUTURE_NOTICE_NS);
        }

        /** Each owner's stop is rounded down by itself, so remainders that add up to a whole step count too. */
        private static boolean hasRemainder(Shard shard) {
            return isStranded(shard, shard.position().units())
                    || Stream.iterate(shard.owners().operator(), Objects::nonNull, Owner::next)
                            .mapToLong(owner -> shard.owners().units(owner.id()))
                            .anyMatch(units -> isStranded(shard, units));
        }

        /** On spot, fees always leave a little, which is below the minimum order. */
        private static boolean isStranded(Shard shard, long positionUnits) {
            final Instrument instrument = shard.instrument();
            final long lots = Math.abs(positionUnits) / instrument.unitsPerLot();
            final long units =
                    Math.abs(positionUnits) - (lots - lots % OrderSizes.stepLots(shard)) * instrument.unitsPerLot();
            if (units == 0 || !instrument.kind().isSpot()) {
                return units > 0;
            }
            final long minUnits = instrument.minNotionalUnits();
            return minUnits > 0 && instrument.valueUnits(shard.book().bidTicks(), units) >= minUnits;
        }
    }
}
