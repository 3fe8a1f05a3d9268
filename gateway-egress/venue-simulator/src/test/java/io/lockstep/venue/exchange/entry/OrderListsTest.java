package io.lockstep.venue.exchange.entry;

import static io.lockstep.venue.exchange.TestVenue.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.venue.exchange.TestVenue;
import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderStatus;
import io.lockstep.venue.exchange.order.OrderType;
import io.lockstep.venue.exchange.request.ListKind;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spot orders that depend on each other. The market stands at 100, and has traded there. */
final class OrderListsTest {
    private static final List<String> OCO = List.of(
            "symbol=BTCUSDT",
            "side=SELL",
            "quantity=1",
            "aboveType=LIMIT_MAKER",
            "abovePrice=105",
            "aboveClientOrderId=profit",
            "belowType=STOP_LOSS",
            "belowStopPrice=95",
            "belowClientOrderId=loss",
            "listClientOrderId=pair");
    private static final List<String> OTOCO = List.of(
            "symbol=BTCUSDT",
            "workingType=LIMIT",
            "workingSide=BUY",
            "workingPrice=99",
            "workingQuantity=1",
            "workingTimeInForce=GTC",
            "workingClientOrderId=entry",
            "pendingSide=SELL",
            "pendingQuantity=1",
            "pendingAboveType=LIMIT_MAKER",
            "pendingAbovePrice=105",
            "pendingAboveClientOrderId=profit",
            "pendingBelowType=STOP_LOSS",
            "pendingBelowStopPrice=95",
            "pendingBelowClientOrderId=loss");

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private TestVenue floor;

    @BeforeEach
    void open() throws IOException {
        floor = new TestVenue(Market.SPOT, directory, "100000");
        floor.book(9_999, 10_000);
        floor.trade(10_000, 1);
    }

    @AfterEach
    void close() throws IOException {
        floor.close();
    }

    private Outcome place(ListKind kind, List<String> words, String... changed) throws Refusal {
        final List<String> all = new ArrayList<>(words);
        for (final String word : changed) {
            all.removeIf(each -> each.startsWith(word.substring(0, word.indexOf('=') + 1)));
            all.add(word);
        }
        return floor.ask(
                (caller, parameters, answer) -> floor.venue().lists().place(caller, kind, parameters, answer),
                all.toArray(String[]::new));
    }

    private OrderList placed(ListKind kind, List<String> words) throws Refusal {
        final Outcome outcome = place(kind, words);
        assertThat(outcome).isInstanceOf(Outcome.ListPlaced.class);
        return ((Outcome.ListPlaced) outcome).list();
    }

    private static List<OrderStatus> statuses(OrderList list) {
        return list.orders().stream().map(PaperOrder::status).toList();
    }

    @Test
    void shouldEndTheStopWhenTheLimitFills() throws Refusal {
        final OrderList list = placed(ListKind.OCO, OCO);
        assertThat(statuses(list)).containsExactly(OrderStatus.NEW, OrderStatus.NEW);
        floor.trade(10_600, 5);
        assertThat(statuses(list)).containsExactly(OrderStatus.FILLED, OrderStatus.EXPIRED);
        assertThat(list.orders().getLast().expiryReason()).isEqualTo("OCO_TRIGGER");
        assertThat(list.isOpen()).isFalse();
        floor.trade(9_000, 5);
        assertThat(floor.told)
                .containsExactly("NEW profit NEW", "NEW loss NEW", "TRADE profit FILLED", "EXPIRED loss EXPIRED");
    }

    @Test
    void shouldEndTheLimitBeforeTheStopSells() throws Refusal {
        final OrderList list = placed(ListKind.OCO, OCO);
        floor.trade(9_500, 1);
        assertThat(statuses(list)).containsExactly(OrderStatus.EXPIRED, OrderStatus.FILLED);
        assertThat(floor.told)
                .containsExactly(
                        "NEW profit NEW",
                        "NEW loss NEW",
                        "NEW loss NEW",
                        "EXPIRED profit EXPIRED",
                        "TRADE loss FILLED");
    }

