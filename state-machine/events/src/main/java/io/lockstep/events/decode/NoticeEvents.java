package io.lockstep.events.decode;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.AnomalyDecoder;
import io.lockstep.codecs.outbox.ChangeProposedDecoder;
import io.lockstep.codecs.outbox.ChangeResolvedDecoder;
import io.lockstep.codecs.outbox.DifferenceFoundDecoder;
import io.lockstep.codecs.outbox.FeedChangedDecoder;
import io.lockstep.codecs.outbox.LeaseChangedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.ParameterChangedDecoder;
import io.lockstep.codecs.outbox.RiskLimitChangedDecoder;
import io.lockstep.codecs.outbox.StrategyChangedDecoder;
import io.lockstep.codecs.outbox.TradingStateChangedDecoder;
import io.lockstep.events.Anomaly;
import io.lockstep.events.ChangeProposed;
import io.lockstep.events.ChangeResolved;
import io.lockstep.events.DifferenceFound;
import io.lockstep.events.EventHeader;
import io.lockstep.events.EventKind;
import io.lockstep.events.FeedChanged;
import io.lockstep.events.LeaseChanged;
import io.lockstep.events.Measure;
import io.lockstep.events.Notice;
import io.lockstep.events.OtherNotice;
import io.lockstep.events.ParameterChanged;
import io.lockstep.events.RiskLimitChanged;
import io.lockstep.events.StrategyChanged;
import io.lockstep.events.TradingStateChanged;
import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import java.math.BigDecimal;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Decodes the operational events. They are rare, so this class allocates freely. */
final class NoticeEvents {
    private final Directory directory;
    private final EngineState state;
    private final EventOutput out;
    private final OutputText texts;

    NoticeEvents(Directory directory, EventOutput out, OutputText texts) {
        this.directory = directory;
        this.out = out;
        this.texts = texts;
        state = directory.state();
    }

