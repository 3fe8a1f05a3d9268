package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Invariants of portfolio strategies under random calls, venue faults, upgrades and history. */
@Tag("slow")
final class PortfolioRandomTest {
    private static final int STEPS = 4_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void shouldKeepPositionsProtectedAndSeparateAndDecideAlikeAfterRestarts(long seed) {
        final RandomPortfolios straight = new RandomPortfolios(seed);
        final RandomPortfolios restarted = new RandomPortfolios(seed);
        for (int step = 0; step < STEPS; step++) {
            straight.step(false);
            restarted.step(false);
            if (step % 50 == 0) {
                straight.intervene();
                restarted.intervene();
            }
            if (step % 25 == 0) {
                restarted.restart();
            }
            if (restarted.host().hash() != straight.host().hash()) {
                throw new AssertionError("the restarted engine differs at step " + step);
            }
            check(straight.host().state(), step);
        }
        assertThat(straight.fills()).isGreaterThan(100);
        exit(straight);
    }

    private static void exit(RandomPortfolios trading) {
        for (int id = 1; id <= RandomPortfolios.STRATEGIES; id++) {
            trading.command(id, StrategyAction.GRACEFUL_EXIT);
        }
        for (int step = 0; step < 200; step++) {
            trading.step(true);
        }
        final EngineState state = trading.host().state();
        assertThat(state.orders().openCount()).isZero();
        for (int id = 1; id <= RandomPortfolios.STRATEGIES; id++) {
            final StrategySlot slot = Objects.requireNonNull(state.strategies().find(id));
            assertThat(slot.state()).isEqualTo(StrategyState.STOPPED);
            assertThat(Objects.requireNonNull(slot.portfolio()).legs()).allMatch(leg -> leg.lots() == 0);
        }
    }

    private static void check(EngineState state, int step) {
        for (int shardId = 0; shardId < RandomPortfolios.SHARDS; shardId++) {
            final Shard shard = state.shards().get(shardId);
            long units = 0;
            for (int id = 1; id <= RandomPortfolios.STRATEGIES; id++) {
                final PortfolioLeg leg = Objects.requireNonNull(shard.owners().find(id));
                final StrategySlot slot =
                        Objects.requireNonNull(state.strategies().find(id));
                require(slot.state() != StrategyState.FAULTED, "a strategy faulted: " + slot.lastFault(), step);
                require(
                        leg.lots() >= 0 || !shard.instrument().kind().isSpot(),
                        "a strategy sold another's coins",
                        step);
                checkOrders(state, id, leg, step);
                units += leg.position().units();
            }
            require(units == shard.position().units(), "the own positions do not add up to the shard's", step);
        }
    }

    private static void checkOrders(EngineState state, int strategyId, PortfolioLeg leg, int step) {
        int atMarket = 0;
        boolean hasStop = false;
        for (SyntheticOrder order = state.orders().firstOpen();
                order != null;
                order = state.orders().after(order)) {
            if (order.strategyId() != strategyId
                    || order.shard() != leg.shard()
                    || !order.terms().type().isAtMarket()) {
                continue;
            }
            if (order.isArmed()) {
                require(order.side().sign() == -leg.side(), "an exit waits without a position to close", step);
                require(order.leavesLots() <= Math.abs(leg.lots()), "an exit is larger than its position", step);
                hasStop |= order.terms().type() == OrderType.STOP_MARKET
                        && order.leavesLots() >= Math.min(10, Math.abs(leg.lots()));
            } else if (order.reservedLots() > 0) {
                atMarket++;
            }
        }
        require(atMarket <= 1, "two market orders are open on one leg", step);
        final boolean wantsStop = leg.exits().level(ExitKind.STOP_LOSS) != 0
                && leg.isInvested()
                && leg.side() != 0
                && leg.target().value() * leg.side() >= 0;
        require(!wantsStop || hasStop || atMarket == 1 || leg.holdsLimitOrders(), "a position has lost its stop", step);
    }

    private static void require(boolean holds, String violation, int step) {
        if (!holds) {
            throw new AssertionError(violation + " at step " + step);
        }
    }
}
