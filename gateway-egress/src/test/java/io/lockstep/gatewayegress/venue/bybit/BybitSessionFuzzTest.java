package io.lockstep.gatewayegress.venue.bybit;

import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.ID;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.SHARD;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.list;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.gatewayegress.venue.DamagedTexts;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Whatever the venue sends, nothing is thrown, and each request gets exactly one answer. */
final class BybitSessionFuzzTest {
    @FuzzTest
    void shouldAnswerEveryRequestOnce(byte[] input) {
        final String text = new String(input, StandardCharsets.UTF_8);
        final ScriptedVenue venue = new ScriptedVenue(SHARD);
        final BybitSession session = venue.session;
        venue.rest = _ -> text;
        venue.push(text);
        venue.<VenueOrder>ask(then -> {
            venue.place(then);
            venue.respond(text);
        });
        venue.<VenueOrder>ask(then -> session.query(venue.nowNs, ID, SHARD, then));
        venue.<List<VenueTrade>>ask(then -> session.trades(venue.nowNs, SHARD, venue.nowNs, then));
        venue.<List<VenueBooking>>ask(then -> session.bookings(venue.nowNs, venue.nowNs, then));
        venue.<List<VenueBalance>>ask(then -> session.balances(venue.nowNs, then));
        venue.<List<VenuePosition>>ask(then -> session.positions(venue.nowNs, then));
        venue.<VenueMargin>ask(then -> session.margin(venue.nowNs, SHARD, then));
        assertThat(venue.trades).allMatch(trade -> trade.tradeId() > 0);
    }

    @Test
    void shouldSurviveSeededDamage() {
        final String fill = BybitSessionTest.fill("a", "Buy", 0, 0);
        final String order = BybitSessionTest.order("Filled", 1);
        final List<String> texts = List.of(
                list(fill),
                list(order),
                "{'topic':'execution','data':[" + fill + "]}",
                "{'topic':'order','data':[" + order + "]}");
        final Random random = new Random(1);
        for (int i = 0; i < 120; i++) {
            shouldAnswerEveryRequestOnce(DamagedTexts.damage(texts.get(i % 4).replace('\'', '"'), random)
                    .getBytes(StandardCharsets.UTF_8));
        }
    }
}
