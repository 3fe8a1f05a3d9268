package io.lockstep.gatewayegress.venue.binance;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.binance.IncomeReading.Income;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a list as Binance gives it: from a time on, a thousand at once, of all kinds or of one. */
final class IncomeReadingTest {
    private static final long MS = 1_000_000L;
    private static final long NOW = 1_800_000_000_000L * MS;
    private static final long WEEK = 7 * 86_400_000L * MS;

    private final List<Income> listed = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final List<VenueAnswer<List<VenueBooking>>> answers = new ArrayList<>();

    private void ask(long nowNs, String kind, long fromNs, Consumer<VenueAnswer<List<Income>>> then) {
        asked.add(kind);
        if (kind.equals("BFUSD_REWARD")) {
            then.accept(new VenueAnswer.Refused<>(-1100, "no such kind"));
            return;
        }
        then.accept(new VenueAnswer.Ok<>(listed.stream()
                .filter(income -> kind.isEmpty() || income.kind().equals(kind))
                .filter(income -> income.booking().venueTimeNs() >= fromNs)
                .limit(IncomeReading.AT_ONCE)
                .toList()));
    }

    private void list(String kind, long id, String amount, long agoMs) throws IOException {
        listed.add(Income.read(FlatJson.only(FlatJson.parse("{\"symbol\":\"BTCUSDT\",\"incomeType\":\"" + kind
                + "\",\"income\":\"" + amount + "\",\"asset\":\"USDT\",\"time\":" + (NOW / MS - agoMs) + ",\"tranId\":"
                + id + "}"))));
    }

    private List<VenueBooking> read(long backNs) {
        new IncomeReading(this::ask, NOW, NOW - backNs, answers::add).begin();
        assertThat(answers).hasSize(1);
        return ((VenueAnswer.Ok<List<VenueBooking>>) answers.getFirst()).value();
    }

    @Test
    void shouldTellAllButWhatTradesTell() throws IOException {
        list("REFERRAL_KICKBACK", 5, "0.25", 40);
        list("REALIZED_PNL", 5, "7", 30);
        list("COMMISSION", 5, "-1", 30);
        list("FUNDING_FEE", 5, "-0.5", 20);
        list("TRANSFER", 5, "100", 10);
        list("API_REBATE", 6, "0", 10);
        final List<VenueBooking> read = read(WEEK);
        assertThat(read).extracting(each -> each.venueTimeNs() - NOW).containsExactly(-40 * MS, -20 * MS, -10 * MS);
        assertThat(read.get(1)).isEqualTo(new VenueFunding("BTCUSDT", 5, -50_000_000, NOW - 20 * MS, "USDT"));
        assertThat(read.get(2)).isEqualTo(new VenueTransfer("USDT", 5 | 1L << 62, 10_000_000_000L, NOW - 10 * MS));
        assertThat(read).extracting(VenueBooking::transactionId).doesNotHaveDuplicates();
        assertThat(asked).containsExactly("");
    }

    @Test
    void shouldAskForEachOtherKindWhereTradesFillAWeek() throws IOException {
        list("COMMISSION_REBATE", 5, "0.25", 86_400_000);
        for (int i = 0; i < 2_000; i++) {
            list("COMMISSION", i, "-1", 80_000_000 - i);
        }
        list("AUTO_EXCHANGE", 5, "-3", 10);
        assertThat(read(WEEK))
                .extracting(each -> ((VenueTransfer) each).amountUnits())
                .containsExactly(25_000_000L, -300_000_000L);
        assertThat(asked).hasSize(21).doesNotContain("COMMISSION", "REALIZED_PNL");
    }

    @Test
    void shouldReadAShortTimePageByPage() throws IOException {
        for (int i = 0; i < 2_500; i++) {
            list("COMMISSION", i, "-1", 60_000 - i);
        }
        list("API_REBATE", 5, "0.25", 10);
        assertThat(read(60_000 * MS)).hasSize(1);
        assertThat(asked).containsExactly("", "", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FUNDING_FEE", "SPECIAL_FUNDING_FEE", "TRANSFER", "INSURANCE_CLEAR", "COMMISSION_REBATE"})
    void shouldKeepRowsThatShareAnIdInTheirOrderAndOnceWherePagesOverlap(String kind) throws IOException {
        for (int i = 0; i < IncomeReading.AT_ONCE - 1; i++) {
            list("COMMISSION", i, "-1", 50_000 - i);
        }
        list(kind, 5, "2", 10);
        list(kind, 5, "-1", 10);
        assertThat(read(60_000 * MS))
                .extracting(VenueBooking::amountUnits)
                .containsExactly(200_000_000L, -100_000_000L);
    }
}
