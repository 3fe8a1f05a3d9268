package io.lockstep.gatewayegress.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBooking;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reads a week with more than 100 bills, which takes a request for each type of bill, in virtual time. */
final class RateLimitsTest {
    private static final long WEEK = 7 * 24 * 3_600 * ScriptedVenue.SECOND;
    private static final String TOO_MANY = "{\"code\":\"50011\",\"msg\":\"Too Many Requests\",\"data\":[]}";

    private final ScriptedVenue venue = ScriptedVenue.up();
    private final List<VenueAnswer<List<VenueBooking>>> answers = new ArrayList<>();
    private final List<Long> sentNs = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();

    private static String bills(int count) {
        return IntStream.range(0, count)
                .mapToObj(id ->
                        "{\"type\":\"2\",\"ccy\":\"USDT\",\"balChg\":\"1\",\"ts\":\"1\",\"billId\":\"" + id + "\"}")
                .collect(Collectors.joining(",", "{\"code\":\"0\",\"msg\":\"\",\"data\":[", "]}"));
    }

    /** Responds at once; the requests with these numbers are rejected for their rate. */
    private void readBills(List<Integer> rejected) {
        venue.session.bookings(venue.nowNs, venue.nowNs - WEEK, answers::add);
        for (int step = 0; step < 1_000 && answers.isEmpty(); step++) {
            if (venue.story.isEmpty()) {
                venue.say("pong");
                venue.pass(50 * ScriptedVenue.MS);
                continue;
            }
            final long id = venue.lastId();
            final String request = venue.story.removeLast().replaceFirst("get [0-9]+ ", "");
            sent.add(request);
            sentNs.add(venue.nowNs);
            venue.rest(id, rejected.contains(sent.size()) ? TOO_MANY : bills(request.contains("type=") ? 0 : 100));
        }
    }

    @Test
    void shouldSendAtMostFiveRequestsForBillsInAnySecond() {
        readBills(List.of());
        assertThat(answers).containsExactly(new VenueAnswer.Ok<>(List.of()));
        assertThat(sent).hasSize(1 + Bill.OTHERS.size());
        for (int i = 5; i < sentNs.size(); i++) {
            assertThat(sentNs.get(i) - sentNs.get(i - 5)).isGreaterThan(ScriptedVenue.SECOND);
        }
    }

    @Test
    void shouldContinueWithTheRejectedRequest() {
        readBills(List.of(4, 5, 12));
        assertThat(answers).containsExactly(new VenueAnswer.Ok<>(List.of()));
        assertThat(sent).hasSize(4 + Bill.OTHERS.size());
        assertThat(sent.subList(4, 6)).containsOnly(sent.get(3));
        assertThat(sentNs.get(4) - sentNs.get(3)).isGreaterThanOrEqualTo(2 * ScriptedVenue.SECOND);
    }

    @Test
    void shouldGiveUpOnARequestThatIsAlwaysRejected() {
        readBills(List.of(1, 2, 3, 4));
        assertThat(answers).containsExactly(new VenueAnswer.Refused<>(-50011, "Too Many Requests"));
    }
}
