package io.lockstep.bots.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.python.BotProcess;
import io.lockstep.python.Python;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A live bot's hedged position, on the real engine. */
@Tag("slow")
final class BotHedgeTest {
    private static final String BOT = """
            from lockstep import Bot, HedgeSettings

            class Carry(Bot):
                timeframe = "1s"

                def on_bars(self, timeframe):
                    first, second = self.symbols
                    self.target_hedged(first, second, self.price(first) / 100, settings=HedgeSettings(slices=1))
            """;

    private final TestLog log = new TestLog();

    @Test
    void shouldOnlyReduceOnceItsSecondLegIsNoLongerListed(@TempDir Path folder) throws IOException {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");
        final Path file = Files.writeString(folder.resolve("carry.py"), BOT);
        log.defineSpotAndPerpetual();
        log.startBot();

        try (BotProcess python = BotProcess.start(file)) {
            final BotCopy copy = new BotCopy(log, new Random(1), python, 2, Map.of());
            assertThat(lotsAfterTrading(copy, 100)).containsExactly(100_000L, -100_000L);
            log.close(copy.session);
        }
        try (BotProcess python = BotProcess.start(file)) {
            final BotCopy copy = new BotCopy(log, new Random(2), python, 1, Map.of());
            assertThat(lotsAfterTrading(copy, 110)).containsExactly(100_000L, -100_000L);
            assertThat(lotsAfterTrading(copy, 90)).containsExactly(90_000L, -90_000L);
        }
    }

    private Stream<Long> lotsAfterTrading(BotCopy copy, int price) {
        for (int i = 0; i < 12; i++) {
            copy.settle();
            log.trade(VenueEnvironment.PAPER, 100L * price);
            log.advance(Duration.ofMillis(400));
        }
        return Stream.of(Objects.requireNonNull(log.slot().portfolio()).legs()).map(PortfolioLeg::lots);
    }
}
