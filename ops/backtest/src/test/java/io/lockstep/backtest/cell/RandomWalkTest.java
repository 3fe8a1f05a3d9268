package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.result.Result;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No rule earns on the candles of a fair random walk. Holding from one close to the next earns nothing there, so a rule's expected
 * profit is what its fills gain against the close of their candle. That sum has far less noise than the profit.
 */
@Tag("slow")
final class RandomWalkTest {
    private static final int STEPS = 900;
    /** The standard deviation of a candle's move. */
    private static final int SIGMA = 30;

    enum Entry {
        MARKET,
        LIMIT,
        STOP,
        EITHER_STOP,
        EITHER_LIMIT,
        TRAILING
    }

    /** Distances in standard deviations of a candle; 0 for no such order. */
    record Exits(double stop, double target, double trailing) {}

    @TempDir
    private Path folder;

    static Stream<Arguments> rules() {
        final List<Exits> exits = List.of(
                new Exits(0, 0, 0),
                new Exits(0.5, 0, 0),
                new Exits(0, 0.5, 0),
                new Exits(0.6, 0.3, 0),
                new Exits(0, 0, 0.2),
                new Exits(0, 0, 0.7),
                new Exits(0, 0, 1.5),
                new Exits(0, 0.5, 0.5));
        return Stream.of(Entry.values())
                .flatMap(entry -> exits.stream()
                        .flatMap(each -> Stream.of(Side.BUY, Side.SELL).map(side -> Arguments.of(entry, each, side))));
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("long")
    void shouldLetNoRuleEarn(Entry entry, Exits exits, Side side) throws IOException {
        assertThat(gainInStandardErrors(entry, exits, side, 6_000)).isLessThan(3);
    }

    @ParameterizedTest
    @CsvSource({"STOP, 0.2, BUY", "STOP, 0.2, SELL", "EITHER_STOP, 0, BUY", "LIMIT, 0.7, SELL"})
    void shouldNotFavourTightStops(Entry entry, double trailing, Side side) throws IOException {
        assertThat(gainInStandardErrors(entry, new Exits(0, 0, trailing), side, 1_500))
                .isLessThan(3);
    }

    private double gainInStandardErrors(Entry entry, Exits exits, Side side, int candles) throws IOException {
        final SplittableRandom random = new SplittableRandom(1);
        final List<String> rows = new ArrayList<>();
        for (int price = 30_001; rows.size() < candles; ) {
            final int open = price;
            int high = price;
            int low = price;
            for (int step = 0; step < STEPS; step++) {
                price += random.nextBoolean() ? 1 : -1;
                high = Math.max(high, price);
                low = Math.min(low, price);
            }
            rows.add(open + " " + high + " " + low + " " + price);
        }
        final CandleRun run = new CandleRun(folder).hourly("XYZUSDT", rows.toArray(String[]::new));
        run.capitalUnits *= 100;
        final List<Double> gains = new ArrayList<>();
        final Result result = run.play(context -> new Rule(context, entry, exits, side, gains));

        assertThat(result.trades().count()).isGreaterThan(candles / 8);
        return gains.stream().mapToDouble(each -> each).sum()
                / Math.sqrt(1 + gains.stream().mapToDouble(each -> each * each).sum());
    }

    /** Enters at every third close, and gives up two candles later. Each fill cancels the other orders. */
    private static final class Rule extends Script {
        private final Entry entry;
        private final Exits exits;
        private final Side side;
        private final List<Double> gains;
        private final List<Long> orderIds = new ArrayList<>();
        private long bought;
        private long paidTicks;

        Rule(StrategyContext context, Entry entry, Exits exits, Side side, List<Double> gains) {
            super(context, new ArrayList<>(), _ -> {});
            this.entry = entry;
            this.exits = exits;
            this.side = side;
            this.gains = gains;
        }

        @Override
        public void onBar(Bars bar) {
            gains.add((double) (bought * bar.closeTicks() - paidTicks));
            bought = 0;
            paidTicks = 0;
            final long lots = context.shard().position().lots();
            if (hour() % 3 == 2) {
                cancelOrders();
                if (lots != 0) {
                    context.submit(context.shard(), lots > 0 ? Side.SELL : Side.BUY, Math.abs(lots))
                            .market();
                }
            } else if (hour() % 3 == 0 && lots == 0) {
                enter(side, bar.closeTicks());
                if (entry == Entry.EITHER_STOP || entry == Entry.EITHER_LIMIT) {
                    enter(side.opposite(), bar.closeTicks());
                }
            }
        }

        private void enter(Side towards, long closeTicks) {
            switch (entry) {
                case MARKET -> place(towards).market();
                case LIMIT, EITHER_LIMIT -> place(towards).limit(closeTicks - offset(towards, 0.3));
                case STOP, EITHER_STOP -> place(towards).stop(closeTicks + offset(towards, 0.3));
                case TRAILING -> trail(towards, 0.5, closeTicks);
            }
        }

        @Override
        public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
            final Side filled = order.side();
            if (context.nowNs() / 1_000_000 % CandleRun.HOUR_MS > 1_000) {
                bought += filled.sign();
                paidTicks += filled.sign() * priceTicks;
            }
            cancelOrders();
            if (context.shard().position().lots() == 0) {
                return;
            }
            if (exits.stop > 0) {
                place(filled.opposite()).stop(priceTicks - offset(filled, exits.stop));
            }
            if (exits.target > 0) {
                place(filled.opposite()).limit(priceTicks + offset(filled, exits.target));
            }
            if (exits.trailing > 0) {
                trail(filled.opposite(), exits.trailing, priceTicks);
            }
        }

        private long offset(Side towards, double sigmas) {
            return towards.sign() * ticks(Math.rint(sigmas * SIGMA));
        }

        private void trail(Side towards, double sigmas, long priceTicks) {
            place(towards)
                    .terms()
                    .type(OrderType.TRAILING_STOP, 0)
                    .trigger(TriggerBy.LAST, 0, offset(Side.BUY, sigmas) * 1_000_000 / priceTicks);
        }

        private Proposal place(Side towards) {
            final Proposal proposal = order(towards, 1);
            orderIds.add(proposal.orderId());
            return proposal;
        }

        private void cancelOrders() {
            for (final long id : orderIds) {
                final SyntheticOrder open = context.openOrder(id);
                if (open != null && open.leavesLots() > 0) {
                    context.cancel(open);
                }
            }
            orderIds.clear();
        }
    }
}
