package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.sum.Dependents;

/** What a shard's open orders may still buy and sell, orders in doubt included. */
public final class Exposure {
    private final Dependents dependents;
    private long buyLots;
    private long sellLots;
    private long marketBuyLots;

    // The upper and lower halves of the bids' values are added separately, so that the sum cannot wrap.
    private long bidsHigh;
    private long bidsLow;

    public Exposure(Dependents dependents) {
        this.dependents = dependents;
    }

    public long workingLots(Side side) {
        return side == Side.BUY ? buyLots : sellLots;
    }

    /** Reserves, or with a negative number releases. */
    public void change(Side side, long deltaLots) {
        dependents.invalidate();
        if (side == Side.BUY) {
            buyLots += deltaLots;
        } else {
            sellLots += deltaLots;
        }
        if (buyLots < 0 || sellLots < 0) {
            throw new IllegalStateException("released more than was reserved: buy " + buyLots + ", sell " + sellLots);
        }
    }

    /** The part of the purchases that has no limit price. */
    long marketBuyLots() {
        return marketBuyLots;
    }

    public void changeMarketPurchases(long deltaLots) {
        marketBuyLots += deltaLots;
    }

    /** The value of the spot purchases with a limit price, or {@link Money#OVERFLOW}. */
    long bidUnits() {
        return Money.sum(Money.multiply(bidsHigh, 1L << Integer.SIZE), bidsLow);
    }

    public void replaceBid(long oldUnits, long newUnits) {
        bidsHigh += (newUnits >>> Integer.SIZE) - (oldUnits >>> Integer.SIZE);
        bidsLow += Integer.toUnsignedLong((int) newUnits) - Integer.toUnsignedLong((int) oldUnits);
    }
}
