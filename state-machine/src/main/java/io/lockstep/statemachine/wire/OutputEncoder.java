package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.OutboxEnums.wire;
import static io.lockstep.statemachine.wire.WireEnums.code;

import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.outbox.CancelAttemptEncoder;
import io.lockstep.codecs.outbox.ContractInfoEncoder;
import io.lockstep.codecs.outbox.DirectoryEndEncoder;
import io.lockstep.codecs.outbox.InputAckEncoder;
import io.lockstep.codecs.outbox.InputRejectedEncoder;
import io.lockstep.codecs.outbox.InstrumentInfoEncoder;
import io.lockstep.codecs.outbox.LeaseGrantedEncoder;
import io.lockstep.codecs.outbox.LeaseOrderEncoder;
import io.lockstep.codecs.outbox.LeaseRefusedEncoder;
import io.lockstep.codecs.outbox.LeaseRenewedEncoder;
import io.lockstep.codecs.outbox.LeaseShardEncoder;
import io.lockstep.codecs.outbox.OpenAttemptsInfoEncoder;
import io.lockstep.codecs.outbox.OrdersOpenedEncoder;
import io.lockstep.codecs.outbox.ParameterInfoEncoder;
import io.lockstep.codecs.outbox.PlaceOrderEncoder;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.RenewalRequestedEncoder;
import io.lockstep.codecs.outbox.ResolveOrderEncoder;
import io.lockstep.codecs.outbox.ShardInfoEncoder;
import io.lockstep.codecs.outbox.SourceWelcomeEncoder;
import io.lockstep.codecs.outbox.StrategyInfoEncoder;
import io.lockstep.codecs.outbox.StrategyState;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RecoveryState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.FillFractions;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.OutboxEntry;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** What the engine says, as messages of {@code outbox.xml}: answers here, on top of events. */
public final class OutputEncoder extends VenueEncoder implements Outputs {
    private final SourceWelcomeEncoder sourceWelcome = new SourceWelcomeEncoder();
    private final InputAckEncoder inputAck = new InputAckEncoder();
    private final InputRejectedEncoder inputRejected = new InputRejectedEncoder();
    private final InstrumentInfoEncoder instrumentInfo = new InstrumentInfoEncoder();
    private final ShardInfoEncoder shardInfo = new ShardInfoEncoder();
    private final ContractInfoEncoder contractInfo = new ContractInfoEncoder();
    private final StrategyInfoEncoder strategyInfo = new StrategyInfoEncoder();
    private final DirectoryEndEncoder directoryEnd = new DirectoryEndEncoder();
    private final ParameterInfoEncoder parameterInfo = new ParameterInfoEncoder();
    private final OrdersOpenedEncoder ordersOpened = new OrdersOpenedEncoder();
    private final OpenAttemptsInfoEncoder openAttempts = new OpenAttemptsInfoEncoder();
    private final LeaseGrantedEncoder leaseGranted = new LeaseGrantedEncoder();
    private final LeaseShardEncoder leaseShard = new LeaseShardEncoder();
    private final LeaseOrderEncoder leaseOrder = new LeaseOrderEncoder();
    private final LeaseRenewedEncoder leaseRenewed = new LeaseRenewedEncoder();
    private final RenewalRequestedEncoder renewalRequested = new RenewalRequestedEncoder();
    private final LeaseRefusedEncoder leaseRefused = new LeaseRefusedEncoder();
    private final PlaceOrderEncoder placeOrder = new PlaceOrderEncoder();
    private final CancelAttemptEncoder cancelAttempt = new CancelAttemptEncoder();
    private final ResolveOrderEncoder resolveOrder = new ResolveOrderEncoder();

    private final PositionStatusWriter positions = new PositionStatusWriter(this);
    private final RiskStatusWriter riskStatus = new RiskStatusWriter(this);
    private final RecoveryWriter recovery = new RecoveryWriter(this);

    OutputEncoder(OutputChain chain, OutputSink sink) {
        super(chain, sink);
    }

    @Override
    public void sourceWelcome(long sessionId, int sourceId, long lastSequence) {
        sourceWelcome.wrapAndApplyHeader(buffer, 0, header).sourceId(sourceId).lastSequence(lastSequence);
        say(sessionId, sourceWelcome.encodedLength());
    }

    @Override
    public void inputAck(long sessionId, int sourceId, long sequence) {
        inputAck.wrapAndApplyHeader(buffer, 0, header).sourceId(sourceId).sequence(sequence);
        say(sessionId, inputAck.encodedLength());
    }

    @Override
    public void inputRejected(long sessionId, int sourceId, long sequence, RejectReason reason, long changeId) {
        inputRejected
                .wrapAndApplyHeader(buffer, 0, header)
                .sourceId(sourceId)
                .sequence(sequence)
                .reason(wire(reason))
                .changeId(changeId);
        say(sessionId, inputRejected.encodedLength());
    }

