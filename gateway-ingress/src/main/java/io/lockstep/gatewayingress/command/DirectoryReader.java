package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.ShardName;
import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.BlockedLegInfoDecoder;
import io.lockstep.codecs.outbox.ContractInfoDecoder;
import io.lockstep.codecs.outbox.DirectoryEndDecoder;
import io.lockstep.codecs.outbox.HedgedLegsInfoDecoder;
import io.lockstep.codecs.outbox.InstrumentInfoDecoder;
import io.lockstep.codecs.outbox.MarginInfoDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OpenAttemptsInfoDecoder;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.codecs.outbox.OwnedPositionInfoDecoder;
import io.lockstep.codecs.outbox.ParameterInfoDecoder;
import io.lockstep.codecs.outbox.PortfolioLegInfoDecoder;
import io.lockstep.codecs.outbox.PositionsEndDecoder;
import io.lockstep.codecs.outbox.ShardInfoDecoder;
import io.lockstep.codecs.outbox.ShardStatusInfoDecoder;
import io.lockstep.codecs.outbox.StrategyInfoDecoder;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.cell.CellQueries.Parameter;
import io.lockstep.commands.cell.CellQueries.ShardStatus;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import io.lockstep.statemachine.wire.OwnedPositions;
import io.lockstep.statemachine.wire.VenueText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Collects the engine's responses to an operator's queries. Any of their messages can be lost. */
public final class DirectoryReader {
    /** An instrument with the exponents of its ticks and lots. */
    record Instrument(Venue venue, String symbol, int priceExponent, int quantityExponent) {}

    /** @param reportingAsset of the whole cell; empty if none is set */
    record ShardReport(ShardStatus status, String reportingAsset) {}

    private record Contract(long units, String settleAsset) {}

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final InstrumentInfoDecoder instrumentInfo = new InstrumentInfoDecoder();
    private final ShardInfoDecoder shardInfo = new ShardInfoDecoder();
    private final StrategyInfoDecoder strategyInfo = new StrategyInfoDecoder();
    private final DirectoryEndDecoder directoryEnd = new DirectoryEndDecoder();
    private final ParameterInfoDecoder parameterInfo = new ParameterInfoDecoder();
    private final OrdersOpenedDecoder ordersOpened = new OrdersOpenedDecoder();

    private final Map<Integer, Instrument> instruments = new HashMap<>();
    private final Map<Integer, Contract> contracts = new HashMap<>();
    private final Map<Integer, Directory.Shard> shards = new TreeMap<>();
    private final Map<Integer, Directory.Strategy> strategies = new TreeMap<>();
    private final Map<Integer, Parameter> parameters = new TreeMap<>();
    private final Map<Integer, ShardReport> shardReports = new HashMap<>();
    private final Map<Integer, MarginStatus> margins = new HashMap<>();
    private final Map<Long, Long> orders = new HashMap<>();
    private final List<LegStatus> legs = new ArrayList<>();
    private final RiskStatusReader risk = new RiskStatusReader();
    private final LedgerReader ledger = new LedgerReader();
    private final List<OwnedPosition> positions = new ArrayList<>();
    private final List<BlockedLeg> blockedLegs = new ArrayList<>();
    private final List<HedgedLegs> hedges = new ArrayList<>();
    private int positionCount = -1;
    private int parameterCount;
    private CancelConfirmation.@Nullable OpenAttempts openAttempts;
    private @Nullable Directory directory;

