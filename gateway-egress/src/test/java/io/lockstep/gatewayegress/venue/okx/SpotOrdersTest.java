package io.lockstep.gatewayegress.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spot at OKX, where an order must say how it is paid for, and that depends on how the account is set. */
final class SpotOrdersTest {
    private static final VenueShard SPOT =
            new VenueShard(0, 0, Venue.OKX_SPOT, "BTC-USDT", -1, -8, PositionSide.NET, "BTC", "USDT", "USDT", 0);

    private final ScriptedVenue venue =
            new ScriptedVenue(Venue.OKX_SPOT, true, VenueKey.unsigned("paper"), WireJournal.NONE);
    private final List<VenueAnswer<?>> answers = new ArrayList<>();

    private void place() {
        venue.session.place(
                venue.nowNs, venue.request(5, OrderType.MARKET, TimeInForce.GTC, false), SPOT, answers::add);
    }

    @ParameterizedTest
    @CsvSource({"1, cash", "2, cash", "3, cross", "4, cross"})
    void shouldPayAsTheAccountDoes(int level, String mode) {
        venue.session.shards(List.of(SPOT));
        venue.comeUpWithoutForgetting();
        assertThat(venue.story.getLast()).endsWith(" /api/v5/account/config");
        place();
        assertThat(answers)
                .extracting(answer -> ((VenueAnswer.Refused<?>) answer).code())
                .containsExactly(VenueSession.NOT_CONNECTED);
        venue.rest(
                venue.lastId(),
                "{\"code\":\"0\",\"msg\":\"\",\"data\":[{\"acctLv\":\"" + level + "\",\"posMode\":\"net_mode\"}]}");
        place();
        assertThat(venue.story.getLast())
                .contains("\"tdMode\":\"" + mode + "\"", "\"tgtCcy\":\"base_ccy\",\"banAmend\":true");
        assertThat(venue.session.anomalies().total()).isZero();
    }

    /** It does not say by itself when they are free again. */
    @Test
    void shouldCountTheFundsOfOpenOrdersAsAvailable() {
        venue.comeUp();
        venue.session.balances(venue.nowNs, answers::add);
        venue.rest(
                venue.lastId(),
                "{\"code\":\"0\",\"msg\":\"\",\"data\":[{\"details\":[{\"ccy\":\"USDT\",\"cashBal\":\"100\","
                        + "\"availBal\":\"40\",\"uTime\":\"1\"}]}]}");
        final long units = 10_000_000_000L;
        assertThat(answers)
                .containsExactly(new VenueAnswer.Ok<>(List.of(
                        new VenueBalance("USDT", BigInteger.valueOf(units), units, 6_000_000_000L, 1_000_000))));
    }

    /** An instrument has one number there and another where money is real. */
    @Test
    void shouldAskForTheNumberWhereItIsToTrade() {
        venue.comeUp();
        assertThat(venue.codeHeaders).containsEntry("x-simulated-trading", "1");
    }
}
