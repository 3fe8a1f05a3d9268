package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.BlockedLegInfoEncoder;
import io.lockstep.codecs.outbox.HedgedLegsInfoEncoder;
import io.lockstep.codecs.outbox.OwnedPositionInfoEncoder;
import io.lockstep.codecs.outbox.PortfolioLegInfoEncoder;
import io.lockstep.codecs.outbox.PositionsEndEncoder;
import io.lockstep.codecs.outbox.ShardStatusInfoEncoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;

/** Encodes the responses about a shard's position and a portfolio's legs. */
final class PositionStatusWriter {
    private final EventEncoder out;
    private final ShardStatusInfoEncoder shardInfo = new ShardStatusInfoEncoder();
    private final PortfolioLegInfoEncoder legInfo = new PortfolioLegInfoEncoder();

    PositionStatusWriter(EventEncoder out) {
        this.out = out;
    }

    void shard(long sessionId, Shard shard, Assets assets, int reportingAssetId) {
        final Instrument instrument = shard.instrument();
        shardInfo
                .wrapAndApplyHeader(out.buffer, 0, out.header)
                .shardId(shard.shardId())
                .positionLots(shard.position().lots())
                .quantityStepLots(instrument.quantityStepLots())
                .maxQuantityLots(instrument.maxQuantityLots())
                .marketStepLots(instrument.filters().marketStepLots())
                .marketMaxLots(instrument.filters().marketMaxLots())
                .bidTicks(shard.book().bidTicks())
                .askTicks(shard.book().askTicks());
        putAsset(ShardStatusInfoEncoder.settleAssetEncodingOffset(), assets, instrument.settleAssetId());
        putAsset(ShardStatusInfoEncoder.reportingAssetEncodingOffset(), assets, reportingAssetId);
        out.say(sessionId, shardInfo.encodedLength());
    }

    private void putAsset(int fieldOffset, Assets assets, int assetId) {
        final boolean isSet = assetId != Assets.NONE;
        AssetBytes.put(
                out.buffer,
                shardInfo.offset() + fieldOffset,
                isSet ? assets.head(assetId) : 0,
                isSet ? assets.tail(assetId) : 0);
    }

    void legs(long sessionId, StrategyPortfolio portfolio) {
        for (PortfolioLeg leg : portfolio.legs()) {
            final PortfolioLegInfoEncoder.TimeframesEncoder timeframes = legInfo.wrapAndApplyHeader(
                            out.buffer, 0, out.header)
                    .strategyId(portfolio.strategyId())
                    .shardId(leg.shard().shardId())
                    .unitsPerLot(leg.shard().instrument().unitsPerLot())
                    .positionLots(leg.lots())
                    .pnlUnits(leg.pnlUnits())
                    .stopTicks(leg.exits().level(ExitKind.STOP_LOSS))
                    .takeTicks(leg.exits().level(ExitKind.TAKE_PROFIT))
                    .trailingPpm(leg.exits().level(ExitKind.TRAILING_STOP))
                    .timeframesCount(portfolio.periods().length);
            for (BarPeriod period : portfolio.periods()) {
                timeframes
                        .next()
                        .lengthNs(period.lengthNs())
                        .openNs(period.openNs())
                        .warmupBars(period.warmup())
                        .keptBars(period.capacity())
                        .closedBars(period.series(leg).size());
            }
            out.say(sessionId, legInfo.encodedLength());
        }
    }

    void owned(long sessionId, OwnedPosition[] positions) {
        final OwnedPositionInfoEncoder info = new OwnedPositionInfoEncoder();
        for (OwnedPosition each : positions) {
            info.wrapAndApplyHeader(out.buffer, 0, out.header)
                    .shardId(each.shardId())
                    .strategyId(each.strategyId())
                    .positionLots(each.lots())
                    .stopTicks(each.stopTicks())
                    .stopState((short) each.state().ordinal())
                    .hasStalePrices((short) (each.hasStalePrices() ? 1 : 0))
                    .hasKillFile((short) (each.hasKillFile() ? 1 : 0))
                    .backstopState((short) each.backstop().state().ordinal())
                    .backstopTicks(each.backstop().ticks())
                    .backstopLots(each.backstop().lots());
            out.say(sessionId, info.encodedLength());
        }
        out.say(
                sessionId,
                new PositionsEndEncoder()
                        .wrapAndApplyHeader(out.buffer, 0, out.header)
                        .count(positions.length)
                        .encodedLength());
    }

    void hedged(long sessionId, Slots<HedgedLegs> hedges) {
        final HedgedLegsInfoEncoder info = new HedgedLegsInfoEncoder();
        for (int i = 0; i < hedges.end(); i++) {
            final HedgedLegs legs = hedges.get(i);
            info.wrapAndApplyHeader(out.buffer, 0, out.header)
                    .strategyId(legs.ownerId())
                    .firstShardId(legs.firstShardId())
                    .secondShardId(legs.secondShardId())
                    .isBalanced((short) (legs.isBalanced() ? 1 : 0));
            out.say(sessionId, info.encodedLength());
        }
    }

    void blocked(long sessionId, Slots<BlockedLeg> legs) {
        final BlockedLegInfoEncoder info = new BlockedLegInfoEncoder();
        for (int i = 0; i < legs.end(); i++) {
            final BlockedLeg leg = legs.get(i);
            info.wrapAndApplyHeader(out.buffer, 0, out.header)
                    .shardId(leg.shardId())
                    .strategyId(leg.ownerId())
                    .reason(OutboxEnums.wire(leg.reason()));
            out.say(sessionId, info.encodedLength());
        }
    }
}
