package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.MarginMode;
import org.jspecify.annotations.Nullable;

/** A strategy or the operator, as the holder of a position on one shard. A portfolio keeps that position in its leg. */
public final class Owner {
    public static final int OPERATOR = SyntheticOrder.NO_STRATEGY;

    /** In place of an owner, for an operator's order that may reduce any position of its shard. */
    public static final int ANY = OPERATOR - 1;

    /** How long a backstop's cancellation at the venue is reported, and on spot respected. */
    public static final long BACKSTOP_PAUSE_NS = 300_000_000_000L;

    private static final int FEES = OwnPosition.FIELDS;
    private static final int FUNDING = FEES + 1;
    private static final int BACKSTOP_CANCELLED_NS = FEES + 2;
    private static final int BACKSTOP_PLACED_NS = FEES + 3;
    private static final int BACKSTOP_FAILED = FEES + 4;
    private static final int FIRST_ID_AFTER_SUSPENSE = FEES + 5;

    /** Negative for isolated margin. */
    private static final int LEVERAGE = FEES + 6;

    private static final int CONVERTED_FEE_ASSET = FEES + 7;
    private static final int CONVERTED_FEE_UNITS = FEES + 8;
    private static final int CONVERTED_FEE_VALUE = FEES + 9;
    private static final int PAUSED_UNTIL_NS = FEES + 10;
    private static final int INHERITED_LEVERAGE = FEES + 11;

    private final int id;
    private final Shard shard;
    private final long[] state = new long[INHERITED_LEVERAGE + 1];
    private final OwnPosition own;
    private final Position view;
    private final PositionHistory history = new PositionHistory();

    private @Nullable PortfolioLeg leg;
    private OwnPosition position;
    private @Nullable HedgedPosition hedge;
    private long bookedFundingUnits;

    // Derived from the orders that it has sent.
    private long buyLots;
    private long sellLots;

    /** The side of a trade that the current transfer has reduced; 0 between inputs. */
    private int reducedSide;

    @Nullable
    Owner next;

    Owner(int id, Shard shard) {
        this.id = id;
        this.shard = shard;
        own = new OwnPosition(shard, state);
        position = own;
        view = new StrategyPosition(shard, this);
    }

    /** The part of a signed change that reduces a position, at most to zero. */
    public static long closingPart(long units, long held) {
        return Long.signum(units) * Long.signum(held) < 0
                ? Long.signum(units) * Math.min(Math.abs(units), Math.abs(held))
                : 0;
    }

    public int id() {
        return id;
    }

    /** The strategy with the next higher id; the operator comes first. */
    public @Nullable Owner next() {
        return next;
    }

    /** Null unless it is a portfolio strategy. */
    public @Nullable PortfolioLeg leg() {
        return leg;
    }

    /** Null unless its position here is a leg of a hedged position. */
    public @Nullable HedgedPosition hedge() {
        return hedge;
    }

    public void setHedge(@Nullable HedgedPosition newHedge) {
        hedge = newHedge;
    }

    void setLeg(@Nullable PortfolioLeg newLeg) {
        if (hedge != null) {
            hedge.markChanged();
        }
        leg = newLeg;
        position = newLeg == null ? own : newLeg.position();
        if (newLeg != null && state[PAUSED_UNTIL_NS] != 0) {
            newLeg.trade().pauseUntil(state[PAUSED_UNTIL_NS]);
            state[PAUSED_UNTIL_NS] = 0;
        }
    }

    /** The leg is being removed. What was too small to be closed stays the strategy's own, instead of becoming unassigned. */
    void keepRemainder() {
        position.moveTo(own);
    }

    /** The leg is being removed, and its PnL goes on counting towards the strategy's limits. */
    void keepProfit() {
        own.set(own.units(), own.costUnits(), realisedUnits());
    }

    /** After fees and funding, including that of a portfolio's earlier legs on this shard. */
    public long realisedUnits() {
        return own.realisedUnits() + (leg == null ? 0 : position.realisedUnits());
    }

    /** The leg is being removed, and its cooldown also holds for a later one. */
    void keepPause(long untilNs) {
        state[PAUSED_UNTIL_NS] = untilNs;
    }

    /** The leg is new, and takes over what an earlier one has left. */
    void returnRemainder() {
        if (own.units() != 0) {
            own.moveTo(position);
        }
    }

    /** The operator's does not include the suspense account. */
    public OwnPosition position() {
        return position;
    }

    /** The position as the API of tick strategies shows it. */
    public Position view() {
        return view;
    }

    public void book(long priceTicks, long units, long feeUnits) {
        shard.dependents().invalidate();
        if (hedge != null) {
            hedge.markChanged();
        }
        if (leg != null) {
            leg.book(priceTicks, units, feeUnits);
        } else {
            own.book(priceTicks, units, feeUnits);
            state[FEES] += feeUnits;
        }
    }

    /** Copies the ledger's booking of a trade in a position that is all its own. */
    public void follow(Position whole, long realisedUnits, long feeUnits) {
        own.set(whole.units(), whole.costUnits(), own.realisedUnits() + realisedUnits - feeUnits);
        own.countFees(feeUnits);
        state[FEES] += feeUnits;
    }

    /** For a payment at an earlier time. A trade that has begun since then has no part in it. */
    void bookFunding(long amountUnits, long timeNs) {
        position.bookFunding(amountUnits);
        bookedFundingUnits += amountUnits;
        state[FUNDING] += amountUnits;
        if (leg != null && leg.trade().history().size() > 0 && !history.hasOpenedAfter(timeNs)) {
            leg.trade().history().addFunding(amountUnits);
        }
    }