    @Override
    public void instrumentInfo(long sessionId, Instrument instrument) {
        instrumentInfo
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(instrument.instrumentId())
                .venue(Venue.get(code(instrument.venue())))
                .priceExponent((byte) instrument.priceExponent())
                .quantityExponent((byte) instrument.quantityExponent())
                .symbol(instrument.symbol());
        say(sessionId, instrumentInfo.encodedLength());
    }

    @Override
    public void contractInfo(long sessionId, Instrument instrument) {
        if (VenueRegistry.market(instrument.venue()).countsContracts()) {
            contractInfo
                    .wrapAndApplyHeader(buffer, 0, header)
                    .instrumentId(instrument.instrumentId())
                    .contractUnits(instrument.contractUnits())
                    .settleAsset(instrument.settleAsset());
            say(sessionId, contractInfo.encodedLength());
        }
    }

    @Override
    public void shardInfo(long sessionId, Shard shard) {
        final Instrument instrument = shard.instrument();
        shardInfo
                .wrapAndApplyHeader(buffer, 0, header)
                .shardId(shard.shardId())
                .accountId(shard.account().accountId())
                .instrumentId(instrument.instrumentId())
                .venue(Venue.get(code(instrument.venue())))
                .positionSide(PositionSide.get(code(shard.positionSide())))
                .priceExponent((byte) instrument.priceExponent())
                .quantityExponent((byte) instrument.quantityExponent())
                .symbol(instrument.symbol())
                .baseAsset(instrument.baseAsset())
                .quoteAsset(instrument.quoteAsset());
        say(sessionId, shardInfo.encodedLength());
    }

    @Override
    public void strategyInfo(long sessionId, StrategySlot strategy) {
        final Shard other = strategy.context().otherShard();
        strategyInfo
                .wrapAndApplyHeader(buffer, 0, header)
                .strategyId(strategy.strategyId())
                .shardId(strategy.context().shard().shardId())
                .otherShardId(other == null ? Shard.NONE : other.shardId())
                .state(StrategyState.get(code(strategy.state())))
                .kind(strategy.kind())
                .name(strategy.name());
        say(sessionId, strategyInfo.encodedLength());
    }

    @Override
    public void directoryEnd(long sessionId, int shardCount, int strategyCount, Levels levels) {
        directoryEnd
                .wrapAndApplyHeader(buffer, 0, header)
                .shardCount(shardCount)
                .strategyCount(strategyCount)
                .level(levels.current())
                .knownLevel(levels.knownToAll());
        say(sessionId, directoryEnd.encodedLength());
    }

    @Override
    public void riskStatus(
            long sessionId, RiskScopes scopes, Slots<Shard> shards, Slots<PendingChange> pending, Assets assets) {
        riskStatus.write(sessionId, scopes, shards, pending, assets);
    }

    @Override
    public void parameterInfo(long sessionId, int strategyId, int index, int count, Parameter parameter) {
        parameterInfo
                .wrapAndApplyHeader(buffer, 0, header)
                .strategyId(strategyId)
                .index(index)
                .count(count)
                .value(parameter.get())
                .standard(parameter.standard())
                .min(parameter.min())
                .max(parameter.max())
                .name(parameter.name());
        say(sessionId, parameterInfo.encodedLength());
    }

    @Override
    public void ordersOpened(long sessionId, int sourceId, long sequence, long firstOrderId) {
        ordersOpened
                .wrapAndApplyHeader(buffer, 0, header)
                .sourceId(sourceId)
                .sequence(sequence)
                .firstOrderId(firstOrderId);
        say(sessionId, ordersOpened.encodedLength());
    }

    @Override
    public void leaseGranted(Account account, int orderCount) {
        leaseGranted
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .gatewayId(account.holderGatewayId())
                .epoch(account.epoch())
                .expiresNs(account.expiresNs())
                .shardCount(account.shardCount())
                .orderCount(orderCount);
        say(account.holderSessionId(), leaseGranted.encodedLength());
    }

    @Override
    public void leaseOrderIds(long sessionId, int accountId, long epoch, long highestOrderId) {
        recovery.leaseOrderIds(sessionId, accountId, epoch, highestOrderId);
    }

    @Override
    public void recoveryInfo(long sessionId, RecoveryState state) {
        recovery.findings(sessionId, state);
    }

    @Override
    public void blockedLegs(long sessionId, Slots<BlockedLeg> legs) {
        positions.blocked(sessionId, legs);
    }

    @Override
    public void hedgedLegs(long sessionId, Slots<HedgedLegs> hedges) {
        positions.hedged(sessionId, hedges);
    }

    @Override
    public void ownedPositions(long sessionId, OwnedPosition[] all) {
        positions.owned(sessionId, all);
    }

    @Override
    public void shardStatus(long sessionId, Shard shard, Assets assets, int reportingAssetId) {
        positions.shard(sessionId, shard, assets, reportingAssetId);
    }

    @Override
    public void portfolioLegs(long sessionId, StrategyPortfolio portfolio) {
        positions.legs(sessionId, portfolio);
    }

