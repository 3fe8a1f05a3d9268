package io.lockstep.simulation.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.binance.BinanceProtocol;
import io.lockstep.gatewayingress.feed.binance.synthetic.SyntheticMarket;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.record.RecordConfig;
import io.lockstep.gatewayingress.record.RecordProcess;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A market that is recorded while connections are cut is still the exchange's when it is played. */
@Tag("slow")
final class RecordingTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** About two seconds of the market. */
    private static final int LEAST_FRAMES = 500;

    @TempDir
    private Path directory;

    private RecordProcess open(StandIn exchange, String folder, String duration, MarketData market) throws IOException {
        final RecordConfig config = RecordConfig.load(
                null,
                List.of(
                        "source=binance:" + exchange.url(),
                        "symbols=[BTCUSDT, \"spot:ETHUSDT\"]",
                        "to=" + directory.resolve(folder),
                        "for=" + duration,
                        "live.certificates=" + exchange.certificate(),
                        "live.bans=" + directory.resolve("bans")));
        return new RecordProcess(config, market);
    }

    /** The time counts from the first frame: on a busy machine it takes seconds to connect. */
    private long record(StandIn exchange, int seconds, MarketData market) throws IOException {
        final RecordProcess recording = open(exchange, "recording", "1h", market);
        try (recording) {
            pollUntil(recording, "a frame", () -> recording.frames() > 0);
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            pollUntil(
                    recording,
                    "enough frames",
                    () -> System.nanoTime() > untilNs && recording.frames() >= LEAST_FRAMES);
            assertThat(recording.isFinished()).isFalse();
        }
        return recording.frames();
    }

    private static void pollUntil(RecordProcess recording, String what, BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > untilNs) {
                throw new AssertionError("not in time: " + what + "; " + recording.frames() + " frames");
            }
            if (recording.poll() == 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
    }

    @Test
    void shouldReplayToTheBooksOfTheExchange() throws IOException {
        final Faults faults = Faults.every(Duration.ofSeconds(4), Duration.ofSeconds(3), Duration.ZERO);
        final SyntheticMarket market = new SyntheticMarket(1, ProcessClock.epochNs(), SyntheticMarket.STANDARD_RATE);
        try (StandIn exchange = new StandIn(directory, 0, market, faults)) {
            final long recorded = record(exchange, 9, inputs(new ArrayList<>()));

            final HeardBooks books = new HeardBooks(exchange).of(instruments());
            final BinanceProtocol protocol = play(books, recorded);
            assertThat(protocol.status()).allMatch(book -> book.gaps() > 0);
            assertThat(books.different).isEmpty();
            assertThat(books.equal).isGreaterThan(50);
            assertThat(books.repeatedTrades).isZero();
        }
    }

    @Test
    void shouldReplayToTheSameInputs() throws IOException {
        final SyntheticMarket market = new SyntheticMarket(2, ProcessClock.epochNs(), SyntheticMarket.STANDARD_RATE);
        try (StandIn exchange = new StandIn(directory, 0, market, Faults.NONE)) {
            final List<String> live = new ArrayList<>();
            final long recorded = record(exchange, 4, inputs(live));
            final List<String> played = new ArrayList<>();
            play(inputs(played), recorded);
            assertThat(played).isEqualTo(live).hasSizeGreaterThan(500);
        }
    }

    @Test
    void shouldEndWhenItsTimeIsOver() throws IOException {
        final SyntheticMarket market = new SyntheticMarket(3, ProcessClock.epochNs(), SyntheticMarket.STANDARD_RATE);
        try (StandIn exchange = new StandIn(directory, 0, market, Faults.NONE);
                RecordProcess recording = open(exchange, "short", "1s", inputs(new ArrayList<>()))) {
            pollUntil(recording, "its end", recording::isFinished);
        }
    }

    /**
     * A feed's inputs, without the state of its connections. USD-M's trades and mark prices have their own connection, and a live feed drops
     * them until the connection of the books is up too. So they count only after the instrument's first quote.
     */
    private static MarketData inputs(List<String> told) {
        final Set<Object> quoted = new HashSet<>();
        return (MarketData) Proxy.newProxyInstance(
                MarketData.class.getClassLoader(), new Class<?>[] {MarketData.class}, (_, method, values) -> {
                    final boolean counts = switch (method.getName()) {
                        case "feedState" -> false;
                        case "trade", "mark" -> quoted.contains(values[1]);
                        case "bestQuote" -> {
                            quoted.add(values[1]);
                            yield true;
                        }
                        default -> true;
                    };
                    if (counts) {
                        told.add(method.getName() + Arrays.toString(values));
                    }
                    return null;
                });
    }

    private String source() {
        return "file:" + directory.resolve("recording");
    }

    private List<FeedInstrument> instruments() throws IOException {
        return FeedFactory.rules(source(), FeedFactory.instruments(source()));
    }

    private BinanceProtocol play(MarketData to, long recorded) throws IOException {
        final List<FeedInstrument> instruments = instruments();
        assertThat(instruments).hasSize(3);
        final BinanceProtocol protocol = new BinanceProtocol(instruments, FeedSettings.STANDARD, to, _ -> {});
        long played = 0;
        try (FrameSource frames = FeedFactory.frames(source(), 0)) {
            while (frames.next()) {
                if (played == 0) {
                    protocol.venues().forEach(venue -> protocol.onConnected(venue, frames.timeNs()));
                }
                protocol.onFrame(frames);
                played++;
            }
        }
        assertThat(played).isEqualTo(recorded).isPositive();
        return protocol;
    }
}
