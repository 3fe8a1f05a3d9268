package io.lockstep.simulation.explore;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.GateClosedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.PositionsQueryEncoder;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import io.lockstep.testkit.EngineDriver;
import java.util.List;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/** The real engine and command layer with one shard, driven through log inputs. Instrument, account and shard have the id 0. */
final class TinyCell implements EngineQueries.EngineReader {
    private static final int FEED = 1;
    private static final int GATEWAY = 2;
    private static final int OPERATOR = 3;
    private static final int APPROVER = 4;
    private static final int EPOCH = 1;
    private static final long SECOND_NS = 1_000_000_000;
    private static final long UNITS = 100_000_000;

    final Responses responses = new Responses();
    final ScriptedStrategies strategy = new ScriptedStrategies();

    private final EngineDriver log;
    private final CommandValidator validator;
    private @Nullable List<String> transcript;

    TinyCell(Setup setup, int level) {
        log = new EngineDriver((_, context) -> strategy.create(setup, context), this::onOutput)
                .checkInvariants()
                .start(level);
        validator = new CommandValidator(new EngineQueries(this), Conventions.JSON, log::timeNs);
        log.connect("FEED:feed", "GATEWAY:gateway", "OPERATOR:one", "OPERATOR:two");
        final InstrumentKind kind = setup.isSpot() ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL;
        configure(FEED, log.wholeUnitInstrument(0, kind, 100));
        configure(FEED, log.feedSynced(0).marketOrigin(MarketOrigin.EXCHANGE));
        configure(OPERATOR, log.shard(0, 0));
        configure(
                OPERATOR,
                log.shardLimits(0, 500_000, 60 * SECOND_NS)
                        .maxOrderLots(100)
                        .maxOrderNotionalUnits(100_000 * UNITS)
                        .maxPositionLots(100)
                        .maxOrdersPerWindow(50)
                        .windowNs(SECOND_NS)
                        .placeWithinNs(5 * SECOND_NS));
        configure(OPERATOR, log.cellLimit(RiskLimit.BACKSTOP_PPM, 10_000));
        configure(GATEWAY, log.leaseRequest(0).environment(VenueEnvironment.PAPER));
        configure(GATEWAY, log.balance(0, EPOCH, "USDT", 100_000 * UNITS));
        if (setup.isSpot()) {
            configure(GATEWAY, log.balance(0, EPOCH, "BTC", setup.openingLots() * UNITS));
        }
        configure(OPERATOR, log.strategy(ScriptedStrategies.ID, "scripted", "strategy"));
        configure(OPERATOR, log.command(ScriptedStrategies.ID, StrategyAction.START));
        publish(Prices.START);
    }

    /** From now on, adds the engine's outputs to these lines. */
    void transcribe(List<String> lines) {
        transcript = lines;
    }

    /** Returns whether the command was accepted. */
    boolean command(OperatorCommand command) {
        try {
            return send(OPERATOR, validator.validate(command).input().encode(log::begin));
        } catch (InvalidCommandException rejected) {
            return false;
        }
    }

    /** Valid until the next input. */
    List<OwnedPosition> positions() {
        send(OPERATOR, log.begin(new PositionsQueryEncoder()));
        return responses.positions;
    }

    /** Returns false if the strategy proposed an order that was rejected. */
    boolean quote(long bidTicks) {
        return send(FEED, log.quote(0, log.position(), bidTicks, bidTicks + 1, 100));
    }

    void publish(long priceTicks) {
        quote(priceTicks);
        send(FEED, log.trade(0, log.position(), Side.SELL, priceTicks, 1));
    }

    void advanceOneSecond() {
        log.advance(SECOND_NS);
    }

    void renewLease(boolean hasKillFile) {
        final LeaseRenewEncoder renewal = log.leaseRenewal(0, EPOCH)
                .acknowledgedSequence(responses.outboxSequence)
                .environment(VenueEnvironment.PAPER);
        if (hasKillFile) {
            renewal.killFilesCount(1).next().shardId(Shard.NONE);
        }
        send(GATEWAY, renewal);
    }

    /** Causes an automatic halt of the shard. */
    void closeGate() {
        send(GATEWAY, log.begin(new GateClosedEncoder()).epoch(EPOCH));
    }

    void report(VenueOrder order, ExecutionKind kind, int venueCode) {
        send(GATEWAY, execution(order, kind).venueCode(venueCode));
    }

    void reportFill(VenueOrder order, long lots, long priceTicks) {
        send(
                GATEWAY,
                execution(order, ExecutionKind.FILL)
                        .tradeId(log.position())
                        .quantityLots(lots)
                        .priceTicks(priceTicks));
    }

    private ExecutionReportEncoder execution(VenueOrder order, ExecutionKind kind) {
        return log.report(0, order.id, order.sign > 0 ? Side.BUY : Side.SELL, kind)
                .attempt(order.attempt)
                .epoch(EPOCH)
                .venueTimeNs(log.timeNs());
    }

    private void configure(int source, MessageEncoderFlyweight message) {
        if (!send(source, message)) {
            throw new IllegalStateException("the engine rejected the setup input " + message);
        }
    }

    /** A second operator approves a change that needs it. */
    private boolean send(int source, MessageEncoderFlyweight message) {
        responses.beginInput();
        log.request(false, message instanceof SubmitOrdersEncoder).send(source, message);
        return responses.changeId == 0 ? !responses.isRejected : send(APPROVER, log.approval(responses.changeId));
    }

    private void onOutput(long sessionId, DirectBuffer output, int offset, int length) {
        responses.onOutput(sessionId, output, offset, length);
        if (transcript != null) {
            final LogLine line = new OutputText(new Names(log.state())).of(output, offset);
            if (line.type()
                    .matches(
                            "PlaceOrder|CancelAttempt|OrderChanged|FillApplied|.*Rejected|Anomaly|TradingStateChanged")) {
                transcript.add("    " + line.text());
            }
        }
    }

    @Override
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> query) {
        return query.apply(log.host());
    }
}
