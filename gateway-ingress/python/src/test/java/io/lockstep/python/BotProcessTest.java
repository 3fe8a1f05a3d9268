package io.lockstep.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.codecs.Release;
import io.lockstep.codecs.ShardName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BotProcessTest {
    private static final String BOT = """
        class Idle(lockstep.Bot):
            symbols = ["btc/usdt", "ETHUSDT.usdm"]
            timeframe = ["15m", "1d"]
            warmup = {"15m": 600, "1d": 3}
            short = lockstep.Param(False)
            stop = lockstep.Param(0.02, max=0.5)
            def on_fill(self, fill): pass
        """;

    @TempDir
    private Path folder;

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");
    }

    private Path write(String text) throws IOException {
        return Files.writeString(folder.resolve("idle.py"), text);
    }

    @Test
    void shouldReadTheDeclarations() throws IOException {
        final Path file = write("import lockstep\nassert lockstep.__version__ == '" + Release.VERSION
                + "'\nprint('this must not disturb the protocol')\n" + BOT);
        try (BotProcess bot = BotProcess.start(file)) {
            final BotSpec spec = bot.spec();

            assertThat(spec.timeframes())
                    .containsExactly(
                            new BotSpec.Timeframe(86_400_000_000_000L, 3, 500),
                            new BotSpec.Timeframe(900_000_000_000L, 600, 600));
            assertThat(spec.callbacks()).containsExactly(BotSpec.Callback.FILL);
            assertThat(spec.params().getFirst().parse("True")).isEqualTo(1);
            assertThat(spec.params().getLast().parse("3%")).isEqualTo(3_000_000);
            assertThatThrownBy(() -> spec.params().getLast().parse("0.6")).hasMessageContaining("at most 0.5");
            assertThat(select(spec, "ETHUSDT spot", "ETHUSDT swap", "BTCUSDT swap", "BTCUSDT spot"))
                    .containsExactly("BTCUSDT spot", "ETHUSDT swap");
            assertThat(select(spec, "BTC-USDT okx", "ETHUSDT linear", "ETHUSDT swap"))
                    .containsExactlyInAnyOrder("BTC-USDT okx", "ETHUSDT swap");
            assertThatThrownBy(() -> select(spec, "BTCUSDT spot", "ETHUSDT linear", "ETH-USDT-SWAP okx"))
                    .hasMessageEndingWith(
                            "ambiguous symbol ETHUSDT.usdm: use one of ETHUSDT.linear, ETH-USDT-SWAP.okx");
            final List<String> traded = List.of("BTCUSDT.okx", "ETH-USDT-SWAP.okx");
            final List<String> all = List.of("BTCUSDT.bybit", "ETHUSDT.linear", "BTCUSDT.okx", "ETH-USDT-SWAP.okx");
            assertThat(spec.select(all, ShardName::instrument, traded)).isEqualTo(traded);
            assertThatThrownBy(() -> select(spec, "BTCUSDT swap", "ETHUSDT spot"))
                    .hasMessageEndingWith(
                            "idle.py:5: unknown symbol ETHUSDT.usdm: use one of BTCUSDT.usdm, ETHUSDT.spot");
        }
    }

    private static List<String> select(BotSpec spec, String... instruments) throws BotException {
        return spec.select(
                List.of(instruments),
                each -> ShardName.instrument(each.replace(" swap", ".usdm").replace(' ', '.')));
    }

    @Test
    void shouldReportAnotherVersionOfThePackageAtItsImport() throws IOException {
        final Path file = write("# Pretends to be a later release.\nimport lockstep.bridge.protocol\n"
                + "lockstep.bridge.protocol.VERSION = 99\n" + BOT);

        assertThatThrownBy(() -> BotProcess.start(file))
                .hasMessageStartingWith(file + ":2: version mismatch: the Python package in ")
                .hasMessageContaining("(protocol 99), but the engine is " + Release.VERSION);
    }

    @Test
    void shouldReportAMissingInterpreterAndADeadOne() throws IOException {
        final Path file = write("import os\nos._exit(7)\n");

        assertThatThrownBy(() -> BotProcess.start(file)).hasMessageContaining("Python exited with code 7");
        assertThatThrownBy(() -> BotProcess.start(file, new ProcessBuilder(folder + "/python")))
                .hasMessageContaining("cannot start " + folder + "/python: install Python 3.10");
    }
}
