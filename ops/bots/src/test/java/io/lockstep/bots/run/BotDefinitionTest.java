package io.lockstep.bots.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.ShardName;
import io.lockstep.python.BotSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BotDefinitionTest {
    private static BotDefinition hourly(BotSpec.Callback callback) {
        final List<BotSpec.Timeframe> frames = List.of(new BotSpec.Timeframe(TimeUnit.HOURS.toNanos(1), 50, 500));
        return BotDefinition.of(
                new BotSpec(
                        "bot",
                        List.of(),
                        "",
                        "",
                        "",
                        frames,
                        List.of(),
                        Set.of(callback),
                        2,
                        false,
                        BotSpec.Freqtrade.NONE,
                        "",
                        0),
                null,
                null);
    }

    @Test
    void shouldFitTheFiveTimeFramesOfAFreqtradeStrategy() {
        final List<BotSpec.Timeframe> frames = LongStream.of(1_440, 240, 60, 15, 5)
                .mapToObj(minutes ->
                        new BotSpec.Timeframe(TimeUnit.MINUTES.toNanos(minutes), minutes == 5 ? 801 : 1, 1_000))
                .toList();
        final BotSpec.Freqtrade freqtrade = new BotSpec.Freqtrade(true, "", "", "", false);
        final BotSpec spec =
                new BotSpec("bot", List.of(), "", "", "", frames, List.of(), Set.of(), 3, true, freqtrade, "", 0);

        assertThat(BotDefinition.of(spec, null, null).kind()).isEqualTo("bot:+1d/1/1000,4h,1h,15m,5m/801");
    }

    @ParameterizedTest
    @CsvSource({
        "BAR, , bot:+1h/50",
        "TRADE, , bot:1h/50",
        "QUOTE, , bot:1h/50",
        "BAR, bot:, bot:+1h/50",
        "BAR, bot:1h/50, bot:1h/50",
        "BAR, bot:+1h/50, bot:+1h/50",
        "TRADE, bot:+1h/50, bot:1h/50"
    })
    void shouldMarkANewBotThatReadsOnlyBars(BotSpec.Callback callback, @Nullable String known, String kind) {
        assertThat(hourly(callback).kindAfter(known)).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"spot USDT, 300, , 60s", "spot USDT, 2, , 10s", "spot USDT, 300, 5s, 5s", "'', 300, , "})
    void shouldGiveAPairListTimeToAnalyseItsPairs(
            String rule, long barSeconds, @Nullable String given, @Nullable String timeout) {
        final List<BotSpec.Timeframe> frames =
                List.of(new BotSpec.Timeframe(TimeUnit.SECONDS.toNanos(barSeconds), 1, 1));
        final BotSpec spec = new BotSpec(
                "bot", List.of(), "", "", "", frames, List.of(), Set.of(), 3, true, BotSpec.Freqtrade.NONE, rule, 0);
        final BotSettings settings =
                BotSettings.of(spec, given == null ? Map.of() : Map.of("heartbeatTimeoutNs", given), Map.of());

        assertThat(settings.engineParameters().get("heartbeatTimeoutNs")).isEqualTo(timeout);
    }

    @Test
    void shouldRecogniseSpotAtEveryExchange() {
        assertThat(List.of("BTCUSDT.spot#0", "BTC-USDT.okx#0", "BTCUSDT.bybit#2"))
                .allMatch(name -> !ShardName.instrument(name).isDerivative());
        assertThat(List.of("BTCUSDT.usdm#1", "BTC-USDT-SWAP.okx#1", "BTC-USD-270326.okx#1", "BTCUSDT.linear#1"))
                .noneMatch(name -> !ShardName.instrument(name).isDerivative());
    }
}