    @Test
    void shouldCancelAllWhereOneIsCancelled() throws Refusal {
        placed(ListKind.OCO, OCO);
        final Outcome outcome =
                floor.ask(floor.venue().orderRequests()::cancel, "symbol=BTCUSDT", "origClientOrderId=loss");
        assertThat(((Outcome.ListCancelled) outcome).orders()).hasSize(2);
        placed(ListKind.OCO, OCO);
        assertThat(code(place(ListKind.OCO, OCO, "aboveClientOrderId=a", "belowClientOrderId=b")))
                .isEqualTo(-2010);
        assertThat(((Outcome.CancelledAll) floor.ask(floor.venue().orderRequests()::cancelAll, "symbol=BTCUSDT"))
                        .orders())
                .singleElement()
                .isInstanceOf(Outcome.ListCancelled.class);
        final OrderList last = placed(ListKind.OCO, OCO);
        assertThat(floor.ask(floor.venue().lists()::cancel, "symbol=BTCUSDT", "orderListId=" + last.listId()))
                .isInstanceOf(Outcome.ListCancelled.class);
        assertThat(code(floor.ask(floor.venue().lists()::cancel, "symbol=BTCUSDT", "listClientOrderId=pair")))
                .isEqualTo(-2011);
        assertThat(((Outcome.Lists) floor.ask(floor.venue().lists()::all, "limit=2")).lists())
                .hasSize(2);
        assertThat(((Outcome.Lists) floor.ask(floor.venue().lists()::open)).lists())
                .isEmpty();
        assertThat(floor.account().lockedUnits("BTC")).isZero();
    }

    @Test
    void shouldPlaceThePairWhenTheFirstHasFilled() throws Refusal, IOException {
        final OrderList list = placed(ListKind.OTOCO, OTOCO);
        assertThat(list.orders()).extracting(PaperOrder::isPending).containsExactly(false, true, true);
        floor.trade(10_600, 5); // the profit's price, too early
        assertThat(statuses(list)).containsOnly(OrderStatus.NEW);
        floor.restart();
        floor.book(9_799, 9_800);
        final OrderList again = floor.account().lists().getLast();
        assertThat(statuses(again)).containsExactly(OrderStatus.FILLED, OrderStatus.NEW, OrderStatus.NEW);
        floor.restart();
        floor.book(9_499, 9_500);
        floor.trade(9_500, 1);
        assertThat(statuses(floor.account().lists().getLast()))
                .containsExactly(OrderStatus.FILLED, OrderStatus.EXPIRED, OrderStatus.FILLED);
        floor.restart();
        assertThat(floor.account().lists().getLast().isOpen()).isFalse();
    }

    @Test
    void shouldEndWhatWaitsWhenTheFirstIsCancelledOrExpires() throws Refusal {
        final OrderList cancelled = placed(ListKind.OTOCO, OTOCO);
        floor.ask(floor.venue().orderRequests()::cancel, "symbol=BTCUSDT", "origClientOrderId=entry");
        assertThat(statuses(cancelled)).containsOnly(OrderStatus.CANCELED);
        final Outcome killed = place(ListKind.OTOCO, OTOCO, "workingTimeInForce=IOC");
        assertThat(statuses(((Outcome.ListPlaced) killed).list())).containsOnly(OrderStatus.EXPIRED);
    }

    @Test
    void shouldTriggerAMarketOrder() throws Refusal {
        final Outcome outcome = place(
                ListKind.OTO,
                List.of(
                        "symbol=BTCUSDT",
                        "workingType=LIMIT",
                        "workingSide=BUY",
                        "workingPrice=101",
                        "workingQuantity=1",
                        "workingTimeInForce=GTC",
                        "pendingType=MARKET",
                        "pendingSide=SELL",
                        "pendingQuantity=1"));
        assertThat(statuses(((Outcome.ListPlaced) outcome).list())).containsOnly(OrderStatus.FILLED);
    }

    /** The old way: the stop comes first. */
    @Test
    void shouldKnowTheOldWay() throws Refusal {
        final OrderList list = placed(
                ListKind.OLD_OCO,
                List.of(
                        "symbol=BTCUSDT",
                        "side=BUY",
                        "quantity=1",
                        "price=95",
                        "stopPrice=105",
                        "stopLimitPrice=106",
                        "stopLimitTimeInForce=GTC"));
        assertThat(list.orders())
                .extracting(order -> order.terms().type())
                .containsExactly(OrderType.STOP_LOSS_LIMIT, OrderType.LIMIT_MAKER);
        assertThat(Decimals.money(floor.account().lockedUnits("USDT"))).isEqualTo("106.00000000"); // once, the dearer
    }

    @ParameterizedTest
    @CsvSource({
        "aboveType=LIMIT, belowType=STOP_LOSS, -1102",
        "aboveType=MARKET, abovePrice=, -1158",
        "aboveType=STOP_LOSS, abovePrice=, -1102",
        "belowStopPrice=101, belowType=STOP_LOSS, -2010",
        "abovePrice=99, belowType=STOP_LOSS, -2010",
        "abovePrice=105.001, belowType=STOP_LOSS, -1013",
        "belowType=TAKE_PROFIT, belowStopPrice=95, -1199",
        "aboveIcebergQty=1, belowType=STOP_LOSS, -1013",
        "belowClientOrderId=profit, belowType=STOP_LOSS, -2010"
    })
    void shouldRefuseWhatIsNoPair(String one, String another, int code) throws Refusal {
        assertThat(code(place(ListKind.OCO, OCO, one, another))).isEqualTo(code);
        assertThat(floor.told).isEmpty();
    }
}
