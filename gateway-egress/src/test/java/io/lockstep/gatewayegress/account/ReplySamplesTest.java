package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.Fixtures;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connected sessions receive the responses that JKorf's clients test with, in place of the paper venue's. */
final class ReplySamplesTest {
    private static final AttemptId STOP = new AttemptId(0, 1, ClientOrderId.STOP_ATTEMPT);
    private static final Map<Venue, String> FOLDERS = Map.of(
            Venue.BINANCE_USDM,
            "binance/%s/UsdFutures/",
            Venue.OKX_SWAP,
            "okx/%s/UnifiedApi/",
            Venue.BYBIT_LINEAR,
            "bybit/%s/V5Api/");

    @ParameterizedTest
    @CsvSource(textBlock = """
            BINANCE_USDM, Socket, Trading/PlaceOrder, place, 325078477
            BINANCE_USDM, Socket, Trading/CancelOrder, cancel, 283194212
            BINANCE_USDM, Socket, Trading/GetOrder, query, 1917641
            BINANCE_USDM, Socket, Trading/PlaceConditionalOrder, place stop, 3000000000003505
            BINANCE_USDM, Socket, Trading/CancelConditionalOrder, cancel stop, 3000000000003505
            BINANCE_USDM, Endpoints, Trading/GetConditionalOrder, triggered, 974828356187
            BINANCE_USDM, Endpoints, Trading/GetOpenConditionalOrders, stops, 750.000
            BINANCE_USDM, Endpoints, Trading/GetOpenOrders, orders, 1917641
            BINANCE_USDM, Endpoints, Trading/GetOrders, history, 1917641
            BINANCE_USDM, Endpoints, Trading/GetUserTrades, trades, 698759
            BINANCE_USDM, Endpoints, Trading/GetPositions, positions, 1655217461579
            OKX_SWAP, Socket, PlaceOrder, place, 12345689
            OKX_SWAP, Socket, CancelOrder, cancel, 2510789768709120
            OKX_SWAP, Endpoints, Trading/PlaceAlgoOrder, place stop, 12345689
            OKX_SWAP, Endpoints, Trading/CancelAlgoOrder, cancel stop, 1234
            OKX_SWAP, Endpoints, Trading/GetAlgoOrder, query stop, 681187161907138560
            OKX_SWAP, Endpoints, Trading/GetAlgoOrderList, stops, 681096944655273984
            OKX_SWAP, Endpoints, Trading/GetOrderDetails, query, 680800019749904384
            OKX_SWAP, Endpoints, Trading/GetOrders, orders, 301835739059335168
            OKX_SWAP, Endpoints, Trading/GetOrderHistory, history, 680800019749904384
            OKX_SWAP, Endpoints, Trading/GetUserTrades, trades, 744876980
            OKX_SWAP, Endpoints, Account/GetAccountBalance, balances, USDT
            OKX_SWAP, Endpoints, Account/GetAccountPositions, positions, 1619507761462
            OKX_SWAP, Endpoints, Account/GetBillHistory, bookings, []
            OKX_SWAP, Endpoints, Account/GetAccountConfiguration, rights, mayTrade=true
            BYBIT_LINEAR, Socket, Private/PlaceOrder, place, OPEN
            BYBIT_LINEAR, Socket, Private/CancelOrder, cancel, OPEN
            BYBIT_LINEAR, Endpoints, Trading/GetOrders, orders, test-000005
            BYBIT_LINEAR, Endpoints, Trading/GetOrderHistory, orders, CANCELLED
            BYBIT_LINEAR, Endpoints, Trading/GetUserTrades, trades, e0cbe81d-0f18-5866-9415-cf319b5dab3b
            BYBIT_LINEAR, Endpoints, Trading/GetPositions, positions, 1697673600012
            BYBIT_LINEAR, Endpoints, Account/GetBalances, balances, BTC
            BYBIT_LINEAR, Endpoints, Account/GetTransactionHistory, bookings, 1672128000000
            BYBIT_LINEAR, Endpoints, Account/GetApiKeyInfo, rights, 2023-12-22T07:20:25Z
            """)
    void shouldParse(
            Venue market, String transport, String sample, String request, String expected, @TempDir Path directory)
            throws IOException {
        final String reply =
                Fixtures.reply(Objects.requireNonNull(FOLDERS.get(market)).formatted(transport) + sample);
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.session.shards(rig.shards);
            rig.run(2);
            final List<VenueAnswer<?>> answers = new ArrayList<>();
            rig.wire.replaceNextResponse(reply.replaceAll(
                            "(\"(symbol|instId)\": *\")[^\"]*",
                            "$1" + rig.shards.getFirst().symbol())
                    .replaceAll("(\"nextPageCursor\": *\")[^\"]*", "$1"));

            send(rig, request, answers);
            rig.await(5, () -> !answers.isEmpty());

            assertThat(answers.getFirst())
                    .isInstanceOf(VenueAnswer.Ok.class)
                    .asString()
                    .contains(expected);
        }
    }

    private static void send(PaperRig rig, String request, List<VenueAnswer<?>> answers) {
        final ProtocolSession session = rig.session;
        final VenueShard shard = rig.shards.getFirst();
        final long nowNs = rig.nowNs;
        final AttemptId id = request.endsWith(" stop") ? STOP : new AttemptId(0, 1, 1);
        switch (request.replace(" stop", "")) {
            case "place" -> session.place(nowNs, rig.request(id, -1, id.isStop() ? 1 : 0), shard, answers::add);
            case "cancel" -> session.cancel(nowNs, id, shard, answers::add);
            case "query" -> session.query(nowNs, id, shard, answers::add);
            case "triggered" -> session.triggeredOrders(nowNs, STOP, answers::add);
            case "orders" -> session.openOrders(nowNs, shard, answers::add);
            case "stops" -> session.openStops(nowNs, shard, answers::add);
            case "history" -> session.orders(nowNs, shard, 1, answers::add);
            case "trades" -> session.trades(nowNs, shard, 1, answers::add);
            case "bookings" -> session.bookings(nowNs, nowNs, answers::add);
            case "balances" -> session.balances(nowNs, answers::add);
            case "positions" -> session.positions(nowNs, answers::add);
            case "rights" -> session.review().rights(nowNs, answers::add);
            default -> throw new IllegalArgumentException(request);
        }
    }
}
