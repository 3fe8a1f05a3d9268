package io.lockstep.simulation.explore;

import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.GateClosedEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.PositionsQueryEncoder;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TradeEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.input.MessageWriter;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/** The real engine and command layer with one shard, driven through log inputs. Instrument, account and shard have the id 0. */
final class TinyCell implements MessageWriter, EngineQueries.EngineReader {
    private static final List<String> PRINCIPALS =
            List.of("FEED:feed", "GATEWAY:gateway", "OPERATOR:one", "OPERATOR:two");
    private static final int FEED = 1;
    private static final int GATEWAY = 2;
    private static final int OPERATOR = 3;
    private static final int APPROVER = 4;
    private static final int EPOCH = 1;
    private static final int NO_SHARD = 65_535;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long SECOND_NS = 1_000_000_000;
    private static final long UNITS = 100_000_000;

    final Responses responses = new Responses();
    final ScriptedStrategies strategy = new ScriptedStrategies();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OriginEncoder origin = new OriginEncoder();
    private final long[] sequences = new long[APPROVER + 1];
    private final EngineHost host;
    private final CommandValidator validator;
    private @Nullable List<String> transcript;
    private long nowNs = 1_700_000_000 * SECOND_NS;
    private long position;

    TinyCell(Setup setup, int level) {
        host = new EngineHost(
                        (_, context) -> strategy.create(setup, context),
                        this::onOutput,
                        new HashGuard(-1),
                        (_, _, _) -> {})
                .checkInvariants(true);
        validator = new CommandValidator(new EngineQueries(this), Conventions.JSON, () -> nowNs);
        host.onNewTerm(0, level);
        for (int id = FEED; id <= APPROVER; id++) {
            host.onSessionOpened(++position, nowNs, id, PRINCIPALS.get(id - 1).getBytes(StandardCharsets.US_ASCII));
            final int length =
                    begin(new SourceHelloEncoder()).sourceId(id).writerId(id).encodedLength();
            host.onMessage(++position, nowNs, id, buffer, 0, HEADER + length);
        }
        defineMarket(setup);
        defineShard(setup);
        configure(
                OPERATOR,
                begin(new StrategyDefinedEncoder())
                        .strategyId(ScriptedStrategies.ID)
                        .otherShardId(NO_SHARD)
                        .kind("scripted")
                        .name("strategy"));
        configure(
                OPERATOR,
                begin(new StrategyCommandEncoder())
                        .strategyId(ScriptedStrategies.ID)
                        .action(StrategyAction.START));
        publish(Prices.START);
    }

    private void defineMarket(Setup setup) {
        configure(
                FEED,
                begin(new InstrumentDefinedEncoder())
                        .venue(setup.isSpot() ? Venue.BINANCE_SPOT : Venue.BINANCE_USDM)
                        .kind(setup.isSpot() ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL)
                        .status(InstrumentStatus.TRADING)
                        .priceStepTicks(1)
                        .quantityStepLots(1)
                        .minQuantityLots(1)
                        .maxQuantityLots(100)
                        .contractUnits(UNITS)
                        .symbol("BTCUSDT")
                        .baseAsset("BTC")
                        .quoteAsset("USDT")
                        .settleAsset("USDT"));
        configure(FEED, begin(new FeedStatusEncoder()).state(FeedState.SYNCED).marketOrigin(MarketOrigin.EXCHANGE));
    }

    private void defineShard(Setup setup) {
        configure(OPERATOR, begin(new ShardDefinedEncoder()).positionSide(PositionSide.NET));
        configure(
                OPERATOR,
                begin(new RiskLimitsSetEncoder())
                        .maxOrderLots(100)
                        .maxOrderNotionalUnits(100_000 * UNITS)
                        .priceCollarPpm(500_000)
                        .maxPositionLots(100)
                        .maxOrdersPerWindow(50)
                        .windowNs(SECOND_NS)
                        .staleAfterNs(60 * SECOND_NS)
                        .placeWithinNs(5 * SECOND_NS));
        setLimit(RiskLimit.BACKSTOP_PPM, 10_000);
        configure(GATEWAY, begin(new LeaseRequestEncoder()).gatewayId(1).environment(VenueEnvironment.PAPER));
        reportBalance("USDT", 100_000);
        if (setup.isSpot()) {
            reportBalance("BTC", setup.openingLots());
        }
    }

    private void setLimit(RiskLimit limit, long value) {
        configure(
                OPERATOR,
                begin(new RiskLimitSetEncoder())
                        .scopeKind(Scope.TOTAL)
                        .limitKind(limit)
                        .value(value));
    }

