package io.lockstep.archivetools.recorded;

import static io.lockstep.statemachine.engine.session.Role.FEED;
import static io.lockstep.statemachine.engine.session.Role.GATEWAY;
import static io.lockstep.statemachine.engine.session.Role.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionOpenEventEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.FundingReportEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.TransferReportEncoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.testkit.EngineDriver;
import io.lockstep.testkit.LoggedInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes a member's log at any times, without a cluster. Its own engine checks that every input is accepted. */
public final class ScriptedCell {
    public static final int SPOT = 0;
    public static final int PERPETUAL = 1;

    private static final long YEAR_NS = Duration.ofDays(365).toNanos();

    private final Path member;
    private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final EngineDriver log;

    /** Begins with BTCUSDT spot on account 0 and its perpetual on account 1. Shards have the numbers of their accounts. */
    public ScriptedCell(Path dataDir, Instant start) {
        member = dataDir.resolve("node-0");
        log = new EngineDriver(new KeptStrategies(member), ScriptedCell::failOnRejection);
        log.at(ChronoUnit.NANOS.between(Instant.EPOCH, start))
                .start(Levels.NEWEST)
                .intercept(this::record);
        segment.write(0);
        append(new NewLeadershipTermEventEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .timestamp(log.timeNs())
                .appVersion(Levels.NEWEST)
                .encodedLength());
        log.connect("FEED:feed", "GATEWAY:gateway-1", "OPERATOR:operator");
        define(SPOT, InstrumentKind.SPOT, Duration.ZERO);
        define(PERPETUAL, InstrumentKind.LINEAR_PERPETUAL, Duration.ofHours(8));
    }

    private static void failOnRejection(long sessionId, DirectBuffer output, int offset, int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(output, offset);
        if (header.templateId() == InputRejectedDecoder.TEMPLATE_ID) {
            throw new AssertionError(new InputRejectedDecoder()
                    .wrapAndApplyHeader(output, offset, header)
                    .toString());
        }
    }

    private void define(int id, InstrumentKind kind, Duration fundingInterval) {
        log.send(
                FEED,
                log.instrument(id, kind, "BTC", 1_000_000)
                        .symbol("BTCUSDT")
                        .fundingIntervalNs(fundingInterval.toNanos()));
        log.send(FEED, log.feedSynced(id));
        log.send(OPERATOR, log.shard(id, id));
        log.send(
                OPERATOR,
                log.shardLimits(id, 100_000, YEAR_NS)
                        .maxOrderLots(1_000_000)
                        .maxPositionLots(10_000_000)
                        .maxOrdersPerWindow(1_000)
                        .windowNs(1_000_000_000));
        log.send(GATEWAY, log.leaseRequest(id));
    }

    private long epoch(int account) {
        return log.state().accounts().get(account).epoch();
    }

    public void elapse(Duration time) {
        log.advance(time.toNanos()).tick();
        log.send(GATEWAY, log.leaseRequest(SPOT));
        log.send(GATEWAY, log.leaseRequest(PERPETUAL));
    }

    public Instant now() {
        return Instant.ofEpochSecond(0, log.timeNs());
    }

    public void quote(int shard, BigDecimal mid) {
        final long ticks = scaled(mid, 2);
        log.send(
                FEED,
                log.quote(shard, log.position(), ticks - 1, ticks + 1, 1_000_000)
                        .receiveTimeNs(log.timeNs()));
    }

    public void balance(int account, String asset, BigDecimal amount) {
        log.send(GATEWAY, log.balance(account, epoch(account), asset, scaled(amount, 8)));
    }

    public void transfer(int account, BigDecimal usdt) {
        log.send(
                GATEWAY,
                log.begin(new TransferReportEncoder())
                        .accountId(account)
                        .epoch(epoch(account))
                        .transactionId(log.position())
                        .amountUnits(scaled(usdt, 8))
                        .asset("USDT"));
    }

    public void funding(BigDecimal usdt) {
        funding(usdt, Duration.ZERO);
    }

    public void funding(BigDecimal usdt, Duration age) {
        log.send(
                GATEWAY,
                log.begin(new FundingReportEncoder())
                        .shardId(PERPETUAL)
                        .epoch(epoch(PERPETUAL))
                        .transactionId(log.position())
                        .venueTimeNs(log.timeNs() - age.toNanos())
                        .amountUnits(scaled(usdt, 8)));
    }

    /** An operator's market order; negative sells. */
    public void submit(int shard, BigDecimal quantity) {
        final Side side = quantity.signum() > 0 ? Side.BUY : Side.SELL;
        log.send(OPERATOR, log.marketOrder(shard, side, scaled(quantity.abs(), 5)));
    }

    /** Fills the only open order. */
    public void fill(BigDecimal price, BigDecimal fee, String feeAsset) {
        final SyntheticOrder order = Objects.requireNonNull(log.state().orders().firstOpen(), "no order is open");
        final int shard = order.shard().shardId();
        final Side side = Side.valueOf(order.side().name());
        final long tradeId = 1_000_000_000_000_000_000L + log.position();
        log.send(
                GATEWAY,
                log.fill(shard, order.orderId(), side, tradeId, scaled(price, 2), order.leavesLots())
                        .epoch(epoch(shard))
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
        log.send(OPERATOR, log.portfolio(id, kind, name, PERPETUAL));
        log.send(OPERATOR, log.command(id, StrategyAction.START));
    }

    public void set(int strategy, String parameter, BigDecimal value) {
        log.send(OPERATOR, log.parameter(strategy, parameter + Unit.DECIMAL_SUFFIX, scaled(value, 8)));
    }

    public void save() throws IOException {
        MadeSegment.write(
                segment.toByteArray(), Files.createDirectories(member.resolve("archive")), SegmentFiles.LOG_STREAM);
    }

    private static long scaled(BigDecimal value, int places) {
        return value.movePointRight(places).longValueExact();
    }

    /** Writes the entry as the cluster does, and applies it. */
    private void record(LoggedInput entry) {
        final int length = entry.data().capacity();
        append(
                switch (entry.kind()) {
                    case SESSION_OPENED ->
                        new SessionOpenEventEncoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .timestamp(entry.timeNs())
                                .clusterSessionId(entry.sessionId())
                                .responseChannel("")
                                .putEncodedPrincipal(entry.data(), 0, length)
                                .encodedLength();
                    case MESSAGE -> {
                        buffer.putBytes(AeronCluster.SESSION_HEADER_LENGTH, entry.data(), 0, length);
                        yield length
                                + new SessionMessageHeaderEncoder()
                                        .wrapAndApplyHeader(buffer, 0, header)
                                        .timestamp(entry.timeNs())
                                        .clusterSessionId(entry.sessionId())
                                        .encodedLength();
                    }
                    case TIMER ->
                        new TimerEventEncoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .timestamp(entry.timeNs())
                                .encodedLength();
                    case SESSION_CLOSED -> throw new IllegalStateException("a scripted cell closes no session");
                });
        entry.applyTo(log.host());
    }

    private void append(int bodyLength) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + bodyLength;
        assertThat(length).as("a made segment stores a length in one byte").isLessThan(256);
        MadeSegment.payload(segment, buffer, length);
    }
}