    void onOutput(int index, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        final EventKind kind = kind(header.templateId());
        if (!out.wants(kind)) {
            return;
        }
        final LogLine line = texts.of(buffer, offset);
        final EventHeader id = out.header(index);
        final String text = line.text();
        out.emit(
                switch (kind) {
                    case TRADING_STATE_CHANGED ->
                        tradingState(
                                id, new TradingStateChangedDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case RISK_LIMIT_CHANGED ->
                        limit(id, new RiskLimitChangedDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case STRATEGY_CHANGED ->
                        strategy(id, new StrategyChangedDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case PARAMETER_CHANGED ->
                        parameter(id, new ParameterChangedDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case CHANGE_PROPOSED ->
                        proposal(id, new ChangeProposedDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case CHANGE_RESOLVED ->
                        resolution(id, new ChangeResolvedDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case DIFFERENCE_FOUND ->
                        difference(id, new DifferenceFoundDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case ANOMALY -> anomaly(id, new AnomalyDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case FEED_CHANGED ->
                        feed(id, new FeedChangedDecoder().wrapAndApplyHeader(buffer, offset, header), text);
                    case LEASE_CHANGED ->
                        lease(id, new LeaseChangedDecoder().wrapAndApplyHeader(buffer, offset, header), text);

                    default -> new OtherNotice(id, line.type(), text);
                });
    }

    private static EventKind kind(int templateId) {
        return switch (templateId) {
            case TradingStateChangedDecoder.TEMPLATE_ID -> EventKind.TRADING_STATE_CHANGED;
            case RiskLimitChangedDecoder.TEMPLATE_ID -> EventKind.RISK_LIMIT_CHANGED;
            case StrategyChangedDecoder.TEMPLATE_ID -> EventKind.STRATEGY_CHANGED;
            case ParameterChangedDecoder.TEMPLATE_ID -> EventKind.PARAMETER_CHANGED;
            case ChangeProposedDecoder.TEMPLATE_ID -> EventKind.CHANGE_PROPOSED;
            case ChangeResolvedDecoder.TEMPLATE_ID -> EventKind.CHANGE_RESOLVED;
            case DifferenceFoundDecoder.TEMPLATE_ID -> EventKind.DIFFERENCE_FOUND;
            case AnomalyDecoder.TEMPLATE_ID -> EventKind.ANOMALY;
            case FeedChangedDecoder.TEMPLATE_ID -> EventKind.FEED_CHANGED;
            case LeaseChangedDecoder.TEMPLATE_ID -> EventKind.LEASE_CHANGED;

            default -> EventKind.OTHER_NOTICE;
        };
    }

    private Notice tradingState(EventHeader id, TradingStateChangedDecoder m, String text) {
        return new TradingStateChanged(
                id,
                directory.scope(EngineEnums.of(m.scopeKind()), m.scopeId()),
                EngineEnums.of(m.state()),
                EngineEnums.of(m.cause()),
                text);
    }

    private Notice limit(EventHeader id, RiskLimitChangedDecoder m, String text) {
        final Scope scope = EngineEnums.of(m.scopeKind());
        final RiskLimit limit = EngineEnums.of(m.limitKind());
        final Unit unit = unit(limit, scope == Scope.SHARD ? state.shards().find(m.scopeId()) : null);
        return new RiskLimitChanged(
                id,
                directory.scope(scope, m.scopeId()),
                limit,
                m.oldValue() == RiskLimit.NONE ? null : measure(unit, m.oldValue()),
                m.newValue() == RiskLimit.NONE ? null : measure(unit, m.newValue()),
                text);
    }

    private Unit unit(RiskLimit limit, @Nullable Shard shard) {
        final Unit lots = shard == null ? Unit.amount(0, "") : Names.unit("Lots", shard.instrument());
        final int reportingAssetId = state.valuation().reportingAssetId();
        final String asset;
        if (shard != null && limit == RiskLimit.MAX_ORDER_NOTIONAL_UNITS) {
            asset = shard.instrument().quoteAsset();
        } else if (reportingAssetId != Assets.NONE && limit != RiskLimit.DIFFERENCE_UNITS) {
            asset = directory.asset(reportingAssetId);
        } else {
            asset = shard == null ? "" : shard.instrument().settleAsset();
        }
        return Unit.of(limit.name(), lots, asset);
    }

    private static Measure measure(Unit unit, long raw) {
        return new Measure(new BigDecimal(unit.number(raw)), unit.symbol(), raw);
    }

    private Notice strategy(EventHeader id, StrategyChangedDecoder m, String text) {
        return new StrategyChanged(id, directory.strategy(m.strategyId()), EngineEnums.of(m.state()), text);
    }

    private Notice parameter(EventHeader id, ParameterChangedDecoder m, String text) {
        final StrategyContext context =
                Objects.requireNonNull(state.strategies().find(m.strategyId())).context();
        final String name = context.parameters().get(m.parameterIndex()).name();
        final Unit unit = Names.unit(name, context.shard().instrument());
        return new ParameterChanged(
                id,
                directory.strategy(m.strategyId()),
                m.parameterIndex(),
                Unit.plainName(name),
                measure(unit, m.oldValue()),
                measure(unit, m.newValue()),
                text);
    }

    private Notice proposal(EventHeader id, ChangeProposedDecoder m, String text) {
        return new ChangeProposed(
                id,
                m.changeId(),
                EngineEnums.of(m.kind()),
                directory.scope(EngineEnums.of(m.scopeKind()), m.scopeId()),
                m.person(),
                text);
    }

    private static Notice resolution(EventHeader id, ChangeResolvedDecoder m, String text) {
        return new ChangeResolved(id, m.changeId(), m.approved() != 0, m.person(), text);
    }

    private Notice difference(EventHeader id, DifferenceFoundDecoder m, String text) {
        return new DifferenceFound(
                id,
                m.accountId(),
                directory.optionalShard(m.shardId()),
                directory.asset(m.assetId()),
                EngineUnits.money(m.ledgerUnits()),
                EngineUnits.money(m.venueUnits()),
                text);
    }

    private Notice anomaly(EventHeader id, AnomalyDecoder m, String text) {
        final AnomalyKind kind = EngineEnums.of(m.kind());
        return new Anomaly(
                id,
                kind,
                directory.optionalShard(m.shardId()),
                m.orderId(),
                kind.concernsStrategy() ? directory.strategy((int) m.first()) : null,
                text);
    }

    private Notice feed(EventHeader id, FeedChangedDecoder m, String text) {
        final Book book = Objects.requireNonNull(state.books().find(m.instrumentId()));
        return new FeedChanged(id, directory.instrument(book.instrument()), EngineEnums.of(m.state()), text);
    }

    private static Notice lease(EventHeader id, LeaseChangedDecoder m, String text) {
        return new LeaseChanged(
                id, m.accountId(), m.gatewayId() == Account.NO_GATEWAY ? null : m.gatewayId(), m.epoch(), text);
    }
}
