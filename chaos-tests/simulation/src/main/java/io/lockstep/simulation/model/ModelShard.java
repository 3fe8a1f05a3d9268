package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.MarginMode;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One account on one instrument. */
public final class ModelShard {
    /** An order that was opened, as far as another one can equal it. */
    record Opened(int strategy, Side side, OrderType type, long price, long quantity, long atNs) {}

    public final int id;
    public final ModelAccount account;
    public final ModelInstrument instrument;
    public final PositionSide side;
    final ModelScope scope;
    /** 0 where nobody has told it. */
    int leverage;

    MarginMode marginMode = MarginMode.CROSS;

    Input.@Nullable MarginReport reported;

    /** The taker fee that a gateway reported. */
    @Nullable
    Long feePpm;
    /** Whether its position includes a fill of an unknown order of this cell. */
    boolean isUnowned;

    /** The part of the position that trades outside Lockstep opened. */
    BigInteger suspense = BigInteger.ZERO;

    /** A later order cannot have filled before the latest trade that added to the suspense account. */
    long lastOrderBeforeSuspense = Long.MAX_VALUE;

    // The fees in one third asset whose value was fixed at their fills.
    String convertedAsset = "";
    BigInteger converted = BigInteger.ZERO;
    BigInteger convertedValue = BigInteger.ZERO;

    final ModelFunding funding = new ModelFunding(this);

    long greatestTradeRank;

    final Set<Long> trades = new LinkedHashSet<>();
    final Deque<Opened> recent = new ArrayDeque<>();

    ModelShard(int id, ModelAccount account, ModelInstrument instrument, PositionSide side, ModelScope scope) {
        this.id = id;
        this.account = account;
        this.instrument = instrument;
        this.side = side;
        this.scope = scope;
    }

    /** Text ids have no order. */
    long rank(Input.Report fill) {
        return instrument.rules.venue().hasTextIds() ? fill.venueNs() : fill.trade();
    }

    boolean isLate(Input.Report fill) {
        return rank(fill) < greatestTradeRank;
    }
}
