package io.lockstep.archivetools.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionOpenEventEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.PlainOrder;
import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.FundingReportEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TransferReportEncoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyJar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Writes a member's log at any times, without a cluster. Its own engine checks that every input is accepted. */
public final class ScriptedCell {
    public static final int SPOT = 0;
    public static final int PERPETUAL = 1;

    private static final int FEED = 1;
    private static final int GATEWAY = 2;
    private static final int OPERATOR = 3;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long YEAR_NS = Duration.ofDays(365).toNanos();

    private final Path member;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[1_024]);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[1_024]);
    private final io.aeron.cluster.codecs.MessageHeaderEncoder header =
            new io.aeron.cluster.codecs.MessageHeaderEncoder();
    private final long[] sequences = new long[OPERATOR + 1];
    private final EngineHost host;
    private long nowNs;
    private long serial;

    /** Begins with BTCUSDT spot on account 0 and its perpetual on account 1. Shards have the numbers of their accounts. */
    public ScriptedCell(Path dataDir, Instant start) {
        member = dataDir.resolve("node-0");
        nowNs = ChronoUnit.NANOS.between(Instant.EPOCH, start);
        host = new EngineHost(
                new KeptStrategies(member),
                (_, buffer, offset, _) -> {
                    final var output = new io.lockstep.codecs.outbox.MessageHeaderDecoder().wrap(buffer, offset);
                    if (output.templateId() == InputRejectedDecoder.TEMPLATE_ID) {
                        throw new AssertionError(new InputRejectedDecoder()
                                .wrapAndApplyHeader(buffer, offset, output)
                                .toString());
                    }
                },
                new HashGuard(-1),
                (_, _, _) -> {});
        log.write(0);
        append(new NewLeadershipTermEventEncoder()
                .wrapAndApplyHeader(entry, 0, header)
                .timestamp(nowNs)
                .appVersion(Levels.NEWEST)
                .encodedLength());
        host.onNewTerm(0, Levels.NEWEST);
        open(FEED, "FEED:feed");
        open(GATEWAY, "GATEWAY:gateway-1");
        open(OPERATOR, "OPERATOR:operator");
        define(SPOT);
        define(PERPETUAL);
    }

    private void open(int source, String principal) {
        final byte[] name = principal.getBytes(StandardCharsets.US_ASCII);
        append(new SessionOpenEventEncoder()
                .wrapAndApplyHeader(entry, 0, header)
                .timestamp(nowNs)
                .clusterSessionId(source)
                .responseChannel("")
                .putEncodedPrincipal(name, 0, name.length)
                .encodedLength());
        host.onSessionOpened(++serial, nowNs, source, name);
        send(
                source,
                new SourceHelloEncoder()
                        .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                        .sourceId(source)
                        .writerId(source));
    }

    private void define(int id) {
        final InstrumentDefinedEncoder instrument = PlainInstrument.encode(
                        begin(FEED, new InstrumentDefinedEncoder()), id, "BTC", 1_000_000)
                .symbol("BTCUSDT");
        if (id == PERPETUAL) {
            instrument
                    .venue(VenueRegistry.DEFAULT.perpetual())
                    .kind(InstrumentKind.LINEAR_PERPETUAL)
                    .fundingIntervalNs(Duration.ofHours(8).toNanos());
        }
        send(FEED, instrument);
        send(FEED, begin(FEED, new FeedStatusEncoder()).instrumentId(id).state(FeedState.SYNCED));
        send(
                OPERATOR,
                begin(OPERATOR, new ShardDefinedEncoder())
                        .shardId(id)
                        .accountId(id)
                        .instrumentId(id)
                        .positionSide(PositionSide.NET));
        send(
                OPERATOR,
                begin(OPERATOR, new RiskLimitsSetEncoder())
                        .shardId(id)
                        .maxOrderLots(1_000_000)
                        .maxOrderNotionalUnits(1L << 50)
                        .priceCollarPpm(100_000)
                        .maxPositionLots(10_000_000)
                        .maxOrdersPerWindow(1_000)
                        .windowNs(1_000_000_000)
                        .staleAfterNs(YEAR_NS)
                        .placeWithinNs(YEAR_NS));
        lease(id);
    }

    private void lease(int account) {
        send(
                GATEWAY,
                begin(GATEWAY, new LeaseRequestEncoder()).accountId(account).gatewayId(1));
    }

    private long epoch(int account) {
        return host.state().accounts().get(account).epoch();
    }

    public void elapse(Duration time) {
        nowNs += time.toNanos();
        append(new TimerEventEncoder()
                .wrapAndApplyHeader(entry, 0, header)
                .timestamp(nowNs)
                .encodedLength());
        host.onTimer(++serial, nowNs);
        lease(SPOT);
        lease(PERPETUAL);
    }

    public Instant now() {
        return Instant.ofEpochSecond(0, nowNs);
    }

    public void quote(int shard, BigDecimal mid) {
        send(
                FEED,
                begin(FEED, new BestQuoteEncoder())
                        .instrumentId(shard)
                        .receiveTimeNs(nowNs)
                        .venueSequence(serial)
                        .bidTicks(scaled(mid, 2) - 1)
                        .bidLots(1_000_000)
                        .askTicks(scaled(mid, 2) + 1)
                        .askLots(1_000_000));
    }

    public void balance(int account, String asset, BigDecimal amount) {
        send(
                GATEWAY,
                begin(GATEWAY, new BalanceReportEncoder())
                        .accountId(account)
                        .epoch(epoch(account))
                        .walletUnits(scaled(amount, 8))
                        .isSettled((short) 1)
                        .asset(asset));
    }

    public void transfer(int account, BigDecimal usdt) {
        send(
                GATEWAY,
                begin(GATEWAY, new TransferReportEncoder())
                        .accountId(account)
                        .epoch(epoch(account))
                        .transactionId(serial)
                        .amountUnits(scaled(usdt, 8))
                        .asset("USDT"));
    }

    public void funding(BigDecimal usdt) {
        funding(usdt, Duration.ZERO);
    }

    public void funding(BigDecimal usdt, Duration age) {
        send(
                GATEWAY,
                begin(GATEWAY, new FundingReportEncoder())
                        .shardId(PERPETUAL)
                        .epoch(epoch(PERPETUAL))
                        .transactionId(serial)
                        .venueTimeNs(nowNs - age.toNanos())
                        .amountUnits(scaled(usdt, 8)));
    }

    /** An operator's market order; negative sells. */
    public void submit(int shard, BigDecimal quantity) {
        final SubmitOrdersEncoder order = begin(OPERATOR, new SubmitOrdersEncoder());
        PlainOrder.encode(
                order,
                shard,
                quantity.signum() > 0 ? Side.BUY : Side.SELL,
                OrderType.MARKET,
                TimeInForce.IOC,
                0,
                scaled(quantity.abs(), 5));
        send(OPERATOR, order);
    }

    /** Fills the only open order. */
    public void fill(BigDecimal price, BigDecimal fee, String feeAsset) {
        final SyntheticOrder order =
                Objects.requireNonNull(host.state().orders().firstOpen(), "no order is open");
        send(
                GATEWAY,
                begin(GATEWAY, new ExecutionReportEncoder())
                        .shardId(order.shard().shardId())
                        .epoch(epoch(order.shard().shardId()))
                        .orderId(order.orderId())
                        .attempt(1)
                        .kind(ExecutionKind.FILL)
                        .side(Side.valueOf(order.side().name()))
                        .liquidity(Liquidity.TAKER)
                        .fillOrigin(FillOrigin.ORDER)
                        .tradeId(1_000_000_000_000_000_000L + serial)
                        .priceTicks(scaled(price, 2))
                        .quantityLots(order.leavesLots())
                        .feeUnits(scaled(fee, 8))
                        .feeAsset(feeAsset));
    }

    /** Starts a portfolio strategy of a jar on the perpetual. */
    public void start(int id, String name, Path jar) throws IOException {
        final String kind = StrategyJar.read(jar).kinds().getFirst().id();
        Files.copy(
                jar,
                Files.createDirectories(member.resolve("strategies")).resolve(kind + ".jar"),
                StandardCopyOption.REPLACE_EXISTING);
        final PortfolioDefinedEncoder definition = begin(OPERATOR, new PortfolioDefinedEncoder())
                .strategyId(id)
                .kind(kind)
                .name(name);
        definition.shardsCount(1).next().shardId(PERPETUAL);
        send(OPERATOR, definition);
        send(
                OPERATOR,
                begin(OPERATOR, new StrategyCommandEncoder())
                        .strategyId(id)
                        .action(StrategyAction.START)
                        .target(TargetDigest.NONE));
    }

    public void set(int strategy, String parameter, BigDecimal value) {
        send(
                OPERATOR,
                begin(OPERATOR, new StrategyParameterSetEncoder())
                        .strategyId(strategy)
                        .parameter(parameter + Unit.DECIMAL_SUFFIX)
                        .value(scaled(value, 8))
                        .target(TargetDigest.NONE));
    }

    public void save() throws IOException {
        MadeSegment.write(
                log.toByteArray(), Files.createDirectories(member.resolve("archive")), SegmentFiles.LOG_STREAM);
    }

    private static long scaled(BigDecimal value, int places) {
        return value.movePointRight(places).longValueExact();
    }

    private <E extends MessageEncoderFlyweight> E begin(int source, E encoder) {
        message.setMemory(0, message.capacity(), (byte) 0);
        new MessageHeaderEncoder()
                .wrap(message, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        new OriginEncoder().wrap(message, HEADER).sourceId(source).sequence(++sequences[source]);
        encoder.wrap(message, HEADER);
        return encoder;
    }

    private void send(int source, MessageEncoderFlyweight encoder) {
        final int length = HEADER + encoder.encodedLength();
        entry.putBytes(AeronCluster.SESSION_HEADER_LENGTH, message, 0, length);
        append(new SessionMessageHeaderEncoder()
                        .wrapAndApplyHeader(entry, 0, header)
                        .timestamp(nowNs)
                        .clusterSessionId(source)
                        .encodedLength()
                + length);
        host.onMessage(++serial, nowNs, source, message, 0, length);
    }

    private void append(int bodyLength) {
        final int length = io.aeron.cluster.codecs.MessageHeaderEncoder.ENCODED_LENGTH + bodyLength;
        assertThat(length).as("a made segment stores a length in one byte").isLessThan(256);
        MadeSegment.payload(log, entry, length);
    }
}
