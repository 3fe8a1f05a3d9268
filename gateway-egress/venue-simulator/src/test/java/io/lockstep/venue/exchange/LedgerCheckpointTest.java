package io.lockstep.venue.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.LedgerCheckpoint;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.entry.AlgoRequest;
import io.lockstep.venue.exchange.ledger.LedgerReader;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.ListKind;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A start from a checkpoint must give the state of a start from the ledger's beginning. */
final class LedgerCheckpointTest {
    @TempDir
    private Path directory;

    private static void trade(TestVenue floor, Market market) throws Refusal {
        floor.book(10_000, 10_010);
        floor.trade(10_005, 1);
        floor.placed("buy", "BUY", "3", "");
        floor.placed("sell", "SELL", "1", "");
        final Outcome stop;
        if (market == Market.SPOT) {
            stop = floor.ask(
                    (caller, parameters, answer) ->
                            floor.venue().lists().place(caller, ListKind.OTO, parameters, answer),
                    ("symbol=BTCUSDT workingType=LIMIT workingSide=BUY workingPrice=101 workingQuantity=1 workingTimeInForce=GTC"
                                    + " pendingType=LIMIT pendingSide=SELL pendingPrice=120 pendingQuantity=1 pendingTimeInForce=GTC")
                            .split(" "));
        } else {
            stop = floor.ask(
                    (caller, parameters, answer) ->
                            floor.venue().orderRequests().algo(caller, AlgoRequest.PLACE, parameters, answer),
                    "algoType=CONDITIONAL symbol=BTCUSDT side=SELL type=STOP_MARKET quantity=1 triggerPrice=80"
                            .split(" "));
        }
        assertThat(TestVenue.code(stop)).isZero();
        floor.pass(1);
        floor.placed("partial", "BUY", "2", "100.05");
        floor.book(10_000, 10_004, 500);
        floor.pass(1);
        floor.placed("last", "SELL", "0.1", "");
    }

    private static void checkpoint(TestVenue floor, long untilNs) throws IOException {
        LedgerCheckpoint.advance(
                floor.ledger(), floor.venue().listings(), untilNs + LedgerCheckpoint.HISTORY.toNanos());
    }

    private static String restarted(TestVenue floor) throws IOException {
        floor.restart();
        final OrderTable table = floor.venue().orders();
        final Holding holding = floor.account().holding(floor.listing());
        return List.of(
                        List.of(
                                table.nextOrderId(),
                                table.nextTradeId(),
                                table.nextListId(),
                                table.nextTransactionId(),
                                table.algos().nextId()),
                        List.of(
                                table.acceptedCount(),
                                table.openCount(),
                                floor.venue().ledger().lines()),
                        table.open().stream()
                                .map(order -> List.of(
                                        order.clientOrderId(),
                                        order.status(),
                                        order.leavesLots(),
                                        order.listId(),
                                        order.isWorking()))
                                .toList(),
                        table.algos().waiting(),
                        floor.account().balances(floor.listing().market()),
                        holding.trades().getLast(),
                        holding.held().stream()
                                .map(each -> List.of(each.lots(), each.costUnits(), each.realisedUnits()))
                                .toList())
                .toString();
    }

    @ParameterizedTest
    @EnumSource(Market.class)
    void shouldContinueFromEachMomentWithoutReadingEarlierLines(Market market) throws IOException, Refusal {
        try (TestVenue floor = new TestVenue(market, directory, "10000")) {
            trade(floor, market);
            final String whole = restarted(floor);
            assertThat(whole).contains("PARTIALLY_FILLED");
            final List<Long> times = new ArrayList<>();
            LedgerReader.read(
                    floor.ledger(), LedgerReader.Mark.BEGINNING, Long.MAX_VALUE, fact -> times.add(fact.timeNs()));
            checkpoint(floor, times.get(1));
            Files.writeString(floor.ledger(), "unreadable", StandardOpenOption.WRITE);
            for (final long timeNs : times) {
                checkpoint(floor, timeNs);
                assertThat(restarted(floor)).isEqualTo(whole);
            }
        }
    }

    @Test
    void shouldIgnoreACheckpointThatIsDamagedOrAheadOfTheLedger() throws IOException, Refusal {
        final Path file = directory.resolve(LedgerCheckpoint.FILE_NAME);
        try (TestVenue floor = new TestVenue(directory, "10000")) {
            trade(floor, Market.USDM);
            final String earlier = restarted(floor);
            final byte[] backup = Files.readAllBytes(floor.ledger());
            floor.placed("lost", "BUY", "1", "90");
            checkpoint(floor, floor.venue().ledger().latestNs());
            Files.write(floor.ledger(), backup);
            assertThat(restarted(floor)).isEqualTo(earlier);

            checkpoint(floor, floor.venue().ledger().latestNs());
            final byte[] damaged = Files.readAllBytes(file);
            damaged[damaged.length / 2] ^= 1;
            Files.write(file, damaged);
            assertThat(restarted(floor)).isEqualTo(earlier);
        }
    }
}
