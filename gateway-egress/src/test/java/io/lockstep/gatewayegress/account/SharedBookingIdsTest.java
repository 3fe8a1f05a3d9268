package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.LeaseBookmarkEncoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Binance lists several funding rows under one {@code tranId}. Like the engine, the test books the first report of each id. */
final class SharedBookingIdsTest extends AccountFixture {
    private static final long TRAN_ID = 21;

    private final Map<Long, String> ledger = new HashMap<>();

    private List<String> booked() {
        for (final String report : reported) {
            final String[] words = report.split(" ", -1);
            ledger.putIfAbsent(Long.parseLong(words[2]), words[0] + " " + words[3]);
        }
        return List.copyOf(ledger.values());
    }

    private void takeOver(long epoch) {
        gateway.onLeaseLost();
        lease(epoch);
        run(12);
    }

    private void listBothSidesAndAnotherSymbol() {
        income("BTCUSDT", TRAN_ID, "-1.91");
        income("BTCUSDT", TRAN_ID, "0.64");
        income("ETHUSDT", TRAN_ID, "0.64");
    }

    /** What a gateway of 0.6.0 reports: the first row, under the bare id. */
    private void reportAsReleased() {
        reported.add("3 1 " + TRAN_ID + " -191000000");
    }

    private void assertEachBookedOnce() {
        assertThat(booked()).containsExactlyInAnyOrder("3 -191000000", "3 64000000", "4 64000000");
    }

    @Test
    void shouldReportEachRowOnce() {
        listBothSidesAndAnotherSymbol();
        lease(7);
        run(200);

        assertThat(reported).hasSize(3);
        assertEachBookedOnce();
    }

    @Test
    void shouldAddOnlyTheDroppedRowsToAReleasedLog() {
        listBothSidesAndAnotherSymbol();
        reportAsReleased();
        lease(7);
        run(12);

        assertEachBookedOnce();
    }

    @Test
    void shouldBookNothingAgainWhileAReleasedGatewayAndANewOneTakeTurns() {
        listBothSidesAndAnotherSymbol();
        lease(7);
        run(12);
        reportAsReleased();
        takeOver(9);

        assertThat(reported).hasSize(7);
        assertEachBookedOnce();
    }

    @Test
    void shouldBookNothingAgainIfTheHistoryIsReadInAnotherOrderOrInPart() {
        listBothSidesAndAnotherSymbol();
        lease(7);
        run(12);
        Collections.reverse(incomes);
        run(61);
        takeOver(8);
        incomes.removeLast();
        takeOver(9);

        assertThat(reported).hasSize(8);
        assertEachBookedOnce();
    }

    @Test
    void shouldReportARowThatIsListedLaterAndAheadOfItsSibling() {
        income("BTCUSDT", TRAN_ID, "0.64");
        lease(7);
        run(12);
        income("BTCUSDT", TRAN_ID, "-1.91");
        income("ETHUSDT", TRAN_ID, "0.64");
        Collections.reverse(incomes);
        run(61);

        assertEachBookedOnce();
    }

    @Test
    void shouldBookEachOnceIfTheOtherRowsAppearAheadAfterATakeover() {
        income("BTCUSDT", TRAN_ID, "-1.91");
        lease(7);
        run(12);
        income("BTCUSDT", TRAN_ID, "0.64");
        income("ETHUSDT", TRAN_ID, "0.64");
        Collections.reverse(incomes);

        sendBookmark(8, -191_000_000);
        takeOver(8);

        assertEachBookedOnce();
    }

    @Test
    void shouldBookEachOnceIfTheLoggedRowIsNotListedAtATakeover() {
        reportAsReleased();
        income("BTCUSDT", TRAN_ID, "0.64");
        sendBookmark(7, -191_000_000);
        lease(7);
        run(12);
        income("BTCUSDT", TRAN_ID, "-1.91");
        income("ETHUSDT", TRAN_ID, "0.64");
        run(61);

        assertEachBookedOnce();
    }

    private void sendBookmark(long epoch, long loggedUnits) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new LeaseBookmarkEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .accountId(5)
                .epoch(epoch)
                .sinceNs(nowNs)
                .comparedNs(nowNs)
                .transfersCount(1)
                .next()
                .transactionId(TRAN_ID)
                .amountUnits(loggedUnits)
                .venueTimeNs(nowNs)
                .asset("USDT");
        gateway.extras().onMessage(nowNs, new MessageHeaderDecoder().wrap(buffer, 0), buffer, 0);
    }

    @Test
    void shouldKeepTheIdsThatLogsContain() {
        listBothSidesAndAnotherSymbol();
        lease(7);
        run(12);

        assertThat(reported)
                .containsExactly(
                        "3 7 21 -191000000", "3 7 1401844983945071253 64000000", "4 7 1328588845098432665 64000000");
    }
}
