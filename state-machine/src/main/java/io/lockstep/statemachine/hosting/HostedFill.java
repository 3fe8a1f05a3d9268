package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.strategyapi.Fill;
import io.lockstep.strategyapi.Instrument;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fill that is being delivered. The object is reused. */
final class HostedFill implements Fill {
    private @Nullable Instrument instrument;
    private Cause cause = Cause.TARGET;
    private long orderId;
    private boolean isBuy;
    private boolean isComplete;
    private double quantity;
    private double price;

    Fill of(HostedInstrument traded, SyntheticOrder order, long priceTicks, long lots) {
        instrument = traded;
        cause = switch (order.terms().type()) {
            case MARKET -> Cause.TARGET;
            case LIMIT -> order.hedgeRole() == HedgeRole.NONE ? Cause.LIMIT : Cause.TARGET;
            case STOP_MARKET, STOP_LIMIT -> Cause.STOP_LOSS;
            case TAKE_PROFIT_MARKET, TAKE_PROFIT_LIMIT -> Cause.TAKE_PROFIT;
            case TRAILING_STOP -> Cause.TRAILING_STOP;
        };
        orderId = order.orderId();
        isBuy = order.side() == Side.BUY;
        isComplete = order.leavesLots() <= 0;
        quantity = traded.scale().quantity(lots);
        price = traded.scale().price(priceTicks);
        return this;
    }

    @Override
    public Instrument instrument() {
        return Objects.requireNonNull(instrument);
    }

    @Override
    public long orderId() {
        return orderId;
    }

    @Override
    public Cause cause() {
        return cause;
    }

    @Override
    public boolean isBuy() {
        return isBuy;
    }

    @Override
    public double quantity() {
        return quantity;
    }

    @Override
    public double price() {
        return price;
    }

    @Override
    public boolean isComplete() {
        return isComplete;
    }
}
