package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.PaperMarket.Bar;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class PaperMarketTest {
    private static final long COIN = 100_000;

    private final List<String> seen = new ArrayList<>();

    /** Declares bars on each leg, and records them. */
    private Strategy watch(StrategyContext context, String length, Consumer<Bars> then) {
        context.bars(length);
        final Shard other = context.otherShard();
        if (other != null) {
            context.bars(other, context.parameter("barNs", length));
        }
        return new Strategy() {
            @Override
            public void onBar(Bars bars) {
                final long one = bars.shard().instrument().priceStepTicks() * 100;
                seen.add(bars.shard().instrument().symbol() + " " + bars.openTicks() / one + " "
                        + bars.highTicks() / one + " " + bars.lowTicks() / one + " " + bars.closeTicks() / one);
                then.accept(bars);
            }
        };
    }

    @Test
    void shouldMakeBarsOfConstantPrices() {
        final PaperMarket market = new PaperMarket(context -> watch(context, "10 s", _ -> {}));
        market.price("100", "15 s");
        market.price("110", "15 s");

        assertThat(seen)
                .containsExactly("BTCUSDT 100 100 100 100", "BTCUSDT 100 110 100 110", "BTCUSDT 110 110 110 110");
    }

    @Test
    void shouldDeliverExactBarsAndFillAtTheClose() {
        final PaperMarket market = new PaperMarket(
                context -> watch(context, "1 h", _ -> context.buy(COIN).market()));
        market.bar("100", "108", "95", "104", "1 h");
        assertThat(market.events()).containsExactly("BUY 1 at 104.01");
        market.bar("90", "92", "80", "85", "1 h");

        assertThat(seen).containsExactly("BTCUSDT 100 108 95 104", "BTCUSDT 90 92 80 85");
    }

    @Test
    void shouldAlignABarThatFollowsPrices() {
        final PaperMarket market = new PaperMarket(context -> watch(context, "1 h", _ -> {}));
        market.price("100", "7 s");
        market.bar("90", "92", "80", "85", "1 h");

        assertThat(seen).containsExactly("BTCUSDT 90 92 80 85");
    }

    @Test
    void shouldTriggerAStopAtTheLowOfABar() {
        final PaperMarket market = new PaperMarket(context -> watch(context, "1 h", bars -> {
            if (seen.size() == 1) {
                context.buy(COIN).market().stopAt(context.belowBp(bars.closeTicks(), 200));
            }
        }));
        market.bar("100", "100", "100", "100", "1 h");
        market.bar("100", "105", "97", "104", "1 h");

        assertThat(market.events()).containsExactly("BUY 1 at 100.01", "SELL 1 at 97");
    }

    /** The recipe in tick-strategies.md. */
    @Test
    void shouldLeaveABracketOnASignal() {
        final PaperMarket market = new PaperMarket(LeavesBracket::new);
        market.bar("100", "100", "100", "100", "1 h");
        market.bar("100", "101", "100", "101", "1 h");

        assertThat(market.events()).containsExactly("BUY 1 at 100.01", "SELL 1 at 101");
    }

    private static final class LeavesBracket implements Strategy {
        private final StrategyContext context;
        private final Variable takeId;
        private final Variable stopId;
        private final Variable isLeaving;

        LeavesBracket(StrategyContext context) {
            this.context = context;
            context.bars("1 h");
            takeId = context.variable(0);
            stopId = context.variable(0);
            isLeaving = context.variable(0);
        }

        @Override
        public void onBar(Bars bars) {
            if (context.holding().lots() != 0) {
                isLeaving.set(1);
                cancel(takeId.get());
                cancel(stopId.get());
                return;
            }
            final Proposal entry = context.buy(COIN)
                    .market()
                    .stopAt(context.belowBp(bars.closeTicks(), 500))
                    .takeAt(context.aboveBp(bars.closeTicks(), 500));
            takeId.set(entry.takeId());
            stopId.set(entry.stopId());
        }

        private void cancel(long orderId) {
            final SyntheticOrder order = context.openOrder(orderId);
            if (order != null) {
                context.cancel(order);
            }
        }

        @Override
        public void onOrder(SyntheticOrder order) {
            if (isLeaving.get() == 1
                    && context.openOrder(takeId.get()) == null
                    && context.openOrder(stopId.get()) == null) {
                isLeaving.set(0);
                if (context.holding().lots() > 0) {
                    context.sell(context.holding().lots()).market().reduceOnly(true);
                }
            }
        }
    }

    /** The recipe in tick-strategies.md. */
    @Test
    void shouldTrailAStop() {
        final PaperMarket market = new PaperMarket(context -> watch(context, "1 h", _ -> {
            if (seen.size() == 1) {
                context.buy(COIN).market();
            } else if (seen.size() == 2) {
                context.sell(COIN)
                        .reduceOnly(true)
                        .terms()
                        .type(OrderType.TRAILING_STOP, 0)
                        .trigger(TriggerBy.QUOTE, 0, 20_000);
            }
        }));
        market.bar("100", "100", "100", "100", "1 h");
        market.bar("100", "100", "100", "100", "1 h");
        market.bar("100", "120", "99", "118", "1 h");
        market.bar("118", "118", "117", "117", "1 h");

        assertThat(market.events()).containsExactly("BUY 1 at 100.01", "SELL 1 at 117");
    }

    @Test
    void shouldTradeTwoLegs() {
        final PaperMarket market = new PaperMarket(
                context -> watch(context, "1 h", bars -> {
                    final boolean isSecond = bars.shard() == Objects.requireNonNull(context.otherShard());
                    context.submit(bars.shard(), isSecond ? Side.SELL : Side.BUY, COIN)
                            .market();
                }),
                "BTCUSDT",
                "ETHUSDT.usdm");
        market.bars("1 h", new Bar("BTCUSDT", "100", "103", "99", "102"), new Bar("ETHUSDT.usdm", "50"));

        assertThat(seen).containsExactly("BTCUSDT 100 103 99 102", "ETHUSDT 50 50 50 50");
        assertThat(market.events()).containsExactly("BTCUSDT BUY 1 at 102.01", "ETHUSDT.usdm SELL 1 at 50");
    }

    @Test
    void shouldRunACopyOnEachInstrument() {
        final PaperMarket market = PaperMarket.onEach(context -> watch(context, "1 s", _ -> {}), "BTCUSDT", "SOL/USDT");
        market.price("BTCUSDT", "100", "0 s");
        market.price("SOLUSDT", "20", "1 s");

        assertThat(seen).containsExactly("BTCUSDT 100 100 100 100", "SOLUSDT 20 20 20 20");
    }

    @Test
    void shouldRejectInvalidInput() {
        final PaperMarket market = new PaperMarket(context -> watch(context, "1 h", _ -> {}));

        assertThatThrownBy(() -> market.price("ETHUSDT", "1", "1 s")).hasMessageContaining("the market has [BTCUSDT]");
        assertThatThrownBy(() -> market.bar("100", "99", "98", "98", "1 h"))
                .hasMessageContaining("between the low and");
        assertThatThrownBy(() -> market.price("0", "1 s")).hasMessageContaining("not a valid price");
        assertThatThrownBy(() -> new PaperMarket(_ -> new Strategy() {}, "BTCUSDT", "BTC/USDT"))
                .hasMessageContaining("different symbols");
    }
}
