package io.lockstep.gatewayingress.feed.binance.synthetic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExchangePricesTest {
    private static final long SECOND_NS = 1_000_000_000;
    private static final long BASE = 1_000_000;

    /** With its defaults and 14 basis points of fees, perp-perp enters at 1,900 ppm of basis and a day's funding. */
    @ParameterizedTest
    @CsvSource({"0, 1", "0, 2", "1, 2"})
    void shouldOfferAnEdgeInEachCycleAlsoToAnExchangeThatJoinsLater(int first, int second) {
        final FairPrices common = new FairPrices(7);
        final ExchangePrices early = new ExchangePrices(common, first, List.of("XRPUSDT", "SOLUSDT"));
        final ExchangePrices late = new ExchangePrices(common, second, List.of("SOLUSDT"));
        early.advanceTo(0);
        early.advanceTo(3_600 * SECOND_NS);
        final LongSummaryStatistics basisPpm = new LongSummaryStatistics();
        for (int seconds = 0; seconds < 150; seconds++) {
            early.advanceTo((3_600 + seconds) * SECOND_NS);
            late.advanceTo(seconds * SECOND_NS);
            basisPpm.accept(late.ticks(2, true, BASE) * 1_000_000 / early.ticks(3, true, BASE) - 1_000_000);
        }

        assertThat(basisPpm.getMax()).isBetween(1_990L, 4_020L);
        assertThat(basisPpm.getMin()).isBetween(-4_020L, -1_990L);
        assertThat(basisPpm.getAverage()).isBetween(-10.0, 10.0);
        assertThat(late.fundingDifference() - early.fundingDifference()).isGreaterThanOrEqualTo(30_000);
    }
}
