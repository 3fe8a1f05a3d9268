package io.lockstep.bots.run;

import static io.lockstep.statemachine.engine.session.Role.FEED;
import static io.lockstep.statemachine.engine.session.Role.GATEWAY;
import static io.lockstep.statemachine.engine.session.Role.OPERATOR;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.testkit.EngineDriver;
import io.lockstep.testkit.InputLog;
import io.lockstep.testkit.LoggedInput;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/** The log of a cell with one instrument and one bot, and the leader's engine. Without a gateway, it rejects and records every order. */
final class TestLog {
    static final int BOT = 100;

    final List<LoggedInput> entries = new ArrayList<>();

    /** The lots of each order that has reached the risk checks. */
    final List<Long> orders = new ArrayList<>();

    private final EngineDriver log = new EngineDriver(Strategies::create, this::onOutput).start(Levels.NEWEST);
    private final Map<Long, Consumer<DirectBuffer>> sessions = new HashMap<>();
    private final Queue<PlaceOrderDecoder> placed = new ArrayDeque<>();

    final EngineHost leader = log.host();

    TestLog() {
        log.at(TimeUnit.DAYS.toNanos(20_000)).entryLength(64).intercept(entry -> {
            entries.add(entry);
            entry.applyTo(leader);
        });
        log.connect("FEED:feed", "OPERATOR:operator", "GATEWAY:gateway");
        define(0, InstrumentKind.SPOT, "BTC");
        log.send(OPERATOR, log.portfolio(BOT, "bot:", "test", 0));
    }

    private void onOutput(long session, DirectBuffer buffer, int offset, int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() == ProposalRejectedDecoder.TEMPLATE_ID) {
            orders.add(new ProposalRejectedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .quantityLots());
        }
        if (header.templateId() == PlaceOrderDecoder.TEMPLATE_ID) {
            placed.add(new PlaceOrderDecoder()
                    .wrapAndApplyHeader(EngineDriver.copy(buffer, offset, length), 0, new MessageHeaderDecoder()));
        }
        sessions.getOrDefault(session, _ -> {}).accept(EngineDriver.copy(buffer, offset, length));
    }

    long open(String principal, Consumer<DirectBuffer> responses) {
        final long session = log.openSession(principal);
        sessions.put(session, responses);
        return session;
    }

    void close(long session) {
        log.closeSession(session);
    }

    void append(long session, DirectBuffer message, int length) {
        log.put(session, message, 0, length);
    }

    private void define(int id, InstrumentKind kind, String baseAsset) {
        log.send(FEED, log.instrument(id, kind, baseAsset, 1_000_000).symbol(baseAsset + "USDT"));
        log.send(OPERATOR, log.shard(id, 0));
    }

    /** Gives the bot bars of a second on BTC and ETH, and limits that let it trade. */
    void defineTwoPairs() {
        addSecondShard(InstrumentKind.SPOT, "ETH");
    }

    /** The same, with BTC's perpetual in place of ETH. */
    void defineSpotAndPerpetual() {
        addSecondShard(InstrumentKind.LINEAR_PERPETUAL, "BTC");
    }

    private void addSecondShard(InstrumentKind kind, String baseAsset) {
        define(1, kind, baseAsset);
        for (int id = 0; id < 2; id++) {
            log.send(FEED, log.feedSynced(id));
            log.send(OPERATOR, log.shardLimits(id, 0, InputLog.UNLIMITED));
        }
        redefineBot(2);
        log.send(OPERATOR, log.parameter(BOT, "capital:dec", 1_000 * 100_000_000L));
    }

    void redefineBot(int pairs) {
        log.send(
                OPERATOR,
                log.portfolio(BOT, "bot:1s/1", "test", IntStream.range(0, pairs).toArray()));
    }

    /** Both pairs trade at this price, at which a gateway fills all orders. */
    void trade(VenueEnvironment environment, long ticks) {
        final Account account = leader.state().accounts().get(0);
        log.send(
                GATEWAY,
                account.isLeased()
                        ? log.leaseRenewal(0, account.epoch()).environment(environment)
                        : log.leaseRequest(0).environment(environment));
        for (int id = 0; id < 2; id++) {
            log.send(FEED, log.quote(id, entries.size(), ticks - 1, ticks + 1, 1));
            log.send(FEED, log.trade(id, entries.size(), Side.BUY, ticks, 1));
        }
        for (PlaceOrderDecoder order = placed.poll(); order != null; order = placed.poll()) {
            final Side side = Side.valueOf(order.side().name());
            log.send(
                    GATEWAY,
                    log.fill(order.shardId(), order.orderId(), side, entries.size(), ticks, order.quantityLots())
                            .attempt(order.attempt()));
        }
    }

    void startBot() {
        log.send(OPERATOR, log.command(BOT, StrategyAction.START));
    }

    void stopBot() {
        log.send(OPERATOR, log.command(BOT, StrategyAction.STOP));
    }

    void quote() {
        log.send(FEED, log.quote(0, entries.size(), 9_900, 10_100, 1));
    }

    void advance(Duration by) {
        log.advance(by.toNanos()).tick();
    }

    long nowNs() {
        return log.timeNs();
    }

    StrategySlot slot() {
        return Objects.requireNonNull(leader.state().strategies().find(BOT));
    }
}
