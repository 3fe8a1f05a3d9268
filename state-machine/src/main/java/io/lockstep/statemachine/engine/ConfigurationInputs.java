package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.InstrumentDefinition;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.portfolio.HistoryBars;
import io.lockstep.statemachine.engine.portfolio.PairSelection;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskLimitsView;
import io.lockstep.statemachine.engine.risk.Scope;

/** What operators, and for instruments feeds, define. To define the same again changes nothing. */
public interface ConfigurationInputs {
    RejectReason onLimit(Limit limit, long value);

    /** Defines an instrument, or changes its rules. */
    RejectReason onInstrument(InstrumentDefinition definition);

    RejectReason onShard(int shardId, int accountId, int instrumentId, PositionSide side);

    /** All that a shard needs to trade; to loosen what is set waits for a second person. */
    RejectReason onRiskLimits(long sessionId, int shardId, RiskLimitsView limits);

    /** One limit of a scope, of those that any scope may have; to loosen one that is set waits for a second person. */
    RejectReason onRiskLimit(long sessionId, Scope scope, int scopeId, RiskLimit limit, long value);

    RejectReason onMarginBrackets(long sessionId, int instrumentId, MarginBrackets brackets);

    RejectReason onShardMargin(long sessionId, int shardId, MarginMode mode, int leverage);

    /** What exposures, profits and losses are valued in. */
    RejectReason onReportingAsset(long sessionId, String asset);

    /**
     * A strategy, stopped.
     *
     * @param otherShardId {@link Shard#NONE} is none
     */
    RejectReason onStrategy(int strategyId, int shardId, int otherShardId, String kind, String name);

    /** A strategy on up to 200 different shards; only a portfolio strategy may have more than two. */
    RejectReason onPortfolio(int strategyId, int[] shardIds, String kind, String name);

    /** Past bars with which a portfolio strategy warms up. */
    RejectReason onHistory(HistoryBars history);

    /** The shards on which a portfolio strategy may open trades. */
    RejectReason onSelection(PairSelection.Selected selected);

    RejectReason onStrategyParameter(int strategyId, String parameter, long value);
}