    /** Takes one message of a response. */
    public void onMessage(DirectBuffer buffer, int offset) {
        header.wrap(buffer, offset);
        ledger.onMessage(header, buffer, offset);
        switch (header.templateId()) {
            case InstrumentInfoDecoder.TEMPLATE_ID ->
                onInstrument(instrumentInfo.wrapAndApplyHeader(buffer, offset, header));
            case ContractInfoDecoder.TEMPLATE_ID -> {
                final var m = new ContractInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                contracts.put(m.instrumentId(), new Contract(m.contractUnits(), m.settleAsset()));
            }
            case ShardInfoDecoder.TEMPLATE_ID -> onShard(shardInfo.wrapAndApplyHeader(buffer, offset, header));
            case StrategyInfoDecoder.TEMPLATE_ID -> onStrategy(strategyInfo.wrapAndApplyHeader(buffer, offset, header));
            case DirectoryEndDecoder.TEMPLATE_ID -> onEnd(directoryEnd.wrapAndApplyHeader(buffer, offset, header));
            case ParameterInfoDecoder.TEMPLATE_ID ->
                onParameter(parameterInfo.wrapAndApplyHeader(buffer, offset, header));
            case PortfolioLegInfoDecoder.TEMPLATE_ID ->
                legs.add(LegStatus.of(new PortfolioLegInfoDecoder().wrapAndApplyHeader(buffer, offset, header)));
            case OwnedPositionInfoDecoder.TEMPLATE_ID ->
                positions.add(OwnedPositions.decode(
                        new OwnedPositionInfoDecoder().wrapAndApplyHeader(buffer, offset, header)));
            case HedgedLegsInfoDecoder.TEMPLATE_ID -> {
                final var m = new HedgedLegsInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                hedges.add(new HedgedLegs(m.strategyId(), m.firstShardId(), m.secondShardId(), m.isBalanced() != 0));
            }
            case BlockedLegInfoDecoder.TEMPLATE_ID -> {
                final var m = new BlockedLegInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                blockedLegs.add(new BlockedLeg(
                        m.strategyId(),
                        m.shardId(),
                        RejectReason.valueOf(m.reason().name())));
            }
            case PositionsEndDecoder.TEMPLATE_ID ->
                positionCount = new PositionsEndDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .count();
            case ShardStatusInfoDecoder.TEMPLATE_ID ->
                onShardStatus(new ShardStatusInfoDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MarginInfoDecoder.TEMPLATE_ID -> {
                final var m = new MarginInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                margins.put(m.shardId(), VenueText.decode(m));
            }
            case OpenAttemptsInfoDecoder.TEMPLATE_ID -> {
                final var m = new OpenAttemptsInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                openAttempts = new CancelConfirmation.OpenAttempts(m.accountId(), m.gatewayId(), m.count());
            }
            case OrdersOpenedDecoder.TEMPLATE_ID -> {
                ordersOpened.wrapAndApplyHeader(buffer, offset, header);
                orders.put(ordersOpened.sequence(), ordersOpened.firstOrderId());
            }
            default -> risk.onMessage(header, buffer, offset);
        }
    }

    private void onInstrument(InstrumentInfoDecoder m) {
        instruments.put(
                m.instrumentId(), new Instrument(m.venue(), m.symbol(), m.priceExponent(), m.quantityExponent()));
    }

    private void onShard(ShardInfoDecoder m) {
        final Venue venue = m.venue();
        final String symbol = m.symbol();
        final boolean countsContracts = VenueRegistry.market(venue).countsContracts();
        final Contract contract = contracts.get(m.instrumentId());
        // Below level 10, the response lacks the contract. Inverse ones are quoted in USD.
        final boolean isInverse = contract == null
                ? countsContracts && m.quoteAsset().equals("USD")
                : contract.settleAsset().equals(m.baseAsset());
        final String unit = contract == null
                ? "contracts"
                : "contracts of "
                        + Unit.money(isInverse ? m.quoteAsset() : m.baseAsset()).format(contract.units());
        shards.put(
                m.shardId(),
                new Directory.Shard(
                        m.shardId(),
                        ShardName.of(venue, symbol, m.positionSide(), m.accountId()),
                        TargetDigest.shard(
                                venue.value(),
                                symbol,
                                m.accountId(),
                                m.positionSide().value()),
                        m.accountId(),
                        m.instrumentId(),
                        PositionSide.valueOf(m.positionSide().name()),
                        Unit.amount(m.priceExponent(), m.quoteAsset()),
                        Unit.amount(m.quantityExponent(), countsContracts ? unit : m.baseAsset()),
                        m.baseAsset(),
                        isInverse ? m.baseAsset() : m.quoteAsset()));
    }

    private void onShardStatus(ShardStatusInfoDecoder m) {
        final ShardStatus status = new ShardStatus(
                        m.positionLots(), m.quantityStepLots(), m.maxQuantityLots(), m.bidTicks(), m.askTicks())
                .withMarketRules(m.marketStepLots(), m.marketMaxLots());
        shardReports.put(m.shardId(), new ShardReport(status, m.reportingAsset()));
    }

    private void onStrategy(StrategyInfoDecoder m) {
        strategies.put(
                m.strategyId(),
                new Directory.Strategy(
                        m.strategyId(),
                        m.shardId(),
                        m.otherShardId(),
                        StrategyState.valueOf(m.state().name()),
                        m.kind(),
                        m.name()));
    }

    private void onEnd(DirectoryEndDecoder m) {
        if (shards.size() == m.shardCount() && strategies.size() == m.strategyCount()) {
            directory = new Directory(
                    List.copyOf(shards.values()), List.copyOf(strategies.values()), m.level(), m.knownLevel());
        }
    }

    private void onParameter(ParameterInfoDecoder m) {
        parameterCount = m.count();
        parameters.put(m.index(), new Parameter(m.name(), m.value(), m.standard(), m.min(), m.max()));
    }

    /** Discards earlier responses before a new query. */
    void forget() {
        shards.clear();
        strategies.clear();
        parameters.clear();
        legs.clear();
        positions.clear();
        blockedLegs.clear();
        hedges.clear();
        positionCount = -1;
        shardReports.clear();
        margins.clear();
        ledger.reset();
        risk.reset();
        parameterCount = -1;
        openAttempts = null;
        directory = null;
    }

    /** Null while the response is incomplete. */
    @Nullable
    Directory directory() {
        return directory;
    }

    boolean hasAnyParameter() {
        return !parameters.isEmpty();
    }

    /** Null while the response is incomplete. */
    @Nullable
    List<Parameter> parameters() {
        return parameters.size() == parameterCount ? List.copyOf(parameters.values()) : null;
    }

    @Nullable
    Instrument instrument(int id) {
        return instruments.get(id);
    }

    /** The ID of the first order that an input opened; null if no response reported it. */
    public @Nullable Long order(long sequence) {
        return orders.get(sequence);
    }

    List<LegStatus> legs() {
        return List.copyOf(legs);
    }

    @Nullable
    ShardReport shardReport(int shardId) {
        return shardReports.get(shardId);
    }

    RiskStatusReader risk() {
        return risk;
    }

    CancelConfirmation.@Nullable OpenAttempts openAttempts() {
        return openAttempts;
    }

    LedgerReader ledger() {
        return ledger;
    }

    /** Null while the response is incomplete. */
    @Nullable
    List<OwnedPosition> positions() {
        return positions.size() == positionCount ? List.copyOf(positions) : null;
    }

    @Nullable
    MarginStatus margin(int shardId) {
        return margins.get(shardId);
    }

    List<BlockedLeg> blockedLegs() {
        return List.copyOf(blockedLegs);
    }

    List<HedgedLegs> hedges() {
        return List.copyOf(hedges);
    }
}
