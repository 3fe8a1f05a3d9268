package io.lockstep.simulation.hedge;

import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.SettledMarket;
import io.lockstep.simulation.month.MonthLog;
import io.lockstep.simulation.month.Operators;
import io.lockstep.simulation.world.CommandText;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.headline.HedgeProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** An engine, a feed and two operators, with an account at each of two exchanges. */
final class HedgeCell implements AutoCloseable {
    static final long TICK_NS = 100 * VirtualTime.MS;
    private static final long QUOTE_NS = 5 * TICK_NS;

    final VirtualTime time = new VirtualTime();
    final HedgePlan plan;
    final MonthLog log;
    final Leg first;
    final Leg second;
    final List<Leg> legs;

    private final SplittableRandom random;
    private Clients clients;
    private long ticks = 1_000_00;

    private record Clients(
            MonthLog.Session session, MarketDataWriter prices, SettledMarket feed, Operators operators) {}

    HedgeCell(HedgePlan plan, int level, SplittableRandom random, Path directory, @Nullable Consumer<String> story) {
        this.plan = plan;
        this.random = random;
        log = new MonthLog(time, level, (kind, context) -> HedgeOwners.create(plan, kind, context), story);
        log.note(plan.toString());
        first = new Leg(0, plan.first(), random.nextLong(), time, log, directory);
        second = new Leg(1, plan.second(), random.nextLong(), time, log, directory);
        legs = List.of(first, second);
        clients = connect();
    }

    private Clients connect() {
        final MonthLog.Session session = log.open("FEED:feed", 1);
        final MarketDataWriter prices = new MarketDataWriter(session.writer);
        final SettledMarket feed = new SettledMarket(prices);
        legs.forEach(leg -> leg.define(feed));
        prices.poll();
        session.flush();
        return new Clients(session, prices, feed, new Operators(log, time));
    }

    void start() {
        operators().setCellLimits();
        for (Leg leg : legs) {
            operators().addShard(leg.id, leg.id);
            if (leg.rules.leverage() > 0) {
                operators().command(SetLimit.class, "limit=MAX_LEVERAGE value=20");
                operators()
                        .command(new SetLeverage(
                                Integer.toString(leg.id),
                                MarginMode.ISOLATED,
                                Integer.toString(leg.rules.leverage()),
                                false));
            }
            leg.gateways.start(false);
        }
    }

    Operators operators() {
        return clients.operators;
    }

    /** The command layer or the engine may reject it, for example on stale prices. */
    void attempt(Class<? extends OperatorCommand> type, String arguments) {
        final OperatorCommand command = CommandText.parse(type, arguments);
        try {
            log.note("  result " + operators().attempt(command));
        } catch (InvalidCommandException e) {
            log.note("  " + e.getMessage());
        }
    }

    /** The price of the coin. */
    long ticks() {
        return ticks;
    }

    void tick() {
        time.advance(TICK_NS);
        log.tick();
        if (time.nowNs() % QUOTE_NS == 0) {
            final int trend = Boolean.compare(first.has(HedgeEvent.TREND), second.has(HedgeEvent.TREND));
            ticks += random.nextInt(-4, 5) + trend * ticks / 400;
            for (Leg leg : legs) {
                leg.publish(
                        clients.feed,
                        ticks + random.nextInt(3),
                        random.nextInt(4) > 0 ? 0 : random.nextInt(-300, 301) * Leg.LOT_UNITS);
            }
            clients.prices.poll();
            clients.session.flush();
        }
        legs.forEach(Leg::tick);
    }

    /** Every process restarts. */
    void restore(List<UnsafeBuffer> backup) {
        close();
        log.restore(backup);
        clients = connect();
        legs.stream().filter(leg -> !leg.has(HedgeEvent.GATEWAY_DOWN)).forEach(leg -> leg.gateways.start(false));
    }

    /** For the message of a failure. */
    String obstacle() {
        final HedgedPosition position = first.shard().owners().hedge(HedgeOwners.OWNER);

        return position == null
                ? ""
                : "; obstacle " + position.obstacle() + " on leg "
                        + position.blockedLeg().shard().shardId();
    }

    boolean hasUnhedgedAlert() {
        return hasAlert(HedgeProblem.Kind.UNHEDGED);
    }

    /** A backup from before the hedged position has no record of it. A recovered leg then has the critical alert of a lost stop. */
    boolean hasRecoveredLegAlert() {
        return first.shard().owners().hedge(HedgeOwners.OWNER) == null
                && Stream.of(new Protection(log.state()).monitored())
                        .anyMatch(
                                each -> each.strategyId() == HedgeOwners.OWNER && each.state() == StopState.CANCELLED);
    }

    boolean hasPauseAlert() {
        return hasAlert(HedgeProblem.Kind.PAUSED) || hasAlert(HedgeProblem.Kind.EXIT_BLOCKED);
    }

    private boolean hasAlert(HedgeProblem.Kind kind) {
        return HedgeProblem.of(log.state()).stream().anyMatch(each -> each.kind() == kind);
    }

    StrategySlot owner() {
        return Objects.requireNonNull(log.state().strategies().find(HedgeOwners.OWNER));
    }

    boolean isStopped() {
        return owner().isStopped();
    }

    @Override
    public void close() {
        legs.forEach(leg -> leg.gateways.kill());
    }
}
