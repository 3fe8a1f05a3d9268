package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.InstrumentTerms;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.util.List;

/** What a source may say, as data: messages of {@code log.xml}, as far as the check uses them. Units are the schema's. */
public sealed interface Input {
    /** Who may say it. */
    default Role role() {
        return Role.OPERATOR;
    }

    /** Whether a role may say it. */
    default boolean isOf(Role role) {
        return role == role();
    }

    /** What feeds say. */
    sealed interface OfFeed extends Input {
        @Override
        default Role role() {
            return Role.FEED;
        }
    }

    /** What order gateways say. */
    sealed interface OfGateway extends Input {
        @Override
        default Role role() {
            return Role.GATEWAY;
        }
    }

    record Quote(int instrument, long sequence, long bid, long bidLots, long ask, long askLots) implements OfFeed {}

    record Level(long price, long lots) {}

    record Depth(int instrument, long sequence, boolean snapshot, boolean more, List<Level> bids, List<Level> asks)
            implements OfFeed {}

    record PublicTrade(int instrument, long price, long lots) implements OfFeed {}

    record Mark(int instrument, long mark, long index, long fundingPpb, long next, long receivedNs) implements OfFeed {}

    record Feed(int instrument, FeedState state, MarketOrigin origin) implements OfFeed {}

    /** A bound of 0 is disabled. */
    record Filters(
            int instrument,
            long minPrice,
            long maxPrice,
            long marketMin,
            long marketMax,
            long marketStep,
            boolean marketHasMinNotional,
            boolean marketHasMaxNotional)
            implements OfFeed {}

    record Define(InstrumentTerms terms) implements OfFeed {}

    record DefineShard(int shard, int account, int instrument, PositionSide side) implements Input {}

    record DefineStrategy(int strategy, int shard, String kind) implements Input {}

    record SetParameter(int strategy, String parameter, long value) implements Input {}

    record CommandStrategy(int strategy, StrategyAction action) implements Input {}

    /** The same, by somebody who takes the number for another strategy's. */
    record CommandOther(int strategy, StrategyAction action) implements Input {}

    record RaiseLevel(int level) implements Input {}

    /** @param values the eight that a shard must have, in the order of {@link RiskLimit} */
    record ShardLimits(int shard, List<Long> values) implements Input {}

    record SetLimit(Scope scope, int id, RiskLimit limit, long value) implements Input {}

    record SetState(Scope scope, int id, TradingState state) implements Input {}

    record HaltEntries(Scope scope, int id) implements Input {}

    record Decide(long change, boolean approved) implements Input {}

    record Adjust(int account, String asset, long amount) implements Input {}

    record MoveFunds(Scope scope, int from, int to, long amount) implements Input {}

    /** Of the worth of a position, from a floor on. */
    record Tier(long floor, long ratePpm, long deduction) {}

    record SetTiers(int instrument, List<Tier> tiers) implements Input {}

    record SetMargin(int shard, MarginMode mode, int leverage) implements Input {}

    record ReportIn(String asset) implements Input {}

    record RiskStatus() implements Input {}

    record Query(int instrument) implements Input {
        @Override
        public boolean isOf(Role role) {
            return role == Role.OPERATOR || role == Role.FEED;
        }
    }

    /** One order of a list. */
    record Leg(
            int shard,
            Side side,
            OrderType type,
            TimeInForce timeInForce,
            TriggerBy triggerBy,
            Algorithm algorithm,
            boolean postOnly,
            boolean reduceOnly,
            int retries,
            int slices,
            long price,
            long quantity,
            long trigger,
            long trailingPpm,
            long display,
            long duration,
            long expires) {
        public Leg withReduceOnly() {
            return new Leg(
                    shard,
                    side,
                    type,
                    timeInForce,
                    triggerBy,
                    algorithm,
                    postOnly,
                    true,
                    retries,
                    slices,
                    price,
                    quantity,
                    trigger,
                    trailingPpm,
                    display,
                    duration,
                    expires);
        }
    }

    record Submit(ListKind kind, List<Leg> legs) implements Input {}

    record Amend(long order, long price, long quantity, long trigger) implements Input {}

    record Cancel(long order) implements Input {}

    record CancelAll(Scope scope, int id) implements Input {}

    record Lease(int account, int gateway, VenueEnvironment environment, Sent sent) implements OfGateway {}

    /** The send history in a lease request; none unless the journal is positive. */
    record Sent(long journal, long highest, long lastOrder, int lastAttempt, long unissued) {
        public static final Sent NONE = new Sent(0, 0, 0, 0, 0);
    }

    record QueryOpenAttempts(int account, Scope scope, int id) implements Input {}

    record Renew(int account, long epoch, long acknowledged, VenueEnvironment environment) implements OfGateway {}

    record Release(int account, long epoch) implements OfGateway {}

    record Resume(int account, long epoch, long acknowledged) implements OfGateway {}

    record Report(
            int shard,
            long order,
            int attempt,
            ExecutionKind kind,
            long epoch,
            long venueOrder,
            int venueCode,
            Side side,
            long trade,
            long price,
            long lots,
            long fee,
            String feeAsset,
            FillOrigin origin,
            long venueNs)
            implements OfGateway {}

    record MarginReport(SetMargin margin, long epoch, boolean floorsInLots, List<Tier> tiers) implements OfGateway {}

    /** -1 leaves the fee or the locked amount unchanged. */
    record SpotFunds(int shard, long epoch, long feePpm, long locked, boolean settled) implements OfGateway {}

    record Funding(int shard, long transaction, long amount, long venueNs) implements OfGateway {}

    record Transfer(int account, long epoch, long transaction, String asset, long amount, long venueNs)
            implements OfGateway {}

    record FillIds() implements OfGateway {}

    record Balance(int account, long epoch, String asset, long amount, boolean settled) implements OfGateway {}

    record PositionTold(int shard, long epoch, long lots, boolean settled) implements OfGateway {}

    /** A wallet, or with a shard other than {@link #WALLET} a position in lots. */
    record Held(int shard, String asset, long amount, long wraps) {
        public static final int WALLET = 65_535;
    }

    record Sample(int account, long epoch, long uncertain, long venueNs, List<Held> holdings) implements OfGateway {}

    record Correct(int account, int shard, String asset, long amount, long price, String reason) implements Input {}

    record SetTolerance(int account, String asset, long amount, String reason) implements Input {}

    record QueryLedger() implements Input {
        @Override
        public boolean isOf(Role role) {
            return role == Role.OPERATOR || role == Role.GATEWAY;
        }
    }
}