    private void reportBalance(String asset, long amount) {
        configure(
                GATEWAY,
                begin(new BalanceReportEncoder())
                        .epoch(EPOCH)
                        .walletUnits(amount * UNITS)
                        .isSettled((short) 1)
                        .asset(asset));
    }

    /** From now on, adds the engine's outputs to these lines. */
    void transcribe(List<String> lines) {
        transcript = lines;
    }

    /** Returns whether the command was accepted. */
    boolean command(OperatorCommand command) {
        try {
            return send(OPERATOR, validator.validate(command).input().encode(this));
        } catch (InvalidCommandException rejected) {
            return false;
        }
    }

    /** Valid until the next input. */
    List<OwnedPosition> positions() {
        send(OPERATOR, begin(new PositionsQueryEncoder()));
        return responses.positions;
    }

    /** Returns false if the strategy proposed an order that was rejected. */
    boolean quote(long bidTicks) {
        return send(
                FEED,
                begin(new BestQuoteEncoder())
                        .venueSequence(position)
                        .bidTicks(bidTicks)
                        .bidLots(100)
                        .askTicks(bidTicks + 1)
                        .askLots(100));
    }

    void publish(long priceTicks) {
        quote(priceTicks);
        send(
                FEED,
                begin(new TradeEncoder())
                        .aggressor(Side.SELL)
                        .tradeId(position)
                        .priceTicks(priceTicks)
                        .quantityLots(1));
    }

    void advanceOneSecond() {
        nowNs += SECOND_NS;
    }

    void renewLease(boolean hasKillFile) {
        final LeaseRenewEncoder renewal = begin(new LeaseRenewEncoder())
                .epoch(EPOCH)
                .acknowledgedSequence(responses.outboxSequence)
                .environment(VenueEnvironment.PAPER);
        if (hasKillFile) {
            renewal.killFilesCount(1).next().shardId(NO_SHARD);
        }
        send(GATEWAY, renewal);
    }

    /** Causes an automatic halt of the shard. */
    void closeGate() {
        send(GATEWAY, begin(new GateClosedEncoder()).epoch(EPOCH));
    }

    void report(VenueOrder order, ExecutionKind kind, int venueCode) {
        send(GATEWAY, execution(order, kind).venueCode(venueCode));
    }

    void reportFill(VenueOrder order, long lots, long priceTicks) {
        send(
                GATEWAY,
                execution(order, ExecutionKind.FILL)
                        .tradeId(position)
                        .quantityLots(lots)
                        .priceTicks(priceTicks));
    }

    private ExecutionReportEncoder execution(VenueOrder order, ExecutionKind kind) {
        return begin(new ExecutionReportEncoder())
                .orderId(order.id)
                .attempt(order.attempt)
                .kind(kind)
                .side(order.sign > 0 ? Side.BUY : Side.SELL)
                .liquidity(Liquidity.MAKER)
                .epoch(EPOCH)
                .venueTimeNs(nowNs)
                .fillOrigin(FillOrigin.ORDER);
    }

    private void configure(int source, MessageEncoderFlyweight message) {
        if (!send(source, message)) {
            throw new IllegalStateException("the engine rejected the setup input " + message);
        }
    }

    /** A second operator approves a change that needs it. */
    private boolean send(int source, MessageEncoderFlyweight message) {
        origin.wrap(buffer, HEADER)
                .sourceId(source)
                .sequence(++sequences[source])
                .flags()
                .clear()
                .resultRequested(message instanceof SubmitOrdersEncoder);
        responses.beginInput();
        host.onMessage(++position, nowNs, source, buffer, 0, HEADER + message.encodedLength());
        return responses.changeId == 0
                ? !responses.isRejected
                : send(
                        APPROVER,
                        begin(new ChangeDecidedEncoder())
                                .changeId(responses.changeId)
                                .approved((short) 1));
    }

    private void onOutput(long sessionId, DirectBuffer output, int offset, int length) {
        responses.onOutput(sessionId, output, offset, length);
        if (transcript != null) {
            final LogLine line = new OutputText(new Names(host.state())).of(output, offset);
            if (line.type()
                    .matches(
                            "PlaceOrder|CancelAttempt|OrderChanged|FillApplied|.*Rejected|Anomaly|TradingStateChanged")) {
                transcript.add("    " + line.text());
            }
        }
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(E message) {
        Arrays.fill(buffer.byteArray(), (byte) 0);
        header.wrap(buffer, 0)
                .blockLength(message.sbeBlockLength())
                .templateId(message.sbeTemplateId())
                .schemaId(message.sbeSchemaId())
                .version(message.sbeSchemaVersion());
        message.wrap(buffer, HEADER);
        return message;
    }

    @Override
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> query) {
        return query.apply(host);
    }
}
