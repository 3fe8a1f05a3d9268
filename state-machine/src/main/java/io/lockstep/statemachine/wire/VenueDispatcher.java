package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.BalancesAcceptedDecoder;
import io.lockstep.codecs.log.HoldingAdoptedDecoder;
import io.lockstep.codecs.log.LeverageReportDecoder;
import io.lockstep.codecs.log.LeverageRequestedDecoder;
import io.lockstep.codecs.log.MarginQueryDecoder;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.VenueDesk;
import org.agrona.DirectBuffer;

/** Decodes the inputs about leverage, adopted holdings and accepted balances. */
final class VenueDispatcher {
    private static final MarginMode[] MODES = MarginMode.values();

    private final VenueDesk desk;
    private final EngineState state;
    private final Targets targets;
    private final LeverageRequestedDecoder request = new LeverageRequestedDecoder();
    private final LeverageReportDecoder report = new LeverageReportDecoder();
    private final MarginQueryDecoder query = new MarginQueryDecoder();
    private final HoldingAdoptedDecoder adoption = new HoldingAdoptedDecoder();
    private final BalancesAcceptedDecoder acceptance = new BalancesAcceptedDecoder();

    VenueDispatcher(VenueDesk desk, EngineState state, Targets targets) {
        this.desk = desk;
        this.state = state;
        this.targets = targets;
    }

    static boolean handles(int templateId) {
        return blockLength(templateId) > 0;
    }

    private static int blockLength(int templateId) {
        return switch (templateId) {
            case LeverageRequestedDecoder.TEMPLATE_ID -> LeverageRequestedDecoder.BLOCK_LENGTH;
            case LeverageReportDecoder.TEMPLATE_ID -> LeverageReportDecoder.BLOCK_LENGTH;
            case MarginQueryDecoder.TEMPLATE_ID -> MarginQueryDecoder.BLOCK_LENGTH;
            case HoldingAdoptedDecoder.TEMPLATE_ID -> HoldingAdoptedDecoder.BLOCK_LENGTH;
            case BalancesAcceptedDecoder.TEMPLATE_ID -> BalancesAcceptedDecoder.BLOCK_LENGTH;
            default -> 0;
        };
    }

    /** Below the behaviour level they are malformed, as on a member with an older build. */
    RejectReason dispatch(long sessionId, int templateId, DirectBuffer buffer, int body, int blockLength, int version) {
        if (blockLength < blockLength(templateId) || !state.levels().has(Behaviour.VENUE_EVENTS)) {
            return RejectReason.MALFORMED;
        } else if (templateId == BalancesAcceptedDecoder.TEMPLATE_ID) {
            return desk.resumptions()
                    .acceptBalances(
                            sessionId,
                            acceptance.wrap(buffer, body, blockLength, version).accountId(),
                            ReasonBytes.read(buffer, body + BalancesAcceptedDecoder.reasonEncodingOffset()));
        }

        // All other messages begin with the shard, as the query does.
        final Shard shard = state.shards()
                .find(query.wrap(buffer, body, blockLength, version).shardId());
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        } else if (shard.isRetired() && templateId == LeverageRequestedDecoder.TEMPLATE_ID) {
            return RejectReason.RETIRED;
        }
        return switch (templateId) {
            case LeverageRequestedDecoder.TEMPLATE_ID ->
                onRequest(sessionId, shard, request.wrap(buffer, body, blockLength, version));
            case HoldingAdoptedDecoder.TEMPLATE_ID ->
                onAdoption(sessionId, shard, adoption.wrap(buffer, body, blockLength, version));
            case LeverageReportDecoder.TEMPLATE_ID -> {
                report.wrap(buffer, body, blockLength, version);
                yield desk.leverage()
                        .onResult(sessionId, shard, report.epoch(), report.requestId(), report.venueCode());
            }
            default -> desk.leverage().onQuery(sessionId, shard);
        };
    }

    private RejectReason onRequest(long sessionId, Shard shard, LeverageRequestedDecoder m) {
        final MarginMode mode = WireEnums.of(MODES, m.marginModeRaw());
        if (mode == null) {
            return RejectReason.INVALID_VALUE;
        }
        return targets.isOtherShard(m.shardId(), m.target())
                ? RejectReason.OTHER_TARGET
                : desk.leverage().onOperator(sessionId, shard, mode, m.leverage());
    }

    private RejectReason onAdoption(long sessionId, Shard shard, HoldingAdoptedDecoder m) {
        return targets.isOtherShard(m.shardId(), m.target())
                ? RejectReason.OTHER_TARGET
                : desk.adoptions()
                        .request(sessionId, shard, m.strategyId(), m.quantityLots(), m.priceTicks(), m.stopTicks());
    }
}
