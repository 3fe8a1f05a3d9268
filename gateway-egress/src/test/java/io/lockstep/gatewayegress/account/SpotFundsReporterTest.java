package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.SpotFundsReportDecoder;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.process.log.LogWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SpotFundsReporterTest implements AccountReview {
    private static final long MINUTE_NS = 60_000_000_000L;

    private final LogWriter writer = new LogWriter(1, 1, 64 * 1024);
    private final ReportWriter reports = new ReportWriter(0, writer);
    private final SpotFundsReporter reporter = new SpotFundsReporter(
            reports,
            List.of(new VenueShard(
                    0, 0, Venue.BINANCE_SPOT, "BTCUSDT", -2, 0, PositionSide.NET, "BTC", "USDT", "USDT", 0)));
    private String fee = "unknown";

    @BeforeEach
    void start() {
        writer.onSessionOpened(1);
        sent();
        writer.onWelcome(1, 0);
        reports.onLease(1);
        reporter.start(this);
    }

    @Override
    public void rights(long nowNs, Consumer<VenueAnswer<Rights>> then) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void terms(long nowNs, VenueShard shard, Consumer<VenueAnswer<Terms>> then) {
        then.accept(new VenueAnswer.Ok<>(new Terms("0", fee, "", "")));
    }

    /** The fee, the locked amount and isSettled of each new report. */
    private List<String> sent() {
        final List<String> sent = new ArrayList<>();
        writer.poll(1, (buffer, offset, _) -> {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
            if (header.templateId() == SpotFundsReportDecoder.TEMPLATE_ID) {
                final var report = new SpotFundsReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                sent.add(report.takerFeePpm() + " " + report.lockedUnits() + " " + report.isSettled());
            }
            return true;
        });
        return sent;
    }

    @ParameterizedTest
    @CsvSource({"0.00075000, 750", "0.0000001, 1", "0, 0", "-0.0001, 0"})
    void shouldRetryAnUnknownFeeAndRoundUp(String rate, long feePpm) {
        reporter.poll(1, false);
        fee = rate;
        reporter.poll(2 * MINUTE_NS, false);
        reporter.poll(4 * MINUTE_NS, false);

        assertThat(sent()).containsExactly(feePpm + " -1 0");
    }

    @Test
    void shouldSettleLockedFundsOnlyWhileNoOrderChanges() {
        final Holdings locked = new Holdings(List.of(new VenueBalance("USDT", 100, 40, 0)), List.of());
        reports.report(new AttemptId(0, 1, 1), ExecutionKind.CANCELLED, 1, 0);
        reporter.onHoldings(locked);
        reporter.onHoldings(locked);
        reporter.onBalance(new VenueBalance("USDT", 100, 100, 0));
        reporter.onHoldings(new Holdings(List.of(), List.of()));

        assertThat(sent()).containsExactly("-1 60 0", "-1 60 1", "-1 0 0");
    }
}
