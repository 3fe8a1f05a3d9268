package io.lockstep.simulation.firm;

import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.PlainOrder;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.log.LogWriter;
import io.lockstep.simulation.world.RestoreSamples;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.BudgetMessages;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** One cell as a single real engine, with a feed, a gateway and an operator who trades at random. */
final class FirmCell implements OutputSink {
    static final Venue VENUE = VenueRegistry.DEFAULT.perpetual();

    private static final StrategyFactory STRATEGIES = Strategies::create;
    private static final int INPUTS_PER_RESTORE = 2_000;
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long MUCH = 1L << 50;

    final String name;
    final int accountId;
    final FirmVenue venue = new FirmVenue();

    private final SplittableRandom random;
    private final Consumer<FirmVenue.Order> placements;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]);
    private final long[] sequences = new long[Role.values().length];
    private final List<FirmVenue.Order> placed = new ArrayList<>();
    private EngineHost host = newHost();
    private long position;
    private long timeNs;
    private long venueSequence;

    /** @param placements receives each order before the venue does */
    FirmCell(String name, int accountId, long timeNs, SplittableRandom random, Consumer<FirmVenue.Order> placements) {
        this.name = name;
        this.accountId = accountId;
        this.timeNs = timeNs;
        this.random = random;
        this.placements = placements;
        host.onNewTerm(0, Levels.NEWEST);
        for (final Role role : Role.values()) {
            host.onSessionOpened(
                    ++position, timeNs, role.ordinal(), (role + ":simulated").getBytes(StandardCharsets.US_ASCII));
            put(
                    role,
                    BODY
                            + begin(new SourceHelloEncoder())
                                    .sourceId(role.ordinal())
                                    .writerId(1)
                                    .encodedLength());
        }
        for (int id = 0; id < FirmVenue.ASSETS.size(); id++) {
            define(id, FirmVenue.ASSETS.get(id));
        }
        send(
                Role.OPERATOR,
                begin(new RiskLimitSetEncoder())
                        .scopeKind(Scope.TOTAL)
                        .limitKind(RiskLimit.BUDGET_LIFETIME_NS)
                        .value(FirmSimulation.LIFETIME_NS));
        send(Role.GATEWAY, begin(new LeaseRequestEncoder()).accountId(accountId).gatewayId(1));
    }

    private EngineHost newHost() {
        return new EngineHost(STRATEGIES, this, new HashGuard(-1), (_, _, _) -> {}).checkInvariants(true);
    }

    private void define(int id, String asset) {
        send(
                Role.FEED,
                PlainInstrument.encode(begin(new InstrumentDefinedEncoder()), id, asset, MUCH)
                        .symbol(asset + "USDT")
                        .venue(VENUE)
                        .kind(InstrumentKind.LINEAR_PERPETUAL));
        send(Role.FEED, begin(new FeedStatusEncoder()).instrumentId(id).state(FeedState.SYNCED));
        send(
                Role.OPERATOR,
                begin(new ShardDefinedEncoder())
                        .shardId(id)
                        .accountId(accountId)
                        .instrumentId(id)
                        .positionSide(PositionSide.NET));
        send(
                Role.OPERATOR,
                begin(new RiskLimitsSetEncoder())
                        .shardId(id)
                        .maxOrderLots(MUCH)
                        .maxOrderNotionalUnits(MUCH)
                        .priceCollarPpm(50_000)
                        .maxPositionLots(MUCH)
                        .maxOrdersPerWindow(100)
                        .windowNs(1)
                        .staleAfterNs(MUCH)
                        .placeWithinNs(MUCH));
    }

    EngineState state() {
        return host.state();
    }

    /** Renews the lease, and quotes one instrument. */
    void keepAlive(long nowNs, int shard) {
        timeNs = nowNs;
        send(Role.GATEWAY, begin(new LeaseRenewEncoder()).accountId(accountId).epoch(1));
        send(
                Role.FEED,
                begin(new BestQuoteEncoder())
                        .instrumentId(shard)
                        .receiveTimeNs(nowNs)
                        .venueSequence(++venueSequence)
                        .bidTicks(FirmVenue.MID_TICKS - 10)
                        .bidLots(1)
                        .askTicks(FirmVenue.MID_TICKS + 10)
                        .askLots(1));
    }

    /** @param appetite from 0 to 1: how likely an order adds to the position */
    void step(long nowNs, double appetite) {
        final int shard = random.nextInt(FirmVenue.ASSETS.size());
        keepAlive(nowNs, shard);
        final Side side = (random.nextDouble() < appetite) == (venue.positions[shard] >= 0) ? Side.BUY : Side.SELL;
        final SubmitOrdersEncoder order = begin(new SubmitOrdersEncoder());
        PlainOrder.encode(
                order,
                shard,
                side,
                OrderType.LIMIT,
                TimeInForce.GTC,
                FirmVenue.MID_TICKS + (side == Side.BUY ? -20 : 20),
                1 + random.nextInt(120));
        send(Role.OPERATOR, order);
        placed.forEach(each -> report(each, ExecutionKind.ACCEPTED));
        placed.clear();
        if (random.nextInt(5) < venue.open.size()) {
            end(venue.open.remove(random.nextInt(venue.open.size())), random.nextInt(4) > 0);
        }
    }

    private void end(FirmVenue.Order order, boolean isFilled) {
        venue.positions[order.shard()] += isFilled ? order.signedLots() : 0;
        report(order, isFilled ? ExecutionKind.FILL : ExecutionKind.CANCELLED);
    }

    private void report(FirmVenue.Order order, ExecutionKind kind) {
        send(
                Role.GATEWAY,
                begin(new ExecutionReportEncoder())
                        .orderId(order.id())
                        .attempt(order.attempt())
                        .shardId(order.shard())
                        .kind(kind)
                        .side(order.side())
                        .liquidity(Liquidity.MAKER)
                        .epoch(1)
                        .venueOrderId(order.id())
                        .tradeId(kind == ExecutionKind.FILL ? ++venueSequence : 0)
                        .priceTicks(kind == ExecutionKind.FILL ? FirmVenue.MID_TICKS : 0)
                        .quantityLots(kind == ExecutionKind.FILL ? order.lots() : 0)
                        .venueTimeNs(timeNs)
                        .fillOrigin(FillOrigin.ORDER));
    }

    void onGrant(long previousSerial, Grant grant) {
        put(Role.RISK, BudgetMessages.encode(buffer, previousSerial, FirmSimulation.LIFETIME_NS, grant));
    }

    /** Continues from a snapshot. */
    void restart() {
        final EngineHost next = newHost();
        SnapshotWriter.write(host, false, new SnapshotReader(next)::read);
        host = next;
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer output, int offset, int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(output, offset);
        if (header.templateId() == PlaceOrderDecoder.TEMPLATE_ID) {
            final PlaceOrderDecoder place = new PlaceOrderDecoder().wrapAndApplyHeader(output, offset, header);
            final FirmVenue.Order order = new FirmVenue.Order(
                    place.orderId(),
                    place.attempt(),
                    place.shardId(),
                    Side.valueOf(place.side().name()),
                    place.quantityLots());
            placements.accept(order);
            venue.open.add(order);
            placed.add(order);
        }
    }

    private <E extends MessageEncoderFlyweight> E begin(E encoder) {
        buffer.setMemory(0, BODY + encoder.sbeBlockLength(), (byte) 0);
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        encoder.wrap(buffer, BODY);
        return encoder;
    }

    private void send(Role role, MessageEncoderFlyweight encoder) {
        new OriginEncoder().wrap(buffer, BODY).sourceId(role.ordinal()).sequence(++sequences[role.ordinal()]);
        put(role, BODY + encoder.encodedLength());
    }

    private void put(Role role, int length) {
        host.onMessage(++position, timeNs, role.ordinal(), buffer, 0, length);
        RestoreSamples.requireNoDifference(host, STRATEGIES, INPUTS_PER_RESTORE);
    }
}
