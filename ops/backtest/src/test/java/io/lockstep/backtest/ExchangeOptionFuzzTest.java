package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.backtest.run.Crowd;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.python.BotSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Any text for an exchange's terms or a scripted market gives a value or a message. */
final class ExchangeOptionFuzzTest {
    @FuzzTest
    void shouldParseOrExplain(byte[] input) {
        final String text = new String(input, StandardCharsets.UTF_8);
        final Arguments options = new Arguments();
        final FeedInstrument instrument = TrialCell.instrument(0, "okx:BTC/USDT:USDT");
        List.of(options.fills.fees, options.fills.latency, options.margin.leverages)
                .forEach(each -> each.add(text));
        final List<Runnable> parsers = List.of(
                options.fills::fees,
                options.fills::latency,
                () -> options.margin.terms(BotSpec.Freqtrade.NONE, List.of(instrument)),
                () -> OptionText.fundingPpb(text),
                () -> TrialCell.instrument(0, text),
                () -> new ScriptedInstrument(instrument, new Crowd()).setDepth(text, "1 at 100"));
        for (final Runnable parser : parsers) {
            try {
                parser.run();
            } catch (IllegalArgumentException e) {
                assertThat(e)
                        .isExactlyInstanceOf(IllegalArgumentException.class)
                        .message()
                        .isNotBlank();
            }
        }
    }
}
