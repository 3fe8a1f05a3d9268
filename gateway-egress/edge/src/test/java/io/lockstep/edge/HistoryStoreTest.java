package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.edge.model.Json;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.StoreException;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.HistoryKeeper;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Sections;
import io.lockstep.events.Cursor;
import io.lockstep.events.decode.EventDecoder;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.statemachine.engine.session.Writers;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.h2.mvstore.DataUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An edge that starts from a snapshot must give the same answers as one that has read the whole log, whatever its store holds. */
final class HistoryStoreTest {
    private static final long START_NS = Instant.parse("2026-03-01T23:59:00Z").toEpochMilli() * 1_000_000;
    private static final long TICK_NS = 400_000_000;
    private static final long MINUTE_NS = 60_000_000_000L;
    private static final int TICKS = 300;

    /** @param ends the number of entries after each tick */
    private record Log(List<PlayCell.Entry> entries, List<Integer> ends, Map<String, String> answers) {
        /** @param delayNs of the second half, which makes it another history, as after a restore */
        static Log play(long delayNs) throws IOException {
            final List<PlayCell.Entry> entries = new ArrayList<>();
            final List<Integer> ends = new ArrayList<>(List.of(0));
            final PlayCell cell = new PlayCell(START_NS, 2, CellConfig.load(null, List.of()), entries::add);
            for (int tick = 1; tick <= TICKS; tick++) {
                cell.tick(START_NS + tick * TICK_NS + (tick > TICKS / 2 ? delayNs : 0));
                ends.add(entries.size());
            }
            assertThat(cell.history().trades().closed().latest(10)).isNotEmpty();
            return new Log(entries, ends, answersOf(cell.history(), cell));
        }
    }

    private static Log log;

    @TempDir
    private Path directory;

    private final List<StreamStart> rebuilds = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void play() throws IOException {
        log = Log.play(0);
    }

    /** The compared sections need no members. */
    @SuppressWarnings("NullAway")
    private static Map<String, String> answersOf(CellHistory history, Replica replica) {
        return replica.ask(host -> {
            final Map<String, Object> all = new TreeMap<>();
            for (final Channel channel : Channel.values()) {
                all.put(channel.text(), history.channel(channel).after(Cursor.START, Integer.MAX_VALUE));
            }
            final Sections sections = new Sections(history, null, "PAPER");
            List.of("trades", "profit", "report", "performance")
                    .forEach(name ->
                            all.put(name, sections.byName().get(name).reader().apply(host.state())));
            all.put("order list", history.orders().list(Long.MAX_VALUE, null, _ -> true, Integer.MAX_VALUE));
            all.put(
                    "closed",
                    history.trades().closed().latest(Integer.MAX_VALUE).stream()
                            .map(trade -> trade.asClosed())
                            .toList());
            all.put("inbox", history.inbox().latest(_ -> true));
            all.put("prices", history.market().bars(0).latest(MINUTE_NS, 100));
            all.put("volumes", history.market().volumes(0).latest(MINUTE_NS, 100));
            all.put("curve", history.profits().curve("USDT").latest(MINUTE_NS, 100));
            all.put(
                    "lifetime",
                    history.profits().pnlCurves().find("USDT").lifetime().points());
            all.put("details", history.strategyLogs().of(1));
            all.put("recorded", history.recorded().of(1, 0));
            all.put(
                    "fee",
                    history.feeRates().ppm(host.state().shards().get(0), true).toString());
            all.put("leader", history.leader());
            final Map<String, String> texts = new TreeMap<>();
            all.forEach((name, value) -> texts.put(name, new String(Json.bytes(value), StandardCharsets.UTF_8)));
            return texts;
        });
    }

    /** An engine that has loaded a snapshot of the first entries. */
    private static final class Reader {
        private final List<PlayCell.Entry> entries;
        private EventDecoder decoder;
        private final EngineHost host = engine();
        private int next;

        Reader(List<PlayCell.Entry> entries, int snapshot, EventListener listener, StreamStart start) {
            this.entries = entries;
            if (snapshot > 0) {
                final EngineHost member = engine();
                decoder = new EventDecoder(member, new CellHistory(PlayCell.SOURCE));
                entries.subList(0, snapshot).forEach(entry -> entry.applyTo(member, decoder));
                SnapshotWriter.write(member, false, new SnapshotReader(host)::read);
            }
            decoder = new EventDecoder(host, host.position(), listener, start, null);
            next = snapshot;
        }

