package io.lockstep.statemachine.engine.strategy.arbitrage;

import static io.lockstep.statemachine.engine.Money.PPM;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import org.jspecify.annotations.Nullable;

/**
 * What a pair is expected to earn, in parts per million of its value: the funding of {@code holdNs}, and the basis, less
 * all four fees, both legs in and out. The pair is entered above one edge and left below another.
 */
final class Carry {
    private static final long UNKNOWN = Money.OVERFLOW;
    private static final long PPB_PER_PPM = 1_000;
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final StrategyContext context;
    private final Pair pair;
    private final PriceSource prices;
    private final Execution execution;
    private final Parameter targetLots;
    private final Parameter enterPpm;
    private final Parameter leavePpm;
    private final Parameter holdNs;
    private final Parameter firstFeePpm;
    private final Parameter secondFeePpm;
    private @Nullable FundingForecast forecast;

    Carry(StrategyContext context, Pair pair, PriceSource prices, Execution execution) {
        this.context = context;
        this.pair = pair;
        this.prices = prices;
        this.execution = execution;
        targetLots = context.parameter("targetLots", 1, 0, Leg.MOST_LOTS);
        enterPpm = context.parameter("enterPpm", 500, -PPM, PPM);
        leavePpm = context.parameter("leavePpm", -2_000, -PPM, PPM);
        holdNs = context.parameter("holdNs", 24 * HOUR_NS, 0, 10_000 * HOUR_NS);
        // A feed that does not know fees tells 0: these say what they are. 0 is as the instrument says.
        firstFeePpm = context.parameter("firstFeePpm", 0, -PPM, PPM);
        secondFeePpm = context.parameter("secondFeePpm", 0, -PPM, PPM);
    }

    /** Adds a parameter and variables, which the snapshots of earlier behaviour levels do not have. */
    void declareForecast() {
        if (forecast == null && context.has(Behaviour.FUNDING_FORECASTS)) {
            forecast = new FundingForecast(context);
        }
    }

    /** To be called before each decision. A difference between two perpetuals seldom lasts, unlike the rate of one against spot. */
    void observeFunding(long nowUnits) {
        if (forecast != null
                && forecast.isEnabled()
                && prices.hasFundingRate(pair.first())
                && prices.hasFundingRate(pair.second())) {
            forecast.add(currentPpbPerHour(), pair.first().isSpot() && nowUnits == 0);
        }
    }

    private long currentPpbPerHour() {
        return prices.fundingPpbPerHour(pair.second()) - prices.fundingPpbPerHour(pair.first());
    }

    private long expectedPpbPerHour() {
        return forecast != null && forecast.isEnabled() ? forecast.ppbPerHour() : currentPpbPerHour();
    }

    /** The edge already counts the fees once, so at twice the fees the expected loss equals the cost of leaving and returning. */
    private long leaveBelowPpm() {
        return forecast != null && forecast.isEnabled() ? Math.min(leavePpm.get(), -2 * feesPpm()) : leavePpm.get();
    }

    /** @param direction 1 is long the first leg, -1 short */
    long targetUnits(long wantedUnits, int direction) {
        final long maxUnits = pair.first().units(targetLots.get());
        final long nowUnits =
                context.has(Behaviour.HEDGED_POSITIONS) ? Math.clamp(wantedUnits, -maxUnits, maxUnits) : wantedUnits;
        final long edgePpm = edgePpm(direction);
        if (edgePpm == UNKNOWN) {
            context.because("knownFundingRates", 0, 1);
            return nowUnits;
        }
        context.because("edgePpm", edgePpm, enterPpm.get());
        if (edgePpm >= enterPpm.get()) {
            return direction * maxUnits;
        }
        return edgePpm < leaveBelowPpm() ? 0 : nowUnits;
    }

    /** What a pair in this direction would earn; the smallest number where that is not known. */
    long edgePpm(int direction) {
        final Leg first = pair.first();
        final Leg second = pair.second();
        if (!prices.isFundingKnown(first) || !prices.isFundingKnown(second)) {
            return UNKNOWN;
        }
        final long buyUnits = (direction > 0 ? first : second).askUnits();
        final long sellUnits = (direction > 0 ? second : first).bidUnits();
        final long basisPpm = Money.multiplyDivide(sellUnits - buyUnits, PPM, buyUnits);
        final long ppbPerHour = direction * expectedPpbPerHour();
        final long fundingPpm = Money.multiplyDivide(ppbPerHour, holdNs.get(), HOUR_NS * PPB_PER_PPM);
        return fundingPpm == Money.OVERFLOW ? UNKNOWN : fundingPpm + basisPpm - feesPpm();
    }

    /** Both legs, in and out; the second one always takes. */
    private long feesPpm() {
        final Instrument first = pair.first().shard().instrument();
        final long firstPpm = execution.isMaker() ? first.makerFeePpm() : first.takerFeePpm();
        final long secondPpm = pair.second().shard().instrument().takerFeePpm();
        return 2 * (orElse(firstFeePpm, firstPpm) + orElse(secondFeePpm, secondPpm));
    }

    private static long orElse(Parameter given, long otherwise) {
        return given.get() == 0 ? otherwise : given.get();
    }
}
