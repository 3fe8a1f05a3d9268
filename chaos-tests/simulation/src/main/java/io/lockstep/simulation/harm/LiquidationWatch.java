package io.lockstep.simulation.harm;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.venue.exchange.account.Holding;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The liquidation price that the cell reports is the venue's, unless a fault, or a fill or transfer that is not reported yet, hides a change of the account. */
record LiquidationWatch(Evidence evidence, Deadlines deadlines, Causes causes) {
    /** 10 USDT. A small difference of the wallet moves the liquidation price of a small position far. */
    private static final long TOLERATED_UNITS = 1_000_000_000;

    /** The cell estimates a hedged leg's price after this much silence. */
    private static final long ESTIMATE_AFTER_NS = 5 * VirtualTime.SECOND;

    void review(EngineState state) {
        final Margins margins = new Margins(state);
        for (TradedMarket market : evidence.markets().all()) {
            final Shard shard = state.shards().get(market.id());
            final Owner owner = new Owner(market.id(), SyntheticOrder.NO_STRATEGY);
            if (market.isSpot()
                    || evidence.world().market().isHedged()
                    || shard.position().lots() == 0
                    || !margins.isKnown(shard)
                    || causes.isTroubled(owner)
                    || silentBeside(market).anyMatch(each -> !hasPricedPartner(each, state))
                    || Causes.isRestricted(owner, state)
                    || shard.position().lots() != holding(market).positionLots()
                    || Math.abs(shard.accounts().walletUnits() - walletUnits(market)) > TOLERATED_UNITS) {
                continue;
            }
            final long ticks = evidence.ticks(owner);
            final long venueTicks = venueTicks(market);
            final long errorTicks = Math.abs(margins.liquidationTicks(shard) - venueTicks);
            if (venueTicks > 0
                    && venueTicks < 2 * ticks
                    && errorTicks > ticks / 100 + Math.abs(ticks - venueTicks) / 10
                    && market.valueUnits(
                                    Math.min(errorTicks, ticks),
                                    Math.abs(shard.position().lots()))
                            > TOLERATED_UNITS) {
                deadlines.report(
                        new Deadlines.Harm(
                                Checker.GUARDED,
                                owner,
                                "is shown a wrong liquidation price",
                                shard.position().lots()),
                        silentBeside(market).findAny().isPresent() ? ESTIMATE_AFTER_NS : 0,
                        Set.of(),
                        state);
            }
        }
    }

    /** The positions in the same cross margin whose feeds are silent. Their hidden PnL moves this liquidation price. */
    private Stream<TradedMarket> silentBeside(TradedMarket market) {
        return evidence.markets().ofAccount(market.accountId()).stream()
                .filter(each -> isSilent(each.id()) && isCrossPosition(each) && isCrossPosition(market));
    }

    private boolean hasPricedPartner(TradedMarket market, EngineState state) {
        return HedgeFigures.positions(state).stream()
                .filter(each -> !each.isFlat())
                .map(each -> List.of(
                        each.first().shard().shardId(), each.second().shard().shardId()))
                .anyMatch(ids -> ids.contains(market.id()) && !ids.stream().allMatch(this::isSilent));
    }

    private boolean isSilent(int shardId) {
        return evidence.world().market().isSilent(shardId);
    }

    private boolean isCrossPosition(TradedMarket market) {
        final ModelledVenue venue = evidence.world().venue(market);
        return !market.isSpot()
                && !holding(market).isFlat()
                && !venue.account(market).settings().isIsolated(venue.listing(market));
    }

    private long walletUnits(TradedMarket market) {
        final ModelledVenue venue = evidence.world().venue(market);
        return venue.exchange().margins().margin(venue.account(market), "USDT").walletUnits();
    }

    private long venueTicks(TradedMarket market) {
        final ModelledVenue venue = evidence.world().venue(market);
        return venue.exchange()
                .margins()
                .liquidationTicks(venue.account(market), holding(market).held().getFirst());
    }

    private Holding holding(TradedMarket market) {
        final ModelledVenue venue = evidence.world().venue(market);
        return venue.account(market).holding(venue.listing(market));
    }
}
