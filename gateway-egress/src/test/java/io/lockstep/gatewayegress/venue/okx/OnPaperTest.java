package io.lockstep.gatewayegress.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.process.ProcessClock;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway's OKX session against the paper venue: real code on both sides, real sockets and signatures. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class OnPaperTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private static long now() {
        return ProcessClock.epochNs();
    }

    @ParameterizedTest
    @EnumSource(names = {"OKX_SPOT", "OKX_SWAP"})
    void shouldTradeAndKnowWhatItHas(Venue kind) throws Exception {
        try (PaperOkx paper = new PaperOkx(directory, kind)) {
            final VenueSession session = paper.session();
            final long ask = paper.bestTicks("ask");
            assertThat(paper.place(Side.BUY, TimeInForce.IOC, false, ask + ask / 100, 10))
                    .isInstanceOf(VenueAnswer.Ok.class);
            final String name = paper.name();
            paper.await(() -> paper.events.contains("order " + name + " FILLED"));
            assertThat(paper.events)
                    .filteredOn(line -> line.startsWith("trade " + name))
                    .isNotEmpty();

            final List<VenueTrade> trades = paper.get(then -> session.trades(now(), paper.shard, 1, then));
            assertThat(trades.stream().mapToLong(VenueTrade::quantityLots).sum())
                    .isEqualTo(10);
            assertThat(trades)
                    .allMatch(trade -> trade.feeUnits() > 0 && trade.feeAsset().equals("USDT"));
            assertThat(paper.status())
                    .isInstanceOfSatisfying(
                            VenueAnswer.Ok.class,
                            found -> assertThat(found.toString()).contains("FILLED"));
            final List<VenueBalance> balances = paper.get(then -> session.balances(now(), then));
            assertThat(balances).extracting(VenueBalance::asset).contains("BTC", "USDT");
            final List<VenuePosition> positions = paper.get(then -> session.positions(now(), then));
            if (kind == Venue.OKX_SWAP) {
                assertThat(positions).singleElement().satisfies(position -> {
                    assertThat(position.symbol()).isEqualTo("BTC-USDT-SWAP");
                    assertThat(position.toString()).contains("100000000"); // one contract
                });
            }
            final List<VenueBooking> bookings =
                    paper.get(then -> session.bookings(now(), now() - 1_000_000_000L, then));
            assertThat(bookings).as("trades are no bookings").isEmpty();
            assertThat(paper.anomalies).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"OKX_SPOT", "OKX_SWAP"})
    void shouldRestCancelAndBeRefused(Venue kind) throws Exception {
        try (PaperOkx paper = new PaperOkx(directory, kind)) {
            final VenueSession session = paper.session();
            final long bid = paper.bestTicks("bid");
            assertThat(paper.place(Side.BUY, TimeInForce.GTC, true, bid - bid / 100, 10))
                    .isInstanceOf(VenueAnswer.Ok.class);
            final String resting = paper.name();
            paper.await(() -> paper.events.contains("order " + resting + " OPEN"));
            final List<VenueOrder> open = paper.get(then -> session.openOrders(now(), paper.shard, then));
            assertThat(open).extracting(VenueOrder::clientOrderId).containsExactly(resting);
            assertThat(paper.cancel()).isInstanceOf(VenueAnswer.Ok.class);
            paper.await(() -> paper.events.contains("order " + resting + " CANCELLED"));
            assertThat(paper.cancel())
                    .as("again")
                    .isInstanceOfSatisfying(
                            VenueAnswer.Refused.class,
                            refused -> assertThat(refused.code()).isEqualTo(-51400));
            final List<VenueOrder> ended = paper.get(then -> session.orders(now(), paper.shard, 0, then));
            assertThat(ended).extracting(VenueOrder::status).containsExactly(VenueOrder.Status.CANCELLED);

            // one that may not take is taken and ends
            assertThat(paper.place(Side.BUY, TimeInForce.GTC, true, bid + bid / 100, 10))
                    .isInstanceOf(VenueAnswer.Ok.class);
            final String crossing = paper.name();
            paper.await(() -> paper.events.contains("order " + crossing + " CANCELLED"));
            assertThat(paper.place(Side.BUY, TimeInForce.GTC, false, bid, 100_000_000))
                    .isInstanceOf(VenueAnswer.Refused.class);
            assertThat(paper.status())
                    .as("a refused order is not there")
                    .isEqualTo(new VenueAnswer.Refused<>(session.unknownOrderCode(), "Order does not exist."));
            assertThat(paper.anomalies).isEmpty();
        }
    }

    @Test
    void shouldFindOutWhatBecameOfAnOrderWithoutAnAnswer() throws Exception {
        try (PaperOkx paper = new PaperOkx(directory, Venue.OKX_SWAP)) {
            final long ask = paper.bestTicks("ask");
            paper.place(Side.BUY, TimeInForce.IOC, false, ask + ask / 100, 10);
            paper.session()
                    .place(
                            now(),
                            paper.order(Side.BUY, TimeInForce.IOC, false, ask + ask / 100, 20),
                            paper.shard,
                            _ -> {});
            paper.session().close(); // dead between sending and hearing
            paper.events.clear();

            final VenueSession next = paper.open();
            final VenueAnswer<VenueOrder> answer = paper.status();
            assertThat(answer)
                    .as("there, or it never arrived")
                    .satisfiesAnyOf(
                            found -> assertThat(found).isInstanceOf(VenueAnswer.Ok.class),
                            none -> assertThat(none)
                                    .isEqualTo(new VenueAnswer.Refused<>(
                                            next.unknownOrderCode(), "Order does not exist.")));
            final List<VenueTrade> trades = paper.get(then -> next.trades(now(), paper.shard, 1, then));
            final long lots =
                    trades.stream().mapToLong(VenueTrade::quantityLots).sum();
            assertThat(lots).isEqualTo(answer instanceof VenueAnswer.Ok ? 30 : 10);
        }
    }

    /** Whatever goes wrong with a request or with what is told of it: a question settles it, and the fills are right. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "unknown-503-done",
                "timeout-408-lost",
                "timeout-1007-done-later",
                "overloaded-1008",
                "cut-before",
                "cut-after",
                "truncated-answer",
                "late-answer",
                "event-dropped",
                "event-duplicated"
            })
    void shouldSettleWhatAFaultLeavesOpen(String fault) throws Exception {
        try (PaperOkx paper = new PaperOkx(directory, Venue.OKX_SWAP, "faults.ppm." + fault + "=1000000")) {
            final long ask = paper.bestTicks("ask");
            paper.place(Side.BUY, TimeInForce.IOC, false, ask + ask / 100, 10);
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
            paper.await(
                    () -> System.nanoTime() > untilNs && paper.session().isReady()); // it is settled at the exchange

            final VenueAnswer<VenueOrder> status = paper.status();
            final List<VenueTrade> trades = paper.get(then -> paper.session().trades(now(), paper.shard, 1, then));
            final long lots =
                    trades.stream().mapToLong(VenueTrade::quantityLots).sum();
            final boolean isLost =
                    fault.endsWith("lost") || fault.equals("cut-before") || fault.startsWith("overloaded");
            assertThat(lots).isEqualTo(isLost ? 0 : 10);
            if (isLost) {
                assertThat(status)
                        .isEqualTo(
                                new VenueAnswer.Refused<>(paper.session().unknownOrderCode(), "Order does not exist."));
            } else {
                assertThat(status).isInstanceOf(VenueAnswer.Ok.class);
            }
        }
    }

    /** The paper venue enforces 5 requests a second, and each spot trade makes two bills. */
    @Test
    void shouldReadAWeekOfManyBillsWithinTheRateLimit() throws Exception {
        try (PaperOkx paper = new PaperOkx(directory, Venue.OKX_SPOT)) {
            for (int i = 0; i < 51; i++) {
                paper.place(i % 2 == 0 ? Side.BUY : Side.SELL, TimeInForce.GTC, false, 0, 20);
            }
            paper.await(() -> paper.filledQuantities.size() == 51);
            final List<VenueBooking> bookings =
                    paper.get(then -> paper.session().bookings(now(), now() - TimeUnit.DAYS.toNanos(7), then));
            assertThat(bookings).isEmpty();
        }
    }

    @Test
    void shouldSeeThatAReduceOnlyOrderWasShrunk() throws Exception {
        try (PaperOkx paper = new PaperOkx(directory, Venue.OKX_SWAP)) {
            paper.place(Side.BUY, TimeInForce.GTC, false, 0, 20);
            paper.await(() -> paper.filledQuantities.size() == 1);
            paper.isReduceOnly = true;
            paper.place(Side.SELL, TimeInForce.GTC, false, 0, 50);
            paper.await(() -> paper.filledQuantities.size() == 2);
            assertThat(paper.filledQuantities).containsExactly("2", "2");
        }
    }

    @Test
    void shouldNameTheQuoteCurrencyWhereTheRegionRequiresIt() throws Exception {
        try (PaperOkx paper =
                new PaperOkx(directory, Venue.OKX_SPOT, "restrictions.okx-quote-currencies=[USDC,USDT]")) {
            assertThat(paper.place(Side.BUY, TimeInForce.GTC, false, 0, 20)).isInstanceOf(VenueAnswer.Ok.class);
        }
    }

    @Test
    void shouldReadLeverageAndPositionTiers() throws Exception {
        try (PaperOkx paper = new PaperOkx(directory, Venue.OKX_SWAP)) {
            paper.await(() -> paper.bestTicks("ask") > 0);
            final VenueMargin margin = paper.get(then -> paper.session().margin(now(), paper.shard, then));

            assertThat(margin.leverage()).isEqualTo(20);
            assertThat(margin.isIsolated()).isFalse();
            assertThat(margin.floorsInLots()).isTrue();
            // 50,000 USDT are 50 contracts of 0.01 BTC at 100,000 USDT, and a lot is 0.1 contracts.
            assertThat(margin.brackets())
                    .hasSize(12)
                    .startsWith(new VenueMargin.Bracket(0, 4_000, 0), new VenueMargin.Bracket(501, 5_000, 0));
            assertThat(paper.anomalies).isEmpty();
        }
    }
}
