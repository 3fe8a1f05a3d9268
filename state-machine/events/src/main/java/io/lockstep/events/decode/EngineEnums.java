package io.lockstep.events.decode;

import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PostingReason;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.ChangeKind;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import org.jspecify.annotations.Nullable;

/** Maps the enums of the message schemas to the engine's. Both list their constants in the same order, which a test enforces. */
final class EngineEnums {
    private static final Side[] SIDE = Side.values();
    private static final OrderState[] ORDER_STATE = OrderState.values();
    private static final OrderType[] ORDER_TYPE = OrderType.values();
    private static final TimeInForce[] TIME_IN_FORCE = TimeInForce.values();
    private static final RequestState[] REQUEST_STATE = RequestState.values();
    private static final Liquidity[] LIQUIDITY = Liquidity.values();
    private static final FillOrigin[] FILL_ORIGIN = FillOrigin.values();
    private static final ExecutionKind[] EXECUTION_KIND = ExecutionKind.values();
    private static final RejectReason[] REJECT_REASON = RejectReason.values();
    private static final PostingReason[] POSTING_REASON = PostingReason.values();
    private static final LedgerKind[] LEDGER_KIND = LedgerKind.values();
    private static final Scope[] SCOPE = Scope.values();
    private static final TradingState[] TRADING_STATE = TradingState.values();
    private static final StateCause[] STATE_CAUSE = StateCause.values();
    private static final RiskLimit[] RISK_LIMIT = RiskLimit.values();
    private static final StrategyState[] STRATEGY_STATE = StrategyState.values();
    private static final ChangeKind[] CHANGE_KIND = ChangeKind.values();
    private static final AnomalyKind[] ANOMALY_KIND = AnomalyKind.values();
    private static final FeedState[] FEED_STATE = FeedState.values();

    private EngineEnums() {}

    static Side of(io.lockstep.codecs.outbox.Side value) {
        return SIDE[value.ordinal()];
    }

    static OrderState of(io.lockstep.codecs.outbox.OrderState value) {
        return ORDER_STATE[value.ordinal()];
    }

    static OrderType of(io.lockstep.codecs.outbox.OrderType value) {
        return ORDER_TYPE[value.ordinal()];
    }

    static TimeInForce of(io.lockstep.codecs.outbox.TimeInForce value) {
        return TIME_IN_FORCE[value.ordinal()];
    }

    static RequestState of(io.lockstep.codecs.outbox.RequestState value) {
        return REQUEST_STATE[value.ordinal()];
    }

    static Liquidity of(io.lockstep.codecs.outbox.Liquidity value) {
        return LIQUIDITY[value.ordinal()];
    }

    static FillOrigin of(io.lockstep.codecs.outbox.FillOrigin value) {
        return FILL_ORIGIN[value.ordinal()];
    }

    static ExecutionKind of(io.lockstep.codecs.log.ExecutionKind value) {
        return EXECUTION_KIND[value.ordinal()];
    }

    static RejectReason of(io.lockstep.codecs.outbox.RejectReason value) {
        return REJECT_REASON[value.ordinal()];
    }

    static PostingReason of(io.lockstep.codecs.outbox.PostingReason value) {
        return POSTING_REASON[value.ordinal()];
    }

    static LedgerKind of(io.lockstep.codecs.outbox.LedgerKind value) {
        return LEDGER_KIND[value.ordinal()];
    }

    static Scope of(io.lockstep.codecs.outbox.Scope value) {
        return SCOPE[value.ordinal()];
    }

    static TradingState of(io.lockstep.codecs.outbox.TradingState value) {
        return TRADING_STATE[value.ordinal()];
    }

    static StateCause of(io.lockstep.codecs.outbox.StateCause value) {
        return STATE_CAUSE[value.ordinal()];
    }

    static RiskLimit of(io.lockstep.codecs.outbox.RiskLimit value) {
        return RISK_LIMIT[value.ordinal()];
    }

    static StrategyState of(io.lockstep.codecs.outbox.StrategyState value) {
        return STRATEGY_STATE[value.ordinal()];
    }

    static ChangeKind of(io.lockstep.codecs.outbox.ChangeKind value) {
        return CHANGE_KIND[value.ordinal()];
    }

    static AnomalyKind of(io.lockstep.codecs.outbox.AnomalyKind value) {
        return ANOMALY_KIND[value.ordinal()];
    }

    static FeedState of(io.lockstep.codecs.outbox.FeedState value) {
        return FEED_STATE[value.ordinal()];
    }

    static Side of(io.lockstep.codecs.log.Side value) {
        return SIDE[value.ordinal()];
    }

    static @Nullable RejectReason unlessNone(RejectReason reason) {
        return reason == RejectReason.NONE ? null : reason;
    }
}