        private EngineHost engine() {
            return new EngineHost(
                    Strategies::create,
                    (session, buffer, offset, length) -> decoder.onOutput(session, buffer, offset, length),
                    new HashGuard(-1),
                    (_, _, _) -> {});
        }

        void readUntil(int end) {
            while (next < end) {
                entries.get(next++).applyTo(host, decoder);
            }
        }
    }

    private final class Follower implements Replica, AutoCloseable {
        private final Log source;
        private final CellHistory history = new CellHistory(PlayCell.SOURCE);
        private final HistoryKeeper keeper;
        private Reader reader;

        Follower(Log source, int snapshotTick) {
            this.source = source;
            keeper = new HistoryKeeper(history, this, file(), this::stream);
            reader = new Reader(
                    source.entries, source.ends.get(snapshotTick), history.and(keeper), StreamStart.LATEST_SNAPSHOT);
        }

        private EventStream stream(StreamStart start) {
            rebuilds.add(start);
            return new EventStream() {
                @Override
                public void run(EventListener listener) {
                    new Reader(source.entries, 0, listener, start).readUntil(source.entries.size());
                }

                @Override
                public void close() {}
            };
        }

        synchronized Follower readUntil(int tick) {
            reader.readUntil(source.ends.get(tick));
            return this;
        }

        @Override
        public synchronized <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
            return question.apply(reader.host);
        }

        /** Damage to a row shows only when it is read. */
        Follower awaitHistory() {
            final long deadlineNs = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            do {
                assertThat(deadlineNs - System.nanoTime())
                        .as("time left for the rebuild")
                        .isPositive();
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
                final boolean isComplete = history.since() == null;
                if (isComplete) {
                    answersOf(history, this);
                }
                keeper.poll();
                if (isComplete && history.since() == null) {
                    return this;
                }
            } while (true);
        }

        void assertSameAnswersAtEnd() {
            readUntil(TICKS).awaitHistory();
            final Map<String, String> answers = answersOf(history, this);
            source.answers.forEach(
                    (name, expected) -> assertThat(answers.get(name)).as(name).isEqualTo(expected));
        }

