package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.hedge.HedgedPosition;

/** Holds back the exits that a strategy sets for its next hedged trade, so that the current trade keeps its own until both legs are flat. */
public final class NextExits {
    /** The levels by {@link ExitKind}, the trailing stop's activation price, and the side of the trade that they wait for; 0 if none waits. */
    public static final int FIELDS = 5;

    private static final int ACTIVATION_TICKS = 3;
    private static final int AWAITED_SIDE = 4;
    private static final ExitKind[] KINDS = ExitKind.values();

    private final PortfolioLeg leg;

    /** What the strategy's requests in the current input have replaced. */
    private final long[] replaced = new long[AWAITED_SIDE];

    NextExits(PortfolioLeg leg) {
        this.leg = leg;
    }

    /** To be called before a request, because the target of the same callback may still follow it. */
    void beforeRequest(ExitKind kind) {
        if (leg.exits().markRequested(kind)) {
            replaced[kind.ordinal()] = leg.exits().level(kind);
            if (kind == ExitKind.TRAILING_STOP) {
                replaced[ACTIVATION_TICKS] = leg.trade().activationTicks();
            }
        }
    }

    /** To be called before the leg's levels become orders. */
    public void review() {
        final HedgedPosition position = leg.hedge();
        if (position == null) {
            return;
        }
        final long[] next = position.nextExits(leg.shard());
        if (position.awaitsNextTrade()) {
            // After a recovered fill or an assignment, a leg can be on the next trade's side already. Its exits then
            // apply at once.
            if (leg.side() != -position.side(leg.shard())) {
                holdBack(position, position.side(leg.shard()), next);
            }
        } else if (position.hasPhase() && leg.side() != 0 && leg.side() != PortfolioHedges.targetSide(leg)) {
            // The leg holds something that the trade does not want, and closes that first.
            holdBack(position, leg.side(), next);
        } else if (next[AWAITED_SIDE] != 0) {
            // A reversal that is called off loses its exits. Before the first fill, only the target shows that.
            if (PortfolioHedges.targetSide(leg) != next[AWAITED_SIDE] || position.hedgesFills()) {
                release(next);
            }
            for (int i = 0; i < next.length; i++) {
                next[i] = 0;
            }
        }
    }

    private void holdBack(HedgedPosition position, int side, long[] next) {
        final Exits exits = leg.exits();
        // A recovered fill or an assignment can put a trade before an entry whose exits are set already.
        final boolean areAllNext = exits.side() == -side && !leg.target().isPending();
        for (ExitKind kind : KINDS) {
            final boolean staysHere = !areAllNext && position.hedgesFills() && fitsHolding(kind);
            if ((exits.isRequested(kind) && !staysHere) || (areAllNext && exits.level(kind) != 0)) {
                next[AWAITED_SIDE] = side;
                next[kind.ordinal()] = exits.level(kind);
                exits.undoRequest(kind, areAllNext ? 0 : replaced[kind.ordinal()]);
                if (kind == ExitKind.TRAILING_STOP) {
                    next[ACTIVATION_TICKS] = leg.trade().activationTicks();
                    leg.trade().setActivationTicks(areAllNext ? 0 : replaced[ACTIVATION_TICKS]);
                }
            }
        }
        if (areAllNext) {
            exits.clearLevels();
        }
    }

    /**
     * Fill hedging has no target that gives an exit its side, so the price does. An exit that can wait for what the leg
     * holds would trigger at once on the other side.
     */
    private boolean fitsHolding(ExitKind kind) {
        final long level = leg.exits().level(kind);
        if (kind == ExitKind.TRAILING_STOP || level == 0 || leg.side() == 0) {
            return false;
        }
        final long priceTicks = OrderSizes.touchTicks(leg.shard(), -leg.side());
        final long gainTicks = leg.side() * (priceTicks - level);
        return priceTicks > 0 && (kind == ExitKind.STOP_LOSS ? gainTicks > 0 : gainTicks < 0);
    }

    private void release(long[] next) {
        for (ExitKind kind : KINDS) {
            if (next[kind.ordinal()] != 0 && !leg.exits().isChanged(kind)) {
                leg.setExit(kind, next[kind.ordinal()]);
                if (kind == ExitKind.TRAILING_STOP) {
                    leg.trade().setActivationTicks(next[ACTIVATION_TICKS]);
                }
            }
        }
    }
}
