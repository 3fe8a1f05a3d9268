package io.lockstep.commands.cell;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The facts about a cell that validation needs. A process with a replica reads them from its engine ({@link EngineQueries}); the
 * command line queries the cluster. A command requests only the facts that it needs.
 */
public interface CellQueries {
    /** The first behaviour level at which the cluster reports {@link ShardStatus} and the reporting asset. */
    int STATUS_LEVEL = 7;

    /** A strategy parameter, in engine units. */
    record Parameter(String name, long value, long standard, long min, long max) {}

    /** An instrument that a feed has defined. */
    record Instrument(String symbol, boolean isSpot) {}

    /**
     * A wallet that is reconciled with the venue.
     *
     * @param differenceUnits venue less ledger at the last comparison
     */
    record Wallet(int accountId, String asset, long differenceUnits, long toleranceUnits) {}

    /**
     * A shard's position and market. Prices are 0 if they are unknown.
     *
     * @param stepLots of a market order
     * @param maxLots of a market order, by the venue's rules
     */
    record ShardStatus(long positionLots, long stepLots, long maxLots, long bidTicks, long askTicks) {
        /** Combines an instrument's general rules with those for market orders, of which 0 means none. */
        public ShardStatus withMarketRules(long marketStepLots, long marketMaxLots) {
            final long max = marketMaxLots == 0 ? maxLots : Math.min(maxLots, marketMaxLots);
            return new ShardStatus(positionLots, Math.max(stepLots, marketStepLots), max, bidTicks, askTicks);
        }
    }

    /** An order that has not ended. */
    record OpenOrder(int shardId, OrderType type) {}

    /** False while a member runs the first release, which cannot list shards and strategies. */
    default boolean hasDirectory() {
        return true;
    }

    Directory directory();

    /** Describes the connected processes that cannot read a log at this behaviour level. */
    default List<String> readersBelow(int level) {
        return List.of();
    }

    Optional<Instrument> instrument(int id);

    List<Parameter> parameters(Directory.Strategy strategy);

    /** The limits that are set on a scope. */
    Map<RiskLimit, Long> limits(Target target);

    List<Wallet> wallets();

    /** Empty if the cell is too old to report it. */
    Optional<ShardStatus> status(Directory.Shard shard);

    /** Whether owners hold opposite positions on a shard, and the cell can cross them. */
    default boolean hasOffsettingOwners(Directory.Shard shard) {
        if (directory().level() < Behaviour.OWNED_POSITIONS.level()) {
            return false;
        }
        final List<OwnedPosition> owners = positions(shard);
        return owners.stream().anyMatch(each -> each.lots() > 0)
                && owners.stream().anyMatch(each -> each.lots() < 0);
    }

    /** Whether {@code close} has nothing to do on a shard; false if the cell is too old to report that. */
    default boolean isFlat(Directory.Shard shard) {
        return status(shard)
                        .filter(status -> Math.abs(status.positionLots()) < status.stepLots())
                        .isPresent()
                && !hasOffsettingOwners(shard);
    }

    /** The owners' open positions. */
    List<OwnedPosition> positions(Directory.Shard shard);

    /** Empty if none is set. */
    Optional<String> reportingAsset();

    /** Empty if the order has ended, or if this source cannot look up orders. */
    Optional<OpenOrder> openOrder(long orderId);

    /** Whether the market data of a shard with an open position is too old for an order. */
    boolean hasStalePrices(Directory.Shard shard);

    /** Whether a gateway's kill file blocks the orders of a shard with an open position. */
    boolean hasKillFile(Directory.Shard shard);

    /** The legs of hedged positions that hold something, and cannot trade. */
    List<BlockedLeg> blockedLegs();

    /** The open hedged positions. */
    List<HedgedLegs> hedges();
}
