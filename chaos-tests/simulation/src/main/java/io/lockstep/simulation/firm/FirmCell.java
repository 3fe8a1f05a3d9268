package io.lockstep.simulation.firm;

import static io.lockstep.statemachine.engine.session.Role.FEED;
import static io.lockstep.statemachine.engine.session.Role.GATEWAY;
import static io.lockstep.statemachine.engine.session.Role.OPERATOR;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Side;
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
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.testkit.EngineDriver;
import io.lockstep.testkit.InputLog;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One cell as a single real engine, with a feed, a gateway and an operator who trades at random. */
final class FirmCell implements OutputSink {
    static final Venue VENUE = VenueRegistry.DEFAULT.perpetual();

    private static final StrategyFactory STRATEGIES = Strategies::create;
    private static final int INPUTS_PER_RESTORE = 2_000;

    final String name;
    final int accountId;
    final FirmVenue venue = new FirmVenue();

    private final SplittableRandom random;
    private final Consumer<FirmVenue.Order> placements;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]);
    private final List<FirmVenue.Order> placed = new ArrayList<>();
    private final EngineDriver log = new EngineDriver(STRATEGIES, this).checkInvariants();
    private long venueSequence;

    /** @param placements receives each order before the venue does */
    FirmCell(String name, int accountId, long timeNs, SplittableRandom random, Consumer<FirmVenue.Order> placements) {
        this.name = name;
        this.accountId = accountId;
        this.random = random;
        this.placements = placements;
        log.at(timeNs).start(Levels.NEWEST).intercept(entry -> {
            entry.applyTo(log.host());
            RestoreSamples.requireNoDifference(log.host(), STRATEGIES, INPUTS_PER_RESTORE);
        });
        for (final Role role : Role.values()) {
            log.connect(role.ordinal(), role + ":simulated", 1);
        }
        for (int id = 0; id < FirmVenue.ASSETS.size(); id++) {
            final String asset = FirmVenue.ASSETS.get(id);
            log.send(
                    FEED,
                    log.instrument(id, InstrumentKind.LINEAR_PERPETUAL, asset, InputLog.UNLIMITED)
                            .symbol(asset + "USDT"));
            log.send(FEED, log.feedSynced(id));
            log.send(OPERATOR, log.shard(id, accountId));
            log.send(OPERATOR, log.shardLimits(id, 50_000, InputLog.UNLIMITED));
        }
        log.send(OPERATOR, log.cellLimit(RiskLimit.BUDGET_LIFETIME_NS, FirmSimulation.LIFETIME_NS));
        log.send(GATEWAY, log.leaseRequest(accountId));
    }

    EngineState state() {
        return log.state();
    }

    /** Renews the lease, and quotes one instrument. */
    void keepAlive(long nowNs, int shard) {
        log.at(nowNs).send(GATEWAY, log.leaseRenewal(accountId, 1));
        log.send(
                FEED,
                log.quote(shard, ++venueSequence, FirmVenue.MID_TICKS - 10, FirmVenue.MID_TICKS + 10, 1)
                        .receiveTimeNs(nowNs));
    }

    /** @param appetite from 0 to 1: how likely an order adds to the position */
    void step(long nowNs, double appetite) {
        final int shard = random.nextInt(FirmVenue.ASSETS.size());
        keepAlive(nowNs, shard);
        final Side side = (random.nextDouble() < appetite) == (venue.positions[shard] >= 0) ? Side.BUY : Side.SELL;
        final long priceTicks = FirmVenue.MID_TICKS + (side == Side.BUY ? -20 : 20);
        log.send(OPERATOR, log.limitOrder(shard, side, priceTicks, 1 + random.nextInt(120)));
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
        log.send(
                GATEWAY,
                log.report(order.shard(), order.id(), order.side(), kind)
                        .attempt(order.attempt())
                        .epoch(1)
                        .venueOrderId(order.id())
                        .tradeId(kind == ExecutionKind.FILL ? ++venueSequence : 0)
                        .priceTicks(kind == ExecutionKind.FILL ? FirmVenue.MID_TICKS : 0)
                        .quantityLots(kind == ExecutionKind.FILL ? order.lots() : 0)
                        .venueTimeNs(log.timeNs()));
    }

    void onGrant(long previousSerial, Grant grant) {
        log.put(
                Role.RISK.ordinal(),
                buffer,
                0,
                BudgetMessages.encode(buffer, previousSerial, FirmSimulation.LIFETIME_NS, grant));
    }

    /** Continues from a snapshot. */
    void restart() {
        log.restart();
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
}
