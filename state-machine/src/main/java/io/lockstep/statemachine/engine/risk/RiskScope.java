package io.lockstep.statemachine.engine.risk;

import org.jspecify.annotations.Nullable;

/** A scope that trading is limited in: its state, its limits, and what it has counted. */
public final class RiskScope {
    /** Before the first review of its profit. */
    public static final long NO_DAY = -1;

    private static final Rate[] RATES = Rate.values();
    private static final long USUAL_WINDOW_NS = 1_000_000_000;

    private final Scope kind;
    private final int id;
    private final RiskLimits limits = new RiskLimits();
    private final RateWindow[] windows = new RateWindow[RATES.length];
    private TradingState state = TradingState.ACTIVE;
    private @Nullable StateCause cause;
    private boolean hasEarlierKill;
    private int openOrders;
    /** A bit for each rate that has a limit. Most scopes have none. */
    private int limitedRates;

    private long day = NO_DAY;
    private long dayStartUnits;
    private long peakUnits;
    private long dayStartGapUnits;
    private int dayStartReviews;

    RiskScope(Scope kind, int id) {
        this.kind = kind;
        this.id = id;
        for (int i = 0; i < windows.length; i++) {
            windows[i] = new RateWindow();
        }
    }

    public Scope kind() {
        return kind;
    }

    /** Of the account, strategy or shard; 0 for {@link Scope#TOTAL}. */
    public int id() {
        return id;
    }

    public TradingState state() {
        return state;
    }

    public void setState(TradingState newState) {
        state = newState;
    }

    /** Why trading is restricted; null if it is active, or was restricted before the log recorded causes. */
    public @Nullable StateCause cause() {
        return cause;
    }

    public void setCause(@Nullable StateCause newCause) {
        cause = newCause;
    }

    public RiskLimits limits() {
        return limits;
    }

    /**
     * Sets a limit; what was counted stays counted.
     *
     * @throws IllegalStateException where the value makes no sense: whoever may be wrong asks before
     */
    public void set(RiskLimit limit, long value) {
        if (!limit.permits(value)) {
            throw new IllegalStateException(limit + " cannot be " + value);
        }
        limits.set(limit, value);
        for (Rate rate : RATES) {
            if (rate.limit() == limit) {
                window(rate).resize((int) Math.max(0, value));
                limitedRates = limits.has(limit) ? limitedRates | bit(rate) : limitedRates & ~bit(rate);
            }
        }
    }

    public RateWindow window(Rate rate) {
        return windows[rate.ordinal()];
    }

    /** Whether one more may happen now. */
    boolean permits(Rate rate, long nowNs) {
        return (limitedRates & bit(rate)) == 0 || window(rate).permits(nowNs, windowNs());
    }

    /** It happened. */
    public void count(Rate rate, long nowNs) {
        if ((limitedRates & bit(rate)) != 0 && window(rate).size() > 0) {
            window(rate).count(nowNs);
        }
    }

    private static int bit(Rate rate) {
        return 1 << rate.ordinal();
    }

    long windowNs() {
        return limits.has(RiskLimit.WINDOW_NS) ? limits.of(RiskLimit.WINDOW_NS) : USUAL_WINDOW_NS;
    }

    /** Whether a new value lets more pass; a window that nobody set is a second and not none. */
    boolean isLoosenedBy(RiskLimit limit, long value) {
        final boolean isUsualWindow = limit == RiskLimit.WINDOW_NS && kind != Scope.SHARD && !limits.has(limit);
        return isUsualWindow
                ? value != RiskLimit.NONE && value < USUAL_WINDOW_NS
                : limit.isLooser(limits.of(limit), value);
    }

    public int openOrders() {
        return openOrders;
    }

    public void changeOpenOrders(int delta) {
        openOrders += delta;
    }

    /** Of the profit it began with, in days since 1970; {@link #NO_DAY} before the first review. */
    public long day() {
        return day;
    }

    /** Profit at the beginning of the day. */
    public long dayStartUnits() {
        return dayStartUnits;
    }

    /** The highest profit of all reviews. */
    public long peakUnits() {
        return peakUnits;
    }

    public void restoreProfit(long newDay, long newDayStartUnits, long newPeakUnits) {
        day = newDay;
        dayStartUnits = newDayStartUnits;
        peakUnits = newPeakUnits;
    }

    /** How much {@link #dayStartUnits} may still rise, because hedged legs disagreed. Negative if their own prices gave the higher PnL. */
    public long dayStartGapUnits() {
        return dayStartGapUnits;
    }

    /** The remaining reviews in which {@link #dayStartUnits} may rise; 0 once it is final. */
    public int dayStartReviews() {
        return dayStartReviews;
    }

    /** If either is 0, the day's start is final, and a snapshot stores neither. */
    public void setDayStartGap(long units, int reviews) {
        final boolean isFinal = units == 0 || reviews <= 0;
        dayStartGapUnits = isFinal ? 0 : units;
        dayStartReviews = isFinal ? 0 : reviews;
    }

    /** Whether a kill is in force. Every other halt lets exits work. */
    public boolean suspendsExits() {
        return state == TradingState.HALTED && (cause == null || cause == StateCause.COMMAND || hasEarlierKill);
    }

    /** Whether it is halted after a loss of records. */
    public boolean isRecovering() {
        return cause == StateCause.LOG_LOSS || cause == StateCause.SEND_JOURNAL_LOSS;
    }

    /** Whether a halt for recovery has replaced a kill, which stays in force. */
    public boolean hasEarlierKill() {
        return hasEarlierKill;
    }

    public void setEarlierKill(boolean isKilled) {
        hasEarlierKill = isKilled;
    }
}
