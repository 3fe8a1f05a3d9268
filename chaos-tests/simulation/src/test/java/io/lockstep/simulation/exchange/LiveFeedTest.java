package io.lockstep.simulation.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.binance.synthetic.SyntheticMarket;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The feed at an exchange that does what exchanges do: whatever happens, a book that was told is the exchange's. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD) // concurrent servers starve each other until their handshakes time out
final class LiveFeedTest {
    private static final List<String> ALL = List.of("BTCUSDT", "ETHUSDT");
    private static final Duration NEVER = Duration.ZERO;

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private StandIn exchange;

    @SuppressWarnings("NullAway.Init")
    private Listener feed;

    private void begin(Faults faults, List<String> symbols, FeedSettings feedSettings, String... settings)
            throws IOException {
        open(faults);
        feed = new Listener(exchange, symbols, feedSettings, List.of(settings));
        feed.await("all books", () -> feed.books.areAll(FeedState.SYNCED));
    }

    private void open(Faults faults) throws IOException {
        exchange = new StandIn(
                directory, 0, new SyntheticMarket(1, ProcessClock.epochNs(), SyntheticMarket.STANDARD_RATE), faults);
    }

    @AfterEach
    void close() {
        if (feed != null) {
            feed.close();
        }
        exchange.close();
    }

    private void assertGood() {
        assertThat(feed.books.different).isEmpty();
        assertThat(feed.books.equal).isPositive();
        assertThat(feed.books.repeatedTrades).isZero();
        assertThat(exchange.violations()).isEmpty();
    }

    @Test
    void shouldHearBothMarketsOverTls() throws IOException {
        begin(Faults.NONE, ALL, FeedSettings.STANDARD);
        feed.await("trades and marks", () -> feed.books.marks > 1 && feed.books.trades.size() > 10);
        assertGood();
        assertThat(exchange.connects()).isEqualTo(3);
        assertThat(exchange.rest().asked())
                .contains("/api/v3/exchangeInfo?symbols=%5B%22BTCUSDT%22%2C%22ETHUSDT%22%5D");
    }

    @Test
    void shouldLeaveAMarketAloneThatIsNotWanted() throws IOException {
        begin(Faults.NONE, List.of("spot:ETHUSDT"), FeedSettings.STANDARD);
        assertGood();
        assertThat(exchange.connects()).isEqualTo(1);
        assertThat(exchange.rest().asked()).noneMatch(path -> path.startsWith("/fapi"));
    }

    @Test
    void shouldSplitManyStreamsOverConnections() throws IOException {
        begin(
                Faults.NONE,
                ALL,
                new FeedSettings(FeedSettings.STANDARD.silenceNs(), FeedSettings.STANDARD.heartbeatNs(), 1));
        assertGood();
        assertThat(exchange.connects()).isEqualTo(6);
    }

    @Test
    void shouldComeBackAfterCutsAndGaps() throws IOException {
        begin(Faults.every(Duration.ofSeconds(5), Duration.ofSeconds(2), NEVER), ALL, FeedSettings.STANDARD);
        feed.await("two cuts", () -> exchange.connects() >= 9);
        feed.await("all books again", () -> feed.books.areAll(FeedState.SYNCED));
        assertGood();
    }

    @Test
    void shouldNoticeAConnectionThatOnlyAnswersPings() throws IOException {
        final long silenceNs = TimeUnit.SECONDS.toNanos(2);
        begin(
                Faults.every(NEVER, NEVER, Duration.ofSeconds(4)),
                ALL,
                new FeedSettings(silenceNs, FeedSettings.STANDARD.heartbeatNs()));
        // The oldest connection is muted first, and that can be the one with only mark prices.
        feed.await("a stale book", () -> feed.books.states.stream().anyMatch(state -> state.endsWith("STALE")));
        feed.await("all books again", () -> feed.books.areAll(FeedState.SYNCED));
        assertThat(exchange.connects()).isGreaterThan(3);
        assertGood();
    }

    @Test
    void shouldMoveWithoutAGapBeforeTheServerShutsDown() throws IOException {
        final Faults farewell =
                new Faults(NEVER, NEVER, NEVER, NEVER, NEVER, Duration.ofSeconds(6), Duration.ofSeconds(5));
        begin(farewell, ALL, FeedSettings.STANDARD);
        feed.books.states.clear();
        feed.await("the move", () -> exchange.connects() >= 6);
        feed.listen(7);
        assertThat(feed.books.states).isEmpty();
        assertThat(feed.opened().protocol().status()).allMatch(book -> book.gaps() == 0);
        assertThat(feed.opened().protocol().counters(Venue.BINANCE_SPOT).dropped(DropReason.REPEATED))
                .isPositive();
        assertGood();
    }

    @Test
    void shouldWaitForTheEndOfABan() throws IOException {
        final Faults bans = new Faults(
                Duration.ofSeconds(5), NEVER, NEVER, Duration.ofSeconds(4), Duration.ofSeconds(3), NEVER, NEVER);
        begin(bans, ALL, FeedSettings.STANDARD);
        feed.await("a cut while the address is banned", () -> exchange.connects() >= 6);
        feed.listen(4); // lasts through a whole ban
        exchange.endFaults();
        feed.await("all books again", () -> feed.books.areAll(FeedState.SYNCED));
        assertGood();
    }

    @Test
    void shouldTakeNewRulesWithoutARestart() throws IOException {
        begin(Faults.NONE, ALL, FeedSettings.STANDARD, "live.rules-refresh=1s");
        exchange.rest().changeRules(Venue.BINANCE_SPOT, "\"status\": \"TRADING\"", "\"status\": \"BREAK\"");
        exchange.rest().changeRules(Venue.BINANCE_SPOT, "\"status\":\"TRADING\"", "\"status\":\"BREAK\"");
        feed.await("the new rules", () -> feed.changed.size() == 2);
        assertThat(feed.changed)
                .allMatch(each -> each.terms().status() == InstrumentStatus.CLOSED)
                .allMatch(each -> each.venue() == Venue.BINANCE_SPOT);
        assertGood();
    }

    @Test
    void shouldHearTheOthersWhereASymbolIsNotListed() throws IOException {
        begin(Faults.NONE, List.of("spot:BTCUSDT", "spot:GONEUSDT"), FeedSettings.STANDARD);
        assertThat(feed.opened().instruments()).hasSize(1);
        assertGood();
    }

    @Test
    void shouldSayWhatCanBeDoneWhereTheExchangeDoesNotServe() throws IOException {
        open(Faults.NONE);
        exchange.rest().block(451);
        assertThatThrownBy(() -> new Listener(exchange, ALL, FeedSettings.STANDARD, List.of()))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(NotThereYetException.class)
                .hasMessageContaining("451")
                .hasMessageContaining("region")
                .hasMessageContaining("another source");
    }
}
