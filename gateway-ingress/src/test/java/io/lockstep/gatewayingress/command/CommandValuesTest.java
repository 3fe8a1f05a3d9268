package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.outbox.Venue;
import java.io.IOException;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Commands send the values that were typed, or nothing. */
final class CommandValuesTest {
    private static final Directory.Shard SPOT =
            new Directory.Shard(0, 0, 0, Venue.BINANCE_SPOT, PositionSide.NET, -2, -5, "BTCUSDT", "BTC", "USDT");

    private int sent;
    private final Commands commands = new Commands(new AcceptingDesk(), new Directory(List.of(SPOT), List.of(), 1, 1));

    private final class AcceptingDesk implements Desk {
        @Override
        public <E extends MessageEncoderFlyweight> E begin(E encoder) {
            encoder.wrap(new ExpandableArrayBuffer(), 0);
            return encoder;
        }

        @Override
        public RejectReason carryOut(MessageEncoderFlyweight encoder) {
            sent++;
            return RejectReason.NONE;
        }

        @Override
        public DirectoryReader told() {
            return new DirectoryReader();
        }

        @Override
        public @Nullable Long latestOrder() {
            return 7L;
        }

        @Override
        public long pendingChange() {
            return 0;
        }
    }

    private String submit(String options) throws IOException {
        return commands.submit(
                "0", Side.BUY, "0.01", CommandLine.populateCommand(new OrderOptions(), options.split(" ")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--price 0", "--price=-1", "--stop 0.00", "--take-profit 0", "--show 0 --price 5"})
    void shouldNotSendAnOrderWithAZero(String options) {
        assertThatThrownBy(() -> submit(options))
                .hasMessageStartingWith(options.split("[ =]", 2)[0] + " must be positive");
        assertThat(sent).isZero();
    }

    @Test
    void shouldNotDropAZeroFromAnAmendment() {
        assertThatThrownBy(() -> commands.amend(7, "0", "0", "1", null))
                .hasMessageStartingWith("--price must be positive");
        assertThatThrownBy(() -> commands.amend(7, "0", "5", "0", null))
                .hasMessageStartingWith("--quantity must be positive");
        assertThatThrownBy(() -> commands.amend(7, "0", "5", null, "0"))
                .hasMessageStartingWith("--trigger must be positive");
        assertThat(sent).isZero();
    }

    @Test
    void shouldEchoValuesWithTheirUnits() throws IOException {
        assertThat(submit("--price 60000 --for-seconds 120"))
                .isEqualTo("order 7 submitted: BUY 0.01 BTC on BTCUSDT.spot#0 at 60000 USDT, expires after 2 min");
        assertThat(commands.limit(RiskLimit.MARGIN_USE_PPM, "50%", Directory.Target.EVERYTHING))
                .endsWith("is 500000 ppm");
        assertThat(commands.limit(RiskLimit.WINDOW_NS, "500ms", Directory.Target.EVERYTHING))
                .endsWith("is 500 ms");
        assertThat(commands.warnings()).isEmpty();
    }

    @Test
    void shouldWarnAboutADurationWithoutAUnit() throws IOException {
        assertThat(commands.limit(RiskLimit.WINDOW_NS, "500", Directory.Target.EVERYTHING))
                .endsWith("is 500 ns");
        assertThat(commands.warnings()).singleElement().asString().contains("500 is read as 500 ns");
    }
}
