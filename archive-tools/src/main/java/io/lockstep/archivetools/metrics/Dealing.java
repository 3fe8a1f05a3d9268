package io.lockstep.archivetools.metrics;

import java.util.ArrayList;
import java.util.List;

/** Execution statistics, and by default the first {@link #KEPT} fills. Values are in the reporting asset. */
public final class Dealing {
    public static final int KEPT = 20_000;

    private final List<Fill> kept = new ArrayList<>();
    private int limit = KEPT;
    private long fills;
    private double makerTurnover;
    private double takerTurnover;
    private double slippage;
    private double sentValue;

    /**
     * @param value price times quantity
     * @param arrivalTicks the mid price when the order was sent; 0 if unknown
     */
    public void onFill(Fill fill, double value, double arrivalTicks) {
        fills++;
        if (kept.size() < limit) {
            kept.add(fill);
        }
        if (fill.isMaker()) {
            makerTurnover += value;
        } else {
            takerTurnover += value;
            if (arrivalTicks > 0) {
                slippage += value * Long.signum(fill.lots()) * (fill.priceTicks() - arrivalTicks) / arrivalTicks;
            }
        }
    }

    public void onSent(double value) {
        sentValue += value;
    }

    public long fills() {
        return fills;
    }

    /** Oldest first. */
    public List<Fill> fillList() {
        return kept;
    }

    /** The value of all purchases and sales. */
    public double turnover() {
        return makerTurnover + takerTurnover;
    }

    /** The share of the turnover that was filled as maker. */
    public double makerPart() {
        return makerTurnover == 0 ? 0 : makerTurnover / turnover();
    }

    /** The share of the value sent to the venue that was filled. */
    public double filledPart() {
        return sentValue == 0 ? 0 : Math.min(1, turnover() / sentValue);
    }

    /**
     * Value-weighted slippage of taker fills against the mid price when the order was sent; positive is a cost. A resting order
     * fills at its own price, so it has no slippage and is left out.
     */
    public double slippagePart() {
        return takerTurnover == 0 ? 0 : slippage / takerTurnover;
    }

    public void keepAll() {
        limit = Integer.MAX_VALUE;
    }
}
