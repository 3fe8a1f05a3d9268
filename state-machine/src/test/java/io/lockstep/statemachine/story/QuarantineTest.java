package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyCalls;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class QuarantineTest implements StrategyFactory {
    private StoryWorld world = new StoryWorld(this);
    private @Nullable Quarantine ofNextEntry;
    private int runningId = StrategyCalls.NONE;

    /** Holds 10 lots with a stop, rests another entry, and crashes the engine at a public trade. */
    @Override
    public Strategy create(String kind, StrategyContext context) {
        if (kind.equals("bad-constructor")) {
            throw new OutOfMemoryError();
        }
        return new Strategy() {
            @Override
            public void onStart() {
                context.buy(10).market().stopAt(90).takeAt(104);
                context.buy(5).limit(98);
            }

            @Override
            public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
                throw new OutOfMemoryError();
            }
        };
    }

    @Override
    public @Nullable Quarantine quarantineAt(long position, long timeNs) {
        final Quarantine quarantine = ofNextEntry;
        ofNextEntry = null;
        return quarantine;
    }

    private String run(String... lines) {
        return Stream.of(lines).flatMap(line -> world.run(line).stream()).collect(Collectors.joining("\n"));
    }

    private StrategyState state(int id) {
        return Objects.requireNonNull(world.host().state().strategies().find(id))
                .state();
    }

    @BeforeEach
    void hold() {
        run(
                "world",
                "strategy 1 crashing 0",
                "start 1",
                "fill 1/EA-1 10@101 trade=1",
                "report 3/EA-1 ACCEPTED",
                "report 4/EA-1 ACCEPTED");
    }

    @Test
    void shouldNameTheStrategyOnlyWhileItRuns() {
        world.host().state().strategies().calls().watch((id, _) -> runningId = id);
        run("fill 4/EA-1 1@98 trade=2");
        assertThat(runningId).isEqualTo(StrategyCalls.NONE);

        assertThatThrownBy(() -> run("trade 0 SELL 1@100")).isInstanceOf(OutOfMemoryError.class);
        assertThat(runningId).isOne();
    }

    @Test
    void shouldCancelItsEntryAndKeepItsStop() {
        ofNextEntry = id -> id == 1;
        assertThat(run("trade 0 SELL 1@100")).contains("FAULTED", "LOG_LOSS").containsPattern("(?i)cancel.* 4");

        assertThat(run(
                        "report 3/EA-1 CANCELLED",
                        "report 4/EA-1 CANCELLED",
                        "balance 0 BTC 10",
                        "agreed trading ACTIVE",
                        "quote 0 50@88 50@89"))
                .containsPattern("(?i)place.*SELL 10");
        assertThat(state(1)).isEqualTo(StrategyState.FAULTED);
    }

    @Test
    void shouldNeitherConstructNorStartItInThatEntry() {
        ofNextEntry = id -> id == 2;
        assertThat(run("strategy 2 bad-constructor 0")).contains("UNKNOWN_STRATEGY");

        run("strategy 2 crashing 0");
        ofNextEntry = id -> id == 2;
        run("start 2");
        assertThat(state(2)).isEqualTo(StrategyState.FAULTED);
        assertThat(state(1)).isEqualTo(StrategyState.RUNNING);

        run("start 2");
        assertThat(state(2)).isEqualTo(StrategyState.RUNNING);
    }

    @Test
    void shouldNotTakeTheCauseOfThePreviousInput() {
        run("time +1ms", "quote 0 50@99 50@101");
        ofNextEntry = id -> id == 1;
        run("time +1ms");

        final var cancel = world.host().state().accounts().get(0).firstUnsettled();
        assertThat(Objects.requireNonNull(cancel).causeTimeNs()).isZero();
    }

    @Test
    void shouldTakeThatCauseBelowLevel9AlsoAfterARestart() {
        world = new StoryWorld(this);
        run("begun-at-level 8");
        hold();
        run("time +1ms", "quote 0 50@99 50@101", "restart");
        final long quoteNs = world.log().timeNs();
        ofNextEntry = id -> id == 1;
        run("time +1ms");

        final var cancel = world.host().state().accounts().get(0).firstUnsettled();
        assertThat(Objects.requireNonNull(cancel).causeTimeNs()).isEqualTo(quoteNs);
    }

    @Test
    void shouldRejectAMessageWithoutLeavingAGap() {
        ofNextEntry = id -> id == StrategyCalls.NONE;
        assertThat(run("trade 0 SELL 1@100")).contains("MALFORMED", "LOG_LOSS");

        assertThatThrownBy(() -> run("trade 0 SELL 1@100")).isInstanceOf(OutOfMemoryError.class);
    }
}
