package io.lockstep.gatewayegress.venue.bybit;

import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.SHARD;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.list;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.shard;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.Fixtures;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The account messages that NautilusTrader and XChange test with. */
final class BybitSamplesTest {
    private final ScriptedVenue venue =
            new ScriptedVenue(SHARD, shard(1, "APEXUSDT", PositionSide.NET), shard(2, "ETHUSDT", PositionSide.NET));
    private final BybitSession session = venue.session;

    private static List<String> samples(String names) throws IOException {
        final List<String> texts = new ArrayList<>();
        for (final Path file : Fixtures.find("", "")) {
            if (file.toString().matches(".*bybit/(" + names + ")\\.json5?")) {
                texts.add(Files.readString(file));
            }
        }
        assertThat(texts).isNotEmpty();
        return texts;
    }

    private <T> List<T> responses(String names, Consumer<Consumer<VenueAnswer<T>>> request) throws IOException {
        final List<T> values = new ArrayList<>();
        for (final String sample : samples(names)) {
            venue.rest = target -> target.contains("&cursor=") ? list("") : sample;
            values.add(venue.value(request));
        }
        return values;
    }

    @Test
    void shouldParseEvents() throws IOException {
        samples("ws_account_(order.*|execution(_adl)?)|orderChangeResponse").forEach(venue::push);
        assertThat(session.anomalies().byKind()).isEmpty();
        assertThat(venue.events).contains("OPEN");
        assertThat(venue.trades)
                .map(trade ->
                        trade.priceTicks() + " " + trade.quantityLots() + " " + trade.feeUnits() + " " + trade.origin())
                .containsExactly("959001000 500 2637252750 ORDER", "958500000 500 0 DELEVERAGING");
    }

    @Test
    void shouldParseOrdersAndFills() throws IOException {
        assertThat(this.<List<VenueOrder>>responses(
                        "http_get_order[s_].*|getOrder(Details.*|Linear)?", then -> session.openOrders(0, SHARD, then)))
                .noneMatch(List::isEmpty);
        assertThat(this.<List<VenueTrade>>responses("http_get_executions", then -> session.trades(0, SHARD, 1, then))
                        .getFirst())
                .map(VenueTrade::quantityLots)
                .containsExactly(100L);
    }

    @Test
    void shouldParseTheAccount() throws IOException {
        assertThat(this.<List<VenueBalance>>responses(
                        "http_get_wallet.*|getWalletBalance", then -> session.balances(0, then)))
                .anyMatch(each -> each.getFirst().walletUnits() == 1_000 * VenueSession.ONE);
        assertThat(this.<List<VenuePosition>>responses("http_get_positions.*", then -> session.positions(0, then)))
                .noneMatch(List::isEmpty);
        assertThat(this.<AccountReview.Rights>responses(
                        "http_get_user_query_api", then -> session.review().rights(0, then)))
                .containsExactly(new AccountReview.Rights(true, false, false, true));
        assertThat(this.<String>responses(
                        "http_get_account_info", then -> session.review().modeProblem(0, then)))
                .containsExactly("");
    }
}
