package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.services.JarBuilder;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.strategyapi.Hedge;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HedgeApiTest {
    private static final String SPOT = "BTCUSDT";
    private static final String SWAP = "okx:BTC/USDT:USDT";

    private static PaperMarket onQuotes(BiConsumer<Instrument, Instrument> action, String second) {
        final PaperMarket market = PaperMarket.portfolio(
                portfolio -> new PortfolioStrategy() {
                    @Override
                    public void onQuote(Instrument quoted) {
                        action.accept(
                                portfolio.instruments().getFirst(),
                                portfolio.instruments().getLast());
                    }
                },
                SPOT,
                second);
        market.funding(second, "0.01%", "4 h");
        market.price(second, "1000", "0 s");
        market.price(SPOT, "1000", "3 s");
        return market;
    }

    @Test
    void shouldHedgeATargetAndShowItOnEitherLeg() {
        final AtomicReference<List<Object>> seen = new AtomicReference<>();

        final PaperMarket market = onQuotes(
                (spot, swap) -> {
                    spot.targetHedged(swap, 2)
                            .slices(2)
                            .makerFor(Duration.ZERO)
                            .slippage(0.001)
                            .tolerance(0.1);
                    final Hedge hedge = swap.hedge();
                    seen.set(List.of(
                            swap.position(),
                            hedge.target(),
                            hedge.imbalance(),
                            hedge.isFlat(),
                            hedge.obstacle(),
                            spot.equals(hedge.first()),
                            spot.fundingInterval(),
                            swap.fundingInterval()));
                },
                SWAP);

        assertThat(market.events()).hasSize(4);
        assertThat(seen.get()).containsExactly(-2.0, 2.0, 0.0, false, "", true, Duration.ZERO, Duration.ofHours(4));
    }

    @Test
    void shouldExplainAnInvalidRequest() {
        assertThatThrownBy(() -> onQuotes(Instrument::hedgeFills, "ETHUSDT.usdm"))
                .hasMessageContaining("ETHUSDT cannot hedge BTCUSDT: choose two different markets of the same coin");
        assertThatThrownBy(() -> onQuotes((spot, swap) -> swap.targetHedged(spot, 1), SWAP))
                .hasMessageContaining("Spot cannot be sold short");
        assertThatThrownBy(() -> onQuotes((spot, swap) -> spot.hedgeFills(swap).slices(0), SWAP))
                .hasMessageContaining("slices must be from 1 to 1000, but is 0");
    }

    @Test
    void shouldKeepAJarFromHedgingInItsConstructorAndFromTheEngine(@TempDir Path folder) throws IOException {
        final Path jar = JarBuilder.build("Early", """
                import io.lockstep.statemachine.engine.hedge.*;
                import io.lockstep.statemachine.engine.strategy.*;
                public final class Early implements Strategy {
                    public Early(StrategyContext context) {
                        context.hedge().set(HedgeSetting.SLICES, 1);
                        Hedges.canOffset(context.shard(), context.shard());
                    }
                }
                """, folder);

        assertThatThrownBy(() -> StrategyJar.read(jar))
                .hasMessageContainingAll("Hedging.set()", "Do it in onStart", "canOffset", "internal to the engine")
                .hasMessageNotContaining("SLICES");
    }
}