        @Override
        public void close() {
            keeper.close();
        }
    }

    private Path file() {
        return directory.resolve("history.db");
    }

    private void runUntil(int tick) {
        new Follower(log, 0).readUntil(tick).close();
    }

    @Test
    void shouldContinueFromItsStoreWithoutReadingOlderEntries() {
        runUntil(100);
        try (Follower edge = new Follower(log, 60)) {
            assertThat(edge.readUntil(99).history.since()).isNotNull();
            assertThat(edge.readUntil(200).history.since()).isNull();
        }
        try (Follower edge = new Follower(log, 190)) {
            edge.assertSameAnswersAtEnd();
        }
        assertThat(rebuilds).isEmpty();
    }

    @Test
    void shouldCompleteTheStoreOfAnEarlierRelease() throws IOException {
        runUntil(250);
        try (HistoryStore store = HistoryStore.open(file())) {
            List.of("trade-totals", "lifetime-curve-USDT", "strategy-logs").forEach(store::drop);
            store.commit(Objects.requireNonNull(store.checkpoint()));
        }
        try (Follower edge = new Follower(log, 240).readUntil(TICKS)) {
            final Map<String, String> answers = answersOf(edge.history, edge);
            assertThat(answers.get("performance")).isEqualTo(log.answers.get("performance"));
            assertThat(answers.get("lifetime"))
                    .contains(Instant.parse("2026-03-01T00:00:00Z").toEpochMilli() + "000000");
        }
        assertThat(rebuilds).isEmpty();
    }

    @Test
    void shouldCatchUpFromItsStoreIfTheSnapshotIsLater() {
        runUntil(100);
        try (Follower edge = new Follower(log, 200)) {
            edge.readUntil(220).awaitHistory().assertSameAnswersAtEnd();
        }
        assertThat(rebuilds).singleElement().isNotEqualTo(StreamStart.BEGINNING);
    }

    @Test
    void shouldServeOpenTradesWhileItRebuildsAMissingStore() {
        try (Follower edge = new Follower(log, 200).readUntil(TICKS)) {
            assertThat(edge.history.since()).isEqualTo(Instant.ofEpochSecond(0, START_NS + 200 * TICK_NS));
            assertThat(edge.history.trades().open(edge.reader.host.state())).isNotEmpty();
            edge.assertSameAnswersAtEnd();
        }
        assertThat(rebuilds).containsExactly(StreamStart.BEGINNING);
    }

    @Test
    void shouldRebuildAStoreThatARestoreHasOvertaken() throws IOException {
        final Log restored = Log.play(1_000_000);
        for (final int snapshotTick : new int[] {100, 280}) {
            runUntil(250);
            try (Follower edge = new Follower(restored, snapshotTick)) {
                edge.assertSameAnswersAtEnd();
            }
            assertThat(rebuilds.getLast()).isEqualTo(StreamStart.BEGINNING);
        }
    }

    @Test
    void shouldRebuildADamagedStore() throws IOException {
        runUntil(250);
        final byte[] whole = Files.readAllBytes(file());
        final byte[] changedFill = whole.clone();
        final String text = new String(whole, StandardCharsets.ISO_8859_1);
        changedFill[text.indexOf("\"feeAsset\":\"") + 12] ^= 1;
        final byte[] noise = whole.clone();
        final Random random = new Random(1);
        for (int i = 0; i < 50; i++) {
            noise[random.nextInt(noise.length)] = (byte) random.nextInt();
        }
        for (final byte[] damaged :
                List.of(changedFill, noise, Arrays.copyOf(whole, whole.length / 2), new byte[whole.length])) {
            rebuilds.clear();
            Files.write(file(), damaged);
            try (Follower edge = new Follower(log, 200)) {
                edge.assertSameAnswersAtEnd();
            }
            assertThat(rebuilds).containsExactly(StreamStart.BEGINNING);
        }
    }

    @Test
    void shouldKeepItsStoreAfterAFullDisk() throws ReflectiveOperationException {
        runUntil(100);
        try (Follower edge = new Follower(log, 60).readUntil(200)) {
            final java.lang.reflect.Field store = HistoryKeeper.class.getDeclaredField("store");
            store.setAccessible(true);
            assertThatThrownBy(() -> ((HistoryStore) store.get(edge.keeper)).run(() -> {
                        throw DataUtils.newMVStoreException(
                                DataUtils.ERROR_WRITING_FAILED,
                                "Writing failed",
                                new IOException("No space left on device"));
                    }))
                    .isInstanceOf(StoreException.class);
            edge.assertSameAnswersAtEnd();
        }
        assertThat(rebuilds).singleElement().isNotEqualTo(StreamStart.BEGINNING);
    }

    @Test
    void shouldLeaveTheStoreOfAnotherEdgeAlone() {
        try (Follower first = new Follower(log, 0).readUntil(100)) {
            try (Follower second = new Follower(log, 50).readUntil(100)) {
                second.keeper.poll();
                assertThat(second.history.since()).isNotNull();
            }
            first.assertSameAnswersAtEnd();
        }
        try (Follower edge = new Follower(log, 290)) {
            edge.assertSameAnswersAtEnd();
        }
        assertThat(rebuilds).isEmpty();
    }

    @Test
    void shouldReportThatItLacksOlderCommandsUntilItHasRebuiltThem() throws IOException, InterruptedException {
        final List<PlayCell.Entry> entries = new CopyOnWriteArrayList<>();
        final PlayCell cell = new PlayCell(START_NS, 2, CellConfig.load(null, List.of()), entries::add);
        IntStream.rangeClosed(1, 100).forEach(tick -> cell.tick(START_NS + tick * TICK_NS));
        try (Edge edge = PlayMain.edge(cell, 0);
                Browser user = new Browser(edge.linkFor("operator"))) {
            for (int i = 0; i <= Writers.REMEMBERED; i++) {
                user.send("POST", "/v1/halts", "{}");
            }
        }
        final int snapshot = entries.size();
        cell.tick(cell.nowNs() + TICK_NS);
        final long first = Objects.requireNonNull(cell.history().outcomes().writerOfKey(0, 0));

        try (Follower edge = new Follower(new Log(entries, List.of(snapshot, entries.size()), Map.of()), 0)) {
            assertThat(edge.history.outcomes().writerOfKey(-1, first)).isNull();
            assertThat(edge.history.outcomes().lacksOlder()).isTrue();
            edge.readUntil(1).awaitHistory();
            assertThat(edge.history.outcomes().writerOfKey(-1, first)).isEqualTo(first);
            assertThat(edge.history.outcomes().lacksOlder()).isFalse();
        }
    }
}
