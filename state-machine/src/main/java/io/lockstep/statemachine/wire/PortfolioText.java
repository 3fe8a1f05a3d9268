package io.lockstep.statemachine.wire;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.HistorySuppliedDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.codecs.log.PortfolioDefinedDecoder;
import io.lockstep.codecs.log.PortfolioQueryDecoder;
import io.lockstep.codecs.log.ShardStatusQueryDecoder;
import io.lockstep.codecs.outbox.BlockedLegInfoDecoder;
import io.lockstep.codecs.outbox.HedgedLegsInfoDecoder;
import io.lockstep.codecs.outbox.OwnedPositionInfoDecoder;
import io.lockstep.codecs.outbox.PortfolioLegInfoDecoder;
import io.lockstep.codecs.outbox.PositionsEndDecoder;
import io.lockstep.codecs.outbox.ShardStatusInfoDecoder;
import io.lockstep.statemachine.engine.market.Instrument;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Prints the inputs and responses about portfolios and shard status. Each method returns null for any other message. */
final class PortfolioText {
    private final Names names;

    PortfolioText(Names names) {
        this.names = names;
    }

    @Nullable
    LogLine input(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case PortfolioDefinedDecoder.TEMPLATE_ID ->
                defined(new PortfolioDefinedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case HistorySuppliedDecoder.TEMPLATE_ID -> {
                final var m = new HistorySuppliedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "HistorySupplied",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "history for " + names.strategy(m.strategyId()) + ": "
                                + m.bars().count() + " bars of "
                                + Unit.NANOSECONDS.format(m.lengthNs()) + " on " + names.shard(m.shardId())
                                + ", the last from " + Instant.ofEpochSecond(0, m.lastOpenNs()));
            }
            case PairsSelectedDecoder.TEMPLATE_ID ->
                selected(new PairsSelectedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SignalMessages.TEMPLATE_ID -> SignalMessages.text(names, buffer, offset, header);
            case PortfolioQueryDecoder.TEMPLATE_ID -> {
                final var m = new PortfolioQueryDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield LogLine.other("PortfolioQuery", "query of the portfolio of " + names.strategy(m.strategyId()));
            }
            case ShardStatusQueryDecoder.TEMPLATE_ID -> {
                final var m = new ShardStatusQueryDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "ShardStatusQuery",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "query of the status of " + names.shard(m.shardId()));
            }
            default -> null;
        };
    }

    private LogLine selected(PairsSelectedDecoder m) {
        final List<String> shards = new ArrayList<>();
        m.shards().forEach(each -> shards.add(names.shard(each.shardId())));
        return LogLine.other(
                "PairsSelected",
                "the pair list of " + names.strategy(m.strategyId())
                        + (m.candidates() == 0
                                ? " has ended"
                                : " (" + m.rule() + ") selects " + shards.size() + " of " + m.candidates() + " pairs: "
                                        + String.join(", ", shards)));
    }

    private LogLine defined(PortfolioDefinedDecoder m) {
        final List<String> shards = new ArrayList<>();
        m.shards().forEach(each -> shards.add(names.shard(each.shardId())));
        return LogLine.other(
                "PortfolioDefined",
                "strategy " + m.strategyId() + " is " + m.name() + ", a " + m.kind() + " on "
                        + String.join(", ", shards));
    }

    @Nullable
    LogLine output(DirectBuffer buffer, int body, int templateId, int blockLength, int version) {
        if (templateId == OwnedPositionInfoDecoder.TEMPLATE_ID) {
            final var m = new OwnedPositionInfoDecoder().wrap(buffer, body, blockLength, version);
            return new LogLine(
                    "OwnedPositionInfo",
                    m.shardId(),
                    LogLine.NO_ORDER,
                    OwnedPositions.text(names, OwnedPositions.decode(m)));
        }
        if (templateId == BlockedLegInfoDecoder.TEMPLATE_ID) {
            return blockedLeg(new BlockedLegInfoDecoder().wrap(buffer, body, blockLength, version));
        }
        if (templateId == HedgedLegsInfoDecoder.TEMPLATE_ID) {
            return hedgedLegs(new HedgedLegsInfoDecoder().wrap(buffer, body, blockLength, version));
        }
        if (templateId == PositionsEndDecoder.TEMPLATE_ID) {
            return LogLine.other(
                    "PositionsEnd",
                    "open positions: "
                            + new PositionsEndDecoder()
                                    .wrap(buffer, body, blockLength, version)
                                    .count());
        }
        if (templateId == ShardStatusInfoDecoder.TEMPLATE_ID) {
            final var m = new ShardStatusInfoDecoder().wrap(buffer, body, blockLength, version);
            final int id = m.shardId();
            return new LogLine(
                    "ShardStatusInfo",
                    id,
                    LogLine.NO_ORDER,
                    names.shard(id) + " holds " + names.quantity(id, m.positionLots()) + ", is quoted "
                            + names.price(id, m.bidTicks())
                            + " to " + names.price(id, m.askTicks()) + ", and settles in " + m.settleAsset()
                            + (m.reportingAsset().isEmpty() ? "" : "; values are in " + m.reportingAsset()));
        }
        return templateId == PortfolioLegInfoDecoder.TEMPLATE_ID
                ? leg(new PortfolioLegInfoDecoder().wrap(buffer, body, blockLength, version))
                : null;
    }

    private LogLine leg(PortfolioLegInfoDecoder m) {
        final int id = m.shardId();
        final StringBuilder text =
                new StringBuilder(names.strategy(m.strategyId()) + " holds " + names.quantity(id, m.positionLots())
                        + " on " + names.shard(id) + ", PnL " + Decimals.plain(m.pnlUnits(), Instrument.UNIT_EXPONENT));
        text.append(m.stopTicks() == 0 ? "" : ", stop " + names.price(id, m.stopTicks()));
        text.append(m.takeTicks() == 0 ? "" : ", take-profit " + names.price(id, m.takeTicks()));
        text.append(m.trailingPpm() == 0 ? "" : ", trailing " + m.trailingPpm() + " ppm");
        m.timeframes()
                .forEach(each -> text.append(", " + each.closedBars() + " of " + each.warmupBars() + " bars of "
                        + Unit.NANOSECONDS.format(each.lengthNs())));
        return new LogLine("PortfolioLegInfo", id, LogLine.NO_ORDER, text.toString());
    }

    private LogLine hedgedLegs(HedgedLegsInfoDecoder m) {
        return new LogLine(
                "HedgedLegsInfo",
                m.firstShardId(),
                LogLine.NO_ORDER,
                names.strategy(m.strategyId()) + " hedges " + names.shard(m.firstShardId()) + " with "
                        + names.shard(m.secondShardId()) + (m.isBalanced() == 0 ? ", unbalanced" : ""));
    }

    private LogLine blockedLeg(BlockedLegInfoDecoder m) {
        return new LogLine(
                "BlockedLegInfo",
                m.shardId(),
                LogLine.NO_ORDER,
                "leg " + names.shard(m.shardId()) + " of " + names.strategy(m.strategyId()) + " is blocked: "
                        + m.reason());
    }
}
