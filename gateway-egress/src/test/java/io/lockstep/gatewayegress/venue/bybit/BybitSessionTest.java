package io.lockstep.gatewayegress.venue.bybit;

import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.ID;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.SHARD;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.START_MS;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.list;
import static io.lockstep.gatewayegress.venue.bybit.ScriptedVenue.shard;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.venue.TextIds;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BybitSessionTest {
    private static final String IDS = "'symbol':'BTCUSDT','orderId':'o-1','orderLinkId':'L-1-0-7-1',";

    private ScriptedVenue venue = new ScriptedVenue(SHARD);

    static String order(String status, int filled) {
        return "{" + IDS
                + "'positionIdx':0,'orderStatus':'%s','cumExecQty':'%d','createdTime':'%d','updatedTime':'5'}"
                        .formatted(status, filled, START_MS);
    }

    static String fill(String id, String side, int closed, int leaves) {
        return "{" + IDS + "'execType':'Trade','execPrice':'100','execQty':'1','execFee':'0.1','isMaker':false,"
                + "'execId':'%s','side':'%s','closedSize':'%d','leavesQty':'%d','execTime':'%d'}"
                        .formatted(id, side, closed, leaves, START_MS);
    }

    private void push(String topic, String row) {
        venue.push("{'topic':'" + topic + ".linear','data':[" + row + "]}");
    }

    private VenueAnswer<VenueOrder> query() {
        return venue.ask(then -> venue.session.query(venue.nowNs, ID, SHARD, then));
    }

    @Test
    void shouldReportFillsOnceAndBeforeTheOrdersEnd() {
        push("order", order("Cancelled", 2));
        List.of("a1", "a1", "b1").forEach(id -> push("execution", fill(id, "Buy", 0, 0)));
        assertThat(venue.events).containsExactly("fill on 0", "fill on 0", "CANCELLED");
    }

    @Test
    void shouldQueryAnOrderWhoseFillsDoNotArrive() {
        push("order", order("Filled", 1));
        venue.pass(2);
        assertThat(venue.events).containsExactly("unclear");
    }

    @ParameterizedTest
    @CsvSource({"Funding", "CorporateAction"})
    void shouldNotTakeABookingForAFill(String type) {
        push("execution", fill("a1", "Buy", 0, 0).replace("Trade", type));
        assertThat(venue.events).containsExactly("booked");
    }

    @ParameterizedTest
    @CsvSource({"Buy,0,1", "Sell,1,1", "Sell,0,2", "Buy,1,2"})
    void shouldRouteAFillToItsPositionInHedgeMode(String side, int closed, int shardId) {
        final VenueShard longSide = shard(1, "BTCUSDT", PositionSide.LONG);
        venue = new ScriptedVenue(longSide, shard(2, "BTCUSDT", PositionSide.SHORT));
        push("execution", fill("a1", side, closed, 0));
        venue.rest = _ -> list(fill("a1", side, closed, 0));
        assertThat(venue.events).containsExactly("fill on " + shardId);
        assertThat(venue.<List<VenueTrade>>value(then -> venue.session.trades(venue.nowNs, longSide, 1, then)))
                .hasSize(shardId == 1 ? 1 : 0);
    }

    @Test
    void shouldCallAnOrderUnknownOnlyIfBothListsLackIt() {
        assertThat(query())
                .isEqualTo(new VenueAnswer.Refused<>(venue.session.unknownOrderCode(), "Order does not exist"));
        venue.rest = target -> target.contains("history") ? "{'retCode':10016}" : list("");
        assertThat(query()).isInstanceOf(VenueAnswer.Unknown.class);
        venue.rest = target -> list(target.contains("history") ? order("Cancelled", 0) : "");
        assertThat(query()).isInstanceOf(VenueAnswer.Ok.class);
    }

    @Test
    void shouldNotReportAnEndBeforeItsFillsAreListed() {
        venue.rest = target -> list(target.contains("execution") ? fill("a1", "Buy", 0, 0) : order("Cancelled", 2));
        assertThat(query()).isInstanceOf(VenueAnswer.Unknown.class);
    }

    @Test
    void shouldReadAllPagesAndWeeksOldestFirst() {
        venue.rest = target -> target.endsWith("&cursor=1%3A2")
                ? list(fill("1st", "Buy", 0, 1))
                : list(fill("2nd", "Buy", 0, 0)).replace("Cursor':''", "Cursor':'1%3A2'");
        final List<VenueTrade> trades = venue.value(
                then -> venue.session.trades(venue.nowNs, SHARD, venue.nowNs - TimeUnit.DAYS.toNanos(10), then));
        assertThat(trades).map(VenueTrade::tradeId).containsExactly(TextIds.number("1st"), TextIds.number("2nd"));
        assertThat(venue.sent).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({
        "10000,Unknown",
        "10016,Unknown",
        "170007,Unknown",
        "170146,Unknown",
        "110072,Unknown",
        "170141,Unknown",
        "170234,Unknown",
        "3400214,Unknown",
        "10002,Refused",
        "110007,Refused"
    })
    void shouldTreatOnlyDefiniteErrorsAsRejections(int code, String outcome) {
        final VenueAnswer<VenueOrder> answer = venue.ask(then -> {
            venue.place(then);
            venue.respond("{'reqId':'1','op':'order.create','retCode':" + code + "}");
        });
        assertThat(answer.getClass().getSimpleName()).isEqualTo(outcome);
    }

    @Test
    void shouldStayBelowTheRateLimits() {
        for (int i = 0; i < 15; i++) {
            venue.place(_ -> {});
            venue.session.cancel(venue.nowNs, ID, SHARD, _ -> {});
        }
        assertThat(venue.sent).filteredOn(text -> text.contains("order.create")).hasSize(9);
        assertThat(venue.sent).filteredOn(text -> text.contains("order.cancel")).hasSize(10);
        venue.pass(2);
        assertThat(venue.sent).filteredOn(text -> text.contains("order.cancel")).hasSize(15);
    }

    @Test
    void shouldReadFundingAndTransfersButNotTrades() {
        venue.rest = _ -> list(Stream.of("TRADE", "SETTLEMENT", "TRANSFER_OUT")
                .map(
                        "{'id':'1%1$s','type':'%1$s','symbol':'BTCUSDT','currency':'USDT','change':'-1','transactionTime':'5'}"
                                ::formatted)
                .collect(Collectors.joining(",")));
        assertThat(venue.<List<VenueBooking>>value(then -> venue.session.bookings(venue.nowNs, 0, then)))
                .hasExactlyElementsOfTypes(VenueFunding.class, VenueTransfer.class);
    }

    @ParameterizedTest
    @CsvSource({"0.5,1", "0.005,0.01"})
    void shouldReadMarginRatesAsPercentagesOrFractions(String maintenance, String initial) throws IOException {
        final String body =
                list("{'riskLimitValue':'9','maintenanceMargin':'%s','initialMargin':'%s','maxLeverage':'100'}"
                        .formatted(maintenance, initial));
        assertThat(BybitMargin.brackets(FlatJson.only(FlatJson.parse(body.replace('\'', '"')))))
                .containsExactly(new VenueMargin.Bracket(0, 5_000, 0));
    }

    @Test
    void shouldDoubtABackstopThatHasOnlyAReceipt() {
        final VenueAnswer<VenueOrder> answer = venue.ask(then -> {
            venue.place(new AttemptId(0, 7, ClientOrderId.STOP_ATTEMPT), then);
            venue.respond("{'reqId':'1','op':'order.create','retCode':0,'data':{'orderId':'o-1','orderLinkId':''}}");
        });

        assertThat(answer).isInstanceOf(VenueAnswer.Unknown.class);
    }

    @Test
    void shouldBackOffUnderHighServerLoad() {
        venue.place(_ -> {});
        venue.respond("{'reqId':'1','op':'order.create','retCode':429}");
        venue.place(_ -> {});

        assertThat(venue.sent).hasSize(1);
    }

    @Test
    void shouldSendOrdersButNoQueriesDuringABan() {
        venue.rest = _ -> "<html>access too frequent</html>";
        for (int second = 0; second < 595; second++) {
            queryWhileAlive();
        }
        venue.place(_ -> {});
        assertThat(venue.sent.size()).isEqualTo(2);
        assertThat(venue.sent.getLast()).contains("order.create");

        venue.rest = _ -> list(order("New", 0));
        venue.pass(10);
        assertThat(query()).isInstanceOf(VenueAnswer.Ok.class);
    }

    private void queryWhileAlive() {
        venue.session.query(venue.nowNs, ID, SHARD, _ -> {});
        venue.respond("{'op':'pong'}");
        venue.push("{'op':'pong'}");
        venue.pass(1);
    }

    @Test
    void shouldReportTheFundsThatSpotOrdersLock() throws IOException {
        final String body = list("{'coin':[{'coin':'USDT','walletBalance':'10','locked':'4'}]}")
                .replace('\'', '"');

        assertThat(BybitHoldings.balances(FlatJson.only(FlatJson.parse(body)), BybitDialect.SPOT, new Skipping()))
                .containsExactly(new VenueBalance("USDT", BigInteger.valueOf(10_00000000), 10_00000000, 4_00000000, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AIRDROP", "CONVERT", "FLEXIBLE_STAKING_SUBSCRIPTION", "NOT_INVENTED_YET"})
    void shouldReadEveryTypeOfTransactionAfterDowntime(String type) {
        venue.rest = target -> list(target.contains("&type=") ? "" : transaction(type));

        assertThat(venue.<List<VenueBooking>>value(then -> venue.session.bookings(venue.nowNs, 0, then)))
                .hasSize(1);
    }

    @Test
    void shouldQueryTheCommonTypesIfTradesFillTheLog() {
        venue.rest = target -> target.contains("&type=")
                ? list(target.contains("=CONVERT") ? transaction("CONVERT") : "")
                : list(transaction("TRADE")).replace("Cursor':''", "Cursor':'" + venue.sent.size() + "'");

        assertThat(venue.<List<VenueBooking>>value(then -> venue.session.bookings(venue.nowNs, 0, then)))
                .hasSize(1);
    }

    @Test
    void shouldKeepRowsThatShareAnIdApartInAnyOrder() {
        final String row =
                "{'id':'7','type':'SETTLEMENT','symbol':'BTCUSDT','currency':'USDT','change':'%s','transactionTime':'5'}";
        venue.rest = _ -> list(row.formatted("-1.91") + "," + row.formatted("0.64"));
        final List<VenueBooking> both = venue.value(then -> venue.session.bookings(venue.nowNs, 0, then));
        venue.rest = _ -> list(row.formatted("0.64"));
        final List<VenueBooking> second = venue.value(then -> venue.session.bookings(venue.nowNs, 0, then));

        assertThat(both).map(VenueBooking::amountUnits).containsExactly(-191_000_000L, 64_000_000L);
        assertThat(both).map(VenueBooking::transactionId).doesNotHaveDuplicates();
        assertThat(second).containsExactly(both.getLast());
    }

    private static String transaction(String type) {
        return "{'id':'1','type':'" + type + "','currency':'USDT','change':'1','transactionTime':'5'}";
    }
}
