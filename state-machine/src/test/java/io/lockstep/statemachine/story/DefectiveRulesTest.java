package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.statemachine.engine.EngineInvariants;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.exit.OwnerExits;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.time.Timers;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plants defects in the exit rules. An endless loop must end in a halt that keeps the stops, and the invariants must report a stuck exit. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DefectiveRulesTest {
    private static final String HALT = "trading HALTED on BTCUSDT.spot#0 because PASS_LIMIT";
    private static final String KILL_FILE = "renew 0 1 0 killFile=65535";
    private static final String CRASH = "quote 0 50@89 50@90";
    private static final long STOP_ID = 2;

    private BiConsumer<ExitParts, SyntheticOrder> onStopChanged = (_, _) -> {};
    private Consumer<ExitParts> onBackstopPlan = _ -> {};
    private Consumer<ExitParts> onReconcile = _ -> {};
    private BiConsumer<ExitParts, PortfolioLeg> onLegPass = (_, _) -> {};
    private final StoryWorld world = new StoryWorld(new PortfolioStrategies(), this::defectiveRules);

    @BeforeEach
    void openAPositionWithAStopAndAnEntry() {
        List.of(
                        "three-markets",
                        "portfolio 1 scripted 0 1 2",
                        "start 1",
                        "call 1 stop 0 90, position 0 6",
                        "fill 1/EA-1 6@101 trade=1",
                        "submit 0 BUY 1@99",
                        "report 3/EA-1 ACCEPTED")
                .forEach(world::run);
        world.host().checkInvariants(false);
    }

    @Test
    void shouldHaltAnEndlessRebalancerAndStillSendTheStop() {
        onStopChanged = (_, stop) -> OrderEdits.setQuantityLots(stop, stop.isArmed() ? 5 : 6);

        assertHalts("call 1 stop 0 91");

        world.run("report 3/EA-1 CANCELLED");
        world.run("restart");
        world.host().checkInvariants(false);
        assertThat(world.run("submit 2 BUY 1@99")).anyMatch(line -> line.contains("place 4/EA-1 BTCUSDT"));
        assertThat(world.run(CRASH)).anyMatch(line -> line.contains("place 2/EA-1 BTCUSDT.spot#0 SELL 6@0"));
    }

    @Test
    void shouldHaltAnEndlessReconciler() {
        world.run(KILL_FILE);
        onStopChanged = (parts, stop) -> {
            parts.desk().worker().cancelWake(stop);
            OrderEdits.setReason(stop, RejectReason.NONE);
        };

        assertHalts(CRASH);
    }

    @Test
    void shouldStillSendTheStopOfAHaltedShardThatRunsOutOfPasses() {
        assertThat(world.run("balance 0 USDT 1")).contains("trading HALTED on BTCUSDT.spot#0 because DIFFERENCE");
        world.run("report 3/EA-1 CANCELLED");
        onStopChanged = (parts, stop) -> {
            while (parts.passes().admits(PassLimit.Loop.EXITS, stop.shard())) {
                // Uses up the passes of the first round.
            }
            onStopChanged = (_, _) -> {};
        };

        assertThat(world.run(CRASH)).anyMatch(line -> line.contains("place 2/EA-1 BTCUSDT.spot#0 SELL 6@0"));
    }

    @Test
    void shouldHaltEndlessBackstopReviews() {
        onBackstopPlan = parts ->
                parts.desk().backstopAgenda().add(parts.state().shards().get(0));

        assertHalts("limit BACKSTOP_PPM 50000");

        assertThat(world.host().state().orders().backstopCount()).isOne();
    }

    @Test
    void shouldHaltAnOrdersEndlessTimerAndStillSendTheStop() {
        world.run(KILL_FILE);
        world.run(CRASH);
        final SyntheticOrder stop =
                Objects.requireNonNull(world.host().state().orders().findOpen(STOP_ID));
        onReconcile = parts -> {
            if (stop.shard().scope().cause() == null) {
                parts.desk().worker().cancelWake(stop);
                parts.desk().worker().wakeAfter(stop, 0);
            }
        };
        assertThat(world.run("time +1s")).contains(HALT);
        world.run("report 3/EA-1 CANCELLED");
        assertThat(world.run("renew 0 1 0").toString() + world.run("time +1s"))
                .contains("place 2/EA-1 BTCUSDT.spot#0 SELL 6@0");
    }

    @Test
    void shouldHaltAPortfoliosEndlessRetryAndStillSendTheStop() {
        onLegPass = (parts, leg) -> {
            leg.target().setRetryNs(parts.state().clock().nowNs());
            parts.strategies().agenda().expect(parts.state().clock().nowNs());
        };
        world.run("call 1 stop 0 91");
        assertThat(world.run("time +1ms")).anyMatch(line -> line.contains("FAULTED"));
        assertThat(EngineInvariants.violation(world.host().state())).isEqualTo("strategy 1: the timers did not settle");
        assertThat(world.run(CRASH)).anyMatch(line -> line.contains("place 2/EA-1 BTCUSDT.spot#0 SELL 6@0"));
    }

    @Test
    void shouldHaltTheCellForAnEndlessAgendaWithoutAnOwner() {
        onReconcile = parts -> parts.strategies().agenda().expect(0);
        world.run("quote 0 50@99 50@101");
        assertThat(world.run("time +1ms")).contains("trading HALTED on everything because PASS_LIMIT");
    }

    @Test
    void shouldNotLoopOnATimerBeyondTheRangeOfTheClock() {
        assertThat(afterDistantTimer(9)).anyMatch(line -> line.endsWith("because PASS_LIMIT"));
        assertThat(afterDistantTimer(10)).isEmpty();
    }

    private static List<String> afterDistantTimer(int level) {
        final StoryWorld cell = new StoryWorld((_, context) -> new Strategy() {
            @Override
            public void onQuote(Shard shard) {
                onTimer(0);
            }

            @Override
            public void onTimer(int tag) {
                context.schedule(Long.MAX_VALUE, tag);
            }
        });
        List.of("begun-at-level " + level, "world", "strategy 1 sleeper 0", "start 1", CRASH)
                .forEach(cell::run);
        cell.host().checkInvariants(false);
        return cell.run("time +1ms");
    }

    @Test
    void shouldReportAnExitThatNothingWouldRetry() {
        List.of("cancel 3", "report 3/EA-1 CANCELLED", KILL_FILE, CRASH).forEach(world::run);
        world.host().checkInvariants(true);
        world.run("time +1ms");
        final EngineState state = world.host().state();
        final SyntheticOrder stop = Objects.requireNonNull(state.orders().findOpen(STOP_ID));

        state.timers().cancel(stop.sliceTimerId());
        assertThatThrownBy(() -> world.run("time +1ms")).hasMessageEndingWith("order 2: its timer is not scheduled");

        OrderEdits.restoreTimers(stop, Timers.NONE, Timers.NONE);
        assertThatThrownBy(() -> world.run("time +1ms")).hasMessageContaining("a due exit has neither a timer");
    }

    private void assertHalts(String input) {
        assertThat(Set.copyOf(world.run(input))).contains(HALT).anyMatch(line -> line.endsWith("cancel 3/EA-1"));
        final EngineState state = world.host().state();
        assertThat(state.orders().findOpen(STOP_ID)).isNotNull();
        assertThat(EngineInvariants.violation(state)).isEqualTo("shard 0: the rules did not settle");
    }

    private ExitPolicy defectiveRules(ExitParts parts) {
        final ExitPolicy real = OwnerExits.create(parts);
        final ExitPolicy.Attempts attempts =
                before(ExitPolicy.Attempts.class, real.attempts(), "isReconciled", _ -> onReconcile.accept(parts));
        return new ExitPolicy(
                real.admission(),
                before(ExitPolicy.Attempts.class, attempts, "onChange", arguments -> {
                    if (arguments[0] instanceof SyntheticOrder order && order.orderId() == STOP_ID) {
                        onStopChanged.accept(parts, order);
                    }
                }),
                real.classifier(),
                real.trades(),
                real.commands(),
                before(ExitPolicy.BackstopRules.class, real.backstops(), "plan", _ -> onBackstopPlan.accept(parts)),
                before(
                        ExitPolicy.Portfolios.class,
                        real.portfolios(),
                        "update",
                        arguments -> onLegPass.accept(parts, (PortfolioLeg) arguments[0])));
    }

    private static <T> T before(Class<T> type, T real, String name, Consumer<Object[]> defect) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (method.getName().equals(name)) {
                        defect.accept(arguments);
                    }
                    return method.invoke(real, arguments);
                }));
    }
}