    @Override
    public void leaseShard(Shard shard, @Nullable MarginMode orderMode) {
        final Instrument instrument = shard.instrument();
        leaseShard
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(shard.account().accountId())
                .shardId(shard.shardId())
                .instrumentId(instrument.instrumentId())
                .venue(Venue.get(code(instrument.venue())))
                .priceExponent((byte) instrument.priceExponent())
                .quantityExponent((byte) instrument.quantityExponent())
                .epoch(shard.account().epoch())
                .lastTradeId(shard.tradeIds().pickUp())
                .positionSide(PositionSide.get(code(shard.positionSide())))
                .symbol(instrument.symbol())
                .baseAsset(instrument.baseAsset())
                .quoteAsset(instrument.quoteAsset())
                .settleAsset(instrument.settleAsset());
        final int length = orderMode == null
                ? leaseShard.encodedLength()
                : ShardMarginModes.append(header, leaseShard, VenueEncoder.onWire(orderMode));
        say(shard.account().holderSessionId(), length);
    }

    @Override
    public void leaseOrder(SyntheticOrder order) {
        final Account account = order.shard().account();
        leaseOrder
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .shardId(order.shard().shardId())
                .attempt(order.attempt().number())
                .epoch(account.epoch())
                .orderId(order.orderId())
                .filledLots(order.attempt().filledLots());
        say(
                account.holderSessionId(),
                OwnerTags.append(header, leaseOrder, order.attempt().ownerId()));
    }

    @Override
    public void leaseRenewed(Account account) {
        leaseRenewed
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .epoch(account.epoch())
                .expiresNs(account.expiresNs())
                .lastSequence(account.lastUnsettledSequence())
                .shardCount(account.shardCount());
        say(account.holderSessionId(), leaseRenewed.encodedLength());
    }

    @Override
    public void renewalRequested(Account account) {
        renewalRequested
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .epoch(account.epoch());
        say(account.holderSessionId(), renewalRequested.encodedLength());
    }

    @Override
    public void leaseRefused(long sessionId, Account account) {
        leaseRefused
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .holderGatewayId(account.holderGatewayId())
                .epoch(account.epoch())
                .expiresNs(account.expiresNs());
        say(sessionId, leaseRefused.encodedLength());
    }

    @Override
    public void placeOrder(Account account, OutboxEntry entry, long previousSequence) {
        final SyntheticOrder order = entry.order();
        final long lotFraction = FillFractions.requestedFraction(order);
        placeOrder
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .shardId(order.shard().shardId())
                .attempt(entry.attempt())
                .side(wire(order.side()))
                .orderType(wire(
                        order.isBackstop()
                                ? order.terms().type()
                                : order.terms().type().sent()))
                .timeInForce(wire(order.terms().timeInForce().sent()))
                .sequence(entry.sequence())
                .previousSequence(previousSequence)
                .epoch(account.epoch())
                .orderId(order.orderId())
                .priceTicks(order.attempt().priceTicks())
                .quantityLots(order.attempt().quantityLots() - Long.signum(lotFraction))
                .committedTimeNs(entry.committedNs())
                .deadlineNs(entry.deadlineNs())
                .causeTimeNs(entry.causeTimeNs());
        // A gateway of an older build sends a backstop as a limit order. Post-only makes the venue reject that.
        placeOrder
                .flags()
                .clear()
                .postOnly(order.terms().isPostOnly() || order.isBackstop())
                .reduceOnly(entry.isReduceOnly())
                .offsetExit(entry.isOffsetExit());
        final int length = OwnerTags.append(header, placeOrder, order.attempt().ownerId());
        say(account.recipientOf(entry), LotFractions.append(header, placeOrder, length, lotFraction));
    }

    @Override
    public void cancelAttempt(Account account, OutboxEntry entry, long previousSequence) {
        cancelAttempt
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .shardId(entry.order().shard().shardId())
                .attempt(entry.attempt())
                .sequence(entry.sequence())
                .previousSequence(previousSequence)
                .epoch(account.epoch())
                .orderId(entry.order().orderId());
        say(
                account.recipientOf(entry),
                OwnerTags.append(header, cancelAttempt, entry.order().attempt().ownerId()));
    }

    @Override
    public void resolveOrder(Account account, OutboxEntry entry, long previousSequence) {
        resolveOrder
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .shardId(entry.order().shard().shardId())
                .attempt(entry.attempt())
                .placedByGatewayId(entry.gatewayId())
                .sequence(entry.sequence())
                .previousSequence(previousSequence)
                .epoch(account.epoch())
                .placedEpoch(entry.epoch())
                .orderId(entry.order().orderId())
                .committedTimeNs(entry.committedNs())
                .deadlineNs(entry.deadlineNs());
        say(
                account.recipientOf(entry),
                OwnerTags.append(header, resolveOrder, entry.order().attempt().ownerId()));
    }

    @Override
    public void openAttempts(long sessionId, Account account, int count) {
        openAttempts
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .gatewayId(account.holderGatewayId())
                .count(count);
        say(sessionId, openAttempts.encodedLength());
    }
}
