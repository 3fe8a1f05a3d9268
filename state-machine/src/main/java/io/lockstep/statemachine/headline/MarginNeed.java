package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.Margins;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * The margin that a position near its liquidation price needs.
 *
 * @param distance the move that liquidates the position, as a ratio
 * @param isOfAccount whether that is a move of all the account's coins
 * @param amount moves the liquidation price to 1.5 times the distance at which the warning begins
 */
public record MarginNeed(int accountId, BigDecimal distance, boolean isOfAccount, BigDecimal amount, String asset) {
    private static final long WARNING_PPM = 100_000;
    private static final long MAX_SAFE_PPM = 900_000;
    private static final MathContext ROUNDED_UP = new MathContext(3, RoundingMode.UP);

    /** An isolated position with a high leverage is near from its start, so it warns once about half of its margin is gone. */
    public static long warningPpm(Shard shard) {
        long ppm = shard.marginMode() == MarginMode.ISOLATED && shard.leverage() > 0
                ? Math.min(WARNING_PPM, Money.PPM / 2 / shard.leverage())
                : WARNING_PPM;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final HedgedPosition hedge = owner.hedge();
            if (hedge != null && !hedge.isFlat()) {
                ppm = Math.max(
                        ppm, Math.max(hedge.get(HedgeSetting.PAUSE_AT_PPM), hedge.get(HedgeSetting.LEAVE_AT_PPM)));
            }
        }
        return ppm;
    }

    /** For a position whose distance is known. */
    public static MarginNeed of(EngineState state, Shard shard) {
        final Margins margins = new Margins(state);
        final long safePpm = Math.min(MAX_SAFE_PPM, warningPpm(shard) * 3 / 2);
        final boolean isOfAccount = margins.failsWithAccount(shard);
        final long neededUnits = isOfAccount
                ? Math.max(0, margins.accountShortfallUnits(shard, safePpm))
                : ownShortfallUnits(state, shard, safePpm);
        return new MarginNeed(
                shard.account().accountId(),
                BigDecimal.valueOf(margins.knownDistancePpm(shard), 6),
                isOfAccount,
                BigDecimal.valueOf(neededUnits, -Instrument.UNIT_EXPONENT).round(ROUNDED_UP),
                shard.instrument().settleAsset());
    }

    private static long ownShortfallUnits(EngineState state, Shard shard, long safePpm) {
        final Instrument instrument = shard.instrument();
        final long units = shard.position().units();
        final long markTicks = state.valuation().lastTicks(shard.book());
        final long safeTicks = markTicks - Long.signum(units) * Money.multiplyDivide(markTicks, safePpm, Money.PPM);
        final long liquidationTicks = new Margins(state).liquidationTicks(shard);
        final long lossUnits = instrument.valueUnits(liquidationTicks == 0 ? markTicks : liquidationTicks, units)
                - instrument.valueUnits(safeTicks, units);
        // The maintenance margin can grow with that loss.
        return Math.max(0, lossUnits) + shard.brackets().maintenanceUnits(Math.max(0, lossUnits));
    }

    public String text() {
        return "It is " + distance.movePointRight(2).setScale(1, RoundingMode.DOWN) + "% away"
                + (isOfAccount ? " if the account's coins move together" : "") + ", and account " + accountId
                + " needs " + amount.stripTrailingZeros().toPlainString() + " " + asset + " more margin.";
    }
}