    /** Below behaviour level 11. */
    void bookFunding(long amountUnits) {
        position().bookFunding(amountUnits);
        bookedFundingUnits += amountUnits;
        if (leg == null || hedge != null) {
            state[FUNDING] += amountUnits;
        }
        if (leg != null) {
            leg.trade().onFunding(amountUnits);
        }
    }

    /** The funding in {@link #realisedUnits} since this object was created. Reports use its changes; it is not part of the state. */
    public long bookedFundingUnits() {
        return bookedFundingUnits;
    }

    /** The operator's includes the suspense account. */
    public PositionHistory history() {
        return history;
    }

    /** Takes over a shard's whole position with its history, so that a strategy sees the same figures as before. */
    public void inherit(Position whole) {
        own.set(whole.units(), whole.costUnits(), whole.realisedUnits() + whole.fundingUnits() - whole.feesUnits());
        state[FEES] = whole.feesUnits();
        state[FUNDING] = whole.fundingUnits();
    }

    long feesUnits() {
        return state[FEES];
    }

    long fundingUnits() {
        return state[FUNDING];
    }

    /** When the backstop of its current position was last cancelled from outside; 0 if it was not. */
    public long backstopCancelledNs() {
        return state[BACKSTOP_CANCELLED_NS];
    }

    public void setBackstopCancelledNs(long timeNs) {
        state[BACKSTOP_CANCELLED_NS] = timeNs;
    }

    public long backstopPlacedNs() {
        return state[BACKSTOP_PLACED_NS];
    }

    public void setBackstopPlacedNs(long timeNs) {
        state[BACKSTOP_PLACED_NS] = timeNs;
        state[BACKSTOP_FAILED] = 0;
    }

    /** Whether its latest backstop was rejected, not sent or cancelled from outside. */
    public boolean hasBackstopFailed() {
        return state[BACKSTOP_FAILED] != 0;
    }

    public void onBackstopFailed() {
        state[BACKSTOP_FAILED] = 1;
    }

    public boolean isBackstopPaused(long nowNs) {
        return backstopCancelledNs() != 0
                && nowNs - backstopCancelledNs() < BACKSTOP_PAUSE_NS
                && shard.instrument().kind().isSpot();
    }

    /** For the operator: a trade has added to the suspense account, before this order id was issued. */
    public void onSuspenseTrade(long nextOrderId) {
        state[FIRST_ID_AFTER_SUSPENSE] = nextOrderId;
    }

    /** Whether an order was placed after the latest such trade was reported. */
    public boolean followsSuspenseTrade(long orderId) {
        return state[FIRST_ID_AFTER_SUSPENSE] != 0 && orderId >= state[FIRST_ID_AFTER_SUSPENSE];
    }

    long workingLots(Side side) {
        return side == Side.BUY ? buyLots : sellLots;
    }

    public void changeWorkingLots(Side side, long lots) {
        if (side == Side.BUY) {
            buyLots += lots;
        } else {
            sellLots += lots;
        }
    }

    public void markReduced(int side) {
        reducedSide = side;
    }

    public int takeReducedSide() {
        final int side = reducedSide;
        reducedSide = 0;
        return side;
    }

    /** The leverage that a strategy has requested; 0 if it takes the shard's. */
    public int leverage() {
        return (int) Math.abs(state[LEVERAGE]);
    }

    public MarginMode marginMode() {
        return state[LEVERAGE] < 0 ? MarginMode.ISOLATED : MarginMode.CROSS;
    }

    public void setLeverage(MarginMode mode, int leverage) {
        state[LEVERAGE] = mode == MarginMode.ISOLATED ? -leverage : leverage;
        state[INHERITED_LEVERAGE] = 0;
    }

    public void inheritLeverage(MarginMode mode, int leverage) {
        setLeverage(mode, leverage);
        state[INHERITED_LEVERAGE] = 1;
    }

    /** Whether its leverage is the shard's request from behaviour level 9, which anyone may have made. */
    public boolean hasInheritedLeverage() {
        return state[INHERITED_LEVERAGE] != 0;
    }

    /** For the operator: fixes the value of a fee that any owner has paid in a third asset. A venue has one such asset, so only the first is kept. */
    public void convertFee(int assetId, long units, long valueUnits) {
        if (state[CONVERTED_FEE_UNITS] == 0 || state[CONVERTED_FEE_ASSET] == assetId) {
            state[CONVERTED_FEE_ASSET] = assetId;
            state[CONVERTED_FEE_UNITS] += units;
            state[CONVERTED_FEE_VALUE] = Money.sum(state[CONVERTED_FEE_VALUE], valueUnits);
        }
    }

    /** The part of the shard's fees in an asset whose value is fixed. */
    public long convertedFeeUnits(int assetId) {
        return state[CONVERTED_FEE_ASSET] == assetId ? state[CONVERTED_FEE_UNITS] : 0;
    }

    /** In the settlement asset. */
    public long convertedFeeValueUnits() {
        return state[CONVERTED_FEE_VALUE];
    }

    /** How many values of {@link #state} a snapshot stores. Those that behaviour level 9 lacks are left out while they are zero. */
    public int storedLength() {
        int length = state.length;
        while (length > LEVERAGE && state[length - 1] == 0) {
            length--;
        }
        return length;
    }

    /** For snapshots. No decision may depend on whether an owner with only zeroes exists. */
    public long[] state() {
        return state;
    }
}
