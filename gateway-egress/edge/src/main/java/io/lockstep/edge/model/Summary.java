package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.headline.Headline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@Doc("An overview of the cell")
public record Summary(
        @Doc("The most real environment of any account") VenueEnvironment mode,
        @Doc("Trading state of the whole cell") TradingState trading,
        @Doc("Free disk space of a majority of members") DiskSpace diskSpace,
        int openOrders,
        @Doc("Number of attempts in doubt") int inDoubt,
        List<TotalPnl> profit,
        List<ShardPosition> positions,
        List<Quote> quotes,
        List<Strategy> strategies,
        @Doc("The scopes that are halted or reducing") List<Restriction> restricted,
        List<Change> changes,
        List<GatewayLease> gateways,
        List<Member> members,

        @Doc("Whether each strategy can open a trade, and if not, why")
        Headline headline,

        @Doc("Whether a user may approve their own change") boolean singleOperator,

        @Doc(
                "Present while the history is incomplete before this time: the edge is still reading the log, or the log no longer has it")
        @Nullable
        Instant historySince,

        @Doc("Whether the cell survives the loss of any one machine. Absent without a deployment file") @Nullable
        Redundancy redundancy,

        @Doc("The names for people, by the identifiers of shards, instruments, accounts and limits")
        Map<String, String> names) {
    public record Strategy(String name, StrategyState state) {}

    public record Restriction(String scope, TradingState state) {}
}
